// SPDX-License-Identifier: GPL-2.0-or-later
/* Requests of the utilities: the IPC service, who answers what, answers. */
#include "vxconfigd/server/server.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/id.h"
#include "base/ipc/ipc.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/text.h"
#include "base/timeouts.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/request/import_find.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/request/outcome.h"
#include "vxconfigd/plan/plan.h"
#include "vxconfigd/server/context.h"
#include "vxconfigd/server/relay.h"
#include "vxconfigd/server/route.h"
#include "vxconfigd/request/request_queue.h"
#include "vxconfigd/request/request_group_move.h"

#define ASK_LINE_MAX 4096

struct caller {
	TAILQ_ENTRY(caller) next;
	uint64_t id;
	struct ipc_peer *peer;
	LIST_HEAD(, ask) asks; /* that are not answered yet */
};

static server_answer *const server_table[VERB_COUNT] = {
	[VERB_vxrecover_recover] = server_startable, /* -p; everything else is a change */
#define VERB(tool, verb, ...)
#define ANSWERED(tool, verb, handler, ...) [VERB_##tool##_##verb] = handler,
#include "vxconfigd/api/verbs.def"
};

/* ---- answers ---- */

Vx__Reply *ask_reply_new(void)
{
	return PROTO_NEW(vx__reply, Vx__Reply);
}

static struct caller *server_caller(struct server *server, uint64_t id)
{
	struct caller *caller;

	TAILQ_FOREACH(caller, &server->callers, next)
	{
		if (caller->id == id) {
			return caller;
		}
	}
	return NULL;
}

static void ask_send(struct ask *ask, const Vx__Reply *reply)
{
	struct configd *configd = ask->configd;
	struct caller *caller;

	if (ask->nodeid != 0) {
		Vx__CmdMsg msg = VX__CMD_MSG__INIT;

		msg.cookie = ask->cookie;
		msg.reply = (Vx__Reply *)(uintptr_t)reply;
		if (configd->cluster.open) { /* else R17: that node asks again in the next view */
			clust_send_command(configd->clust, ask->nodeid, &msg);
		}
		return;
	}
	caller = server_caller(group_shared_configd(configd)->server, ask->caller);
	if (caller != NULL) {
		Vx__Ipc msg = VX__IPC__INIT;

		msg.cookie = ask->cookie;
		msg.body_case = VX__IPC__BODY_REPLY;
		msg.reply = (Vx__Reply *)(uintptr_t)reply;
		ipc_peer_send(caller->peer, &msg);
	}
}

/* What another node refused is told on the console of the node where the command was typed. */
static void ask_log(const struct ask *ask, const Vx__Reply *reply)
{
	for (size_t i = 0; ask->nodeid == 0 && i < reply->n_message; i++) {
		if (reply->message[i]->number == MSG_NODE_REFUSED ||
		    reply->message[i]->number == MSG_NODE_LEFT ||
		    reply->message[i]->number == MSG_PEER_MISSING ||
		    reply->message[i]->number == MSG_COPIES_LOST) {
			log_err("%s %s: %s", ask->request->tool, ask->request->verb,
				reply->message[i]->text);
		}
	}
}

static void ask_free(struct ask *ask)
{
	if (ask->caller != 0 && !ask->is_withdrawn) {
		LIST_REMOVE(ask, of_caller);
	}
	ask_wait_end(ask);
	proto_free(ask->request);
	free(ask);
}

static void server_change(struct ask *ask);

static void ask_on_retry(void *ctx)
{
	struct ask *ask = ctx;

	id_make_txn(ask->request->txid.data);
	server_change(ask);
}

/* That a volume is synchronised is not told again by vxiod: it must get into the records. */
static bool ask_must_succeed(const struct ask *ask)
{
	return ask->nodeid == 0 && ask->caller == 0 && request_has_trait(ask->request, TRAIT_ENDS_TASK) &&
	       group_find(ask->configd, ask->request->group) != NULL;
}

/* T18: the plex that this node cannot write stays: vxiod is told. */
static void ask_apply_local(const struct ask *ask, const Vx__Reply *reply)
{
	if (ask->nodeid != 0 || ask->caller != 0 || reply->n_message == 0 ||
	    reply->message[0]->number != MSG_PLEX_LOCAL) {
		return;
	}
	log_warning("%s; writes of this node fail: %s", reply->message[0]->text,
		    ask->request->command_line);
	iod_fail_writes(ask->configd, ask->request->group,
			strtoull(ask->request->operand[0], NULL, 10), false);
}

void ask_answer(struct ask *ask, Vx__Reply *reply)
{
	if (reply->exit_code != 0 && ask_must_succeed(ask)) {
		proto_free(reply);
		loop_timer_set(ask->configd->loop, &ask->timer, VX_WANT_RETRY_MS, ask_on_retry,
			       ask);
		return;
	}
	ask_log(ask, reply);
	server_audit_keep(ask, reply);
	ask_apply_local(ask, reply);
	if (ask->answered != NULL) {
		ask->answered(ask->answered_ctx, reply);
	}
	ask_send(ask, reply);
	proto_free(reply);
	ask_free(ask);
}

void ask_progress(struct ask *ask, const Vx__Reply *reply)
{
	ask_send(ask, reply);
}

bool ask_stops(const struct ask *ask, Vx__Reply *reply)
{
	if (!ask->is_withdrawn || LIFE_MUTANT(T36_DISK)) {
		return false;
	}
	message_add(reply, ask->request->tool, MSG_WITHDRAWN);
	return true;
}

void ask_answer_loaded(struct ask *ask, Vx__Reply *reply)
{
	if (!group_is_loading(ask->configd, group_load_serial(ask->configd))) {
		ask_answer(ask, reply);
		return;
	}
	ask->reply = reply;
	ask->load_serial = group_load_serial(ask->configd);
	TAILQ_INSERT_TAIL(&ask->configd->server->loading, ask, next);
}

void server_on_loaded(struct configd *configd)
{
	struct ask *ask;

	while ((ask = TAILQ_FIRST(&configd->server->loading)) != NULL &&
	       !group_is_loading(configd, ask->load_serial)) {
		TAILQ_REMOVE(&configd->server->loading, ask, next);
		ask_answer(ask, ask->reply);
	}
}

/* ---- changes ---- */

static void server_on_submitted(void *ctx, Vx__Reply *reply)
{
	ask_answer_loaded(ctx, proto_clone(reply));
}

/* The answer is forgotten, how it ended is not. */
static void server_known(struct ask *ask, const char *outcome)
{
	Vx__Reply *reply = ask_reply_new();

	outcome_explain(ask->request, outcome, "this request was sent before and was aborted then", reply);
	proto_string_set(&reply->outcome, outcome);
	ask_answer_loaded(ask, reply);
}

void server_submit(struct configd *configd, struct ask *ask)
{
	const Vx__Reply *answered = request_answered(configd, ask->request->txid.data);
	const char *outcome = outcome_known(configd, ask->request->txid.data);

	if (answered != NULL) { /* T11: asked again, the same answer */
		ask_answer_loaded(ask, proto_clone(answered));
		return;
	}
	if (outcome != NULL) {
		server_known(ask, outcome);
		return;
	}
	if (request_is_known(configd, ask->request->txid.data)) {
		ask_free(ask); /* the first one is answered, to the same node and cookie */
		return;
	}
	request_submit(configd, ask->request,
		       ask->nodeid != 0 ? ask->nodeid : configd->cluster.self, server_on_submitted,
		       ask);
}

static void ask_refuse(struct ask *ask, Vx__Reply *reply)
{
	proto_string_set(&reply->outcome, "aborted");
	ask_answer(ask, reply);
}

static void server_say_disabled(struct configd *configd, const Vx__Request *request,
				Vx__Reply *reply)
{
	char what[VX_REASON_MAX];

	snprintf(what, sizeof(what), "vxconfigd of node %s",
		 configd->cluster.node[0] != '\0' ? configd->cluster.node : configd->host);
	message_add(reply, request->tool, MSG_STATE_INVALID, what, "disabled (vxdctl enable)");
}

static void server_change(struct ask *ask)
{
	struct configd *configd = ask->configd;
	const Vx__Request *request = ask->request;
	Vx__Reply *reply = ask_reply_new();

	if (!configd->enabled) {
		server_say_disabled(configd, request, reply);
	} else if (!configd->cluster.member && configd->is_private) {
		message_add(reply, request->tool, MSG_PRIVATE_NO_VXIOD, configd->host);
	} else if (!configd->cluster.member && configd->sibling != NULL && !configd->cluster.registered &&
		   configd->sibling->cluster.member && !request_creates(request) && plan_group(request) != NULL) {
		message_add(reply, request->tool, MSG_GROUP_UNKNOWN, plan_group(request)); /* a single machine */
	} else if (!configd->cluster.member) {
		message_add(reply, request->tool, MSG_NOT_CLUSTER,
			    configd->cluster.node[0] != '\0' ? configd->cluster.node
							     : configd->host,
			    configd->cluster.registered ? "it has not joined (vxclustadm startnode)"
							: "vxclustd is not running");
	} else if (request_creates(request) && !configd->cluster.fencing) {
		message_add(reply, request->tool, MSG_NO_FENCING,
			    plan_group(request) != NULL ? plan_group(request) : "", configd->cluster.node);
	}
	if (reply->n_message > 0) {
		ask_refuse(ask, reply);
		return;
	}
	proto_free(reply);
	if (cview_is_master(&configd->cluster) && cview_is_settled(&configd->cluster)) {
		server_submit(configd, ask);
	} else {
		relay_submit(configd, ask); /* which waits for the view to be settled */
	}
}

/* ---- who answers ---- */

static bool server_is_change(const Vx__Request *request)
{
	return plan_is_change(request) || internal_verb(request) != INTERNAL_NONE ||
	       request_is(request, VERB_vxdg_set);
}

static void server_dispatch(struct ask *ask)
{
	const Vx__Request *request = ask->request;
	const struct verb *verb = request_verb(request);
	Vx__Reply *reply;

	if (server_is_change(request)) {
		ask->changes = true;
		server_change(ask);
		return;
	}
	if (verb != NULL && server_table[verb->id] != NULL) {
		ask->changes = verb->is_audited;
		server_table[verb->id](ask);
		return;
	}
	reply = ask_reply_new();
	message_add(reply, request->tool, MSG_VERB_UNKNOWN, request->verb, request->tool);
	ask_refuse(ask, reply);
}

/* The command line gets into logs: what was typed there must not look like a line of its own. */
static void ask_escape(Vx__Request *request)
{
	char shown[ASK_LINE_MAX];

	text_escape(request->command_line, shown, sizeof(shown));
	proto_string_set(&request->command_line, shown);
}

static struct ask *ask_new(struct configd *configd, const Vx__Request *request, uint64_t cookie)
{
	struct ask *ask = proto_grow(NULL, 0, sizeof(*ask));

	memset(ask, 0, sizeof(*ask));
	ask->configd = configd;
	ask->request = proto_clone(request);
	ask->cookie = cookie;
	ask_escape(ask->request);
	if (ask->request->txid.len != ID_BYTES) {
		free(ask->request->txid.data);
		ask->request->txid.data = proto_grow(NULL, 0, ID_BYTES);
		ask->request->txid.len = ID_BYTES;
		id_make_txn(ask->request->txid.data);
	}
	return ask;
}

void server_change_internal(struct configd *configd, const Vx__Request *request,
			    void (*answered)(void *ctx, const Vx__Reply *reply), void *ctx)
{
	struct ask *ask = ask_new(configd, request, 0);

	ask->answered = answered;
	ask->answered_ctx = ctx;
	server_change(ask);
}

static void io_internal(struct configd *configd, const char *tool,
			void (*answered)(void *ctx, const Vx__Reply *reply), void *ctx)
{
	Vx__Request request = VX__REQUEST__INIT;
	struct ask *ask;

	request.tool = (char *)(uintptr_t)tool;
	ask = ask_new(configd, &request, 0);
	ask->answered = answered;
	ask->answered_ctx = ctx;
	server_io_all(ask);
}

void server_volumes_internal(struct configd *configd,
			     void (*answered)(void *ctx, const Vx__Reply *reply), void *ctx)
{
	io_internal(configd, "vxinfo", answered, ctx);
}

void server_opens_internal(struct configd *configd,
			   void (*answered)(void *ctx, const Vx__Reply *reply), void *ctx)
{
	io_internal(configd, "vxclustadm", answered, ctx);
}

static struct ask *paths_ask_new(struct configd *configd,
				 void (*answered)(void *ctx, const Vx__Reply *reply), void *ctx)
{
	Vx__Request request = VX__REQUEST__INIT;
	struct ask *ask;

	request.tool = "vxdisk";
	request.verb = "path";
	ask = ask_new(configd, &request, 0);
	ask->answered = answered;
	ask->answered_ctx = ctx;
	return ask;
}

void server_paths_internal(struct configd *configd,
			   void (*answered)(void *ctx, const Vx__Reply *reply), void *ctx)
{
	server_disk_path(paths_ask_new(configd, answered, ctx));
}

static void ignore_paths(void *ctx, const Vx__Reply *paths)
{
	(void)ctx, (void)paths;
}

void server_scan_others(struct configd *configd)
{
	server_io_ask(paths_ask_new(configd, ignore_paths, NULL), ask_reply_new());
}

static bool server_request_is_sane(const Vx__Request *request)
{
	return request->n_operand <= VX_OPERANDS_MAX && request->n_attr <= VX_OPERANDS_MAX &&
	       request->n_flag <= VX_OPERANDS_MAX && (request->n_disk == 0 || request->n_disk == request->n_operand);
}

static void server_on_message(void *ctx, struct ipc_peer *peer, const Vx__Ipc *msg)
{
	struct server *server = ctx;
	struct caller *caller = ipc_peer_user(peer);
	struct ask *ask;

	if (caller == NULL || msg->body_case != VX__IPC__BODY_REQUEST ||
	    !server_request_is_sane(msg->request)) {
		log_warning("a request of pid %d is not understood", ipc_peer_pid(peer));
		ipc_peer_disconnect(peer);
		return;
	}
	ask = ask_new(route_request(server->configd, msg->request), msg->request, msg->cookie);
	ask->caller = caller->id;
	LIST_INSERT_HEAD(&caller->asks, ask, of_caller);
	ask_wait_begin(ask);
	ask->request->uid = ipc_peer_uid(peer);
	ask->request->pid = (uint32_t)ipc_peer_pid(peer);
	proto_string_set(&ask->request->node, ask->configd->cluster.node);
	server_dispatch(ask);
}

/* Requests that other nodes forward: only the master's business, and what vxiod tells. */
static void server_on_forwarded(struct configd *configd, uint32_t from, const Vx__CmdMsg *msg)
{
	const Vx__Request *request = msg->request;
	struct ask *ask;
	Vx__Reply *reply;

	if (!server_request_is_sane(request)) {
		return;
	}
	if (msg->withdrawn_txid.len == ID_BYTES && !LIFE_MUTANT(T36_FORWARDED)) {
		request_withdraw(configd, msg->withdrawn_txid.data);
	}
	ask = ask_new(configd, request, msg->cookie);
	ask->nodeid = from;
	ask_wait_begin(ask);
	if (request_is(request, VERB_vxconfigd_io)) {
		server_io_local(ask);
	} else if (request_is(request, VERB_vxdctl_outcome)) {
		server_outcome(ask);
	} else if (request_is(request, VERB_vxdctl_mayleave)) {
		server_may_leave(ask);
	} else if (cview_is_master(&configd->cluster) && !cview_is_settled(&configd->cluster)) {
		ask_free(ask); /* a view follows, in which it comes again */
	} else if (server_is_change(request) && cview_is_master(&configd->cluster) &&
		   configd->enabled) {
		server_submit(configd, ask);
	} else {
		reply = ask_reply_new();
		if (configd->enabled) {
			message_add(reply, request->tool, MSG_RECONFIG);
		} else {
			server_say_disabled(configd, request, reply);
		}
		ask_refuse(ask, reply);
	}
}

void server_on_command(struct configd *configd, uint32_t from, const Vx__CmdMsg *msg)
{
	if (msg->request != NULL) {
		server_on_forwarded(configd, from, msg);
	} else if (msg->reply != NULL && !server_io_on_reply(configd, msg->cookie, msg->reply)) {
		relay_on_reply(configd, msg->cookie, msg->reply);
	}
}

bool server_has_withdrawn(struct group *group)
{
	return !LIFE_MUTANT(T36_VOTE) &&
	       (request_has_withdrawn(group) || relay_has_withdrawn(group->configd, group->pending.propose));
}

/* ---- the service ---- */

static void server_on_opened(void *ctx, struct ipc_peer *peer)
{
	struct server *server = ctx;
	struct caller *caller = proto_grow(NULL, 0, sizeof(*caller));

	*caller = (struct caller){ .id = ++server->ids, .peer = peer };
	TAILQ_INSERT_TAIL(&server->callers, caller, next);
	ipc_peer_user_set(peer, caller);
}

/* T36. A send that fails calls this too, so it only marks the requests, and they end from the loop. */
static void server_on_closed(void *ctx, struct ipc_peer *peer)
{
	struct server *server = ctx;
	struct caller *caller = ipc_peer_user(peer);

	if (caller != NULL) {
		struct ask *ask;

		LIST_FOREACH(ask, &caller->asks, of_caller)
		{
			ask->is_withdrawn = true;
			if (!LIFE_MUTANT(T36_QUEUE)) {
				request_withdraw(ask->configd, ask->request->txid.data);
			}
			relay_withdraw_soon(ask->configd);
		}
		TAILQ_REMOVE(&server->callers, caller, next);
		free(caller);
		ipc_peer_user_set(peer, NULL);
	}
}

void server_create(struct configd *configd)
{
	struct server *server = record_alloc(1, sizeof(*server));

	server->configd = configd;
	TAILQ_INIT(&server->callers);
	TAILQ_INIT(&server->loading);
	TAILQ_INIT(&server->relays);
	TAILQ_INIT(&server->io_rounds);
	TAILQ_INIT(&server->held_reports);
	TAILQ_INIT(&server->disk_waits);
	configd->server = server;
}

int server_listen(struct server *server)
{
	static const struct ipc_server_ops ops = {
		.opened = server_on_opened,
		.message = server_on_message,
		.closed = server_on_closed,
		.socket_file = true,
	};

	return ipc_server_create(server->configd->loop, IPC_CONFIGD, &ops, server, &server->ipc);
}

void server_destroy(struct server *server)
{
	if (server != NULL) {
		ipc_server_destroy(server->ipc);
		loop_timer_cancel(&server->withdrawal_timer);
		free(server);
	}
}
