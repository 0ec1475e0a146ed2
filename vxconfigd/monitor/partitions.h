/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * T35: the members report the hosts that they reach on no data link, and the master chooses one
 * partition for all disk groups. Main thread only.
 */
#ifndef VX_VXCONFIGD_MONITOR_PARTITIONS_H
#define VX_VXCONFIGD_MONITOR_PARTITIONS_H

#include "vxconfigd/group/configd.h"

/* This node's vxiod has sent the state of its links. NULL: it has ended. */
void partitions_on_links(struct configd *configd, const Vx__DataLinks *links);
/* Asks vxiod for that state, as a vxconfigd must that has just started. */
void partitions_check(struct configd *configd);
void partitions_on_report(struct configd *configd, uint32_t from, const Vx__LinkReport *report);

#endif
