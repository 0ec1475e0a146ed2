// SPDX-License-Identifier: GPL-2.0-or-later
/* The copies of a volume's data. */
#include "tests/lifesim/copies.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits.h"
#include "base/format/sector_ranges.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/local.h"
#include "tests/lifesim/owners.h"
#include "tests/lifesim/san.h"
#include "tests/lifesim/tally.h"
#include "vxconfigd/format/disk_label.h"
#include "vxconfigd/format/history.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"

#define BLOCK_SECTORS (VX_BLOCK / VX_SECTOR)

static struct san_disk *disk_of(const Vx__Config *config, const Vx__Sd *sd)
{
	return san_disk_with_id(config_dm_rid(config, sd->dm_rid)->diskid);
}

bool plex_has_all_writes(const Vx__Vol *vol, const Vx__Plex *plex)
{
	return plex->vol_rid == vol->rid && !plex->is_log &&
	       (plex->state == VX__PLEX_STATE__PLEX_ACTIVE ||
		plex->state == VX__PLEX_STATE__PLEX_CLEAN ||
		(plex->state == VX__PLEX_STATE__PLEX_EMPTY &&
		 vol->state == VX__VOL_STATE__VOL_EMPTY));
}

bool plex_is_on(const Vx__Config *config, const Vx__Plex *plex,
		bool (*is_fit)(const struct san_disk *disk))
{
	for (size_t i = 0; i < config->n_sd; i++) {
		if (config->sd[i]->plex_rid == plex->rid &&
		    !is_fit(disk_of(config, config->sd[i]))) {
			return false;
		}
	}
	return true;
}

unsigned int copies_plex_disks(const Vx__Config *config, const Vx__Plex *plex)
{
	unsigned int disks = 0;

	for (size_t i = 0; i < config->n_sd; i++) {
		const struct san_disk *disk = config->sd[i]->plex_rid == plex->rid
						      ? disk_of(config, config->sd[i])
						      : NULL;

		disks |= disk != NULL ? 1u << (disk - san.disk) : 0;
	}
	return disks;
}

struct san_disk *copies_find_only_log(uint64_t *out_offset)
{
	const Vx__Config *config = model.config;

	for (size_t i = 0; config != NULL && i < config->n_sd; i++) {
		const Vx__Plex *plex = config_plex_rid(config, config->sd[i]->plex_rid);
		const Vx__Vol *vol = plex != NULL ? config_vol_rid(config, plex->vol_rid) : NULL;
		const struct san_disk *disk = disk_of(config, config->sd[i]);

		if (vol != NULL && plex->is_log && disk != NULL &&
		    volume_plexes(config, vol).logs == 1) {
			*out_offset = DISK_PUBLIC_OFFSET + config->sd[i]->disk_offset * VX_SECTOR;
			return &san.disk[disk - san.disk];
		}
	}
	return NULL;
}

/* ---- counting ---- */

bool disk_has_history(const struct san_disk *disk)
{
	struct disk_label label;
	struct disk_label_turn turn;
	char reason[VX_REASON_MAX];

	return disk_label_pick(disk->bytes, &label, &turn, reason) == 0 &&
	       label.history == history_id(model.config->dg->history);
}

bool copies_of_history_are_dead(void)
{
	unsigned int dead = 0, alive = 0;

	for (unsigned int i = 0; i < san.disk_count; i++) {
		*(san.disk[i].dead ? &dead : &alive) += disk_has_history(&san.disk[i]);
	}
	return dead > 0 && alive == 0;
}

bool disk_is_usable(const struct san_disk *disk)
{
	return owners_reach(disk) && disk_has_history(disk);
}

static bool disk_is_alive(const struct san_disk *disk)
{
	return disk != NULL && !disk->dead;
}

static bool disk_takes_writes(const struct san_disk *disk)
{
	return disk->refuses_writes == 0;
}

/* Hot relocation takes any disk rather than none, and may run beside a command. */
static bool plex_was_relocated(const Vx__Config *config, const Vx__Plex *plex)
{
	for (size_t i = 0; i < config->n_sd; i++) {
		if (config->sd[i]->plex_rid == plex->rid && config->sd[i]->orig_disk[0] != '\0') {
			return true;
		}
	}
	return false;
}

bool plex_awaits_repair(const Vx__Plex *plex)
{
	return plex->state == VX__PLEX_STATE__PLEX_IOFAIL && !plex->detached_by_command;
}

static struct copy_count flat_count(const Vx__Config *config, const Vx__Vol *vol)
{
	struct copy_count count = { 0 };

	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		bool current = plex_has_all_writes(vol, plex);

		if (plex->vol_rid != vol->rid || plex->is_log) {
			continue;
		}
		count.crowded += (count.disks & copies_plex_disks(config, plex)) != 0;
		count.disks |= copies_plex_disks(config, plex);
		count.lasting_disks |= plex->snapshot || plex->leaves || plex->moves_for != 0 ||
						       plex_was_relocated(config, plex)
					       ? 0
					       : copies_plex_disks(config, plex);
		count.survivors += current && plex_is_on(config, plex, disk_is_alive);

		const bool lasts = !plex->snapshot && plex->moves_for == 0 && plex->replaces == 0 &&
				   !plex->leaves;
		const bool is_planned =
			lasts && (current || plex_is_attaching(plex) || plex_awaits_repair(plex));

		count.healable += is_planned;
		if (plex_is_on(config, plex, disk_is_usable)) {
			count.sources += current;
			count.writable += current && plex_is_on(config, plex, disk_takes_writes);
			count.mirrors += current && lasts;
			count.planned += is_planned;
		}
	}
	return count;
}

struct disk_stamp copies_close_generation(const struct san_disk *disk)
{
	struct disk_label label;
	struct disk_label_turn turn;
	char reason[VX_REASON_MAX];

	return disk_label_pick(disk->bytes, &label, &turn, reason) == 0 &&
			       strcmp(label.dgid, model.config->dg->dgid) == 0
		       ? label.stamp
		       : (struct disk_stamp){ 0 };
}

bool copies_may_be_stale(const struct model_volume *volume)
{
	const unsigned int disks = copies_tally(volume).disks;
	uint64_t newest = 0, oldest = UINT64_MAX;

	for (unsigned int i = 0; i < san.disk_count; i++) {
		const struct disk_stamp stamp = copies_close_generation(&san.disk[i]);
		/* A new close generation carries along the one that the disk has missed. */
		const uint64_t epoch = stamp.doubt_rid > volume->vol->rid ? 0 : stamp.epoch;

		newest = MAX(newest, stamp.epoch);
		oldest = (disks & 1u << i) != 0 && epoch < oldest ? epoch : oldest;
	}
	return oldest < newest && volume->vol->kstate != VX__KSTATE__KS_ENABLED;
}

struct copy_count copies_tally(const struct model_volume *volume)
{
	struct copy_count worst = flat_count(volume->records, volume->vol);
	const Vx__Vol *part = NULL;

	for (uint32_t i = 0; (part = config_subvolume(volume->records, volume->vol, i)) != NULL;
	     i++) {
		struct copy_count count = flat_count(volume->records, part);

		if (i == 0) {
			worst.sources = worst.survivors = worst.writable = UINT_MAX;
			worst.mirrors = worst.planned = worst.healable = UINT_MAX;
		}
		worst.sources = MIN(worst.sources, count.sources);
		worst.survivors = MIN(worst.survivors, count.survivors);
		worst.writable = MIN(worst.writable, count.writable);
		worst.mirrors = MIN(worst.mirrors, count.mirrors);
		worst.planned = MIN(worst.planned, count.planned);
		worst.healable = MIN(worst.healable, count.healable);
		worst.crowded += count.crowded;
		worst.disks |= count.disks;
		worst.lasting_disks |= count.lasting_disks;
	}
	return worst;
}

/* ---- the bytes on the disks ---- */

/* Turns a sector of the plex into a sector of the column that it returns. */
static uint32_t plex_column(const Vx__Plex *plex, uint64_t *sector)
{
	if (plex->layout != VX__LAYOUT__LAYOUT_STRIPE) {
		return 0;
	}

	uint64_t unit = *sector / plex->stripe_width;

	*sector = unit / plex->columns * plex->stripe_width + *sector % plex->stripe_width;
	return (uint32_t)(unit % plex->columns);
}

static const uint8_t *column_bytes(const Vx__Config *config, const Vx__Plex *plex, uint32_t column,
				   uint64_t sector)
{
	for (size_t i = 0; i < config->n_sd; i++) {
		const Vx__Sd *sd = config->sd[i];

		if (sd->plex_rid == plex->rid && sd->column == column &&
		    sector >= sd->plex_offset && sector < sd->plex_offset + sd->len) {
			const struct san_disk *disk = disk_of(config, sd);

			return disk == NULL ? NULL
					    : disk->bytes + DISK_PUBLIC_OFFSET +
						      (sd->disk_offset + sector - sd->plex_offset) *
							      VX_SECTOR;
		}
	}
	return NULL;
}

static bool plex_lists_block(const Vx__Plex *plex, uint64_t sector)
{
	struct sector_ranges ranges;

	return sector_ranges_parse(plex->unreadable, &ranges) &&
	       sector_ranges_find(&ranges, (struct sector_range){ sector, sector + BLOCK_SECTORS });
}

const uint8_t *copies_plex_block(const Vx__Config *config, const Vx__Plex *plex, uint32_t index)
{
	uint64_t sector = (uint64_t)index * BLOCK_SECTORS;

	if (plex_lists_block(plex, sector)) {
		return NULL;
	}

	uint32_t column = plex_column(plex, &sector);

	return column_bytes(config, plex, column, sector);
}

bool copies_plex_is_complete(const struct model_volume *volume, const Vx__Plex *plex)
{
	bool is_complete = plex->vol_rid == volume->vol->rid && !plex->is_log;

	for (uint32_t i = 0; is_complete && i < volume->blocks; i++) {
		if (volume->block[i].known) {
			const uint8_t *bytes = copies_plex_block(volume->records, plex, i);

			is_complete = bytes != NULL && model_allows_block(volume, i, bytes);
		}
	}
	return is_complete;
}

/* V98: only a block that was written before a disk lost a sector may be listed as unreadable. */
static void check_listed(const struct model_volume *volume, uint32_t index, const Vx__Plex *plex)
{
	if (!faults.has_lost_sector || (volume->block[index].stamp > faults.stamp_at_lost_sector &&
					plex_has_all_writes(volume->vol, plex))) {
		world_fail("MIRROR plex %s lists block %u of %s as unreadable, which has write %u",
			   plex->name, index, volume->vol->name, volume->block[index].stamp);
	}
}

/* Checks the block on the up-to-date plexes. Returns true if any plex has it. */
static bool block_check(const struct model_volume *volume, uint32_t index, const Vx__Vol *vol,
			uint64_t vol_sector)
{
	const Vx__Config *config = volume->records;
	bool is_held = false;

	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		uint64_t sector = vol_sector;

		if (plex->vol_rid != vol->rid || plex->is_log) {
			continue;
		}

		uint32_t column = plex_column(plex, &sector);
		const uint8_t *bytes = column_bytes(config, plex, column, sector);

		if (vol->layered) {
			return block_check(volume, index, config_subvolume(config, vol, column),
					   sector);
		}
		if (plex_lists_block(plex, vol_sector)) {
			check_listed(volume, index, plex);
			is_held = true;
			continue;
		}

		const bool is_right = bytes != NULL && model_allows_block(volume, index, bytes);

		is_held |= is_right;
		if (evaluates(MIRROR, bytes != NULL && plex_has_all_writes(vol, plex) &&
					      !local_awaits_view(bytes)) &&
		    !is_right) {
			char what[64];

			snprintf(what, sizeof(what), "MIRROR plex %s", plex->name);
			model_check_block(volume, index, bytes, what);
		}
	}
	return is_held;
}

bool copies_check(const struct model_volume *volume)
{
	bool is_held = true;

	for (uint32_t i = 0; volume->present && !volume->forfeits && i < volume->blocks; i++) {
		/* The plexes of a linked volume need to hold only what was written to it. */
		if (volume->block[i].known &&
		    (volume->vol->link == NULL ||
		     (volume->block[i].is_own && !volume_is_cached(volume->vol)))) {
			is_held &= block_check(volume, i, volume->vol, (uint64_t)i * BLOCK_SECTORS);
		}
	}
	return is_held;
}

static bool bytes_are_readable(const uint8_t *bytes)
{
	for (const struct san_disk *disk = san.disk; disk < san.disk + san.disk_count; disk++) {
		const uint64_t offset = (uintptr_t)bytes - (uintptr_t)disk->bytes;

		if (offset < DISK_BYTES) {
			return !disk->dead && disk->bad_offset - offset >= VX_BLOCK &&
			       (model.config->dg->history == NULL || disk_has_history(disk));
		}
	}
	return false;
}

bool copies_have_block(const Vx__Config *config, const Vx__Vol *vol, uint32_t index)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		uint64_t sector = (uint64_t)index * BLOCK_SECTORS;

		if (vol->layered && plex->vol_rid == vol->rid && !plex->is_log) {
			const uint32_t column = plex_column(plex, &sector);

			return copies_have_block(config, config_subvolume(config, vol, column),
						 (uint32_t)(sector / BLOCK_SECTORS));
		}
		if (plex_has_all_writes(vol, plex) && !plex_lists_block(plex, sector) &&
		    bytes_are_readable(copies_plex_block(config, plex, index))) {
			return true;
		}
	}
	return false;
}

bool copies_have_room(const Vx__Config *config, const Vx__Vol *vol)
{
	bool is_used[VX_DISKS_MAX];

	volume_data_disks(config, vol, is_used);
	for (size_t i = 0; i < config->n_dm; i++) {
		const Vx__Dm *dm = config->dm[i];
		uint64_t room = dm->spare || dm->reserve || dm->removed ? 0 : dm->pub_len;

		for (size_t k = 0; room > 0 && k < config->n_sd; k++) {
			room -= config->sd[k]->dm_rid == dm->rid ? config->sd[k]->len : 0;
		}
		if (is_used[i] && room * VX_SECTOR < UINT64_C(1) << 20) {
			return false;
		}
	}
	return true;
}
