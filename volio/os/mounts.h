/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is mounted where a process looks. May block: for workers, or before and after the daemon
 * runs. */
#ifndef VX_VOLIO_MOUNTS_H
#define VX_VOLIO_MOUNTS_H

#include <stdbool.h>
#include <sys/types.h>

struct mounts_entry {
	dev_t device;
	const char *point, *type, *source;
	unsigned long id;
	bool is_read_only; /* the file system, not only this mount of it */
};

/* Calls fn for each mount in the name space of a process, a number or "self", in the order in which
 * they were made. */
void mounts_each(const char *process, void (*fn)(void *ctx, const struct mounts_entry *mount),
		 void *ctx);
/* The device of the mount that has the file; also of one whose server is dead. 0: none. */
dev_t mounts_device(const char *file);

/* The f_type of FUSE in struct statfs. The headers of RHEL 9 lack FUSE_SUPER_MAGIC. */
#define MOUNTS_FUSE_TYPE 0x65735546

#endif
