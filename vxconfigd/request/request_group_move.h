/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The master's part of a move between disk groups (T25). vxdg split, join and move take its first
 * step. Each vxdg recover, and each such request of vxconfigd itself, takes the next one.
 */
#ifndef VX_VXCONFIGD_REQUEST_REQUEST_GROUP_MOVE_H
#define VX_VXCONFIGD_REQUEST_REQUEST_GROUP_MOVE_H

#include "vxconfigd/request/request_queue.h"

bool request_is_group_move(const Vx__Request *request);
/*
 * Returns the group in whose queue the request's step belongs, which may be another one than the
 * named group. Returns NULL if the step makes a group.
 */
struct group *request_group_move_queue(struct group *named, const Vx__Request *request);
/*
 * Plans the step into req->plan, and stores it in *out_step, which the caller frees. The disks have
 * just been scanned. Returns 0 without a plan if nothing is to be done in this queue.
 */
[[nodiscard]] int request_group_move_plan(struct request *req, const struct plan_env *env,
					  Vx__GroupMoveStep **out_step);
/* T26: returns 0, or the error of the message that says which move forbids the request. */
[[nodiscard]] int request_group_move_check(struct request *req, const struct group *group);

#endif
