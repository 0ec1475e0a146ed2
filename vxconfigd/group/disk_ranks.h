/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The members tell each other which devices they take for the disks (D26). */
#ifndef VX_VXCONFIGD_DISK_RANKS_H
#define VX_VXCONFIGD_DISK_RANKS_H

#include "vxconfigd/group/configd.h"

/*
 * Reports the disks that were promoted. With all, it also reports the other disks of groups whose
 * labels record their WWIDs. The members get the report before the node's next message.
 */
void disk_ranks_report(struct configd *configd, bool all);

#endif
