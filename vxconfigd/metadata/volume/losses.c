// SPDX-License-Identifier: GPL-2.0-or-later
/* What the volumes of a group have lost. */
#include "vxconfigd/metadata/volume/losses.h"

#include <stdlib.h>

#include "base/limits.h"
#include "base/log.h"
#include "base/model/new_space.h"
#include "base/mutant.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/metadata/record/record.h"
#include "base/model/record_list.h"
#include "vxconfigd/metadata/record/revision.h"

/* What counts for one volume, in the order of the configuration's list. */
struct losses_volume {
	size_t complete;     /* plexes that hold all of it, on disks that are seen */
	size_t plexes, logs; /* that take I/O */
	bool keeps_logs;     /* T32: its mirrors may come back with their host, and need the logs then */
	size_t logs_left;    /* valid ones, on disks that are seen */
	bool needs_logs;     /* V243: it has blank space, and no such log */
	bool hit;	     /* a plex that takes I/O has a part on a disk that is not seen */
};

static bool plex_takes_io(const Vx__Plex *plex)
{
	return plex->kstate == VX__KSTATE__KS_ENABLED;
}

/* Index of the plex' volume; config->n_vol if it has none. */
static size_t losses_index(const Vx__Config *config, const Vx__Plex *plex)
{
	return record_list_find(record_list(config, RECORD_VOL), plex->vol_rid);
}

static void losses_count(const Vx__Config *config, const bool *gone, struct losses_volume *volume)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		size_t index = losses_index(config, plex);

		if (index == config->n_vol) {
			continue;
		}
		volume[index].complete += !gone[i] && plex_is_current(config->vol[index], plex);
		volume[index].plexes += plex_serves_reads(plex);
		volume[index].logs += plex->is_log && plex_takes_io(plex);
		volume[index].logs_left += !gone[i] && plex_is_valid_log(plex);
		volume[index].hit |= gone[i] && !plex->is_log && plex_takes_io(plex);
	}
}

/* Which plexes have a part on a disk that is not seen; NULL if none has. */
static bool *losses_gone(const Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid),
			 void *ctx)
{
	struct record_list plexes = record_list(config, RECORD_PLEX);
	bool *gone = record_alloc(config->n_plex, sizeof(*gone)), any = false;

	for (size_t i = 0; i < config->n_sd; i++) {
		const Vx__Dm *dm = config_dm_rid(config, config->sd[i]->dm_rid);
		size_t index = record_list_find(plexes, config->sd[i]->plex_rid);

		if (dm != NULL && index < config->n_plex && !is_seen(ctx, dm->diskid)) {
			gone[index] = any = true;
		}
	}
	if (!any) {
		free(gone);
		return NULL;
	}
	return gone;
}

void losses_detach(Vx__Config *config, Vx__Plex *plex)
{
	plex_change(plex, plex_is_offline(plex) ? PLEX_DETACH_AS_IS : PLEX_FAIL); /* V89 */
	volume_lost_plex(config, config_vol_rid(config, plex->vol_rid));
}

void losses_stop(Vx__Config *config, Vx__Vol *vol)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		if (config->plex[i]->vol_rid == vol->rid && plex_takes_io(config->plex[i])) {
			plex_change(config->plex[i], PLEX_DISABLE);
		}
	}
	vol->kstate = VX__KSTATE__KS_DISABLED;
	if (vol->upper_rid != 0) { /* nor what it is a column of */
		losses_stop(config, config_vol_rid(config, vol->upper_rid));
	}
}

/* Of the plexes on disks that are not seen, those go for which goes() says so. stops: so do volumes that have none left. */
static bool losses_apply(Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx, bool stops,
			 bool (*goes)(const Vx__Plex *plex, const struct losses_volume *volume))
{
	bool *gone = losses_gone(config, is_seen, ctx), changed = false;
	struct losses_volume *volume;

	if (gone == NULL) {
		return false;
	}
	volume = record_alloc(config->n_vol, sizeof(*volume));
	losses_count(config, gone, volume);
	for (size_t i = 0; i < config->n_vol; i++) {
		volume[i].keeps_logs = config->dg->fss && volume[i].complete == 0 && !LIFE_MUTANT(T32_LOGS);
		volume[i].needs_logs = volume[i].logs_left == 0 && volume_zeroes_on_demand(config, config->vol[i]) &&
				       !LIFE_MUTANT(V243_LAST);
		if (stops && ((volume[i].hit && volume[i].complete == 0) || (volume[i].needs_logs && volume[i].logs > 0))) {
			losses_stop(config, config->vol[i]);
			changed = true;
		}
	}
	for (size_t i = 0; i < config->n_plex; i++) {
		size_t index = losses_index(config, config->plex[i]);

		if (gone[i] && index < config->n_vol && goes(config->plex[i], &volume[index]) &&
		    !(volume[index].needs_logs && plex_is_valid_log(config->plex[i]))) {
			losses_detach(config, config->plex[i]);
			changed = true;
		}
	}
	free(gone);
	free(volume);
	return changed;
}

static bool plex_is_left_out(const Vx__Plex *plex, const struct losses_volume *volume)
{
	return plex_takes_io(plex) && (plex->is_log ? !volume->keeps_logs : volume->complete > 0);
}

bool losses_leave_out(Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx,
		      bool in_use)
{
	return losses_apply(config, is_seen, ctx, !in_use, plex_is_left_out);
}

static bool plex_is_distrusted(const Vx__Plex *plex, const struct losses_volume *volume)
{
	return plex->state != VX__PLEX_STATE__PLEX_IOFAIL && plex->state != VX__PLEX_STATE__PLEX_OFFLINE &&
	       (volume->complete > 0 || plex->kstate == VX__KSTATE__KS_DETACHED);
}

bool losses_distrust(Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	return losses_apply(config, is_seen, ctx, false, plex_is_distrusted);
}

/* ---- words ---- */

/* A write failed, or a disk was not there when the group was taken over (late at boot): what is
 * known here is only which disks they are. */
static void losses_tell_plex(const Vx__Config *config, const Vx__Vol *vol, const Vx__Plex *plex)
{
	char disks[VX_REASON_MAX] = "";
	size_t used = 0;

	for (size_t i = 0; i < config->n_sd && used < sizeof(disks); i++) {
		const Vx__Dm *dm = config->sd[i]->plex_rid == plex->rid
					   ? config_dm_rid(config, config->sd[i]->dm_rid)
					   : NULL;

		if (dm != NULL) {
			used += (size_t)snprintf(disks + used, sizeof(disks) - used, "%s%s",
						 used > 0 ? ", " : "", dm->name);
		}
	}
	log_warning("dg=%s vol=%s plex=%s is detached: its disk (%s) failed or was not there; when "
		    "the disk is back: vxrecover -g %s %s",
		    config->dg->name, vol->name, plex->name, disks, config->dg->name, vol->name);
}

/* T30: returns true if a host takes the plex away in order with this change. */
static bool plex_is_handed_over(const Vx__Config *before, const Vx__Config *after, const Vx__Plex *plex)
{
	for_each_subdisk_of (sd, after, plex) {
		const Vx__Dm *dm = subdisk_disk(after, sd);

		if (dm->handover != NULL && dm->handover->number > before->next_rid) {
			return true;
		}
	}
	return false;
}

static void losses_tell_plexes(const Vx__Config *before, const Vx__Config *after)
{
	for (size_t i = 0; i < after->n_plex; i++) {
		const Vx__Plex *plex = after->plex[i];
		const Vx__Plex *old = config_plex_rid(before, plex->rid);
		size_t index = losses_index(after, plex);

		if (old != NULL && plex_takes_io(old) && index < after->n_vol &&
		    plex->state == VX__PLEX_STATE__PLEX_IOFAIL && !plex_takes_io(plex)) {
			if (plex_is_handed_over(before, after, plex)) {
				log_notice("dg=%s vol=%s plex=%s is detached until its host is back", after->dg->name,
					   after->vol[index]->name, plex->name);
			} else {
				losses_tell_plex(after, after->vol[index], plex);
			}
		}
	}
}

void losses_tell(const Vx__Config *before, const Vx__Config *after)
{
	struct losses_volume *was, *is;
	bool *none;

	if (before == NULL || revision_shares_list(before, after, RECORD_PLEX)) {
		return;
	}
	was = record_alloc(before->n_vol, sizeof(*was));
	is = record_alloc(after->n_vol, sizeof(*is));
	none = record_alloc(before->n_plex > after->n_plex ? before->n_plex : after->n_plex,
			    sizeof(*none));
	losses_count(before, none, was);
	losses_count(after, none, is);
	losses_tell_plexes(before, after);
	for (size_t i = 0; i < after->n_vol; i++) {
		const Vx__Vol *vol = after->vol[i];
		size_t old = record_list_find(record_list(before, RECORD_VOL), vol->rid);

		if (old == before->n_vol || vol->layered) {
			continue;
		}
		if (was[old].logs > 0 && is[i].logs == 0 && is[i].plexes > 1) {
			log_warning("dg=%s vol=%s has no log any more: after the next crash of a node the whole "
				    "volume is resynchronized (vxassist addlog adds a log)",
				    after->dg->name, vol->name);
		}
		if (was[old].plexes > 1 && is[i].plexes == 1) {
			log_warning("dg=%s vol=%s has one plex left: it is not mirrored any more",
				    after->dg->name, vol->name);
		}
		if (was[old].plexes > 0 && is[i].plexes == 0 &&
		    vol->kstate == VX__KSTATE__KS_DISABLED) {
			log_warning("dg=%s vol=%s is stopped%s", after->dg->name, vol->name,
				    vol->host_wait != NULL ? ", and starts by itself when its hosts are back" : "");
		}
	}
	free(was);
	free(is);
	free(none);
}
