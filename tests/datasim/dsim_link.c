// SPDX-License-Identifier: GPL-2.0-or-later
/* The simulator of the data path: base/ipc/ipc.h, the connections of vxiod with vxconfigd and vxclustd of its node. */
#include <stdlib.h>

#include "base/proto.h"
#include "tests/datasim/dsim.h"

enum link_way { TO_SERVER, TO_CLIENT, FROM_SERVER, FROM_CLIENT };

struct ipc_peer {
	uint64_t number;
	void *user;
};

struct ipc_server {
	struct ipc_server_ops ops;
	void *ctx;
	struct ipc_peer *peer; /* vxconfigd */
};

struct ipc_client {
	struct ipc_client_ops ops;
	void *ctx;
};

struct packet {
	enum link_way way;
	size_t size;
	uint8_t *data;
};

static struct {
	struct ipc_server *server;
	struct ipc_client *client;
	uint64_t connections;
} links[DSIM_NODES_MAX + 1];

static void link_arrives(void *ctx, uint64_t arg)
{
	struct packet *packet = ctx;
	Vx__Ipc *msg = vx__ipc__unpack(NULL, packet->size, packet->data);
	struct ipc_server *server = links[dsim.self].server;
	struct ipc_client *client = links[dsim.self].client;

	if (packet->way == TO_SERVER && server->peer->number == arg) {
		server->ops.message(server->ctx, server->peer, msg);
	} else if (packet->way == TO_CLIENT) {
		client->ops.message(client->ctx, msg);
	} else if (packet->way == FROM_SERVER && server->peer->number == arg) {
		configd_on_message(dsim.self, msg);
	} else if (packet->way == FROM_CLIENT) {
		clustd_on_message(dsim.self, msg);
	}
	vx__ipc__free_unpacked(msg, NULL);
	free(packet->data);
	free(packet);
}

static void link_send(uint32_t node, enum link_way way, const Vx__Ipc *msg)
{
	uint64_t *last = &dsim.node[node].link_at[way], at = dsim.now + dsim_delay(10, 1500);
	struct packet *packet;

	if (!dsim.node[node].up && (way == TO_SERVER || way == TO_CLIENT)) {
		return; /* nobody is there */
	}
	packet = malloc(sizeof(*packet));
	if (packet == NULL) {
		abort();
	}
	packet->way = way;
	packet->data = proto_pack(msg, &packet->size);
	*last = at > *last ? at : *last;
	dsim_later(*last - dsim.now, node, link_arrives, packet, links[node].connections);
}

void link_configd(uint32_t node, const Vx__Ipc *msg)
{
	link_send(node, TO_SERVER, msg);
}

void link_clustd(uint32_t node, const Vx__Ipc *msg)
{
	link_send(node, TO_CLIENT, msg);
}

uint64_t link_number(uint32_t node)
{
	return links[node].connections;
}

/* ---- the server: vxconfigd asks ---- */

static void link_opens(void *ctx, uint64_t arg)
{
	struct ipc_server *server = ctx;

	if (server->peer != NULL) {
		server->ops.closed(server->ctx, server->peer);
		free(server->peer);
	}
	server->peer = calloc(1, sizeof(*server->peer));
	if (server->peer == NULL) {
		abort();
	}
	server->peer->number = arg;
	server->ops.opened(server->ctx, server->peer);
}

void link_again(uint32_t node)
{
	dsim.node[node].link_at[TO_SERVER] = dsim.now;
	dsim_later(0, node, link_opens, links[node].server, ++links[node].connections);
}

int ipc_server_create(struct loop *loop, const char *name, const struct ipc_server_ops *ops,
		      void *ctx, struct ipc_server **out_server)
{
	struct ipc_server *server = calloc(1, sizeof(*server));

	(void)loop;
	(void)name;
	if (server == NULL) {
		abort();
	}
	server->ops = *ops;
	server->ctx = ctx;
	links[dsim.self].server = *out_server = server;
	return 0;
}

void ipc_server_destroy(struct ipc_server *server)
{
	free(server);
}

int ipc_peer_send(struct ipc_peer *peer, const Vx__Ipc *msg)
{
	(void)peer;
	link_send(dsim.self, FROM_SERVER, msg);
	return 0;
}

void ipc_peer_disconnect(struct ipc_peer *peer)
{
	(void)peer;
	abort();
}

pid_t ipc_peer_pid(const struct ipc_peer *peer)
{
	(void)peer;
	return 1;
}

uid_t ipc_peer_uid(const struct ipc_peer *peer)
{
	(void)peer;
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

/* ---- the client of vxclustd ---- */

static void link_connects(void *ctx, uint64_t arg)
{
	struct ipc_client *client = ctx;

	(void)arg;
	client->ops.connected(client->ctx);
}

int ipc_client_create(struct loop *loop, const char *name, const struct ipc_client_ops *ops,
		      void *ctx, struct ipc_client **out_client)
{
	struct ipc_client *client = calloc(1, sizeof(*client));

	(void)loop;
	(void)name;
	if (client == NULL) {
		abort();
	}
	client->ops = *ops;
	client->ctx = ctx;
	links[dsim.self].client = *out_client = client;
	dsim_later(0, dsim.self, link_connects, client, 0);
	return 0;
}

void ipc_client_destroy(struct ipc_client *client)
{
	free(client);
}

bool ipc_client_is_connected(const struct ipc_client *client)
{
	(void)client;
	return true;
}

int ipc_client_send(struct ipc_client *client, const Vx__Ipc *msg)
{
	(void)client;
	link_send(dsim.self, FROM_CLIENT, msg);
	return 0;
}
