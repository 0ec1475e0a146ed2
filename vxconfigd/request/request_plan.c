// SPDX-License-Identifier: GPL-2.0-or-later
/* From a request to a proposal: what it needs to know is gathered, then plan.h works it out. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/api/author.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/group/record_search.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/plan/plan_harm.h"
#include "vxconfigd/request/context.h"
#include "vxconfigd/request/ownership.h"
#include "vxconfigd/request/request_queue.h"
#include "vxconfigd/group/shelf.h"
#include "vxconfigd/txn/txn_run.h"
#include "vxconfigd/request/request_group_move.h"
#include "vxconfigd/txn/txn_group_move.h"

struct request_scan {
	struct request *req;
	void (*done)(struct request *req, int error);
};

/* ---- proposals ---- */

void request_unplan(struct request *req)
{
	proto_free(req->propose);
	req->propose = NULL;
	if (req->plan != NULL) {
		plan_free(req->plan);
		req->plan = NULL;
	}
	proto_free(req->refusal);
	req->refusal = NULL;
	proto_free(req->reply); /* with what the planner said */
	req->reply = PROTO_NEW(vx__reply, Vx__Reply);
}

static Vx__Propose *request_propose_new(struct request *req, Vx__TxnKind kind, const char *dgid,
					const char *group)
{
	Vx__Propose *propose = PROTO_NEW(vx__propose, Vx__Propose);

	propose->txid.data = proto_grow(NULL, 0, ID_BYTES);
	propose->txid.len = ID_BYTES;
	memcpy(propose->txid.data, req->request->txid.data, ID_BYTES);
	propose->attempt = req->attempt;
	propose->kind = kind;
	propose->nodeid = req->nodeid;
	propose->dry_run = request_flags(req->request).dry_run || req->refusal != NULL;
	propose->destroy = request_is(req->request, VERB_vxdg_destroy);
	proto_string_set(&propose->dgid, dgid);
	proto_string_set(&propose->group, group);
	propose->author = author_new(req->request, cview_name(&req->configd->cluster, req->nodeid));
	return propose;
}

static void request_propose_base(struct request *req, const struct group *group)
{
	req->propose->base_epoch = group->config->epoch;
	req->propose->base_seq = group->config->seq;
}

/* A plan as a proposal. What belongs to the message is copied: the plan lives on for the writes. */
static void request_propose_plan(struct request *req, const struct plan *plan)
{
	Vx__Propose *propose = req->propose;

	if (plan->delta != NULL) {
		propose->delta = proto_clone(plan->delta);
	}
	if (plan->config != NULL) {
		propose->config = proto_clone(plan->config);
		propose->config->epoch = cview_epoch(&req->configd->cluster);
		propose->config->seq = 1;
		group_config_own(req->configd, propose->config);
		propose->hash = config_hash(propose->config);
		config_outcome_add(propose->config, propose->txid.data, true, propose->author);
	}
	for (size_t i = 0; i < plan->quiesce_count; i++) {
		PROTO_ADD(propose->quiesce, propose->n_quiesce, plan->quiesce[i]);
	}
	for (size_t i = 0; i < plan->need_disk_count; i++) {
		PROTO_ADD(propose->need_disk, propose->n_need_disk,
			  proto_string(plan->need_disk[i]));
	}
}

void request_propose_change(struct request *req)
{
	req->propose = request_propose_new(req, req->plan->kind, req->group->dgid, req->group->name);
	request_propose_plan(req, req->plan);
	if (req->plan->kind != VX__TXN_KIND__TXN_IMPORT) {
		request_propose_base(req, req->group);
	}
}

int request_propose_fits(struct request *req)
{
	if (vx__propose__get_packed_size(req->propose) > plan_room(req->group->config) - 64) {
		return message_add(req->reply, req->request->tool, MSG_TOO_LARGE,
				   req->propose->group);
	}
	return 0;
}

static uint32_t request_protocol(const struct configd *configd)
{
	return configd->cluster.member ? configd->cluster.view->protocol : VX_PROTOCOL_MAX;
}

void request_plan_env(struct request *req, struct plan_env *env)
{
	struct configd *configd = req->configd;

	*env = (struct plan_env){
		.node = configd->cluster.node,
		.host = configd->host,
		.cluster = configd->cluster.member ? configd->cluster.cluster : "",
		.now_s = clock_wall_ms() / 1000,
		.serial = configd->request_context->dgids + 1,
		.protocol = request_protocol(configd),
		.has_key = configd->cluster.has_key,
		.heartbeat_of = disk_heartbeat_of,
		.heartbeat_ctx = configd->disks,
		.content = req->content,
		.content_count = req->content_count,
	};
	id_make(env->random);
}

const Vx__Config *request_base(const struct request *req)
{
	return req->base != NULL ? req->base : req->group != NULL ? req->group->config : NULL;
}

/* A group that is being made: everything about it hangs on the new group from now on. */
static int request_make_group(struct request *req, const Vx__Config *config)
{
	struct group *group;
	int rc = group_add(req->configd, config->dg->dgid, config->dg->name, &group);

	if (rc != 0) {
		return message_add(req->reply, req->request->tool, MSG_LIMIT, config->dg->name,
				   VX_GROUPS_MAX, "disk groups");
	}
	req->configd->request_context->dgids++;
	req->group = group;
	steps_open_group(group);
	return 0;
}

static int request_plan_now(struct request *req)
{
	struct group *group = req->group;
	struct plan_env env;
	Vx__DiskInfo **disk;
	size_t count = request_disks(req->configd, &disk);
	struct plan *plan;
	int rc;

	request_plan_env(req, &env);
	env.disk = (const Vx__DiskInfo *const *)disk;
	env.disk_count = count;
	if (request_base(req) != NULL) {
		setback_find(request_base(req), disk_stamp_of, req->configd->disks, &env.setback);
	}
	if (group != NULL && request_base(req) == group->config) {
		env.owners = group->owners;
	}
	rc = plan_make(request_base(req), req->request, &env, &plan, req->reply);
	if (rc != 0 && plan_harm_asks_for_force(req->reply)) { /* V250: -f is advised only where it would help. */
		req->refusal = req->reply;
		req->reply = PROTO_NEW(vx__reply, Vx__Reply);
		env.waives_content = true;
		rc = plan_make(request_base(req), req->request, &env, &plan, req->reply);
	}
	setback_free(&env.setback);
	proto_free_list(disk, count);
	if (rc != 0) {
		return rc;
	}
	if (plan->delta != NULL && delta_is_empty(plan->delta) && !plan->flush) {
		plan_free(plan);
		return 0; /* nothing to do */
	}
	req->plan = plan;
	if (plan->kind == VX__TXN_KIND__TXN_IMPORT) {
		rc = request_make_group(req, plan->config);
		if (rc != 0) {
			return rc;
		}
	}
	request_propose_change(req);
	if (request_is(req->request, VERB_vxdg_deport)) {
		rc = ownership_plan_deport(req);
	}
	return rc != 0 ? rc : request_propose_fits(req);
}

/* T25: the proposal has the step and the hash of its result in place of the records. Takes step. */
static int request_propose_step(struct request *req, Vx__GroupMoveStep *step)
{
	const struct group *group = req->group;
	Vx__Propose *propose = request_propose_new(req, req->plan->kind, group->dgid, group->name);

	req->propose = propose;
	request_propose_plan(req, req->plan);
	proto_free(propose->delta);
	proto_free(propose->config);
	propose->delta = NULL;
	propose->config = NULL;
	propose->step = step;
	propose->hash = txn_group_move_hash(group, req->plan);
	propose->destroy = req->plan->kind == VX__TXN_KIND__TXN_DEPORT;
	propose->forced = propose->destroy && group->state == GROUP_DISABLED;
	if (group->config != NULL) {
		request_propose_base(req, group);
	}
	return request_propose_fits(req);
}

static int request_plan_group_move(struct request *req)
{
	Vx__GroupMoveStep *step = NULL;
	struct plan_env env;

	request_plan_env(req, &env);
	if (request_base(req) != NULL) {
		setback_find(request_base(req), disk_stamp_of, req->configd->disks, &env.setback);
	}

	int rc = request_group_move_plan(req, &env, &step);

	setback_free(&env.setback);
	if (rc == 0 && req->plan != NULL && req->plan->config != NULL) {
		rc = request_make_group(req, req->plan->config);
	}
	if (rc != 0 || req->plan == NULL) {
		proto_free(step);
		return rc;
	}
	return request_propose_step(req, step);
}

/* ---- vxdg set activation= ---- */

static int request_plan_activation(struct request *req, const char *text)
{
	struct group *group = req->group;
	Vx__Activation mode;
	uint32_t other;

	if (activation_parse(text, &mode) != 0) {
		return message_add(req->reply, req->request->tool, MSG_ATTR_INVALID, "activation",
				   text, ACTIVATION_WORDS);
	}
	if (!group_is_shared(group)) {
		return message_add(req->reply, req->request->tool, MSG_STATE_INVALID, group->name,
				   "private: only shared disk groups have activation modes");
	}
	if (activation_check(&group->activation, req->nodeid, mode, &other) != 0) {
		return message_add(req->reply, req->request->tool, MSG_ACTIVATION_CONFLICT,
				   group->name, activation_name(mode),
				   activation_name(activation_get(&group->activation, other)),
				   cview_name(&req->configd->cluster, other));
	}
	if (activation_get(&group->activation, req->nodeid) == mode) {
		return 0;
	}
	req->propose =
		request_propose_new(req, VX__TXN_KIND__TXN_ACTIVATE, group->dgid, group->name);
	req->propose->activation = mode;
	request_propose_base(req, group);
	return 0;
}

/* ---- */

/*
 * A disabled group is given up: what its copies hold is in doubt, so they are left as they are, and
 * only labels that name it change (T12 holds: a deport does not make the nodes forget).
 */
static int request_plan_forced(struct request *req)
{
	struct group *group = req->group;
	char text[2 * VX_REASON_MAX];

	req->propose = request_propose_new(req, VX__TXN_KIND__TXN_DEPORT, group->dgid, group->name);
	req->propose->forced = true;
	if (group->config != NULL) {
		request_propose_base(req, group);
	}
	log_warning("dg=%s %s by force: %s", group->name, req->request->verb, group->reason);
	snprintf(text, sizeof(text), "warning: disk group %s was disabled (%.400s): its configuration copies "
		 "are left as they are", group->name, group->reason);
	PROTO_ADD(req->reply->line, req->reply->n_line, proto_string(text));
	return request_propose_fits(req);
}

static bool request_leaves(const Vx__Request *request)
{
	return request_is(request, VERB_vxdg_destroy) || request_is(request, VERB_vxdg_deport);
}

static int request_plan_disabled(struct request *req)
{
	const Vx__Request *request = req->request;
	char state[2 * VX_REASON_MAX];

	if (request_leaves(request) && request_flags(request).force && !ownership_is_passed(request)) {
		return request_plan_forced(req);
	}
	snprintf(state, sizeof(state), "disabled: %.400s%s", req->group->reason,
		 request_leaves(request) ? " (-f deports or destroys it anyway)" : "");
	return message_add(req->reply, request->tool, MSG_STATE_INVALID, req->group->name, state);
}

static int request_plan_choose(struct request *req)
{
	const Vx__Request *request = req->request;
	const char *mode =
		request_is(request, VERB_vxdg_set) ? request_attr(request, "activation") : NULL;

	if (request_is_group_move(request)) {
		return request_plan_group_move(req);
	}
	if (req->group != NULL && req->group->state == GROUP_DISABLED) {
		return request_plan_disabled(req);
	}
	if (mode != NULL && request->n_attr == 1) {
		return request_plan_activation(req, mode);
	}
	if (request_is_internal(request)) {
		return request_plan_internal(req);
	}
	return (req->group != NULL ? request_group_move_check(req, req->group) : 0) ?: request_plan_now(req);
}

/*
 * Does it name a disk that a change under way takes? Then it is planned on what becomes of that (T16):
 * nobody is refused on the grounds of what may yet fail.
 */
static bool request_disk_is_taken(const struct request *req)
{
	struct configd *configd = req->configd;

	for (size_t i = 0; i < req->request->n_operand; i++) {
		const char *equals = strchr(req->request->operand[i], '=');
		const struct disk *disk =
			req->request->n_disk > 0
				? disk_by_id(configd->disks, req->request->disk[i]->diskid)
				: disk_by_device(configd->disks, equals != NULL ? equals + 1 : req->request->operand[i]);

		if (disk != NULL &&
		    group_with_disk(configd, disk->label.diskid, GROUP_HAS, NULL) == NULL &&
		    group_with_disk(configd, disk->label.diskid, GROUP_PLANS, NULL) != NULL) {
			return true;
		}
	}
	return false;
}

static void request_on_scanned(void *ctx);

static void request_on_searched(void *ctx, int error, const struct disk_content *found)
{
	const struct request_scan *scan = ctx;
	struct plan_content *content = &scan->req->content[scan->req->content_count - 1];

	content->error = error;
	if (error == 0) {
		snprintf(content->words, sizeof(content->words), "%s", found->words);
		snprintf(content->identity, sizeof(content->identity), "%s %s", found->type, found->uuid);
	}
	request_on_scanned(ctx);
}

/* V251: a plan that lacks the content of a target is made again after the search for it. */
static void request_plan_end(struct request_scan *scan, int rc)
{
	struct request *req = scan->req;
	const uint64_t rid = rc == 0 && req->plan != NULL ? req->plan->unsearched_rid : 0;

	if (rid != 0) {
		request_unplan(req);
		PROTO_ADD(req->content, req->content_count, (struct plan_content){ .rid = rid });
		record_search(req->group, rid, request_on_searched, scan);
		return;
	}
	free(req->content);
	req->content = NULL;
	req->content_count = 0;
	scan->done(req, rc);
	free(scan);
}

static struct request_scan *request_scan_new(struct request *req, void (*done)(struct request *req, int error))
{
	struct request_scan *scan = proto_grow(NULL, 0, sizeof(*scan));

	*scan = (struct request_scan){ .req = req, .done = done };
	return scan;
}

static void request_on_scanned(void *ctx)
{
	struct request_scan *scan = ctx;
	struct request *req = scan->req;
	int rc = 0;

	if (!req->lost && req->group != NULL && req->group->config != NULL) {
		shelf_set(req->configd->shelf, req->group->config); /* disks of its copies may be back */
	}
	if (!req->lost && req->configd->cluster.member) {
		rc = !request_is_group_move(req->request) && request_disk_is_taken(req) ? -VX_E_AGAIN : request_plan_choose(req);
	}
	request_plan_end(scan, rc);
}

/* V78: a plex is trusted only on a heartbeat that was read for this request. */
static bool request_needs_heartbeats(const struct request *req)
{
	return req->group->config != NULL && config_has_proofs(req->group->config);
}

bool request_takes_mirror(const struct request *req)
{
	const struct verb *verb = request_verb(req->request);

	return verb != NULL && (verb->purpose & PURPOSE_FEWER_MIRRORS) != 0 && !LIFE_MUTANT(V93_SCAN);
}

void request_plan(struct request *req, void (*done)(struct request *req, int error))
{
	const Vx__Request *request = req->request;
	/* the disks may have been initialised on another node a moment ago */
	bool takes = request_is(request, VERB_vxdg_init) || request_is(request, VERB_vxdg_adddisk);
	bool looks = takes || request_scans_first(request) || request_has_trait(request, TRAIT_SCANS_FIRST) ||
		     request_is_group_move(request);

	if (request_is(request, VERB_vxdg_import)) {
		request_plan_import(req, done);
	} else if (takes && request_disk_is_taken(req)) {
		done(req, -VX_E_AGAIN);
	} else if (looks || (!request_is_internal(request) && req->group != NULL &&
			     (group_misses_disk(req->group) || request_needs_heartbeats(req) || request_takes_mirror(req)))) {
		/* it may have come back since they were looked at; who hangs costs that time once only */
		disk_scan(req->configd->disks, request_on_scanned, request_scan_new(req, done));
	} else {
		request_plan_end(request_scan_new(req, done), request_plan_choose(req));
	}
}

int request_plan_after(struct request *req, const Vx__Config *base)
{
	int rc;

	req->base = base;
	rc = request_plan_choose(req);
	req->base = NULL;
	return req->refusal != NULL || (req->plan != NULL && req->plan->unsearched_rid != 0) ? -VX_E_AGAIN : rc;
}
