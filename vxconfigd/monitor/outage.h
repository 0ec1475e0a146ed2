/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V55: finds out whether the disks of a group are away from all nodes, so that its I/O waits. */
#ifndef VX_VXCONFIGD_MONITOR_OUTAGE_H
#define VX_VXCONFIGD_MONITOR_OUTAGE_H

#include "vxconfigd/group/configd.h"

/* Asks the nodes which disks they access, for all groups of this node. */
void outage_check(struct configd *configd);
/* Repeats that check for as long as a private group is disabled. */
void outage_poll(struct configd *configd);
/* R11: once a second, tells vxclustd if a reconfiguration may be waiting for a shared disk. */
void outage_watch_hangs(struct configd *configd);

#endif
