// SPDX-License-Identifier: GPL-2.0-or-later
/* vxconfigd itself: vxdctl mode, enable, disable, stop, outcome, versions. */
#include <stdlib.h>
#include <string.h>

#include "base/conf/conf.h"
#include "base/errors.h"
#include "base/id.h"
#include "base/log.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "base/worker.h"
#include "vxconfigd/disk/disk_exclude.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/request/outcome.h"
#include "vxconfigd/server/context.h"
#include "vxconfigd/server/relay.h"
#include "vxconfigd/request/request_queue.h"
#include "vxconfigd/server/server.h"
#include "vxconfigd/state/node_site.h"
#include "base/paths.h"
#include "vxconfigd/metadata/record/record.h"

void server_mode(struct ask *ask)
{
	struct configd *configd = ask->configd;
	struct cview *cluster = &configd->cluster;
	Vx__Reply *reply = ask_reply_new();
	Vx__ModeInfo *mode = PROTO_NEW(vx__mode_info, Vx__ModeInfo);

	reply->mode = mode;
	proto_string_set(&mode->mode, configd->enabled ? "enabled" : "disabled");
	mode->cluster = cluster->member || cluster->state == VX__NODE_STATE__NODE_JOINING;
	if (cluster->member && (cluster->settled || cluster->was_settled)) {
		proto_string_set(&mode->role, cview_is_master(cluster) ? "master" : "slave");
	}
	if (cluster->member) {
		proto_string_set(&mode->master, cview_name(cluster, cluster->view->master));
	}
	if (mode->cluster && !cluster->settled) {
		proto_string_set(&mode->state, cluster->was_settled ? "reconfiguring" : "joining");
		proto_string_set(&mode->reconfig,
				 cluster->open ? "vxconfigd in join" : "master update");
	}
	proto_string_set(&mode->host, configd->host);
	proto_string_set(&mode->site, node_site());
	proto_string_set(&mode->cluster_name, cluster->cluster);
	proto_string_set(&mode->volboot, "version: 3/1");
	mode->protocol = cluster->member ? cluster->view->protocol : 0;
	mode->proto_min = VX_PROTOCOL_MIN;
	mode->proto_max = VX_PROTOCOL_MAX;
	mode->configd_version = VX_CONFIGD_VERSION;
	mode->iod_version = VX_IOD_VERSION;
	mode->dg_min = VX_DG_VERSION_MIN;
	mode->dg_max = VX_DG_VERSION_MAX;
	ask_answer(ask, reply);
}

static void ctl_on_scanned(void *ctx)
{
	struct ask *ask = ctx;

	ask->configd->ops->disks_rescanned(ask->configd);
	ask_answer(ask, ask_reply_new());
}

void server_disk_scan(struct ask *ask)
{
	disk_set_unhide(ask->configd->disks);
	disk_scan(ask->configd->disks, ctl_on_scanned, ask);
}

struct conf_job {
	struct worker_job job;
	struct ask *ask;
	struct conf *conf; /* NULL: it cannot be read */
	char reason[VX_REASON_MAX];
};

static void conf_job_run(struct worker_job *base)
{
	struct conf_job *job = (struct conf_job *)base;

	(void)conf_read(NULL, &job->conf, job->reason);
}

static void conf_job_done(struct worker_job *base)
{
	struct conf_job *job = (struct conf_job *)base;

	if (job->conf == NULL) {
		log_warning("the scan looks for no new disks of %s: %s", path_conf_file(), job->reason);
	} else {
		if (conf_is_set(job->conf, CONF_disks)) {
			disk_set_add_patterns(job->ask->configd->disks, conf_get(job->conf, CONF_disks));
		}
		conf_free(job->conf);
	}
	server_disk_scan(job->ask);
	free(job);
}

void server_scan_new_disks(struct ask *ask)
{
	struct conf_job *job = record_alloc(1, sizeof(*job));

	job->job = (struct worker_job){ .run = conf_job_run, .done = conf_job_done };
	job->ask = ask;
	worker_submit(ask->configd->worker, "", &job->job);
}

static void ctl_set_enabled(struct configd *configd, bool enabled)
{
	configd->enabled = enabled;
	if (configd->sibling != NULL) {
		configd->sibling->enabled = enabled;
	}
}

void server_enable(struct ask *ask)
{
	if (!ask->configd->enabled) {
		log_notice("enabled");
	}
	ctl_set_enabled(ask->configd, true);
	server_scan_new_disks(ask);
}

/* The scan makes each group tell vxiod of the new site. */
void server_set_site(struct ask *ask)
{
	const Vx__Request *request = ask->request;
	const bool sets = request_is(request, VERB_vxdctl_set);
	const char *name = sets ? request_attr(request, "site") : "";
	Vx__Reply *reply = ask_reply_new();
	int error = 0;

	if (sets ? name == NULL : request->n_operand != 1 || strcmp(request->operand[0], "site") != 0) {
		message_add(reply, request->tool, MSG_USAGE, "usage: vxdctl set site=SITE, or vxdctl unset site");
	} else if (sets && !record_name_valid(name)) {
		message_add(reply, request->tool, MSG_NAME_INVALID, name);
	} else if (request_flags(request).dry_run) {
		char line[VX_REASON_MAX];

		snprintf(line, sizeof(line), "change  site %s->%s", node_site(), name);
		PROTO_ADD(reply->line, reply->n_line, proto_string(line));
		PROTO_ADD(reply->line, reply->n_line, proto_string("dry run: nothing was changed"));
	} else if ((error = node_site_set(name)) != 0) {
		message_add(reply, request->tool, MSG_SITE_UNSAVED, path_state_dir(), strerror(-error));
	} else {
		proto_free(reply);
		server_disk_scan(ask);
		return;
	}
	ask_answer(ask, reply);
}

void server_disable(struct ask *ask)
{
	log_notice("disabled: no change is accepted");
	ctl_set_enabled(ask->configd, false);
	ask_answer(ask, ask_reply_new());
}

static void ctl_on_stop(void *ctx)
{
	struct configd *configd = ctx;

	loop_stop(configd->loop);
}

/* Volumes and membership go on; the other nodes know that this was meant. */
void server_stop(struct ask *ask)
{
	struct configd *configd = ask->configd;

	log_notice("stopped by vxdctl");
	ask_answer(ask, ask_reply_new());
	clust_goodbye(configd->clust);
	loop_timer_set(configd->loop, &configd->server->stop_timer, VX_STOP_LINGER_MS, ctl_on_stop,
		       configd);
}

/* ---- vxdctl outcome ---- */

bool server_parse_txid(const char *text, uint8_t out_txid[ID_BYTES])
{
	if (strlen(text) != 2 * ID_BYTES ||
	    strspn(text, "0123456789abcdefABCDEF") != 2 * ID_BYTES) {
		return false;
	}
	for (size_t i = 0; i < ID_BYTES; i++) {
		const char byte[] = { text[2 * i], text[2 * i + 1], '\0' };

		out_txid[i] = (uint8_t)strtoul(byte, NULL, 16);
	}
	return true;
}

/*
 * What is remembered here is said at once. Of the rest only the master can say that it will not be
 * done either, and only when no request of the asking node can still be on its way: the question
 * comes after it in the stream (T11).
 */
void server_outcome(struct ask *ask)
{
	struct configd *configd = ask->configd;
	uint8_t txid[ID_BYTES];
	Vx__Reply *reply;
	const char *outcome;

	if (ask->request->n_operand != 1 || !server_parse_txid(ask->request->operand[0], txid)) {
		reply = ask_reply_new();
		message_add(reply, ask->request->tool, MSG_USAGE,
			    "vxdctl outcome: a transaction is 32 hexadecimal digits");
		ask_answer(ask, reply);
		return;
	}
	outcome = outcome_known(configd, txid);
	if (outcome == NULL && cview_is_settled(&configd->cluster) &&
	    !cview_is_master(&configd->cluster) && ask->nodeid == 0) {
		relay_submit(configd, ask);
		return;
	}
	reply = ask_reply_new();
	proto_string_set(&reply->outcome, outcome != NULL ? outcome : "unknown");
	reply->reach_ms = outcome == NULL ? outcome_reach(configd, txid) : 0;
	server_outcome_answer(ask, reply);
}

void server_outcome_answer(struct ask *ask, Vx__Reply *reply)
{
	uint8_t txid[ID_BYTES];

	if (ask->nodeid == 0 && strcmp(reply->outcome, "unknown") == 0 &&
	    server_parse_txid(ask->request->operand[0], txid) &&
	    !relay_has(ask->configd, txid)) {
		proto_string_set(&reply->outcome,
				 outcome_conclude(ask->configd, txid, reply->reach_ms));
	}
	ask_answer(ask, reply);
}
