/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What Pacemaker is doing, and what it wants to do next, as far as a leave depends on it (R35). */
#ifndef VX_AGENT_PACEMAKER_TRANSITION_H
#define VX_AGENT_PACEMAKER_TRANSITION_H

#include "base/limits.h"

#define TRANSITION_NODES_SIZE (VX_NODES_MAX * (VX_NODENAME_MAX + 1) + 1)

struct transition {
	/* The other nodes whose resource vxclust is to start or stop, as lists for base/text.h. */
	char starting[TRANSITION_NODES_SIZE], stopping[TRANSITION_NODES_SIZE];
	bool wants_own_stop;  /* The scheduler would stop vxclust on this node. */
	bool has_work;	      /* It wants an action that has not begun, other than a stop here. */
	bool has_urgent_work; /* Such an action fences, follows a failure, or starts vxclust. */
	bool shuts_down;      /* Pacemaker ends on this node after the stop. */
	bool is_busy;	      /* An action is running, other than a monitor or a stop of vxclust. */
};

/* Asks Pacemaker, and blocks meanwhile. Returns false if Pacemaker does not answer. */
bool transition_query(const char *self, struct transition *out_transition);

#endif
