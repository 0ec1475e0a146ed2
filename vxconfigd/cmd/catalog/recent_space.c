// SPDX-License-Identifier: GPL-2.0-or-later
/* The space that volumes have had lately. */
#include "vxconfigd/cmd/catalog/recent_space.h"

#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "vxconfigd/cmd/catalog/backup_catalog.h"
#include "vxconfigd/metadata/record/record.h"

static void space_add(struct recent_space *space, uint64_t dm_rid, const Vx__Sd *sd)
{
	const struct recent_extent extent = { dm_rid,
					      { sd->disk_offset, sd->disk_offset + sd->len } };

	PROTO_ADD(space->extent, space->count, extent);
}

static void space_add_freed(struct recent_space *space, const Vx__Dm *dm, uint64_t since_ms)
{
	for (size_t i = 0; i < dm->n_freed; i++) {
		const struct recent_extent extent = { dm->rid,
						      { dm->freed[i]->first, dm->freed[i]->end } };

		if (dm->freed[i]->time_s >= since_ms / 1000) {
			PROTO_ADD(space->extent, space->count, extent);
		}
	}
}

/* The disk is found by its id, because the backup may know it by another name. */
static void space_add_disk(struct recent_space *space, const Vx__Config *config,
			   const Vx__Description *backup, const Vx__Dm *saved)
{
	const Vx__Dm *dm = config_dm_disk(config, saved->diskid);

	for (size_t i = 0; dm != NULL && i < backup->n_item; i++) {
		const Vx__Described *item = backup->item[i];

		if (item->record->kind_case == VX__RECORD__KIND_SD &&
		    strcmp(item->disk, saved->name) == 0 &&
		    strncmp(item->owner, RECLAIM_VOLUME_NAME "-", sizeof(RECLAIM_VOLUME_NAME)) !=
			    0) {
			space_add(space, dm->rid, item->record->sd);
		}
	}
}

static bool space_add_backups(struct recent_space *space, const Vx__Config *config,
			      uint64_t since_ms)
{
	char root[PATH_MAX], directory[PATH_MAX];
	struct backup_files files = { 0 };
	bool is_recent = true;

	backup_root(root);
	backup_directory(root, config->dg, directory);

	bool is_known = backup_files_list(directory, &files) == 0 && files.count > 0;

	for (size_t i = 0; i < files.count && is_recent && is_known; i++) {
		Vx__Description *backup = NULL;

		is_known = catalog_read("", files.file[i].path, NULL, &backup) == 0;
		for (size_t k = 0; is_known && k < backup->n_item; k++) {
			if (backup->item[k]->record->kind_case == VX__RECORD__KIND_DM) {
				space_add_disk(space, config, backup, backup->item[k]->record->dm);
			}
		}
		is_recent = is_known && backup->time_ms >= since_ms;
		proto_free(backup);
	}
	backup_files_free(&files);
	return is_known;
}

static int extent_compare(const void *left, const void *right)
{
	const struct recent_extent *a = left, *b = right;

	if (a->dm_rid != b->dm_rid) {
		return a->dm_rid < b->dm_rid ? -1 : 1;
	}
	return (a->sectors.first > b->sectors.first) - (a->sectors.first < b->sectors.first);
}

bool recent_space_find(const Vx__Config *config, uint64_t since_ms, struct recent_space *out_space)
{
	*out_space = (struct recent_space){ 0 };
	for_each_subdisk (sd, config) {
		space_add(out_space, sd->dm_rid, sd);
	}
	/* This node has no backups of a time when it was down, or another host had the group. */
	for (size_t i = 0; since_ms != 0 && i < config->n_dm; i++) {
		space_add_freed(out_space, config->dm[i], since_ms);
	}

	bool is_known = since_ms == 0 || space_add_backups(out_space, config, since_ms);

	if (out_space->count > 0) {
		qsort(out_space->extent, out_space->count, sizeof(*out_space->extent),
		      extent_compare);
	}
	return is_known;
}
