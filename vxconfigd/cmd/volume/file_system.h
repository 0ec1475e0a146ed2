/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The file system on a block device of this node, and the programs that resize it. */
#ifndef VX_CMD_FILE_SYSTEM_H
#define VX_CMD_FILE_SYSTEM_H

#include <limits.h>
#include <stdint.h>

#include "base/limits.h"

#define FILE_SYSTEM_OUTPUT_MAX 2048

struct file_system {
	const char *device;
	char type[32];		    /* as blkid names it; "": not known */
	char mount_point[PATH_MAX]; /* "": it is not mounted in this mount namespace */
	bool read_only;		    /* the device, or each of its mounts */
	uint64_t block_bytes;	    /* 0: not known */
	bool driver_grows_in_use;   /* as vxiod reports it */
};

struct file_system_kind {
	const char *type, *title;
	const char *tool, *package;
	bool only_grows_mounted; /* and never shrinks; its tool takes the mount point */
	bool is_shared;		 /* other nodes may have it mounted */
};

/* Returns NULL for a type that vxresize cannot resize. */
const struct file_system_kind *file_system_kind(const char *type);

/* Fills in the mount point, and the type of a mounted file system. It does not open the device. */
void file_system_find_mount(struct file_system *fs);

/*
 * Reads the type of a file system that is not mounted. Returns 0, -EBUSY if the kernel has claimed
 * the device, or another -errno.
 */
[[nodiscard]] int file_system_probe(struct file_system *fs);

/* Returns the estimated minimum length of an ext4 in sectors, or 0 if resize2fs gives none. */
uint64_t file_system_minimum_sectors(const struct file_system *fs);

/* Returns the length that the device shows, in sectors, or 0. It does not open the device. */
uint64_t file_system_device_sectors(const struct file_system *fs);

/* Returns false for a ublk device before Linux 6.16, unless vxiod has found the feature there. */
bool file_system_device_grows_in_use(const struct file_system *fs);

/* Looks in PATH, /usr/sbin and /sbin, and fills out_path (PATH_MAX). */
bool file_system_find_tool(const char *name, char *out_path);

/*
 * Runs a program to its end, in a session of its own: an interrupted resize2fs damages the file
 * system, so neither Ctrl-C nor the death of the caller may reach it. Returns its exit status, or
 * -1. out_output (FILE_SYSTEM_OUTPUT_MAX) gets the end of its output, as one line.
 */
[[nodiscard]] int file_system_run(const char *const *argv, char *out_output);

#endif
