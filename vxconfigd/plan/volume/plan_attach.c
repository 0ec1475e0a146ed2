// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Planning for plexes that come into a volume that is in use: vxassist mirror and addlog, vxplex
 * att, and the end of an attach.
 *
 *   vxassist mirror: a new plex              TEMPRMSD --+
 *   vxplex att: detached, or dissociated        STALE --+-- all of it is copied --> ACTIVE
 *   vxplex mv: dissociated                      STALE --+   (mv: another one is dissociated with it)
 *   vxplex cp: dissociated                      STALE ----- all of it is copied --> dissociated
 *
 * Of a plex that says since when it lacks what was written (since.h) only that is copied, unless its disk failed.
 * Until then it is ENABLED, takes every write, serves no read and stands in for no other one. Each
 * attach has a number of its own (Plex.attach): what is said of an earlier one is not taken for it.
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/array.h"
#include "base/format/drl_size.h"
#include "base/format/cow_size.h"
#include "base/format/map_size.h"
#include "base/errors.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/size.h"
#include "base/text.h"
#include "vxconfigd/metadata/volume/full_copy.h"
#include "vxconfigd/metadata/volume/moves.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/snapshot/resume.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/plan/allocation/mirror_across.h"
#include "vxconfigd/plan/allocation/mirror_rule.h"
#include "vxconfigd/plan/allocation/plan_layout.h"
#include "vxconfigd/plan/volume/plan_mend.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/volume/plan_relayout.h"
#include "vxconfigd/plan/volume/plan_stopped.h"
#include "vxconfigd/plan/volume/plan_zero.h"
#include "vxconfigd/plan/volume/plan_site.h"
#include "vxconfigd/plan/work/plan_end.h"

/* The log must not be one that was left behind when the volume had one plex: it is written anew,
 * but where it is in use. */
static void attach_format_log(struct plan_work *work, const Vx__Vol *vol)
{
	if (vol->region_len != 0) {
		plan_add_log(work->plan, vol->rid, false);
	}
}

void plex_attach(Vx__Config *config, Vx__Plex *plex, enum plex_event event)
{
	plex->attach = config->next_rid++;
	plex->mixture = true;
	plex_change(plex, event);
}

static void attach_begin(struct plan_work *work, const Vx__Vol *vol, Vx__Plex *plex,
			 enum plex_event event)
{
	plex_attach(work->after, plex, event);
	attach_format_log(work, vol);
	plan_quiesce(work, vol->rid);
}

void plan_attach_new(struct plan_work *work, const Vx__Vol *vol, Vx__Plex *plex)
{
	attach_begin(work, vol, plex, PLEX_ATTACH_NEW);
}

int plan_attach_possible(struct plan_work *work, const Vx__Vol *vol)
{
	if (volume_is_cached(vol)) {
		return plan_say(work, INSTANT_CACHED, vol->name, "has no plexes; mirror the volume of its cache instead");
	}
	if (volume_reclaims(vol)) {
		return plan_say(work, STATE_INVALID, vol->name, "free space that vxdisk reclaim is discarding");
	}
	return vol->kstate == VX__KSTATE__KS_ENABLED ?
		       plan_check_flat(work, vol) :
		       plan_say(work, VOLUME_NOT_STARTED, vol->name);
}

/* Plexes of the volume, of both kinds. */
static int attach_check_count(struct plan_work *work, const Vx__Vol *vol, size_t more)
{
	size_t count = more + volume_plexes(work->after, vol).data + volume_plexes(work->after, vol).logs;

	return count > VX_PLEXES_MAX ? plan_say(work, LIMIT, plan_group_name(work), VX_PLEXES_MAX,
						"plexes of a volume") :
				       0;
}

/* ---- vxassist mirror ---- */

static int add_log_one(struct plan_work *work, Vx__Vol *vol);
static void add_default_logs(struct plan_work *work, Vx__Vol *vol, const struct layout *named);

/* As the oldest complete plex, unless layout= says otherwise. */
static void mirror_layout(const struct plan_work *work, const Vx__Vol *vol, struct layout *layout)
{
	layout->vol_rid = vol->rid;
	layout->across = NULL;
	layout->log_min = layout->log_max = 0; /* A log gets its place after the mirrors. */
	if (work->attrs.nmirror.text == NULL) {
		layout->mirrors = 1;
	}
	for (size_t i = 0; i < work->after->n_plex && work->attrs.layout.text == NULL; i++) {
		const Vx__Plex *plex = work->after->plex[i];

		if (plex_is_current(vol, plex)) {
			layout->columns = plex->columns > 1 ? plex->columns : 1;
			layout->stripe_width = plex->stripe_width;
			return;
		}
	}
}

static int mirrors_add(struct plan_work *work, Vx__Vol *vol, bool is_snapshot)
{
	struct allocation *allocation;
	char reason[VX_REASON_MAX];
	struct layout layout;
	int error = plan_attach_possible(work, vol);

	error = error == 0 ? plan_layout_read(work, 1, &layout) : error;
	if (error != 0) {
		return error;
	}
	if (layout.layered) {
		return plan_attr_bad(work, &work->attrs.layout, "only a new volume can be layered");
	}
	mirror_layout(work, vol, &layout);
	layout.is_snapshot = is_snapshot;
	error = attach_check_count(work, vol, layout.mirrors);
	if (error != 0) {
		return error;
	}
	if (plan_layout_place(work->after, &layout, vol->len, &allocation, reason) != 0) {
		if (is_snapshot) {
			text_append(reason, sizeof(reason),
				    "; a snapshot in a cache needs no mirror: vxsnap -g %s make source=%s/newvol=NAME/cachesize=SIZE",
				    plan_group_name(work), vol->name);
		}
		return plan_say(work, NO_SPACE, plan_group_name(work), size_format_exact(vol->len).text,
				reason);
	}
	for (size_t i = 0; i < allocation->plex_count; i++) {
		attach_begin(work, vol,
			     plan_layout_add_plex(work, vol, layout.stripe_width,
						  &allocation->plex[i]),
			     PLEX_ATTACH_NEW);
	}
	allocation_free(allocation);
	if (layout.ordered && !is_snapshot && vol->mirror_across[0] != '\0' &&
	    !mirror_rule_holds(work->after, vol, vol->mirror_across, reason)) {
		return plan_say(work, MIRROR_ACROSS, vol->name, vol->mirror_across, reason);
	}
	if (!is_snapshot && !layout.names_nolog && !LIFE_MUTANT(V192_MIRROR_LOGS)) {
		add_default_logs(work, vol, &layout);
	}
	if (layout.names_log && volume_plexes(work->after, vol).logs == 0) {
		error = add_log_one(work, vol);
	}
	return error == 0 ? plan_pace(work, vol) : error;
}

int plan_add_snapshot_mirrors(struct plan_work *work, Vx__Vol *vol)
{
	return mirrors_add(work, vol, true);
}

static int mirror_one(struct plan_work *work, Vx__Vol *vol)
{
	return mirrors_add(work, vol, false);
}

int plan_volume_mirror(struct plan_work *work)
{
	Vx__Vol *vol = NULL;
	int error = plan_find_volume(work, work->request->operand[0], &vol);

	error = error == 0 ? plan_mirror_across(work, vol, plan_attr_mirror(work)) : error;
	return error == 0 ? plan_each_part(work, vol, mirror_one) : error;
}

/* ---- vxassist addlog ---- */

static void log_begin(struct plan_work *work, Vx__Vol *vol, Vx__Plex *plex)
{
	/* V32: vxiod reads no log of a stopped volume, so it writes them all anew, and their marks are lost. */
	if (vol->kstate != VX__KSTATE__KS_ENABLED &&
	    (vol->state != VX__VOL_STATE__VOL_CLEAN || config_vol_rid(work->before, vol->rid)->region_len != 0)) {
		work->plan->format_dirty = true;
	}
	plex_change(plex, volume_is_started(vol) ? PLEX_START_LOG : PLEX_PREPARE_LOG);
	attach_format_log(work, vol);
	plan_quiesce(work, vol->rid);
}

/* Adds the logs of the layout. Returns false, and a text in out_reason, if there is no room. */
static bool logs_add(struct plan_work *work, Vx__Vol *vol, const struct layout *layout, char *out_reason)
{
	struct allocation *allocation;

	if (plan_layout_place(work->after, layout, vol->len, &allocation, out_reason) != 0) {
		return false;
	}
	vol->region_len = vol->region_len != 0 ? vol->region_len : drl_region_len(vol->len);
	for (size_t i = 0; i < allocation->plex_count; i++) {
		log_begin(work, vol, plan_layout_add_plex(work, vol, 0, &allocation->plex[i]));
	}
	allocation_free(allocation);
	return true;
}

static bool layout_has_disk(const struct layout *layout, const Vx__Dm *dm)
{
	return ARRAY_HAS(layout->disk, layout->disk_count, dm->rid);
}

/* Sets a flag for each disk of the configuration that holds a plex of the volume with that role. */
static void role_disks(const Vx__Config *config, const Vx__Vol *vol, enum plex_role role, bool *out_is_used)
{
	memset(out_is_used, 0, VX_DISKS_MAX * sizeof(*out_is_used));
	for_each_subdisk (sd, config) {
		const Vx__Plex *plex = subdisk_plex(config, sd);

		if (plex != NULL && plex->vol_rid == vol->rid && plex_role(plex) == role) {
			out_is_used[record_index(config, RECORD_DM, sd->dm_rid)] = true;
		}
	}
}

/* A log that is too short for the change maps would cost all mirrors their fast resync. */
static bool maps_have_room(const Vx__Config *config, const Vx__Vol *vol, const struct layout *logs)
{
	struct layout space = { .columns = 1, .mirrors = 1, .across = "", .disk_count = logs->disk_count };
	struct allocation *allocation = NULL;
	char reason[VX_REASON_MAX];

	if (!volume_has_maps(config, vol)) {
		return true;
	}
	memcpy(space.disk, logs->disk, sizeof(space.disk));
	if (plan_layout_place(config, &space, map_log_len(vol->len, vol->region_len, vol->grain_len), &allocation, reason) != 0) {
		return false;
	}
	allocation_free(allocation);
	return true;
}

/* Gives the host a log unless it has one: on a disk that the command allows, or else beside the mirror. */
static void add_host_log(struct plan_work *work, Vx__Vol *vol, const struct layout *named, const char *host,
			 const bool *has_mirror)
{
	const Vx__Config *config = work->after;
	const struct plex_counts plexes = volume_plexes(config, vol);
	struct layout layout = { .columns = 1, .log_min = 1, .log_max = 1, .vol_rid = vol->rid };
	bool has_log[VX_DISKS_MAX];
	char reason[VX_REASON_MAX];

	role_disks(config, vol, PLEX_IS_LOG, has_log);
	for (size_t i = 0; i < config->n_dm; i++) {
		const Vx__Dm *dm = config->dm[i];
		const bool is_usable = !dm->failing && (plan_disk_by_id(work, dm->diskid) != NULL || disk_is_away(config, dm));

		if (strcmp(dm->host, host) != 0) {
			continue;
		}
		if (has_log[i]) {
			return;
		}
		if (layout_has_disk(named, dm) || (has_mirror[i] && is_usable)) {
			layout.disk[layout.disk_count++] = dm->rid;
		}
	}
	if (layout.disk_count == 0 || plexes.data + plexes.moving + plexes.logs >= VX_PLEXES_MAX ||
	    !maps_have_room(config, vol, &layout) || !logs_add(work, vol, &layout, reason)) {
		plan_warn(work, "volume %s has no room for a log on %s%s, so a resync may have to copy all of it",
			  volume_whole(config, vol)->name, host[0] != '\0' ? "host " : "the shared disks", host);
	}
}

/* V49: a mirror gets logs. V192: without one on each host of a mirror, the restart of a host costs a full copy. */
static void add_default_logs(struct plan_work *work, Vx__Vol *vol, const struct layout *named)
{
	const Vx__Config *config = work->after;
	bool has_mirror[VX_DISKS_MAX], is_exported = false;

	role_disks(config, vol, PLEX_IS_MIRROR, has_mirror);
	for (size_t i = 0; i < config->n_dm; i++) {
		is_exported |= has_mirror[i] && config->dm[i]->host[0] != '\0';
	}
	for (size_t i = 0; is_exported && i < config->n_dm; i++) {
		if (has_mirror[i]) {
			add_host_log(work, vol, named, config->dm[i]->host, has_mirror);
		}
	}

	const struct plex_counts plexes = volume_plexes(config, vol);
	const unsigned int count = plan_layout_log_count(config, plexes.data + plexes.moving);
	struct layout logs = { .columns = 1, .log_min = 1, .log_max = count, .vol_rid = vol->rid };
	char reason[VX_REASON_MAX];

	if (!is_exported && plexes.logs == 0 && count > 0 && !plan_add_logs_beside(work, vol, count) &&
	    plan_layout_disks(work, 1, &logs) == 0 && !logs_add(work, vol, &logs, reason)) {
		plan_warn(work, "volume %s has no room for a log, so a resync may have to copy all of it", volume_whole(config, vol)->name);
	}
}

static int add_log_one(struct plan_work *work, Vx__Vol *vol)
{
	struct layout layout = { .columns = 1 };
	size_t mirrors = volume_plexes(work->after, vol).data, logs = volume_plexes(work->after, vol).logs;
	char reason[VX_REASON_MAX];
	int error = plan_check_has_plex(work, vol) ?: plan_layout_disks(work, 1, &layout);

	if (error != 0) {
		return error;
	}
	if (mirrors < 2) {
		return plan_say(work, LOG_UNMIRRORED, vol->name, plan_group_name(work), vol->name);
	}

	const unsigned int usual = plan_layout_log_count(work->after, (unsigned int)mirrors);
	const size_t valid = volume_plexes(work->after, vol).logs_valid;
	const bool has_usual = work->attrs.nlog.text == NULL && work->request->n_operand == 1 && valid >= MAX(usual, LAYOUT_LOGS);

	layout.log_max = layout.log_min = value_or(&work->attrs.nlog, 1);
	if (logs == 0 && work->attrs.nlog.text == NULL && mirrors + LAYOUT_LOGS <= VX_PLEXES_MAX) {
		layout.log_max = usual; /* as for a new volume */
	}
	layout.vol_rid = vol->rid;
	error = attach_check_count(work, vol, layout.log_min);
	if (error != 0 || (!has_usual && logs_add(work, vol, &layout, reason))) {
		return error;
	}
	if (valid < layout.log_min) {
		return plan_say(work, NO_SPACE, plan_group_name(work), size_format_exact(vol->len).text, reason);
	}
	/* A script for VxVM adds the logs that V49 has given the mirror already. */
	plan_warn(work, "volume %s keeps the logs that it has: %s", vol->name, has_usual ? "nlog=1 adds another" : reason);
	return 0;
}

bool plan_add_logs_beside(struct plan_work *work, Vx__Vol *vol, unsigned int count)
{
	const uint64_t grain_len = vol->grain_len ?: map_grain_len(vol->len);
	const uint64_t region_len = MAX(drl_region_len(vol->len), grain_len);
	/* A log is placed as if it had no maps, and may then have to move (V117). */
	const uint64_t len = allocate_align_up(drl_log_len(vol->len, drl_region_len(vol->len))) +
			     allocate_align_up(map_log_len(vol->len, region_len, grain_len));
	struct layout layout = { .columns = 1, .log_min = 1, .log_max = count, .vol_rid = vol->rid,
				 .freed_since_s = plan_layout_freed_since_s(work) };
	bool has_mirror[VX_DISKS_MAX];
	char reason[VX_REASON_MAX];
	size_t extents;
	struct allocate_extent *extent = allocate_free_extents(work->after, &extents);

	role_disks(work->after, vol, PLEX_IS_MIRROR, has_mirror);
	for (size_t i = 0; i < extents; i++) {
		const size_t index = record_index(work->after, RECORD_DM, extent[i].dm_rid);

		if (has_mirror[index] && extent[i].len >= len && !work->after->dm[index]->failing &&
		    plan_disk_by_id(work, work->after->dm[index]->diskid) != NULL) {
			has_mirror[index] = false;
			layout.disk[layout.disk_count++] = extent[i].dm_rid;
		}
	}
	free(extent);
	return layout.disk_count > 0 && logs_add(work, vol, &layout, reason);
}

int plan_volume_add_log(struct plan_work *work)
{
	return plan_each_part_of(work, 0, add_log_one);
}

/* ---- vxplex att ---- */

static int attach_log(struct plan_work *work, Vx__Vol *vol, Vx__Plex *plex)
{
	uint64_t region_len = vol->region_len != 0 ? vol->region_len : drl_region_len(vol->len);

	if (plex->len < drl_log_len(vol->len, region_len)) {
		return plan_say(work, PLEX_SHORT, plex->name, vol->name);
	}
	vol->region_len = region_len;
	plex->attach = work->after->next_rid++; /* D25: it is written anew */
	log_begin(work, vol, plex);
	return 0;
}

static enum full_copy_cause attach_decide(const struct plan_work *work, const Vx__Vol *vol, const Vx__Plex *plex, bool named)
{
	const struct attach_evidence evidence = {
		.has_nofmr = work->flags.no_fast_resync,
		.is_vouched_for = named && work->flags.fast_resync,
		.is_proven = setback_proves(&work->env->setback, plex) ||
			     plex_is_proven(work->after, plex, work->env->heartbeat_of, work->env->heartbeat_ctx),
	};

	return full_copy_decide(work->after, vol, plex, evidence);
}

/* The plex must be dissociated, or a detached plex of the volume. */
static int attach_check_plex(struct plan_work *work, const Vx__Vol *vol, const Vx__Plex *plex)
{
	bool detached = plex->vol_rid == vol->rid && plex->kstate == VX__KSTATE__KS_DETACHED;

	if (plex->vol_rid != 0 && !detached) {
		const Vx__Vol *of = config_vol_rid(work->after, plex->vol_rid);

		return of == vol ? plan_say(work, STATE_INVALID, plex->name,
					    plex->kstate == VX__KSTATE__KS_ENABLED ? "ENABLED: it is attached already" :
										     "DISABLED: it is attached already") :
				   plan_say(work, PLEX_NOT_OF, plex->name, vol->name);
	}
	if (plex->state == VX__PLEX_STATE__PLEX_OFFLINE) { /* V89 */
		return plan_say(work, PLEX_OFFLINE, plex->name, plan_group_name(work), plex->name);
	}
	return detached ? 0 : attach_check_count(work, vol, 1);
}

/* V157: the start of the volume does the copying. */
static int attach_to_stopped(struct plan_work *work, Vx__Vol *vol, Vx__Plex *plex)
{
	int error = attach_check_plex(work, vol, plex);

	if (error != 0) {
		return error;
	}
	if (!plex->is_log) {
		full_copy_apply(plex, attach_decide(work, vol, plex, true));
		return plan_stopped_associate(work, vol, plex);
	}
	if (volume_others(work->after, vol, NULL) == 0) {
		return plan_say(work, ATTACH_NO_SOURCE, vol->name, plex->name, plan_group_name(work));
	}
	plex->vol_rid = vol->rid;
	plan_need_plex(work, plex);
	return attach_log(work, vol, plex);
}

int plan_plex_attach_one(struct plan_work *work, Vx__Vol *vol, Vx__Plex *plex, bool named)
{
	int error = attach_check_plex(work, vol, plex);

	error = error == 0 && plex->vol_rid != 0 ? plan_site_return(work, plex) : error;
	if (error != 0) {
		return error;
	}

	const enum full_copy_cause cause = attach_decide(work, vol, plex, named);

	plex->vol_rid = vol->rid;
	plex_stays(plex);
	if (plex->is_log) {
		return attach_log(work, vol, plex);
	}
	if (plex->len < vol->len) {
		return plan_say(work, PLEX_SHORT, plex->name, vol->name);
	}
	attach_begin(work, vol, plex, PLEX_ATTACH);
	full_copy_apply(plex, cause);
	return plan_pace(work, vol);
}

int plan_plex_attach(struct plan_work *work)
{
	Vx__Vol *vol;
	int error = plan_find_volume(work, work->request->operand[0], &vol);

	if (error != 0) {
		return error;
	}

	const bool is_stopped = volume_only_associates(vol);

	error = is_stopped ? plan_check_flat(work, vol) : plan_attach_possible(work, vol);
	error = error == 0 ? plan_check_twice(work, 1) : error;
	for (size_t i = 1; i < work->request->n_operand && error == 0; i++) {
		Vx__Plex *plex;

		error = plan_find_plex(work, work->request->operand[i], &plex);
		if (error == 0) {
			error = is_stopped ? attach_to_stopped(work, vol, plex) : plan_plex_attach_one(work, vol, plex, true);
		}
		error = error == 0 ? plan_relayout_give_way(work, vol, plex) : error;
	}
	return error;
}

/* ---- vxplex mv, cp ---- */

/* A plex of no volume, which the command fills. */
static int move_find_new(struct plan_work *work, const char *name, Vx__Plex **out_plex)
{
	int error = plan_find_plex(work, name, out_plex);

	if (error == 0 && (*out_plex)->vol_rid != 0) {
		const Vx__Vol *vol = config_vol_rid(work->after, (*out_plex)->vol_rid);

		return plan_say(work, PLEX_IN_USE, name, vol->name);
	}
	if (error == 0 && (*out_plex)->is_log) {
		return plan_say(work, PLEX_IS_LOG, name);
	}
	return error;
}

/* Is somebody moving that plex already? */
static bool move_is_replaced(const Vx__Config *config, const Vx__Plex *plex)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		if (plex_is_attaching(config->plex[i]) && config->plex[i]->replaces == plex->rid) {
			return true;
		}
	}
	return false;
}

int plan_plex_move(struct plan_work *work)
{
	Vx__Plex *plex, *other;
	Vx__Vol *vol;
	int error = plan_find_associated(work, work->request->operand[0], &plex, &vol);

	error = error == 0 ? plan_check_plex_volume(work, plex) : error;
	if (error != 0) {
		return error;
	}
	if (plex->is_log) {
		return plan_say(work, PLEX_IS_LOG, plex->name);
	}
	if (plex_is_attaching(plex) || move_is_replaced(work->after, plex)) {
		return plan_say(work, STATE_INVALID, plex->name,
				plex_is_attaching(plex) ? "being attached" : "being moved");
	}
	error = plan_attach_possible(work, vol);
	error = error == 0 ? move_find_new(work, work->request->operand[1], &other) : error;
	error = error == 0 ? plan_plex_attach_one(work, vol, other, true) : error;
	if (error == 0) {
		other->replaces = plex->rid;
		other->remove_replaced = work->flags.remove;
		error = plan_relayout_give_way(work, vol, other);
	}
	return error;
}

int plan_plex_copy(struct plan_work *work)
{
	Vx__Vol *vol;
	int error = plan_find_volume(work, work->request->operand[0], &vol);

	error = error == 0 ? plan_attach_possible(work, vol) : error;
	error = error == 0 ? plan_check_twice(work, 1) : error;
	for (size_t i = 1; i < work->request->n_operand && error == 0; i++) {
		Vx__Plex *plex;

		error = move_find_new(work, work->request->operand[i], &plex);
		error = error == 0 ? plan_plex_attach_one(work, vol, plex, true) : error;
		if (error == 0) {
			plex->leaves = true;
		}
	}
	return error;
}

int plan_reached(const Vx__Config *config, uint64_t vol_rid, uint64_t sector, const uint64_t *number, size_t count,
		 struct plan **out_plan)
{
	const Vx__Vol *vol = config_vol_rid(config, vol_rid);
	bool changed = false, is_zeroed = false;
	Vx__Config *after;

	if (vol == NULL || vol->kstate != VX__KSTATE__KS_ENABLED) {
		return -VX_E_STALE;
	}
	after = proto_clone(config);
	for (size_t i = 0; i < count; i++) {
		changed |= resume_advance(after, config_vol_rid(after, vol_rid), number[i], sector);
		is_zeroed |= new_space_advance(after, config_vol_rid(after, vol_rid), number[i], sector);
	}
	changed |= is_zeroed;
	if (changed) {
		*out_plan = plan_of_change(config, after);
	}
	if (is_zeroed) { /* V240: the quiesce stops a pass that another node may have begun meanwhile. */
		plan_add_quiesce(*out_plan, vol_rid);
	}
	proto_free(after);
	return changed ? 0 : -VX_E_STALE;
}

/* ---- the end ---- */

void plex_attach_end(Vx__Config *config, Vx__Plex *plex)
{
	Vx__Plex *replaced = config_plex_rid(config, plex->replaces);
	bool leaves = plex->leaves, remove = plex->remove_replaced;

	plex_change(plex, PLEX_ACTIVATE);
	plex->mixture = false;
	plex_stays(plex);
	if (replaced != NULL && replaced->vol_rid == plex->vol_rid) {
		if (plex->relayout_of != 0) { /* V161 */
			plex_rename(config, plex, replaced->name);
		}
		plex_dissociate(config, replaced, plex);
		if (remove) {
			config_plex_remove(config, replaced->rid);
		}
	}
	if (leaves) {
		plex_dissociate(config, plex, NULL);
	}
}

int plan_synced(const Vx__Config *config, uint64_t vol_rid, const uint64_t *attach, size_t count, struct plan **out_plan)
{
	const Vx__Vol *vol = config_vol_rid(config, vol_rid);
	bool changed = false, quiesce = false;
	Vx__Config *after;

	if (vol == NULL) {
		return -VX_E_NOTFOUND;
	}
	if (vol->kstate != VX__KSTATE__KS_ENABLED) {
		return -VX_E_STALE;
	}
	after = proto_clone(config);
	/* V91: the quiesce stops a pass that another node may have begun meanwhile. */
	changed = quiesce = plan_zero_finish(after, config_vol_rid(after, vol_rid), attach, count);
	if (vol->zeroing != 0 && !changed) { /* The report is of an earlier resync. */
		vx__config__free_unpacked(after, NULL);
		return -VX_E_STALE;
	}
	if (vol->state == VX__VOL_STATE__VOL_SYNC) {
		config_vol_rid(after, vol_rid)->state = VX__VOL_STATE__VOL_ACTIVE;
		changed = true;
	}
	for (size_t i = 0; i < count; i++) {
		if (vol->blank != 0 && attach[i] == vol->blank) { /* V116 */
			config_vol_rid(after, vol_rid)->blank = config_vol_rid(after, vol_rid)->blank_from = 0;
			config_vol_rid(after, vol_rid)->blank_since = 0;
			changed = true;
		}
	}
	if (moves_finish(after, vol_rid, attach, count)) {
		changed = quiesce = true;
	}
	for (size_t i = 0; i < after->n_plex; i++) {
		Vx__Plex *plex = after->plex[i];

		for (size_t k = 0; k < count && plex_is_attaching(plex); k++) {
			if (plex->vol_rid == vol_rid && plex->attach == attach[k]) {
				plex_attach_end(after, plex);
				changed = quiesce = true;
			}
		}
	}
	changed |= pace_end(after, config_vol_rid(after, vol_rid));
	if (volume_reclaims(vol)) {
		config_vol_remove(after, vol_rid);
	}
	if (changed) {
		*out_plan = plan_of_change(config, after);
	}
	if (quiesce) {
		plan_add_quiesce(*out_plan, vol_rid);
	}
	vx__config__free_unpacked(after, NULL);
	return changed ? 0 : -VX_E_STALE;
}
