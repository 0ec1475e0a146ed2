/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Turns the changes of the disk groups into backup files (D36). The writer keeps its own copy of
 * each configuration, so that a change costs the event loop only a copy of its delta.
 *
 * The calls block. Any thread may make them, but only one at a time.
 */
#ifndef VX_VXCONFIGD_STORE_BACKUP_WRITER_H
#define VX_VXCONFIGD_STORE_BACKUP_WRITER_H

#include <stddef.h>
#include <stdint.h>

#include "vxconfigd/format/disk_label.h"
#include "vxha.pb-c.h"

/* With neither a configuration nor a delta, the group has left this node. */
struct backup_change {
	char dgid[DISK_ID_SIZE];
	Vx__Config *config; /* the whole new version, or NULL */
	Vx__Delta *delta;   /* or the change from the previous version */
	uint64_t epoch, seq, time_ms;
	char *command;
	bool automatic; /* vxconfigd made the change by itself */
	bool destroyed;
};

struct backup_pass {
	struct backup_change *change;
	size_t count;
	Vx__DiskMemory **disk; /* the device of each disk */
	size_t disk_count;
	bool rewrite; /* write the current version of each group even if it has a file */
};

struct backup_writer;

struct backup_writer *backup_writer_create(const char *root);
void backup_writer_free(struct backup_writer *writer);

/*
 * Applies the changes, writes the newest version of each group and each version that preceded a
 * removal, and empties the pass. The next pass repeats a write that failed. Returns 0, or -errno
 * with a text in out_reason (VX_REASON_MAX).
 */
[[nodiscard]] int backup_writer_run(struct backup_writer *writer, struct backup_pass *pass,
				    char *out_reason);

#endif
