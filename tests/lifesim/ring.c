// SPDX-License-Identifier: GPL-2.0-or-later
/* volio/os/ring.h and the I/O threads of vxiod, on the simulated disks. */
#include "volio/os/ring.h"

#include <errno.h>
#include <stdlib.h>

#include "base/ipc/sockets.h"
#include "tests/lifesim/network.h"
#include "tests/lifesim/san.h"
#include "volio/engine/engine.h"
#include "volio/engine/lane.h"
#include "volio/os/ring_team.h"

struct completion {
	STAILQ_ENTRY(completion) link;
	struct ring *ring;
	struct ring_op *op;
	int result;
};

STAILQ_HEAD(completion_list, completion);

struct ring {
	struct lane *lane;
	struct completion_list completed;
	struct ring_op *listener; /* the read of the mailbox's eventfd */
	bool has_mail;
};

/* ---- completions ---- */

static struct completion *completion_new(struct ring *ring, struct ring_op *op)
{
	struct completion *completion = world_alloc(sizeof(*completion));

	*completion = (struct completion){ .ring = ring, .op = op };
	return completion;
}

static void ring_run_round(void *ctx)
{
	lane_round(((struct ring *)ctx)->lane);
}

static void completion_post(void *ctx, int result)
{
	struct completion *completion = ctx;
	struct ring *ring = completion->ring;

	completion->result = result;
	if (STAILQ_EMPTY(&ring->completed)) {
		world_later(world_delay(1, 200), world.running, ring_run_round, ring);
	}
	STAILQ_INSERT_TAIL(&ring->completed, completion, link);
}

void ring_dispatch(struct ring *ring)
{
	struct completion *next = NULL;
	struct completion *first = STAILQ_FIRST(&ring->completed);

	STAILQ_INIT(&ring->completed);
	for (struct completion *completion = first; completion != NULL; completion = next) {
		next = STAILQ_NEXT(completion, link);
		completion->op->done(completion->op, completion->result);
		free(completion);
	}
}

/* ---- operations ---- */

static void ring_on_mail(void *ctx)
{
	struct ring *ring = ctx;

	ring->has_mail = ring->listener == NULL;
	if (ring->listener != NULL) {
		completion_post(completion_new(ring, ring->listener), sizeof(uint64_t));
		ring->listener = NULL;
	}
}

static void ring_transfer(struct ring *ring, struct ring_op *op, struct san_io io)
{
	io.done = completion_post;
	io.ctx = completion_new(ring, op);
	san_submit(&io);
}

void ring_read(struct ring *ring, struct ring_op *op, int fd, void *data, uint32_t length,
	       uint64_t offset)
{
	if (fd < EVENTFD_FIRST) {
		ring_transfer(
			ring, op,
			(struct san_io){ SAN_READ, fd, data, offset, length, .is_durable = false });
		return;
	}
	eventfd_watch(fd, ring_on_mail, ring);
	ring->listener = op;
	if (ring->has_mail) {
		ring_on_mail(ring);
	}
}

void ring_write(struct ring *ring, struct ring_op *op, int fd, const void *data, uint32_t length,
		uint64_t offset, int durable)
{
	ring_transfer(ring, op,
		      (struct san_io){ SAN_WRITE, fd, (void *)data, offset, length,
				       .is_durable = durable });
}

void ring_flush(struct ring *ring, struct ring_op *op, int fd)
{
	ring_transfer(ring, op, (struct san_io){ .op = SAN_FLUSH, .fd = fd });
}

void ring_fallocate(struct ring *ring, struct ring_op *op, int fd, int, uint64_t offset,
		    uint64_t length)
{
	ring_transfer(ring, op,
		      (struct san_io){ SAN_WRITE, fd, NULL, offset, length, .is_durable = false });
}

/* The kernel may return less even with all, so the caller must cope with that. */
void ring_receive(struct ring *ring, struct ring_op *op, int fd, void *data, uint32_t length, int)
{
	network_receive(fd, data, length, completion_post, completion_new(ring, op));
}

/* Now and then only the first part of the message goes out. */
void ring_send(struct ring *ring, struct ring_op *op, int fd, const struct msghdr *msg)
{
	const size_t count = random_chance(FOR_DELAYS, 5) ? 1 : msg->msg_iovlen;
	int error = 0, length = 0;

	for (size_t i = 0; i < count && error == 0; i++) {
		error = socket_send(fd, msg->msg_iov[i].iov_base, msg->msg_iov[i].iov_len);
		length += (int)msg->msg_iov[i].iov_len;
	}
	completion_post(completion_new(ring, op), error ?: length);
}

static void ring_on_timeout(void *ctx)
{
	completion_post(ctx, -ETIME);
}

void ring_after(struct ring *ring, struct ring_op *op, uint32_t ms)
{
	world_later(ms * MS, world.running, ring_on_timeout, completion_new(ring, op));
}

/* ---- the ring and its thread ---- */

int ring_create(enum ring_kind kind, unsigned int entries, struct ring **out_ring)
{
	(void)kind, (void)entries;
	*out_ring = world_alloc(sizeof(**out_ring));
	STAILQ_INIT(&(*out_ring)->completed);
	return 0;
}

int lane_start(struct mailbox *main_box, enum ring_kind kind, struct ring_team *team,
	       struct pool_budget *budget, struct lane **out_lane)
{
	int error = lane_create(main_box, budget, out_lane);

	(void)kind, (void)team;
	error = error == 0 ? lane_begin(*out_lane) : error;
	if (error == 0) {
		(*out_lane)->ring->lane = *out_lane;
	}
	return error;
}

/* The rest only makes the real ring faster, or frees what ends with the process here. */

void lane_stop(struct lane *)
{
}

void ring_destroy(struct ring *)
{
}

int ring_team_create(unsigned int, struct ring_team **out_team)
{
	*out_team = NULL;
	return 0;
}

void ring_team_free(struct ring_team *)
{
}

void ring_submit(struct ring *)
{
}

void ring_register(struct ring *ring, void *memory, size_t length)
{
	(void)ring, (void)memory, (void)length;
}

void ring_unregister(struct ring *ring, const void *memory)
{
	(void)ring, (void)memory;
}

void ring_file_get(struct ring *ring, int fd)
{
	(void)ring, (void)fd;
}

void ring_file_put(struct ring *ring, int fd)
{
	(void)ring, (void)fd;
}
