// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Planning for the length of volumes: vxassist growto, growby, shrinkto, shrinkby.
 *
 * Every data plex of the volume becomes as long, the detached ones too. A column grows behind its
 * last subdisk if there is room, else by further subdisks; its end is cut off. A log that is too
 * small for as many regions gets longer ones.
 */
#include <stdlib.h>
#include <string.h>

#include "base/format/drl_size.h"
#include "base/errors.h"
#include "base/mutant.h"
#include "base/size.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/volume/move_select.h"
#include "vxconfigd/plan/allocation/plan_layout.h"
#include "vxconfigd/plan/volume/plan_defer.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/volume/plan_zero.h"

static int volume_resize(struct plan_work *work, Vx__Vol *vol, uint64_t len);

/* ---- what is asked for ---- */

static int resize_len(struct plan_work *work, const Vx__Vol *vol, uint64_t *out_len)
{
	const char *verb = work->request->verb, *text = work->request->operand[1];
	bool grow = strncmp(verb, "grow", 4) == 0, by = strcmp(verb + strlen(verb) - 2, "by") == 0;
	uint64_t len;
	int error = plan_layout_size(work, text, &len);

	if (error != 0) {
		return error;
	}
	if (by && (grow ? len > VX_SECTORS_MAX - vol->len : len >= vol->len)) {
		return plan_say(work, SIZE_RANGE, text);
	}
	len = !by ? len : grow ? vol->len + len : vol->len - len;
	if (grow ? len <= vol->len : len >= vol->len) {
		return plan_say(work, RESIZE_LEN, vol->name, size_format_exact(vol->len).text, verb,
				grow ? "more" : "less");
	}
	*out_len = len;
	return 0;
}

static int resize_check(struct plan_work *work, const Vx__Vol *vol, uint64_t len)
{
	if (vol->kstate != VX__KSTATE__KS_ENABLED) {
		return plan_say(work, VOLUME_NOT_STARTED, vol->name);
	}
	if (vol->zeroing != 0) {
		return plan_say(work, VOLUME_ZEROING, vol->name);
	}
	/* V143: a cache cannot wait for the end of a copy, because its snapshots would be lost meanwhile. */
	const bool is_urgent = len > vol->len && volume_is_cache(volume_whole(work->after, vol)) && !LIFE_MUTANT(V143_COPY);

	for (size_t i = 0; i < work->after->n_plex && !is_urgent; i++) {
		const Vx__Plex *plex = work->after->plex[i];

		if (plex->vol_rid == vol->rid && (plex_is_attaching(plex) || plex->moves_for != 0)) {
			return plan_say(work, RESIZE_ATTACH, vol->name, plex->name);
		}
	}
	return 0;
}

/* ---- columns ---- */

static uint64_t resize_column_len(const Vx__Plex *plex, uint64_t len)
{
	uint64_t row = plex->columns * plex->stripe_width;

	return plex->columns < 2 ? len : (len + row - 1) / row * plex->stripe_width;
}

/* The subdisk at the end of the column. */
static Vx__Sd *column_last(const Vx__Config *config, const Vx__Plex *plex, uint32_t column)
{
	Vx__Sd *last = NULL;

	for (size_t i = 0; i < config->n_sd; i++) {
		Vx__Sd *sd = config->sd[i];

		if (sd->plex_rid == plex->rid && sd->column == column &&
		    (last == NULL || sd->plex_offset > last->plex_offset)) {
			last = sd;
		}
	}
	return last;
}

static void column_add(struct plan_work *work, const Vx__Plex *plex, uint32_t column,
		       const struct allocate_extent *extent)
{
	Vx__Sd *last = column_last(work->after, plex, column);

	if (last->dm_rid == extent->dm_rid && last->disk_offset + last->len == extent->offset &&
	    move_of_subdisk(work->after, last) == NULL) {
		last->len += extent->len;
	} else {
		plan_layout_add_subdisk(work, plex, column, last->plex_offset + last->len, extent);
	}
	if (plex->kstate == VX__KSTATE__KS_ENABLED) {
		plan_add_need_disk(work->plan, config_dm_rid(work->after, extent->dm_rid)->diskid);
	}
}

/* V143: nothing is written to a detached plex, and a cache that cannot grow loses its snapshots. */
static bool disk_is_last_resort(const struct plan_work *work, const Vx__Plex *plex, const Vx__Dm *dm)
{
	const bool is_missing = plan_disk_by_id(work, dm->diskid) == NULL;

	if (dm->spare || dm->reserve || dm->removed) {
		return false;
	}
	if (plex->kstate == VX__KSTATE__KS_DETACHED) { /* The disks of a host that is away are ordinary ones (V196). */
		return (dm->failing || (is_missing && !disk_is_away(work->after, dm))) && !LIFE_MUTANT(V143_MISSING);
	}
	return dm->failing && !is_missing && plex_uses_disk(work->after, plex, dm) &&
	       volume_is_cache(volume_whole(work->after, plex_volume(work->after, plex))) && !LIFE_MUTANT(V143_FAILING);
}

static int column_try(const struct plan_work *work, struct allocate_more want, struct allocate_column *out_place,
		      char *out_reason)
{
	int error = allocate_more(work->after, &want, out_place, out_reason);
	const size_t ordinary = want.disk_count;
	uint64_t disk[VX_DISKS_MAX];

	if (error == 0 || work->env == NULL || work->request->n_operand > 2 ||
	    (want.leeway == LEEWAY_OWN_DOMAIN && !plex_is_detached(want.plex))) {
		return error;
	}
	want.disk = memcpy(disk, want.disk, want.disk_count * sizeof(*disk));
	for_each_disk (dm, work->after) {
		if (disk_is_last_resort(work, want.plex, dm)) {
			disk[want.disk_count++] = dm->rid;
		}
	}
	return want.disk_count > ordinary ? allocate_more(work->after, &want, out_place, out_reason) : error;
}

/* V192: a detached plex rather grows on the missing disks of its own domain than in another one. */
static int column_place(const struct plan_work *work, struct allocate_more want, struct allocate_column *out_place,
			char *out_reason)
{
	int error = -VX_E_NOSPACE;

	for (want.leeway = LEEWAY_OWN_DOMAIN; error != 0 && want.leeway <= LEEWAY_ANY_DOMAIN; want.leeway++) {
		error = column_try(work, want, out_place, out_reason);
	}
	return error;
}

static int column_grow(struct plan_work *work, const Vx__Plex *plex, uint32_t column,
		       const struct layout *layout, uint64_t more)
{
	const struct allocate_more want = {
		.plex = plex,
		.column = column,
		.len = more,
		.disk = layout->disk,
		.disk_count = layout->disk_count,
		.freed_since_s = layout->freed_since_s,
	};
	struct allocate_column place = { 0 };
	char reason[VX_REASON_MAX];

	if (column_place(work, want, &place, reason) != 0) {
		return plan_say(work, NO_SPACE, plan_group_name(work), size_format_exact(more).text,
				reason);
	}
	for (size_t i = 0; i < place.extent_count; i++) {
		column_add(work, plex, column, &place.extent[i]);
	}
	free(place.extent);
	return 0;
}

static void column_cut(struct plan_work *work, const Vx__Plex *plex, uint32_t column, uint64_t len)
{
	Vx__Sd *last = column_last(work->after, plex, column);

	while (last->plex_offset >= len) {
		config_remove(work->after, last->rid);
		last = column_last(work->after, plex, column);
	}
	if (last->plex_offset + last->len > len) {
		last->len = len - last->plex_offset;
	}
}

static int plex_resize(struct plan_work *work, Vx__Plex *plex, const struct layout *layout,
		       uint64_t len)
{
	const Vx__Vol *vol = config_vol_rid(work->after, plex->vol_rid);
	uint32_t columns = plex->columns > 1 ? plex->columns : 1;
	uint64_t column_len = resize_column_len(plex, len), have = plex->len / columns;
	int error = 0;

	/* V82: the temporary plex of a move has a hole in the new space. */
	for (uint32_t column = 0; column < columns && error == 0 && plex->moves_for == 0; column++) {
		if (vol->layered && column_len != have) {
			error = volume_resize(work, config_subvolume(work->after, vol, column), column_len);
		} else if (column_len > have) {
			error = column_grow(work, plex, column, layout, column_len - have);
		} else if (column_len < have) {
			column_cut(work, plex, column, column_len);
		}
	}
	plex->len = column_len * columns;
	if (plex_is_attaching(plex)) { /* V31: the end of the shorter attach must not count for this one. */
		plex->attach = work->after->next_rid++;
	} else if (error == 0 && column_len > have && plex_is_detached(plex)) {
		plan_defer_warn(work, plex);
	}
	return error;
}

/* ---- the log ---- */

/* Regions as long as before, if the logs have room for as many as there are then. */
void plan_resize_log(struct plan_work *work, Vx__Vol *vol)
{
	uint64_t room = UINT64_MAX;

	if (vol->region_len == 0) {
		return;
	}
	for (size_t i = 0; i < work->after->n_plex; i++) {
		const Vx__Plex *plex = work->after->plex[i];

		if (plex->vol_rid == vol->rid && plex->is_log && plex->len < room) {
			room = plex->len;
		}
	}
	while (drl_log_len(vol->len, vol->region_len) == 0 ||
	       drl_log_len(vol->len, vol->region_len) > room) {
		vol->region_len *= 2;
	}
	plan_add_log(work->plan, vol->rid, false);
}

static int volume_resize(struct plan_work *work, Vx__Vol *vol, uint64_t len)
{
	struct layout layout = { 0 };
	int error = resize_check(work, vol, len);

	error = error == 0 ? plan_layout_disks(work, 2, &layout) : error;
	for (size_t i = 0; i < work->after->n_plex && error == 0; i++) {
		Vx__Plex *plex = work->after->plex[i];

		if (plex->vol_rid == vol->rid && !plex->is_log) {
			error = plex_resize(work, plex, &layout, len);
		}
	}
	if (error != 0) {
		return error;
	}
	bool copies = len > vol->len && volume_others(work->after, vol, NULL) > 1;

	vol->len = len;
	plan_resize_log(work, vol);
	plan_quiesce(work, vol->rid);
	return copies ? plan_pace(work, vol) : 0;
}

int plan_volume_resize(struct plan_work *work)
{
	uint64_t len = 0;
	Vx__Vol *vol;
	int error = plan_find_whole(work, work->request->operand[0], &vol);

	error = error == 0 ? resize_len(work, vol, &len) : error;
	error = error == 0 ? plan_zero_choose(work, vol, len) : error;
	error = error == 0 ? volume_resize(work, vol, len) : error;
	if (error == 0) {
		plan_zero_add_logs(work);
	}
	return error;
}
