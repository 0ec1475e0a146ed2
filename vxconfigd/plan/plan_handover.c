// SPDX-License-Identifier: GPL-2.0-or-later
/* The master's own plans for hosts that leave and return. */
#include "vxconfigd/plan/plan_handover.h"

#include <stdlib.h>

#include "base/errors.h"
#include "base/limits.h"
#include "base/model/availability.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/handover.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/plan/plan.h"
#include "vxconfigd/plan/work/plan_end.h"

#define STARTS_MAX 32 /* volumes in one transaction */

/* T32 starts the volume again. */
static void volume_stop_until_return(struct plan_work *work, Vx__Vol *vol)
{
	(void)plan_stop_one(work, vol); /* It refuses nothing. */
	handover_volume_waits(vol);
}

int plan_hand_over(const Vx__Config *config, const struct plan_env *env, const char *host,
		   bool is_forced, struct plan **out_plan)
{
	struct plan_work work = plan_automatic_begin(config, env);
	const bool is_missing[VX_DISKS_MAX] = { false };
	struct availability *before = availability_of_volumes(config, is_missing);

	work.flags.force = is_forced;
	for (size_t i = 0; i < config->n_vol; i++) {
		Vx__Vol *vol = work.after->vol[i];

		/* R32 has not waited for the users of an unreadable volume, who would refuse its
		 * stop. */
		if (before[i].condition == VOLUME_READABLE &&
		    handover_takes_volume(work.after, vol, host, plan_disk_is_seen, &work)) {
			volume_stop_until_return(&work, vol);
		} else if (volume_is_started(vol) && volume_has_maps(work.after, vol)) {
			plan_quiesce(&work, vol->rid);
		}
	}
	free(before);
	return plan_automatic_end(&work, handover_begin(work.after, host, plan_disk_is_seen, &work),
				  out_plan);
}

/* While such a volume is stopped, a write to an origin would invalidate a snapshot. */
static bool volume_keeps_old_data(const Vx__Vol *vol)
{
	return vol->store != NULL || vol->link != NULL;
}

/*
 * V26: without a log, only a CLEAN volume is spared a recovery, and the host of a single log may
 * start late. T34 needs a stopped volume too.
 */
static bool volume_stops_before_close(const Vx__Config *config, const Vx__Vol *vol)
{
	for_each_part (part, config, vol) {
		const struct plex_counts plexes = volume_plexes(config, part);

		if (plexes.current > 1 && plexes.logs_valid < (config->dg->fss ? 2 : 1) &&
		    !LIFE_MUTANT(T31_UNLOGGED)) {
			return true;
		}
		for_each_plex_of (plex, config, part) {
			if (handover_may_be_unchanged(config, plex)) {
				return true;
			}
		}
	}
	return false;
}

int plan_before_close(const Vx__Config *config, const struct plan_env *env, bool is_forced,
		      struct plan **out_plan)
{
	struct plan_work work = plan_automatic_begin(config, env);

	work.flags.force = is_forced;
	for_each_volume (vol, work.after) {
		if (vol->upper_rid == 0 && volume_is_started(vol) && !volume_keeps_old_data(vol) &&
		    volume_stops_before_close(work.after, vol)) {
			volume_stop_until_return(&work, vol);
		}
	}
	return plan_automatic_end(&work, work.plan->quiesce_count > 0, out_plan);
}

/* The master reads the change maps before the commit, and aborts if they show a change. */
int plan_keep_unchanged(const Vx__Config *config, uint64_t plex_rid, struct plan **out_plan)
{
	const Vx__Plex *plex = config_plex_rid(config, plex_rid);
	Vx__Config *after = proto_clone(config);
	const bool is_fit = plex != NULL && handover_keep(after, config_plex_rid(after, plex_rid));

	if (is_fit) {
		struct plan *plan = *out_plan = plan_of_change(config, after);

		plan->format_log[plan->format_log_count++] =
			(struct plan_log){ .vol_rid = plex->vol_rid,
					   .unchanged_since = plex->since };
	}
	proto_free(after);
	return is_fit ? 0 : -VX_E_STALE;
}

/* A close is a deport that leaves the labels with the cluster. */
int plan_close(const Vx__Config *config, struct plan **out_plan)
{
	struct plan *plan = record_alloc(1, sizeof(*plan));

	plan->kind = VX__TXN_KIND__TXN_DEPORT;
	for_each_volume (vol, config) {
		plan_add_quiesce(plan, vol->rid);
	}
	*out_plan = plan;
	return 0;
}

static int volumes_start(const Vx__Config *config, const struct plan_env *env, char **name,
			 size_t count, struct plan **out_plan)
{
	Vx__Request request = request_of_verb(VERB_vxvol_start);
	Vx__Reply *reply = PROTO_NEW(vx__reply, Vx__Reply);

	request.group = config->dg->name;
	request.operand = name;
	request.n_operand = count;

	const int error = plan_make(config, &request, env, out_plan, reply);

	proto_free(reply);
	return error;
}

/* A volume whose start is refused, for example on a stale disk, holds up no other. */
int plan_start_waiting(const Vx__Config *config, const struct plan_env *env, struct plan **out_plan)
{
	struct plan_work view = { .env = env };
	char *name[STARTS_MAX];
	size_t count = 0;

	/* The first round takes the volumes that must not start later than their origins. */
	for (size_t i = 0; i < 2 * config->n_vol && count < STARTS_MAX; i++) {
		const Vx__Vol *vol = config->vol[i % config->n_vol];
		struct plan *alone = NULL;

		if (volume_keeps_old_data(vol) != (i < config->n_vol) ||
		    !handover_volume_is_due(config, vol, plan_disk_is_seen, &view)) {
			continue;
		}
		name[count] = vol->name;
		if (volumes_start(config, env, &name[count], 1, &alone) == 0) {
			count++;
			plan_free(alone);
		}
	}
	while (count > 0 && volumes_start(config, env, name, count, out_plan) != 0) {
		count /= 2;
	}
	return count > 0 ? 0 : -VX_E_STALE;
}
