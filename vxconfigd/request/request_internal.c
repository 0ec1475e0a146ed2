// SPDX-License-Identifier: GPL-2.0-or-later
/* Plans the changes that vxconfigd requests by itself (api/internal_verbs.def). */
#include <stdlib.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/group/partition.h"
#include "vxconfigd/metadata/volume/detach_policy.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/plan/disk/plan_health.h"
#include "vxconfigd/plan/disk/plan_replace.h"
#include "vxconfigd/plan/plan_event.h"
#include "vxconfigd/plan/plan_guard.h"
#include "vxconfigd/plan/plan_handover.h"
#include "vxconfigd/plan/volume/plan_maps.h"
#include "vxconfigd/plan/volume/plan_volume.h"
#include "vxconfigd/request/request_queue.h"

struct work {
	struct request *req;
	enum internal_verb verb;
	const Vx__Config *config;
	struct plan_env env;
	uint64_t operand[1 + VX_PLEXES_MAX]; /* 0 beyond the count */
	size_t count;
	/* These two go into the proposal. */
	uint64_t lost_plex;
	bool closes;
};

/* Each planner returns -VX_E_STALE or -VX_E_NOTFOUND if nothing is left to do. */
typedef int planner(struct work *work, struct plan **out_plan);

static int plex_error(struct work *work, struct plan **out_plan)
{
	work->req->configd->ops->disk_suspected(work->req->configd);

	/* V243: blank space waits for its last log, unless that has lost its content. */
	const Vx__Plex *plex = config_plex_rid(work->config, work->operand[1]);
	const bool is_spoilt = work->operand[2] != 0;

	if (plex != NULL && !is_spoilt && new_space_needs_log(work->config, plex) &&
	    !LIFE_MUTANT(V243_ERROR)) {
		return -VX_E_LAST;
	}

	const int error = plan_detach(work->config, work->operand[0], work->operand[1], out_plan);

	if (error == 0 && !is_spoilt && detach_policy_asks(work->config, work->operand[1])) {
		work->lost_plex = work->operand[1];
	}
	return error;
}

static int synced(struct work *work, struct plan **out_plan)
{
	return plan_resync_end(work->config, &work->env, work->operand[0], work->operand + 1,
			       MAX(work->count, 1) - 1, out_plan);
}

static int verified(struct work *work, struct plan **out_plan)
{
	Vx__Scrub scrub = VX__SCRUB__INIT;

	scrub.time_s = clock_wall_ms() / 1000;
	scrub.places = work->operand[2];
	scrub.fixed = work->operand[3] != 0;
	scrub.decayed = work->operand[4];
	scrub.all_due_s = scrub.time_s + VX_SCRUB_ALL_S;
	return plan_verify_end(work->config, &work->env, work->operand[0], work->operand[1], &scrub,
			       out_plan);
}

static int reached(struct work *work, struct plan **out_plan)
{
	return plan_reached(work->config, work->operand[0], work->operand[1], work->operand + 2,
			    MAX(work->count, 2) - 2, out_plan);
}

static int instant(struct work *work, struct plan **out_plan)
{
	Vx__IodInstant event = VX__IOD_INSTANT__INIT;

	event.vol_rid = work->operand[0];
	event.need = (Vx__InstantNeed)work->operand[1];
	event.first = work->operand[2];
	event.last = work->operand[3];
	event.source_rid = work->operand[4];
	return plan_instant_event(work->config, &work->env, &event, out_plan);
}

static int failing(struct work *work, struct plan **out_plan)
{
	return plan_disk_failing_reason(work->config, work->operand[0], work->operand[1],
					work->operand[2] != 0, out_plan);
}

static int unreadable(struct work *work, struct plan **out_plan)
{
	const struct sector_range range = { work->operand[1], work->operand[1] + work->operand[2] };

	return plan_unreadable(work->config, work->operand[0], range,
			       work->verb == INTERNAL_UNREADABLE, out_plan);
}

static int copies(struct work *work, struct plan **out_plan)
{
	struct configd *configd = work->req->configd;
	struct group *group = work->req->group;

	configd->ops->disk_suspected(configd);
	if (partition_is_in_doubt(group) && !LIFE_MUTANT(T35_COPIES)) {
		return -VX_E_STALE;
	}

	const int error = plan_copies(work->config, disk_is_writable, configd->disks, out_plan);

	if (error != -VX_E_STALE || !copy_repair_is_due(group)) {
		return error;
	}
	log_notice("dg=%s a configuration copy is out of date, and is written again", group->name);
	copy_repair_note_attempt(&group->copy_repair, clock_ms());
	*out_plan = plan_replace_checkpoint(work->config);
	return 0;
}

static int failed_disks(struct work *work, struct plan **out_plan)
{
	return plan_gone(work->config, gone_is_trusted, &work->req->group->lost, out_plan);
}

static int unreachable_disks(struct work *work, struct plan **out_plan)
{
	return plan_leave_out(work->config, partition_keeps, work->req->group, out_plan);
}

static int healing(struct work *work, struct plan **out_plan)
{
	return work->req->configd->ops->plan_healing(work->req->group, work->verb, work->config,
						     &work->env, out_plan);
}

static int finish_snapshot(struct work *work, struct plan **out_plan)
{
	return plan_snapshot_finish(work->config, &work->env, out_plan, work->req->reply);
}

static int relayout(struct work *work, struct plan **out_plan)
{
	if (work->count > 1) {
		return plan_relayout_obstacle(work->config, work->operand[0],
					      work->req->request->operand[1], out_plan);
	}
	return plan_relayout_next(work->config, &work->env, work->operand[0], out_plan);
}

static int convert_logs(struct work *work, struct plan **out_plan)
{
	return plan_maps_convert(work->config, &work->env, out_plan);
}

static int end_examination(struct work *work, struct plan **out_plan)
{
	return plan_end_examination(work->config, &work->env, work->operand[0],
				    work->verb == INTERNAL_MAKE_EXCLUSIVE, out_plan);
}

static int hand_over(struct work *work, struct plan **out_plan)
{
	const char *host = cview_name(&work->req->configd->cluster, (uint32_t)work->operand[0]);

	return plan_hand_over(work->config, &work->env, host,
			      request_flags(work->req->request).force, out_plan);
}

static int keep_unchanged(struct work *work, struct plan **out_plan)
{
	return plan_keep_unchanged(work->config, work->operand[0], out_plan);
}

static int before_close(struct work *work, struct plan **out_plan)
{
	return plan_before_close(work->config, &work->env, request_flags(work->req->request).force,
				 out_plan);
}

static int close_group(struct work *work, struct plan **out_plan)
{
	work->closes = true;
	return plan_close(work->config, out_plan);
}

static int start_waiting(struct work *work, struct plan **out_plan)
{
	return plan_start_waiting(work->config, &work->env, out_plan);
}

static const struct {
	planner *plan;
	unsigned int purpose;
} rows[] = {
#define INTERNAL(name, word, planner, purpose, traits) [INTERNAL_##name] = { planner, purpose },
#include "vxconfigd/api/internal_verbs.def"
};

static int work_plan(struct work *work)
{
	struct request *req = work->req;
	struct plan *plan = NULL;
	int error = rows[work->verb].plan(work, &plan);

	if (error == -VX_E_MINORITY) { /* D22: the others may do, or else the group is disabled. */
		clust_ask_view(req->configd->clust,
			       "most configuration copies of a disk group are not seen any more");
		return 0;
	}
	if (error == -VX_E_STALE || error == -VX_E_NOTFOUND) {
		return 0;
	}
	if (error != 0) {
		return request_say(req, STATE_INVALID, req->request->command_line,
				   vx_strerror(error));
	}
	req->plan = plan;
	if (plan->delta != NULL) {
		error = plan_guard_automatic(work->config, &work->env.setback, plan,
					     rows[work->verb].purpose, req->reply);
	}
	if (error != 0) {
		return error;
	}
	request_propose_change(req);
	req->propose->closes = work->closes;
	req->propose->lost_plex = work->lost_plex;
	return request_propose_fits(req);
}

int request_plan_internal(struct request *req)
{
	const Vx__Request *request = req->request;
	struct work work = { .req = req,
			     .verb = internal_verb(request),
			     .config = request_base(req),
			     .count = MIN(request->n_operand, VX_COUNT_OF(work.operand)) };
	Vx__DiskInfo **disk = NULL;

	for (size_t i = 0; i < work.count; i++) {
		work.operand[i] = strtoull(request->operand[i], NULL, 10);
	}
	if (request_has_trait(request, TRAIT_NEEDS_DISKS)) {
		request_plan_env(req, &work.env);
		work.env.disk_count = request_disks(req->configd, &disk);
		work.env.disk = (const Vx__DiskInfo *const *)disk;
	} else if (work.config == req->group->config) {
		work.env.owners = req->group->owners;
	}
	if (request_has_trait(request, TRAIT_NEEDS_STALE_DISKS)) {
		setback_find(work.config, disk_stamp_of, req->configd->disks, &work.env.setback);
	}

	const int error = work_plan(&work);

	setback_free(&work.env.setback);
	proto_free_list(disk, work.env.disk_count);
	return error;
}
