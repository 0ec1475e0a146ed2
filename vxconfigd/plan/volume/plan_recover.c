// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Planning for vxrecover: starts what can be started, begins the recovery that a volume waits for,
 * attaches plexes whose disks are back. The copying itself is vxiod's, and begins by itself.
 */
#include <stdio.h>

#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/work/plan_work.h"
#include "vxconfigd/plan/volume/plan_site.h"

static bool volume_is_on(const Vx__Config *config, const Vx__Vol *vol, const Vx__Dm *dm)
{
	for (size_t i = 0; i < config->n_sd; i++) {
		const Vx__Plex *plex = config_plex_rid(config, config->sd[i]->plex_rid);
		const Vx__Vol *of = plex != NULL ? config_vol_rid(config, plex->vol_rid) : NULL;

		if (config->sd[i]->dm_rid == dm->rid && of != NULL &&
		    (of == vol || of->upper_rid == vol->rid)) {
			return true;
		}
	}
	return false;
}

/* Itself, or what it is a column of. */
static bool volume_is_named(const Vx__Config *config, uint64_t vol_rid, const char *name)
{
	const Vx__Vol *named = config_vol(config, name);

	return named != NULL &&
	       (named->rid == vol_rid || named->rid == config_vol_rid(config, vol_rid)->upper_rid);
}

/* Do the operands, volumes or disks, name the volume? No operands: all. */
static bool volume_is_meant(const struct plan_work *work, const Vx__Vol *vol)
{
	const Vx__Request *request = work->request;

	if (work->flags.cluster && !work->after->dg->shared) {
		return false;
	}
	for (size_t i = 0; i < request->n_operand; i++) {
		const Vx__Dm *dm = config_dm(work->after, request->operand[i]);

		if (volume_is_named(work->after, vol->rid, request->operand[i]) ||
		    (dm != NULL && volume_is_on(work->after, vol, dm))) {
			return true;
		}
	}
	return request->n_operand == 0;
}

static bool volume_can_start(const Vx__Config *config, const Vx__Vol *vol)
{
	return vol->kstate == VX__KSTATE__KS_DISABLED && volume_is_startable(config, vol);
}

int plan_recover_check(struct plan_work *work)
{
	for (size_t i = 0; i < work->request->n_operand; i++) {
		const char *name = work->request->operand[i];

		if (config_vol(work->after, name) == NULL && config_dm(work->after, name) == NULL) {
			return plan_say(work, VOLUME_UNKNOWN, name, plan_group_name(work));
		}
	}
	return 0;
}

bool plan_recover_startable(const struct plan_work *work, const Vx__Vol *vol)
{
	return volume_is_meant(work, vol) && volume_can_start(work->after, vol);
}

/* Why the plex cannot be attached now; false: it can. Whether the other nodes see its disks too is
 * asked with the change. */
static bool plex_must_stay(const struct plan_work *work, const Vx__Vol *vol, const Vx__Plex *plex,
			   char *out_why)
{
	const Vx__Dm *missed = plan_disk_missed(work, plex);

	if (vol->kstate != VX__KSTATE__KS_ENABLED) {
		snprintf(out_why, VX_REASON_MAX, "its volume is not started");
		return true;
	}
	if (missed != NULL && missed->removed) {
		snprintf(out_why, VX_REASON_MAX, "disk %s is removed (vxdg -k adddisk gives it a device)", missed->name);
		return true;
	}
	if (missed != NULL) {
		snprintf(out_why, VX_REASON_MAX, "node %s does not see disk %s", work->env->node, missed->name);
		return true;
	}
	return plan_site_holds(work, plex, out_why);
}

/* Do the operands name its volume, or all its disks? Who names disks vouches for no others (V40). */
static bool plex_is_named(const struct plan_work *work, const Vx__Plex *plex)
{
	const Vx__Request *request = work->request;

	for (size_t i = 0; i < work->after->n_sd; i++) {
		const Vx__Sd *sd = work->after->sd[i];
		bool named = request->n_operand == 0 || sd->plex_rid != plex->rid;

		for (size_t k = 0; k < request->n_operand && !named; k++) {
			const Vx__Dm *dm = config_dm(work->after, request->operand[k]);

			named = dm != NULL ? dm->rid == sd->dm_rid :
					     volume_is_named(work->after, plex->vol_rid, request->operand[k]);
		}
		if (!named) {
			return false;
		}
	}
	return true;
}

/* A disk for lack of which this node can read no complete plex of the volume; NULL: it can read one. */
static const Vx__Dm *volume_source_missed(const struct plan_work *work, const Vx__Vol *vol)
{
	const Vx__Dm *missed = NULL;

	for (size_t i = 0; i < work->after->n_plex; i++) {
		if (plex_is_current(vol, work->after->plex[i])) {
			missed = plan_disk_missed(work, work->after->plex[i]);
			if (missed == NULL) {
				break;
			}
		}
	}
	return missed;
}

/* Plexes that were detached, by the administrator or because their disk was gone. */
static void volume_attach(struct plan_work *work, Vx__Vol *vol)
{
	for (size_t i = 0; i < work->after->n_plex; i++) {
		Vx__Plex *plex = work->after->plex[i];
		char why[VX_REASON_MAX];
		const Vx__Dm *missed;

		if (plex->vol_rid != vol->rid || plex->kstate != VX__KSTATE__KS_DETACHED ||
		    plex->state == VX__PLEX_STATE__PLEX_OFFLINE || /* V89 */
		    plan_site_is_offline(work, plex)) {
			continue;
		}
		missed = volume_source_missed(work, vol);
		if (missed != NULL) {
			plan_say(work, VOLUME_NO_SOURCE, vol->name, work->env->node, missed->name);
			return;
		}
		if (plex_must_stay(work, vol, plex, why)) {
			plan_say(work, PLEX_STAYS, plex->name,
				 plex->state == VX__PLEX_STATE__PLEX_IOFAIL ? "IOFAIL" : "STALE",
				 why, vol->name, plan_group_name(work), plex->name);
		} else {
			(void)plan_plex_attach_one(work, vol, plex, plex_is_named(work, plex));
		}
	}
}

/* Does what it can. What it cannot is told, so that the utility fails, but ends nothing. */
int plan_volume_recover(struct plan_work *work)
{
	bool start = work->flags.start || work->flags.moved, recover = !work->flags.no_recovery;
	int error = plan_recover_check(work);

	for (size_t i = 0; i < work->after->n_vol && error == 0; i++) {
		Vx__Vol *vol = work->after->vol[i];

		if (work->request->n_operand == 0 && volume_is_plexless(work->after, vol)) {
			continue; /* V156 */
		}
		if (!volume_is_meant(work, vol) || plan_start_check(work, vol) != 0) {
			continue;
		}
		if (start && vol->kstate == VX__KSTATE__KS_DISABLED) {
			error = plan_start_one(work, vol);
		} else if (recover && vol->kstate == VX__KSTATE__KS_ENABLED) {
			error = plan_pace(work, vol);
			vol->state = vol->state == VX__VOL_STATE__VOL_NEEDSYNC ?
					     VX__VOL_STATE__VOL_SYNC :
					     vol->state;
		}
		if (recover) {
			volume_attach(work, vol);
		}
	}
	return error;
}
