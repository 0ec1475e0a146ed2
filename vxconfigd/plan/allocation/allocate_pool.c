// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the free extents of a disk group, and takes space from them. */
#include "vxconfigd/plan/allocation/allocate_pool.h"

#include <assert.h>
#include <stdlib.h>

#include "base/array.h"
#include "base/proto.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"

uint64_t allocate_align_up(uint64_t sectors)
{
	return (sectors + ALLOCATE_ALIGN_SECTORS - 1) / ALLOCATE_ALIGN_SECTORS *
	       ALLOCATE_ALIGN_SECTORS;
}

static uint64_t align_down(uint64_t sectors)
{
	return sectors - sectors % ALLOCATE_ALIGN_SECTORS;
}

static void extent_add(struct allocate_extent *list, size_t *count, const Vx__Dm *dm, uint64_t from,
		       uint64_t to)
{
	from = allocate_align_up(from);
	to = align_down(to);
	if (from < to && !dm->removed) {
		list[(*count)++] = (struct allocate_extent){ dm->rid, from, to - from };
	}
}

struct allocate_extent *allocate_free_extents(const Vx__Config *config, size_t *out_count)
{
	/* A disk has at most one more free extent than it has subdisks. */
	struct allocate_extent *list = record_alloc(config->n_sd + config->n_dm, sizeof(*list));
	Vx__Sd **sd = record_alloc(config->n_sd, sizeof(Vx__Sd *));
	size_t count = 0, next = 0;

	for (size_t i = 0; i < config->n_sd; i++) {
		sd[i] = config->sd[i];
	}
	qsort(sd, config->n_sd, sizeof(Vx__Sd *), subdisk_compare_on_disk);
	for_each_disk (dm, config) {
		uint64_t from = 0;

		for (; next < config->n_sd && sd[next]->dm_rid == dm->rid; next++) {
			extent_add(list, &count, dm, from, sd[next]->disk_offset);
			from = sd[next]->disk_offset + sd[next]->len;
		}
		extent_add(list, &count, dm, from, dm->pub_len);
	}
	free(sd);
	*out_count = count;
	return list;
}

bool allocate_disk_is_ordinary(const Vx__Dm *dm)
{
	return !dm->spare && !dm->reserve && !dm->removed && !dm->failing;
}

bool want_is_across(const struct allocate_want *want)
{
	return want->domain.tag[0] != '\0' && !want->domain.is_implied;
}

bool want_allows(const struct allocate_want *want, const Vx__Dm *dm)
{
	return want->disk_count == 0 ? allocate_disk_is_ordinary(dm)
				     : ARRAY_HAS(want->disk, want->disk_count, dm->rid);
}

/* Notes which disks have data or logs of the volume already. */
static void pool_note_volume(struct pool *pool, const Vx__Config *config, uint64_t vol_rid,
			     uint64_t replaced_rid)
{
	for_each_subdisk (sd, config) {
		const Vx__Plex *plex = subdisk_plex(config, sd);

		for (size_t d = 0; plex != NULL && plex->vol_rid == vol_rid && d < pool->disk_count;
		     d++) {
			if (pool->disk[d].dm->rid == sd->dm_rid) {
				pool->disk[d].has_data |=
					!plex->is_log && plex->rid != replaced_rid;
				pool->disk[d].has_log |= plex->is_log;
			}
		}
	}
}

void pool_note_relatives(struct pool *pool, const Vx__Config *config, uint64_t vol_rid,
			 bool avoids_them)
{
	const Vx__Vol *relative[VX_DISKS_MAX];

	snapshot_relatives(config, config_vol_rid(config, vol_rid), relative);
	for (size_t d = 0; d < pool->disk_count; d++) {
		pool->disk[d].has_relative = relative[pool->disk[d].index] != NULL;
		pool->disk[d].only_log |= avoids_them && pool->disk[d].has_relative;
	}
}

struct mirror_rule want_rule(const struct allocate_want *want, bool is_log)
{
	return (struct mirror_rule){ .vol_rid = want->vol_rid,
				     .plex_rid = want->replaced_rid,
				     .is_log = is_log,
				     .is_snapshot = want->is_snapshot,
				     .domain = want->domain,
				     .leeway = LEEWAY_FREE_DOMAINS };
}

void want_bars(const Vx__Config *config, const struct allocate_want *want, bool is_log,
	       enum mirror_bar *out_bar)
{
	const struct mirror_rule rule = want_rule(want, is_log);

	mirror_rule_bars(config, &rule, out_bar);
}

/* Returns the lowest freed range to spare that overlaps [from, to) of the disk, or NULL. */
static const Vx__Freed *freed_first(const struct allocate_want *want, const Vx__Dm *dm,
				    uint64_t from, uint64_t to)
{
	const Vx__Freed *first = NULL;

	for (size_t i = 0; want->freed_since_s != 0 && i < dm->n_freed; i++) {
		const Vx__Freed *freed = dm->freed[i];
		const bool is_own = freed->sd_rid != 0 && freed->sd_rid == want->growing_sd_rid;

		if (freed->time_s >= want->freed_since_s && !is_own && freed->first < to &&
		    freed->end > from && (first == NULL || freed->first < first->first)) {
			first = freed;
		}
	}
	return first;
}

bool column_takes_freed(const Vx__Config *config, const struct allocate_want *want,
			const struct allocate_column *column)
{
	for (size_t i = 0; i < column->extent_count; i++) {
		const struct allocate_extent *extent = &column->extent[i];

		if (freed_first(want, config_dm_rid(config, extent->dm_rid), extent->offset,
				extent->offset + extent->len) != NULL) {
			return true;
		}
	}
	return false;
}

/* Returns the free extents without the space that the wish spares. */
static struct allocate_extent *extents_for(const Vx__Config *config,
					   const struct allocate_want *want, size_t *out_count)
{
	size_t count, room = 0;
	struct allocate_extent *all = allocate_free_extents(config, &count);

	if (!want->spares_freed) {
		*out_count = count;
		return all;
	}
	for_each_disk (dm, config) {
		room += dm->n_freed; /* Each range cuts at most one extent in two. */
	}

	struct allocate_extent *list = record_alloc(count + room, sizeof(*list));

	*out_count = 0;
	for (size_t i = 0; i < count; i++) {
		const Vx__Dm *dm = config_dm_rid(config, all[i].dm_rid);
		const uint64_t to = all[i].offset + all[i].len;

		for (uint64_t from = all[i].offset; from < to;) {
			const Vx__Freed *freed = freed_first(want, dm, from, to);

			extent_add(list, out_count, dm, from, freed != NULL ? freed->first : to);
			from = freed != NULL ? freed->end : to;
		}
	}
	free(all);
	return list;
}

struct pool *disk_pool_create(const Vx__Config *config, const struct allocate_want *want)
{
	struct pool *pool = record_alloc(1, sizeof(*pool));
	size_t count, next = 0;

	assert(config->n_dm <= VX_DISKS_MAX);
	pool->extent = extents_for(config, want, &count);
	for (size_t i = 0; i < config->n_dm; i++) {
		struct pool_disk disk = { .dm = config->dm[i],
					  .index = i,
					  .extent = pool->extent + next };

		for (; next < count && pool->extent[next].dm_rid == disk.dm->rid; next++) {
			disk.extent_count++;
			disk.free += pool->extent[next].len;
		}
		disk.is_away = disk_is_away(config, disk.dm);
		if (disk.is_away && want->only_present) {
			continue;
		}
		disk.only_log = !want_allows(want, disk.dm);
		disk.no_log = want->log_disk_count > 0 &&
			      !ARRAY_HAS(want->log_disk, want->log_disk_count, disk.dm->rid);
		if (!disk.only_log || (want->log_disk_count > 0 && !disk.no_log)) {
			pool->disk[pool->disk_count++] = disk;
		}
	}
	if (want->vol_rid != 0) {
		pool_note_volume(pool, config, want->vol_rid, want->replaced_rid);
		pool_note_relatives(pool, config, want->vol_rid, want->apart);
	}
	return pool;
}

void disk_pool_free(struct pool *pool)
{
	free(pool->extent);
	free(pool);
}

struct allocate_extent *disk_best_extent(struct pool_disk *disk, uint64_t len)
{
	struct allocate_extent *best = NULL;

	for (size_t i = 0; i < disk->extent_count; i++) {
		struct allocate_extent *extent = &disk->extent[i];
		bool better = best == NULL ||
			      (best->len < len ? extent->len > best->len
					       : extent->len >= len && extent->len < best->len);

		if (extent->len > 0 && better) {
			best = extent;
		}
	}
	return best;
}

static int compare_extent(const void *a, const void *b)
{
	const struct allocate_extent *left = a, *right = b;

	return (left->offset > right->offset) - (left->offset < right->offset);
}

void column_add(struct allocate_column *column, struct allocate_extent part)
{
	PROTO_ADD(column->extent, column->extent_count, part);
}

uint64_t plex_take(struct allocate_plex *plex, size_t index, struct pool_disk *disk, uint64_t len)
{
	struct allocate_column *column = &plex->column[index];
	size_t first = column->extent_count;
	uint64_t got = 0;

	while (got < len && disk->free > 0 && plex->extent_count < VX_SUBDISKS_MAX) {
		struct allocate_extent *from = disk_best_extent(disk, len - got);
		struct allocate_extent part = *from;

		part.len = part.len < len - got ? part.len : len - got;
		from->offset += part.len;
		from->len -= part.len;
		disk->free -= part.len;
		got += part.len;
		column_add(column, part);
		plex->extent_count++;
	}
	qsort(column->extent + first, column->extent_count - first, sizeof(*column->extent),
	      compare_extent);
	return got;
}
