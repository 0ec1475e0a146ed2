// SPDX-License-Identifier: GPL-2.0-or-later
/* base/ipc/ipc.h between the processes of a simulated host. */
#include "tests/lifesim/ipc.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/model.h"
#include "tests/lifesim/estate.h"

#define RECONNECT_US (100 * MS)

struct packet {
	STAILQ_ENTRY(packet) link;
	struct ipc_peer *connection;
	Vx__Ipc *msg;
};

struct ipc_server {
	LIST_ENTRY(ipc_server) link;
	struct process *process;
	const char *name;
	struct ipc_server_ops ops;
	void *ctx;
	bool destroyed;
};

/* One direction of a connection. */
struct channel {
	uint64_t last_us;
	bool closed; /* The sender has hung up. */
};

/* A connection. Its client is either a daemon or a blocking caller. */
struct ipc_peer {
	LIST_ENTRY(ipc_peer) link;
	struct ipc_server *server;
	struct process *process;
	struct ipc_client *client;
	struct ipc_call *call;
	struct channel to_server, to_client;
	bool server_knows_end;
	void *user;
};

struct ipc_client {
	const char *name;
	struct ipc_client_ops ops;
	void *ctx;
	struct ipc_peer *connection;
	bool destroyed;
};

struct ipc_call {
	struct ipc_peer *connection;
	STAILQ_HEAD(, packet) received;
	struct thread *reader;
	bool ended;
};

static LIST_HEAD(, ipc_server) servers;
static LIST_HEAD(, ipc_peer) connections;

static void client_connect(void *ctx);

/* ---- delivery ---- */

static void channel_later(struct channel *channel, struct process *receiver, event_fn *fn,
			  void *ctx)
{
	uint64_t at_us = world.now_us + world_delay(10, 1500);

	channel->last_us = at_us > channel->last_us ? at_us : channel->last_us;
	world_later(channel->last_us - world.now_us, receiver, fn, ctx);
}

static void server_on_open(void *ctx)
{
	struct ipc_peer *peer = ctx;

	if (!peer->server->destroyed && peer->server->ops.opened != NULL) {
		peer->server->ops.opened(peer->server->ctx, peer);
	}
}

static void server_on_end(void *ctx)
{
	struct ipc_peer *peer = ctx;

	if (!peer->server->destroyed && !peer->server_knows_end) {
		peer->server_knows_end = true;
		peer->server->ops.closed(peer->server->ctx, peer);
	}
}

static void server_on_packet(void *ctx)
{
	struct packet *packet = ctx;
	struct ipc_peer *peer = packet->connection;

	if (!peer->server->destroyed && !peer->to_client.closed) {
		peer->server->ops.message(peer->server->ctx, peer, packet->msg);
	}
	proto_free(packet->msg);
	free(packet);
}

static void client_on_end(void *ctx)
{
	struct ipc_peer *peer = ctx;

	if (peer->call != NULL) {
		peer->call->ended = true;
		thread_wake(peer->call->reader);
	} else if (peer->client != NULL) {
		peer->client->connection = NULL;
		world_later(RECONNECT_US, peer->process, client_connect, peer->client);
		peer->client->ops.closed(peer->client->ctx);
	}
}

static void client_on_packet(void *ctx)
{
	struct packet *packet = ctx;
	struct ipc_peer *peer = packet->connection;

	if (peer->call != NULL) {
		STAILQ_INSERT_TAIL(&peer->call->received, packet, link);
		thread_wake(peer->call->reader);
		return;
	}
	if (peer->client != NULL) {
		peer->client->ops.message(peer->client->ctx, packet->msg);
	}
	proto_free(packet->msg);
	free(packet);
}

static int connection_send(struct ipc_peer *peer, bool to_server, const Vx__Ipc *msg)
{
	struct channel *channel = to_server ? &peer->to_server : &peer->to_client;

	if (!channel->closed) {
		struct packet *packet = world_alloc(sizeof(*packet));

		*packet = (struct packet){ .connection = peer, .msg = proto_clone(msg) };
		channel_later(channel, to_server ? peer->server->process : peer->process,
			      to_server ? server_on_packet : client_on_packet, packet);
	}
	return 0;
}

static void connection_close(struct ipc_peer *peer, bool by_client)
{
	if (peer->to_server.closed || peer->to_client.closed) {
		return;
	}
	(by_client ? &peer->to_server : &peer->to_client)->closed = true;
	LIST_REMOVE(peer, link);
	channel_later(&peer->to_server, peer->server->process, server_on_end, peer);
	channel_later(&peer->to_client, peer->process, client_on_end, peer);
}

static struct ipc_peer *connection_open(const char *name)
{
	struct ipc_server *server = LIST_FIRST(&servers);

	while (server != NULL &&
	       (!server->process->alive || server->destroyed ||
		server->process->host != world.running->host || strcmp(server->name, name) != 0)) {
		server = LIST_NEXT(server, link);
	}
	if (server == NULL) {
		return NULL;
	}

	struct ipc_peer *peer = world_alloc(sizeof(*peer));

	*peer = (struct ipc_peer){ .server = server, .process = world.running };
	LIST_INSERT_HEAD(&connections, peer, link);
	channel_later(&peer->to_server, server->process, server_on_open, peer);
	return peer;
}

void ipc_drop(const struct process *process)
{
	struct ipc_peer *next = NULL;

	for (struct ipc_peer *peer = LIST_FIRST(&connections); peer != NULL; peer = next) {
		next = LIST_NEXT(peer, link);
		if (peer->process == process || peer->server->process == process) {
			connection_close(peer, peer->process == process);
		}
	}
}

/* ---- servers ---- */

int ipc_server_create(struct loop *, const char *name, const struct ipc_server_ops *ops, void *ctx,
		      struct ipc_server **out_server)
{
	struct ipc_server *server = world_alloc(sizeof(*server));

	*server = (struct ipc_server){
		.process = world.running, .name = name, .ops = *ops, .ctx = ctx
	};
	LIST_INSERT_HEAD(&servers, server, link);
	*out_server = server;
	return 0;
}

void ipc_server_destroy(struct ipc_server *server)
{
	if (server != NULL) {
		server->destroyed = true;
	}
}

int ipc_peer_send(struct ipc_peer *peer, const Vx__Ipc *msg)
{
	return connection_send(peer, false, msg);
}

void ipc_peer_disconnect(struct ipc_peer *peer)
{
	connection_close(peer, false);
}

pid_t ipc_peer_pid(const struct ipc_peer *peer)
{
	return peer->process->pid;
}

uid_t ipc_peer_uid(const struct ipc_peer *)
{
	return 0;
}

void ipc_peer_user_set(struct ipc_peer *peer, void *user)
{
	peer->user = user;
}

void *ipc_peer_user(const struct ipc_peer *peer)
{
	return peer->user;
}

/* ---- daemons as clients ---- */

static void client_connect(void *ctx)
{
	struct ipc_client *client = ctx;

	if (client->destroyed) {
		return;
	}
	client->connection = connection_open(client->name);
	if (client->connection == NULL) {
		world_later(RECONNECT_US, world.running, client_connect, client);
		return;
	}
	client->connection->client = client;
	client->ops.connected(client->ctx);
}

int ipc_client_create(struct loop *, const char *name, const struct ipc_client_ops *ops, void *ctx,
		      struct ipc_client **out_client)
{
	struct ipc_client *client = world_alloc(sizeof(*client));

	*client = (struct ipc_client){ .name = name, .ops = *ops, .ctx = ctx };
	world_later(world_delay(1, MS), world.running, client_connect, client);
	*out_client = client;
	return 0;
}

void ipc_client_destroy(struct ipc_client *client)
{
	if (client == NULL) {
		return;
	}
	client->destroyed = true;
	if (client->connection != NULL) {
		client->connection->client = NULL;
		connection_close(client->connection, true);
	}
}

int ipc_client_send(struct ipc_client *client, const Vx__Ipc *msg)
{
	if (client->connection == NULL) {
		return -ENOTCONN;
	}
	host_observe(msg);
	(estate.is_played ? estate_observe : model_observe)(msg);
	return connection_send(client->connection, true, msg);
}

bool ipc_client_is_connected(const struct ipc_client *client)
{
	return client->connection != NULL;
}

/* ---- blocking callers ---- */

int ipc_call_open(const char *name, struct ipc_call **out_call)
{
	struct ipc_peer *peer = connection_open(name);

	if (peer == NULL) {
		return -VX_E_NODAEMON;
	}
	peer->call = world_alloc(sizeof(*peer->call));
	peer->call->connection = peer;
	STAILQ_INIT(&peer->call->received);
	*out_call = peer->call;
	return 0;
}

int ipc_call_open_look(const char *name, int (*look)(void *ctx), void *ctx,
		       struct ipc_call **out_call)
{
	(void)look, (void)ctx;
	return ipc_call_open(name, out_call);
}

void ipc_call_close(struct ipc_call *call)
{
	if (call != NULL) {
		call->connection->call = NULL;
		connection_close(call->connection, true);
		free(call);
	}
}

int ipc_call_send(struct ipc_call *call, const Vx__Ipc *msg)
{
	return call->ended ? -VX_E_IPC : connection_send(call->connection, true, msg);
}

int ipc_call_receive(struct ipc_call *call, int timeout_ms, Vx__Ipc **out_msg)
{
	if (STAILQ_EMPTY(&call->received) && !call->ended) {
		call->reader = thread_self();
		thread_wait(timeout_ms < 0 ? FOREVER : (uint64_t)timeout_ms * MS);
		call->reader = NULL;
	}

	struct packet *packet = STAILQ_FIRST(&call->received);

	if (packet == NULL) {
		return call->ended ? -VX_E_IPC : -VX_E_TIMEOUT;
	}
	STAILQ_REMOVE_HEAD(&call->received, link);
	*out_msg = packet->msg;
	free(packet);
	return 0;
}

int ipc_call_ask(struct ipc_call *call, Vx__Ipc *question, int timeout_ms, Vx__Ipc **out_answer)
{
	question->cookie = 1 + random_below(FOR_IDS, UINT32_MAX);

	int error = ipc_call_send(call, question);

	while (error == 0) {
		Vx__Ipc *answer = NULL;

		error = ipc_call_receive(call, timeout_ms, &answer);
		if (error == 0 && answer->cookie == question->cookie &&
		    (answer->body_case != VX__IPC__BODY_REPLY || !answer->reply->progress)) {
			*out_answer = answer;
			return 0;
		}
		proto_free(answer);
	}
	return error;
}
