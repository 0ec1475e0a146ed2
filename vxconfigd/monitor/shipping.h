/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V194: with ioship, an I/O error detaches nothing if another node can stand in for the path. */
#ifndef VX_VXCONFIGD_MONITOR_SHIPPING_H
#define VX_VXCONFIGD_MONITOR_SHIPPING_H

#include "vxconfigd/group/configd.h"

typedef void shipping_report(struct configd *configd, const Vx__IodPlexError *event);

/* Calls report, at once or after a scan, unless vxiod gets other paths to the group's disks. */
void shipping_filter_error(struct configd *configd, const Vx__IodPlexError *event,
			   shipping_report *report);

#endif
