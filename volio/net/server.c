// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Accepts connections, decides who may use which disk (V188), and cuts those that may not any more.
 * The clients are the vxiods of other nodes, which use this node's exports, and this node's
 * vxconfigd, which uses the exports of other nodes.
 *
 *   GREETED --a valid hello--> WAITING --the channel's earlier session has ended--> SERVED --> CUT
 */
#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/ipc/sockets.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/net/context.h"
#include "volio/net/handshake.h"
#include "volio/net/session.h"

#define ACCEPTS_IN_A_TURN 64
#define DRAIN_CHECK_MS 250

enum client_state { CLIENT_GREETED, CLIENT_WAITING, CLIENT_SERVED, CLIENT_CUT };

struct client {
	TAILQ_ENTRY(client) link;
	struct network *network;
	enum client_state state;
	bool is_local;
	struct handshake handshake;
	struct wire_hello hello;
	uint64_t peer_serial;
	char path[REMOTE_PATH_SIZE]; /* that a local client asks for */

	struct session *session;
	int fd;
	struct iodisk *disk;
	struct session_layout layout;
	uint64_t cut_ms;
	bool has_quarantine;
};

struct cut_request {
	LIST_ENTRY(cut_request) link;
	Vx__ChannelCut reply;
};

/* NOLINTBEGIN(bugprone-macro-parentheses): the loop declares client. */
#define for_each_client(client, network) \
	for (struct client *client = TAILQ_FIRST(&(network)->clients), *client##_next = NULL; \
	     (client) != NULL && (client##_next = TAILQ_NEXT(client, link), true); \
	     (client) = client##_next)
/* NOLINTEND(bugprone-macro-parentheses) */

/* ---- sessions ---- */

static void client_free(struct client *client)
{
	struct network *network = client->network;

	if (client->session != NULL) {
		session_free(client->session);
		socket_close(client->fd);
		network->session_count--;
	} else {
		handshake_cancel(&client->handshake);
		network->handshake_count--;
	}
	if (client->has_quarantine && !LIFE_MUTANT(R33_FAIL) && --client->disk->quarantines == 0) {
		log_notice("disk=%s has answered, and is used again", client->disk->path);
	}
	if (client->session != NULL && !client->is_local) {
		iodisk_put(network->env.disks, client->disk);
	}
	TAILQ_REMOVE(&network->clients, client, link);
	free(client);
}

/* R33: while all new transfers to a disk fail, an old one cannot overtake any. */
static void server_on_drain_timer(void *ctx)
{
	struct network *network = ctx;
	bool has_cut = false;

	for_each_client (client, network) {
		const bool is_cut = client->state == CLIENT_CUT && !client->is_local;

		has_cut |= is_cut;
		if (!is_cut || client->has_quarantine ||
		    (client->disk->quarantines == 0 &&
		     clock_ms() - client->cut_ms < VX_QUARANTINE_MS)) {
			continue;
		}
		client->has_quarantine = true;
		if (!LIFE_MUTANT(R33_FAIL) && client->disk->quarantines++ == 0) {
			log_err("disk=%s does not finish the I/O of another node: the I/O of "
				"volumes "
				"to it fails until it has",
				client->disk->path);
		}
	}
	if (has_cut) {
		loop_timer_set(network->env.loop, &network->drain_timer, DRAIN_CHECK_MS,
			       server_on_drain_timer, network);
	}
	network->env.drained(network->env.ctx);
}

static void client_cut(struct client *client)
{
	struct network *network = client->network;

	if (client->session == NULL) {
		client_free(client);
		return;
	}
	client->cut_ms = client->cut_ms ?: clock_ms();
	client->state = CLIENT_CUT;
	session_cut(client->session);
	if (!network->drain_timer.armed && !LIFE_MUTANT(R33_WAIT)) {
		loop_timer_set(network->env.loop, &network->drain_timer, DRAIN_CHECK_MS,
			       server_on_drain_timer, network);
	}
}

static bool client_is_of(const struct client *client, uint32_t nodeid, uint64_t channel)
{
	return !client->is_local && client->state != CLIENT_GREETED &&
	       client->hello.client == nodeid && client->hello.channel == channel;
}

static bool channel_has_session(const struct network *network, uint32_t nodeid, uint64_t channel)
{
	for_each_client (client, network) {
		if (client->session != NULL && client_is_of(client, nodeid, channel)) {
			return true;
		}
	}
	return false;
}

static void client_answer(struct client *client);

static void server_answer_waiters(struct network *network)
{
	for_each_client (client, network) {
		if (client->state == CLIENT_WAITING &&
		    (!channel_has_session(network, client->hello.client, client->hello.channel) ||
		     LIFE_MUTANT(V189_REPLACE))) {
			client_answer(client);
		}
	}
	for (struct cut_request *request = LIST_FIRST(&network->cut_requests), *next = NULL;
	     request != NULL; request = next) {
		next = LIST_NEXT(request, link);
		if (!channel_has_session(network, request->reply.to, request->reply.channel)) {
			network_send_cut(network, &request->reply);
			LIST_REMOVE(request, link);
			free(request);
		}
	}
}

static void client_on_ended(void *ctx)
{
	struct network *network = ((struct client *)ctx)->network;

	client_free(ctx);
	server_answer_waiters(network);
	network->env.drained(network->env.ctx);
}

/* All transfers of vxconfigd to a disk share one channel, so none overtakes an abandoned one. */
static void client_serve(struct client *client)
{
	struct network *network = client->network;
	const unsigned int lane =
		client->is_local ? 0 : network->next_lane++ % network->env.lane_count;
	const struct session_spec spec = { .lane = network->env.lane[lane],
					   .fd = client->handshake.fd,
					   .disk = client->disk,
					   .layout = client->layout,
					   .depth = client->is_local ? 1 : VX_SESSION_DEPTH,
					   .ended = client_on_ended,
					   .ctx = client };

	client->session = session_start(&spec);
	if (client->session == NULL) {
		client_free(client);
		return;
	}
	client->state = CLIENT_SERVED;
	client->fd = handshake_take(&client->handshake);
	network->handshake_count--;
	network->session_count++;
	if (!client->is_local) {
		iodisk_get(client->disk);
	}
}

/* ---- the vxiods of other nodes ---- */

/* V188: a node that has a view may have volumes, so it must not be one that was left behind. */
static bool server_admits(const struct network *network, const struct wire_hello *hello)
{
	const Vx__View *view = network->env.view(network->env.ctx);
	bool is_current = view == NULL || hello->epoch == 0 || hello->epoch >= view->epoch;

	for (size_t i = 0; view != NULL && i < view->n_member; i++) {
		is_current |= view->member[i]->nodeid == hello->client;
	}
	return is_current && network_peer(network, hello->client) != NULL &&
	       hello->server == network->peers->self;
}

static void client_answer(struct client *client)
{
	struct network *network = client->network;
	struct wire_handshake *wire = &client->handshake.wire;
	enum wire_verdict verdict = WIRE_REFUSED;

	if (server_admits(network, &client->hello) && network->session_count < VX_SESSIONS_MAX) {
		client->disk = exports_find(network, client->hello.diskid, &client->layout);
		verdict = client->disk != NULL ? WIRE_ACCEPTED : WIRE_NO_DISK;
	}
	if (wire_verdict_encode(wire, &network->key, verdict) == 0 &&
	    socket_send(client->handshake.fd, wire->verdict, sizeof(wire->verdict)) == 0 &&
	    verdict == WIRE_ACCEPTED) {
		client_serve(client);
	} else {
		client_free(client);
	}
}

static void channel_cut(struct network *network, uint32_t nodeid, uint64_t channel)
{
	for_each_client (client, network) {
		if (client_is_of(client, nodeid, channel)) {
			client_cut(client);
		}
	}
}

static void client_on_hello(void *ctx, int error)
{
	struct client *client = ctx;
	struct network *network = client->network;

	if (error != 0 || !network->has_key ||
	    wire_hello_decode(&client->handshake.wire, &network->key, &client->hello) != 0) {
		client_free(client);
	} else if (!server_admits(network, &client->hello)) {
		client_answer(client);
	} else {
		channel_cut(network, client->hello.client, client->hello.channel);
		client->state = CLIENT_WAITING;
		client->peer_serial = network_peer(network, client->hello.client)->serial;
		server_answer_waiters(network);
	}
}

static void client_greet(struct client *client)
{
	struct wire_handshake *wire = &client->handshake.wire;
	uint8_t nonce[WIRE_NONCE_BYTES];

	handshake_nonce(nonce);
	wire_greeting_encode(wire, nonce);
	if (socket_send(client->handshake.fd, wire->greeting, sizeof(wire->greeting)) != 0) {
		client_free(client);
		return;
	}
	handshake_await(&client->handshake, wire->hello, sizeof(wire->hello), client_on_hello);
}

void server_on_cut_request(struct network *network, uint32_t from, const Vx__ChannelCut *cut)
{
	struct cut_request *request = LIST_FIRST(&network->cut_requests);

	while (request != NULL &&
	       (request->reply.to != from || request->reply.channel != cut->channel)) {
		request = LIST_NEXT(request, link);
	}
	if (request == NULL) {
		request = record_alloc(1, sizeof(*request));
		LIST_INSERT_HEAD(&network->cut_requests, request, link);
	}
	vx__channel_cut__init(&request->reply);
	request->reply.to = from;
	request->reply.channel = cut->channel;
	request->reply.connection = cut->connection;
	request->reply.is_done = true;
	channel_cut(network, from, cut->channel);
	server_answer_waiters(network);
}

/* ---- the vxconfigd of this node ---- */

static void client_on_path(void *ctx, int error)
{
	struct client *client = ctx;
	uint8_t bytes[REMOTE_REPLY_BYTES + WIRE_OLDSTYLE_BYTES];
	struct remote_reply reply = { .error = -ENODEV };
	const Vx__Export *export = NULL;

	client->path[sizeof(client->path) - 1] = '\0';
	if (error == 0 && client->network->session_count < VX_SESSIONS_MAX) {
		client->disk = remote_disks_find(client->network, client->path, &export);
	}
	if (export != NULL) {
		client->layout.size = export->len * VX_SECTOR;
		reply = (struct remote_reply){ .sector_bytes = export->sector_bytes };
		snprintf(reply.udid, sizeof(reply.udid), "%s", export->udid);
	}
	remote_reply_encode(&reply, bytes);
	wire_oldstyle_encode(client->layout.size, bytes + REMOTE_REPLY_BYTES);
	if (socket_send(client->handshake.fd, bytes, sizeof(bytes)) == 0 && export != NULL) {
		client_serve(client);
	} else {
		client_free(client);
	}
}

/* ---- listeners ---- */

/* Connections that never finish their handshake must not keep a member out. */
static void server_make_room(struct network *network)
{
	for_each_client (client, network) {
		if (network->handshake_count < VX_HANDSHAKES_MAX) {
			return;
		}
		if (client->state == CLIENT_GREETED && !client->is_local) {
			client_free(client);
		}
	}
}

static void client_create(struct network *network, int fd, bool is_local)
{
	struct client *client = record_alloc(1, sizeof(*client));

	server_make_room(network);
	client->network = network;
	client->is_local = is_local;
	client->handshake =
		(struct handshake){ .loop = network->env.loop, .ctx = client, .fd = fd };
	TAILQ_INSERT_TAIL(&network->clients, client, link);
	network->handshake_count++;
	if (is_local) {
		handshake_await(&client->handshake, client->path, sizeof(client->path),
				client_on_path);
	} else {
		client_greet(client);
	}
}

static void listener_close(struct listener *listener)
{
	if (listener->fd >= 0) {
		loop_fd_del(listener->network->env.loop, listener->fd);
		socket_close(listener->fd);
		listener->fd = -1;
	}
}

static void server_on_listen_timer(void *ctx)
{
	server_update(ctx);
}

static void listener_fail(struct listener *listener, int error)
{
	struct network *network = listener->network;

	if (error != listener->error) {
		log_err("exported disks cannot be used: vxiod cannot listen at %s: %s",
			listener->name, vx_strerror(error));
	}
	listener->error = error;
	listener_close(listener);
	loop_timer_set(network->env.loop, &network->listen_timer, VX_LINK_RETRY_MS,
		       server_on_listen_timer, network);
}

static void listener_on_readable(void *ctx, int revents)
{
	struct listener *listener = ctx;
	int fd = 0;

	(void)revents;
	for (int i = 0; i < ACCEPTS_IN_A_TURN && (fd = socket_accept(listener->fd)) >= 0; i++) {
		client_create(listener->network, fd, listener == &listener->network->local);
	}
	if (fd == -EMFILE || fd == -ENFILE || fd == -ENOMEM) { /* The loop would spin. */
		listener_fail(listener, fd);
	}
}

static void listener_open(struct listener *listener, int fd)
{
	int error = fd;

	if (fd >= 0) {
		listener->fd = fd;
		error = loop_fd_add(listener->network->env.loop, fd, POLLIN, listener_on_readable,
				    listener);
	}
	if (error != 0) {
		listener_fail(listener, error);
	}
	listener->error = error;
}

static void server_listen(struct network *network)
{
	const Vx__Peer *self =
		network->peers != NULL ? network_peer(network, network->peers->self) : NULL;
	const Vx__Exports *own = self != NULL ? self->exports : NULL;

	if (own == NULL || own->n_disk == 0 || !network->has_key) {
		listener_close(&network->tcp);
	} else if (network->tcp.fd < 0) {
		snprintf(network->tcp.name, sizeof(network->tcp.name), "%s port %u", own->address,
			 own->port);
		listener_open(&network->tcp, socket_listen_tcp(own->address, (uint16_t)own->port));
	}
	if (network->peers == NULL) {
		listener_close(&network->local);
	} else if (network->local.fd < 0) {
		snprintf(network->local.name, sizeof(network->local.name), "%s/" PATH_REMOTE_SOCKET,
			 path_run_dir());
		listener_open(&network->local, socket_listen_local(network->local.name));
	}
}

/* ---- cutting ---- */

static bool client_may_stay(const struct client *client)
{
	const Vx__Peer *peer = network_peer(client->network, client->hello.client);
	struct session_layout layout = { 0 };

	if ((peer == NULL || peer->serial != client->peer_serial) && !LIFE_MUTANT(R30_CUT)) {
		return false;
	}
	return client->session == NULL ||
	       (exports_find(client->network, client->hello.diskid, &layout) == client->disk &&
		layout.size == client->layout.size);
}

void server_update(struct network *network)
{
	for_each_client (client, network) {
		if (!client->is_local && client->state != CLIENT_GREETED &&
		    !client_may_stay(client)) {
			client_cut(client);
		}
	}
	server_listen(network);
}

void server_cut(struct network *network, bool all_nodes)
{
	for_each_client (client, network) {
		if (client->state == CLIENT_SERVED &&
		    (client->is_local ? socket_has_hung_up(client->fd) : all_nodes)) {
			client_cut(client);
		}
	}
}

bool network_is_drained(const struct network *network)
{
	for_each_client (client, network) {
		if (client->state == CLIENT_CUT &&
		    (!client->has_quarantine || session_may_configure(client->session))) {
			return false;
		}
	}
	return true;
}

void server_free(struct network *network)
{
	loop_timer_cancel(&network->listen_timer);
	loop_timer_cancel(&network->drain_timer);
	listener_close(&network->tcp);
	listener_close(&network->local);
	for_each_client (client, network) {
		client_free(client);
	}
	for (struct cut_request *request = LIST_FIRST(&network->cut_requests), *next = NULL;
	     request != NULL; request = next) {
		next = LIST_NEXT(request, link);
		free(request);
	}
}
