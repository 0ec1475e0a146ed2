// SPDX-License-Identifier: GPL-2.0-or-later
/* The copies of a volume's data. */
#include "tests/lifesim/copies.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits.h"
#include "base/sector_ranges.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/owners.h"
#include "tests/lifesim/san.h"
#include "vxconfigd/format/disk_label.h"
#include "vxconfigd/format/history.h"
#include "vxconfigd/metadata/plex_state.h"
#include "vxconfigd/metadata/record.h"
#include "vxconfigd/metadata/sites.h"

#define BLOCK_SECTORS (VX_BLOCK / VX_SECTOR)

static struct san_disk *disk_of(const Vx__Config *config, const Vx__Sd *sd)
{
	return san_disk_with_id(config_dm_rid(config, sd->dm_rid)->diskid);
}

static bool plex_is_up_to_date(const Vx__Vol *vol, const Vx__Plex *plex)
{
	return plex->vol_rid == vol->rid && !plex->is_log &&
	       (plex->state == VX__PLEX_STATE__PLEX_ACTIVE ||
		plex->state == VX__PLEX_STATE__PLEX_CLEAN ||
		(plex->state == VX__PLEX_STATE__PLEX_EMPTY &&
		 vol->state == VX__VOL_STATE__VOL_EMPTY));
}

static bool plex_is_on(const Vx__Config *config, const Vx__Plex *plex,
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

static unsigned int plex_disks(const Vx__Config *config, const Vx__Plex *plex)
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
		    volume_plexes(config, vol, true) == 1) {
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

static bool disk_is_usable(const struct san_disk *disk)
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

static bool plex_awaits_repair(const Vx__Plex *plex)
{
	return plex->state == VX__PLEX_STATE__PLEX_IOFAIL && !plex->detached_by_command;
}

/* The record of a removed disk keeps the former id after its last dot. */
static bool plex_is_on_removed_dead_disk(const Vx__Config *config, const Vx__Plex *plex)
{
	for (size_t i = 0; i < config->n_sd; i++) {
		const Vx__Dm *dm = config_dm_rid(config, config->sd[i]->dm_rid);
		const struct san_disk *disk =
			dm->removed ? san_disk_with_id(strrchr(dm->diskid, '.') + 1) : NULL;

		if (config->sd[i]->plex_rid == plex->rid && disk != NULL && disk->dead) {
			return true;
		}
	}
	return false;
}

static struct copy_count flat_count(const Vx__Config *config, const Vx__Vol *vol)
{
	struct copy_count count = { 0 };

	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		bool current = plex_is_up_to_date(vol, plex);

		if (plex->vol_rid != vol->rid || plex->is_log) {
			continue;
		}
		count.crowded += (count.disks & plex_disks(config, plex)) != 0;
		count.disks |= plex_disks(config, plex);
		count.lasting_disks |= plex->snapshot || plex->leaves || plex->moves_for != 0 ||
						       plex_was_relocated(config, plex)
					       ? 0
					       : plex_disks(config, plex);
		count.is_on_removed_dead_disk |=
			current && plex_is_on_removed_dead_disk(config, plex);
		count.survivors += current && plex_is_on(config, plex, disk_is_alive);
		if (plex_is_on(config, plex, disk_is_usable)) {
			bool lasts = !plex->snapshot && plex->moves_for == 0 &&
				     plex->replaces == 0 && !plex->leaves;

			count.sources += current;
			count.writable += current && plex_is_on(config, plex, disk_takes_writes);
			count.mirrors += current && lasts;
			count.planned +=
				(current || plex_is_attaching(plex) || plex_awaits_repair(plex)) &&
				lasts;
		}
	}
	return count;
}

static uint64_t disk_close_epoch(const struct san_disk *disk)
{
	struct disk_label label;
	struct disk_label_turn turn;
	char reason[VX_REASON_MAX];

	return disk_label_pick(disk->bytes, &label, &turn, reason) == 0 &&
			       strcmp(label.dgid, model.config->dg->dgid) == 0
		       ? label.stamp.epoch
		       : 0;
}

bool copies_may_be_stale(const struct model_volume *volume)
{
	const unsigned int disks = copies_tally(volume).disks;
	uint64_t newest = 0, oldest = UINT64_MAX;

	for (unsigned int i = 0; i < san.disk_count; i++) {
		uint64_t epoch = disk_close_epoch(&san.disk[i]);

		newest = epoch > newest ? epoch : newest;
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
			worst.mirrors = worst.planned = UINT_MAX;
		}
		worst.sources = MIN(worst.sources, count.sources);
		worst.survivors = MIN(worst.survivors, count.survivors);
		worst.writable = MIN(worst.writable, count.writable);
		worst.mirrors = MIN(worst.mirrors, count.mirrors);
		worst.planned = MIN(worst.planned, count.planned);
		worst.crowded += count.crowded;
		worst.is_on_removed_dead_disk |= count.is_on_removed_dead_disk;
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

const uint8_t *copies_plex_block(const Vx__Config *config, const Vx__Plex *plex, uint32_t index)
{
	uint64_t sector = (uint64_t)index * BLOCK_SECTORS;
	uint32_t column = plex_column(plex, &sector);

	return column_bytes(config, plex, column, sector);
}

static bool plex_lists_block(const Vx__Plex *plex, uint64_t sector)
{
	struct sector_ranges ranges;

	return sector_ranges_parse(plex->unreadable, &ranges) &&
	       sector_ranges_find(&ranges, (struct sector_range){ sector, sector + BLOCK_SECTORS });
}

/* V98: only a block that was written before a disk lost a sector may be listed as unreadable. */
static void check_listed(const struct model_volume *volume, uint32_t index, const Vx__Plex *plex)
{
	if (!faults.has_lost_sector || (volume->block[index].stamp > faults.stamp_at_lost_sector &&
					plex_is_up_to_date(volume->vol, plex))) {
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
		is_held |= bytes != NULL && model_allows_block(volume, index, bytes);
		if (bytes != NULL && plex_is_up_to_date(vol, plex)) {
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

	if (volume->vol->link != NULL) {
		return true; /* Only reads show what it holds. */
	}
	for (uint32_t i = 0; volume->present && !volume->forfeits && i < volume->blocks; i++) {
		if (volume->block[i].known) {
			is_held &= block_check(volume, i, volume->vol, (uint64_t)i * BLOCK_SECTORS);
		}
	}
	return is_held;
}

/* ---- what healing could do ---- */

static bool disk_is_healthy(const struct san_disk *disk)
{
	return disk_is_usable(disk) && disk->refuses_writes == 0 && disk->bad_offset == 0;
}

static bool group_has_empty_disk(const Vx__Config *config)
{
	for (size_t i = 0; i < config->n_dm; i++) {
		const Vx__Dm *dm = config->dm[i];
		bool usable = !dm->reserve && !dm->nohotuse && !dm->failing &&
			      dm->pub_len * VX_SECTOR >= DISK_BYTES / 2 &&
			      disk_is_healthy(san_disk_with_id(dm->diskid));

		for (size_t k = 0; k < config->n_sd; k++) {
			usable &= config->sd[k]->dm_rid != dm->rid;
		}
		if (usable) {
			return true;
		}
	}
	return false;
}

static bool volume_has_source_on(const Vx__Config *config, const Vx__Vol *vol,
				 bool (*is_fit)(const struct san_disk *disk))
{
	for (size_t i = 0; i < config->n_plex; i++) {
		if (plex_is_up_to_date(vol, config->plex[i]) &&
		    plex_is_on(config, config->plex[i], is_fit)) {
			return true;
		}
	}
	return false;
}

static bool disk_is_in_group(const struct san_disk *disk)
{
	return disk != NULL;
}

static bool disk_is_readable(const struct san_disk *disk)
{
	return disk_is_usable(disk) && disk->bad_offset == 0;
}

/* Zeroes go to the source too: those of a whole volume (V91), and those of new space (V116). */
static bool attach_can_end(const Vx__Config *config, const Vx__Vol *vol, const Vx__Plex *plex)
{
	return plex_is_attaching(plex) && !vol->sync_paused && vol->zeroing == 0 &&
	       plex_is_on(config, plex, disk_is_healthy) &&
	       volume_has_source_on(config, vol,
				    vol->blank != 0 ? disk_is_healthy : disk_is_readable);
}

/* V153: a site comes back as a whole, and only while the other one can be read. */
static bool plex_waits_for_site(const Vx__Config *config, const Vx__Plex *plex)
{
	size_t site = plex_detached_site(config, plex);
	bool waits = site != NO_SITE && site_state(config, site) == SITE_OFFLINE;

	for (size_t i = 0; site != NO_SITE && i < config->n_dm; i++) {
		waits |= !disk_is_healthy(san_disk_with_id(config->dm[i]->diskid));
	}
	/* D25: the site may have the best data of a volume whose other disk has missed a deport. */
	for (size_t i = 0; site != NO_SITE && i < config->n_plex; i++) {
		const struct model_volume part = {
			.records = config, .vol = config_vol_rid(config, config->plex[i]->vol_rid)
		};

		waits |= config->plex[i]->holds_point && part.vol != NULL &&
			 (copies_may_be_stale(&part) || copies_tally(&part).sources == 0);
	}
	return waits;
}

const Vx__Plex *copies_find_repairable(const Vx__Config *config)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		const Vx__Vol *vol = config_vol_rid(config, plex->vol_rid);

		if (vol == NULL || vol->kstate != VX__KSTATE__KS_ENABLED || plex->is_log) {
			continue;
		}
		if (attach_can_end(config, vol, plex)) {
			return plex;
		}
		if (!plex_awaits_repair(plex) || plex_waits_for_site(config, plex) ||
		    !volume_has_source_on(config, vol, disk_is_healthy) ||
		    !plex_is_on(config, plex, disk_is_in_group)) {
			continue;
		}
		/* The target of vxplex mv is not relocated, because its original still serves. */
		if (plex_is_on(config, plex, disk_is_healthy) ||
		    (!plex->snapshot && plex->replaces == 0 &&
		     plex->layout == VX__LAYOUT__LAYOUT_CONCAT && vol->mirror_across[0] == '\0' &&
		     config->dg->n_site == 0 && group_has_empty_disk(config))) {
			return plex;
		}
	}
	return NULL;
}
