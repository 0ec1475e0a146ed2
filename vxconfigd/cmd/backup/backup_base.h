/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What an increment builds on: a snapshot that still equals the last backup (V185), or else that
 * backup's checkpoint (V202). "volume" is an item of the list "volumes" of a backup.
 */
#ifndef VX_CMD_BACKUP_BACKUP_BASE_H
#define VX_CMD_BACKUP_BACKUP_BASE_H

#include "vxconfigd/cmd/backup/backup_run.h"

#define BASE_RESTORED "restored" /* the value of the job's tag after a restore */

/* Returns the name of the tag that ties a volume to this directory. It lasts until the next call.
 */
const char *base_tag_name(const struct backup_run *run);
/* Adds the checkpoint of the volume's new snapshot to its description, if it has one. */
void base_describe(const struct backup_run *run, struct json_object *volume);
/* Records that checkpoint and the time of the backup in the tags of the volume. */
void base_record(const struct backup_run *run, const struct json_object *backup,
		 const struct json_object *volume, const char *time);
/* Returns true if the configuration has the checkpoint, and the maps still cover it. */
bool base_has_checkpoint(const struct backup_run *run, const struct json_object *backup,
			 const struct json_object *volume);

/* Returns false, and writes why (VX_REASON_MAX), if the changes since that backup are not known. */
bool base_check(struct backup_run *run, const struct json_object *backup,
		const struct json_object *volume, char *out_reason);
/* Lists the changes from that backup to the snapshot, or returns false and writes why. */
bool base_changes(struct backup_run *run, const struct json_object *backup,
		  const struct json_object *volume, const char *snapshot,
		  struct diff_ranges *out_ranges, char *out_reason);

#endif
