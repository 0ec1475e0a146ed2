// SPDX-License-Identifier: GPL-2.0-or-later
/* The master's part of a move between disk groups: it gathers the facts for the pure planner. */
#include "vxconfigd/request/request_group_move.h"

#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/proto.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/api/verb.h"
#include "vxconfigd/group/group_move_state.h"
#include "vxconfigd/metadata/group/group_move.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/plan/group/plan_group_move.h"
#include "vxconfigd/plan/plan.h"
#include "vxconfigd/request/context.h"

static bool request_begins(const Vx__Request *request)
{
	return request_is(request, VERB_vxdg_split) || request_is(request, VERB_vxdg_join) ||
	       request_is(request, VERB_vxdg_move);
}

bool request_is_group_move(const Vx__Request *request)
{
	return request_begins(request) || request_is(request, VERB_vxdg_recover) ||
	       internal_verb(request) == INTERNAL_GROUP_MOVE;
}

int request_group_move_check(struct request *req, const struct group *group)
{
	const Vx__GroupMove *move = group_pending_move(group);

	return move != NULL && group_move_forbids(move, group->dgid, req->request)
		       ? request_say(req, GROUP_MOVE_PENDING, group->name, group_move_word(move),
				     move->source, move->target, group->name)
		       : 0;
}

/* ---- the facts ---- */

static void missing_add(struct configd *configd, const Vx__Config *config, Vx__GroupMoveStep *step)
{
	if (config == NULL) {
		return;
	}
	for_each_disk (dm, config) {
		if (!dm->removed && !disk_is_writable(configd->disks, dm->diskid)) {
			PROTO_ADD(step->missing, step->n_missing, proto_string(dm->diskid));
		}
	}
}

static const char *disk_name(const struct group_move_facts *facts, const char *diskid)
{
	const Vx__Config *config = group_move_of(facts->source.config, facts->move) != NULL
					   ? facts->source.config
					   : facts->target.config;

	return config_disk_name(config->staged ?: config, diskid);
}

static void label_note(struct configd *configd, const char *diskid, struct group_move_facts *facts,
		       Vx__GroupMoveStep *step)
{
	const struct disk *disk =
		disk_is_seen(configd->disks, diskid) ? disk_by_id(configd->disks, diskid) : NULL;
	const struct disk_label *label = disk != NULL ? &disk->label : NULL;
	bool of_source = label != NULL && strcmp(label->dgid, facts->move->source_dgid) == 0;
	bool of_target = label != NULL && strcmp(label->dgid, facts->move->target_dgid) == 0;

	/* D48: a move that waits tries the disk again, and a forced one goes on without it. */
	bool is_writable = facts->force ? disk_is_writable(configd->disks, diskid)
					: disk_is_worth_a_write(configd->disks, diskid);

	facts->unreadable += label == NULL;
	facts->of_source += of_source;
	facts->of_target += of_target;
	if ((!of_source && !of_target) || !is_writable) {
		facts->missing = disk_name(facts, diskid);
		PROTO_ADD(step->missing, step->n_missing, proto_string(diskid));
	}
	if (!of_source && !of_target) {
		return;
	}

	bool is_own = group_owns_label(configd, label);
	bool is_locked = !is_own && (label->host[0] != '\0' || label->cluster[0] != '\0');

	if (is_locked && of_source) {
		facts->locked = disk_name(facts, diskid);
	}
	facts->target_is_unproven &= !of_target || (label->stamp.epoch == 0 && !is_locked);
	facts->target_was_used |=
		of_target && (label->stamp.epoch != 0 || is_locked || (!is_own && !facts->force));
}

static bool move_fits(struct configd *configd, const struct group_move_facts *facts,
		      const Vx__GroupMoveStep *step)
{
	const Vx__GroupMove *move = facts->move;
	const struct group_move_groups groups = { facts->source.config, facts->target.config,
						  cview_epoch(&configd->cluster) };
	Vx__Reply *reply = PROTO_NEW(vx__reply, Vx__Reply);
	Vx__GroupMoveStep rehearsed = *step;

	rehearsed.n_missing = 0; /* A missing disk only delays the move. */

	bool fits = (move->kind != VX__GROUP_MOVE_KIND__KIND_SPLIT ||
		     group_by_name_on_node(configd, move->target) == NULL) &&
		    plan_group_move_rehearse(&groups, &rehearsed, reply) == 0;

	proto_free(reply);
	return fits;
}

static struct group_move_side side_of(struct configd *configd, const char *dgid)
{
	return (struct group_move_side){ group_find(configd, dgid) != NULL,
					 group_enabled_config(configd, dgid) };
}

/* Fills in the step. Returns false, and why, if the move must wait. */
static bool step_choose(struct configd *configd, const Vx__GroupMove *move,
			const Vx__Request *request, Vx__GroupMoveStep *step, char *out_reason)
{
	const struct flags flags = request_flags(request);
	const struct group *target = group_find_on_node(configd, move->target_dgid);
	struct memory_group known;
	struct group_move_facts facts = {
		.source = side_of(configd, move->source_dgid),
		.target = side_of(configd, move->target_dgid),
		.target_was_used =
			memory_get(configd->memory, move->target_dgid, &known) ||
			(target != NULL && (target->config != NULL || target->configd != configd)),
		.force = flags.force,
		.clean = flags.clean,
		.remove = flags.remove_records,
	};
	const Vx__GroupMove *in_source = group_move_of(facts.source.config, move);

	facts.target_is_unproven = !facts.target_was_used;
	facts.move = in_source ?: move;
	step->move = proto_clone(facts.move);
	for (size_t i = 0; i < move->n_disk; i++) {
		label_note(configd, move->disk[i], &facts, step);
	}
	facts.fits = in_source != NULL && group_move_of(facts.target.config, move) == NULL &&
		     move_fits(configd, &facts, step);
	if (!group_move_next(&facts, &step->action, out_reason)) {
		return false;
	}
	step->leaves_stopped = flags.no_start;
	missing_add(configd, group_enabled_config(configd, group_move_step_group(step)), step);
	return true;
}

struct group *request_group_move_queue(struct group *named, const Vx__Request *request)
{
	const Vx__GroupMove *move = request_begins(request) ? NULL : group_pending_move(named);
	Vx__GroupMoveStep *step = PROTO_NEW(vx__group_move_step, Vx__GroupMoveStep);
	char reason[VX_REASON_MAX];
	struct group *group = named;

	if (move != NULL && step_choose(named->configd, move, request, step, reason)) {
		group = group_find(named->configd, group_move_step_group(step));
	}
	proto_free(step);
	return group;
}

/* ---- planning ---- */

/* The facts hold only while no transaction of the other group can change them. */
static bool group_is_changing(const struct group *group)
{
	return group != NULL && (group->state == GROUP_NEW || group->pending.propose != NULL ||
				 group->work.propose != NULL);
}

static int step_plan(struct request *req, const Vx__GroupMoveStep *step)
{
	struct configd *configd = req->configd;
	const struct group_move_groups groups = {
		group_enabled_config(configd, step->move->source_dgid),
		group_enabled_config(configd, step->move->target_dgid),
		cview_epoch(&configd->cluster)
	};

	log_info("dg=%s %s to %s: %s", step->move->source, group_move_word(step->move),
		 step->move->target, group_move_action_text(step->action));
	return plan_group_move_step(&groups, step, &req->plan, req->reply);
}

static int group_check_enabled(struct request *req, const struct group *group)
{
	char state[2 * VX_REASON_MAX];

	snprintf(state, sizeof(state), "disabled: %s", group->reason);
	return group->state == GROUP_ENABLED ? request_group_move_check(req, group)
					     : request_say(req, STATE_INVALID, group->name, state);
}

static int first_step_plan(struct request *req, const struct plan_env *env, Vx__GroupMoveStep *step)
{
	struct configd *configd = req->configd;
	const Vx__Request *request = req->request;
	const struct verb *verb = request_verb(request);
	char usage[VX_REASON_MAX];

	if (request->n_operand < verb->min || request->n_operand > verb->max) {
		return request_say(req, USAGE, verb_usage(verb, true, usage, sizeof(usage)));
	}

	const struct group *target = group_by_name_on_node(configd, request->operand[1]);

	if (target != NULL && target->configd == configd && group_is_changing(target)) {
		return -VX_E_AGAIN;
	}

	int error = group_check_enabled(req, req->group);

	if (error == 0 && target != NULL) {
		error = group_check_enabled(req, target);
	} else if (error == 0 && configd->is_private && request_is(request, VERB_vxdg_split) &&
		   group_name_is_shared(configd, request->operand[1], "")) {
		error = request_say(req, GROUP_EXISTS, request->operand[1]);
	}
	if (error != 0) {
		return error;
	}

	const struct group_move_groups groups = { req->group->config,
						  target != NULL ? target->config : NULL,
						  cview_epoch(&configd->cluster) };

	missing_add(configd, groups.source, step);
	configd->request_context->dgids++; /* A split takes the serial number of env. */
	return plan_group_move_begin(&groups, request, env, step, req->reply)
		       ?: step_plan(req, step);
}

static int next_step_plan(struct request *req, Vx__GroupMoveStep *step)
{
	struct configd *configd = req->configd;
	const Vx__Request *request = req->request;
	const struct group *named = request_is_internal(request)
					    ? group_find(configd, request->group)
					    : group_by_name(configd, plan_group(request));
	const Vx__GroupMove *move = named != NULL ? group_pending_move(named) : NULL;
	char reason[VX_REASON_MAX];

	if (move == NULL) {
		return named != NULL ? group_check_enabled(req, named) : 0;
	}
	if (group_is_changing(group_find(configd, move->source_dgid)) ||
	    group_is_changing(group_find(configd, move->target_dgid))) {
		return -VX_E_AGAIN;
	}
	if (!step_choose(configd, move, request, step, reason)) {
		return request_say(req, GROUP_MOVE_WAITS, group_move_word(move), move->source,
				   move->target, reason);
	}
	if (group_find(configd, group_move_step_group(step)) != req->group) {
		return 0; /* The move has gone on since the request was queued. */
	}
	if (request_flags(request).dry_run) {
		snprintf(reason, sizeof(reason), "next    %s",
			 group_move_action_text(step->action));
		PROTO_ADD(req->reply->line, req->reply->n_line, proto_string(reason));
	}
	return step_plan(req, step);
}

int request_group_move_plan(struct request *req, const struct plan_env *env,
			    Vx__GroupMoveStep **out_step)
{
	*out_step = PROTO_NEW(vx__group_move_step, Vx__GroupMoveStep);
	return request_begins(req->request) ? first_step_plan(req, env, *out_step)
					    : next_step_plan(req, *out_step);
}
