/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Has all members scan their disks, and brings the reach table up to date. Main thread only. */
#ifndef VX_VXCONFIGD_MONITOR_REACH_POLL_H
#define VX_VXCONFIGD_MONITOR_REACH_POLL_H

#include "vxconfigd/group/disk_access.h"

/* done() is called once. The table has the members that have not answered as silent. */
void reach_poll(struct configd *configd, void (*done)(void *ctx, const struct reach_table *table),
		void *ctx);

#endif
