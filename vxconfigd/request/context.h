/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state that is private to this directory. */
#ifndef VX_VXCONFIGD_REQUEST_CONTEXT_H
#define VX_VXCONFIGD_REQUEST_CONTEXT_H

#include "vxconfigd/group/configd.h"

struct request_context {
	struct request_list creating; /* requests that make a group: one at a time */
	struct request *creating_now; /* the one that is being planned */
	struct answer_ring *answers;  /* the recent replies, by transaction (T11) */
	uint64_t dgids;		      /* counts the group ids that this process has made */
	struct loop_timer kick_timer;
};

#endif
