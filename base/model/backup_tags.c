// SPDX-License-Identifier: GPL-2.0-or-later
/* What vxbackup records in the configuration. */
#include "base/model/backup_tags.h"

#include <stdio.h>
#include <string.h>

#include "base/format/cow_size.h"

bool volume_awaits_image(const Vx__Vol *vol)
{
	for (size_t i = 0; i < vol->n_tag; i++) {
		if (strcmp(vol->tag[i]->name, VOLUME_TAG_RESTORING) == 0) {
			return true;
		}
	}
	return false;
}

bool volume_is_backup_snapshot(const Vx__Vol *vol)
{
	return volume_is_cached(vol) &&
	       strncmp(vol->name, BACKUP_SNAPSHOT_PREFIX, strlen(BACKUP_SNAPSHOT_PREFIX)) == 0;
}

struct backup_job backup_job_of_snapshot(const char *name)
{
	struct backup_job job = { "" };

	if (strncmp(name, BACKUP_SNAPSHOT_PREFIX, strlen(BACKUP_SNAPSHOT_PREFIX)) == 0) {
		name += strlen(BACKUP_SNAPSHOT_PREFIX);
		snprintf(job.text, sizeof(job.text), "%.*s", (int)strcspn(name, "-"), name);
	}
	return job;
}
