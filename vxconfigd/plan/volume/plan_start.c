// SPDX-License-Identifier: GPL-2.0-or-later
/* Planning for the state of volumes: vxvol start, stop, rdpol. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/metadata/handover.h"
#include "vxconfigd/metadata/volume/undecided.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/volume/plan_stopped.h"
#include "vxconfigd/plan/volume/plan_zero.h"
#include "vxconfigd/plan/work/plan_work.h"

/*
 *   state of a volume (DISABLED)      start, mirrored      start, one complete plex
 *   EMPTY                             SYNC                 ACTIVE
 *   CLEAN                             ACTIVE               ACTIVE
 *   ACTIVE (was not stopped)          SYNC                 ACTIVE
 *   SYNC, NEEDSYNC                    SYNC                 ACTIVE
 */
int plan_start_one(struct plan_work *work, Vx__Vol *vol)
{
	Vx__Config *config = work->after;
	size_t complete = 0;
	int error = vol->layered ? plan_each_part(work, vol, plan_start_one) : 0;

	if (error != 0 || vol->kstate == VX__KSTATE__KS_ENABLED) { /* a subvolume may have run on */
		return error;
	}
	for (size_t i = 0; i < config->n_plex; i++) {
		Vx__Plex *plex = config->plex[i];

		if (plex->vol_rid != vol->rid) {
			continue;
		}
		if (plex_is_current(vol, plex)) {
			plex_change(plex, PLEX_ACTIVATE);
			complete++;
		} else if (plex->state == VX__PLEX_STATE__PLEX_LOG) {
			plex_change(plex, PLEX_RESUME);
			/* Nobody looked at the marks in it since the volume was in use. The log of an
			 * EMPTY volume may hold anything, so it is written anew, all dirty (V83). */
			plan_add_log(work->plan, vol->rid, vol->state != VX__VOL_STATE__VOL_EMPTY);
			work->plan->format_dirty |= vol->state == VX__VOL_STATE__VOL_EMPTY;
		} else if (plex_is_unfinished(plex)) {
			plex_attach(config, plex, PLEX_RESUME);
		}
	}
	vol->kstate = VX__KSTATE__KS_ENABLED;
	vol->state = complete > 1 && vol->state != VX__VOL_STATE__VOL_CLEAN
			     ? VX__VOL_STATE__VOL_SYNC
			     : VX__VOL_STATE__VOL_ACTIVE;
	if (vol->zeroing != 0 && !vol->layered) { /* V91: also with one plex */
		vol->state = VX__VOL_STATE__VOL_SYNC;
	}
	return plan_pace(work, vol);
}

/* CLEAN only if the vxiods say, when it is quiet, that its plexes are equal; else NEEDSYNC (V35). */
static void volume_stop(Vx__Config *config, Vx__Vol *vol, bool clean)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		Vx__Plex *plex = config->plex[i];

		if (plex->vol_rid != vol->rid || plex->kstate != VX__KSTATE__KS_ENABLED) {
			continue;
		}
		plex_change(plex, plex_serves_reads(plex) ? PLEX_MARK_CLEAN : PLEX_DISABLE);
	}
	pace_clear(vol);
	verify_clear(vol);
	vol->kstate = VX__KSTATE__KS_DISABLED;
	vol->state = clean && vol->state == VX__VOL_STATE__VOL_ACTIVE ? VX__VOL_STATE__VOL_CLEAN :
								       VX__VOL_STATE__VOL_NEEDSYNC;
}

int plan_check_decided(struct plan_work *work, const Vx__Config *config, const Vx__Vol *vol)
{
	const char *group = plan_group_name(work);
	char names[UNDECIDED_NAMES_SIZE];
	int error = 0;

	for (size_t i = 0; i < config->n_vol; i++) {
		const Vx__Vol *part = config->vol[i];

		if (part_is_undecided(config, vol, part)) {
			error = plan_say(work, VOLUME_UNDECIDED, part->name, undecided_names(config, part, names), group,
					 part->name, group, group);
		}
	}
	return error;
}

int plan_start_check(struct plan_work *work, const Vx__Vol *vol)
{
	if (volume_is_startable(work->after, vol)) {
		return 0;
	}
	if (volume_is_plexless(work->after, vol)) {
		return plan_check_has_plex(work, vol);
	}
	if (!volume_is_undecided(work->after, vol) && plan_zero_check_decided(work, vol) != 0) {
		return -VX_E_INVAL;
	}
	(void)plan_check_decided(work, work->after, vol); /* startall goes by the last message */
	return volume_is_startable(work->before, vol) ? plan_say(work, VOLUME_SET_BACK, vol->name, plan_group_name(work)) :
							plan_say(work, VOLUME_NO_PLEX, vol->name);
}

/* VxVM's start attaches stale plexes, so a script may count on that. Here a detach holds (V77). */
static void start_warn_stale(struct plan_work *work, const Vx__Vol *vol)
{
	for (size_t i = 0; i < work->after->n_plex; i++) {
		const Vx__Plex *plex = work->after->plex[i];
		const Vx__Vol *part = plex->state == VX__PLEX_STATE__PLEX_STALE && !plex_is_unfinished(plex) ?
					      config_vol_rid(work->after, plex->vol_rid) :
					      NULL;

		if (part != NULL && (part == vol || part->upper_rid == vol->rid)) {
			plan_warn(work, "plex %s is stale and stays detached (vxrecover -g %s %s)", plex->name,
				  plan_group_name(work), vol->name);
		}
	}
}

static int start_one(struct plan_work *work, Vx__Vol *vol)
{
	int error = plan_start_check(work, vol);

	if (error != 0) {
		return error;
	}
	handover_start(work->after, vol, plan_disk_is_seen, work);
	start_warn_stale(work, vol);
	return plan_start_one(work, vol);
}

int plan_stop_one(struct plan_work *work, Vx__Vol *vol)
{
	if (vol->kstate != VX__KSTATE__KS_DISABLED) {
		plan_quiesce(work, vol->rid);
		volume_stop(work->after, vol, !work->flags.force);
	}
	return vol->layered ? plan_each_part(work, vol, plan_stop_one) : 0;
}

int plan_volume_start(struct plan_work *work)
{
	int error = plan_check_twice(work, 0);

	for (size_t i = 0; i < work->request->n_operand && error == 0; i++) {
		Vx__Vol *vol;

		error = plan_find_volume(work, work->request->operand[i], &vol);

		if (error == 0 && vol->kstate == VX__KSTATE__KS_ENABLED) {
			error = plan_say(work, VOLUME_STARTED, vol->name);
		}
		error = error == 0 ? start_one(work, vol) : error;
	}
	return error;
}

int plan_volume_stop(struct plan_work *work)
{
	int error = plan_check_twice(work, 0);

	for (size_t i = 0; i < work->request->n_operand && error == 0; i++) {
		Vx__Vol *vol;

		error = plan_find_whole(work, work->request->operand[i], &vol);

		if (error == 0 && vol->kstate == VX__KSTATE__KS_DISABLED) {
			error = plan_say(work, VOLUME_NOT_STARTED, vol->name);
		}
		error = error == 0 ? plan_stop_one(work, vol) : error;
	}
	return error;
}

/* What stands in the way is told for every volume; then nothing is started at all. */
int plan_volume_start_all(struct plan_work *work)
{
	int result = 0;

	for (size_t i = 0; i < work->after->n_vol; i++) {
		Vx__Vol *vol = work->after->vol[i];
		bool is_meant = vol->kstate != VX__KSTATE__KS_ENABLED && !volume_is_plexless(work->after, vol); /* V156 */
		int error = is_meant ? start_one(work, vol) : 0;

		result = error != 0 ? error : result;
	}
	return result;
}

int plan_volume_stop_all(struct plan_work *work)
{
	for (size_t i = 0; i < work->after->n_vol; i++) {
		(void)plan_stop_one(work, work->after->vol[i]);
	}
	return 0;
}

static int read_policy_set(struct plan_work *work, Vx__Vol *vol)
{
	bool round = strcmp(work->request->operand[0], "round") == 0;

	vol->read_policy = round ? VX__READ_POLICY__READ_ROUND : VX__READ_POLICY__READ_SELECT;
	if (strcmp(work->request->operand[0], "siteread") == 0) {
		vol->read_policy = VX__READ_POLICY__READ_SITEREAD;
	}
	proto_string_set(&vol->prefer_plex, "");
	return vol->layered ? plan_each_part(work, vol, read_policy_set) : 0;
}

int plan_volume_read_policy(struct plan_work *work)
{
	const Vx__Request *request = work->request;
	const char *policy = request->operand[0];
	bool prefer = strcmp(policy, "prefer") == 0, round = strcmp(policy, "round") == 0;
	Vx__Plex *plex = NULL;
	Vx__Vol *vol;
	int error;

	if (!prefer && !round && strcmp(policy, "select") != 0 && strcmp(policy, "siteread") != 0) {
		return plan_say(work, POLICY_UNKNOWN, policy);
	}
	if (request->n_operand != (prefer ? 3 : 2)) {
		return plan_say(
			work, USAGE,
			prefer ? "rdpol prefer: usage: vxvol -g GROUP rdpol prefer VOLUME PLEX"
			       : "rdpol: a plex is named only with prefer: usage: vxvol -g "
				 "GROUP rdpol round|select VOLUME");
	}
	error = plan_find_volume(work, request->operand[1], &vol);
	if (error == 0 && !prefer) {
		return read_policy_set(work, vol);
	}
	error = error == 0 ? plan_check_flat(work, vol) : error;
	error = error == 0 ? plan_find_plex(work, request->operand[2], &plex) : error;
	if (error != 0) {
		return error;
	}
	if (plex->vol_rid != vol->rid || plex->is_log) {
		return plan_say(work, PLEX_NOT_OF, plex->name, vol->name);
	}
	if (plex->moves_for != 0) {
		return plan_say(work, MOVE_PLEX, plex->name, vol->name);
	}
	vol->read_policy = VX__READ_POLICY__READ_PREFER;
	proto_string_set(&vol->prefer_plex, plex->name);
	return 0;
}
