// SPDX-License-Identifier: GPL-2.0-or-later
/* Planning for vxvol init and vxedit rm. */
#include "vxconfigd/plan/volume/plan_build.h"

#include <string.h>

#include "vxconfigd/metadata/recreate.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/metadata/volume/sharing.h"
#include "vxconfigd/metadata/volume/undecided.h"
#include "vxconfigd/plan/volume/plan_stopped.h"
#include "vxconfigd/plan/volume/plan_zero.h"

#define INIT_USAGE \
	"usage: vxvol -g GROUP init clean VOLUME [PLEX], vxvol -g GROUP init active|zero VOLUME"

/* V100: gives the plexes of an undecided volume the states that the backup shows. */
static int init_trust_backup(struct plan_work *work, Vx__Vol *vol)
{
	if (!volume_is_undecided(work->after, vol)) {
		return 0;
	}
	for_each_plex_of (plex, work->after, vol) {
		if (!plex_is_candidate(vol, plex)) {
			continue;
		}
		if (plex_awaits_comparison(plex)) {
			plex_change(plex, PLEX_MARK_CLEAN);
		}
		plex->undecided = false;
	}
	return 0;
}

/* The utility has found all plexes in sync with this one. An earlier choice takes precedence. */
static int init_equal(struct plan_work *work, Vx__Vol *vol, const Vx__Plex *source)
{
	if (!volume_is_undecided(work->after, vol)) {
		return 0;
	}
	return plex_awaits_comparison(source) ? init_trust_backup(work, vol)
					      : plan_check_decided(work, work->after, vol);
}

static int init_choose_source(struct plan_work *work, Vx__Vol *vol, const char *name)
{
	Vx__Config *config = work->after;
	Vx__Plex *source;
	int error = plan_check_flat(work, vol) ?: plan_find_plex(work, name, &source);

	if (error != 0) {
		return error;
	}
	if (plex_is_offline(source)) {
		return plan_say(work, PLEX_OFFLINE, name, plan_group_name(work), name);
	}
	if (source->vol_rid != vol->rid || source->is_log) {
		return plan_say(work, PLEX_NOT_OF, source->name, vol->name);
	}
	if (work->flags.equal) {
		return init_equal(work, vol, source);
	}
	init_trust_backup(work, vol);
	for_each_plex_of (plex, config, vol) {
		if (plex != source && plex_is_current(vol, plex)) {
			recreate_as_stale(config, plex);
		}
	}
	plex_change(source, PLEX_MARK_CLEAN);
	source->attach = config->next_rid++; /* D25: it counts as filled now */
	return 0;
}

static int init_clean(struct plan_work *work, Vx__Vol *vol)
{
	if (work->request->n_operand == 3) {
		return init_choose_source(work, vol, work->request->operand[2]);
	}
	if (volume_plexes(work->after, vol).data > 1) {
		return plan_say(work, BUILD_REFUSED, vol->name,
				"has several plexes: name the one that holds the data");
	}
	for_each_plex_of (plex, work->after, vol) {
		if (!plex->is_log) {
			return init_choose_source(work, vol, plex->name);
		}
	}
	return plan_check_has_plex(work, vol);
}

static int init_check_empty(struct plan_work *work, Vx__Vol *vol)
{
	if (volume_is_empty(vol)) {
		return 0;
	}
	return plan_say(work, BUILD_REFUSED, vol->name,
			"only an EMPTY volume can be zeroed, because another one may hold data "
			"(vxassist make with init=zero makes a new volume)");
}

/* V91: the volume starts without devices, so no application can write before the zeroing ends. */
static int init_zero(struct plan_work *work, const char *name)
{
	Vx__Vol *vol = NULL;
	int error = plan_find_whole(work, name, &vol);

	error = error == 0 ? init_check_empty(work, vol) : error;
	error = error == 0 ? plan_each_part(work, vol, init_check_empty) : error;
	error = error == 0 ? plan_each_part(work, vol, init_trust_backup) : error;
	error = error == 0 ? plan_start_check(work, vol) : error;
	error = error == 0 ? plan_start_one(work, vol) : error;
	return error == 0 ? plan_zero_begin(work, vol) : error;
}

/* V244: the undecided space stays as it is. The start may have to wait for the choice of a plex. */
static int init_accept(struct plan_work *work, Vx__Vol *vol)
{
	for_each_part (part, work->after, vol) {
		part->undecided_len = 0;
	}
	return volume_is_startable(work->after, vol) ? plan_start_one(work, vol) : 0;
}

/* V83: unlike in VxVM, "init active" does not declare the mirrors to be in sync. */
int plan_build_init(struct plan_work *work)
{
	const Vx__Request *request = work->request;
	bool clean = strcmp(request->operand[0], "clean") == 0;
	Vx__Vol *vol;
	int error;

	if (strcmp(request->operand[0], "zero") == 0 && request->n_operand == 2) {
		return init_zero(work, request->operand[1]);
	}
	if (strcmp(request->operand[0], "enable") == 0) {
		return plan_say(
			work, BUILD_REFUSED, request->operand[0],
			"vxha does not have this kind of init; vxvol init active starts the "
			"volume, and its device can then be written");
	}
	if (!clean && (strcmp(request->operand[0], "active") != 0 || request->n_operand > 2)) {
		return plan_say(work, USAGE, INIT_USAGE);
	}
	error = plan_find_volume(work, request->operand[1], &vol);
	if (error != 0) {
		return error;
	}
	if (!clean && (volume_lacks(work->after, vol) & LACKS_DECISION) != 0) {
		return init_accept(work, vol);
	}
	if (!volume_is_empty(vol) && (clean || volume_is_started(vol))) {
		return plan_say(work, BUILD_REFUSED, vol->name,
				"only an EMPTY volume can be initialized (vxmend fix clean chooses "
				"a plex of another one)");
	}
	return clean ? init_clean(work, vol) : plan_start_check(work, vol) ?: plan_start_one(work, vol);
}

/* ---- vxedit rm ---- */

static int remove_volume(struct plan_work *work, const Vx__Vol *vol, char *name)
{
	const Vx__Request *original = work->request;
	const struct plex_counts plexes = volume_plexes(work->after, vol);
	const char *group = plan_group_name(work);
	char *operand[] = { "volume", name };
	Vx__Request request = *original;
	int error;

	if (!work->flags.recursive && plexes.data + plexes.logs > 0) {
		return plan_say(work, RECORD_HAS_PARTS, name, "plexes", group, name);
	}
	if (volume_is_started(vol) && !work->flags.force &&
	    (vol->store == NULL || !vol->store->is_stopped)) {
		return plan_say(work, VOLUME_STOP_FIRST, name, group, name);
	}
	request.operand = operand;
	request.n_operand = VX_COUNT_OF(operand);
	work->request = &request;
	error = plan_volume_remove(work);
	work->request = original;
	return error;
}

static int remove_plex(struct plan_work *work, const Vx__Plex *plex)
{
	Vx__Config *config = work->after;

	if (plex->vol_rid != 0) {
		return plan_say(work, RECORD_ASSOCIATED, plex->name, "volume",
				plex_volume(config, plex)->name, "vxplex -o rm dis removes it");
	}
	for_each_subdisk_of (sd, config, plex) {
		if (!work->flags.recursive) {
			return plan_say(work, RECORD_HAS_PARTS, plex->name, "subdisks",
					plan_group_name(work), plex->name);
		}
	}
	config_plex_remove(config, plex->rid);
	return 0;
}

/* As in VxVM, -r removes the cache volume too. */
static int remove_cache(struct plan_work *work, Vx__Vol *vol)
{
	const Vx__Vol *user = link_next_user(work->after, vol, NULL);

	if (user != NULL) {
		return plan_say(work, CACHE_IN_USE, vol->store->cache, user->name,
				plan_group_name(work), user->name);
	}
	if (work->flags.recursive) {
		return remove_volume(work, vol, config_vol_rid(work->before, vol->rid)->name);
	}
	proto_free(vol->store);
	vol->store = NULL;
	sharing_begin(work->after->dg, vol);
	plan_quiesce(work, vol->rid);
	return 0;
}

static int remove_record(struct plan_work *work, char *name)
{
	const Vx__Sd *sd = config_sd(work->after, name);

	if (config_vol(work->after, name) != NULL) {
		return remove_volume(work, config_vol(work->after, name), name);
	}
	if (config_cache(work->after, name) != NULL) {
		return remove_cache(work, config_cache(work->after, name));
	}
	if (config_plex(work->after, name) != NULL) {
		return remove_plex(work, config_plex(work->after, name));
	}
	if (config_dm(work->after, name) != NULL) {
		return plan_say(work, BUILD_REFUSED, name, "is a disk (vxdg rmdisk removes it)");
	}
	if (sd == NULL) {
		return plan_say(work, RECORD_UNKNOWN_IN, name, plan_group_name(work));
	}
	if (sd->plex_rid != 0) {
		return plan_say(work, RECORD_ASSOCIATED, name, "plex",
				subdisk_plex(work->after, sd)->name, "vxsd -o rm dis removes it");
	}
	config_remove(work->after, sd->rid);
	return 0;
}

int plan_build_remove(struct plan_work *work)
{
	int error = plan_check_twice(work, 0);

	for (size_t i = 0; i < work->request->n_operand && error == 0; i++) {
		error = remove_record(work, work->request->operand[i]);
	}
	return error;
}
