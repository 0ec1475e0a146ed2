// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The rank of a device says how well its label proves that it is the disk:
 *
 *	0		nothing proves it, or another cluster promoted the device from a clone
 *	1		the label records the device's WWID
 *	generation	this cluster promoted the device from a clone; a later one ranks higher
 *
 * The device in the node's local state stays the disk until one of a higher rank appears.
 */
#include "vxconfigd/disk/disk_identity.h"

#include <string.h>

const char *identity_recordable(const struct identity_policy *policy, const char *udid)
{
	return policy->use_wwid && udid_is_global(udid) ? udid : "";
}

static void identity_rank(const struct identity_policy *policy,
			  struct identity_candidate *candidate)
{
	const struct disk_origin *origin = &candidate->label->origin;
	const char *wwid = identity_recordable(policy, candidate->udid);
	bool comparable = wwid[0] != '\0' && origin->udid[0] != '\0';

	candidate->verdict = IDENTITY_UNKNOWN;
	candidate->rank = 0;
	if (comparable && strcmp(wwid, origin->udid) != 0) {
		candidate->verdict = IDENTITY_MISMATCH;
	} else if (origin->generation == 0) {
		candidate->rank = comparable ? IDENTITY_RANK_WWID : 0;
	} else if (strcmp(origin->cluster, policy->cluster) == 0) {
		candidate->rank = origin->generation;
	}
}

/* Returns true if the local state decides. A disk in no group has no data to mix up. */
static bool identity_by_memory(const struct identity_known *known,
			       struct identity_candidate *candidates, size_t count)
{
	bool decides = false;

	for (size_t i = 0; i < count; i++) {
		struct identity_candidate *candidate = &candidates[i];

		if (candidate->verdict == IDENTITY_MISMATCH) {
			continue;
		}
		if (strcmp(candidate->udid, known->udid) == 0) {
			candidate->verdict = IDENTITY_ORIGINAL;
			candidate->rank = known->rank;
		}
		decides |= candidate->verdict == IDENTITY_ORIGINAL ||
			   candidate->label->dgid[0] != '\0';
	}
	return decides;
}

static void identity_by_rank(uint64_t top, struct identity_candidate *candidates, size_t count)
{
	const char *udid = NULL;
	bool several = false;

	for (size_t i = 0; i < count; i++) {
		if (candidates[i].verdict != IDENTITY_MISMATCH && candidates[i].rank == top) {
			several |= udid != NULL && strcmp(udid, candidates[i].udid) != 0;
			udid = candidates[i].udid;
		}
	}
	for (size_t i = 0; i < count; i++) {
		if (candidates[i].verdict != IDENTITY_MISMATCH && candidates[i].rank == top) {
			candidates[i].verdict = several ? IDENTITY_AMBIGUOUS : IDENTITY_ORIGINAL;
		}
	}
}

void identity_judge(const struct identity_policy *policy, const struct identity_known *known,
		    struct identity_candidate *candidates, size_t count)
{
	uint64_t top = 0;

	for (size_t i = 0; i < count; i++) {
		identity_rank(policy, &candidates[i]);
		top = candidates[i].rank > top ? candidates[i].rank : top;
	}
	if (known == NULL || known->rank < top || !identity_by_memory(known, candidates, count)) {
		identity_by_rank(top, candidates, count);
	}
}

bool identity_learn(const struct identity_policy *policy, const struct identity_known *known,
		    const struct identity_known *peer, struct identity_known *out_known)
{
	const char *theirs = identity_recordable(policy, peer->udid);
	const char *ours = known != NULL ? identity_recordable(policy, known->udid) : "";
	bool comparable = theirs[0] != '\0' && ours[0] != '\0';

	if (peer->rank <= (known != NULL ? known->rank : 0) ||
	    (comparable ? strcmp(theirs, ours) == 0 : peer->rank == IDENTITY_RANK_WWID)) {
		return false;
	}
	/* One rank less lets the real disk win by its label, whatever its UDID is on this node. */
	out_known->udid = theirs[0] != '\0' ? theirs : "a replica that replaced it";
	out_known->rank = peer->rank - 1;
	return true;
}
