/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Writes a restored configuration and the labels into the private regions of a disk group (D37).
 * The calls block: they are for a worker thread.
 */
#ifndef VX_VXCONFIGD_STORE_RESTORE_WRITE_H
#define VX_VXCONFIGD_STORE_RESTORE_WRITE_H

#include <limits.h>

#include "vxconfigd/disk/disk_io.h"
#include "vxconfigd/format/disk_label.h"
#include "vxha.pb-c.h"

struct restore_target {
	const Vx__Dm *dm;
	char path[PATH_MAX], udid[UDID_SIZE];
	char found_id[DISK_ID_SIZE], found_dgid[DISK_ID_SIZE]; /* in its label, at the scan */
	char found_cluster[VX_CLUSTERNAME_MAX + 1];

	/* restore_examine() sets the rest. */
	struct disk_io *io;
	struct disk_label label; /* to be written */
	struct disk_label_turn turn;
	bool relabeled;	       /* the device did not have the disk's label */
	bool has_same_records; /* its configuration copy has survived, and agrees with the backup */
};

struct restore_write {
	Vx__Config *config;
	struct restore_target *target;
	size_t count;
	uint64_t newer_epoch, newer_seq; /* the newest version that is known to differ; or zeroes */
	const struct restore_target *failed;
	char reason[VX_REASON_MAX];
};

/*
 * Opens every device exclusively, and reads it. config is as it was saved. Returns 0, or an error
 * with failed and reason set. restore_close() must follow in either case.
 */
[[nodiscard]] int restore_examine(struct restore_write *write);
/* After restore_examine(): returns true if the disks prove that the backup is current. */
bool restore_is_newest(const struct restore_write *write);
/* Writes config on the disks with nconfig, and then all labels. Errors are as above. */
[[nodiscard]] int restore_commit(struct restore_write *write);
void restore_close(struct restore_write *write);

/* Raises newer_epoch and newer_seq to that version, if it is newer than they and config. */
void restore_note_version(struct restore_write *write, uint64_t epoch, uint64_t seq);

#endif
