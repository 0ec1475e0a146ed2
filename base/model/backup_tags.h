/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What vxbackup records in the configuration. Tags need no new format, and all releases keep them.
 */
#ifndef VX_BASE_MODEL_BACKUP_TAGS_H
#define VX_BASE_MODEL_BACKUP_TAGS_H

#include "base/limits.h"
#include "vxha.pb-c.h"

/* Each of these tags of a volume begins with VOLUME_TAG_BACKUP. */
#define VOLUME_TAG_BACKUP "vxbackup"		  /* the time of its last good backup, since 1970 */
#define VOLUME_TAG_FAILED "vxbackup_failed_"	  /* and a directory's id; its path, if that fits */
#define VOLUME_TAG_RESTORING "vxbackup_restoring" /* V203: the number of the backup */
#define VOLUME_TAG_JOB "vxbackup_"		  /* V202: and a directory's id; its checkpoint */

#define BACKUP_SNAPSHOT_PREFIX "vxb-" /* and a directory's id, a hyphen, and more */

struct backup_job {
	char text[VX_NAME_MAX + 1];
};

/* V203: vxbackup has begun to write an image into the volume, and has not finished. */
bool volume_awaits_image(const Vx__Vol *vol);
bool volume_is_backup_snapshot(const Vx__Vol *vol);
/* V202: returns the tag with the volume's oldest checkpoint, or NULL. */
const Vx__Tag *volume_oldest_checkpoint(const Vx__Vol *vol);
/* Returns the directory's id in the name of a snapshot, or "" if that is not one of vxbackup. */
struct backup_job backup_job_of_snapshot(const char *name);

#endif
