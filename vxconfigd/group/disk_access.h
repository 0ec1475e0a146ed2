/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The members report to each other which disks they cannot access, so that vxprint says NODEVICE on
 * all nodes alike, and only for a disk that no member can access. Nothing is decided by it.
 */
#ifndef VX_VXCONFIGD_DISK_ACCESS_H
#define VX_VXCONFIGD_DISK_ACCESS_H

#include "vxconfigd/group/group.h"

/* Sends what the last scan found, if that is new or some member misses a disk. */
void disk_access_report(struct configd *configd);

void disk_access_receive(struct configd *configd, uint32_t from, const Vx__DiskAccess *report);

/* Returns true if each member that has reported on the group misses the disk, and one has. */
bool disk_access_is_lost(const struct group *group, const char *diskid);

/* Returns what another member has reported of the disk. */
Vx__PathState disk_access_of_peer(struct cview *cluster, const struct peer *peer,
				  const char *diskid);

#endif
