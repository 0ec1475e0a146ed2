/* SPDX-License-Identifier: GPL-2.0-or-later */
/* R35: how a leave that waits follows what Pacemaker is doing. Pure. */
#ifndef VX_AGENT_ADM_LEAVE_POLICY_H
#define VX_AGENT_ADM_LEAVE_POLICY_H

#include <stdint.h>

#include "agent/pacemaker/transition.h"
#include "vxha.pb-c.h"

/* Zeroes: Pacemaker has not been asked, or does not run. */
struct leave_watch {
	struct transition transition;	 /* as last seen */
	bool had_own_stop;		 /* The scheduler has wanted this node's stop before. */
	bool holds_up;			 /* Pacemaker has work that waits for this stop, */
	uint64_t held_since_ms, seen_ms; /* ... from the one time to the other */
};

struct leave_advice {
	const char *starting; /* a node to wait for, as a list that begins with it; or NULL */
	bool all_stop;	      /* The other members will ask to leave soon. */
	bool gives_way;	      /* Pacemaker needs the end of this stop. */
};

/* transition is NULL if Pacemaker has not answered. */
void leave_watch_update(struct leave_watch *watch, const struct transition *transition,
			uint64_t now_ms);
struct leave_advice leave_watch_advise(const struct leave_watch *watch, const Vx__View *view);

#endif
