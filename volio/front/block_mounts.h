/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The file systems that are mounted from block devices, in all mount namespaces. */
#ifndef VX_VOLIO_FRONT_BLOCK_MOUNTS_H
#define VX_VOLIO_FRONT_BLOCK_MOUNTS_H

#include <stdint.h>

#include "base/limits.h"
#include "volio/os/users.h"

#define BLOCK_NAME_MAX (2 * (VX_NAME_MAX + 1)) /* "GROUP/VOLUME" */

struct file_system {
	dev_t device, whole_device;
	uint64_t start_sectors;
	bool is_read_only;
	bool is_here; /* It has a mount in the namespace of vxiod. */
	char type[32], point[USERS_WHO_MAX];
	char volume[BLOCK_NAME_MAX]; /* if a loop device maps its file */
};

struct file_systems {
	struct file_system *found; /* The caller frees it. */
	size_t count;
};

/* It blocks, and is for workers. */
void file_systems_find(struct file_systems *all);
/* The volume is "GROUP/VOLUME", and the device is its block device or 0. */
bool file_system_is_on(const struct file_system *fs, dev_t device, const char *volume);

#endif
