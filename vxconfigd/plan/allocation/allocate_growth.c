// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds more space for a column of a plex that grows. */
#include "vxconfigd/plan/allocation/allocate_pool.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/mutant.h"
#include "vxconfigd/metadata/volume/move_select.h"

/*
 * Sets has_data on the disks of the column, and bars those of the volume's other columns and
 * mirrors by has_log. Counts the subdisks of the plex, and returns the last one of the column.
 * V143: a disk that the column shares with another column already is not barred by that one.
 */
static const Vx__Sd *more_note_disks(const Vx__Config *config, const struct allocate_more *want,
				     struct pool *pool, size_t *out_subdisks)
{
	const Vx__Sd *last = NULL;
	bool has_other_column[VX_DISKS_MAX] = { false };

	for_each_subdisk (sd, config) {
		const Vx__Plex *plex = subdisk_plex(config, sd);
		/* V143: a column that is being moved grows at its destination. */
		bool own = plex != NULL && (plex->moves_for ?: plex->rid) == want->plex->rid &&
			   sd->column == want->column && move_of_subdisk(config, sd) == NULL;
		bool other = !own && plex != NULL && !plex->is_log &&
			     plex->vol_rid == want->plex->vol_rid &&
			     !mirror_rule_is_one_mirror(want->plex, plex);

		*out_subdisks += sd->plex_rid == want->plex->rid ? 1 : 0;
		if (own && (last == NULL || sd->plex_offset > last->plex_offset)) {
			last = sd;
		}
		for (size_t d = 0; d < pool->disk_count && (own || other); d++) {
			if (pool->disk[d].dm->rid == sd->dm_rid) {
				pool->disk[d].has_data |= own;
				pool->disk[d].has_log |= other && plex->rid != want->plex->rid;
				has_other_column[d] |= other && plex->rid == want->plex->rid;
			}
		}
	}
	for (size_t d = 0; d < pool->disk_count; d++) {
		pool->disk[d].has_log |= has_other_column[d] &&
					 (!pool->disk[d].has_data || LIFE_MUTANT(V143_COLUMN));
	}
	return last;
}

/* Takes up to len sectors directly behind the last subdisk. Returns how many it got. */
static uint64_t more_behind(struct pool *pool, const Vx__Sd *last, uint64_t len,
			    struct allocate_column *column)
{
	for (size_t d = 0; d < pool->disk_count; d++) {
		struct pool_disk *disk = &pool->disk[d];

		for (size_t i = 0; i < disk->extent_count; i++) {
			struct allocate_extent *from = &disk->extent[i], part = *from;

			if (disk->dm->rid != last->dm_rid || part.len == 0 ||
			    part.offset != last->disk_offset + last->len) {
				continue;
			}
			part.len = part.len < len ? part.len : len;
			from->offset += part.len;
			from->len -= part.len;
			disk->free -= part.len;
			column_add(column, part);
			return part.len;
		}
	}
	return 0;
}

static bool more_is_better(const struct pool_disk *disk, const struct pool_disk *best)
{
	if (disk->has_data != best->has_data) {
		return disk->has_data;
	}
	if (disk->is_away != best->is_away) {
		return best->is_away;
	}
	return disk->has_relative != best->has_relative ? best->has_relative
							: disk->free > best->free;
}

static struct pool_disk *more_disk(struct pool *pool, const enum mirror_bar *bar)
{
	struct pool_disk *best = NULL;

	for (size_t i = 0; i < pool->disk_count; i++) {
		struct pool_disk *disk = &pool->disk[i];

		if (!disk->has_log && bar[disk->index] == MIRROR_FREE && disk->free > 0 &&
		    (best == NULL || more_is_better(disk, best))) {
			best = disk;
		}
	}
	return best;
}

/*
 * Returns 0 if the column has got all the space, -VX_E_FULL if only the number of its subdisks has
 * prevented that, or -VX_E_NOSPACE. The caller frees its extents in any case.
 */
static int more_take(const Vx__Config *config, const struct allocate_more *want,
		     struct allocate_want *disks, struct allocate_column *column,
		     enum mirror_bar *out_bar)
{
	struct mirror_rule rule = mirror_rule_of_plex(config, want->plex, LEEWAY_OWN_DOMAIN);
	struct pool *pool = disk_pool_create(config, disks);
	struct allocate_plex plex = { .column = column, .column_count = 1 };
	const Vx__Sd *last = more_note_disks(config, want, pool, &plex.extent_count);
	uint64_t got = more_behind(pool, last, want->len, column);
	struct pool_disk *disk;

	disks->growing_sd_rid = last->rid;
	pool_note_relatives(pool, config, want->plex->vol_rid, false);
	do {
		mirror_rule_bars(config, &rule, out_bar);
		while (got < want->len && plex.extent_count < VX_SUBDISKS_MAX &&
		       (disk = more_disk(pool, out_bar)) != NULL) {
			disk->has_data = true;
			got += plex_take(&plex, 0, disk, want->len - got);
		}
	} while (got < want->len && rule.leeway++ < want->leeway);

	uint64_t reachable = got;

	while ((disk = more_disk(pool, out_bar)) != NULL) {
		reachable += disk->free;
		disk->free = 0;
	}
	disk_pool_free(pool);
	if (got == want->len) {
		return 0;
	}
	return reachable >= want->len ? -VX_E_FULL : -VX_E_NOSPACE;
}

/* V246: the column gets no further disk for this, which could fail, or be needed by a mirror. */
static void more_spare_freed(const Vx__Config *config, const struct allocate_more *want,
			     struct allocate_want disks, struct allocate_column *column)
{
	struct allocate_column other = { 0 };
	enum mirror_bar bar[VX_DISKS_MAX];
	uint64_t disk[VX_SUBDISKS_MAX];

	disks.spares_freed = true;
	disks.disk = disk;
	disks.disk_count = MIN(column->extent_count, VX_COUNT_OF(disk));
	for (size_t i = 0; i < disks.disk_count; i++) {
		disk[i] = column->extent[i].dm_rid;
	}
	if (more_take(config, want, &disks, &other, bar) == 0) {
		free(column->extent);
		*column = other;
	} else {
		free(other.extent);
	}
}

int allocate_more(const Vx__Config *config, const struct allocate_more *want,
		  struct allocate_column *out_column, char *out_reason)
{
	enum mirror_bar bar[VX_DISKS_MAX];
	struct allocate_want disks = {
		.domain = mirror_rule_of_plex(config, want->plex, LEEWAY_OWN_DOMAIN).domain,
		.only_present = !plex_is_detached(want->plex),
		.data_len = want->len,
		.data_plexes = 1,
		.columns = 1,
		.disk = want->disk,
		.disk_count = want->disk_count,
		.freed_since_s = want->freed_since_s,
	};
	struct allocate_column column = { 0 };
	const int error = more_take(config, want, &disks, &column, bar);

	if (error != 0) {
		free(column.extent);
		if (error == -VX_E_FULL) {
			snprintf(out_reason, VX_REASON_MAX,
				 "plex %s would need more than %d subdisks, which is the limit; "
				 "replace "
				 "it by a new mirror (vxassist mirror, then vxplex -o rm dis %s)",
				 want->plex->name, VX_SUBDISKS_MAX, want->plex->name);
		} else if (want_is_across(&disks)) {
			tell_shortage_across(config, &disks, bar, out_reason);
		} else {
			tell_shortage(config, &disks, out_reason);
		}
		return -VX_E_NOSPACE;
	}
	if (column_takes_freed(config, &disks, &column)) {
		more_spare_freed(config, want, disks, &column);
	}
	*out_column = column;
	return 0;
}
