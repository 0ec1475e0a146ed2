/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The members report to each other which device they use for each disk (D26). */
#ifndef VX_VXCONFIGD_GROUP_IDENTITY_REPORT_H
#define VX_VXCONFIGD_GROUP_IDENTITY_REPORT_H

#include "vxconfigd/group/configd.h"

/*
 * Reports the disks that were promoted from clones. With all, it also reports each disk of a group
 * whose label records its WWID. The members get the report before this node's next message.
 */
void identity_report_send(struct configd *configd, bool all);

#endif
