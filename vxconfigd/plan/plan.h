/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The planner turns a request and a configuration into a change of records. The master makes the
 * plan and proposes it to all nodes, which commit or drop it as a whole. The planner is pure: it
 * gets the time, random numbers and the state of the disks through plan_env.
 */
#ifndef VX_VXCONFIGD_PLAN_H
#define VX_VXCONFIGD_PLAN_H

#include "vxconfigd/plan/work/plan_change.h"

/*
 * Plans the request. config is NULL if the group (see plan_group()) is not imported. Returns 0 and
 * a plan for plan_free(), whose delta config_apply() accepts and which fits into one message. The
 * messages and the exit code in reply then say what the plan leaves undone, as for vxrecover.
 * Otherwise it returns a negative error, and only adds messages and an exit code to reply.
 */
[[nodiscard]] int plan_make(const Vx__Config *config, const Vx__Request *request,
			    const struct plan_env *env, struct plan **out_plan, Vx__Reply *reply);
/*
 * plan_make() plans some verbs on an excerpt that has only the volumes that they name. This
 * function copies and compares the whole group for every verb, and has the same results.
 */
[[nodiscard]] int plan_make_whole(const Vx__Config *config, const Vx__Request *request,
				  const struct plan_env *env, struct plan **out_plan,
				  Vx__Reply *reply);

/*
 * Returns true if the request changes the configuration, and so goes to the master. That includes
 * vxdg import, which plan_make() refuses, but not a node's own activation or vxrecover -p.
 */
bool plan_is_change(const Vx__Request *request);

/* R18: returns the bytes that the proposal of a change may have. config is NULL for a new group. */
size_t plan_room(const Vx__Config *config);

/* Returns the group of -g or of vxdg's operand, or NULL. The name belongs to the request. */
const char *plan_group(const Vx__Request *request);

/*
 * Returns the records on which to plan a change of one volume: an excerpt with its relatives, or
 * else config. The caller initializes *excerpt, and frees it with touched_free() in both cases.
 */
const Vx__Config *plan_records_of(const Vx__Config *config, const struct plan_env *env,
				  uint64_t vol_rid, Vx__Config *excerpt);
/* As plan_synced(), but on an excerpt where that will do. Of env it uses only the owners. */
[[nodiscard]] int plan_resync_end(const Vx__Config *config, const struct plan_env *env,
				  uint64_t vol_rid, const uint64_t *number, size_t count,
				  struct plan **out_plan);
/* The same for plan_verified(). */
[[nodiscard]] int plan_verify_end(const Vx__Config *config, const struct plan_env *env,
				  uint64_t vol_rid, uint64_t number, const Vx__Scrub *result,
				  struct plan **out_plan);

/* V95: plans the last step of a refresh or a restore. Returns -VX_E_STALE if none is due. */
[[nodiscard]] int plan_snapshot_finish(const Vx__Config *config, const struct plan_env *env,
				       struct plan **out_plan, Vx__Reply *reply);
/*
 * V160: plans the next step of the volume's relayout, or else a record of what prevents it.
 * -VX_E_STALE: no step is due, or that obstacle is recorded already.
 */
[[nodiscard]] int plan_relayout_next(const Vx__Config *config, const struct plan_env *env,
				     uint64_t vol_rid, struct plan **out_plan);
/* Plans only that record. -VX_E_STALE: as above. */
[[nodiscard]] int plan_relayout_obstacle(const Vx__Config *config, uint64_t vol_rid,
					 const char *obstacle, struct plan **out_plan);
/* Returns the text of the reply's first message, without the name of its subject. */
const char *plan_refusal(const Vx__Reply *reply);

#endif
