// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Takes connections, decides who may use which disk (V188), and cuts those that may not any more.
 * The clients are the vxiods of other nodes, which use this node's exports, and this node's
 * vxconfigd, which uses the exports of other nodes.
 *
 *   GREETED --a valid hello--> WAITING --the channel's earlier session has ended--> SERVED --> CUT
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/ipc/sockets.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/net/context.h"
#include "volio/net/handshake.h"
#include "volio/net/session.h"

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
	struct connection_terms terms;
	char path[REMOTE_PATH_SIZE]; /* that a local client asks for */

	struct session *session;
	struct connection connection;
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
		connection_close(&client->connection);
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
					   .connection = client->handshake.connection,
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
	client->connection = handshake_take(&client->handshake);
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
	    handshake_send(&client->handshake, wire->verdict, sizeof(wire->verdict)) == 0 &&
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

static void server_log_refusal(struct network *network, const char *address, const char *why)
{
	if (network_may_log_refusal(network)) {
		log_warning("a connection from %s to the data port is closed: %s", address, why);
	}
}

/* Any other error is that of a client that has given up. */
static void client_refuse(struct client *client, int error)
{
	if (error == -EKEYREJECTED || error == -ETIMEDOUT) {
		server_log_refusal(client->network, client->terms.address,
				   error == -ETIMEDOUT ? "it is silent"
						       : "it lacks Corosync's key");
	} else if (error == -EPROTONOSUPPORT) {
		server_log_refusal(client->network, client->terms.address, "it is not encrypted");
	} else if (error == -ENOPROTOOPT) {
		network_log_tls_failure(client->network, &client->handshake, client->terms.address);
	}
	client_free(client);
}

static void client_on_probe(void *ctx, int error)
{
	struct client *client = ctx;

	if (error == 0) {
		(void)network_send_probe(&client->handshake);
	}
	client_free(client);
}

static void client_answer_probe(struct client *client)
{
	struct wire_handshake *wire = &client->handshake.wire;

	if (wire_verdict_encode(wire, &client->network->key, WIRE_NO_DISK) != 0 ||
	    handshake_send(&client->handshake, wire->verdict, sizeof(wire->verdict)) != 0) {
		client_free(client);
		return;
	}
	handshake_await(&client->handshake, client->network->probe_sink, WIRE_PROBE_BYTES,
			client_on_probe);
}

/* The terms may have changed since the greeting, and only the hello names the node for certain. */
static int client_check_terms(struct client *client)
{
	const struct network *network = client->network;
	const Vx__Peer *peer = network_peer(network, client->hello.client);
	const bool is_encrypted = client->handshake.connection.tls != NULL;

	client->terms.is_encrypted = is_encrypted || LIFE_MUTANT(V199_REQUIRE);
	if (!client->terms.is_encrypted && terms_now(network, peer, "").is_encrypted) {
		return -EPROTONOSUPPORT;
	}
	return terms_hold(network, peer, &client->terms) ? 0 : -ESTALE;
}

static void client_on_hello(void *ctx, int error)
{
	struct client *client = ctx;
	struct network *network = client->network;

	error = error ?: network->has_key ? 0 : -ENOKEY;
	error = error ?: wire_hello_decode(&client->handshake.wire, &network->key, &client->hello);
	error = error ?: client_check_terms(client);
	if (error != 0) {
		client_refuse(client, error);
	} else if (wire_hello_is_probe(&client->hello)) {
		client_answer_probe(client);
	} else if (!server_admits(network, &client->hello)) {
		client_answer(client);
	} else {
		channel_cut(network, client->hello.client, client->hello.channel);
		client->state = CLIENT_WAITING;
		client->peer_serial = network_peer(network, client->hello.client)->serial;
		server_answer_waiters(network);
	}
}

static void client_on_encrypted(void *ctx, int error)
{
	struct client *client = ctx;
	struct wire_handshake *wire = &client->handshake.wire;

	if (error != 0) {
		client_refuse(client, error);
	} else {
		handshake_await(&client->handshake, wire->hello, sizeof(wire->hello),
				client_on_hello);
	}
}

/* The first bytes ask for TLS, or begin the random nonce of a hello. */
static void client_on_first_bytes(void *ctx, int error)
{
	struct client *client = ctx;
	uint8_t *hello = client->handshake.wire.hello;

	error = error ?: client->network->has_key ? 0 : -ENOKEY;
	if (error == 0 && memcmp(hello, WIRE_START_TLS, WIRE_START_TLS_BYTES) == 0) {
		error = handshake_encrypt(&client->handshake, true, &client->network->key,
					  client_on_encrypted);
	} else if (error == 0) {
		handshake_await(&client->handshake, hello + WIRE_START_TLS_BYTES,
				WIRE_HELLO_BYTES - WIRE_START_TLS_BYTES, client_on_hello);
	}
	if (error != 0) {
		client_refuse(client, error);
	}
}

static void client_greet(struct client *client, const Vx__Peer *peer, const char *address)
{
	struct wire_handshake *wire = &client->handshake.wire;
	uint8_t nonce[WIRE_NONCE_BYTES];

	client->terms = terms_now(client->network, peer, address);
	terms_apply(client->network, &client->terms, client->handshake.connection.fd);
	handshake_nonce(nonce);
	wire_greeting_encode(wire, nonce,
			     client->terms.is_encrypted && !LIFE_MUTANT(V199_REQUIRE)
				     ? WIRE_KNOWS_TLS | WIRE_WANTS_TLS
				     : WIRE_KNOWS_TLS);
	if (handshake_send(&client->handshake, wire->greeting, sizeof(wire->greeting)) != 0) {
		client_free(client);
		return;
	}
	handshake_await(&client->handshake, wire->hello, WIRE_START_TLS_BYTES,
			client_on_first_bytes);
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
	if (handshake_send(&client->handshake, bytes, sizeof(bytes)) == 0 && export != NULL) {
		client_serve(client);
	} else {
		client_free(client);
	}
}

/* ---- new connections ---- */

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

static struct client *client_create(struct network *network, int fd, bool is_local)
{
	struct client *client = record_alloc(1, sizeof(*client));

	server_make_room(network);
	client->network = network;
	client->is_local = is_local;
	client->handshake =
		(struct handshake){ .loop = network->env.loop, .ctx = client, .connection.fd = fd };
	TAILQ_INSERT_TAIL(&network->clients, client, link);
	network->handshake_count++;
	return client;
}

void server_on_connection(struct network *network, int fd, bool is_local)
{
	char address[SOCKET_ADDRESS_SIZE];
	const Vx__Peer *peer = NULL;

	if (is_local) {
		struct client *client = client_create(network, fd, true);

		handshake_await(&client->handshake, client->path, sizeof(client->path),
				client_on_path);
		return;
	}
	socket_peer_address(fd, address);
	for (size_t i = 0; i < network->peers->n_peer; i++) {
		const Vx__Peer *each = network->peers->peer[i];

		peer = peer_link_at(each, address) != NULL ? each : peer;
	}
	if (peer != NULL) {
		client_greet(client_create(network, fd, false), peer, address);
		return;
	}
	if (address[0] != '\0') {
		server_log_refusal(network, address, "no node of the cluster has that address");
	}
	socket_close(fd);
}

/* ---- cutting ---- */

static bool client_may_stay(const struct client *client)
{
	const Vx__Peer *peer = network_peer(client->network, client->hello.client);
	struct session_layout layout = { 0 };

	if ((peer == NULL || peer->serial != client->peer_serial) && !LIFE_MUTANT(R30_CUT)) {
		return false;
	}
	if (peer != NULL && !terms_hold(client->network, peer, &client->terms)) {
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
}

void server_cut(struct network *network, bool all_nodes)
{
	for_each_client (client, network) {
		if (client->state == CLIENT_SERVED &&
		    (client->is_local ? socket_has_hung_up(client->connection.fd) : all_nodes)) {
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
	loop_timer_cancel(&network->drain_timer);
	for_each_client (client, network) {
		client_free(client);
	}
	for (struct cut_request *request = LIST_FIRST(&network->cut_requests), *next = NULL;
	     request != NULL; request = next) {
		next = LIST_NEXT(request, link);
		free(request);
	}
}
