/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state that is private to this directory. */
#ifndef VX_VXCONFIGD_GROUP_CONTEXT_H
#define VX_VXCONFIGD_GROUP_CONTEXT_H

#include "vxconfigd/group/configd.h"
#include "vxconfigd/group/disk_access.h"
#include "vxconfigd/group/leaving.h"

struct group_context {
	TAILQ_HEAD(, group_load_call) loads; /* unanswered, oldest first */
	uint64_t load_serial;		     /* of the last load sent to vxiod */
	Vx__CfgState *noted;		     /* the saved runtime state; NULL: unknown */
	unsigned int disk_writes;	     /* label writes in flight */
	int memory_error;		     /* last logged error of the state file */
	struct group_claims claims;
	Vx__Exports *exports;  /* that vxiod was last given; NULL: none yet */
	bool exports_are_open; /* it has opened them all */
	struct backups *backups;
	struct leaving leaving;
	struct disk_access access;
};

#endif
