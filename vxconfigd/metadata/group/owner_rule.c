// SPDX-License-Identifier: GPL-2.0-or-later
/* Decides whether this host or its cluster may take a disk group. */
#include "vxconfigd/metadata/group/owner_rule.h"

#include <stdio.h>
#include <string.h>

#include "base/mutant.h"
#include "base/timeouts.h"

/* Both names are "" if the group is not locked. */
struct lock {
	const char *host, *cluster;
};

bool owner_label_is_of_host(const struct disk_label *label, const char *host, uint64_t host_id)
{
	return !label->shared && label->host[0] != '\0' &&
	       (strcmp(label->host, host) == 0 ||
		(host_id != 0 && label->host_id == host_id && !LIFE_MUTANT(T24_IDENTITY)));
}

static struct lock lock_of_label(const struct disk_label *label)
{
	return (struct lock){ label->host, label->cluster };
}

static bool lock_is_same(struct lock one, struct lock other)
{
	return strcmp(one.host, other.host) == 0 && strcmp(one.cluster, other.cluster) == 0;
}

/* The configuration records only a host name. The labels show whether this host had that name. */
static bool lock_is_own(const struct owner_facts *facts, struct lock lock)
{
	if (lock.cluster[0] != '\0') {
		return facts->cluster != NULL && strcmp(lock.cluster, facts->cluster) == 0;
	}

	bool is_own = strcmp(lock.host, facts->host) == 0;

	for (size_t i = 0; i < facts->label_count; i++) {
		is_own |= strcmp(facts->label[i]->host, lock.host) == 0 &&
			  owner_label_is_of_host(facts->label[i], facts->host, facts->host_id);
	}
	return is_own && lock.host[0] != '\0';
}

static bool label_is_closed_earlier(const struct disk_label *label, const struct disk_label *other)
{
	return label->stamp.epoch != other->stamp.epoch ? label->stamp.epoch < other->stamp.epoch
							: label->stamp.seq < other->stamp.seq;
}

/*
 * Finds the lock of a group that is not in use, from the disks that were present at its last close.
 * If those disagree, an import or a deport was interrupted, and the lock of a host does not count.
 */
static struct lock lock_of_last_close(const struct owner_facts *facts)
{
	const struct disk_label *newest = facts->label[0];

	for (size_t i = 1; i < facts->label_count; i++) {
		newest =
			label_is_closed_earlier(newest, facts->label[i]) ? facts->label[i] : newest;
	}

	struct lock found = lock_of_label(newest);

	for (size_t i = 0; i < facts->label_count; i++) {
		struct lock lock = lock_of_label(facts->label[i]);

		if (label_is_closed_earlier(facts->label[i], newest) && !LIFE_MUTANT(T22_NEWEST)) {
			continue;
		}
		if (lock_is_own(facts, lock)) {
			return lock;
		}
		if (lock.cluster[0] != '\0') {
			found = lock;
		} else if (found.cluster[0] == '\0' && !lock_is_same(lock, found)) {
			found = (struct lock){ "", "" };
		}
	}
	return found;
}

/* If the labels agree, they decide, because -h and vxdisk clearimport change only the labels. */
static struct lock lock_find(const struct owner_facts *facts)
{
	bool labels_agree = true;

	if (facts->label_count == 0) {
		return (struct lock){ "", "" };
	}
	for (size_t i = 1; i < facts->label_count; i++) {
		labels_agree &= lock_is_same(lock_of_label(facts->label[0]),
					     lock_of_label(facts->label[i]));
	}
	if (labels_agree) {
		return lock_of_label(facts->label[0]);
	}
	if (facts->dg == NULL || !facts->is_in_use || LIFE_MUTANT(T22_NEWEST)) {
		return lock_of_last_close(facts);
	}
	return facts->dg->shared ? (struct lock){ "", facts->dg->cluster }
				 : (struct lock){ facts->dg->host, "" };
}

/* This compares the clocks of two hosts, so it allows for skew unless the owner has no leases. */
static bool fencing_is_too_old(const struct owner_facts *facts)
{
	uint64_t skew_s = facts->leases == LEASES_NONE ? 0 : VX_FENCED_SKEW_S;

	if (facts->intent.fencing_is_stored && !LIFE_MUTANT(T46_LATER)) {
		skew_s = 0; /* T46: it may be of any age. */
	}
	return facts->dg != NULL && facts->dg->locked_s > skew_s &&
	       facts->dg->locked_s - skew_s > facts->intent.fenced_s;
}

static enum owner_verdict lock_judge(const struct owner_facts *facts, struct lock lock, bool is_own)
{
	const struct owner_intent *intent = &facts->intent;
	bool is_of_cluster = lock.cluster[0] != '\0';

	if (intent->action == OWNER_RESUMES) {
		return is_own && is_of_cluster == (facts->cluster != NULL) ? OWNER_MAY_TAKE
									   : OWNER_IS_OTHER;
	}
	if (!is_own && !intent->clears_lock && (is_of_cluster || lock.host[0] != '\0')) {
		if (is_of_cluster || strcmp(lock.host, intent->fenced_host) != 0) {
			return OWNER_IS_OTHER;
		}
		if (fencing_is_too_old(facts)) {
			return OWNER_IS_NOT_FENCED;
		}
	}
	return facts->cluster == NULL && is_of_cluster && facts->is_in_use && !intent->is_forced
		       ? OWNER_HAS_NOT_CLOSED
		       : OWNER_MAY_TAKE;
}

/* Returns true if the owner may be alive. Its name proves nothing, because hosts get cloned. */
static bool watch_is_needed(const struct owner_facts *facts, bool is_own)
{
	bool cluster_uses_it = facts->is_in_use && facts->dg != NULL && facts->dg->shared;

	if (facts->intent.action == OWNER_RESTORES) {
		return true;
	}
	if (facts->cluster != NULL && facts->intent.action == OWNER_RESUMES) {
		return false; /* Fencing protects the cluster's own group (R6). */
	}
	/* With -C, a host's bid stops the owner (D43). A cluster's might stop its own member. */
	if (facts->leases == LEASES_OCCUPIED) {
		return cluster_uses_it || !facts->intent.clears_lock || facts->cluster != NULL;
	}
	return facts->is_in_use && !(is_own && (cluster_uses_it || facts->leases == LEASES_FREE));
}

void owner_decide(const struct owner_facts *facts, struct owner_decision *out_decision)
{
	struct lock lock = lock_find(facts);
	bool is_own = lock_is_own(facts, lock);

	out_decision->is_cluster = lock.cluster[0] != '\0';
	snprintf(out_decision->name, sizeof(out_decision->name), "%s",
		 out_decision->is_cluster ? lock.cluster : lock.host);
	out_decision->verdict = lock_judge(facts, lock, is_own);
	if (out_decision->verdict == OWNER_MAY_TAKE && facts->watch != WATCH_SILENT &&
	    watch_is_needed(facts, is_own) && !LIFE_MUTANT(T23_WATCH)) {
		out_decision->verdict =
			facts->watch == WATCH_ALIVE ? OWNER_IS_ALIVE : OWNER_MUST_WATCH;
	}
}
