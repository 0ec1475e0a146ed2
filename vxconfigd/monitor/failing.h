/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Passes on to the master what this node has found out about disks (V97) and sectors (V98). */
#ifndef VX_VXCONFIGD_MONITOR_FAILING_H
#define VX_VXCONFIGD_MONITOR_FAILING_H

#include "vxconfigd/group/configd.h"

/* The disk may be in a shared or a private group. */
void failing_report(struct configd *configd, const char *diskid, Vx__FailingReason reason,
		    bool is_over);
void failing_report_sectors(struct configd *configd, const Vx__IodUnreadable *event);

#endif
