/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the status section of the CIB and a transition graph. Pure. */
#ifndef VX_AGENT_PACEMAKER_TRANSITION_PARSE_H
#define VX_AGENT_PACEMAKER_TRANSITION_PARSE_H

#include "agent/pacemaker/transition.h"

/* Other text may surround the graph. Returns false if either is no XML. */
bool transition_parse(const char *status, const char *graph, const char *self,
		      struct transition *out_transition);

#endif
