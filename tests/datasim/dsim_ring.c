// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The simulator of the data path: the ring of a lane, and the events that wake threads, instead of the kernel.
 *
 * A mailbox has a number instead of an eventfd. What is written there completes the read of the lane, or wakes the
 * main thread.
 */
#include <errno.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "tests/datasim/dsim.h"
#include "volio/os/ring.h"

#define BOX_FIRST 1000 /* the main thread's: of node 1 ...; the lane's: BOX_LANE more */
#define BOX_LANE 100

struct ring_end {
	struct ring_op *op;
	int result;
	STAILQ_ENTRY(ring_end) link;
};

struct ring {
	uint32_t node;
	struct ring_op *box; /* waits for mail */
	bool mail;	     /* there is some */
	STAILQ_HEAD(ring_ends, ring_end) ends;
};

static struct ring *rings[DSIM_NODES_MAX + 1]; /* the one of each node */

static void ring_complete(struct ring *ring, struct ring_op *op, int result)
{
	struct ring_end *end = malloc(sizeof(*end));

	if (end == NULL) {
		abort();
	}
	*end = (struct ring_end){ .op = op, .result = result };
	if (STAILQ_EMPTY(&ring->ends)) {
		node_lane_wake(ring->node);
	}
	STAILQ_INSERT_TAIL(&ring->ends, end, link);
}

int ring_create(enum ring_kind kind, unsigned int entries, struct ring **out_ring)
{
	struct ring *ring = calloc(1, sizeof(*ring));

	(void)kind, (void)entries;
	if (ring == NULL) {
		abort();
	}
	ring->node = dsim.self;
	STAILQ_INIT(&ring->ends);
	rings[dsim.self] = *out_ring = ring;
	return 0;
}

void ring_destroy(struct ring *ring)
{
	free(ring);
}

int ring_wait(struct ring *ring, bool look)
{
	(void)ring;
	(void)look;
	return 0;
}

/* Those that are there now. */
void ring_dispatch(struct ring *ring)
{
	struct ring_ends ends = STAILQ_HEAD_INITIALIZER(ends);
	struct ring_end *end;

	STAILQ_CONCAT(&ends, &ring->ends);
	while ((end = STAILQ_FIRST(&ends)) != NULL) {
		struct ring_op *op = end->op;
		int result = end->result;

		STAILQ_REMOVE_HEAD(&ends, link);
		free(end);
		op->done(op, result);
	}
}

/* ---- mail ---- */

int __wrap_eventfd(unsigned int count, int flags);
ssize_t __wrap_write(int fd, const void *data, size_t size);
ssize_t __real_write(int fd, const void *data, size_t size);
int __wrap_close(int fd);
int __real_close(int fd);

/* The first box of a life is the main thread's. */
int __wrap_eventfd(unsigned int count, int flags)
{
	(void)count;
	(void)flags;
	return BOX_FIRST + (int)dsim.self + (node_has_box(dsim.self) ? BOX_LANE : 0);
}

int __wrap_close(int fd)
{
	return fd >= BOX_FIRST ? 0 : __real_close(fd);
}

ssize_t __wrap_write(int fd, const void *data, size_t size)
{
	struct ring *ring;

	if (fd < BOX_FIRST) {
		return __real_write(fd, data, size);
	}
	if (fd < BOX_FIRST + BOX_LANE) {
		node_main_wake((uint32_t)(fd - BOX_FIRST));
		return (ssize_t)size;
	}
	ring = rings[fd - BOX_FIRST - BOX_LANE];
	ring->mail = ring->box == NULL;
	if (ring->box != NULL) {
		struct ring_op *op = ring->box;

		ring->box = NULL;
		ring_complete(ring, op, (int)size);
	}
	return (ssize_t)size;
}

/* ---- disks ---- */

static void ring_on_io(struct dsim_io *io, int result)
{
	ring_complete(rings[io->node], io->ctx, result);
}

static void ring_to_disk(struct ring_op *op, enum dsim_io_kind kind, int fd, void *data,
			uint64_t length, uint64_t offset, bool durable)
{
	const struct dsim_io io = {
		.kind = kind,
		.disk = (uint32_t)fd,
		.data = data,
		.length = length,
		.offset = offset,
		.durable = durable,
		.may_be_refused = true,
		.done = ring_on_io,
		.ctx = op,
	};

	disk_submit(&io);
}

void ring_read(struct ring *ring, struct ring_op *op, int fd, void *data, uint32_t length,
	       uint64_t offset)
{
	if (fd < BOX_FIRST) {
		ring_to_disk(op, DSIM_READ, fd, data, length, offset, false);
	} else if (ring->mail) {
		ring->mail = false;
		ring_complete(ring, op, (int)length);
	} else {
		ring->box = op;
	}
}

void ring_write(struct ring *ring, struct ring_op *op, int fd, const void *data, uint32_t length,
		uint64_t offset, int durable)
{
	(void)ring;
	ring_to_disk(op, DSIM_WRITE, fd, (void *)(uintptr_t)data, length, offset, durable != 0);
}

void ring_flush(struct ring *ring, struct ring_op *op, int fd)
{
	(void)ring;
	ring_to_disk(op, DSIM_FLUSH, fd, NULL, 0, 0, false);
}

void ring_fallocate(struct ring *ring, struct ring_op *op, int fd, int mode, uint64_t offset,
		    uint64_t length)
{
	(void)ring;
	(void)mode;
	ring_to_disk(op, DSIM_ZERO, fd, NULL, length, offset, false);
}

static void ring_is_late(void *ctx, uint64_t arg)
{
	(void)arg;
	ring_complete(rings[dsim.self], ctx, -ETIME);
}

void ring_after(struct ring *ring, struct ring_op *op, uint32_t ms)
{
	dsim_later(ms * DSIM_MS, ring->node, ring_is_late, op, 0);
}

/* ---- for front ends, which are not there ---- */

void ring_readv(struct ring *ring, struct ring_op *op, int fd, const struct iovec *vector,
		uint32_t count)
{
	(void)ring;
	(void)op;
	(void)fd;
	(void)vector;
	(void)count;
	abort();
}

void ring_writev(struct ring *ring, struct ring_op *op, int fd, const struct iovec *vector,
		 uint32_t count)
{
	ring_readv(ring, op, fd, vector, count);
}

void ring_receive(struct ring *ring, struct ring_op *op, int fd, void *data, uint32_t length,
		  int all)
{
	(void)data;
	(void)all;
	ring_readv(ring, op, fd, NULL, length);
}

void ring_send(struct ring *ring, struct ring_op *op, int fd, const struct msghdr *msg)
{
	(void)msg;
	ring_readv(ring, op, fd, NULL, 0);
}

void ring_wait_writable(struct ring *ring, struct ring_op *op, int fd)
{
	ring_readv(ring, op, fd, NULL, 0);
}

void ring_file_get(struct ring *ring, int fd)
{
	(void)ring;
	(void)fd;
}

void ring_file_put(struct ring *ring, int fd)
{
	(void)ring;
	(void)fd;
}

void ring_submit(struct ring *ring)
{
	(void)ring;
}

bool ring_has_commands(const struct ring *ring)
{
	(void)ring;
	return false;
}

void ring_command(struct ring *ring, struct ring_op *op, int fd, uint32_t number,
		  const struct iovec *vector, uint32_t count, const void *command, size_t length)
{
	(void)ring, (void)op, (void)fd, (void)number, (void)vector, (void)count, (void)command, (void)length;
	abort();
}

void ring_cancel(struct ring *ring, struct ring_op *op)
{
	ring_readv(ring, op, -1, NULL, 0);
}
