/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The changes that the master makes by itself because a disk group's records show unfinished work.
 */
#ifndef VX_VXCONFIGD_MONITOR_BACKGROUND_H
#define VX_VXCONFIGD_MONITOR_BACKGROUND_H

struct configd;

/* Both request the changes that are due, and do nothing on another node. The first is called after
 * each scan of the disks, and the second once a second. */
void background_after_scan(struct configd *configd);
void background_on_tick(struct configd *configd);

#endif
