/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V251: the master searches a volume or a plex for a signature. It reads the disks, because the
 * volume may be stopped, or have no device on this node. Main thread only.
 */
#ifndef VX_VXCONFIGD_GROUP_RECORD_SEARCH_H
#define VX_VXCONFIGD_GROUP_RECORD_SEARCH_H

#include "vxconfigd/disk/disk_search.h"

struct group;

/* rid is that of a volume or a plex of the group. done is called once, perhaps before the return.
 */
void record_search(const struct group *group, uint64_t rid, disk_search_done *done, void *ctx);

#endif
