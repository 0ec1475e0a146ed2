/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Judges from the records of a disk group whether the copies of a request have ended. Pure.
 *
 *   vxplex att, mv        the named plexes are up to date
 *   vxplex cp             the named plexes were dissociated by the end of their attach
 *   vxrecover, vxvol      the volumes that the operands select are in sync, and so are the plexes
 *                         whose attach began with the request
 *   any other request     the new plexes of the volume of the first operand are up to date
 *
 * Records are followed by their ids, so a rename during the copy does not matter.
 */
#ifndef VX_CMD_COPY_GOAL_H
#define VX_CMD_COPY_GOAL_H

#include "vxha.pb-c.h"

enum copy_state {
	COPY_COMPLETE,
	COPY_RUNNING,
	COPY_PLEX_FAILED,
	COPY_RESYNC_FAILED,
};

/* The strings belong to the goal or to the group that was judged. */
struct copy_verdict {
	enum copy_state state;
	const char *volume;
	const char *plex; /* NULL: the plex has been removed */
	const char *reason;
};

struct copy_goal;

/* before is the configuration before the request was sent. It must outlive the goal. */
struct copy_goal *copy_goal_new(const Vx__Request *request, const Vx__Config *before);
void copy_goal_free(struct copy_goal *goal);

/* A failure is reported only when no other copy of the request is still running. */
struct copy_verdict copy_goal_judge(struct copy_goal *goal, const Vx__GroupInfo *group);

#endif
