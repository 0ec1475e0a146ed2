// SPDX-License-Identifier: GPL-2.0-or-later
/* What all nodes report: vxtask, vxstat (by their vxiods), vxdisk path, vxdctl audit. A node that does not answer is named. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/group/disk_access.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/snapshot/fill_task.h"
#include "vxconfigd/metadata/stat_select.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/server/context.h"
#include "vxconfigd/server/relay.h"
#include "vxconfigd/server/report_parts.h"
#include "vxconfigd/server/route.h"
#include "vxconfigd/request/request_queue.h"
#include "vxconfigd/server/server.h"
#include "vxconfigd/server/server_reset.h"

/* Sets these cookies apart from those of the relays. */
#define IO_COOKIE (UINT64_C(1) << 63)

enum io_what { IO_TASKS, IO_STATS, IO_VOLUMES, IO_PATHS, IO_AUDIT, IO_OPENS, IO_PING };

static const struct {
	const char *name, *tool;
} io_whats[] = {
	[IO_TASKS] = { "tasks", "vxtask" },
	[IO_STATS] = { "stats", "vxstat" },
	[IO_VOLUMES] = { "volumes", "vxinfo" },
	[IO_PATHS] = { "paths", "vxdisk" },
	[IO_AUDIT] = { "audit", "vxdctl" },
	[IO_OPENS] = { "opens", "vxclustadm" },
	[IO_PING] = { "ping", "vxstatus" },
};

/* What a utility, or another node for one, asks for. */
static enum io_what io_what(const Vx__Request *request)
{
	const char *name = request_attr(request, "what");

	for (enum io_what what = IO_STATS; what <= IO_PING; what++) {
		if (name != NULL ? strcmp(name, io_whats[what].name) == 0
				 : strcmp(request->tool, io_whats[what].tool) == 0) {
			return what;
		}
	}
	return IO_TASKS; /* a newer release may ask for more: it sees that this is something else */
}

/* One question to all nodes. */
struct io_round {
	TAILQ_ENTRY(io_round) next;
	struct ask *ask;
	uint64_t cookie;
	Vx__Reply *reply; /* one node report each; nodeid 0 in waiting[] once it has answered */
	uint32_t waiting[VX_NODES_MAX];
	ProtobufCBinaryData parts[VX_NODES_MAX]; /* what has arrived of a large report */
	size_t count;
	size_t last; /* this node, which is asked when the others have answered; VX_NODES_MAX: nobody */
	struct loop_timer timer;
};

static void io_ask_local(struct io_round *round, size_t index);
static void io_ask_remote(struct io_round *round, size_t index);
static void io_on_timeout(void *ctx);

static void io_round_look(struct io_round *round)
{
	struct configd *configd = round->ask->configd;

	size_t last = round->last;

	for (size_t i = 0; i < round->count; i++) {
		if (round->waiting[i] != 0 && i != last) {
			return;
		}
	}
	if (last < VX_NODES_MAX) {
		round->last = VX_NODES_MAX;
		loop_timer_set(configd->loop, &round->timer, VX_IO_REPORT_MS, io_on_timeout, round);
		io_ask_local(round, last);
		return;
	}
	loop_timer_cancel(&round->timer);
	TAILQ_REMOVE(&configd->server->io_rounds, round, next);
	ask_answer(round->ask, round->reply);
	free(round);
}

/* vxiod knows a disk by its id only. */
static void io_name_disk(const struct configd *configd, Vx__ObjStat *stat)
{
	const struct group *group;

	GROUP_FOREACH_ON_NODE(group, configd)
	{
		for (size_t i = 0; group->config != NULL && i < group->config->n_dm; i++) {
			const Vx__Dm *dm = group->config->dm[i];

			if (!group->gone && strcmp(dm->diskid, stat->name) == 0) {
				proto_string_set(&stat->name, dm->name);
				proto_string_set(&stat->group, group->name);
				return;
			}
		}
	}
}

static void io_name_disks(const struct configd *configd, Vx__IodReport *report)
{
	for (size_t i = 0; i < report->n_stat; i++) {
		if (strcmp(report->stat[i]->type, "disk") == 0) {
			io_name_disk(configd, report->stat[i]);
		}
	}
}

/* vxiod knows neither the tag of a task nor the name of its layered volume: they are in the records. */
static void io_describe_tasks(const struct configd *configd, Vx__IodReport *report)
{
	const struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		for (size_t i = 0; group->config != NULL && !group->gone && i < report->n_task + report->n_finished; i++) {
			Vx__Task *task = i < report->n_task ? report->task[i] : report->finished[i - report->n_task];
			const Vx__Vol *vol =
				strcmp(task->group, group->name) == 0 ? config_vol(group->config, task->volume) : NULL;
			const Vx__Plex *plex = vol != NULL && i < report->n_task ? config_plex(group->config, task->plex) : NULL;

			if (vol != NULL && task->author == NULL && i < report->n_task) {
				proto_string_set(&task->tag, vol->sync_tag);
			}
			if (plex != NULL && plex->full_copy != NULL) {
				proto_string_set(&task->full_reason, plex->full_copy->reason);
			}
			if (vol != NULL && vol->upper_rid != 0) {
				proto_string_set(&task->upper, config_vol_rid(group->config, vol->upper_rid)->name);
			}
		}
	}
}

static bool io_has_fills(const struct configd *configd)
{
	const struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		for (size_t i = 0; group->config != NULL && !group->gone && i < group->config->n_vol; i++) {
			if (fill_is_running(group->config, group->config->vol[i])) {
				return true;
			}
		}
	}
	return false;
}

/* vxiod reports the progress of a fill with its volume. The tasks replace the volumes in the report. */
static void io_add_fills(const struct configd *configd, Vx__IodReport *report)
{
	const struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		for (size_t i = 0; group->config != NULL && !group->gone && i < report->n_vol; i++) {
			Vx__Task *task = fill_task_make(group->config, report->vol[i]);

			if (task != NULL) {
				PROTO_ADD(report->task, report->n_task, task);
			}
		}
	}
	while (report->n_vol > 0) {
		proto_free(report->vol[--report->n_vol]);
	}
}

static void io_round_take(struct io_round *round, size_t index, const Vx__IodReport *report,
			  const char *error)
{
	Vx__NodeReport *node = round->reply->node[index];

	round->waiting[index] = 0;
	free(round->parts[index].data);
	round->parts[index] = (ProtobufCBinaryData){ 0 };
	if (report != NULL) {
		node->io = proto_clone(report);
		io_name_disks(round->ask->configd, node->io);
		io_describe_tasks(round->ask->configd, node->io);
	} else {
		proto_string_set(&node->error, error);
	}
}

static void io_on_timeout(void *ctx)
{
	struct io_round *round = ctx;

	for (size_t i = 0; i < round->count; i++) {
		if (round->waiting[i] != 0 && i != round->last) {
			io_round_take(round, i, NULL, "no answer in time");
		}
	}
	io_round_look(round);
}

static struct io_round *io_round_find(struct configd *configd, uint64_t cookie)
{
	struct io_round *round;

	TAILQ_FOREACH(round, &configd->server->io_rounds, next)
	{
		if (round->cookie == cookie) {
			return round;
		}
	}
	return NULL;
}

/* All reports go to the utility in one reply. Half of it is for this node, and most of the rest for the others. */
#define IO_LOCAL_ROOM (VX_IPC_MSG_MAX / 2)

static size_t io_remote_room(const struct io_round *round)
{
	return (VX_IPC_MSG_MAX - IO_LOCAL_ROOM) / round->count;
}

static void io_round_take_part(struct io_round *round, size_t index, const Vx__Reply *reply)
{
	ProtobufCBinaryData *parts = &round->parts[index];

	if (!report_parts_append(parts, reply, io_remote_room(round))) {
		io_round_take(round, index, NULL, "its report is too large");
	} else if (reply->io_more) {
		io_ask_remote(round, index);
	} else {
		Vx__IodReport *report = vx__iod_report__unpack(NULL, parts->len, parts->data);

		io_round_take(round, index, report, "its report is damaged");
		proto_free(report);
	}
}

/* Answers carry the cookie of the round and the index of the node in it. */
static void io_round_answer(struct configd *configd, uint64_t cookie, size_t index,
			    const Vx__Reply *reply, const char *error)
{
	struct io_round *round = io_round_find(configd, cookie);

	if (round == NULL || index >= round->count || round->waiting[index] == 0) {
		return;
	}
	if (reply->io_part.len > 0) {
		io_round_take_part(round, index, reply);
	} else {
		io_round_take(round, index, reply->io, error);
	}
	io_round_look(round);
}

bool server_io_on_reply(struct configd *configd, uint64_t cookie, const Vx__Reply *reply)
{
	if ((cookie & IO_COOKIE) == 0) {
		return false;
	}
	cookie &= ~IO_COOKIE;
	io_round_answer(configd, cookie / VX_NODES_MAX, cookie % VX_NODES_MAX, reply,
			reply->n_message > 0 ? reply->message[0]->text : "vxiod does not answer");
	return true;
}

/* What this node's vxiod reports, and for vxtask the changes that wait here. NULL: no answer. */
static Vx__IodReport *io_report(struct configd *configd, const Vx__Request *request, int error,
				const Vx__Ipc *answer, size_t room)
{
	Vx__IodReport *report;

	if (error != 0 || answer->body_case != VX__IPC__BODY_IOD_REPORT ||
	    vx__iod_report__get_packed_size(answer->iod_report) >= IO_LOCAL_ROOM) {
		return NULL;
	}
	report = proto_clone(answer->iod_report);
	if (io_what(request) == IO_TASKS) {
		io_add_fills(configd, report);
		request_report(configd, report, room);
		relay_report(configd, report, room);
	}
	return report;
}

static void io_query(struct configd *configd, const Vx__Request *request, iod_done *done, void *ctx)
{
	Vx__IodQuery query = VX__IOD_QUERY__INIT;
	Vx__Ipc msg = VX__IPC__INIT;
	enum io_what what = io_what(request);

	if (what == IO_AUDIT) {
		server_audit_read(configd, done, ctx);
		return;
	}
	query.stats = what == IO_STATS;
	query.tasks = what == IO_TASKS;
	query.opens = what == IO_OPENS;
	query.mounts = what == IO_PING;
	query.volumes = what == IO_VOLUMES || (what == IO_TASKS && io_has_fills(configd));
	query.stat_types = (char *)(uintptr_t)(request_flags(request).shown_types ?: "");
	query.reset = request_flags(request).reset;
	msg.body_case = VX__IPC__BODY_IOD_QUERY;
	msg.iod_query = &query;
	server_reset_select(configd, request, &query);
	iod_call(configd->iod, &msg, done, ctx);
	server_reset_release(&query);
}

/* The last scan's: the label of each device was read. */
/* The report keeps the reach tables of all members alike, whichever of them has asked. */
static Vx__IodReport *io_paths(struct configd *configd)
{
	Vx__IodReport *report = PROTO_NEW(vx__iod_report, Vx__IodReport);

	disk_access_report_change(configd);
	report->paths = true;
	for (size_t i = 0; i < disk_count(configd->disks); i++) {
		const struct disk *disk = disk_at(configd->disks, i);
		Vx__PathInfo *path;

		if (disk->error != 0) {
			continue;
		}
		path = PROTO_NEW(vx__path_info, Vx__PathInfo);
		proto_string_set(&path->diskid, disk->label.diskid);
		proto_string_set(&path->device, disk->device);
		PROTO_ADD(report->path, report->n_path, path);
	}
	return report;
}

struct io_local {
	struct configd *configd;
	uint64_t cookie;
	size_t index;
};

static void io_on_local(void *ctx, int error, const char *reason, const Vx__Ipc *answer)
{
	struct io_local *local = ctx;
	struct io_round *round = io_round_find(local->configd, local->cookie);
	Vx__Reply reply = VX__REPLY__INIT;

	if (round != NULL) {
		reply.io = io_report(local->configd, round->ask->request, error, answer, IO_LOCAL_ROOM);
	}
	io_round_answer(local->configd, local->cookie, local->index, &reply,
			reason[0] != '\0' ? reason : vx_strerror(error));
	proto_free(reply.io);
	free(local);
}

static void io_ask_local(struct io_round *round, size_t index)
{
	struct io_local *local;

	if (io_what(round->ask->request) == IO_PING) {
		io_round_take(round, index, NULL, "");
		return;
	}
	if (io_what(round->ask->request) == IO_PATHS) {
		Vx__IodReport *report = io_paths(round->ask->configd);

		io_round_take(round, index, report, "");
		proto_free(report);
		return;
	}
	local = proto_grow(NULL, 0, sizeof(*local));
	*local = (struct io_local){ .configd = round->ask->configd,
				    .cookie = round->cookie,
				    .index = index };
	io_query(local->configd, round->ask->request, io_on_local, local);
}

static void io_ask_remote(struct io_round *round, size_t index)
{
	Vx__CmdMsg msg = VX__CMD_MSG__INIT;
	Vx__Request request = VX__REQUEST__INIT;
	Vx__Attr attr = VX__ATTR__INIT;
	Vx__Attr group = VX__ATTR__INIT;
	Vx__Attr room = VX__ATTR__INIT;
	Vx__Attr offset = VX__ATTR__INIT;
	Vx__Attr *attrs[] = { &attr, &room, &offset, &group };
	const Vx__Request *typed = round->ask->request;
	char room_text[24], offset_text[24];

	request.tool = "vxconfigd";
	request.verb = "io";
	attr.key = "what";
	attr.value = (char *)(uintptr_t)io_whats[io_what(round->ask->request)].name;
	snprintf(room_text, sizeof(room_text), "%zu", io_remote_room(round));
	room.key = REPORT_ATTR_ROOM;
	room.value = room_text;
	snprintf(offset_text, sizeof(offset_text), "%zu", round->parts[index].len);
	offset.key = REPORT_ATTR_OFFSET;
	offset.value = offset_text;
	request.attr = attrs;
	request.n_attr = 3;
	request.flag = typed->flag;
	request.n_flag = typed->n_flag;
	if (request_flags(typed).reset) { /* each node selects the objects by itself */
		group.key = "group";
		group.value = typed->group;
		request.n_attr = 4;
		request.operand = typed->operand;
		request.n_operand = typed->n_operand;
	}
	msg.cookie = IO_COOKIE | (round->cookie * VX_NODES_MAX + index);
	msg.request = &request;
	if (clust_send_command(round->ask->configd->clust, round->waiting[index], &msg) != 0) {
		io_round_take(round, index, NULL, "cannot be asked");
	}
}

static void io_round_add(struct io_round *round, uint32_t nodeid, const char *name)
{
	Vx__NodeReport *node = PROTO_NEW(vx__node_report, Vx__NodeReport);

	node->nodeid = nodeid;
	proto_string_set(&node->node, name);
	PROTO_ADD(round->reply->node, round->reply->n_node, node);
	round->waiting[round->count++] = nodeid;
}

/* What is named must be there before anybody is asked (and before counters are reset). */
static bool io_names_known(const struct ask *ask, Vx__Reply *reply)
{
	const Vx__Request *request = ask->request;
	bool stat = strcmp(request->tool, "vxstat") == 0, known = server_group_known(ask, reply);

	for (size_t i = 0; i < request->n_operand && stat && known; i++) {
		const char *name = request->operand[i];

		if (server_has_record(ask, name)) {
			continue;
		}
		known = false;
		if (request->group[0] != '\0') {
			message_add(reply, request->tool, MSG_RECORD_UNKNOWN_IN, name,
				    request->group);
		} else {
			message_add(reply, request->tool, MSG_RECORD_UNKNOWN, name);
		}
	}
	return known;
}

void server_io_ask(struct ask *ask, Vx__Reply *reply)
{
	struct configd *configd = ask->configd;
	struct cview *cluster = &configd->cluster;
	struct io_round *round = proto_grow(NULL, 0, sizeof(*round));

	memset(round, 0, sizeof(*round));
	round->ask = ask;
	round->cookie = ++configd->server->cookies;
	round->reply = reply;
	round->last = VX_NODES_MAX;
	TAILQ_INSERT_TAIL(&configd->server->io_rounds, round, next);
	for (size_t i = 0; i < cluster->peer_count; i++) {
		io_round_add(round, cluster->peer[i].nodeid,
			     cview_name(cluster, cluster->peer[i].nodeid));
	}
	if (round->count == 0) {
		io_round_add(round, UINT32_MAX, configd->host);
	}
	for (size_t i = 0; i < round->count; i++) {
		if (!cluster->member || round->waiting[i] == cluster->self) {
			if (io_what(ask->request) == IO_TASKS) { /* others may take seconds: what ended meanwhile is not shown */
				round->last = i;
			} else {
				io_ask_local(round, i);
			}
		} else {
			io_ask_remote(round, i);
		}
	}
	loop_timer_set(configd->loop, &round->timer,
		       io_what(ask->request) == IO_PING
			       ? VX_STATUS_PING_MS
			       : VX_IO_REPORT_MS + (io_what(ask->request) == IO_PATHS ? VX_DISK_ANSWER_MS : 0),
		       io_on_timeout, round);
	io_round_look(round);
}

/* vxstat needs the records to find the objects that belong to a name. */
static void io_add_records(const struct ask *ask, Vx__Reply *reply)
{
	const Vx__Request *request = ask->request;
	const struct group *group;

	if (io_what(request) != IO_STATS || request->n_operand == 0) {
		return;
	}
	TAILQ_FOREACH(group, &ask->configd->groups, next)
	{
		if (group->config != NULL && !group->gone &&
		    (request->group[0] == '\0' || strcmp(request->group, group->name) == 0)) {
			Vx__GroupInfo *info = PROTO_NEW(vx__group_info, Vx__GroupInfo);

			info->config = proto_clone(group->config);
			PROTO_ADD(reply->group, reply->n_group, info);
		}
	}
}

void server_io_all(struct ask *ask)
{
	Vx__Reply *reply = ask_reply_new();

	if (io_names_known(ask, reply)) {
		io_add_records(ask, reply);
		server_io_ask(ask, reply);
	} else {
		ask_answer(ask, reply);
	}
}

static void io_on_report(void *ctx, int error, const char *reason, const Vx__Ipc *answer)
{
	struct ask *ask = ctx;
	Vx__IodReport *report = io_report(ask->configd, ask->request, error, answer, report_parts_room(ask->request));

	(void)reason;
	route_hide_private(ask->configd, report);
	report_parts_answer(ask, report);
}

static void io_on_scanned(void *ctx)
{
	struct ask *ask = ctx;

	report_parts_answer(ask, io_paths(ask->configd));
}

void server_io_local(struct ask *ask)
{
	if (report_parts_continue(ask)) {
		return;
	}
	if (io_what(ask->request) == IO_PATHS) {
		disk_scan(ask->configd->disks, io_on_scanned, ask);
		return;
	}
	io_query(ask->configd, ask->request, io_on_report, ask);
}
