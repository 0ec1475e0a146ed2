/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Who uses a block device, from /proc: the kernel counts them, but does not say who they are.
 * Blocks on nothing that hangs; takes as long as there are processes: for workers.
 */
#ifndef VX_VOLIO_USERS_H
#define VX_VOLIO_USERS_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "volio/os/mounts.h"

#define LOOP_HELPER_NAME "vxiod-loop" /* argv[0], and what ps shows */
#define UBLK_HELPER_NAME "vxiod-ublk"
#define OPEN_HELPER_NAME "vxiod-open"

#define USERS_WHO_MAX 128

struct user {
	dev_t device;
	pid_t pid;		 /* 0: who is no process */
	char who[USERS_WHO_MAX]; /* "fio", "mounted at /mnt", "dm-3 is on it"; "": nobody is found
				  */
};

/* Finds one user of each device, but this process. It first tries the pid that a user has. */
void users_find(struct user *user, size_t count);
/* The same, but a process that only has the device open does not count, nor does a loop device on it. */
void users_find_mounts(struct user *user, size_t count);
/* Finds a mount of user->device (0: none) or of a loop device on file, or another block device on top of the former. */
void users_find_mount(struct user *user, const char *file);
/* Calls fn for each mount of each mount namespace, first for those of this process. */
void users_each_mount(void (*fn)(void *ctx, const struct mounts_entry *mount), void *ctx);
/* Returns the block device that is mounted, which may be a partition, or 0. */
dev_t users_mounted_device(const struct mounts_entry *mount);
/* Returns the device that has the partition, or else the device itself. */
dev_t users_whole_device(dev_t device);
/* The name of a process. */
void users_command(pid_t pid, char *out, size_t size);

#endif
