// SPDX-License-Identifier: GPL-2.0-or-later
/* The sockets at which vxiod listens: one on each link that carries data, and one for vxconfigd. */
#include <errno.h>
#include <poll.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/net/context.h"

#define ACCEPTS_IN_A_TURN 64

static void listener_close(struct listener *listener)
{
	if (listener->fd >= 0) {
		loop_fd_del(listener->network->env.loop, listener->fd);
		socket_close(listener->fd);
		listener->fd = -1;
	}
}

static void listeners_on_timer(void *ctx)
{
	listeners_update(ctx);
}

static void listener_fail(struct listener *listener, int error)
{
	struct network *network = listener->network;

	if (error != listener->error) {
		log_err("vxiod cannot listen at %s, where it serves exported disks: %s",
			listener->name, vx_strerror(error));
	}
	listener->error = error;
	listener_close(listener);
	loop_timer_set(network->env.loop, &network->listen_timer, VX_LINK_RETRY_MS,
		       listeners_on_timer, network);
}

static void listener_on_readable(void *ctx, int)
{
	struct listener *listener = ctx;
	int fd = 0;

	for (int i = 0; i < ACCEPTS_IN_A_TURN && (fd = socket_accept(listener->fd)) >= 0; i++) {
		server_on_connection(listener->network, fd, listener == &listener->network->local);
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

/* Returns the link with that number if this node is to listen on it, and else NULL. */
static const Vx__PeerLink *link_to_serve(const struct network *network, const Vx__Peer *self,
					 uint32_t number)
{
	if (self == NULL || self->exports == NULL || self->exports->n_disk == 0 ||
	    !network->has_key) {
		return NULL;
	}
	for (size_t i = 0; i < self->n_link; i++) {
		if (self->link[i]->number == number && self->link[i]->carries_data) {
			return self->link[i];
		}
	}
	return NULL;
}

static const Vx__Peer *own_peer(const struct network *network)
{
	return network->peers != NULL ? network_peer(network, network->peers->self) : NULL;
}

void listeners_update(struct network *network)
{
	const Vx__Peer *self = own_peer(network);

	for (uint32_t number = 0; number < VX_LINKS_MAX; number++) {
		const Vx__PeerLink *link = link_to_serve(network, self, number);
		struct listener *listener = &network->tcp[number];
		char name[sizeof(listener->name)] = "";

		if (link != NULL) {
			snprintf(name, sizeof(name), "%s port %u", link->address,
				 self->exports->port);
		}
		if (strcmp(name, listener->name) != 0) {
			listener_close(listener);
			listener->error = 0;
			snprintf(listener->name, sizeof(listener->name), "%s", name);
		}
		if (link != NULL && listener->fd < 0) {
			listener_open(listener, socket_listen_tcp(link->address,
								  (uint16_t)self->exports->port));
		}
	}
	if (network->peers == NULL) {
		listener_close(&network->local);
	} else if (network->local.fd < 0) {
		snprintf(network->local.name, sizeof(network->local.name), "%s/" PATH_REMOTE_SOCKET,
			 path_run_dir());
		listener_open(&network->local, socket_listen_local(network->local.name));
	}
}

void listeners_describe(const struct network *network, Vx__DataLinks *links)
{
	const Vx__Peer *self = own_peer(network);

	for (uint32_t number = 0; number < VX_LINKS_MAX; number++) {
		const Vx__PeerLink *known = link_to_serve(network, self, number);

		if (known == NULL) {
			continue;
		}

		Vx__DataLink *link = PROTO_NEW(vx__data_link, Vx__DataLink);

		proto_string_set(&link->node, self->name);
		proto_string_set(&link->address, known->address);
		link->number = number;
		link->port = self->exports->port;
		link->error = network->tcp[number].error;
		link->has_token = known->has_token;
		link->is_own = true;
		PROTO_ADD(links->link, links->n_link, link);
	}
}

void listeners_init(struct network *network)
{
	network->local = (struct listener){ .network = network, .fd = -1 };
	for (size_t number = 0; number < VX_LINKS_MAX; number++) {
		network->tcp[number] = network->local;
	}
}

void listeners_free(struct network *network)
{
	loop_timer_cancel(&network->listen_timer);
	listener_close(&network->local);
	for (size_t number = 0; number < VX_LINKS_MAX; number++) {
		listener_close(&network->tcp[number]);
	}
}
