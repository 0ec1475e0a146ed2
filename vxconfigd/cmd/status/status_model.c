// SPDX-License-Identifier: GPL-2.0-or-later
/* The model of the cluster's state, except for its storage and its problems. */
#include "vxconfigd/cmd/status/status_model.h"

#include <errno.h>

#include "base/errors.h"
#include "vxconfigd/cmd/check/check_rules.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/print/print_links.h"
#include "vxconfigd/cmd/print/print_task.h"

#define STATUS_SCHEMA 1

static const char *daemon_state(int error)
{
	switch (error) {
	case 0:
		return "running";
	case -VX_E_NODAEMON:
		return "stopped";
	case -VX_E_TIMEOUT:
		return "hung";
	case -EACCES:
		return "denied";
	default:
		return "failed";
	}
}

static void add_daemons(struct json_object *model, const struct status_replies *replies)
{
	struct json_object *list = json_list(model, "daemons");

	for (enum status_daemon i = 0; i < STATUS_DAEMON_COUNT; i++) {
		struct json_object *daemon = json_entry(list);
		int error = replies->error[i];

		json_add_text(daemon, "name", status_daemon_name(i));
		json_add_text(daemon, "state", daemon_state(error));
		json_add_text(daemon, "reason", error != 0 ? vx_strerror(error) : "");
	}
}

static const char *membership(const struct status_replies *replies)
{
	if (replies->error[STATUS_CLUSTD] == -VX_E_NODAEMON) {
		return replies->has_corosync_conf ? "out" : "none";
	}
	if (replies->cluster == NULL) {
		return "unknown";
	}

	Vx__NodeState state = replies->cluster->state;

	if (state == VX__NODE_STATE__NODE_MEMBER) {
		return "member";
	}
	if (state == VX__NODE_STATE__NODE_JOINING) {
		return "joining";
	}
	return state == VX__NODE_STATE__NODE_LEAVING ? "leaving" : "out";
}

static const char *master_name(const Vx__AdmState *state)
{
	for (size_t i = 0; i < state->n_node; i++) {
		if (state->node[i]->master &&
		    state->node[i]->state == VX__NODE_STATE__NODE_MEMBER) {
			return state->node[i]->name;
		}
	}
	return "";
}

static const char *fencing_state(const struct status_replies *replies)
{
	if (replies->cluster == NULL) {
		return "unknown";
	}
	if (replies->cluster->unsafe_none || replies->conf.is_unsafe_none) {
		return "unsafe-none";
	}
	return replies->cluster->fencing_disabled ? "disabled" : "enabled";
}

static void add_conf(struct json_object *model, const struct status_conf *state)
{
	struct json_object *conf = json_add_object(model, "conf");

	json_add_text(conf, "file", state->file);
	json_add_text(conf, "error", state->error);
}

/* R51: a node that is out of Corosync does not vote, whatever it is meant for. */
static bool node_only_votes(const struct status_replies *replies, const char *name)
{
	const struct json_object *node = check_managed_node(replies->management, name);

	return fact_flag(node, "votes_only") && fact_flag(node, "votes");
}

static void add_management(struct json_object *model, const struct json_object *management)
{
	struct json_object *list = json_list(model, "unmanaged");

	FACT_FOR_EACH (resource, management, "unmanaged") {
		struct json_object *item = json_entry(list);

		json_add_text(item, "name", fact_text(resource, "id"));
		json_add_text(item, "option", fact_text(resource, "option"));
		json_add_text(item, "holder", fact_text(resource, "holder"));
	}
}

static void add_cluster(struct json_object *model, const struct status_replies *replies)
{
	static const Vx__AdmState absent = VX__ADM_STATE__INIT;
	const Vx__AdmState *state = replies->cluster ?: &absent;
	struct json_object *cluster = json_add_object(model, "cluster");
	bool is_out = state->state == VX__NODE_STATE__NODE_OUT;
	bool frozen = state->state == VX__NODE_STATE__NODE_MEMBER && !state->view_open;
	bool votes_only = replies->error[STATUS_CLUSTD] == -VX_E_NODAEMON &&
			  node_only_votes(replies, fact_text(replies->management, "node"));

	json_add_text(cluster, "name", state->view != NULL ? state->view->cluster : "");
	json_add_text(cluster, "state", membership(replies));
	json_add_text(cluster, "reason", is_out ? state->reason : "");
	json_add_bool(cluster, "quorate",
		      votes_only ? fact_flag(replies->management, "quorate") : state->quorate);
	json_add_bool(cluster, "votes_only", votes_only);
	json_add_bool(cluster, "lacks_quorum_device",
		      fact_flag(replies->management, "lacks_quorum_device"));
	json_add_bool(cluster, "awaits_quorum",
		      fact_get(replies->management, "quorate") != NULL &&
			      !fact_flag(replies->management, "quorate"));
	json_add_bool(cluster, "maintenance", fact_flag(replies->management, "maintenance"));
	json_add_text(cluster, "fencing", fencing_state(replies));
	json_add_bool(cluster, "managed", replies->conf.is_managed);
	json_add_text(cluster, "master", master_name(state));
	json_add_number(cluster, "protocol", state->view != NULL ? state->view->protocol : 0);
	json_add_bool(cluster, "frozen", frozen);
	json_add_text(cluster, "waits_for", state->reconfig);
	json_add_number(cluster, "reconfigurations", state->seqnum);
}

static bool node_is_silent(const Vx__Reply *storage, uint32_t nodeid)
{
	for (size_t i = 0; storage != NULL && i < storage->n_node; i++) {
		if (storage->node[i]->nodeid == nodeid) {
			return storage->node[i]->error[0] != '\0';
		}
	}
	return false;
}

static bool quorum_needs(const struct status_replies *replies, uint32_t nodeid)
{
	FACT_FOR_EACH (node, replies->management, "quorum_needs") {
		if (fact_number(node, "id") == nodeid) {
			return true;
		}
	}
	return false;
}

static const char *node_role(const Vx__NodeInfo *info)
{
	if (info->state != VX__NODE_STATE__NODE_MEMBER) {
		return "none";
	}
	return info->master ? "master" : "slave";
}

static void add_nodes(struct json_object *model, const struct status_replies *replies)
{
	struct json_object *list = json_list(model, "nodes");
	const Vx__AdmState *state = replies->cluster;

	/* A node without a view knows nothing about the others. */
	for (size_t i = 0; state != NULL && state->view != NULL && i < state->n_node; i++) {
		const Vx__NodeInfo *info = state->node[i];
		struct json_object *node = json_entry(list);
		bool member = info->state == VX__NODE_STATE__NODE_MEMBER;

		json_add_text(node, "name", info->name);
		json_add_number(node, "id", info->nodeid);
		json_add_text(node, "state", member ? "member" : "out");
		json_add_text(node, "role", node_role(info));
		json_add_bool(node, "local", info->nodeid == state->self);
		json_add_bool(node, "votes_only", !member && node_only_votes(replies, info->name));
		json_add_bool(node, "maintenance",
			      fact_flag(check_managed_node(replies->management, info->name),
					"maintenance"));
		json_add_bool(
			node, "standby",
			fact_flag(check_managed_node(replies->management, info->name), "standby"));
		json_add_bool(node, "needed_for_quorum", quorum_needs(replies, info->nodeid));
		json_add_bool(node, "silent",
			      member && node_is_silent(replies->storage, info->nodeid));
		for (size_t k = 0;
		     member && replies->storage != NULL && k < replies->storage->n_leave_wait;
		     k++) {
			if (replies->storage->leave_wait[k]->nodeid == info->nodeid) {
				json_add_text(node, "leave_waits_for",
					      replies->storage->leave_wait[k]->reason);
			}
		}
	}
}

void status_add_task(struct json_object *model, const Vx__Task *info)
{
	struct json_object *task = fact_add_item(model, "tasks");

	json_add_number(task, "id", info->id);
	json_add_text(task, "type", info->type);
	json_add_text(task, "state", print_task_state(info));
	json_add_text(task, "group", info->group);
	json_add_text(task, "volume", info->volume);
	json_add_text(task, "plex", info->plex);
	json_add_number(task, "percent", info->total > 0 ? 100 * info->done / info->total : 0);
	json_add_number(task, "bytes_per_s", info->rate);
	json_add_number(task, "left_ms", info->left_ms);
}

static void add_tasks(struct json_object *model, const Vx__IodReport *io)
{
	json_list(model, "tasks");
	for (size_t i = 0; io != NULL && i < io->n_task; i++) {
		status_add_task(model, io->task[i]);
	}
}

static void add_reconfigurations(struct json_object *model, const Vx__AdmState *state)
{
	struct json_object *list = json_list(model, "reconfigurations");

	for (size_t i = 0; state != NULL && i < state->n_reconf; i++) {
		const Vx__Reconf *info = state->reconf[i];
		struct json_object *entry = json_entry(list);

		json_add_number(entry, "time_ms", info->wall_ms);
		json_add_number(entry, "epoch", info->epoch);
		json_add_text(entry, "cause", info->cause);
		json_add_bool(entry, "done", info->done);
		json_add_number(entry, "freeze_ms", info->freeze_ms);
		json_add_number(entry, "quorum_ms", info->quorum_ms);
		json_add_number(entry, "fencing_ms", info->fence_ms);
		json_add_number(entry, "own_ms", info->own_ms);
	}
}

static const char *local_name(const struct status_replies *replies)
{
	const Vx__AdmState *state = replies->cluster;

	for (size_t i = 0; state != NULL && i < state->n_node; i++) {
		if (state->node[i]->nodeid == state->self) {
			return state->node[i]->name;
		}
	}
	return replies->host;
}

const struct json_object *status_node(const struct json_object *model, const char *name)
{
	FACT_FOR_EACH (node, model, "nodes") {
		if (fact_is(node, "name", name)) {
			return node;
		}
	}
	return NULL;
}

struct json_object *status_model(const struct status_replies *replies)
{
	struct json_object *model = facts_new();

	json_add_number(model, "schema", STATUS_SCHEMA);
	json_add_number(model, "time_ms", replies->time_ms);
	json_add_text(model, "node", local_name(replies));
	/* These two are filled in last, but a reader should meet them first. */
	json_add_text(model, "health", "ok");
	json_list(model, "problems");
	add_daemons(model, replies);
	add_conf(model, &replies->conf);
	add_cluster(model, replies);
	add_nodes(model, replies);
	add_management(model, replies->management);
	status_add_storage(model, replies);
	json_list(model, "data_links");
	print_links_add(model, replies->io != NULL ? replies->io->links : NULL);
	add_tasks(model, replies->io);
	status_add_snapshots(model, replies);
	add_reconfigurations(model, replies->cluster);
	status_add_problems(model);
	return model;
}
