// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The simulator of the data path: what the change maps must say, whatever a loss of power leaves.
 *
 *   DATA   each log counts a grain as written unless it is zeroes, or is still blank (V114, V116)
 *   LACKS  each log counts a grain as changed where a plex that relies on it differs (V111, V112,
 * V113)
 *
 * The attaches then show whether the copies follow the maps (V115, V117).
 */
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/proto.h"
#include "tests/datasim/dsim.h"
#include "volio/drl/drl_format.h"
#include "volio/drl/stale.h"
#include "volio/maps/map_disk.h"

#define GRAINS_MAX 256
#define CHECK_EVERY 16 /* of the events that change a disk; decoding the maps takes long */

/* What one log says. */
struct log_view {
	uint64_t coarse, recover; /* a bit for each region */
	struct map_history history[GRAINS_MAX];
};

static struct volconf *conf; /* as stored, but with the detached plexes as if being attached */
static uint64_t changes;

uint64_t __wrap_map_grain_len(uint64_t volume_sectors);

/* A grain of two blocks can be written or discarded in part. */
uint64_t __wrap_map_grain_len(uint64_t)
{
	return MAP_GRAIN_SECTORS << (dsim.options.seed % 3 == 0);
}

typeof(volconf_make) __real_volconf_make, __wrap_volconf_make;

/* Most seeds leave writes in the caches, as on the disks of a node's own host (V191). */
int __wrap_volconf_make(const struct volconf_index *index, const Vx__Vol *vol,
			volconf_disk_fn *find, void *ctx, struct volconf **out_conf,
			char *out_reason)
{
	const int error = __real_volconf_make(index, vol, find, ctx, out_conf, out_reason);

	if (error == 0) {
		(*out_conf)->has_array_disk &= dsim.options.seed % 13 == 2;
	}
	return error;
}

void maps_init(void)
{
	volconf_free(NULL, conf);
	conf = NULL;
	changes = 0;
}

void maps_config(const Vx__Config *stored, volconf_disk_fn *find)
{
	Vx__Config *config = proto_clone(stored);
	char reason[VX_REASON_MAX];
	struct volconf_index index;

	maps_init();
	for (size_t i = 0; i < config->n_plex; i++) {
		Vx__Plex *plex = config->plex[i];

		if (plex->kstate == VX__KSTATE__KS_DETACHED && plex->since != 0) {
			plex->kstate = VX__KSTATE__KS_ENABLED;
			plex->state = VX__PLEX_STATE__PLEX_STALE;
			plex->attach = 1;
		}
	}
	if (config->n_vol > 0 && volume_has_maps(config, config->vol[0])) {
		volconf_index_make(config, &index);
		if (volconf_make(&index, config->vol[0], find, NULL, &conf, reason) != 0) {
			dsim_fail("CONF %s", reason);
		}
		volconf_index_free(&index);
	}
	proto_free(config);
}

static const uint8_t *plex_bytes(const struct volconf_plex *plex, uint64_t offset, bool stable)
{
	const struct layout_extent extent = layout_map(&plex->layout, offset, VX_BLOCK);

	return disk_bytes((uint32_t)conf->disk[extent.disk]->fd, extent.offset, stable);
}

/* The nodes use the lowest slots. */
static uint64_t coarse_read(const struct volconf_plex *log, uint32_t slots, bool stable,
			    uint64_t *out_recover)
{
	uint64_t map[2] = { 0 }, recover[2] = { 0 }, sequence;
	struct changes coarse = { conf->maps.id, conf->regions, 1, map, true };

	for (uint32_t i = 0; i <= DSIM_NODES_MAX; i++) {
		const struct drl_block_id id =
			i == 0 ? drl_disk_id(conf, DRL_KIND_RECOVERY, 0, 0)
			       : drl_disk_id(conf, DRL_KIND_ACTIVE, i - 1, 0);
		const uint8_t *block = plex_bytes(log, drl_block_offset(&id), stable);

		if (i > 0 && (slots & BIT(i - 1)) == 0) {
			continue;
		}
		if (drl_block_decode(block, &id, &sequence, i == 0 ? recover : NULL) != 0) {
			return UINT64_MAX;
		}
		drl_block_changes(block, &id, &coarse);
	}
	*out_recover |= recover[0];
	return map[0];
}

static void area_read(const struct volconf_plex *log, uint32_t area, bool stable,
		      struct log_view *view)
{
	struct map_block_id id = { drl_group_hash(conf->dgid),	       conf->rid, conf->maps.id,
				   conf->maps.grain_bytes / VX_SECTOR, area,	  0 };
	const uint8_t *directory = plex_bytes(log, map_directory_offset(area), stable);
	bool has_all = !map_directory_is_valid(directory, &id);
	struct map_block block;

	for (; id.index < howmany(volconf_grains(conf), MAP_BLOCK_GRAINS); id.index++) {
		if (!has_all && !map_directory_has(directory, map_segment_of(id.index).index)) {
			continue;
		}
		if (!map_block_decode(plex_bytes(log, map_block_offset(area, id.index), stable),
				      &id, &block)) {
			map_block_fill(&block, MAP_NOW);
		}
		for (uint32_t i = 0; i < MAP_BLOCK_GRAINS; i++) {
			if (block.row[i] != 0) {
				map_history_add(&view->history[id.index * MAP_BLOCK_GRAINS + i],
						&block.table[block.row[i] - 1]);
			}
		}
	}
}

static bool grain_is_blank(const struct log_view *view, uint64_t offset)
{
	return conf->maps.blank != 0 && offset + VX_BLOCK > conf->maps.blank_from &&
	       (view->recover >> volconf_region(conf, offset) & 1) != 0;
}

/* This repeats V114, so that a mutation of the product's rule does not change the check. */
static bool history_says_written(const struct map_history *history, uint64_t offset)
{
	if (history->discard == 0) {
		return history->write != 0 || offset < conf->maps.unwritten_from;
	}
	return history->write != 0 && history->write >= history->discard - MAP_ENTRY_DISCARDED;
}

static void block_check(const struct log_view *view, const char *log, uint64_t offset)
{
	static const uint8_t zeroes[VX_BLOCK];
	uint32_t grain = (uint32_t)(offset / conf->maps.grain_bytes);
	const struct map_history *history = &view->history[grain];
	const uint8_t *source = plex_bytes(&conf->plex[0], offset, false);

	if (memcmp(source, zeroes, VX_BLOCK) != 0 &&
	    !history_says_written(history, grain * conf->maps.grain_bytes) &&
	    !grain_is_blank(view, offset)) {
		dsim_fail("DATA grain %u has data, and %s counts it as unwritten", grain, log);
	}
	for (uint32_t i = conf->plexes; i < conf->written; i++) {
		const struct volconf_plex *plex = &conf->plex[i];

		if (history->generation < plex->since && offset + VX_BLOCK <= plex->lacks_from &&
		    memcmp(source, plex_bytes(plex, offset, false), VX_BLOCK) != 0) {
			dsim_fail("LACKS %s differs in grain %u, and %s has no change there",
				  plex->name, grain, log);
		}
	}
}

static void log_check(const struct volconf_plex *log, bool stable)
{
	struct log_view view = { 0 };

	view.coarse = coarse_read(log, UINT32_MAX, false, &view.recover) &
		      coarse_read(log, UINT32_MAX, true, &view.recover);
	for (uint32_t area = 0; area < DSIM_NODES_MAX; area++) {
		area_read(log, area, stable, &view);
	}
	area_read(log, MAP_SHARED_AREA, stable, &view);
	for (uint64_t offset = 0; offset < conf->length; offset += VX_BLOCK) {
		if ((view.coarse >> volconf_region(conf, offset) & 1) == 0) {
			block_check(&view, log->name, offset);
		}
	}
}

void maps_check(void)
{
	if (conf == NULL || conf->plexes == 0 || changes++ % CHECK_EVERY != 0) {
		return;
	}
	for (uint32_t i = 0; i < conf->logs; i++) {
		log_check(&conf->log[i], false);
		log_check(&conf->log[i], true);
	}
}

bool maps_are_settled(void)
{
	uint64_t recover = 0, unsaved = UINT64_MAX;

	if (conf == NULL || conf->logs == 0) {
		return true;
	}
	changes = 0;
	maps_check();
	for (uint32_t i = 0; i < conf->logs; i++) {
		unsaved &= coarse_read(&conf->log[i], clustd_slots(), false, &recover);
	}
	return conf->maps.blank == 0 && (unsaved == 0 || configd_left_half() || dsim.disks_failed);
}
