/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a leave waits for on its own node (V54), and how it follows Pacemaker (R35). Pure. */
#ifndef VX_AGENT_ADM_LEAVE_POLICY_H
#define VX_AGENT_ADM_LEAVE_POLICY_H

#include <stdint.h>

#include "agent/pacemaker/transition.h"
#include "vxha.pb-c.h"

/* Zeroes: Pacemaker has not been asked, or does not run. */
struct leave_watch {
	struct transition transition;	 /* as last seen */
	bool is_known;			 /* Pacemaker has answered the last query. */
	bool had_own_stop;		 /* The scheduler has wanted this node's stop before. */
	bool holds_up;			 /* Pacemaker has work that waits for this stop, */
	uint64_t held_since_ms, seen_ms; /* ... from the one time to the other */
};

struct leave_advice {
	const char *starting; /* a node to wait for, as a list that begins with it; or NULL */
	bool all_stop;	      /* The other members will ask to leave soon. */
	bool gives_way;	      /* Pacemaker needs the end of this stop. */
};

/* V54: whether a transfer on a shared volume has timed out, and is still in the kernel. */
enum leave_hang {
	LEAVE_HANG_NONE,
	LEAVE_HANG_IN_USE, /* An application also has a shared volume open on this node. */
	LEAVE_HANG_UNUSED, /* Only such transfers keep the node from leaving. */
};

/* transition is NULL if Pacemaker has not answered. */
void leave_watch_update(struct leave_watch *watch, const struct transition *transition,
			uint64_t now_ms);
struct leave_advice leave_watch_advise(const struct leave_watch *watch, const Vx__View *view);

/* report has the volumes and the opens of this node's vxiod. */
enum leave_hang leave_hang_of(const Vx__IodReport *report);
/* Returns true if a shared volume has several up-to-date mirrors and no log. */
bool leave_has_unlogged_mirrors(const Vx__IodReport *report);
/* Returns true if this entry of the report stands for a timed-out transfer on a shared volume. */
bool leave_open_is_hang(const Vx__IodReport *report, const Vx__OpenBy *open);
/* Returns true if a stop that waits for a hang should go on in the background. */
bool leave_hang_gives_way(enum leave_hang hang, const struct leave_watch *watch, bool exports);

#endif
