/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The disks that this node exports, and those that the other nodes do (LOCAL-DISKS.md). */
#ifndef VX_VXCONFIGD_DISK_DISK_EXPORTS_H
#define VX_VXCONFIGD_DISK_DISK_EXPORTS_H

#include "vxconfigd/disk/disk.h"

/* Gives the set the nodes of the ring, or NULL. The next scan reads what they export. */
void disk_set_peers(struct disk_set *set, const Vx__Peers *peers);
/* Returns the name of the node that has announced the disk, which may be this one, or "". */
const char *disk_exporter(const struct disk_set *set, const char *diskid);
/* Returns true if vxclustd announces any disk for this node. */
bool disk_set_is_announced(const struct disk_set *set);
/* Returns true if vxdisk export has named any disk on this node. */
bool disk_set_has_exports(const struct disk_set *set);
/*
 * Returns the paths of the disks of other nodes, and of the shared disks that the last scan could
 * not read and other nodes offer. The caller frees them and the list.
 */
char **disk_remote_paths(const struct disk_set *set, size_t *out_count);
/* Returns false if that result of the running scan is a way through another node that is not
 * needed. */
bool disk_scan_keeps(const struct disk_set *set, size_t index);

/*
 * vxdisk export and unexport. The state holds across restarts once done() reports 0.
 * -VX_E_FULL: the node exports VX_EXPORTS_MAX disks.
 */
void disk_set_exported(struct disk_set *set, const char *diskid, bool is_exported,
		       void (*done)(void *ctx, int error), void *ctx);
/*
 * Lists what this node's vxiod is to serve. A disk that fails keeps its entry of the list before,
 * which may be NULL, so that the other nodes get its errors as from a shared disk.
 */
Vx__Exports *disk_own_exports(const struct disk_set *set, const Vx__Exports *before);
/* V194: adds a shared disk to that list, if this node has a path to it. */
void disk_offer(const struct disk_set *set, const char *diskid, Vx__Exports *exports);
/* Returns true if this node has the disk, and neither it nor another node exports it. */
bool disk_lacks_export(const struct disk_set *set, const char *diskid);

#endif
