/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The leases of this host on the disks of a group. The host watches the former owner (T23), has
 * vxiod bid for the leases (D42), and keeps them while the group is private or an import runs.
 */
#ifndef VX_VXCONFIGD_GROUP_GROUP_LEASE_H
#define VX_VXCONFIGD_GROUP_GROUP_LEASE_H

#include "vxconfigd/group/configd.h"
#include "vxconfigd/group/host_identity.h"
#include "vxconfigd/metadata/group/owner_rule.h"
#include "vxconfigd/store/copies.h"

/* The shared and the private configd have one of these in common. */
struct group_leases {
	struct host_identity identity;
	struct lease_claim no_claim; /* of a group for which this host has not bid */
	uint64_t connection;	     /* to the vxiod that knows which leases to keep */
	LIST_HEAD(, group_lease) list;
};

struct group_leases *group_leases_create(void);
/* After a new connection to vxiod, keeps only the leases of the groups in the runtime state. */
void group_leases_reset(struct configd *configd, const Vx__CfgState *notes);

/* ---- acquiring the leases ---- */

/* Asks owner_decide() with the labels of the disks, or of their clones. found may be NULL. */
void group_lease_check_owner(struct configd *configd, const char *dgid,
			     const struct copies_found *found, const struct owner_intent *intent,
			     bool clones, struct owner_decision *out_decision);
/*
 * Takes the next step to acquire the leases of found->config, and returns:
 *   0            this host has the leases, and had them before found was read;
 *   -VX_E_AGAIN  the caller reads the copies again when group_lease_is_busy() is false;
 *   -VX_E_OWNER  out_decision says why not; if that is OWNER_MAY_TAKE, another bid has won;
 *   or the error of the bid.
 * The caller has imported the group as a private one, or has called group_lease_use().
 */
[[nodiscard]] int group_lease_acquire(struct configd *configd, const struct copies_found *found,
				      const struct owner_intent *intent,
				      struct owner_decision *out_decision);
/* Begins only the watch of group_lease_acquire(). Returns true while that watch lasts. */
bool group_lease_watch(struct configd *configd, const struct copies_found *found,
		       const struct owner_intent *intent);
bool group_lease_is_busy(const struct configd *configd, const char *dgid);
/* Calls done() once the watch or the bid has ended. Waiting requests are resumed in any case. */
void group_lease_when_ready(struct configd *configd, const char *dgid, void (*done)(void *ctx),
			    void *ctx);
/* An import keeps the leases between these two calls. */
void group_lease_use(struct configd *configd, const char *dgid);
void group_lease_unuse(struct configd *configd, const char *dgid);
/* Releases the leases unless an import or a private group needs them. */
void group_lease_drop_unused(struct configd *configd, const char *dgid);

/* ---- while a private group is imported ---- */

bool group_lease_is_held(const struct configd *configd, const char *dgid);
/* Returns the claim under which the copies are written, or NULL if they need none (D44). */
const struct lease_claim *group_lease_claim(const struct configd *configd, const char *dgid);
/* Tells vxiod the disks of a configuration that it is about to load. */
void group_lease_set_disks(struct configd *configd, const Vx__Config *config);
/* Returns true if the last scan shows that another host has taken this disk's lease. */
bool group_lease_has_lost(const struct configd *configd, const struct disk *disk);
/* vxiod has lost a lease of the group. */
void group_lease_note_loss(struct configd *configd, const char *dgid);
/* After a scan, bids again for leases that another host took without getting the group. */
void group_lease_regain(struct configd *configd, const Vx__Config *config);
/* Releases all leases if another host has taken one, so that this host must acquire them anew. */
void group_lease_release_if_lost(struct configd *configd, const Vx__Config *config);

#endif
