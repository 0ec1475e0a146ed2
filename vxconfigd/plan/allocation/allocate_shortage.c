// SPDX-License-Identifier: GPL-2.0-or-later
/* Explains why there is no room. */
#include "vxconfigd/plan/allocation/allocate_pool.h"

#include <stdio.h>
#include <string.h>

#include "base/size.h"
#include "base/text.h"
#include "vxconfigd/metadata/record/disk_tags.h"

/* Appends a hint if the group has disks that were passed over because they were not named. */
static void tell_set_aside(const Vx__Config *config, const struct allocate_want *want,
			   char *out_reason)
{
	size_t used = strlen(out_reason);

	for_each_disk (dm, config) {
		if ((dm->spare || dm->reserve || dm->failing) && !dm->removed &&
		    !want_allows(want, dm)) {
			snprintf(out_reason + used, VX_REASON_MAX - used,
				 "; a %s disk, such as %s, is used only if it is named",
				 dm->failing ? "failing" : "spare or reserved", dm->name);
			return;
		}
	}
}

/* V196: appends a hint if the wish allows a disk of a host that is away. */
static void tell_away(const Vx__Config *config, const struct allocate_want *want, char *out_reason)
{
	size_t used = strlen(out_reason);

	for_each_disk (dm, config) {
		if (disk_is_away(config, dm) && want_allows(want, dm)) {
			snprintf(out_reason + used, VX_REASON_MAX - used,
				 "; host %s is away, so it can only take a further mirror or log",
				 dm->host);
			return;
		}
	}
}

/* Appends a hint if a plex could not take all pieces of the free space. */
static void tell_pieces(const struct pool *pool, char *out_reason)
{
	size_t pieces = 0;

	for (size_t i = 0; i < pool->disk_count; i++) {
		pieces += pool->disk[i].extent_count;
	}
	if (pieces > VX_SUBDISKS_MAX) {
		text_append(out_reason, VX_REASON_MAX,
			    "; that space is in %zu pieces, and a plex has at most %d subdisks",
			    pieces, VX_SUBDISKS_MAX);
	}
}

void tell_shortage(const Vx__Config *config, const struct allocate_want *want, char *out_reason)
{
	struct pool *pool = disk_pool_create(config, want);
	char columns[64] = "";
	size_t used;

	if (want->columns > 1) {
		snprintf(columns, sizeof(columns), " with %zu columns, each on disks of its own,",
			 want->columns);
	} else if (want->data_plexes > 1) {
		snprintf(columns, sizeof(columns), ", each on disks of its own,");
	}
	if (want->data_plexes == 0) {
		used = (size_t)snprintf(out_reason, VX_REASON_MAX,
					"%zu logs of %s, each on a disk of its own; free:",
					want->log_min, size_format(want->log_len).text);
	} else {
		used = (size_t)snprintf(out_reason, VX_REASON_MAX,
					"%zu data plex%s%s of %s%s; free:", want->data_plexes,
					want->data_plexes == 1 ? "" : "es", columns,
					size_format(want->data_len).text,
					want->log_min > 0 ? " and their logs" : "");
	}
	for (size_t i = 0; i < pool->disk_count && used < VX_REASON_MAX / 2; i++) {
		const struct pool_disk *disk = &pool->disk[i];
		bool taken = want->vol_rid != 0 &&
			     (want->data_plexes > 0 ? disk->has_data : disk->has_log);

		used += (size_t)snprintf(out_reason + used, VX_REASON_MAX - used, "%s %s %s%s",
					 i > 0 ? "," : "", disk->dm->name,
					 size_format(disk->free).text,
					 taken ? " (has a plex of the volume)" : "");
	}
	if (pool->disk_count == 0) {
		snprintf(out_reason + used, VX_REASON_MAX - used, " no disk");
	} else if (want->span != ALLOCATE_SPAN && used < VX_REASON_MAX) {
		snprintf(out_reason + used, VX_REASON_MAX - used, "; %s",
			 want->span == ALLOCATE_ONE_EXTENT
				 ? "contig needs each column in one piece"
				 : "nospan and concat-mirror need each column on one disk "
				   "(mirror-concat spans disks)");
	}
	tell_pieces(pool, out_reason);
	disk_pool_free(pool);
	tell_set_aside(config, want, out_reason);
	tell_away(config, want, out_reason);
}

void tell_shortage_across(const Vx__Config *config, const struct allocate_want *want,
			  const enum mirror_bar *bar, char *out_reason)
{
	struct pool *pool = disk_pool_create(config, want);
	bool listed[VX_DISKS_MAX] = { false };
	const char *untagged = NULL;
	size_t values = 0;
	size_t used = (size_t)snprintf(out_reason, VX_REASON_MAX,
				       "each %s needs a value of tag %s of its own; free:",
				       want->data_plexes == 0 ? "log"
				       : want->log_min > 1    ? "mirror, and each log,"
							      : "mirror",
				       want->domain.tag);

	for (size_t i = 0; i < pool->disk_count && used < VX_REASON_MAX / 3; i++) {
		const Vx__Dm *dm = pool->disk[i].dm;
		const char *value = disk_tag_value(dm, want->domain.tag);
		uint64_t free_len = 0;
		bool taken = true;

		untagged = value == NULL && untagged == NULL ? dm->name : untagged;
		if (value == NULL || listed[i]) {
			continue;
		}
		for (size_t k = i; k < pool->disk_count; k++) {
			if (disk_tag_is_shared(dm, pool->disk[k].dm, want->domain.tag)) {
				listed[k] = true;
				free_len += pool->disk[k].free;
				taken = taken && bar[pool->disk[k].index] != MIRROR_FREE;
			}
		}
		used += (size_t)snprintf(out_reason + used, VX_REASON_MAX - used, "%s %s=%s %s%s",
					 values++ > 0 ? "," : "", want->domain.tag, value,
					 size_format(free_len).text,
					 taken ? " (used by the volume)" : "");
	}
	if (values == 0) {
		used += (size_t)snprintf(out_reason + used, VX_REASON_MAX - used, " none");
	}
	if (untagged != NULL) {
		snprintf(out_reason + used, VX_REASON_MAX - used,
			 "; disk %s lacks the tag (vxdisk -g %s settag %s %s=VALUE)", untagged,
			 config->dg->name, untagged, want->domain.tag);
	}
	tell_pieces(pool, out_reason);
	disk_pool_free(pool);
	tell_set_aside(config, want, out_reason);
	tell_away(config, want, out_reason);
}
