/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V47: the table of the users of block devices, from /proc and sysfs. The kernel counts them, but does not say who they
 * are. Blocks on nothing that hangs; takes as long as there are processes: for workers.
 */
#ifndef VX_VOLIO_USERS_H
#define VX_VOLIO_USERS_H

#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#define LOOP_HELPER_NAME "vxiod-loop" /* argv[0], and what ps shows */
#define UBLK_HELPER_NAME "vxiod-ublk"
#define OPEN_HELPER_NAME "vxiod-open"

#define USERS_WHO_MAX 128

/* How far the scan goes. It fills each part of the table once, when a question first needs that part. */
enum users_depth {
	USERS_NONE,
	USERS_OWN_MOUNTS, /* in the mount namespace of this process */
	USERS_MOUNTS,	  /* in all others too */
	USERS_OPENS,	  /* also the loop devices and the processes that have a device open */
};

struct user {
	dev_t device;		 /* the whole device, also if the user has only a partition */
	enum users_depth part;	 /* USERS_NONE: it is no row of the table */
	pid_t pid;		 /* 0: who is no process */
	char who[USERS_WHO_MAX]; /* "fio", "mounted at /mnt", "dm-3 is on it"; "": nobody is found */
};

struct user_row {
	struct user user;
	/* The rest is only for a mount. */
	dev_t mounted; /* the device or its partition */
	uint64_t start_sectors;
	unsigned long mount_id;
	bool is_read_only;
	char type[32], process[16]; /* That process has it in its namespace. */
	char *point;
	char *file; /* NULL, or the device is a loop device on this file */
};

/* Initialize it with zeroes. */
struct users {
	struct user_row *row;
	size_t count;
	enum users_depth depth;
};

void users_scan(struct users *users, enum users_depth depth);
void users_free(struct users *users);
/* Returns true if the row is a mount of the device (0: none), or of a loop device on the file (NULL: none). */
bool users_is_mount_of(const struct user_row *row, dev_t device, const char *file);
/*
 * Names one user of user->device, but this process, or else a mount of the file. A block device on top of it counts at any
 * depth. It first tries the process user->pid.
 */
void users_look_up(struct users *users, enum users_depth depth, const char *file, struct user *user);
/* The same for several devices, with a table of its own. */
void users_find(struct user *user, size_t count, enum users_depth depth, const char *file);
/* The name of a process. */
void users_command(pid_t pid, char *out, size_t size);

#endif
