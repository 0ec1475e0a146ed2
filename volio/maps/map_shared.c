// SPDX-License-Identifier: GPL-2.0-or-later
/* The work on the change maps that belongs to no slot. */
#include "volio/maps/map_shared.h"

#include <errno.h>
#include <string.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "volio/drl/reshape.h"

static uint32_t region_grains(const struct volconf *conf)
{
	return (uint32_t)(conf->region_bytes / conf->maps.grain_bytes);
}

static uint64_t *bitmap_new(uint32_t bits)
{
	return record_alloc(bits_words(bits), sizeof(uint64_t));
}

struct regions_read {
	uint64_t *generation;
	uint32_t region_grains;
};

static void regions_visit(void *ctx, uint32_t first, uint32_t end, const struct map_entry *entry)
{
	const struct regions_read *read = ctx;

	for (uint32_t i = first / read->region_grains; i < howmany(end, read->region_grains); i++) {
		read->generation[i] = MAX(read->generation[i], entry->generation);
	}
}

void map_read_regions(struct drl_disk *log, uint64_t *out_generation)
{
	struct regions_read read = { out_generation, region_grains(log->conf) };
	const struct map_visit visit = { 0, volconf_grains(log->conf), 0, regions_visit, &read };

	map_disk_visit(log, &visit);
}

/* ---- the coarse bits of departed nodes ---- */

/* Takes the groups of one batch out of changes. A region that needs recovery will change again. */
static bool departed_take(const struct volconf *conf, const uint64_t *recover,
			  struct changes *changes, struct map_batch *batch)
{
	uint32_t groups = howmany(conf->regions, changes->unit);
	uint32_t grains = changes->unit * region_grains(conf);
	uint32_t room = unsaved_batch_grains(conf->regions, region_grains(conf));

	for (uint32_t i = 0; (i = bits_next(changes->map, i, groups)) < groups; i++) {
		uint32_t end = MIN((i + 1) * changes->unit, conf->regions);

		if (bits_next(recover, i * changes->unit, end) < end) {
			continue;
		}
		batch->first = batch->end == 0 ? i * grains : batch->first;
		if ((i + 1) * grains - batch->first > room) {
			break;
		}
		batch->end = (i + 1) * grains;
		memset(batch->change + (i * grains - batch->first), MAP_WRITTEN, grains);
		bits_put(changes->map, i, false);
	}
	return batch->end != 0;
}

int map_save_departed(struct drl_disk *log)
{
	const struct volconf *conf = log->conf;
	struct map_batch batch = {
		.generation = conf->maps.generation,
		.change = record_alloc(unsaved_batch_grains(conf->regions, region_grains(conf)), 1)
	};
	struct drl_recovery recovery;
	int result = 0;

	drl_recovery_read(log, &recovery);
	if (log->failed != 0) {
		result = -EIO;
	} else if (departed_take(conf, recovery.map, &recovery.changes, &batch)) {
		result = MUTANT(V112_SAVE) ? 0 : map_disk_save(log, MAP_SHARED_AREA, &batch);
		result = result >= 0 && drl_recovery_write(log, &recovery) == 0 ? 1 : -EIO;
	}
	drl_recovery_free(&recovery);
	free(batch.change);
	return result;
}

/* ---- snapshots ---- */

/* The parts of the origin that one of the two volumes has changed. */
struct changed {
	const struct volconf *origin, *from;
	uint64_t since;
	uint64_t unit; /* the bytes of a bit: a grain of the origin, or else a region */
	uint64_t *map;
};

static void changed_add(struct changed *changed, uint64_t start, uint64_t end)
{
	end = MIN(end, changed->origin->length);
	if (start < end) {
		bits_put_range(changed->map, (uint32_t)(start / changed->unit),
			       (uint32_t)howmany(end, changed->unit), true);
	}
}

static void changed_visit(void *ctx, uint32_t first, uint32_t end, const struct map_entry *entry)
{
	struct changed *changed = ctx;
	uint64_t grain = changed->from->maps.grain_bytes;

	if (entry->generation >= changed->since) {
		changed_add(changed, first * grain, end * grain);
	}
}

static void changed_read(struct changed *changed, const struct volconf *conf, uint64_t since)
{
	struct drl_disk from = { .conf = conf };

	changed->from = conf;
	changed->since = since;
	if (volconf_has_maps(conf)) {
		const struct map_visit visit = { 0, volconf_grains(conf), 0, changed_visit,
						 changed };

		map_disk_visit(&from, &visit);
		return;
	}

	uint64_t *regions = bitmap_new(conf->regions);

	drl_disk_read_lacking(&from, regions);
	for (uint32_t i = 0; (i = bits_next(regions, i, conf->regions)) < conf->regions; i++) {
		changed_add(changed, i * conf->region_bytes, (i + 1) * conf->region_bytes);
	}
	free(regions);
}

[[nodiscard]] static int grains_save(struct drl_disk *log, const uint64_t *map,
				     enum map_change change, uint64_t generation)
{
	uint32_t grains = volconf_grains(log->conf);
	struct map_batch batch = { .generation = generation,
				   .change = record_alloc(MAP_SEGMENT_GRAINS, 1) };
	int result = 0;

	while (result >= 0 && (batch.first = bits_next(map, batch.end, grains)) < grains) {
		batch.end = MIN(roundup(batch.first + 1, MAP_SEGMENT_GRAINS), grains);
		for (uint32_t i = batch.first; i < batch.end; i++) {
			batch.change[i - batch.first] =
				(uint8_t)(bits_get(map, i) ? change : MAP_UNCHANGED);
		}
		result = map_disk_save(log, MAP_SHARED_AREA, &batch);
	}
	free(batch.change);
	return MIN(result, 0);
}

/*
 * V118: a snapshot's changes concern only the plexes that lack its generation. A restore changes
 * the origin wherever the two differ, and that concerns every plex and snapshot.
 */
int map_merge(struct drl_disk *log, const struct map_merge *merge, uint32_t *out_regions)
{
	const struct volconf *conf = log->conf;
	bool is_fine = volconf_has_maps(conf);
	struct changed changed = { .origin = conf,
				   .unit = is_fine ? conf->maps.grain_bytes : conf->region_bytes };
	uint32_t bits = (uint32_t)howmany(conf->length, changed.unit);
	uint64_t *regions = bitmap_new(conf->regions);
	int result;

	changed.map = bitmap_new(bits);
	if (!is_fine || !LIFE_MUTANT(V118_MERGE)) {
		changed_read(&changed, merge->snapshot, 0);
	}
	reshape_bits(changed.map, bits, changed.unit, conf, regions);
	*out_regions = bits_count(regions, conf->regions);
	if (!is_fine) {
		result = drl_disk_add_changes(log, regions);
	} else if (merge->restores) {
		changed_read(&changed, conf, merge->since);
		result = grains_save(log, changed.map, MAP_WRITTEN, conf->maps.generation);
	} else {
		result = grains_save(log, changed.map, MAP_TOUCHED, merge->since);
	}
	free(changed.map);
	free(regions);
	return result;
}

/* ---- repairs ---- */

void map_ranges_add(struct map_ranges *ranges, uint64_t offset, uint64_t end)
{
	if (ranges->count > 0 && ranges->range[ranges->count - 1].end == offset) {
		ranges->range[ranges->count - 1].end = end;
	} else {
		PROTO_ADD(ranges->range, ranges->count, ((struct map_range){ offset, end }));
	}
}

int map_save_ranges(struct drl_disk *log, const struct map_ranges *ranges, enum map_change change)
{
	const struct volconf *conf = log->conf;
	const bool is_fine = volconf_has_maps(conf);
	struct changed changed = { .origin = conf,
				   .unit = is_fine ? conf->maps.grain_bytes : conf->region_bytes };

	changed.map = bitmap_new((uint32_t)howmany(conf->length, changed.unit));
	for (size_t i = 0; i < ranges->count; i++) {
		changed_add(&changed, ranges->range[i].offset, ranges->range[i].end);
	}

	const int result = is_fine ? grains_save(log, changed.map, change, conf->maps.generation)
				   : drl_disk_add_changes(log, changed.map);

	free(changed.map);
	return result == 0 && log->failed == 0 ? 0 : -EIO;
}
