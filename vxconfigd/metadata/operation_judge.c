// SPDX-License-Identifier: GPL-2.0-or-later
/* Whether a long operation runs, is complete or has failed. */
#include "vxconfigd/metadata/operation.h"

#include "base/model/new_space.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/plex_state.h"

#define FAILED(how, why) ((struct verdict){ .state = COPY_##how##_FAILED, .reason = (why) })
#define RUNS_IF(condition) ((struct verdict){ .state = (condition) ? COPY_RUNNING : COPY_COMPLETE })

static struct verdict judge_plex(const Vx__Operation *operation, const Vx__Plex *plex)
{
	bool in_volume = plex != NULL && plex->vol_rid == operation->vol_rid;

	if (in_volume && plex_is_attaching(plex)) {
		return RUNS_IF(true);
	}
	if (operation->kind == OPERATION(COPY)
		    ? plex != NULL && !in_volume && plex->attach >= operation->first_attach
		    : in_volume && plex_is_up_to_date(plex)) {
		return RUNS_IF(false);
	}
	if (plex != NULL && plex_is_iofail(plex)) {
		return FAILED(PLEX, "a disk of the plex failed");
	}
	if (plex != NULL && plex->vol_rid != 0 && plex_is_disabled(plex) &&
	    !plex_is_offline(plex)) {
		return FAILED(PLEX, "the volume was stopped");
	}
	return FAILED(PLEX, "the task was aborted, or the plex was taken out of use");
}

/* After a node's loss or a growth the volume stays ACTIVE, and only vxiod knows of the resync. */
static bool volume_is_recovering(const Vx__GroupInfo *group, const Vx__Vol *vol, bool has_grown)
{
	for (size_t i = 0; i < group->n_vol; i++) {
		const Vx__VolInfo *info = group->vol[i];

		if (info->rid == vol->rid) {
			return has_grown ? info->recover_regions > 0 || info->suspended
					 : info->recover_regions > 0 && info->syncing;
		}
	}
	return false;
}

static struct verdict judge_resync(const Vx__Vol *vol, const Vx__GroupInfo *group, bool was_running)
{
	if (!volume_is_started(vol)) {
		return was_running ? FAILED(RESYNC, "the volume was stopped") : RUNS_IF(false);
	}
	if (volume_needs_sync(vol)) {
		return FAILED(RESYNC, "the task was aborted");
	}
	return RUNS_IF(volume_is_syncing(vol) || volume_awaits_pass(group->config, vol) ||
		       volume_is_recovering(group, vol, false));
}

/* A layered volume counts together with its subvolumes. */
static struct verdict judge_volume(const Vx__Operation *operation, const Vx__Vol *whole,
				   const Vx__GroupInfo *group)
{
	bool aborted = false, runs = false;

	if (whole == NULL) {
		return FAILED(VOLUME, "the volume was removed");
	}
	for_each_part (vol, group->config, whole) {
		if (!volume_is_started(vol)) {
			return FAILED(VOLUME, "the volume was stopped (vxvol start resumes it)");
		}
		aborted |= volume_needs_sync(vol);
		runs |= volume_is_syncing(vol) || vol->zeroing != 0 ||
			volume_new_space(group->config, vol) != NULL ||
			(operation->kind == OPERATION(GROWTH) &&
			 volume_is_recovering(group, vol, true));
	}
	if (aborted) {
		return FAILED(VOLUME, "the task was aborted (vxrecover starts it again)");
	}
	if (volume_detached_plexes(group->config, whole) > operation->detached) {
		return FAILED(
			VOLUME,
			"a plex was detached (vxprint -ht shows it, and vxrecover attaches it)");
	}
	return RUNS_IF(runs);
}

static struct verdict judge(const Vx__Operation *operation, const Vx__Plex *plex,
			    const Vx__GroupInfo *group, bool was_running)
{
	const Vx__Vol *vol = config_vol_rid(group->config, operation->vol_rid);

	if (operation->kind == OPERATION(ATTACH) || operation->kind == OPERATION(COPY)) {
		return judge_plex(operation, plex);
	}
	if (operation->kind == OPERATION(MOVE)) { /* The place of the subdisk tells how it ended. */
		return RUNS_IF(plex != NULL && plex->moves_for != 0 && plex_is_enabled(plex));
	}
	return operation->kind == OPERATION(RESYNC) ? judge_resync(vol, group, was_running)
						    : judge_volume(operation, vol, group);
}

struct verdict operations_judge(const Vx__Reply *reply, uint64_t vol_rid, bool *was_running,
				const Vx__GroupInfo *group)
{
	struct verdict all = { .state = COPY_COMPLETE };

	for (size_t i = 0; i < reply->n_operation; i++) {
		const Vx__Operation *operation = reply->operation[i];
		const Vx__Plex *plex = config_plex_rid(group->config, operation->plex_rid);

		if (vol_rid != 0 && operation->vol_rid != vol_rid) {
			continue;
		}

		struct verdict one = judge(operation, plex, group, was_running[i]);

		if (one.state == COPY_RUNNING || one.state == COPY_COMPLETE) {
			was_running[i] = one.state == COPY_RUNNING;
			all.complete += one.state == COPY_COMPLETE;
		} else if (plex != NULL && plex->vol_rid == operation->vol_rid) {
			all.stalled = plex;
		}
		if (all.state == COPY_COMPLETE ||
		    (one.state == COPY_RUNNING && all.state != one.state)) {
			all.state = one.state;
			all.reason = one.reason;
			all.operation = operation;
			all.plex = plex;
		}
	}
	return all;
}
