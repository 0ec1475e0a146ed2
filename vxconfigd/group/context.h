/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state that is private to this directory. */
#ifndef VX_VXCONFIGD_GROUP_CONTEXT_H
#define VX_VXCONFIGD_GROUP_CONTEXT_H

#include "vxconfigd/group/configd.h"

struct group_context {
	TAILQ_HEAD(load_list, group_load_call)
	loads;			  /* that vxiod has not answered, oldest first */
	uint64_t load_serial;	  /* of the last load that was sent to vxiod */
	Vx__CfgState *noted;	  /* what the run directory says of the groups; NULL: unknown */
	unsigned int disk_writes; /* label writes in flight */
	int memory_error;	  /* of the last write of the state file, as it was logged */
	struct group_claims claims;
	struct backups *backups;
};

#endif
