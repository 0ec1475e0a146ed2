/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The paths from this node to a disk, under dm-multipath or NVMe's native multipath. No call does
 * I/O on the disk. Any thread may call.
 */
#ifndef VX_BASE_DEVICE_DISK_PATHS_H
#define VX_BASE_DEVICE_DISK_PATHS_H

/*
 * Calls visit() with the sysfs directory of each path of the disk whose directory, or whose
 * partition's directory, is dir. A disk without multipath is its own only path. Returns true for a
 * multipath disk.
 *
 * Device-mapper gives its status only to root. For other users, a path that multipathd has failed
 * is up as long as its driver says so.
 */
bool disk_paths_visit(const char *dir, void (*visit)(void *ctx, const char *dir, bool up),
		      void *ctx);

struct disk_paths {
	bool multipath; /* false: the device node is no multipath disk, and the counts are 0 */
	bool queues;	/* Its map holds writes while it has no path. Only root learns that. */
	unsigned int all, up;
	/* How long its slowest path may hold I/O, or 0 without iSCSI and Fibre Channel. */
	unsigned int failover_s;
};
struct disk_paths disk_paths_count(const char *device);

#endif
