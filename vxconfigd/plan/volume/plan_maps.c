// SPDX-License-Identifier: GPL-2.0-or-later
/* Planning for change maps. */
#include "vxconfigd/plan/volume/plan_maps.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/format/checksum_size.h"
#include "base/format/drl_size.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/plan/allocation/allocate.h"
#include "vxconfigd/plan/work/plan_end.h"

#define CONVERT_VOLUMES_MAX 8	/* in one transaction, which suspends them all */
#define SMALL_GRAIN_SECTORS 128 /* 64 KiB */
#define SMALL_GRAINS_VOLUME_SECTORS (UINT64_C(1) << 31) /* 1 TiB, for which a log needs 720 MiB */
/* Volumes from 64 MiB to 2 GiB get a log with room to grow. A smaller one would pay too much. */
#define HEADROOM_FROM_SECTORS (UINT64_C(1) << 17)
#define HEADROOM_TO_SECTORS (UINT64_C(1) << 22)

/* ---- room ---- */

/* A log plex, and where it is to lie. */
struct log_place {
	Vx__Plex *plex;
	Vx__Sd *sd;
	uint64_t offset;
};

static Vx__Sd *log_subdisk(const Vx__Config *config, const Vx__Plex *plex)
{
	for_each_subdisk_of (sd, config, plex) {
		return (Vx__Sd *)sd;
	}
	return NULL;
}

/*
 * The master writes the log before the commit, so space that the plan frees does not count. A log
 * grows where it lies, or else moves to the smallest extent of its disk that holds it.
 */
static bool place_find(const struct plan_work *work, struct log_place *place, uint64_t len,
		       bool prefers_move)
{
	const Vx__Sd *sd = place->sd;
	size_t count;
	struct allocate_extent *extent = allocate_free_extents(work->after, &count);
	uint64_t best_len = UINT64_MAX;
	bool can_stay = false;

	for (size_t i = 0; i < count; i++) {
		bool is_freed = false;

		if (extent[i].dm_rid != sd->dm_rid) {
			continue;
		}
		for_each_subdisk (old, work->before) {
			is_freed |= old->dm_rid == sd->dm_rid &&
				    old->disk_offset < extent[i].offset + MIN(extent[i].len, len) &&
				    old->disk_offset + old->len > extent[i].offset;
		}
		if (is_freed) {
			continue;
		}
		can_stay |= extent[i].offset == sd->disk_offset + sd->len &&
			    sd->len + extent[i].len >= len;
		if (extent[i].len >= len && extent[i].len < best_len) {
			best_len = extent[i].len;
			place->offset = extent[i].offset;
		}
	}
	free(extent);
	if (can_stay && (!prefers_move || best_len == UINT64_MAX)) {
		place->offset = sd->disk_offset;
	}
	return can_stay || best_len != UINT64_MAX;
}

/*
 * Makes all logs of the volume that long, or none. A detached log without room stays short, but it
 * prevents a conversion, because its return would end the maps.
 */
static bool logs_lengthen(struct plan_work *work, const Vx__Vol *vol, uint64_t len,
			  bool is_converted)
{
	struct log_place place[VX_PLEXES_MAX];
	size_t count = 0;

	for_each_plex_of (plex, work->after, vol) {
		if (!plex->is_log || plex->len >= len) {
			continue;
		}
		place[count] = (struct log_place){ plex, log_subdisk(work->after, plex), 0 };

		/* V80: no two logs of a volume share a disk, so they do not compete for room. */
		if (place[count].sd != NULL && place_find(work, &place[count], len, is_converted)) {
			count++;
		} else if (plex_is_valid_log(plex) || is_converted) {
			return false;
		}
	}
	for (size_t i = 0; i < count; i++) {
		place[i].sd->disk_offset = place[i].offset;
		place[i].sd->len = place[i].plex->len = len;
	}
	return true;
}

/* Gives each log in use another place on its disk. Returns false if one has no room for that. */
static bool logs_move(struct plan_work *work, const Vx__Vol *vol)
{
	bool have_moved = true;

	for_each_plex_of (plex, work->after, vol) {
		Vx__Sd *sd = plex_is_valid_log(plex) ? log_subdisk(work->after, plex) : NULL;
		const Vx__Sd *old = sd != NULL ? config_sd(work->before, sd->name) : NULL;
		struct log_place place = { plex, sd, 0 };

		if (old == NULL || old->disk_offset != sd->disk_offset) {
			continue;
		}
		if (place_find(work, &place, sd->len, true)) {
			sd->disk_offset = place.offset;
		}
		have_moved &= sd->disk_offset != old->disk_offset;
	}
	return have_moved;
}

/* V180: a log that has room for its maps is not moved only to get room for a fine map. */
static bool logs_get_fine_map(const struct plan_work *work, const Vx__Vol *vol, uint64_t maps_len,
			      uint64_t fine_len)
{
	for_each_plex_of (plex, work->after, vol) {
		if (plex->is_log && plex->len >= maps_len && plex->len < maps_len + fine_len) {
			return false;
		}
	}
	return true;
}

/* Returns false, and changes nothing, unless the logs have room for the maps afterwards. */
static bool maps_make_room(struct plan_work *work, Vx__Vol *vol, uint64_t grain_len,
			   bool is_converted)
{
	uint64_t region_len = MAX(MAX(vol->region_len, drl_region_len(vol->len)), grain_len);
	uint64_t len = allocate_align_up(map_log_len(vol->len, region_len, grain_len));
	uint64_t fine_len = allocate_align_up(map_fine_len(region_len));

	if (len == 0) {
		return false;
	}
	/* A conversion prefers to move the log, so that an abort leaves the old one intact. */
	if (!(logs_get_fine_map(work, vol, len, fine_len) &&
	      logs_lengthen(work, vol, len + fine_len, is_converted)) &&
	    !logs_lengthen(work, vol, len, is_converted)) {
		return false;
	}
	vol->region_len = region_len;
	vol->grain_len = grain_len;
	return true;
}

/*
 * A host with local disks misses writes at each restart, and gets them over the network. So a
 * volume in such a group starts with smaller grains, if its logs have room for them.
 */
static bool maps_make_room_by_default(struct plan_work *work, Vx__Vol *vol, bool is_converted)
{
	const bool wants_small_grains = vol->grain_len == 0 && work->after->dg->fss &&
					vol->len <= SMALL_GRAINS_VOLUME_SECTORS;

	if (!(wants_small_grains && maps_make_room(work, vol, SMALL_GRAIN_SECTORS, is_converted)) &&
	    !maps_make_room(work, vol, vol->grain_len ?: map_grain_len(vol->len), is_converted)) {
		return false;
	}
	/* The shortest log lets a volume with ordinary grains grow that far, also on a full disk.
	 */
	if (work->after->dg->fss && vol->grain_len == SMALL_GRAIN_SECTORS &&
	    vol->len >= HEADROOM_FROM_SECTORS && vol->len < HEADROOM_TO_SECTORS) {
		(void)logs_lengthen(
			work, vol,
			allocate_align_up(map_log_len(HEADROOM_TO_SECTORS, vol->region_len,
						      SMALL_GRAIN_SECTORS)),
			is_converted);
	}
	return true;
}

/* ---- the logs that a verb initializes ---- */

static void warn_no_room(struct plan_work *work, const Vx__Vol *vol, uint64_t grain_len)
{
	uint64_t region_len = MAX(drl_region_len(vol->len), grain_len);

	/* The maps of a smaller volume would be no finer than its log. */
	if (region_len > grain_len || work->attrs.regionsize.text != NULL) {
		plan_warn(work,
			  "volume %s has no change maps, so it is copied in regions of %llu KiB, "
			  "also where it is unwritten: each log needs %llu KiB in one piece on its "
			  "disk",
			  vol->name, (unsigned long long)region_len / 2,
			  (unsigned long long)map_log_len(vol->len, region_len, grain_len) / 2);
	}
}

static void volume_finish(struct plan_work *work, Vx__Vol *vol)
{
	const Vx__Vol *old = config_vol_rid(work->before, vol->rid);
	bool has_maps = volume_has_maps(work->after, vol);
	bool begins = (old == NULL || volume_plexes(work->before, old).logs_valid == 0) &&
		      volume_plexes(work->after, vol).logs_valid > 0;

	if (begins && work->attrs.regionsize.text != NULL) {
		vol->grain_len = work->attrs.regionsize.number;
	}
	if (!has_maps && !begins) {
		return;
	}
	if (!maps_make_room_by_default(work, vol, false)) {
		warn_no_room(work, vol, vol->grain_len ?: map_grain_len(vol->len));
		maps_end(vol);
		return;
	}
	if (begins) {
		maps_begin(work->after, vol);
	}
	if (old == NULL && volume_is_syncing(vol)) { /* init=default or init=zero */
		maps_add_blank(work->after, vol, 0);
	} else if (old != NULL && vol->len > old->len && work->keeps_old_bytes) {
		maps_distrust_unwritten(work->after, vol);
	} else if (old != NULL && vol->len > old->len) {
		if (vol->blank == 0) {
			vol->blank_since = maps_next_generation(work->after, vol);
		}
		maps_add_blank(work->after, vol, old->len);
	}
}

/* Returns true if the verb begins a copy to a plex of the volume, or a fill from or to it. */
static bool volume_is_copied(const struct plan_work *work, const Vx__Vol *vol)
{
	for_each_plex_of (plex, work->after, vol) {
		const Vx__Plex *old = config_plex_rid(work->before, plex->rid);

		if (!plex->is_log && (old == NULL || old->vol_rid != vol->rid ||
				      old->attach != plex->attach || old->since != plex->since)) {
			return true;
		}
	}
	const Vx__Vol *old = config_vol_rid(work->before, vol->rid);

	return old != NULL && old->linked != vol->linked;
}

/* V243: an abort would leave a log that was rewritten in place for other regions as damaged. */
static int volume_protect_blank(struct plan_work *work, Vx__Vol *vol)
{
	const Vx__Vol *old = config_vol_rid(work->before, vol->rid);

	if (old == NULL || !volume_zeroes_on_demand(work->before, old) ||
	    !volume_has_maps(work->after, vol) || LIFE_MUTANT(V243_MOVE)) {
		return 0;
	}
	if (!volume_is_started(old) && !LIFE_MUTANT(V243_STOPPED)) {
		maps_end(vol); /* V32: the logs of a stopped volume are written anew. */
		return 0;
	}

	const bool keeps_regions = vol->region_len == old->region_len &&
				   drl_region_count(vol->len, vol->region_len) ==
					   drl_region_count(old->len, old->region_len);
	const char *name = volume_whole(work->before, old)->name;

	return keeps_regions || logs_move(work, vol)
		       ? 0
		       : plan_say(work, NEW_SPACE_ZEROING, name, plan_group_name(work), name);
}

int plan_maps_finish(struct plan_work *work)
{
	int error = 0;

	for (size_t i = 0; i < work->plan->format_log_count; i++) {
		const struct plan_log *log = &work->plan->format_log[i];
		Vx__Vol *vol = config_vol_rid(work->after, log->vol_rid);

		if (vol != NULL && !log->fold && log->merge_rid == 0) {
			volume_finish(work, vol);
			error = error ?: volume_protect_blank(work, vol);
		}
	}
	for_each_volume (vol, work->after) {
		if (work->flags.no_fast_resync && volume_is_copied(work, vol)) {
			maps_distrust_unwritten(work->after, vol);
		}
	}
	return error;
}

/* ---- conversion ---- */

/* Returns a flag for each volume whose log vxiod uses without change maps. The caller frees it. */
static bool *volumes_without_maps(const Vx__Config *config)
{
	struct plex_counts *enabled = record_alloc(config->n_vol + 1, sizeof(*enabled));
	bool *wanted = record_alloc(config->n_vol + 1, sizeof(*wanted));

	for_each_plex (plex, config) {
		size_t index = record_index(config, RECORD_VOL, plex->vol_rid);

		if (index < config->n_vol && plex_is_enabled(plex)) {
			plex_counts_add(&enabled[index], config->vol[index], plex);
		}
	}
	for (size_t i = 0; i < config->n_vol; i++) {
		const Vx__Vol *vol = config->vol[i];

		wanted[i] = !volume_has_maps(config, vol) && vol->zeroing == 0 &&
			    enabled[i].logs > 0 && enabled[i].logs_moving == 0 &&
			    (enabled[i].data + enabled[i].moving > 1 ||
			     volume_tracks(config, vol, vol->since));
	}
	free(enabled);
	return wanted;
}

bool maps_are_wanted(const Vx__Config *config)
{
	bool *wanted = volumes_without_maps(config), any = false;

	for (size_t i = 0; i < config->n_vol; i++) {
		any |= wanted[i];
	}
	free(wanted);
	return any;
}

static bool logs_are_accessible(const struct plan_work *work, const Vx__Vol *vol)
{
	for_each_plex_of (plex, work->after, vol) {
		if (plex_is_valid_log(plex) && plan_disk_missed(work, plex) != NULL) {
			return false;
		}
	}
	return true;
}

bool plan_checksums_make_room(struct plan_work *work, const Vx__Vol *vol)
{
	const uint64_t len = allocate_align_up(checksum_log_len(vol));
	bool has_room = true;

	/* V82: the two plexes of a log that is moving keep one length. */
	if (volume_plexes(work->after, vol).logs_moving > 0) {
		return false;
	}
	for_each_plex_of (plex, work->after, vol) {
		has_room &= !plex_is_valid_log(plex) || plex->len >= len;
	}
	if (!has_room && logs_are_accessible(work, vol) && logs_lengthen(work, vol, len, true)) {
		plan_add_log(work->plan, vol->rid, false);
		has_room = true;
	}
	return has_room;
}

int plan_maps_convert(const Vx__Config *config, const struct plan_env *env, struct plan **out_plan)
{
	struct plan_work work = plan_automatic_begin(config, env);
	bool *wanted = volumes_without_maps(config);

	for (size_t i = 0; i < config->n_vol && work.plan->quiesce_count < CONVERT_VOLUMES_MAX;
	     i++) {
		Vx__Vol *vol = work.after->vol[i];

		if (wanted[i] && logs_are_accessible(&work, vol) &&
		    maps_make_room_by_default(&work, vol, true)) {
			maps_begin(work.after, vol);
			plan_add_log(work.plan, vol->rid, false);
			plan_quiesce(&work, vol->rid);
		}
	}
	free(wanted);
	return plan_automatic_end(&work, work.plan->quiesce_count > 0, out_plan);
}
