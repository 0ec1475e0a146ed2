// SPDX-License-Identifier: GPL-2.0-or-later
/* The data link between the hosts, and the sockets of base/ipc/sockets.h. */
#include "tests/lifesim/network.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/ipc/sockets.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/tally.h"
#include "volio/net/nbd_proto.h"
#include "volio/net/wire.h"

#define RESEND_US (200 * MS)
#define MTU_BYTES 1500
#define ENCRYPTS_AFTER_US (10 * SECONDS)

struct segment {
	STAILQ_ENTRY(segment) link;
	enum { SEGMENT_OPEN, SEGMENT_DATA, SEGMENT_CLOSE } kind;
	size_t length, taken;
	uint8_t data[] __attribute__((counted_by(length)));
};

STAILQ_HEAD(segment_list, segment);

struct socket {
	LIST_ENTRY(socket) open;
	int fd;
	struct host *host;
	struct process *process; /* NULL: the connection has not reached its listener yet */
	bool is_tcp, is_closed, is_client, is_limited;
	size_t unlimited_bytes; /* sent on the token's link without a limit */
	unsigned int link;
	uint64_t opened_us;
	bool awaits_ack; /* A time-out runs for data that it has sent. */
	int error;	 /* that a receive gets after the data */

	bool listens;
	STAILQ_HEAD(, socket) waiting; /* for an accept */
	STAILQ_ENTRY(socket) wait_link;

	struct socket *peer;
	struct segment_list on_its_way, arrived;

	bool is_notified;
	void (*watcher)(void *ctx, int revents);
	void (*receiver)(void *ctx, int result);
	void *ctx, *data;
	size_t length;
	struct thread *thread;
};

static struct socket **sockets;
static size_t socket_count;
static LIST_HEAD(, socket) open_sockets;
static const char *const prefixes[LINK_COUNT] = { "192.0.2.", "198.51.100." };
static unsigned int cuts[LINK_COUNT][HOSTS_MAX][HOSTS_MAX][LOSS_COUNT];

static struct socket *socket_of(int fd)
{
	struct socket *socket = sockets[fd - SOCKET_FIRST];

	if (socket->is_closed || socket->process != world.running) {
		world_fail("CRASH a daemon uses socket %d, which it has not got open", fd);
	}
	return socket;
}

static struct socket *socket_create(struct host *host, struct process *process, bool is_tcp)
{
	struct socket *socket = world_alloc(sizeof(*socket));

	socket->fd = SOCKET_FIRST + (int)socket_count;
	socket->host = host;
	socket->process = process;
	socket->is_tcp = is_tcp;
	socket->opened_us = world.now_us;
	STAILQ_INIT(&socket->waiting);
	STAILQ_INIT(&socket->on_its_way);
	STAILQ_INIT(&socket->arrived);
	LIST_INSERT_HEAD(&open_sockets, socket, open);
	PROTO_ADD(sockets, socket_count, socket);
	return socket;
}

/* ---- waking the reader ---- */

static void socket_notify(struct socket *socket);

static bool socket_is_readable(const struct socket *socket)
{
	return !socket->is_closed && (socket->error != 0 || !STAILQ_EMPTY(&socket->arrived) ||
				      !STAILQ_EMPTY(&socket->waiting));
}

static void socket_on_notified(void *ctx)
{
	struct socket *socket = ctx;
	void (*const receiver)(void *ctx, int result) = socket->receiver;

	socket->is_notified = false;
	if (socket_is_readable(socket) && receiver != NULL) {
		socket->receiver = NULL;
		receiver(socket->ctx,
			 (int)socket_receive(socket->fd, socket->data, socket->length));
	} else if (socket_is_readable(socket) && socket->watcher != NULL) {
		socket->watcher(socket->ctx, POLLIN);
		socket_notify(socket);
	}
}

static void socket_notify(struct socket *socket)
{
	thread_wake(socket->thread);
	if (socket_is_readable(socket) && !socket->is_notified &&
	    (socket->watcher != NULL || socket->receiver != NULL)) {
		socket->is_notified = true;
		world_later(world_delay(1, 100), socket->process, socket_on_notified, socket);
	}
}

void network_watch(int fd, void (*fn)(void *ctx, int revents), void *ctx)
{
	struct socket *socket = socket_of(fd);

	socket->watcher = fn;
	socket->ctx = ctx;
	socket_notify(socket);
}

void network_receive(int fd, void *data, size_t length, void (*done)(void *ctx, int result),
		     void *ctx)
{
	struct socket *socket = socket_of(fd);

	socket->receiver = done;
	socket->ctx = ctx;
	socket->data = data;
	socket->length = length;
	socket_notify(socket);
}

/* ---- the link ---- */

void network_address(const struct host *host, unsigned int link, char *out_address)
{
	snprintf(out_address, SOCKET_ADDRESS_SIZE, "%s%u", prefixes[link], host->index + 1);
}

static unsigned int address_link(const char *address)
{
	return strncmp(address, prefixes[DATA_LINK], strlen(prefixes[DATA_LINK])) == 0;
}

/* Returns true if a segment of that length does not reach the socket. */
static bool socket_misses(const struct socket *socket, size_t length)
{
	const unsigned int *cut =
		cuts[socket->link][socket->peer->host->index][socket->host->index];
	const unsigned int *back =
		cuts[socket->link][socket->host->index][socket->peer->host->index];

	return socket->is_tcp &&
	       (cut[LOSS_ALL] > 0 || (cut[LOSS_LARGE] > 0 && length > MTU_BYTES) ||
		(socket->is_client ? back : cut)[LOSS_CALLS] > 0);
}

/* Without acknowledgements, the loss of either direction ends a connection. */
static bool socket_is_cut_off(const struct socket *socket)
{
	return socket_misses(socket, 0) || socket_misses(socket->peer, 0);
}

bool network_connects(const struct host *client, const struct host *server)
{
	for (unsigned int link = 0; link < LINK_COUNT; link++) {
		const unsigned int *there = cuts[link][client->index][server->index];
		const unsigned int *back = cuts[link][server->index][client->index];

		if (there[LOSS_ALL] + there[LOSS_LARGE] + there[LOSS_CALLS] + back[LOSS_ALL] +
			    back[LOSS_LARGE] ==
		    0) {
			return true;
		}
	}
	return false;
}

size_t network_count_connections(unsigned int link, uint64_t before_us)
{
	size_t count = 0;

	for (const struct socket *socket = LIST_FIRST(&open_sockets); socket != NULL;
	     socket = LIST_NEXT(socket, open)) {
		count += socket->is_tcp && socket->is_client && socket->link == link &&
			 socket->error == 0 && socket->opened_us < before_us;
	}
	return count;
}

static struct socket *listener_find(const struct host *host, bool is_tcp, unsigned int link)
{
	struct socket *socket = LIST_FIRST(&open_sockets);

	while (socket != NULL && (!socket->listens || socket->host != host ||
				  socket->is_tcp != is_tcp || socket->link != link)) {
		socket = LIST_NEXT(socket, open);
	}
	return socket;
}

static void socket_fail(struct socket *socket, int error)
{
	socket->error = socket->error ?: error;
	socket_notify(socket);
}

static void socket_forget(struct socket *socket)
{
	if (!socket->is_closed) {
		socket->is_closed = true;
		LIST_REMOVE(socket, open);
	}
	while (!STAILQ_EMPTY(&socket->arrived)) {
		struct segment *segment = STAILQ_FIRST(&socket->arrived);

		STAILQ_REMOVE_HEAD(&socket->arrived, link);
		free(segment);
	}
}

static void socket_arrive(struct socket *socket)
{
	struct socket *listener = listener_find(socket->host, socket->is_tcp, socket->link);

	if (listener != NULL) {
		socket->process = listener->process;
		STAILQ_INSERT_TAIL(&listener->waiting, socket, wait_link);
		socket_notify(listener);
		return;
	}
	socket_forget(socket);
	if (socket->host->up) {
		socket_fail(socket->peer, -ECONNREFUSED);
	}
}

static void socket_on_silence(void *ctx)
{
	struct socket *socket = ctx;
	const struct segment *unsent = STAILQ_FIRST(&socket->peer->on_its_way);

	socket->awaits_ack = false;
	if (socket_is_cut_off(socket) || socket->peer->is_closed ||
	    (unsent != NULL && socket_misses(socket->peer, unsent->length))) {
		socket_fail(socket, -ETIMEDOUT);
	}
}

/* The two ends notice the silence at different times. */
static void socket_fall_silent(struct socket *socket)
{
	if (!socket->awaits_ack) {
		socket->awaits_ack = true;
		world_later(VX_PATH_SILENT_MS * MS + random_below(FOR_DELAYS, 700 * MS), NULL,
			    socket_on_silence, socket);
	}
}

/* What the sender has sent may still arrive when the sender has given up, or has crashed. */
static void socket_on_segment(void *ctx)
{
	struct socket *socket = ctx;
	struct segment *segment = STAILQ_FIRST(&socket->on_its_way);
	const bool is_unwanted = socket->is_closed || socket->error == -ETIMEDOUT ||
				 (socket->process == NULL && socket->peer->is_closed);

	if (socket->is_tcp && !is_unwanted &&
	    (socket_misses(socket, segment->length) ||
	     (segment->kind == SEGMENT_OPEN && socket_is_cut_off(socket)))) {
		socket_fall_silent(socket->peer);
		if (socket->peer->is_closed) {
			socket_fall_silent(socket);
		}
		world_later(RESEND_US, NULL, socket_on_segment, socket);
		return;
	}
	STAILQ_REMOVE_HEAD(&socket->on_its_way, link);
	if (is_unwanted) {
		if (socket->process == NULL) {
			socket_forget(socket);
		}
	} else if (segment->kind == SEGMENT_OPEN) {
		socket_arrive(socket);
	} else if (segment->kind == SEGMENT_CLOSE) {
		socket_fail(socket, -ECONNRESET);
	} else if (socket->error == 0) {
		STAILQ_INSERT_TAIL(&socket->arrived, segment, link);
		socket_notify(socket);
		segment = NULL;
	}
	free(segment);
	if (!STAILQ_EMPTY(&socket->on_its_way)) {
		world_later(world_delay(1, 100), NULL, socket_on_segment, socket);
	}
}

static void segment_send(struct socket *to, int kind, const void *data, size_t length)
{
	struct segment *segment = malloc(sizeof(*segment) + length);

	if (segment == NULL) {
		abort();
	}
	*segment = (struct segment){ .kind = kind, .length = length };
	if (length > 0) {
		memcpy(segment->data, data, length);
	}
	if (STAILQ_EMPTY(&to->on_its_way)) {
		world_later(to->is_tcp ? world_delay(30, 2 * MS) : 5, NULL, socket_on_segment, to);
	}
	STAILQ_INSERT_TAIL(&to->on_its_way, segment, link);
}

void network_cut(const struct host *from, const struct host *to, unsigned int link, enum loss loss,
		 bool is_cut)
{
	cuts[link][from->index][to->index][loss] += is_cut ? 1 : -1;
	for (struct socket *socket = LIST_FIRST(&open_sockets); is_cut && socket != NULL;
	     socket = LIST_NEXT(socket, open)) {
		if (!socket->listens && socket_is_cut_off(socket)) {
			socket_fall_silent(socket);
		}
	}
}

static void socket_end(struct socket *socket)
{
	socket_forget(socket);
	if (socket->peer != NULL && socket->host->up) {
		segment_send(socket->peer, SEGMENT_CLOSE, NULL, 0);
	} else if (socket->peer != NULL) {
		socket_fall_silent(socket->peer);
	}
	for (struct socket *waiting = STAILQ_FIRST(&socket->waiting); waiting != NULL;
	     waiting = STAILQ_NEXT(waiting, wait_link)) {
		socket_end(waiting);
	}
}

void network_drop(const struct process *process)
{
	for (struct socket *socket = LIST_FIRST(&open_sockets); socket != NULL;) {
		if (socket->process == process) {
			socket_end(socket);
			socket = LIST_FIRST(&open_sockets);
		} else {
			socket = LIST_NEXT(socket, open);
		}
	}
}

/* ---- base/ipc/sockets.h; a host has one listener of each kind on each link ---- */

static int listener_create(bool is_tcp, unsigned int link)
{
	if (listener_find(world.running->host, is_tcp, link) != NULL) {
		return -EADDRINUSE;
	}

	struct socket *socket = socket_create(world.running->host, world.running, is_tcp);

	socket->listens = true;
	socket->link = link;
	return socket->fd;
}

int socket_listen_tcp(const char *address, uint16_t)
{
	return listener_create(true, address_link(address));
}

int socket_listen_local(const char *)
{
	return listener_create(false, 0);
}

int socket_accept(int listener)
{
	struct socket *own = socket_of(listener);
	const struct socket *socket = STAILQ_FIRST(&own->waiting);

	if (socket == NULL) {
		return -EAGAIN;
	}
	STAILQ_REMOVE_HEAD(&own->waiting, wait_link);
	return socket->fd;
}

static int connection_create(struct host *to, bool is_tcp, unsigned int link)
{
	struct socket *own = socket_create(world.running->host, world.running, is_tcp);

	own->peer = socket_create(to, NULL, is_tcp);
	own->peer->peer = own;
	own->is_client = true;
	own->link = own->peer->link = link;
	segment_send(own->peer, SEGMENT_OPEN, NULL, 0);
	return own->fd;
}

int socket_connect_tcp(const char *own_address, const char *address, uint16_t)
{
	const unsigned int link = address_link(address);

	if (address_link(own_address) != link) {
		world_fail("CRASH a daemon connects from %s to %s", own_address, address);
	}
	return connection_create(&world.host[address[strlen(prefixes[link])] - '1'], true, link);
}

void socket_peer_address(int fd, char out_address[SOCKET_ADDRESS_SIZE])
{
	network_address(socket_of(fd)->peer->host, socket_of(fd)->link, out_address);
}

void socket_limit(int fd, uint32_t)
{
	socket_of(fd)->is_limited = true;
}

int socket_connect_local(const char *)
{
	return connection_create(world.running->host, false, 0);
}

/* Now and then a receive gets only a part of what has arrived. */
ssize_t socket_receive(int fd, void *data, size_t length)
{
	struct socket *socket = socket_of(fd);
	size_t done = 0;

	length = random_chance(FOR_DELAYS, 5) ? 1 + random_below(FOR_DELAYS, length) : length;
	while (done < length && !STAILQ_EMPTY(&socket->arrived)) {
		struct segment *segment = STAILQ_FIRST(&socket->arrived);
		const size_t part = MIN(length - done, segment->length - segment->taken);

		memcpy((uint8_t *)data + done, segment->data + segment->taken, part);
		done += part;
		segment->taken += part;
		if (segment->taken == segment->length) {
			STAILQ_REMOVE_HEAD(&socket->arrived, link);
			free(segment);
		}
	}
	return done > 0 ? (ssize_t)done : socket->error ?: -EAGAIN;
}

int socket_receive_all(int fd, void *data, size_t length)
{
	struct socket *socket = socket_of(fd);

	for (size_t done = 0; done < length;) {
		const ssize_t received = socket_receive(fd, (uint8_t *)data + done, length - done);

		if (received == -EAGAIN) {
			socket->thread = thread_self();
			thread_wait(FOREVER);
			socket->thread = NULL;
		} else if (received < 0) {
			return (int)received;
		} else {
			done += (size_t)received;
		}
	}
	return 0;
}

static bool host_encrypts(const struct host *host)
{
	return player_setting("data_encryption") == NULL ||
	       (host->encrypts_since_us != 0 &&
		world.now_us > host->encrypts_since_us + ENCRYPTS_AFTER_US);
}

/* V198, V199 */
static void segment_check(struct socket *socket, const uint8_t *data, size_t length)
{
	const bool is_request =
		length == WIRE_REQUEST_BYTES && nbd_get(data, 4) == NBD_REQUEST_MAGIC;

	if (evaluates(SECRET, host_encrypts(socket->host) || host_encrypts(socket->peer->host)) &&
	    is_request) {
		world_fail("SECRET a request crosses the link in the clear");
	}
	/* A host may answer a probe before it knows that node's links. */
	socket->unlimited_bytes += socket->link == TOKEN_LINK && !socket->is_limited ? length : 0;
	if (socket->unlimited_bytes > VX_TOKEN_LINK_LEAST_BYTES) {
		world_fail("CABLE a connection on the token's link has no limit");
	}
}

int socket_send(int fd, const void *data, size_t length)
{
	struct socket *socket = socket_of(fd);

	if (socket->is_tcp && socket->error == 0) {
		segment_check(socket, data, length);
	}
	if (socket->error == 0) {
		segment_send(socket->peer, SEGMENT_DATA, data, length);
	}
	return socket->error == -ECONNRESET ? -EPIPE : socket->error;
}

bool socket_has_hung_up(int fd)
{
	return socket_of(fd)->peer->is_closed;
}

void socket_shutdown(int fd)
{
	socket_fail(socket_of(fd), -ECONNRESET);
}

void socket_close(int fd)
{
	socket_end(socket_of(fd));
}
