/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What lies below and above a device in the kernel's stack of block devices.
 *
 * No call opens a device or does I/O on it. The calls are for worker threads.
 */
#ifndef VX_VXCONFIGD_DISK_STACK_H
#define VX_VXCONFIGD_DISK_STACK_H

/*
 * Returns true if path (with links resolved) is a volume of this node, or lies on one. A read of it
 * would wait whenever the volume is suspended.
 */
bool disk_stack_is_own(const char *path);
/* The same. out_name (VOLUME_FACTS_NAME_SIZE) gets GROUP/VOLUME, or "" if that is not known yet. */
bool disk_stack_find_volume(const char *path, char *out_name);

enum disk_multipath {
	MULTIPATH_NONE,
	MULTIPATH_POSSIBLE, /* multipath is installed, and may take a disk that has several paths */
	MULTIPATH_EXPECTED, /* ... and this disk has several, or has had a map before */
	MULTIPATH_PATH,	    /* the device is a path of a map */
	MULTIPATH_MAP,	    /* the device is a map, or a partition of one */
};

/*
 * Says how multipath relates to the device at path. For MULTIPATH_PATH, out_node (PATH_MAX) gets
 * the node of the map that stands in its place, or "" for a partition that the map lacks.
 */
enum disk_multipath disk_stack_multipath(const char *path, char *out_node);

/* Returns true if multipath lists the WWID among those that it makes maps for. */
bool disk_stack_multipath_knows(const char *udid);

#endif
