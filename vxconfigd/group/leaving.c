// SPDX-License-Identifier: GPL-2.0-or-later
/* What every member knows of the nodes that are about to leave. */
#include "vxconfigd/group/leaving.h"

#include <stdio.h>
#include <string.h>

#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/group/context.h"
#include "vxconfigd/group/group.h"

/* ---- closed groups (T31) ---- */

static void closed_on_time(void *ctx);

static void closed_wait(struct configd *configd)
{
	struct leaving *leaving = &configd->group_context->leaving;

	leaving->members = configd->cluster.view != NULL ? configd->cluster.view->n_member : 0;
	loop_timer_set(configd->loop, &leaving->timer,
		       VX_LEAVE_PERMIT_MS + clust_stall_ms(configd->clust), closed_on_time,
		       configd);
}

static void closed_on_time(void *ctx)
{
	struct configd *configd = ctx;
	const Vx__View *view = configd->cluster.view;

	if (view != NULL && view->n_member < configd->group_context->leaving.members) {
		closed_wait(configd); /* The members are still leaving, one after the other. */
	} else if (!configd->leaving) {
		leaving_forget_closed(configd);
		clust_ask_view(configd->clust, "the disk groups were closed, but this node stays");
	}
}

void leaving_keep_closed(struct configd *configd, const char *dgid)
{
	struct leaving *leaving = &configd->group_context->leaving;

	if (leaving->closed_count < VX_GROUPS_MAX && !LIFE_MUTANT(T31_CLOSED)) {
		snprintf(leaving->closed[leaving->closed_count++], DISK_ID_SIZE, "%s", dgid);
	}
	closed_wait(configd);
}

bool leaving_keeps_closed(struct configd *configd, const char *dgid)
{
	const struct leaving *leaving = &configd->group_context->leaving;

	for (size_t i = 0; i < leaving->closed_count; i++) {
		if (strcmp(leaving->closed[i], dgid) == 0) {
			return group_find(configd, dgid) == NULL;
		}
	}
	return false;
}

bool leaving_has_closed(const struct configd *configd)
{
	return configd->group_context->leaving.closed_count > 0;
}

void leaving_forget_closed(struct configd *configd)
{
	configd->group_context->leaving.closed_count = 0;
	loop_timer_cancel(&configd->group_context->leaving.timer);
}

/* ---- waits (R32) ---- */

void leaving_announce_wait(struct configd *configd, uint32_t nodeid, const char *reason)
{
	Vx__LeaveWait wait = VX__LEAVE_WAIT__INIT;
	Vx__CfgMsg msg = VX__CFG_MSG__INIT;

	wait.nodeid = nodeid;
	wait.reason = (char *)reason;
	msg.body_case = VX__CFG_MSG__BODY_LEAVE_WAIT;
	msg.leave_wait = &wait;
	(void)clust_send_config(configd->clust, &msg); /* The next question repeats it. */
}

void leaving_on_wait(struct configd *configd, const Vx__LeaveWait *message)
{
	const Vx__Member *member = cview_member(configd->cluster.view, message->nodeid);

	if (member == NULL || member->nid >= VX_NODES_MAX) {
		return;
	}

	struct leaving_wait *wait = &configd->group_context->leaving.wait[member->nid];

	if (clock_ms() >= wait->until_ms || strcmp(wait->reason, message->reason) != 0) {
		log_notice("node=%s waits to leave: %s", member->name, message->reason);
	}
	wait->nodeid = message->nodeid;
	wait->until_ms = clock_ms() + VX_LEAVE_ASKED_MS;
	snprintf(wait->reason, sizeof(wait->reason), "%s", message->reason);
}

void leaving_report_waits(const struct configd *configd, Vx__Reply *reply)
{
	for (size_t i = 0; i < VX_NODES_MAX; i++) {
		const struct leaving_wait *wait = &configd->group_context->leaving.wait[i];

		if (clock_ms() < wait->until_ms) {
			Vx__LeaveWait *item = PROTO_NEW(vx__leave_wait, Vx__LeaveWait);

			item->nodeid = wait->nodeid;
			proto_string_set(&item->reason, wait->reason);
			PROTO_ADD(reply->leave_wait, reply->n_leave_wait, item);
		}
	}
}
