// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Who asked for what on this node, as far as no disk group's list of outcomes tells: what was refused, what changes no group
 * (vxdctl upgrade, vxdisk setup, an activation), and the end of a group.
 */
#include "base/audit.h"

#include <stdlib.h>
#include <string.h>

#include "base/id.h"
#include "base/proto.h"
#include "vxconfigd/api/author.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/plan/plan.h"
#include "vxconfigd/request/request_queue.h"
#include "vxconfigd/server/server.h"

static bool audit_is_told(const struct ask *ask, const Vx__Reply *reply)
{
	const char *group = plan_group(ask->request);

	return reply->exit_code == 0 && reply->outcome[0] != '\0' && group != NULL &&
	       plan_is_change(ask->request) && group_by_name(ask->configd, group) != NULL;
}

static const char *audit_outcome(const Vx__Reply *reply)
{
	if (reply->n_message > 0 && reply->message[0]->number == MSG_WITHDRAWN) {
		return "aborted";
	}
	return reply->outcome[0] != '\0' ? reply->outcome : reply->exit_code == 0 ? "done" : "failed";
}

void server_audit_keep(const struct ask *ask, const Vx__Reply *reply)
{
	const struct configd *configd = ask->configd;
	const Vx__Request *request = ask->request;
	const char *group = plan_group(request);
	char transaction[ID_TEXT];
	Vx__Audit *entry;

	if (!ask->changes || request_flags(request).dry_run || audit_is_told(ask, reply)) {
		return;
	}
	entry = PROTO_NEW(vx__audit, Vx__Audit);
	entry->author = author_new(request, request->node[0] != '\0' ? request->node : configd->host);
	id_text(request->txid.data, ID_BYTES, transaction);
	proto_string_set(&entry->group, group != NULL ? group : "");
	proto_string_set(&entry->transaction, reply->outcome[0] != '\0' ? transaction : "");
	proto_string_set(&entry->outcome, audit_outcome(reply));
	proto_string_set(&entry->reason, reply->exit_code != 0 && reply->n_message > 0 ? reply->message[0]->text : "");
	audit_keep(configd->worker, AUDIT_CONFIGD, entry);
}

struct audit_reading {
	struct worker_job job;
	Vx__IodReport *report;
	iod_done *done;
	void *ctx;
};

static void audit_on_run(struct worker_job *job)
{
	audit_read(((struct audit_reading *)job)->report);
}

static void audit_on_read(struct worker_job *job)
{
	struct audit_reading *reading = (struct audit_reading *)job;
	Vx__Ipc answer = VX__IPC__INIT;

	answer.body_case = VX__IPC__BODY_IOD_REPORT;
	answer.iod_report = reading->report;
	reading->done(reading->ctx, job->error, "", &answer);
	proto_free(reading->report);
	free(reading);
}

void server_audit_read(struct configd *configd, iod_done *done, void *ctx)
{
	struct audit_reading *reading = proto_grow(NULL, 0, sizeof(*reading));

	*reading = (struct audit_reading){ .job = { .run = audit_on_run, .done = audit_on_read },
					   .report = PROTO_NEW(vx__iod_report, Vx__IodReport),
					   .done = done,
					   .ctx = ctx };
	worker_submit(configd->worker, "audit", &reading->job);
}
