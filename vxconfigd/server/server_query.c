// SPDX-License-Identifier: GPL-2.0-or-later
/* What is asked about groups and their records: vxdg list and free, vxprint, vxinfo, maxsize. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/errors.h"
#include "base/proto.h"
#include "base/model/availability.h"
#include "vxconfigd/group/disk_access.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/volume/redundancy.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/plan/query.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/record/touched.h"
#include "vxconfigd/server/server.h"
#include "vxconfigd/group/shelf.h"
#include "vxconfigd/group/partition.h"
#include "vxconfigd/plan/group/plan_group_move.h"
#include "vxconfigd/plan/plan.h"

/* config has the records to send, or is NULL. */
static Vx__GroupInfo *query_group_info(struct group *group, const Vx__Config *config)
{
	struct cview *cluster = &group->configd->cluster;
	Vx__GroupInfo *info = PROTO_NEW(vx__group_info, Vx__GroupInfo);
	bool shared = group_is_shared(group);
	char state[64];

	if (config != NULL) {
		info->config = proto_clone(config);
		info->n_path = group_paths(group->configd, config, &info->path);
		for (size_t i = 0; i < config->n_dm; i++) {
			const char *diskid = config->dm[i]->diskid;

			if (disk_access_is_lost(group, diskid)) {
				PROTO_ADD(info->missing_disk, info->n_missing_disk, proto_string(diskid));
			}
		}
	} else { /* only its name is known */
		info->config = PROTO_NEW(vx__config, Vx__Config);
		info->config->dg = PROTO_NEW(vx__dg, Vx__Dg);
		proto_string_set(&info->config->dg->name, group->name);
		proto_string_set(&info->config->dg->dgid, group->dgid);
		info->config->dg->shared = shared;
	}
	if (group->state == GROUP_ENABLED && group->configd->enabled) {
		snprintf(state, sizeof(state), "enabled%s", shared ? ",shared" : "");
	} else {
		snprintf(state, sizeof(state), "disabled");
		proto_string_set(&info->reason, group->reason);
		info->awaits_disks = !shared && group->state == GROUP_DISABLED && group->config != NULL &&
				     (!group->outage_is_judged || clock_ms() < group->outage_until_ms);
	}
	partition_describe(group, info);
	proto_string_set(&info->state, state);
	info->activation = group_activation(group);
	info->hash = config == NULL || config == group->config ? group_hash(group) : 0; /* An excerpt has none. */
	for (size_t i = 0; shared && i < cluster->peer_count; i++) {
		Vx__NodeActivation *node = PROTO_NEW(vx__node_activation, Vx__NodeActivation);

		node->nodeid = cluster->peer[i].nodeid;
		node->mode = activation_get(&group->activation, node->nodeid);
		proto_string_set(&node->node, cview_name(cluster, node->nodeid));
		PROTO_ADD(info->node, info->n_node, node);
	}
	return info;
}

Vx__GroupInfo *server_group_info(struct group *group, bool records)
{
	return query_group_info(group, records ? group->config : NULL);
}

static bool query_is_wanted(const Vx__Request *request, const struct group *group)
{
	if (group->gone || group->state == GROUP_NEW) {
		return false;
	}
	return request->group[0] == '\0' || strcmp(request->group, group->name) == 0;
}

bool server_group_known(const struct ask *ask, Vx__Reply *reply)
{
	const struct group *group;

	if (ask->request->group[0] == '\0') {
		return true;
	}
	GROUP_FOREACH_ON_NODE(group, ask->configd)
	{
		if (query_is_wanted(ask->request, group)) {
			return true;
		}
	}
	message_add(reply, ask->request->tool, MSG_GROUP_UNKNOWN, ask->request->group);
	return false;
}

bool server_has_record(const struct ask *ask, const char *name)
{
	const struct group *group;

	GROUP_FOREACH_ON_NODE(group, ask->configd)
	{
		if (group->config != NULL && query_is_wanted(ask->request, group) &&
		    config_name_used(group->config, name)) {
			return true;
		}
	}
	return false;
}

/* Every group, or the one of -g. */
static void query_add_groups(const struct ask *ask, Vx__Reply *reply)
{
	struct group *group;

	GROUP_FOREACH_ON_NODE(group, ask->configd)
	{
		if (query_is_wanted(ask->request, group)) {
			PROTO_ADD(reply->group, reply->n_group, server_group_info(group, true));
		}
	}
}

/* False: there is no such group, and reply says so. */
static bool query_groups(const struct ask *ask, Vx__Reply *reply)
{
	query_add_groups(ask, reply);
	return server_group_known(ask, reply);
}

/*
 * Copying, packing and unpacking a large group takes longer than the transaction that adds a volume to it.
 * So this chooses the one volume that is asked for, and those that its data lies in. It returns NULL if all are needed.
 */
static struct group *query_choose_volumes(const struct ask *ask, struct touched *out_chosen)
{
	const Vx__Request *request = ask->request;
	const char *name = request_is(request, VERB_vxinfo_info) && request->n_operand == 1 ? request->operand[0] : request->only_volume;
	struct group *group = group_by_name_on_node(ask->configd, request->group);
	const Vx__Vol *named = group != NULL && group->config != NULL && query_is_wanted(request, group) && name[0] != '\0'
				       ? config_vol(group->config, name)
				       : NULL;

	*out_chosen = (struct touched){ .all = named == NULL };
	touched_volume(out_chosen, named != NULL ? named->rid : 0);
	for (size_t i = 0; !out_chosen->all && i < out_chosen->count; i++) {
		const Vx__Vol *vol = config_vol_rid(group->config, out_chosen->vol_rid[i]);

		if (!volume_is_flat(vol)) {
			return NULL;
		}
		touched_volume(out_chosen, vol->snapshot_of);
		touched_volume(out_chosen, vol->link != NULL ? vol->link->source_rid : 0);
		touched_volume(out_chosen, vol->link != NULL ? vol->link->store_rid : 0);
	}
	return out_chosen->all ? NULL : group;
}

static void query_records(const struct ask *ask, Vx__Reply *reply)
{
	struct touched chosen;
	struct group *group = query_choose_volumes(ask, &chosen);
	Vx__Config excerpt;

	if (group == NULL) {
		query_groups(ask, reply);
		return;
	}
	touched_excerpt(&chosen, group->config, &group->owners, &excerpt);
	PROTO_ADD(reply->group, reply->n_group, query_group_info(group, &excerpt));
	touched_free(&excerpt);
}

void server_print(struct ask *ask)
{
	Vx__Reply *reply = ask_reply_new();

	query_records(ask, reply);
	ask_answer(ask, reply);
}

/* A group that is gone may be in what the nodes keep: the utility looks. */
void server_audit(struct ask *ask)
{
	Vx__Reply *reply = ask_reply_new();

	query_add_groups(ask, reply);
	server_io_ask(ask, reply);
}

/* ---- vxdg free ---- */

/* The devices are those of this node. */
static void query_add_free(const struct group *group, Vx__GroupInfo *info)
{
	if (group->config == NULL) {
		return;
	}
	info->free = query_free(group->config, &info->n_free);
	for (size_t i = 0; i < info->n_free; i++) {
		const Vx__Dm *dm = config_dm(group->config, info->free[i]->disk);
		const struct disk *disk = disk_by_id(group->configd->disks, dm->diskid);

		proto_string_set(&info->free[i]->device, disk != NULL ? disk->device : "-");
	}
}

void server_group_free(struct ask *ask)
{
	Vx__Reply *reply = ask_reply_new();

	query_groups(ask, reply);
	for (size_t i = 0; i < reply->n_group; i++) {
		struct group *group = group_find_on_node(ask->configd, reply->group[i]->config->dg->dgid);

		if (group != NULL) {
			query_add_free(group, reply->group[i]);
		}
	}
	ask_answer(ask, reply);
}

/* ---- vxdg list: with the state of the copies where a group is named ---- */

struct query_list {
	struct ask *ask;
	Vx__Reply *reply;
	unsigned int waiting;
};

struct query_copies {
	struct query_list *list;
	char dgid[64];
};

static void query_list_answered(struct query_list *list)
{
	if (--list->waiting == 0) {
		ask_answer(list->ask, list->reply);
		free(list);
	}
}

static void query_on_copies(void *ctx, struct copies_found *found)
{
	struct query_copies *copies = ctx;
	Vx__Reply *reply = copies->list->reply;

	for (size_t i = 0; i < reply->n_group; i++) {
		Vx__GroupInfo *info = reply->group[i];

		if (strcmp(info->config->dg->dgid, copies->dgid) != 0) {
			continue;
		}
		for (size_t k = 0; k < found->copy_count; k++) {
			PROTO_ADD(info->copy, info->n_copy, proto_clone(&found->copy[k]));
		}
	}
	query_list_answered(copies->list);
	free(copies);
}

static bool query_is_named(const Vx__Request *request, const char *name)
{
	return texts_have(request->operand, request->n_operand, name);
}

/* The master has them open. Others look anew which there are: disks came and went meanwhile. */
static struct copies *query_copies_of(const struct configd *configd, const struct group *group)
{
	struct copies *copies = cview_is_master(&configd->cluster)
					? shelf_find(configd->shelf, group->dgid)
					: NULL;

	if (copies == NULL && group->config != NULL) {
		copies = shelf_set(configd->shelf, group->config);
	}
	return copies != NULL ? copies : shelf_open(configd->shelf, group->dgid, group->config);
}

void server_group_list(struct ask *ask)
{
	struct query_list *list = proto_grow(NULL, 0, sizeof(*list));
	struct group *group;

	*list = (struct query_list){ .ask = ask, .reply = ask_reply_new(), .waiting = 1 };
	query_groups(ask, list->reply);
	GROUP_FOREACH_ON_NODE(group, ask->configd)
	{
		struct query_copies *item;
		struct copies *copies;

		if (!query_is_wanted(ask->request, group) ||
		    !query_is_named(ask->request, group->name)) {
			continue;
		}
		copies = query_copies_of(group->configd, group);
		if (copies != NULL) {
			item = proto_grow(NULL, 0, sizeof(*item));
			*item = (struct query_copies){ .list = list };
			snprintf(item->dgid, sizeof(item->dgid), "%s", group->dgid);
			list->waiting++;
			copies_read(copies, UINT64_MAX, query_on_copies, item);
		}
	}
	query_list_answered(list);
}

/* ---- vxinfo ---- */

/* V141: returns availability_of_volumes() with the disks that this node can access. */
static struct availability *query_availability(const Vx__Config *config, struct disk_set *disks)
{
	bool is_missing[VX_DISKS_MAX] = { false };

	for (size_t i = 0; i < config->n_dm; i++) {
		is_missing[i] = !disk_is_seen(disks, config->dm[i]->diskid);
	}
	return availability_of_volumes(config, is_missing);
}

/* Started is what this node's vxiod runs. */
static const char *query_condition(const Vx__Config *config, const Vx__Vol *vol, const struct availability *here,
				   const Vx__VolInfo *running)
{
	enum query_condition condition = query_volume_condition(config, vol);

	if (condition == QUERY_STARTED &&
	    (running == NULL || running->trouble[0] != '\0' || here->condition != VOLUME_READABLE)) {
		condition = QUERY_STARTED_UNUSABLE;
	}
	return query_condition_text(condition);
}

static void query_add_volumes(Vx__GroupInfo *info, const Vx__IodReport *report, struct disk_set *disks)
{
	struct availability *here = query_availability(info->config, disks);
	struct availability *recorded = availability_of_volumes(info->config, NULL);
	struct redundancy *redundancy = redundancy_of_volumes(info->config);
	const Vx__VolInfo **reported = record_alloc(info->config->n_vol + 1, sizeof(*reported));
	char detail[VX_REASON_MAX];

	for (size_t k = 0; report != NULL && k < report->n_vol; k++) {
		if (strcmp(report->vol[k]->group, info->config->dg->name) == 0) {
			reported[record_index(info->config, RECORD_VOL, report->vol[k]->rid)] = report->vol[k];
		}
	}
	for (size_t i = 0; i < info->config->n_vol; i++) {
		const Vx__Vol *vol = info->config->vol[i];
		const Vx__VolInfo *running = reported[i];
		Vx__VolInfo *item;

		item = running != NULL ? proto_clone(running)
				       : PROTO_NEW(vx__vol_info, Vx__VolInfo);
		if (running == NULL) {
			proto_string_set(&item->group, info->config->dg->name);
			proto_string_set(&item->name, vol->name);
			item->rid = vol->rid;
			item->kstate = vol->kstate;
		}
		proto_string_set(&item->condition, query_condition(info->config, vol, &here[i], running));
		if (volume_is_stopped(vol) && availability_lacks_disks(vol, &here[i], &recorded[i])) {
			proto_string_set(&item->condition, query_condition_text(QUERY_UNSTARTABLE));
			redundancy[i].state = REDUNDANCY_DEGRADED;
			redundancy[i].plexes.mirrors_current = 0;
		}
		redundancy_describe(&redundancy[i], detail);
		proto_string_set(&item->redundancy, redundancy_word(redundancy[i].state));
		proto_string_set(&item->redundancy_detail, detail);
		PROTO_ADD(info->vol, info->n_vol, item);
	}
	free(reported);
	free(redundancy);
	free(recorded);
	free(here);
}

struct query_info {
	struct ask *ask;
	uint64_t only_rid; /* vxiod was asked only for this volume; 0: for all */
};

static uint64_t query_only_rid(const struct ask *ask)
{
	struct touched chosen;

	return query_choose_volumes(ask, &chosen) != NULL && chosen.count == 1 ? chosen.vol_rid[0] : 0;
}

static void query_on_volumes(void *ctx, int error, const char *reason, const Vx__Ipc *answer)
{
	const struct query_info query = *(struct query_info *)ctx;
	struct ask *ask = query.ask;
	const Vx__IodReport *report = error == 0 && answer->body_case == VX__IPC__BODY_IOD_REPORT
					      ? answer->iod_report
					      : NULL;

	(void)reason;
	free(ctx);
	if (query.only_rid != 0 && query.only_rid != query_only_rid(ask)) { /* The records have changed meanwhile. */
		server_info(ask);
		return;
	}

	Vx__Reply *reply = ask_reply_new();

	if (strcmp(ask->request->verb, "loaded") == 0) {
		server_group_known(ask, reply);
		ask_answer_loaded(ask, reply);
		return;
	}
	query_records(ask, reply);
	for (size_t i = 0; i < reply->n_group; i++) {
		query_add_volumes(reply->group[i], report, ask->configd->disks);
	}
	ask_answer(ask, reply);
}

void server_info(struct ask *ask)
{
	struct query_info *info = record_alloc(1, sizeof(*info));
	Vx__IodQuery query = VX__IOD_QUERY__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	*info = (struct query_info){ .ask = ask, .only_rid = query_only_rid(ask) };
	query.volumes = strcmp(ask->request->verb, "loaded") != 0;
	query.only_rid = info->only_rid;
	msg.body_case = VX__IPC__BODY_IOD_QUERY;
	msg.iod_query = &query;
	iod_call(ask->configd->iod, &msg, query_on_volumes, info);
}

/* ---- what could be done: vxassist maxsize, vxrecover -p ---- */

static void query_answer(struct ask *ask, int query(const Vx__Config *config,
						    const Vx__Request *request, Vx__Reply *reply))
{
	const struct group *group = group_by_name(ask->configd, ask->request->group);
	Vx__Reply *reply = ask_reply_new();

	query(group != NULL ? group->config : NULL, ask->request, reply);
	ask_answer(ask, reply);
}

void server_max_size(struct ask *ask)
{
	query_answer(ask, query_max_size);
}

void server_startable(struct ask *ask)
{
	query_answer(ask, query_startable);
}

void server_list_move(struct ask *ask)
{
	const struct group *group = group_by_name(ask->configd, plan_group(ask->request) ?: "");
	Vx__Reply *reply = ask_reply_new();

	(void)query_group_move_list(group != NULL ? group->config : NULL, ask->request, reply); /* The reply has the error. */
	ask_answer(ask, reply);
}

/* ---- vxvol verify: VOLUME NUMBER ---- */

/* The result as this node's vxiod heard it; without one "waits" as outcome, as long as it is to come. */
static void query_on_verified(void *ctx, int error, const char *reason, const Vx__Ipc *answer)
{
	struct ask *ask = ctx;
	const Vx__Request *request = ask->request;
	const struct group *group = group_by_name(ask->configd, request->group);
	const Vx__Vol *vol = group != NULL && group->config != NULL ?
				     config_vol(group->config, request->operand[0]) :
				     NULL;
	Vx__Reply *reply = ask_reply_new();

	(void)reason;
	if (error == 0 && answer->body_case == VX__IPC__BODY_IOD_REPORT) {
		reply->io = proto_clone(answer->iod_report);
	}
	if (vol != NULL && vol->verify == strtoull(request->operand[1], NULL, 10)) {
		proto_string_set(&reply->outcome, "waits");
	}
	ask_answer(ask, reply);
}

void server_verified(struct ask *ask)
{
	Vx__IodQuery query = VX__IOD_QUERY__INIT;
	Vx__Ipc msg = VX__IPC__INIT;
	Vx__Reply *reply;

	if (ask->request->n_operand != 2) {
		reply = ask_reply_new();
		message_add(reply, ask->request->tool, MSG_USAGE, "verified: VOLUME NUMBER");
		ask_answer(ask, reply);
		return;
	}
	query.verified = strtoull(ask->request->operand[1], NULL, 10) | 1;
	msg.body_case = VX__IPC__BODY_IOD_QUERY;
	msg.iod_query = &query;
	iod_call(ask->configd->iod, &msg, query_on_verified, ask);
}
