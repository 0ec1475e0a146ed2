// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V162: the conversion between a mirror of stripes and a stripe of mirrors. The subdisks stay where
 * they are, and get other plexes. Each column of a mirror is a mirror of that column's subvolume.
 */
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/format/drl_size.h"
#include "base/model/new_space.h"
#include "base/proto.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/volume/relayout.h"
#include "vxconfigd/metadata/volume/settings.h"
#include "vxconfigd/plan/allocation/mirror_pairing.h"
#include "vxconfigd/plan/allocation/plan_layout.h"
#include "vxconfigd/plan/volume/plan_relayout.h"
#include "vxconfigd/plan/volume/plan_volume.h"
#include "vxconfigd/plan/work/plan_sector.h"

/* The plexes of a volume that is not layered. */
struct plexes {
	Vx__Plex *mirror[VX_PLEXES_MAX], *log[VX_PLEXES_MAX];
	size_t mirrors, logs;
};

static struct plexes plexes_of(const Vx__Config *config, const Vx__Vol *vol)
{
	struct plexes plexes = { 0 };

	for_each_plex_of (plex, config, vol) {
		if (plex->is_log) {
			plexes.log[plexes.logs++] = (Vx__Plex *)plex;
		} else {
			plexes.mirror[plexes.mirrors++] = (Vx__Plex *)plex;
		}
	}
	return plexes;
}

/* ---- what a conversion needs ---- */

static bool volume_has_relatives(const Vx__Config *config, const Vx__Vol *vol)
{
	return vol->snapshot_of != 0 || snapshot_first(config, vol) != NULL || vol->apart != NULL ||
	       vol->linked != 0 || vol->link != NULL;
}

void plan_layers_warn(struct plan_work *work)
{
	for_each_volume (vol, work->after) {
		const Vx__Vol *old =
			vol->relayout != NULL && (vol->layered || vol->relayout->to->layered)
				? config_vol_rid(work->before, vol->rid)
				: NULL;

		if (old != NULL && volume_has_relatives(work->after, vol) &&
		    !volume_has_relatives(work->before, old)) {
			plan_warn(work,
				  "the relayout of volume %s cannot end while this snapshot exists",
				  vol->name);
		}
	}
}

static const char *plex_obstacle(const struct plan_work *work, const Vx__Plex *plex)
{
	if (plex->is_log) {
		return !plex_is_valid_log(plex) || !plex_is_enabled(plex) || plex->moves_for != 0 ||
				       plan_disk_missed(work, plex) != NULL
			       ? "is a log that is not in use; attach it (vxrecover), or remove it"
			       : NULL;
	}
	if (plex_role(plex) != PLEX_IS_MIRROR) {
		return "is no lasting mirror; remove it";
	}
	return plex->unreadable[0] != '\0' ? "lists unreadable sectors; write them anew" : NULL;
}

static int check_part(struct plan_work *work, Vx__Vol *part)
{
	const char *name = volume_whole(work->after, part)->name;

	if (volume_needs_sync(part)) {
		return plan_say(work, RELAYOUT_LAYERS, name,
				"its mirrors may differ; run vxrecover");
	}
	if (volume_new_space(work->after, part) != NULL || part->undecided_len != 0) {
		return plan_say(work, RELAYOUT_LAYERS, name,
				"its new space is not zeroed yet; let that end (vxrecover -s)");
	}
	for_each_plex_of (plex, work->after, part) {
		const char *obstacle = plex_obstacle(work, plex);

		if (obstacle != NULL) {
			return plan_say(work, RELAYOUT_PLEX, name, plex->name, obstacle);
		}
	}
	if (volume_has_relatives(work->after, part)) {
		return plan_say(work, RELAYOUT_LAYERS, name,
				"it is a snapshot or has one; remove that, or use vxsnap dis");
	}
	return part->store != NULL
		       ? plan_say(work, RELAYOUT_LAYERS, name, "it holds data of snapshots")
		       : 0;
}

/* ---- new records ---- */

static Vx__Plex *plex_add(struct plan_work *work, const Vx__Vol *vol, uint32_t columns,
			  uint64_t stripe_width, uint64_t len)
{
	char name[VX_NAME_MAX + 1];

	plan_next_name(work->after, vol->name, name);

	Vx__Plex *plex = config_plex_add(work->after, name);

	plex->vol_rid = vol->rid;
	plex->layout = columns > 1 ? VX__LAYOUT__LAYOUT_STRIPE : VX__LAYOUT__LAYOUT_CONCAT;
	plex->columns = columns;
	plex->stripe_width = stripe_width;
	plex->len = len;
	plex->attach = work->after->next_rid++; /* D25: its old subdisks are up to date now. */
	plex_change(plex, PLEX_ACTIVATE);
	return plex;
}

/* Renames the plexes to the first numbers, which are free once the old plexes are removed. */
static void plexes_renumber(struct plan_work *work, Vx__Vol *vol, const Vx__Plex *preferred)
{
	char name[VX_NAME_MAX + 1];

	for_each_plex_of (plex, work->after, vol) {
		proto_string_set(&plex->name, "");
		plan_next_name(work->after, vol->name, name);
		proto_string_set(&plex->name, name);
	}
	proto_string_set(&vol->prefer_plex, preferred != NULL ? preferred->name : "");
}

static void subdisks_pass(Vx__Config *config, const Vx__Plex *from, uint32_t from_column,
			  const Vx__Plex *to, uint32_t to_column)
{
	for_each_subdisk_of (sd, config, from) {
		if (sd->column == from_column) {
			sd->plex_rid = to->rid;
			sd->column = to_column;
		}
	}
}

static bool logs_have_disk(const Vx__Config *config, const struct plexes *old, const Vx__Dm *dm)
{
	for (size_t i = 0; i < old->logs; i++) {
		if (plex_uses_disk(config, old->log[i], dm)) {
			return true;
		}
	}
	return false;
}

/*
 * Gives the volume as many logs as the old ones, on their disks if there is room. The master writes
 * them before the commit, so the old ones must still hold their space.
 */
static int logs_add(struct plan_work *work, Vx__Vol *vol, const struct plexes *old,
		    uint64_t dirty_len)
{
	struct layout layout = { .columns = 1,
				 .log_min = (unsigned int)old->logs,
				 .log_max = (unsigned int)old->logs,
				 .vol_rid = vol->rid };
	struct allocation *allocation = NULL;
	char reason[VX_REASON_MAX];
	int error = -VX_E_NOSPACE;

	if (old->logs == 0) {
		return 0;
	}
	for (int turn = 0; turn < 2 && error != 0; turn++) {
		layout.log_disk_count = 0;
		for_each_disk (dm, work->after) {
			if (logs_have_disk(work->after, old, dm) ||
			    (turn == 1 && allocate_disk_is_ordinary(dm) &&
			     plan_disk_by_id(work, dm->diskid) != NULL &&
			     plan_sector_fits(work, vol, dm))) {
				layout.log_disk[layout.log_disk_count++] = dm->rid;
			}
		}
		error = plan_layout_place(work->after, &layout, vol->len, &allocation, reason);
	}
	if (error != 0) {
		return plan_say(work, RELAYOUT_LAYERS, volume_whole(work->after, vol)->name,
				"there is no room for its new logs beside the old ones");
	}
	for (size_t i = 0; i < allocation->plex_count; i++) {
		Vx__Plex *log = plan_layout_add_plex(work, vol, 0, &allocation->plex[i]);

		plex_change(log, PLEX_START_LOG);
	}
	allocation_free(allocation);
	vol->region_len = drl_region_len(vol->len);
	plan_add_log(work->plan, vol->rid, false);
	work->plan->format_log[work->plan->format_log_count - 1].dirty_len = dirty_len;
	return 0;
}

static void settings_pass(const Vx__Vol *from, Vx__Vol *to)
{
	volume_settings_copy(to, from, SETTING_SUBVOLUME);
	to->grain_len = from->grain_len;
}

/* ---- a mirror of stripes becomes a stripe of mirrors ---- */

static int subvolume_add(struct plan_work *work, const Vx__Vol *vol, const struct plexes *old,
			 const Vx__Plex *stripe, uint32_t column)
{
	char name[VX_NAME_MAX + 1];

	subvolume_name(work->after, vol->name, column, name);

	Vx__Vol *part = plan_volume_record(work, name);
	/* The mirrors were never synchronized between the end of the volume and of its stripe. */
	const uint64_t unsynced_len = stripe->len > vol->len ? stripe->stripe_width : 0;

	settings_pass(vol, part);
	part->upper_rid = vol->rid;
	part->column = column;
	part->len = stripe->len / stripe->columns;
	part->sector_bytes = vol->sector_bytes;
	part->scrub = vol->scrub != NULL ? proto_clone(vol->scrub) : NULL;
	part->kstate = VX__KSTATE__KS_ENABLED;
	part->state = unsynced_len > 0 && old->logs == 0 ? VX__VOL_STATE__VOL_SYNC
							 : VX__VOL_STATE__VOL_ACTIVE;
	for (size_t i = 0; i < old->mirrors; i++) {
		const Vx__Plex *plex =
			plex_add(work, part, 1, 0, old->mirror[i]->len / stripe->columns);

		subdisks_pass(work->after, old->mirror[i], column, plex, 0);
		if (strcmp(vol->prefer_plex, old->mirror[i]->name) == 0) {
			proto_string_set(&part->prefer_plex, plex->name);
		}
	}
	return logs_add(work, part, old, unsynced_len);
}

static int volume_layer(struct plan_work *work, Vx__Vol *vol)
{
	const struct plexes old = plexes_of(work->after, vol);
	const Vx__Geometry geometry = volume_geometry(work->after, vol);
	const uint64_t row = geometry.columns > 1 ? geometry.columns * geometry.stripe_width : 1;
	int error = 0;

	if (old.mirrors < 2) {
		return plan_say(work, RELAYOUT_LAYERS, vol->name,
				"it needs two mirrors (vxassist mirror)");
	}
	if (work->after->n_vol + geometry.columns > VX_VOLUMES_MAX) {
		return plan_say(work, LIMIT, plan_group_name(work), VX_VOLUMES_MAX, "volumes");
	}
	const Vx__Plex *stripe = plex_add(work, vol, geometry.columns, geometry.stripe_width,
					  (vol->len + row - 1) / row * row);

	for (uint32_t column = 0; column < geometry.columns && error == 0; column++) {
		error = subvolume_add(work, vol, &old, stripe, column);
	}
	for (size_t i = 0; i < old.mirrors + old.logs; i++) {
		config_plex_remove(
			work->after,
			(i < old.mirrors ? old.mirror[i] : old.log[i - old.mirrors])->rid);
	}
	vol->layered = true;
	vol->region_len = vol->since = 0;
	maps_end(vol);
	proto_free(vol->scrub);
	vol->scrub = NULL;
	if (vol->read_policy == VX__READ_POLICY__READ_PREFER) {
		vol->read_policy = VX__READ_POLICY__READ_SELECT;
	}
	plexes_renumber(work, vol, NULL);
	return error;
}

/* ---- a stripe of mirrors becomes a mirror of stripes ---- */

static Vx__Plex *mirror_add(struct plan_work *work, const Vx__Vol *vol,
			    const Vx__Geometry *geometry, Vx__Plex *const *column)
{
	Vx__Plex *plex = plex_add(work, vol, geometry->columns, geometry->stripe_width,
				  column[0]->len * geometry->columns);

	for (uint32_t i = 0; i < geometry->columns; i++) {
		subdisks_pass(work->after, column[i], 0, plex, i);
	}
	return plex;
}

static int volume_flatten_paired(struct plan_work *work, Vx__Vol *vol,
				 const struct mirror_pairing *pairing)
{
	const Vx__Geometry geometry = volume_geometry(work->after, vol);
	const Vx__Vol *first = config_subvolume(work->after, vol, 0);
	const struct plexes stripe = plexes_of(work->after, vol);
	struct plexes most_logs = { 0 };
	const Vx__Plex *preferred = NULL;
	const Vx__Vol *part = NULL;

	for (uint32_t i = 0; (part = config_subvolume(work->after, vol, i)) != NULL; i++) {
		const struct plexes plexes = plexes_of(work->after, part);

		most_logs = plexes.logs > most_logs.logs ? plexes : most_logs;
	}
	for (size_t i = 0; i < pairing->mirrors; i++) {
		Vx__Plex *const *column = &pairing->plex[i * geometry.columns];
		const Vx__Plex *plex = mirror_add(work, vol, &geometry, column);

		preferred = strcmp(first->prefer_plex, column[0]->name) == 0 ? plex : preferred;
	}
	settings_pass(first, vol);

	int error = logs_add(work, vol, &most_logs, 0);

	for (uint32_t i = 0; (part = config_subvolume(work->after, vol, i)) != NULL; i++) {
		plan_quiesce(work, part->rid);
		config_vol_remove(work->after, part->rid);
	}
	for (size_t i = 0; i < stripe.mirrors; i++) {
		config_plex_remove(work->after, stripe.mirror[i]->rid);
	}
	vol->layered = false;
	plexes_renumber(work, vol, preferred);
	return error;
}

static int volume_flatten(struct plan_work *work, Vx__Vol *vol)
{
	struct mirror_pairing pairing;
	char reason[VX_REASON_MAX];
	int error = mirror_pairing_find(work->after, vol, &pairing, reason)
			    ? volume_flatten_paired(work, vol, &pairing)
			    : plan_say(work, RELAYOUT_LAYERS, vol->name, reason);

	free((void *)pairing.plex);
	return error;
}

int plan_layers_convert(struct plan_work *work, Vx__Vol *vol)
{
	int error =
		(vol->layered ? check_part(work, vol) : 0) ?: plan_each_part(work, vol, check_part);

	if (error != 0) {
		return error;
	}
	/* V53: a layered volume has no I/O of its own, so its subvolumes are suspended instead. */
	if (vol->layered) {
		return volume_flatten(work, vol);
	}
	plan_quiesce(work, vol->rid);
	return volume_layer(work, vol);
}
