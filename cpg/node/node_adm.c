// SPDX-License-Identifier: GPL-2.0-or-later
/* The shell: requests of vxclustadm. */
#include "cpg/node/node_inner.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/audit.h"
#include "base/errors.h"
#include "base/log.h"
#include "base/proto.h"
#include "base/text.h"

#define ADM_TELL_MS 1000   /* progress of what an administrator waits for */
#define CONFIGD_ASKS "vxconfigd "
#define ADM_WAITING_MAX 16 /* lines of a text of VX_REASON_MAX: who has what open */

static void adm_answer(struct ipc_peer *peer, uint64_t cookie, int error, const char *reason)
{
	Vx__Ipc msg = VX__IPC__INIT;

	msg.cookie = cookie;
	msg.error = error;
	msg.reason = (char *)(uintptr_t)(reason != NULL ? reason : "");
	(void)ipc_peer_send(peer, &msg);
}

/* ---- the state, for people and programs ---- */

static Vx__NodeState adm_state_of(const struct node *node)
{
	switch (view_state(node->core)) {
	case VS_OUT:
		return node->start_wanted ? VX__NODE_STATE__NODE_JOINING : VX__NODE_STATE__NODE_OUT;
	case VS_JOINING:
		return VX__NODE_STATE__NODE_JOINING;
	case VS_MEMBER:
		return view_has_run(node->core) ? VX__NODE_STATE__NODE_MEMBER
						: VX__NODE_STATE__NODE_JOINING;
	case VS_LEAVING:
		return VX__NODE_STATE__NODE_LEAVING;
	case VS_ABORTING:
		return VX__NODE_STATE__NODE_ABORTING;
	}
	return VX__NODE_STATE__NODE_OUT;
}

/* Who is lost stays a member until the next view, but nobody wants to read that. */
static bool adm_is_there(const struct node *node, const struct view_member *member)
{
	return member != NULL && (member->nodeid == node->info.self ||
				  view_in_ring(node->core, member->nodeid, (uint32_t)member->incarnation));
}

static Vx__NodeInfo **adm_nodes_make(struct node *node, Vx__NodeInfo *info)
{
	const struct view *view = view_current(node->core);
	Vx__NodeInfo **list = calloc(VX_NODES_MAX, sizeof(list[0]));

	for (size_t i = 0; list != NULL && i < node->info.count; i++) {
		const struct cluster_node *known = &node->info.node[i];
		const struct view_member *member =
			view != NULL ? view_member_of(view, known->nodeid) : NULL;

		vx__node_info__init(&info[i]);
		info[i].nodeid = known->nodeid;
		info[i].name = (char *)(uintptr_t)node_name(node, known->nodeid);
		info[i].addr = (char *)(uintptr_t)known->addr;
		info[i].nid = member != NULL ? member->nid : (uint32_t)i;
		info[i].state =
			adm_is_there(node, member) ? VX__NODE_STATE__NODE_MEMBER : VX__NODE_STATE__NODE_OUT;
		info[i].master = member != NULL && view->master == known->nodeid;
		list[i] = &info[i];
	}
	return list;
}

/* vxiod names who has what open, one a line: cuts the text. */
static size_t adm_lines(char *text, char *out_line[ADM_WAITING_MAX])
{
	char *rest = text;
	size_t count = 0;

	for (char *line = strsep(&rest, "\n"); line != NULL && count < ADM_WAITING_MAX;
	     line = strsep(&rest, "\n")) {
		if (line[0] != '\0') {
			out_line[count++] = line;
		}
	}
	return count;
}

/* What a reconfiguration is at, and who it waits for. */
static void adm_describe(struct node *node, char out[VX_REASON_MAX])
{
	uint32_t unfenced[VX_NODES_MAX], coordinator = view_follows(node->core);
	size_t count = view_unfenced(node->core, unfenced), length;
	const char *waits = view_io_runs(node->core) ? "some volumes go on, and the rest waits for" : "the cluster waits for";
	const char *overdue = NULL;
	bool uncovered = false;

	view_describe(node->core, out);
	if (coordinator != 0) {
		snprintf(out, VX_REASON_MAX, "node %s coordinates the reconfiguration, and its status says what it waits for",
			 node_name(node, coordinator));
	}
	for (size_t i = 0; i < count; i++) {
		const char *name = node_name(node, unfenced[i]);

		length = i == 0 ? 0 : strlen(out);
		snprintf(out + length, VX_REASON_MAX - length, "%s node %s to be fenced", i == 0 ? waits : ", and", name);
		uncovered |= node_is_uncovered(node, unfenced[i]);
		overdue = overdue == NULL && node_fencing_is_overdue(node, unfenced[i]) ? name : overdue;
	}
	if (overdue != NULL) {
		length = strlen(out);
		snprintf(out + length, VX_REASON_MAX - length, " (if node %s cannot be fenced, " NODE_CONFIRM_ADVICE ")", overdue, overdue);
	}
	if (uncovered) {
		length = strlen(out);
		snprintf(out + length, VX_REASON_MAX - length, "; its fencing proved nothing: %.300s", node->uncovered.reason);
	}
}

static void adm_state_send(struct node *node, struct ipc_peer *peer, uint64_t cookie)
{
	Vx__Ipc msg = VX__IPC__INIT;
	Vx__AdmState state = VX__ADM_STATE__INIT;
	Vx__NodeInfo info[VX_NODES_MAX];
	const struct packet_names names = node_packet_names(node);
	const struct view *view = view_current(node->core);
	const struct node_work *leave = node_work_of(node, VX__STEP__STEP_LEAVE);
	char detail[VX_REASON_MAX], waits[VX_REASON_MAX];
	char *waiting[ADM_WAITING_MAX];

	adm_describe(node, detail);
	state.state = adm_state_of(node);
	state.reason = node->reason;
	state.detail =
		view_is_switching(node->core) ? (char[]){ "master switching in progress" } : detail;
	state.reconfig = view_state(node->core) != VS_OUT && !view_is_settled(node->core)
				 ? detail
				 : (char *)"";
	state.view = view != NULL ? packet_view_make(view, &names, node->info.self, node->info.name)
				  : NULL;
	state.self = node->info.self;
	state.node = adm_nodes_make(node, info);
	state.n_node = state.node != NULL ? node->info.count : 0;
	state.seqnum = node->timeline.count;
	state.quorate = view_is_quorate(node->core);
	state.fencing = node->fencing;
	state.fencing_disabled = pacemaker_cib(node->pacemaker)->fencing_disabled;
	state.unsafe_none = strcmp(conf_get(node->conf, CONF_fencing), "unsafe-none") == 0;
	state.preference = node->store.wanted.preference;
	state.view_open = view_is_settled(node->core);
	state.exports = node_exports_has_local(node);
	state.awaits_starts = view_awaits_starts(node->core);
	state.configd = node->client[NODE_CONFIGD] == NULL ? node->configd_trouble : (char *)"";
	if (leave != NULL) {
		snprintf(waits, sizeof(waits), "%s", leave->progress);
		state.n_waiting = adm_lines(waits, waiting);
		state.waiting = waiting;
	}
	timeline_reports_make(&node->timeline, clock_us(), &state);
	msg.cookie = cookie;
	msg.body_case = VX__IPC__BODY_ADM_STATE;
	msg.adm_state = &state;
	(void)ipc_peer_send(peer, &msg);
	timeline_reports_free(&state);
	free(state.node);
	packet_view_free(state.view);
}

/* ---- requests that wait ---- */

static void adm_tell(void *ctx)
{
	struct node *node = ctx;
	bool any = false;

	for (int i = 0; i < NODE_ADMS; i++) {
		if (node->adm[i].peer != NULL && node->adm[i].waits != ADM_WAITS_STORE &&
		    node->adm[i].waits != ADM_WAITS_CANCEL) {
			any = true;
			adm_state_send(node, node->adm[i].peer, node->adm[i].cookie);
		}
	}
	if (any) {
		loop_timer_set(node->loop, &node->adm_timer, ADM_TELL_MS, adm_tell, node);
	}
}

static struct node_adm *adm_add(struct node *node, struct ipc_peer *peer, uint64_t cookie,
				int waits)
{
	for (int i = 0; i < NODE_ADMS; i++) {
		if (node->adm[i].peer == NULL) {
			node->adm[i].peer = peer;
			node->adm[i].cookie = cookie;
			node->adm[i].waits = waits;
			loop_timer_set(node->loop, &node->adm_timer, ADM_TELL_MS, adm_tell, node);
			return &node->adm[i];
		}
	}
	adm_answer(peer, cookie, -VX_E_FULL, "too many requests wait");
	return NULL;
}

void node_adm_closed(struct node *node, const struct ipc_peer *peer)
{
	for (int i = 0; i < NODE_ADMS; i++) {
		if (node->adm[i].peer == peer) {
			node->adm[i].peer = NULL;
		}
	}
}

/* Takes entry: how it ended is kept for vxdctl audit. */
static void adm_audit(struct node *node, Vx__Audit *entry, int error, const char *reason)
{
	if (error != 0 && strncmp(entry->author->command_line, CONFIGD_ASKS, strlen(CONFIGD_ASKS)) == 0) {
		proto_free(entry); /* it asks again and again */
		return;
	}
	entry->author->time_ms = clock_wall_ms();
	proto_string_set(&entry->outcome, error == 0 ? "done" : "failed");
	proto_string_set(&entry->reason, reason);
	audit_keep(node->store.worker, AUDIT_CLUSTD, entry);
}

void node_adm_done(struct node *node, int waits, int error, const char *reason)
{
	if (waits == ADM_WAITS_SWITCH && node->switch_asked != NULL) {
		adm_audit(node, node->switch_asked, error, reason);
		node->switch_asked = NULL;
		node->switch_is_paused = false;
		loop_timer_cancel(&node->switch_timer);
	}
	for (int i = 0; i < NODE_ADMS; i++) {
		struct ipc_peer *peer = node->adm[i].peer;

		if (peer != NULL && (int)node->adm[i].waits == waits) {
			node->adm[i].peer = NULL;
			adm_answer(peer, node->adm[i].cookie, error, reason);
		}
	}
}

static void adm_on_start(struct node *node, struct ipc_peer *peer, const Vx__Ipc *msg)
{
	if (view_state(node->core) == VS_MEMBER && view_is_settled(node->core)) {
		adm_answer(peer, msg->cookie, 0, "already a member");
		return;
	}
	if (view_state(node->core) == VS_LEAVING || view_state(node->core) == VS_ABORTING) {
		adm_answer(peer, msg->cookie, -VX_E_BUSY, "this node is leaving the cluster");
		return;
	}
	if (node->end_timer.armed || node->terminating) {
		adm_answer(peer, msg->cookie, -VX_E_BUSY,
			   "vxclustd of this node is about to end: start it, and try again");
		return;
	}
	if (adm_add(node, peer, msg->cookie, ADM_WAITS_START) == NULL || node->start_wanted ||
	    view_state(node->core) != VS_OUT) {
		return;
	}
	node->start_wanted = true;
	node->start_timeout_ms =
		msg->adm_start->join_timeout_ms > 0 ? msg->adm_start->join_timeout_ms : VX_JOIN_MS;
	node->start_deadline_ms = clock_ms() + VX_REGISTER_MS;
	node->join_deadline_ms = clock_ms() + node->start_timeout_ms;
	node->again_ms = 0;
	node->absent_ms = 0;
	node->fencer_error = -EINPROGRESS;
	node->fencer_probe_ms = 0;
	node_fencing_ask(node);
	node_start_try(node);
}

static void adm_on_stop(struct node *node, struct ipc_peer *peer, const Vx__Ipc *msg)
{
	struct view_event event = { .type = msg->adm_stop->cancel ? VE_LEAVE_CANCEL : VE_LEAVE };

	if (msg->adm_stop->cancel) {
		if (node_work_of(node, VX__STEP__STEP_LEAVE_CANCEL) == NULL) {
			node_event(node, &event);
		}
		if (node_work_of(node, VX__STEP__STEP_LEAVE_CANCEL) == NULL) {
			adm_answer(peer, msg->cookie, -VX_E_INVAL,
				   "this node is not waiting to leave");
		} else { /* vxiod says whether it is too late */
			(void)adm_add(node, peer, msg->cookie, ADM_WAITS_CANCEL);
		}
		return;
	}
	if (node->start_wanted) {
		node->start_wanted = false;
		loop_timer_cancel(&node->start_timer);
		node_adm_done(node, ADM_WAITS_START, -ECANCELED, "user initiated stop");
	}
	if (view_state(node->core) == VS_OUT) {
		adm_answer(peer, msg->cookie, 0, "not in the cluster");
		return;
	}
	if (adm_add(node, peer, msg->cookie, ADM_WAITS_STOP) != NULL) {
		node_event(node, &event);
	}
}

static void adm_on_set(struct node *node, struct ipc_peer *peer, const Vx__Ipc *msg)
{
	char *end;
	long value = strtol(msg->adm_set->value, &end, 10);

	if (strcmp(msg->adm_set->name, "preference") != 0 || *end != '\0' ||
	    msg->adm_set->value[0] == '\0' || value < INT32_MIN || value > INT32_MAX) {
		adm_answer(peer, msg->cookie, -VX_E_SYNTAX, "preference must be a whole number");
		return;
	}
	if (adm_add(node, peer, msg->cookie, ADM_WAITS_STORE) != NULL) {
		node->store.wanted.preference = (int32_t)value;
		view_prefer(node->core, (int32_t)value);
		node_store_write(node);
	}
}

/* ---- another master (R19) ---- */

void node_adm_settled(struct node *node)
{
	const struct view *view = view_current(node->core);
	char reason[VX_REASON_MAX];

	node->settled_ms = clock_ms();
	if (node->switch_is_paused) {
		return;
	}
	snprintf(reason, sizeof(reason),
		 "another reconfiguration came in between, or node %s leaves; node %s is master",
		 node_name(node, node->switch_to), node_name(node, view->master));
	node_adm_done(node, ADM_WAITS_SWITCH, view->master == node->switch_to ? 0 : -VX_E_RECONF,
		      view->master == node->switch_to ? "" : reason);
}

static void adm_on_switch_late(void *ctx)
{
	struct node *node = ctx;
	const struct view *view = view_current(node->core);
	char reason[VX_REASON_MAX];

	if (!view_is_settled(node->core)) {
		return; /* it began; the view that comes is the answer */
	}
	snprintf(reason, sizeof(reason),
		 "node %s, the master, does not answer (it may still do it: vxclustadm nidmap)",
		 node_name(node, view->master));
	node_adm_done(node, ADM_WAITS_SWITCH, -VX_E_TIMEOUT, reason);
}

static const struct cluster_node *adm_node_find(struct node *node, const char *name)
{
	return cluster_node_find(&node->info, names_find(&node->names, name));
}

/* Why there is nothing to be begun, as far as this node knows; reason "": it may be. */
static int adm_switch_check(const struct node *node, const struct cluster_node *to, char *reason)
{
	const struct view *view = view_current(node->core);
	enum view_state state = view_state(node->core);
	const char *why = "";
	int error = 0;

	if (view == NULL || (state != VS_MEMBER && state != VS_LEAVING)) {
		error = -VX_E_NOTMEMBER;
		why = "this node is not a member of the cluster";
	} else if (to == NULL) {
		error = -VX_E_NOTFOUND;
		why = "the cluster has no such node (vxclustadm nidmap shows them)";
	} else if (!view_has_member(view, to->nodeid)) {
		error = -VX_E_NOTMEMBER;
		why = "it is not a member of the cluster";
	} else if (view_is_settled(node->core) && view->master == to->nodeid) {
		why = "it is the master already";
	} else if (view_is_settled(node->core) && !node_configd_is_up(node, to->nodeid)) {
		error = -VX_E_NODAEMON;
		why = "its vxconfigd is not enabled";
	} else if (view_member_of(view, to->nodeid)->leaving) {
		error = -VX_E_BUSY;
		why = "it is leaving the cluster";
	}
	return vx_fail(reason, error, "%s", why);
}

static bool adm_switch_is_awaited(const struct node *node)
{
	for (int i = 0; i < NODE_ADMS; i++) {
		if (node->adm[i].peer != NULL && node->adm[i].waits == ADM_WAITS_SWITCH) {
			return true;
		}
	}
	return false;
}

static void adm_switch_try(void *ctx);

/* A refusal that may pass ends the request only when its time is over, or its command has ended. */
static void adm_switch_end_or_pause(struct node *node, int error, const char *reason, bool may_pass)
{
	if (may_pass && clock_ms() < node->switch_until_ms && adm_switch_is_awaited(node)) {
		node->switch_is_paused = true;
		loop_timer_set(node->loop, &node->switch_timer, VX_SWITCH_RETRY_MS, adm_switch_try, node);
	} else {
		node_adm_done(node, ADM_WAITS_SWITCH, error, reason);
	}
}

void node_adm_switch_refused(struct node *node, const char *reason)
{
	adm_switch_end_or_pause(node, -VX_E_RECONF, reason, view_switch_may_retry(reason));
}

static void adm_switch_try(void *ctx)
{
	struct node *node = ctx;
	struct view_event event = { .type = VE_SETMASTER, .master = node->switch_to };
	char reason[VX_REASON_MAX];
	int error = adm_switch_check(node, cluster_node_find(&node->info, node->switch_to), reason);

	node->switch_is_paused = false;
	if (!adm_switch_is_awaited(node)) {
		node_adm_done(node, ADM_WAITS_SWITCH, -ECANCELED, "the command ended while the master was busy");
	} else if (reason[0] != '\0') {
		adm_switch_end_or_pause(node, error, reason,
					error == -VX_E_NODAEMON && clock_ms() < node->settled_ms + VX_SWITCH_PORT_MS);
	} else {
		loop_timer_set(node->loop, &node->switch_timer, VX_SWITCH_MS + node->stall_ms,
			       adm_on_switch_late, node);
		node_event(node, &event);
	}
}

/* vxconfigd asks, too, when it sees fewer disks than another member. */
static Vx__Audit *adm_switch_asked(const struct node *node, const struct ipc_peer *peer, const char *name)
{
	Vx__Audit *entry = PROTO_NEW(vx__audit, Vx__Audit);
	char line[VX_AUDIT_LINE_MAX], shown[VX_AUDIT_LINE_MAX];

	text_escape(name, shown, sizeof(shown));
	snprintf(line, sizeof(line), "%ssetmaster %.200s",
		 ipc_peer_user(peer) != NULL ? CONFIGD_ASKS : "vxclustadm ", shown);
	entry->author = PROTO_NEW(vx__author, Vx__Author);
	proto_string_set(&entry->author->command_line, line);
	proto_string_set(&entry->author->node, node_self_name(node));
	entry->author->uid = ipc_peer_uid(peer);
	entry->author->pid = (uint32_t)ipc_peer_pid(peer);
	return entry;
}

static void adm_on_setmaster(struct node *node, struct ipc_peer *peer, const Vx__Ipc *msg)
{
	const char *name = msg->adm_setmaster->node;
	const struct cluster_node *to = adm_node_find(node, name);

	if (node->switch_asked != NULL) {
		static const char reason[] = "Master switching is in progress. Try again";

		adm_audit(node, adm_switch_asked(node, peer, name), -VX_E_BUSY, reason);
		adm_answer(peer, msg->cookie, -VX_E_BUSY, reason);
	} else if (adm_add(node, peer, msg->cookie, ADM_WAITS_SWITCH) != NULL) {
		node->switch_asked = adm_switch_asked(node, peer, name);
		node->switch_to = to != NULL ? to->nodeid : 0;
		node->switch_until_ms = ipc_peer_user(peer) != NULL ? 0 : clock_ms() + VX_SWITCH_WAIT_MS;
		adm_switch_try(node);
	}
}

/* A dry run does not fail for what the real command would wait for. */
static void adm_on_try_setmaster(struct node *node, struct ipc_peer *peer, const Vx__Ipc *msg)
{
	const char *name = msg->adm_try_setmaster->node;
	const struct cluster_node *to = adm_node_find(node, name);
	char reason[VX_REASON_MAX], line[2 * VX_REASON_MAX];
	int error = adm_switch_check(node, to, reason);
	const char *hindered = reason[0] == '\0' ? view_switch_hindered(node->core, to->nodeid) : NULL;

	if (error != 0) {
		adm_answer(peer, msg->cookie, error, reason);
	} else if (hindered != NULL && !view_switch_may_retry(hindered)) {
		adm_answer(peer, msg->cookie, -VX_E_RECONF, hindered);
	} else {
		if (reason[0] != '\0') {
			snprintf(line, sizeof(line), "node %s: %s", node_name(node, to->nodeid), reason);
		} else {
			snprintf(line, sizeof(line), "change  master %s->%s",
				 node_name(node, view_current(node->core)->master),
				 node_name(node, to->nodeid));
		}
		adm_answer(peer, msg->cookie, 0, line);
	}
}

void node_adm_message(struct node *node, struct ipc_peer *peer, const Vx__Ipc *msg)
{
	struct view_event event = { .type = VE_ABORT };

	if (msg->body_case == VX__IPC__BODY_ADM_QUERY) {
		adm_state_send(node, peer, msg->cookie);
	} else if (msg->body_case == VX__IPC__BODY_ADM_START) {
		adm_on_start(node, peer, msg);
	} else if (msg->body_case == VX__IPC__BODY_ADM_STOP) {
		adm_on_stop(node, peer, msg);
	} else if (msg->body_case == VX__IPC__BODY_ADM_SET) {
		adm_on_set(node, peer, msg);
	} else if (msg->body_case == VX__IPC__BODY_ADM_SETMASTER) {
		adm_on_setmaster(node, peer, msg);
	} else if (msg->body_case == VX__IPC__BODY_ADM_TRY_SETMASTER) {
		adm_on_try_setmaster(node, peer, msg);
	} else if (msg->body_case == VX__IPC__BODY_ADM_REINIT) {
		char reason[VX_REASON_MAX] = "";
		int rc = node_list_reread(node, reason);

		adm_answer(peer, msg->cookie, rc, reason);
	} else if (msg->body_case == VX__IPC__BODY_ADM_ABORT) {
		event.reason = msg->adm_abort->reason[0] != '\0' ? msg->adm_abort->reason
								 : "user initiated abort";
		if (view_state(node->core) == VS_OUT) {
			adm_answer(peer, msg->cookie, 0, "not in the cluster");
		} else if (adm_add(node, peer, msg->cookie, ADM_WAITS_ABORT) != NULL) {
			node->abort_meant = ipc_peer_user(peer) == NULL; /* not a daemon (R16) */
			if (msg->adm_abort->conflict) {
				node_fenced_suspect(node);
			}
			node_event(node, &event);
		}
	} else {
		adm_answer(peer, msg->cookie, -VX_E_PROTO, "request not understood");
	}
}
