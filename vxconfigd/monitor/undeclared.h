/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V238: what becomes of the volumes that are neither exclusive nor declared shared. */
#ifndef VX_VXCONFIGD_MONITOR_UNDECLARED_H
#define VX_VXCONFIGD_MONITOR_UNDECLARED_H

struct configd;
struct group;

bool undeclared_are_due(const struct group *group);
/* Examines the group's volumes one after the other, unless it is at work on a group. */
void undeclared_examine(const struct group *group);
/* On each node and tick: makes those exclusive that the node has mounted writable. */
void undeclared_watch_mounts(struct configd *configd);

#endif
