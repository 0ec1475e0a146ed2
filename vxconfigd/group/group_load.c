// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What vxiod runs of a group. It is told the whole configuration once, and from then on only the volumes that
 * changed (DESIGN.md V45), as long as nothing is in doubt:
 *
 *   the same connection, the content that it was told last, the same activation, the same ways to
 *   the disks, no change of the group or its disks      -> IodChange, with the end of the suspension
 *   anything else, or vxiod refuses the change	         -> IodLoad
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/fnv.h"
#include "base/format/remote_path.h"
#include "base/log.h"
#include "base/proto.h"
#include "vxconfigd/group/context.h"
#include "vxconfigd/group/exports.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/group/group_lease.h"
#include "vxconfigd/state/node_site.h"

struct group_load_call {
	TAILQ_ENTRY(group_load_call) next;
	struct configd *configd;
	uint64_t serial;
	char dgid[64];
	bool change; /* only what changed was told */
	uint8_t resume[ID_BYTES]; /* ... and what was suspended for this transaction was to go on */
	size_t resume_length;
	void (*done)(void *ctx, int error, const char *reason);
	void *ctx;
};

/* ---- the ways to the disks ---- */

size_t group_paths(struct configd *configd, const Vx__Config *config, Vx__DiskPath ***out_path)
{
	Vx__DiskPath **list = NULL;
	size_t count = 0;

	for (size_t i = 0; i < config->n_dm; i++) {
		const struct disk *disk = disk_by_id(configd->disks, config->dm[i]->diskid);

		if (disk != NULL && disk->target != NULL) {
			Vx__DiskPath *path = PROTO_NEW(vx__disk_path, Vx__DiskPath);

			proto_string_set(&path->diskid, config->dm[i]->diskid);
			proto_string_set(&path->path, disk->target);
			proto_string_set(&path->udid, disk->udid);
			path->sector_bytes = path_is_remote(disk->target) ? disk->sector_bytes : 0;
			path->no_holes = !disk_gets_holes(configd->disks, disk);
			PROTO_ADD(list, count, path);
		}
	}
	*out_path = list;
	return count;
}

/* Equal as long as each disk is where it was. */
static uint64_t group_paths_hash(Vx__DiskPath *const *path, size_t count)
{
	uint64_t hash = fnv_add_text(count, node_site()); /* V155: another site needs a whole load too. */

	for (size_t i = 0; i < count; i++) {
		hash = fnv_add_text(fnv_add_text(fnv_add_text(hash + path[i]->no_holes, path[i]->diskid), path[i]->path), path[i]->udid);
	}
	return hash;
}

/* ---- telling ---- */

static void group_on_loaded(void *ctx, int error, const char *reason, const Vx__Ipc *answer);

static void group_resume(struct configd *configd, uint8_t *txid, size_t length)
{
	Vx__IodResume resume = VX__IOD_RESUME__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	resume.txid.data = txid;
	resume.txid.len = length;
	msg.body_case = VX__IPC__BODY_IOD_RESUME;
	msg.iod_resume = &resume;
	iod_call(configd->iod, &msg, NULL, NULL);
}

void group_resume_pending(struct group *group)
{
	if (group->pending.suspended) {
		group_resume(group->configd, group->pending.propose->txid.data,
			     group->pending.propose->txid.len);
		group->pending.suspended = false;
	}
}

static void group_tell_whole(struct group *group, struct group_load_call *call)
{
	struct configd *configd = group->configd;
	Vx__IodLoad load = VX__IOD_LOAD__INIT;
	Vx__Config config = *group->config;
	Vx__Ipc msg = VX__IPC__INIT;

	group_lease_set_disks(configd, group->config);
	config.n_outcome = 0; /* who asked for what is no business of vxiod's */
	load.config = &config;
	load.is_imported = group->is_imported;
	load.site = (char *)node_site();
	load.force = true; /* whether a volume may go was asked before (T2) */
	load.activation = group_activation(group);
	load.n_path = group_paths(configd, group->config, &load.path);
	msg.body_case = VX__IPC__BODY_IOD_LOAD;
	msg.iod_load = &load;
	if (group->told.connection != 0 && group->told.paths != group_paths_hash(load.path, load.n_path)) {
		group->rerouted_ms = clock_ms();
	}
	group->told = (struct group_told){ .connection = iod_connection(configd->iod),
					   .epoch = config.epoch,
					   .seq = config.seq,
					   .activation = load.activation,
					   .disks = load.n_path,
					   .paths = group_paths_hash(load.path, load.n_path) };
	group->touched = (struct touched){ 0 };
	group->is_imported = false;
	call->change = false;
	iod_call(configd->iod, &msg, group_on_loaded, call);
	proto_free_list(load.path, load.n_path);
}

static bool group_may_tell_change(const struct group *group, uint64_t paths)
{
	const struct group_told *told = &group->told;

	return told->connection != 0 && told->connection == iod_connection(group->configd->iod) &&
	       told->paths == paths &&
	       told->activation == group_activation(group) && !group->touched.all;
}

/* False: the whole must be told. */
static bool group_tell_change(struct group *group, struct group_load_call *call)
{
	struct configd *configd = group->configd;
	const Vx__Propose *propose = group->pending.propose;
	Vx__IodChange change = VX__IOD_CHANGE__INIT;
	Vx__Config part;
	Vx__Ipc msg = VX__IPC__INIT;

	change.n_path = group_paths(configd, group->config, &change.path);
	if (!group_may_tell_change(group, group_paths_hash(change.path, change.n_path))) {
		proto_free_list(change.path, change.n_path);
		return false;
	}
	touched_pick_indexed(&group->touched, group->config, &group->owners, &part, &change.gone_rid,
			     &change.n_gone_rid);
	change.config = &part;
	change.base_epoch = group->told.epoch;
	change.base_seq = group->told.seq;
	if (group->pending.suspended && propose->txid.len <= sizeof(call->resume)) {
		change.resume = propose->txid;
		call->resume_length = propose->txid.len;
		memcpy(call->resume, propose->txid.data, propose->txid.len);
		group->pending.suspended = false;
	}
	msg.body_case = VX__IPC__BODY_IOD_CHANGE;
	msg.iod_change = &change;
	call->change = true;
	group->told.epoch = part.epoch;
	group->told.seq = part.seq;
	group->touched = (struct touched){ 0 };
	iod_call(configd->iod, &msg, group_on_loaded, call);
	touched_free(&part);
	free(change.gone_rid);
	proto_free_list(change.path, change.n_path);
	return true;
}

/* ---- answers ---- */

static bool group_is_refused(const struct group_load_call *call, int error)
{
	return call->change && error == -VX_E_STALE;
}

/* Nothing of the change happened, and what was suspended for it still is. False: it is over anyway. */
static bool group_tell_again(struct group_load_call *call, int error)
{
	struct configd *configd = call->configd;
	struct group *group = group_find(configd, call->dgid);

	log_info("dg=%s vxiod is told the whole configuration: %s",
		 group != NULL ? group->name : call->dgid, vx_strerror(error));
	if (group == NULL || group->config == NULL || !group->loaded) {
		return false;
	}
	group_tell_whole(group, call);
	if (call->resume_length > 0) {
		group_resume(configd, call->resume, call->resume_length);
	}
	return true;
}

static void group_on_loaded(void *ctx, int error, const char *reason, const Vx__Ipc *answer)
{
	struct group_load_call *call = ctx;
	struct configd *configd = call->configd;
	struct group *group;
	char text[VX_REASON_MAX];

	(void)answer;
	if (group_is_refused(call, error)) {
		if (group_tell_again(call, error)) {
			return;
		}
		error = 0;
	}
	group = group_find(configd, call->dgid);
	TAILQ_REMOVE(&configd->group_context->loads, call, next);
	if (error == 0 && reason[0] != '\0' && group != NULL) { /* it had let go of its volumes: it runs nothing of this */
		group->touched.all = true;
	}
	if (error != 0 && !configd->leaving) {
		snprintf(text, sizeof(text), "dg=%s vxiod cannot run the configuration: %s%s%s",
			 group != NULL ? group->name : call->dgid, vx_strerror(error),
			 reason[0] != '\0' ? ": " : "", reason);
		log_err("%s", text);
		/* A node that does not run what was committed must not go on beside those that do.
		 */
		if (group != NULL && configd->cluster.settled && error != -VX_E_NODAEMON) {
			clust_abort(configd->clust, text);
		}
	}
	if (call->done != NULL) {
		call->done(call->ctx, error, reason);
	}
	free(call);
	configd->ops->group_loaded(configd);
}

static struct group_load_call *group_load_begin(struct group *group,
						void (*done)(void *ctx, int error,
							     const char *reason),
						void *ctx)
{
	struct group_load_call *call = proto_grow(NULL, 0, sizeof(*call));
	struct configd *configd = group->configd;

	*call = (struct group_load_call){
		.configd = configd, .serial = ++configd->group_context->load_serial, .done = done, .ctx = ctx
	};
	snprintf(call->dgid, sizeof(call->dgid), "%s", group->dgid);
	TAILQ_INSERT_TAIL(&configd->group_context->loads, call, next);
	return call;
}

bool group_is_loading(const struct configd *configd, uint64_t serial)
{
	const struct group_load_call *oldest = TAILQ_FIRST(&configd->group_context->loads);

	return oldest != NULL && oldest->serial <= serial;
}

/* vxiod has let go of its volumes: only an answer in its order. */
static void group_tell_nothing(struct group *group, struct group_load_call *call)
{
	Vx__IodQuery query = VX__IOD_QUERY__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	msg.body_case = VX__IPC__BODY_IOD_QUERY;
	msg.iod_query = &query;
	group->told.connection = 0;
	iod_call(group->configd->iod, &msg, group_on_loaded, call);
}

void group_load(struct group *group, void (*done)(void *ctx, int error, const char *reason), void *ctx)
{
	struct configd *configd = group->configd;
	struct group_load_call *call = group_load_begin(group, done, ctx);

	group->loaded = !configd->leaving;
	if (configd->leaving) {
		group_tell_nothing(group, call);
	} else if (!group_tell_change(group, call)) {
		group_tell_whole(group, call);
	}
	group_notes_save(configd);
	group_claims_update(configd);
	exports_update(configd);
}

void group_unload(struct group *group)
{
	struct configd *configd = group->configd;
	Vx__IodUnload unload = VX__IOD_UNLOAD__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	unload.dgid = group->dgid;
	unload.force = true;
	msg.body_case = VX__IPC__BODY_IOD_UNLOAD;
	msg.iod_unload = &unload;
	group->loaded = false;
	group->told.connection = 0;
	iod_call(configd->iod, &msg, group_on_loaded, group_load_begin(group, NULL, NULL));
	group_notes_save(configd);
}

bool group_has_new_paths(const struct group *group)
{
	Vx__DiskPath **path;
	size_t count;

	if (group->gone || !group->loaded || group->config == NULL) {
		return false;
	}
	count = group_paths(group->configd, group->config, &path);

	bool has_changed = group->told.connection != 0 && count >= group->told.disks &&
			   group_paths_hash(path, count) != group->told.paths;

	proto_free_list(path, count);
	return has_changed;
}

void group_find_disks(struct group *group)
{
	if (group->taking_over || group->pending.propose != NULL || !cview_is_settled(&group->configd->cluster)) {
		return; /* the next load, or look, has it */
	}
	if (group_has_new_paths(group)) {
		group_load(group, NULL, NULL);
	}
}

void event_on_told(void *ctx, int error, const char *reason, const Vx__Ipc *answer)
{
	(void)ctx;
	(void)answer;
	if (error != 0) {
		log_warning("vxiod: %s", reason);
	}
}

void iod_fail_writes(struct configd *configd, const char *dgid, uint64_t vol_rid, bool is_blind)
{
	Vx__IodLocal local = VX__IOD_LOCAL__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	local.dgid = (char *)(uintptr_t)dgid;
	local.vol_rid = vol_rid;
	local.is_blind = is_blind;
	msg.body_case = VX__IPC__BODY_IOD_LOCAL;
	msg.iod_local = &local;
	iod_call(configd->iod, &msg, event_on_told, NULL);
}

uint64_t group_load_serial(const struct configd *configd)
{
	return configd->group_context->load_serial;
}
