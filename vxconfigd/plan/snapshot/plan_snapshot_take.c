// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Planning for the moment of a snapshot: mirrors leave their origins and become volumes.
 *
 * V84: one plan suspends all origins that a command names, so their snapshots share one point in
 * time.
 */
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/volume/settings.h"
#include "vxconfigd/metadata/volume/sharing.h"
#include "vxconfigd/plan/allocation/plan_layout.h"
#include "vxconfigd/plan/snapshot/plan_link.h"
#include "vxconfigd/plan/snapshot/plan_snapshot.h"
#include "vxconfigd/plan/volume/plan_permissions.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/volume/plan_site.h"
#include "vxconfigd/plan/volume/plan_zero.h"

/* One snapshot, as the command asks for it. */
struct wanted {
	char *origin, *name;
	char *plexes; /* names separated by commas; NULL: any snapshot mirrors */
	unsigned int mirrors;
};

struct chosen {
	Vx__Plex *plex[VX_PLEXES_MAX];
	size_t count;
};

/* ---- the plexes ---- */

static int plex_check_ready(struct plan_work *work, const Vx__Vol *origin, const Vx__Plex *plex)
{
	if (plex_is_attaching(plex)) {
		return plan_say(work, SNAP_NOT_READY, origin->name, plex->name,
				plan_group_name(work), origin->name);
	}
	return plex_serves_reads(plex) ? 0
				       : plan_say(work, SNAP_DETACHED, origin->name, plex->name,
						  plan_group_name(work), origin->name);
}

static int choose_named(struct plan_work *work, const Vx__Vol *origin, char *names,
			struct chosen *chosen)
{
	while (names != NULL) {
		Vx__Plex *plex = NULL;
		int error = plan_find_plex(work, strsep(&names, ","), &plex);

		if (error != 0) {
			return error;
		}
		if (plex->vol_rid != origin->rid || plex->is_log) {
			return plan_say(work, PLEX_NOT_OF, plex->name, origin->name);
		}
		error = ARRAY_HAS(chosen->plex, chosen->count, plex)
				? plan_say(work, TWICE, plex->name)
				: plex_check_ready(work, origin, plex);
		if (error != 0) {
			return error;
		}
		chosen->plex[chosen->count++] = plex;
	}
	return 0;
}

/* A snapshot gets the mirror that it had before, if that is ready. */
static int mirror_rank(const Vx__Plex *plex, const char *name)
{
	if (!plex_serves_reads(plex)) {
		return plex_is_attaching(plex) ? 1 : 0;
	}
	if (plex->snapshot_name[0] == '\0') {
		return 3;
	}
	return strcmp(plex->snapshot_name, name) == 0 ? 4 : 2;
}

static int choose_any(struct plan_work *work, const Vx__Vol *origin, const struct wanted *wanted,
		      struct chosen *chosen)
{
	while (chosen->count < wanted->mirrors) {
		Vx__Plex *best = NULL;

		for_each_plex_of (plex, work->after, origin) {
			if (plex_is_snapshot_mirror(origin, plex) &&
			    !ARRAY_HAS(chosen->plex, chosen->count, plex) &&
			    (best == NULL ||
			     mirror_rank(plex, wanted->name) > mirror_rank(best, wanted->name))) {
				best = plex;
			}
		}
		if (best == NULL) {
			return plan_say(work, SNAP_NO_MIRROR, origin->name, chosen->count,
					(size_t)wanted->mirrors, plan_group_name(work),
					origin->name);
		}

		int error = plex_check_ready(work, origin, best);

		if (error != 0) {
			return error;
		}
		chosen->plex[chosen->count++] = best;
	}
	return 0;
}

/* ---- the new volume ---- */

/* V95: returns a copy of the snapshot's record from before its refresh or restore, or NULL. */
static Vx__Vol *snapshot_take_earlier(Vx__Config *config, const Vx__Vol *origin, const char *name)
{
	Vx__Vol *earlier = NULL;

	for_each_plex_of (plex, config, origin) {
		if (plex_has_returned(plex, origin->rid, name)) {
			if (earlier == NULL && plex->returned->snapshot != NULL) {
				earlier = proto_clone(plex->returned->snapshot);
			}
			plex_forget_return(plex);
		}
	}
	return earlier;
}

/* The plex that the snapshot has preferred may have failed during the refresh. */
static void snapshot_check_preferred(struct plan_work *work, Vx__Vol *vol)
{
	const Vx__Plex *plex = config_plex(work->after, vol->prefer_plex);

	if (vol->prefer_plex[0] != '\0' && (plex == NULL || plex->vol_rid != vol->rid)) {
		plan_warn(work,
			  "snapshot %s no longer has the plex %s, which it has preferred for reads",
			  vol->name, vol->prefer_plex);
		proto_string_set(&vol->prefer_plex, "");
		vol->read_policy = VX__READ_POLICY__READ_SELECT;
	}
}

/* The snapshot gets the settings of its earlier record, if any, and else those of its origin. */
static int snapshot_take_settings(struct plan_work *work, Vx__Vol *vol, const Vx__Vol *origin,
				  const Vx__Vol *earlier)
{
	volume_settings_copy(vol, earlier ?: origin,
			     earlier != NULL ? SETTING_REFRESH : SETTING_SNAPSHOT);
	if (earlier != NULL && earlier->guid[0] != '\0') { /* V205: it is still the same volume. */
		proto_string_set(&vol->guid, earlier->guid);
	}
	if (earlier != NULL && earlier->snapshot_time_s != 0) {
		vol->snapshot_time_s = earlier->snapshot_time_s;
	}
	if (work->attrs.comment.text != NULL) {
		proto_string_set(&vol->comment, work->attrs.comment.text);
	}
	plan_access(work, vol);
	if (earlier == nullptr) {
		sharing_begin(work->after->dg, vol);
	}
	snapshot_check_preferred(work, vol);
	plan_site_check_kept(work, vol);
	vol->sector_bytes = origin->sector_bytes;
	return plan_permissions(work, vol);
}

int plan_snapshot_settings(struct plan_work *work, Vx__Vol *vol, const Vx__Vol *origin)
{
	return snapshot_take_settings(work, vol, origin, NULL);
}

/* The logs lie on the snapshot's own disks where they can, so that it depends on no others. */
static bool snapshot_add_logs(struct plan_work *work, Vx__Vol *vol, const struct chosen *chosen)
{
	char *disk[VX_DISKS_MAX];
	size_t count = 0;

	for_each_disk (dm, work->after) {
		bool used = false;

		for (size_t i = 0; !used && i < chosen->count; i++) {
			used = plex_uses_disk(work->after, chosen->plex[i], dm);
		}
		if (used && plan_disk_by_id(work, dm->diskid) != NULL) {
			disk[count++] = dm->name;
		}
	}
	return plan_snapshot_add_logs(work, vol, chosen->count > 1 ? LAYOUT_LOGS : 1, disk, count);
}

/* V85: an origin without change maps keeps its generation, which other snapshots may need. */
static uint64_t generation_ensure(Vx__Config *config, Vx__Vol *vol)
{
	if (volume_has_maps(config, vol)) {
		return maps_next_generation(config, vol);
	}
	if (vol->since == 0 || vol->since_epoch != config->epoch) {
		vol->since = config->next_rid++;
		vol->since_epoch = config->epoch;
	}
	return vol->since;
}

static void snapshot_track(struct plan_work *work, Vx__Vol *vol, Vx__Vol *origin,
			   const struct chosen *chosen)
{
	if (!snapshot_add_logs(work, vol, chosen)) {
		plan_snapshot_warn_untracked(work, vol, "there is no room for a log");
	} else if (volume_plexes(work->after, origin).logs_enabled == 0) {
		plan_snapshot_warn_untracked(work, origin, "it has no log in use");
	} else {
		vol->origin_since = generation_ensure(work->after, origin);
		vol->snapshot_since = generation_ensure(work->after, vol);
	}
}

static int snapshot_split(struct plan_work *work, Vx__Vol *origin, const char *name,
			  const struct chosen *chosen)
{
	assert(chosen->count > 0);
	if (volume_plexes(work->after, origin).current == chosen->count) {
		return plan_say(work, PLEX_LAST, chosen->plex[chosen->count - 1]->name,
				origin->name);
	}
	if (work->after->n_vol >= VX_VOLUMES_MAX) {
		return plan_say(work, LIMIT, plan_group_name(work), VX_VOLUMES_MAX, "volumes");
	}

	Vx__Vol *earlier = snapshot_take_earlier(work->after, origin, name);
	Vx__Vol *vol = plan_volume_record(work, name);

	vol->len = origin->len;
	vol->state = VX__VOL_STATE__VOL_ACTIVE;
	vol->kstate = VX__KSTATE__KS_ENABLED;
	vol->snapshot_of = origin->rid;
	vol->snapshot_time_s = work->env->now_s;
	for (size_t i = 0; i < chosen->count; i++) {
		Vx__Plex *plex = chosen->plex[i];

		plex_dissociate(work->after, plex, NULL);
		plex->vol_rid = vol->rid;
		plex_change(plex, PLEX_ACTIVATE);
	}
	plan_quiesce(work, origin->rid);

	int error = snapshot_take_settings(work, vol, origin, earlier);

	proto_free(earlier);
	if (error == 0) {
		snapshot_track(work, vol, origin, chosen);
	}
	return error;
}

static int snapshot_take_one(struct plan_work *work, const struct wanted *wanted)
{
	struct chosen chosen = { .count = 0 };
	Vx__Vol *origin = NULL;
	int error = plan_snapshot_find(work, wanted->origin, &origin);

	if (error != 0) {
		return error;
	}
	if (config_vol_rid(work->before, origin->rid) == NULL) {
		return plan_say(work, VOLUME_UNKNOWN, origin->name, plan_group_name(work));
	}
	error = plan_attach_possible(work, origin);
	error = error == 0 ? plan_zero_check_done(work, origin) : error;
	error = error == 0 ? plan_new_name(work, wanted->name) : error;
	if (error == 0) {
		error = wanted->plexes != NULL ? choose_named(work, origin, wanted->plexes, &chosen)
					       : choose_any(work, origin, wanted, &chosen);
	}
	return error == 0 ? snapshot_split(work, origin, wanted->name, &chosen) : error;
}

/* ---- vxassist snapshot ---- */

/* As in VxVM: SNAP-VOLUME, then SNAP2-VOLUME and so on. A long name is cut. */
static void snapshot_default_name(const Vx__Config *config, const char *origin,
				  char out[VX_NAME_MAX + 1])
{
	snprintf(out, VX_NAME_MAX + 1, "SNAP-%.26s", origin);
	for (uint16_t number = 2; config_name_used(config, out); number++) {
		snprintf(out, VX_NAME_MAX + 1, "SNAP%u-%.21s", number, origin);
	}
}

static int snapshot_take_unnamed(struct plan_work *work, char *origin, unsigned int mirrors)
{
	char name[VX_NAME_MAX + 1];
	const struct wanted wanted = { .origin = origin, .name = name, .mirrors = mirrors };

	snapshot_default_name(work->after, origin, name);
	return snapshot_take_one(work, &wanted);
}

static bool volume_has_snapshot_mirror(const Vx__Config *config, const Vx__Vol *vol)
{
	for_each_plex_of (plex, config, vol) {
		if (plex_is_snapshot_mirror(vol, plex)) {
			return true;
		}
	}
	return false;
}

/* -o allvols means every volume that has a snapshot mirror. */
static int snapshot_take_all(struct plan_work *work, unsigned int mirrors)
{
	bool any = false;
	int error = 0;

	for_each_volume (vol, work->before) {
		if (error == 0 && volume_has_snapshot_mirror(work->before, vol)) {
			any = true;
			error = snapshot_take_unnamed(work, vol->name, mirrors);
		}
	}
	return any ? error
		   : plan_say(work, STATE_INVALID, plan_group_name(work),
			      "\"no volume has a snapshot mirror\" (vxassist snapstart adds one)");
}

/* Of two operands, the second is the name of the snapshot unless it is another origin. */
static bool second_is_name(const struct plan_work *work)
{
	const Vx__Vol *second = config_vol(work->after, work->request->operand[1]);

	return second == NULL ||
	       (second->snapshot_of != 0 && !volume_has_snapshot_mirror(work->after, second));
}

int plan_snapshot_take(struct plan_work *work)
{
	const Vx__Request *request = work->request;
	bool all = work->flags.all_volumes;
	unsigned int mirrors = value_or(&work->attrs.nmirror, 1);
	int error = plan_check_twice(work, 0);

	if (error != 0) {
		return error;
	}
	if (all == (request->n_operand > 0)) {
		return plan_say(work, USAGE,
				"usage: vxassist -g GROUP snapshot VOLUME [NAME], or snapshot "
				"VOLUME VOLUME..., or -o allvols snapshot");
	}
	if (all) {
		return snapshot_take_all(work, mirrors);
	}
	if (request->n_operand == 2 && second_is_name(work)) {
		const struct wanted wanted = { .origin = request->operand[0],
					       .name = request->operand[1],
					       .mirrors = mirrors };

		return snapshot_take_one(work, &wanted);
	}
	for (size_t i = 0; error == 0 && i < request->n_operand; i++) {
		error = snapshot_take_unnamed(work, request->operand[i], mirrors);
	}
	return error;
}

/* ---- vxsnap make ---- */

/* Returns where the value of the key belongs, or NULL for an unknown key. */
static char **tuple_field(struct tuple *tuple, const char *key)
{
	const struct {
		const char *keys;
		char **field;
	} fields[] = {
		{ "source", &tuple->source },
		{ "newvol new", &tuple->newvol },
		{ "plex", &tuple->plex },
		{ "nmirror", &tuple->nmirror },
		{ "snapvol snap", &tuple->snapvol },
		{ "cache", &tuple->cache },
		{ "cachesize", &tuple->cachesize },
		{ "autogrow", &tuple->autogrow },
		{ "ncachemirror", &tuple->ncachemirror },
		{ "syncing", &tuple->syncing },
		{ "alloc", &tuple->alloc },
	};

	for (size_t i = 0; i < VX_COUNT_OF(fields); i++) {
		if (text_list_has(fields[i].keys, key)) {
			return fields[i].field;
		}
	}
	return NULL;
}

/* Cuts text into the fields of the tuple. typed is the same text, for messages. */
static int tuple_split(struct plan_work *work, const char *typed, char *text, struct tuple *tuple)
{
	while (text != NULL) {
		char *value = strsep(&text, "/");
		const char *key = strsep(&value, "=");
		char **field = tuple_field(tuple, key);

		if (field == NULL || value == NULL || value[0] == '\0') {
			return plan_say(work, SNAP_TUPLE, typed,
					field == NULL ? "a key is unknown" : "a value is missing");
		}
		if (*field != NULL) {
			return plan_say(work, SNAP_TUPLE, typed, "a key is given twice");
		}
		*field = value;
	}
	return 0;
}

static int tuple_take_mirrors(struct plan_work *work, const struct tuple *tuple)
{
	const char *typed = tuple->typed;

	if (tuple->source == NULL || tuple->newvol == NULL) {
		return plan_say(work, SNAP_TUPLE, typed, "source= or newvol= is missing");
	}
	if (tuple->plex != NULL && tuple->nmirror != NULL) {
		return plan_say(work, SNAP_TUPLE, typed, "plex= and nmirror= exclude each other");
	}
	const char *digits = tuple->nmirror ?: "1";
	unsigned long mirrors = strtoul(digits, NULL, 10);

	if (digits[strspn(digits, "0123456789")] != '\0' || mirrors < 1 ||
	    mirrors >= VX_PLEXES_MAX) {
		return plan_say(work, SNAP_TUPLE, typed, "nmirror= is no possible number");
	}
	const struct wanted wanted = { .origin = tuple->source,
				       .name = tuple->newvol,
				       .plexes = tuple->plex,
				       .mirrors = (unsigned int)mirrors };

	return snapshot_take_one(work, &wanted);
}

static bool tuple_is_instant(const struct tuple *tuple)
{
	return tuple->snapvol != NULL || tuple->cache != NULL || tuple->cachesize != NULL ||
	       tuple->autogrow != NULL || tuple->ncachemirror != NULL || tuple->syncing != NULL ||
	       tuple->alloc != NULL;
}

int plan_snapshot_make(struct plan_work *work)
{
	int error = 0;

	for (size_t i = 0; error == 0 && i < work->request->n_operand; i++) {
		char *text = proto_string(work->request->operand[i]);
		struct tuple tuple = { .typed = work->request->operand[i] };

		error = tuple_split(work, tuple.typed, text, &tuple);
		if (error == 0) {
			error = tuple_is_instant(&tuple) ? plan_instant_make(work, &tuple)
							 : tuple_take_mirrors(work, &tuple);
		}
		free(text);
	}
	return error;
}
