/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a command wants, worked out: from a configuration and a request to a change of records.
 *
 * Pure: no clock, I/O, thread, randomness, log; what comes from outside is in plan_env.
 * A plan is made on the master, proposed to all nodes, committed or dropped as a whole.
 */
#ifndef VX_VXCONFIGD_PLAN_H
#define VX_VXCONFIGD_PLAN_H

#include "vxconfigd/plan/work/plan_change.h"

/*
 * Plans request on config (NULL if the group, see plan_group(), is not imported). On success
 * *out_plan belongs to the caller (plan_free()): config_apply() of its delta to config succeeds,
 * and the change fits into one message; messages in reply then say what it leaves undone
 * (vxrecover), and exit_code that it does. On failure one or more messages are added to reply,
 * reply->exit_code is set, nothing else happens. reply must be freed with
 * vx__reply__free_unpacked(). 0 or a negative error.
 */
int plan_make(const Vx__Config *config, const Vx__Request *request, const struct plan_env *env,
	      struct plan **out_plan, Vx__Reply *reply);
/*
 * plan_make() plans some verbs on an excerpt that has only the volumes that they name. This
 * function copies and compares the whole group for every verb, and has the same results.
 */
int plan_make_whole(const Vx__Config *config, const Vx__Request *request,
		    const struct plan_env *env, struct plan **out_plan, Vx__Reply *reply);

/* Does this tool and verb change the configuration (and so goes to the master)? True for vxdg
 * import too, which plan_make() refuses: what is imported is on the disks. False for a node's own
 * activation and for vxrecover -p (query.h). */
bool plan_is_change(const Vx__Request *request);

/* Name of the group that the request is about: -g, or the operand of vxdg init, destroy, deport,
 * import. NULL if there is none. Belongs to request. */
const char *plan_group(const Vx__Request *request);

/* As plan_synced(), but on an excerpt where that will do. Of env it uses only the owners. */
int plan_resync_end(const Vx__Config *config, const struct plan_env *env, uint64_t vol_rid,
		    const uint64_t *number, size_t count, struct plan **out_plan);

/* Plans the last step of a refresh or a restore (V95), as plan_make() does. -VX_E_STALE: none is
 * due. */
int plan_snapshot_finish(const Vx__Config *config, const struct plan_env *env,
			 struct plan **out_plan, Vx__Reply *reply);
/*
 * V160: plans the next step of the volume's relayout, or else a record of what prevents it.
 * -VX_E_STALE: no step is due, or that obstacle is recorded already.
 */
int plan_relayout_next(const Vx__Config *config, const struct plan_env *env, uint64_t vol_rid,
		       struct plan **out_plan);
/* Plans only that record. -VX_E_STALE: as above. */
int plan_relayout_obstacle(const Vx__Config *config, uint64_t vol_rid, const char *obstacle,
			   struct plan **out_plan);
/* Returns the text of the reply's first message, without the name of its subject. */
const char *plan_refusal(const Vx__Reply *reply);

#endif
