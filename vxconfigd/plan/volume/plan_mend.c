/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Planning for vxmend. An offline plex is a detached plex that nothing attaches (V89). */
#include "vxconfigd/plan/volume/plan_mend.h"

#include <string.h>

#include "vxconfigd/metadata/volume/full_copy.h"
#include "vxconfigd/plan/volume/plan_plex.h"

int plan_check_plex_volume(struct plan_work *work, const Vx__Plex *plex)
{
	const char *name = work->flags.volume;
	const Vx__Vol *vol = name != NULL ? config_vol(work->after, name) : NULL;

	if (name != NULL && (vol == NULL || vol->rid != plex->vol_rid)) {
		return plan_say(work, PLEX_OTHER_VOLUME, plex->name, name);
	}
	return 0;
}

static int mend_find(struct plan_work *work, const char *name, Vx__Plex **out_plex,
		     Vx__Vol **out_vol)
{
	int error = plan_find_associated(work, name, out_plex, out_vol);

	if (error != 0) {
		return error;
	}
	if ((*out_plex)->moves_for != 0) {
		return plan_say(work, MOVE_PLEX, name, (*out_vol)->name);
	}
	return plan_check_flat(work, *out_vol);
}

/* Only a stopped volume may lose its last up-to-date plex, and with other plexes only by -f. */
static int mend_detach(struct plan_work *work, Vx__Vol *vol, Vx__Plex *plex, enum plex_event event)
{
	bool last = plex_is_current(vol, plex) && volume_others(work->after, vol, plex) == 0;
	bool allowed = volume_is_stopped(vol) &&
		       (work->flags.force || volume_plexes(work->after, vol).data == 1);

	if (last && !allowed) {
		return plan_say(work, PLEX_LAST, plex->name, vol->name);
	}
	if (plex_is_attaching(plex) || plex_is_unfinished(plex)) {
		return plan_say(work, STATE_INVALID, plex->name,
				"being attached (vxplex det ends the attach)");
	}
	plex_change(plex, event);
	plex->detached_by_command = true;
	plex_stays(plex);
	volume_lost_plex(work->after, vol);
	plan_quiesce(work, vol->rid);
	return 0;
}

static int mend_off(struct plan_work *work, Vx__Vol *vol, Vx__Plex *plex)
{
	return mend_detach(work, vol, plex, PLEX_SET_OFFLINE);
}

/* V89: failures of its disks were not recorded meanwhile, so its next attach copies everything. */
static int mend_on(struct plan_work *work, Vx__Vol *, Vx__Plex *plex)
{
	if (!plex_is_offline(plex)) {
		return plan_say(work, BUILD_REFUSED, plex->name, "is not offline");
	}
	plex_change(plex, PLEX_DETACH);
	plex_end_tracking(plex, FULL_COPY_MENDED);
	return 0;
}

static int mend_stale(struct plan_work *work, Vx__Vol *vol, Vx__Plex *plex)
{
	const char *group = plan_group_name(work);

	if (!volume_is_stopped(vol)) {
		return plan_say(work, VOLUME_STOP_FIRST, vol->name, group, vol->name);
	}
	if (plex_is_offline(plex)) {
		return plan_say(work, PLEX_OFFLINE, plex->name, group, plex->name);
	}

	int error = mend_detach(work, vol, plex, PLEX_DETACH);

	plex_end_tracking(plex, FULL_COPY_MENDED);
	return error;
}

static int mend_each(struct plan_work *work, size_t first,
		     int (*mend)(struct plan_work *work, Vx__Vol *vol, Vx__Plex *plex))
{
	int error = plan_check_twice(work, first);

	for (size_t i = first; i < work->request->n_operand && error == 0; i++) {
		Vx__Plex *plex = NULL;
		Vx__Vol *vol = NULL;

		error = mend_find(work, work->request->operand[i], &plex, &vol);
		error = error == 0 ? mend(work, vol, plex) : error;
	}
	return error;
}

int plan_mend_off(struct plan_work *work)
{
	return mend_each(work, 0, mend_off);
}

int plan_mend_on(struct plan_work *work)
{
	return mend_each(work, 0, mend_on);
}

int plan_mend_fix(struct plan_work *work)
{
	const char *state = work->request->operand[0];

	if (strcmp(state, "stale") == 0) {
		return mend_each(work, 1, mend_stale);
	}
	if (strcmp(state, "active") == 0 || strcmp(state, "empty") == 0) {
		return plan_say(work, BUILD_REFUSED, state,
				"vxha does not set this state by command; vxmend fix clean PLEX "
				"chooses the plex from which a volume starts");
	}
	return plan_plex_fix(work);
}
