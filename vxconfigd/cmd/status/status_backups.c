// SPDX-License-Identifier: GPL-2.0-or-later
/* The backups of the model's volumes, as the tags and the snapshots of vxbackup show them. */
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/model/backup_tags.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/status/status_model.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/checkpoint.h"

void status_add_backup(struct json_object *volume, const Vx__Vol *vol, uint64_t now_s)
{
	const uint64_t time_s =
		(uint32_t)strtoul(volume_tag_value(vol, VOLUME_TAG_BACKUP) ?: "0", NULL, 10);
	const Vx__Tag *failure = NULL;

	json_add_number(volume, "backup_ms", time_s * 1000);
	if (time_s != 0) {
		json_add_number(volume, "backup_age_s", now_s - MIN(time_s, now_s));
	}
	for (size_t i = 0; i < vol->n_tag && failure == NULL; i++) {
		if (strncmp(vol->tag[i]->name, VOLUME_TAG_FAILED, strlen(VOLUME_TAG_FAILED)) == 0) {
			failure = vol->tag[i];
		}
	}
	json_add_bool(volume, "backup_failed", failure != NULL);
	if (failure != NULL) {
		json_add_text(volume, "backup_failed_tag", failure->name);
		json_add_text(volume, "backup_failed_directory", failure->value);
	}
	if (volume_awaits_image(vol)) {
		json_add_number(
			volume, "restoring_backup",
			(uint32_t)strtoul(volume_tag_value(vol, VOLUME_TAG_RESTORING), NULL, 10));
	}
}

/* V186, V202: a backup that ends replaces the checkpoint or the snapshot of the one before it. */
static bool backup_is_unfinished(const Vx__Config *config, const Vx__Vol *origin,
				 const Vx__Vol *snapshot)
{
	const struct backup_job job = backup_job_of_snapshot(snapshot->name);
	char tag[sizeof(VOLUME_TAG_JOB) + sizeof(job.text)];
	struct checkpoint checkpoint;

	snprintf(tag, sizeof(tag), VOLUME_TAG_JOB "%s", job.text);

	const char *recorded = volume_tag_value(origin, tag);

	if (recorded != NULL && checkpoint_of(config, snapshot, &checkpoint)) {
		return strtoull(recorded, NULL, 10) < checkpoint.generation;
	}
	for_each_volume (other, config) {
		if (other->snapshot_of == origin->rid && other->rid < snapshot->rid &&
		    volume_is_backup_snapshot(other) &&
		    strcmp(backup_job_of_snapshot(other->name).text, job.text) == 0) {
			return true;
		}
	}
	return false;
}

void status_add_unfinished_backups(struct json_object *const *volumes, const Vx__Config *config,
				   uint64_t now_s)
{
	for_each_volume (snapshot, config) {
		if (!volume_is_backup_snapshot(snapshot)) {
			continue;
		}

		const Vx__Vol *origin = config_vol_rid(config, snapshot->snapshot_of);

		if (origin == NULL || !backup_is_unfinished(config, origin, snapshot)) {
			continue;
		}

		struct json_object *volume = volumes[record_index(config, RECORD_VOL, origin->rid)];
		const uint64_t age_s = now_s - MIN(snapshot->snapshot_time_s, now_s);

		if (age_s >= (uint64_t)fact_number(volume, "backup_unfinished_s")) {
			json_add_number(volume, "backup_unfinished_s", age_s);
			json_add_text(volume, "backup_snapshot", snapshot->name);
		}
	}
}
