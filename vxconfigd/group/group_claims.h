/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Has vxiod hold the disks of imported groups open with O_EXCL, so that mkfs, pvcreate and wipefs
 * refuse them (D28). vxiod holds them because it outlives a restart of vxconfigd.
 */
#ifndef VX_VXCONFIGD_GROUP_CLAIMS_H
#define VX_VXCONFIGD_GROUP_CLAIMS_H

#include <stdint.h>

#include "base/limits.h"
#include "vxha.pb-c.h"

struct configd;

struct group_claims {
	Vx__IodClaimDisks *sent;     /* the list that vxiod has; NULL: it must be sent again */
	uint64_t connection;	     /* to the vxiod that has it */
	char failure[VX_REASON_MAX]; /* logged last */
};

/* Sends vxiod the list if it has changed, as it may by a scan, or a group's load or removal. */
void group_claims_update(struct configd *configd);

#endif
