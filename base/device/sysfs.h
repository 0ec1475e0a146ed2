/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Block devices as sysfs describes them. A device is named by its directory there. No call touches
 * the device itself, so none waits for a disk that hangs. Any thread may call.
 */
#ifndef VX_BASE_DEVICE_SYSFS_H
#define VX_BASE_DEVICE_SYSFS_H

#include <stddef.h>
#include <sys/types.h>

/* Fills out_dir (PATH_MAX) with the directory of a block device. Returns 0 or -errno. */
[[nodiscard]] int sysfs_block_dir(dev_t device, char *out_dir);

/* Returns 0 unless the text is MAJOR:MINOR. */
dev_t sysfs_parse_device(const char *text);

/* Reads the first line of DIR/NAME without blanks at its ends. Returns false if it is empty. */
bool sysfs_read(const char *dir, const char *name, char *out_text, size_t size);

/*
 * Calls match() with the directory of each device that DIR/LIST names ("slaves", "holders"), until
 * one call returns true. Returns true in that case.
 */
bool sysfs_any(const char *dir, const char *list, bool (*match)(void *ctx, const char *dir),
	       void *ctx);

/* Returns true for a partition, and then fills out_dir (PATH_MAX) with its disk's directory. */
bool sysfs_parent(const char *dir, char *out_dir);

/* Returns false only if the kernel knows that the device has no volatile write cache. */
bool sysfs_has_write_cache(const char *dir);
bool sysfs_takes_discards(const char *dir);
/* Returns true if the device, on all its paths, can free a range so that it reads as zeroes. */
bool sysfs_punches_holes(const char *dir);

/* Returns true for an array of md, and for a device that lies on one. */
bool sysfs_lies_on_md(const char *dir);
/* Returns true unless the device, and all below it, are known to be inside this host. */
bool sysfs_lies_in_array(const char *dir);

/* Returns true for a dm-multipath map. */
bool sysfs_is_multipath(const char *dir);

/*
 * Finds the multipath map that has the device as a path, or for a partition of a path the same
 * partition of that map, and fills out_node (PATH_MAX) with its device node. Returns 0; -ENOENT if
 * no map has the device; -ENXIO for a partition that the map lacks.
 */
[[nodiscard]] int sysfs_multipath_node(const char *dir, char *out_node);
/* Returns the block device of that node, or 0. It does not wait for the server of FUSE or NFS. */
dev_t sysfs_node_device(int folder, const char *name);

#endif
