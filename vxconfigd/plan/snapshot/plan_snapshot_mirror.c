// SPDX-License-Identifier: GPL-2.0-or-later
/* Planning for what an origin needs before a snapshot: a log, and snapshot mirrors. */
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/format/drl_size.h"
#include "base/size.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/plan/allocation/plan_layout.h"
#include "vxconfigd/plan/snapshot/plan_link.h"
#include "vxconfigd/plan/snapshot/plan_snapshot.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/volume/plan_stopped.h"

int plan_snapshot_find(struct plan_work *work, const char *name, Vx__Vol **out_vol)
{
	int error = plan_find_volume(work, name, out_vol);

	if (error != 0) {
		return error;
	}
	if (volume_is_cached(*out_vol)) {
		return plan_check_unlinked(work, *out_vol);
	}
	if ((*out_vol)->store != NULL) {
		return plan_say(work, INSTANT_UNFIT, name, "the origin of a snapshot",
				"it is a cache or map volume");
	}
	return volume_is_flat(*out_vol) ? 0 : plan_say(work, SNAP_LAYERED, name);
}

void plan_snapshot_warn_untracked(struct plan_work *work, const Vx__Vol *vol, const char *why)
{
	plan_warn(work, "volume %s: %s, so a snapback will copy all of it", vol->name, why);
}

/* ---- disks ---- */

/* A copy of the request with the operands VOLUME [DISK ...], as the allocator expects them. */
struct placement {
	Vx__Request request;
	char *alloc; /* the value of alloc=, cut into names */
};

static void placement_init(struct placement *placement, const struct plan_work *work,
			   const Vx__Vol *vol, char **disk, size_t disk_count)
{
	Vx__Request *request = &placement->request;

	*placement = (struct placement){ .request = *work->request };
	request->operand = NULL;
	request->n_operand = 0;
	PROTO_ADD(request->operand, request->n_operand, vol->name);
	for (size_t i = 0; i < disk_count; i++) {
		PROTO_ADD(request->operand, request->n_operand, disk[i]);
	}
}

/* The disks are the operands after the volume, and those of alloc=DISK,DISK. */
static void placement_read(struct placement *placement, const struct plan_work *work,
			   const Vx__Vol *vol)
{
	const char *alloc = work->attrs.alloc.text;

	placement_init(placement, work, vol, work->request->operand + 1,
		       work->request->n_operand - 1);
	placement->alloc = alloc != NULL ? proto_string(alloc) : NULL;
	for (char *rest = placement->alloc; rest != NULL;) {
		char *name = strsep(&rest, ",");

		PROTO_ADD(placement->request.operand, placement->request.n_operand, name);
	}
}

static void placement_free(struct placement *placement)
{
	free(placement->request.operand);
	free(placement->alloc);
}

static int placement_disks(struct plan_work *work, const struct placement *placement,
			   struct layout *layout)
{
	const Vx__Request *original = work->request;

	work->request = &placement->request;

	int error = plan_layout_disks(work, 1, layout);

	work->request = original;
	return error;
}

/* ---- logs ---- */

static size_t volume_plex_room(const Vx__Config *config, const Vx__Vol *vol)
{
	return VX_PLEXES_MAX - volume_plexes(config, vol).data - volume_plexes(config, vol).logs;
}

/* Returns 0, -VX_E_NOSPACE with a text in out_reason, or the error of a message. */
static int logs_place(struct plan_work *work, Vx__Vol *vol, const struct placement *placement,
		      unsigned int min, unsigned int max, char *out_reason)
{
	size_t room = volume_plex_room(work->after, vol);
	struct layout layout = {
		.columns = 1, .vol_rid = vol->rid, .log_min = min, .is_snapshot = true
	};
	struct allocation *allocation = NULL;
	int error = placement_disks(work, placement, &layout);

	if (error != 0) {
		return error;
	}
	if (room < min) {
		return vx_fail(out_reason, -VX_E_NOSPACE, "the volume has %d plexes",
			       VX_PLEXES_MAX);
	}
	layout.log_max = max < room ? max : (unsigned int)room;
	if (plan_layout_place(work->after, &layout, vol->len, &allocation, out_reason) != 0) {
		return -VX_E_NOSPACE;
	}
	vol->region_len = drl_region_len(vol->len);
	for (size_t i = 0; i < allocation->plex_count; i++) {
		Vx__Plex *log = plan_layout_add_plex(work, vol, 0, &allocation->plex[i]);

		plex_change(log, volume_is_started(vol) ? PLEX_START_LOG : PLEX_PREPARE_LOG);
		log->snapshot = true;
	}
	allocation_free(allocation);
	plan_add_log(work->plan, vol->rid, false);
	plan_quiesce(work, vol->rid);
	return 0;
}

bool plan_snapshot_add_logs(struct plan_work *work, Vx__Vol *vol, unsigned int count, char **disk,
			    size_t disk_count)
{
	char reason[VX_REASON_MAX];
	struct placement placement;

	placement_init(&placement, work, vol, disk, disk_count);

	bool placed = logs_place(work, vol, &placement, 1, count, reason) == 0;

	placement_free(&placement);
	if (!placed && disk_count > 0) {
		placement_init(&placement, work, vol, NULL, 0);
		placed = logs_place(work, vol, &placement, 1, count, reason) == 0;
		placement_free(&placement);
	}
	return placed;
}

static void plex_discard(struct plan_work *work, const Vx__Vol *vol, Vx__Plex *plex)
{
	plex_dissociate(work->after, plex, NULL);
	config_plex_remove(work->after, plex->rid);
	plan_quiesce(work, vol->rid);
}

void plan_snapshot_remove_logs(struct plan_work *work, Vx__Vol *vol)
{
	for (size_t i = work->after->n_plex; i > 0; i--) {
		Vx__Plex *plex = work->after->plex[i - 1];

		if (plex->vol_rid == vol->rid && plex->is_log && plex->snapshot) {
			plex_discard(work, vol, plex);
		}
	}
}

int plan_snapshot_prepare(struct plan_work *work)
{
	unsigned int count = value_or(&work->attrs.ndcomirs, 0);
	Vx__Vol *vol = config_vol(work->after, work->request->operand[0]);

	if (vol != NULL && vol->layered) {
		return 0; /* Its instant snapshots need no log. */
	}
	int error = plan_snapshot_find(work, work->request->operand[0], &vol)
			    ?: plan_check_has_plex(work, vol);

	if (error == 0 && !value_or(&work->attrs.drl, true)) {
		error = plan_attr_bad(work, &work->attrs.drl,
				      "the FastResync map is a part of the log");
	}
	if (error != 0 || volume_plexes(work->after, vol).logs > 0) {
		return error;
	}

	char reason[VX_REASON_MAX];
	struct placement placement;

	placement_read(&placement, work, vol);
	error = logs_place(work, vol, &placement, count != 0 ? count : 1,
			   count != 0 ? count : LAYOUT_LOGS, reason);
	placement_free(&placement);
	if (error == -VX_E_NOSPACE) {
		return plan_say(
			work, NO_SPACE, plan_group_name(work),
			size_format_exact(drl_log_len(vol->len, drl_region_len(vol->len))).text,
			reason);
	}
	return error;
}

/* ---- mirrors ---- */

/* A snapshot mirror adds no lasting redundancy, so it needs no failure domain of its own. */
static int mirrors_add(struct plan_work *work, Vx__Vol *vol, const struct placement *placement)
{
	const Vx__Request *original = work->request;
	uint64_t first_rid = work->after->next_rid;

	work->request = &placement->request;

	int error = plan_add_snapshot_mirrors(work, vol);

	work->request = original;
	for_each_plex (plex, work->after) {
		plex->snapshot |= plex->rid >= first_rid;
	}
	return error;
}

int plan_snapshot_add_mirror(struct plan_work *work)
{
	struct placement placement;
	Vx__Vol *vol = NULL;
	int error = plan_snapshot_find(work, work->request->operand[0], &vol);

	if (error != 0) {
		return error;
	}
	placement_read(&placement, work, vol);
	error = mirrors_add(work, vol, &placement);
	if (error == 0 && volume_plexes(work->after, vol).logs == 0 &&
	    !plan_snapshot_add_logs(work, vol, LAYOUT_LOGS, NULL, 0)) {
		plan_snapshot_warn_untracked(work, vol, "there is no room for a log");
	}
	placement_free(&placement);
	return error == 0 ? plan_pace(work, vol) : error;
}

/* Prefers a mirror that is not up to date, and then the youngest. Returns NULL if there is none. */
static Vx__Plex *mirror_choose(Vx__Config *config, const Vx__Vol *vol)
{
	Vx__Plex *best = NULL;

	for_each_plex_of (plex, config, vol) {
		if (plex_is_snapshot_mirror(vol, plex) &&
		    (best == NULL || plex_is_current(vol, best) || !plex_is_current(vol, plex))) {
			best = plex;
		}
	}
	return best;
}

static int mirror_remove(struct plan_work *work, const Vx__Vol *vol, Vx__Plex *plex)
{
	if (volume_others(work->after, vol, plex) == 0) {
		return plan_say(work, PLEX_LAST, plex->name, vol->name);
	}
	plex_discard(work, vol, plex);
	return 0;
}

int plan_snapshot_remove_mirror(struct plan_work *work)
{
	const char *name = work->attrs.plex.text;
	Vx__Plex *plex = NULL;
	Vx__Vol *vol = NULL;
	int error = plan_snapshot_find(work, work->request->operand[0], &vol);

	if (error == 0 && name != NULL) {
		error = plan_find_plex(work, name, &plex);
	}
	if (error != 0) {
		return error;
	}
	if (plex != NULL && !plex_is_snapshot_mirror(vol, plex)) {
		return plan_attr_bad(work, &work->attrs.plex,
				     "is no snapshot mirror of this volume");
	}
	plex = plex ?: mirror_choose(work->after, vol);
	if (plex == NULL) {
		return plan_say(work, PLEX_FEW, vol->name, "snapshot mirrors", "");
	}
	error = mirror_remove(work, vol, plex);
	/* vxsnap leaves the logs to its verb unprepare. */
	if (error == 0 && request_is(work->request, VERB_vxassist_snapabort) &&
	    volume_plexes(work->after, vol).data == 1 && vol->snapshot_of == 0 &&
	    snapshot_first(work->after, vol) == NULL) {
		plan_snapshot_remove_logs(work, vol);
	}
	return error;
}

int plan_snapshot_unprepare(struct plan_work *work)
{
	Vx__Vol *vol = NULL;
	int error = plan_snapshot_find(work, work->request->operand[0], &vol);

	if (error != 0) {
		return error;
	}

	bool force = work->flags.force;
	Vx__Vol *snapshot = snapshot_first(work->after, vol);
	Vx__Plex *plex = mirror_choose(work->after, vol);
	const Vx__Vol *linked = vol->link != NULL ? vol : link_next_user(work->after, vol, NULL);

	if (linked != NULL) {
		return plan_say(work, SNAP_EXIST, vol->name, "instant snapshot", linked->name,
				"remove that, or wait until it is filled");
	}
	if (!force && (snapshot != NULL || vol->snapshot_of != 0)) {
		return plan_say(work, SNAP_EXIST, vol->name, "snapshot", (snapshot ?: vol)->name,
				"-f makes the snapshot an ordinary volume");
	}
	if (!force && plex != NULL) {
		return plan_say(work, SNAP_EXIST, vol->name, "snapshot mirror", plex->name,
				"-f removes the snapshot mirror");
	}
	snapshot_dissociate(vol);
	while ((snapshot = snapshot_first(work->after, vol)) != NULL) {
		snapshot_dissociate(snapshot);
	}
	while (error == 0 && (plex = mirror_choose(work->after, vol)) != NULL) {
		error = mirror_remove(work, vol, plex);
	}
	plan_snapshot_remove_logs(work, vol);
	return error;
}
