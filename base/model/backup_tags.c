// SPDX-License-Identifier: GPL-2.0-or-later
/* What vxbackup records in the configuration. */
#include "base/model/backup_tags.h"

#include <stdio.h>
#include <stdlib.h>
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

/* The value is "GENERATION.TIME". A move to another group renumbers the generations. */
static bool tag_read_checkpoint(const Vx__Tag *tag, uint64_t out_age[2])
{
	const char *dot = tag->value + strspn(tag->value, "0123456789");

	if (strncmp(tag->name, VOLUME_TAG_JOB, strlen(VOLUME_TAG_JOB)) != 0 || dot == tag->value ||
	    *dot != '.') {
		return false;
	}
	out_age[0] = strtoull(dot + 1, NULL, 10);
	out_age[1] = strtoull(tag->value, NULL, 10);
	return true;
}

const Vx__Tag *volume_oldest_checkpoint(const Vx__Vol *vol)
{
	const Vx__Tag *oldest = NULL;
	uint64_t least[2] = { 0 }, age[2];

	for (size_t i = 0; i < vol->n_tag; i++) {
		if (tag_read_checkpoint(vol->tag[i], age) &&
		    (oldest == NULL || age[0] < least[0] ||
		     (age[0] == least[0] && age[1] < least[1]))) {
			oldest = vol->tag[i];
			memcpy(least, age, sizeof(least));
		}
	}
	return oldest;
}
