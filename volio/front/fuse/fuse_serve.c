// SPDX-License-Identifier: GPL-2.0-or-later
/* The FUSE requests of one volume, served in its lane. */
#include "volio/front/fuse/fuse_serve.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/loop.h"
#include "volio/front/fuse/fuse_slot.h"
#include "volio/os/pages.h"

#define FUSE_POSTED_MAX 16 /* reads of /dev/fuse that wait for a request */
#define FUSE_SLOTS_BYTES (FUSE_SLOTS * sizeof(struct fuse_slot))

static void fuse_post(struct fuse_server *server);
static void fuse_on_request(struct ring_op *op, int result);
static void fuse_recall(struct vio_prefetcher *prefetcher);

static void fuse_ready(struct vio_waiter *waiter)
{
	fuse_post((struct fuse_server *)((char *)waiter - offsetof(struct fuse_server, waiter)));
}

int fuse_server_create(struct vio *vio, int fd,
		       void (*ask)(struct mail *mail), void *owner, struct fuse_server **out_server)
{
	struct fuse_server *server = calloc(1, sizeof(*server));

	if (server != NULL) {
		server->slot = pages_map(FUSE_SLOTS_BYTES);
	}
	if (server == NULL || server->slot == NULL) {
		free(server);
		return -ENOMEM;
	}
	server->vio = vio;
	server->fd = fd;
	server->since_s = clock_wall_ms() / 1000;
	server->ask = ask;
	server->owner = owner;
	server->wanted = 1;
	server->mode = 0600;
	server->waiter.ready = fuse_ready;
	SLIST_INIT(&server->free);
	server->prefetcher.recall = fuse_recall;
	*out_server = server;
	return 0;
}

void fuse_server_free(struct fuse_server *server)
{
	struct fuse_file *file;

	while ((file = LIST_FIRST(&server->files.list)) != NULL) {
		LIST_REMOVE(file, entry);
		free(file);
	}
	pages_unmap(server->slot, FUSE_SLOTS_BYTES);
	free(server);
}

void *fuse_server_owner(const struct fuse_server *server)
{
	return server->owner;
}

bool fuse_server_is_dead(const struct fuse_server *server)
{
	return server->dead;
}

void fuse_server_resized(const struct fuse_server *server)
{
	const struct {
		struct fuse_out_header out;
		struct fuse_notify_inval_inode_out inode;
	} note = { { .len = sizeof(note), .error = FUSE_NOTIFY_INVAL_INODE },
		   { .ino = FUSE_ROOT_ID, .off = -1 } }; /* no pages: that could block */

	(void)!write(server->fd, &note, sizeof(note)); /* else it asks again within a second */
}

/* ---- slots ---- */

static void fuse_slot_free(struct fuse_slot *slot)
{
	struct fuse_server *server = slot->server;
	struct io_request *request = slot->request;

	slot->request = NULL;
	SLIST_INSERT_HEAD(&server->free, slot, link);
	server->used--;
	if (server->used == 0 && server->recalled) { /* V76 */
		server->recalled = false;
		server->slots_made = 0;
		SLIST_INIT(&server->free);
		pages_release(server->slot, FUSE_SLOTS_BYTES);
	}
	io_request_put(request);
}

static struct fuse_slot *fuse_slot_first_free(struct fuse_server *server)
{
	if (SLIST_EMPTY(&server->free) && server->slots_made < FUSE_SLOTS) {
		struct fuse_slot *slot = &server->slot[server->slots_made++];

		*slot = (struct fuse_slot){ .server = server, .ask.server = server };
		SLIST_INSERT_HEAD(&server->free, slot, link);
	}
	return SLIST_FIRST(&server->free);
}

static void fuse_cancel_reads(struct fuse_server *server)
{
	for (uint32_t i = 0; i < server->slots_made; i++) {
		struct fuse_slot *slot = &server->slot[i];

		if (slot->request != NULL && slot->op.done == fuse_on_request) {
			ring_cancel(server->vio->lane->ring, &slot->op);
		}
	}
}

/* V76: a cancelled read has taken nothing from the kernel. The last one to end posts a new one. */
static void fuse_recall(struct vio_prefetcher *prefetcher)
{
	struct fuse_server *server = (struct fuse_server *)((char *)prefetcher -
							    offsetof(struct fuse_server, prefetcher));

	server->wanted = 1;
	server->recalled = true;
	fuse_cancel_reads(server);
}

/* One with a request. NULL: there is none now; if needed, fuse_post() is called when there is. */
static struct fuse_slot *fuse_slot_get(struct fuse_server *server, bool needed)
{
	struct fuse_slot *slot = fuse_slot_first_free(server);

	if (slot == NULL || server->dead || server->stopping) {
		return NULL;
	}
	slot->request = needed ? io_request_get(server->vio) : io_request_prefetch(server->vio);
	if (slot->request == NULL) {
		if (needed) {
			vio_wait(server->vio, &server->waiter);
		}
		return NULL;
	}
	SLIST_REMOVE_HEAD(&server->free, link);
	server->used++;
	slot->vector[0] = (struct iovec){ slot->head, sizeof(slot->head) };
	slot->vector[1] = (struct iovec){ slot->request->buffer, VX_IO_BYTES };
	return slot;
}

/* A request of so many bytes is in the slot. */
static void fuse_begin(struct fuse_slot *slot, size_t length)
{
	struct fuse_in_header in;

	memcpy(&in, slot->head, sizeof(in));
	slot->out.unique = in.unique;
	slot->ask.pid = (pid_t)in.pid;
	slot->op.done = NULL;
	slot->server->recalled = false;
	if (in.len != length) {
		fuse_reply(slot, -EIO, NULL, 0);
	} else {
		fuse_dispatch(slot, &in);
	}
}

static void fuse_post(struct fuse_server *server)
{
	struct fuse_slot *slot;

	while (server->posted < server->wanted &&
	       (slot = fuse_slot_get(server, server->posted == 0)) != NULL) {
		server->posted++;
		slot->op.done = fuse_on_request;
		ring_readv(server->vio->lane->ring, &slot->op, server->fd, slot->vector, 2);
	}
}

static void fuse_check_stop(struct fuse_server *server)
{
	if (server->stopping && server->used == 0 && server->stop != NULL) {
		struct lane_call *call = server->stop;

		server->stop = NULL;
		vio_unwait(server->vio, &server->waiter);
		if (server->prefetches) {
			LIST_REMOVE(&server->prefetcher, link);
		}
		close(server->fd); /* the kernel ends what is still open with ENOTCONN */
		lane_call_end(call, 0);
	}
}

/* After a slot became free; the server may be gone when this returns. */
static void fuse_continue(struct fuse_server *server)
{
	if (server->stopping) {
		fuse_check_stop(server);
	} else {
		fuse_post(server);
	}
}

/*
 * Every waiting read is woken by every request: as many should wait as there come requests in a
 * round of the lane, one when it is quiet.
 */
static void fuse_adapt(struct fuse_server *server)
{
	uint64_t now = server->vio->lane->now_us;

	if (server->round_us != now) {
		server->round_us = now;
		server->round_reads = 0;
	}
	server->round_reads++;
	if (server->round_reads >= server->wanted) {
		server->wanted =
			server->wanted * 2 < FUSE_POSTED_MAX ? server->wanted * 2 : FUSE_POSTED_MAX;
	} else if (server->round_reads == 1 && server->wanted > 1) {
		server->wanted--;
	}
}

/* ---- answers ---- */

static void fuse_on_answered(struct ring_op *op, int result)
{
	struct fuse_slot *slot = (struct fuse_slot *)op;
	struct fuse_server *server = slot->server;

	(void)result; /* -ENOENT: the request was interrupted; -ENODEV: unmounted; nobody waits in
			 both */
	fuse_slot_free(slot);
	fuse_continue(server);
}

void fuse_reply(struct fuse_slot *slot, int error, const void *data, size_t length)
{
	slot->out.len = (uint32_t)(sizeof(slot->out) + (error == 0 ? length : 0));
	slot->out.error = error;
	slot->vector[0] = (struct iovec){ &slot->out, sizeof(slot->out) };
	slot->vector[1] = (struct iovec){ (void *)(uintptr_t)data, length };
	slot->op.done = fuse_on_answered;
	ring_writev(slot->server->vio->lane->ring, &slot->op, slot->server->fd, slot->vector,
		    error == 0 && length > 0 ? 2 : 1);
}

void fuse_no_reply(struct fuse_slot *slot)
{
	struct fuse_server *server = slot->server;

	fuse_slot_free(slot);
	fuse_continue(server);
}

static void fuse_on_request(struct ring_op *op, int result)
{
	struct fuse_slot *slot = (struct fuse_slot *)op;
	struct fuse_server *server = slot->server;

	server->posted--;
	if (result < (int)sizeof(struct fuse_in_header)) {
		server->dead = server->dead || result == -ENODEV || result == -EBADF ||
			       result == -EPERM || result >= 0;
		fuse_no_reply(slot);
		return;
	}
	fuse_adapt(server);
	fuse_post(server); /* before the request: the server may be gone after it */
	fuse_begin(slot, (size_t)result);
}

void fuse_run_start(struct lane_call *call)
{
	struct fuse_server *server = call->ctx;

	server->prefetches = true;
	LIST_INSERT_HEAD(&server->vio->prefetchers, &server->prefetcher, link);
	fuse_post(server);
	lane_call_end(call, 0);
}

/* ---- requests at the gate ---- */

void fuse_run_list(struct lane_call *call)
{
	struct fuse_waiting *waiting = call->ctx;
	const struct fuse_server *server = waiting->server;

	waiting->count = 0;
	for (uint32_t i = 0; i < FUSE_SLOTS; i++) {
		const struct fuse_slot *slot = &server->slot[i];
		struct fuse_waiter *waiter = &waiting->of[i];

		if (i >= server->slots_made || slot->request == NULL || !io_is_waiting(slot->request)) {
			*waiter = (struct fuse_waiter){ 0 };
			continue;
		}
		waiting->count++;
		if (waiter->unique != slot->out.unique) {
			*waiter = (struct fuse_waiter){ .unique = slot->out.unique,
							.thread = slot->ask.pid };
		}
	}
	lane_call_end(call, 0);
}

void fuse_run_withdraw(struct lane_call *call)
{
	const struct fuse_waiting *waiting = call->ctx;

	for (uint32_t i = 0; i < waiting->server->slots_made; i++) {
		const struct fuse_slot *slot = &waiting->server->slot[i];

		if (waiting->of[i].killed && slot->request != NULL &&
		    slot->out.unique == waiting->of[i].unique) {
			(void)io_withdraw(slot->request, -EINTR);
		}
	}
	lane_call_end(call, 0);
}

void fuse_run_stop(struct lane_call *call)
{
	struct fuse_server *server = call->ctx;

	server->stopping = true;
	server->stop = call;
	fuse_cancel_reads(server);
	fuse_check_stop(server);
}
