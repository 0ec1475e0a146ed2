// SPDX-License-Identifier: GPL-2.0-or-later
/* The master's part of a move between disk groups: it gathers what the pure code decides by. */
#include "vxconfigd/request/request_transit.h"

#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/proto.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/api/verb.h"
#include "vxconfigd/group/group_transit.h"
#include "vxconfigd/metadata/record.h"
#include "vxconfigd/metadata/transit.h"
#include "vxconfigd/plan/group/plan_transit.h"
#include "vxconfigd/plan/plan.h"
#include "vxconfigd/request/context.h"

#define transit_say(req, name, ...) \
	message_add((req)->reply, (req)->request->tool, MSG_##name, ##__VA_ARGS__)

static bool request_begins(const Vx__Request *request)
{
	return request_is(request, VERB_vxdg_split) || request_is(request, VERB_vxdg_join) ||
	       request_is(request, VERB_vxdg_move);
}

bool request_is_transit(const Vx__Request *request)
{
	return request_begins(request) || request_is(request, VERB_vxdg_recover) ||
	       internal_verb(request) == INTERNAL_TRANSIT;
}

int request_transit_check(struct request *req, const struct group *group)
{
	const Vx__Transit *transit = group_transit(group);

	return transit != NULL && transit_forbids(transit, group->dgid, req->request)
		       ? transit_say(req, TRANSIT_PENDING, group->name, transit_word(transit),
				     transit->source, transit->target, group->name)
		       : 0;
}

/* ---- the facts ---- */

static void missing_add(struct configd *configd, const Vx__Config *config, Vx__TransitStep *step)
{
	for (size_t i = 0; config != NULL && i < config->n_dm; i++) {
		const Vx__Dm *dm = config->dm[i];

		if (!dm->removed && !disk_is_writable(configd->disks, dm->diskid)) {
			PROTO_ADD(step->missing, step->n_missing, proto_string(dm->diskid));
		}
	}
}

static const char *disk_name(const struct transit_facts *facts, const char *diskid)
{
	const Vx__Config *config = transit_of(facts->source.config, facts->transit) != NULL
					   ? facts->source.config
					   : facts->target.config;

	return config_disk_name(config->parcel ?: config, diskid);
}

static void label_note(struct configd *configd, const char *diskid, struct transit_facts *facts,
		       Vx__TransitStep *step)
{
	const struct disk *disk =
		disk_is_seen(configd->disks, diskid) ? disk_by_id(configd->disks, diskid) : NULL;
	const struct disk_label *label = disk != NULL ? &disk->label : NULL;
	bool of_source = label != NULL && strcmp(label->dgid, facts->transit->source_dgid) == 0;
	bool of_target = label != NULL && strcmp(label->dgid, facts->transit->target_dgid) == 0;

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

static bool move_fits(struct configd *configd, const struct transit_facts *facts,
		      const Vx__TransitStep *step)
{
	const Vx__Transit *transit = facts->transit;
	const struct transit_groups groups = { facts->source.config, facts->target.config,
					       cview_epoch(&configd->cluster) };
	Vx__Reply *reply = PROTO_NEW(vx__reply, Vx__Reply);
	Vx__TransitStep rehearsed = *step;

	rehearsed.n_missing = 0; /* A disk that is away is waited for. */

	bool fits = (transit->kind != VX__TRANSIT_KIND__TRANSIT_SPLIT ||
		     group_by_name_on_node(configd, transit->target) == NULL) &&
		    plan_transit_rehearse(&groups, &rehearsed, reply) == 0;

	proto_free(reply);
	return fits;
}

static struct transit_side side_of(struct configd *configd, const char *dgid)
{
	return (struct transit_side){ group_find(configd, dgid) != NULL,
				      group_enabled_config(configd, dgid) };
}

/* Fills in the step. Returns false, and why, if the move must wait. */
static bool step_choose(struct configd *configd, const Vx__Transit *transit,
			const Vx__Request *request, Vx__TransitStep *step, char *out_reason)
{
	const struct flags flags = request_flags(request);
	const struct group *target = group_find_on_node(configd, transit->target_dgid);
	struct memory_group known;
	struct transit_facts facts = {
		.source = side_of(configd, transit->source_dgid),
		.target = side_of(configd, transit->target_dgid),
		.target_was_used =
			memory_get(configd->memory, transit->target_dgid, &known) ||
			(target != NULL && (target->config != NULL || target->configd != configd)),
		.force = flags.force,
		.clean = flags.clean,
		.remove = flags.remove_records,
	};
	const Vx__Transit *in_source = transit_of(facts.source.config, transit);

	facts.target_is_unproven = !facts.target_was_used;
	facts.transit = in_source ?: transit;
	step->transit = proto_clone(facts.transit);
	for (size_t i = 0; i < transit->n_disk; i++) {
		label_note(configd, transit->disk[i], &facts, step);
	}
	facts.fits = in_source != NULL && transit_of(facts.target.config, transit) == NULL &&
		     move_fits(configd, &facts, step);
	if (!transit_next(&facts, &step->action, out_reason)) {
		return false;
	}
	step->leaves_stopped = flags.no_start;
	missing_add(configd, group_enabled_config(configd, transit_step_group(step)), step);
	return true;
}

struct group *request_transit_queue(struct group *named, const Vx__Request *request)
{
	const Vx__Transit *transit = request_begins(request) ? NULL : group_transit(named);
	Vx__TransitStep *step = PROTO_NEW(vx__transit_step, Vx__TransitStep);
	char reason[VX_REASON_MAX];
	struct group *group = named;

	if (transit != NULL && step_choose(named->configd, transit, request, step, reason)) {
		group = group_find(named->configd, transit_step_group(step));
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

static int step_plan(struct request *req, const Vx__TransitStep *step)
{
	struct configd *configd = req->configd;
	const struct transit_groups groups = {
		group_enabled_config(configd, step->transit->source_dgid),
		group_enabled_config(configd, step->transit->target_dgid),
		cview_epoch(&configd->cluster)
	};

	log_info("dg=%s %s to %s: %s", step->transit->source, transit_word(step->transit),
		 step->transit->target, transit_action_text(step->action));
	return plan_transit_step(&groups, step, &req->plan, req->reply);
}

static int group_check_enabled(struct request *req, const struct group *group)
{
	char state[2 * VX_REASON_MAX];

	snprintf(state, sizeof(state), "disabled: %s", group->reason);
	return group->state == GROUP_ENABLED ? request_transit_check(req, group)
					     : transit_say(req, STATE_INVALID, group->name, state);
}

static int first_step_plan(struct request *req, const struct plan_env *env, Vx__TransitStep *step)
{
	struct configd *configd = req->configd;
	const Vx__Request *request = req->request;
	const struct verb *verb = request_verb(request);
	char usage[VX_REASON_MAX];

	if (request->n_operand < verb->min || request->n_operand > verb->max) {
		return transit_say(req, USAGE, verb_usage(verb, true, usage, sizeof(usage)));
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
		error = transit_say(req, GROUP_EXISTS, request->operand[1]);
	}
	if (error != 0) {
		return error;
	}

	const struct transit_groups groups = { req->group->config,
					       target != NULL ? target->config : NULL,
					       cview_epoch(&configd->cluster) };

	missing_add(configd, groups.source, step);
	configd->request_context->dgids++; /* A split takes the serial number of env. */
	return plan_transit_begin(&groups, request, env, step, req->reply) ?: step_plan(req, step);
}

static int next_step_plan(struct request *req, Vx__TransitStep *step)
{
	struct configd *configd = req->configd;
	const Vx__Request *request = req->request;
	const struct group *named = request_is_internal(request)
					    ? group_find(configd, request->group)
					    : group_by_name(configd, plan_group(request));
	const Vx__Transit *transit = named != NULL ? group_transit(named) : NULL;
	char reason[VX_REASON_MAX];

	if (transit == NULL) {
		return named != NULL ? group_check_enabled(req, named) : 0;
	}
	if (group_is_changing(group_find(configd, transit->source_dgid)) ||
	    group_is_changing(group_find(configd, transit->target_dgid))) {
		return -VX_E_AGAIN;
	}
	if (!step_choose(configd, transit, request, step, reason)) {
		return transit_say(req, TRANSIT_WAITS, transit_word(transit), transit->source,
				   transit->target, reason);
	}
	if (group_find(configd, transit_step_group(step)) != req->group) {
		return 0; /* The move has gone on since the request was queued. */
	}
	if (request_flags(request).dry_run) {
		snprintf(reason, sizeof(reason), "next    %s", transit_action_text(step->action));
		PROTO_ADD(req->reply->line, req->reply->n_line, proto_string(reason));
	}
	return step_plan(req, step);
}

int request_transit_plan(struct request *req, const struct plan_env *env,
			 Vx__TransitStep **out_step)
{
	*out_step = PROTO_NEW(vx__transit_step, Vx__TransitStep);
	return request_begins(req->request) ? first_step_plan(req, env, *out_step)
					    : next_step_plan(req, *out_step);
}
