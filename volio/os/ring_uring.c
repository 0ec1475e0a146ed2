// SPDX-License-Identifier: GPL-2.0-or-later
/* io_uring. */
#include "volio/os/ring_backend.h"

#include <assert.h>
#include <errno.h>
#include <poll.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include <liburing.h>

#include "base/limits.h"
#include "base/proto.h"
#include "volio/os/ring_team.h"

#define RING_TIMERS 4
#define RING_WORKERS 1024 /* of the kernel, for what blocks: a disk that hangs must not have them all */
#define RING_BUFFERS VX_POOL_CHUNKS
#define RING_FILES 1024 /* a file is registered under its own number: higher ones are not */
#define RING_LOOK_NS 50000
#define RING_WAIT_FOR_NS 10000000 /* longer than a tick of the kernel, whose timer then needs no reprogramming */

#ifndef IORING_FEAT_NO_IOWAIT /* Linux 6.15 */
#define IORING_FEAT_NO_IOWAIT (1U << 17)
#define IORING_ENTER_NO_IOWAIT (1U << 7)
#endif

struct uring {
	struct ring base;
	struct io_uring uring;
	struct __kernel_timespec timer[RING_TIMERS]; /* read by the kernel at submission */
	unsigned int timers;
	struct iovec buffer[RING_BUFFERS]; /* registered; of no length: free */
	unsigned int buffers;		   /* none is behind these */
	struct {
		uint32_t users;
		bool is_registered;
	} file[RING_FILES];
	struct ring_mate *mate; /* NULL: it works alone */
	bool is_quick; /* the last wait that looked was short */
};

static int uring_create(unsigned int entries, struct ring **out_ring)
{
	/* Best first: fewer interrupts of the thread with each flag; old kernels refuse the newer
	 * ones. */
	static const unsigned int flags[] = {
		IORING_SETUP_SINGLE_ISSUER | IORING_SETUP_DEFER_TASKRUN | IORING_SETUP_TASKRUN_FLAG |
			IORING_SETUP_SQE128,
		IORING_SETUP_COOP_TASKRUN | IORING_SETUP_TASKRUN_FLAG,
		0,
	};
	struct uring *ring = record_alloc(1, sizeof(*ring));
	int rc = -EINVAL;

	for (size_t i = 0; i < sizeof(flags) / sizeof(flags[0]) && rc == -EINVAL; i++) {
		struct io_uring_params params = { .flags = flags[i] | IORING_SETUP_CQSIZE |
							   IORING_SETUP_CLAMP,
						  .cq_entries = entries * 4 };

		rc = io_uring_queue_init_params(entries, &ring->uring, &params);
	}
	if (rc != 0) {
		free(ring);
		return rc;
	}
	(void)io_uring_register_ring_fd(
		&ring->uring); /* a little quicker where the kernel has it */
	(void)io_uring_register_iowq_max_workers(&ring->uring, (unsigned int[]){ RING_WORKERS, 0 });
	(void)io_uring_register_buffers_sparse(&ring->uring, RING_BUFFERS);
	(void)io_uring_register_files_sparse(&ring->uring, RING_FILES);
	*out_ring = &ring->base;
	return 0;
}

static void uring_destroy(struct ring *base)
{
	struct uring *ring = (struct uring *)base;

	io_uring_queue_exit(&ring->uring);
	free(ring);
}

/* The registered buffer that has all of it; -1: none. */
static int ring_buffer_of(const struct uring *ring, const void *data, size_t length)
{
	for (unsigned int i = 0; i < ring->buffers; i++) {
		size_t at = (uintptr_t)data - (uintptr_t)ring->buffer[i].iov_base;

		if (at < ring->buffer[i].iov_len && length <= ring->buffer[i].iov_len - at) {
			return (int)i;
		}
	}
	return -1;
}

static bool ring_buffer_set(struct uring *ring, unsigned int index, const struct iovec *buffer)
{
	return io_uring_register_buffers_update_tag(&ring->uring, index, buffer, NULL, 1) == 1;
}

static void uring_register(struct ring *base, void *memory, size_t length)
{
	struct uring *ring = (struct uring *)base;
	const struct iovec buffer = { memory, length };
	unsigned int index = 0;

	while (index < ring->buffers && ring->buffer[index].iov_len != 0) {
		index++;
	}
	if (index < RING_BUFFERS && ring_buffer_set(ring, index, &buffer)) {
		ring->buffer[index] = buffer;
		ring->buffers += index == ring->buffers;
	}
}

static void uring_unregister(struct ring *base, const void *memory)
{
	struct uring *ring = (struct uring *)base;
	int index = ring_buffer_of(ring, memory, 1);

	if (index >= 0) {
		ring->buffer[index] = (struct iovec){ 0 };
		(void)ring_buffer_set(ring, (unsigned int)index, &ring->buffer[index]);
	}
}

static void uring_file_get(struct ring *base, int fd)
{
	struct uring *ring = (struct uring *)base;

	if ((unsigned int)fd < RING_FILES && ring->file[fd].users++ == 0) {
		ring->file[fd].is_registered = io_uring_register_files_update(&ring->uring, fd, &fd, 1) == 1;
	}
}

static void uring_file_put(struct ring *base, int fd)
{
	struct uring *ring = (struct uring *)base;

	if ((unsigned int)fd < RING_FILES && --ring->file[fd].users == 0) {
		ring->file[fd].is_registered = false;
		(void)io_uring_register_files_update(&ring->uring, fd, &(int){ -1 }, 1);
	}
}

void ring_set_mate(struct ring *ring, struct ring_mate *mate)
{
	assert(ring->backend == &ring_backend_io_uring);
	((struct uring *)ring)->mate = mate;
}

static bool ring_has_news(const struct uring *ring)
{
	return io_uring_cq_ready(&ring->uring) > 0 ||
	       (IO_URING_READ_ONCE(*ring->uring.sq.kflags) & IORING_SQ_TASKRUN) != 0;
}

/*
 * The kernel counts a sleep in the ring as iowait while any request is pending, and the reads of the front ends always are.
 * So a thread that has had no news for a moment asks it not to, where it can. A sleep on the ring's eventfd would serve older
 * kernels too, but they delay or lose its wake-ups.
 */
static int ring_sleep(struct uring *ring)
{
	struct __kernel_timespec limit = { .tv_nsec = RING_WAIT_FOR_NS };
	struct io_uring_cqe *cqe;

	if ((ring->uring.features & IORING_FEAT_NO_IOWAIT) == 0) {
		return io_uring_submit_and_wait(&ring->uring, 1);
	}

	const int rc = io_uring_submit_and_wait_timeout(&ring->uring, &cqe, 1, &limit, NULL);

	if ((rc < 0 && rc != -ETIME) || io_uring_cq_ready(&ring->uring) > 0 || io_uring_sq_ready(&ring->uring) > 0) {
		return rc == -ETIME ? 0 : rc;
	}
	return io_uring_enter((unsigned int)ring->uring.ring_fd, 0, 1, IORING_ENTER_GETEVENTS | IORING_ENTER_NO_IOWAIT, NULL);
}

/*
 * To sleep and to be woken costs more than many a wait lasts. So while waits are short it looks for news for a moment
 * before it sleeps; one long wait ends that, a short one begins it again.
 */
static int ring_look_then_sleep(struct uring *ring)
{
	uint64_t began = ring_now_ns();
	int rc = ring->is_quick ? io_uring_submit(&ring->uring) : 0;

	while (ring->is_quick && rc >= 0 && !ring_has_news(ring) &&
	       ring_now_ns() - began < RING_LOOK_NS) {
	}
	rc = rc < 0 ? rc : ring_sleep(ring);
	ring->is_quick = ring_now_ns() - began < RING_LOOK_NS;
	return rc;
}

static int uring_wait(struct ring *base, bool look)
{
	struct uring *ring = (struct uring *)base;
	int rc;

	if (ring->mate != NULL) {
		ring_mate_send(ring->mate);
	}
	rc = look ? ring_look_then_sleep(ring) : io_uring_submit_and_wait(&ring->uring, 1);
	ring->timers = 0;
	return rc < 0 && rc != -EINTR && rc != -EAGAIN && rc != -EBUSY ? rc : 0;
}

static int uring_wait_for(struct ring *base, unsigned int count)
{
	struct uring *ring = (struct uring *)base;
	struct __kernel_timespec limit = { .tv_nsec = RING_WAIT_FOR_NS };
	struct io_uring_cqe *cqe;
	int rc;

	if (ring->is_quick || (ring->uring.features & IORING_FEAT_EXT_ARG) == 0) {
		return uring_wait(base, true);
	}
	if (ring->mate != NULL) {
		ring_mate_send(ring->mate);
	}
	rc = io_uring_submit_and_wait_timeout(&ring->uring, &cqe, count, &limit, NULL);
	ring->timers = 0;
	return rc < 0 && rc != -ETIME && rc != -EINTR && rc != -EAGAIN && rc != -EBUSY ? rc : 0;
}

static void uring_submit(struct ring *base)
{
	struct uring *ring = (struct uring *)base;

	(void)io_uring_submit(&ring->uring);
	ring->timers = 0;
}

static void uring_dispatch(struct ring *base)
{
	struct uring *ring = (struct uring *)base;
	struct io_uring_cqe *cqe;
	unsigned int head, count = 0;

	io_uring_for_each_cqe(&ring->uring, head, cqe)
	{
		struct ring_op *op = io_uring_cqe_get_data(cqe);

		count++;
		if (op != NULL) {
			op->done(op, cqe->res);
		}
	}
	io_uring_cq_advance(&ring->uring, count);
}

static struct io_uring_sqe *ring_sqe(struct uring *ring, struct ring_op *op)
{
	struct io_uring_sqe *sqe = io_uring_get_sqe(&ring->uring);

	while (sqe == NULL) { /* the queue is full: the kernel takes what is there */
		io_uring_submit(&ring->uring);
		ring->timers = 0;
		sqe = io_uring_get_sqe(&ring->uring);
	}
	io_uring_sqe_set_data(sqe, op); /* the prep calls leave it alone */
	return sqe;
}

void ring_take(struct ring *ring, struct ring_op *op, const struct ring_entry *prepared)
{
	struct io_uring_sqe *sqe = ring_sqe((struct uring *)ring, NULL);

	_Static_assert(sizeof(*sqe) == sizeof(*prepared), "one is the other");
	memcpy(sqe, prepared, sizeof(*sqe));
	io_uring_sqe_set_data(sqe, op);
}

/* For data, not for short words. NULL: this ring does it. */
static struct io_uring_sqe *ring_lend(struct uring *ring, struct ring_op *op, size_t bytes)
{
	if (ring->mate == NULL || bytes < VX_SECTOR) {
		return NULL;
	}
	return (struct io_uring_sqe *)ring_mate_lend(ring->mate, op, bytes);
}

static struct io_uring_sqe *ring_vector_sqe(struct uring *ring, struct ring_op *op,
					    const struct iovec *vector, size_t count)
{
	struct io_uring_sqe *lent;
	size_t bytes = 0;

	for (size_t i = 0; i < count; i++) {
		bytes += vector[i].iov_len;
	}
	lent = ring_lend(ring, op, bytes);
	return lent != NULL ? lent : ring_sqe(ring, op);
}

/* A read or write of this ring uses what is registered with it. */
static void ring_use_registered(const struct uring *ring, struct io_uring_sqe *sqe)
{
	int buffer = ring_buffer_of(ring, (const void *)(uintptr_t)sqe->addr, sqe->len);

	if (buffer >= 0) {
		sqe->opcode = sqe->opcode == IORING_OP_READ ? IORING_OP_READ_FIXED : IORING_OP_WRITE_FIXED;
		sqe->buf_index = (uint16_t)buffer;
	}
	if ((unsigned int)sqe->fd < RING_FILES && ring->file[sqe->fd].is_registered) {
		sqe->flags |= IOSQE_FIXED_FILE;
	}
}

static struct io_uring_sqe *ring_transfer(struct uring *ring, struct ring_op *op, int opcode, int fd,
					  const void *data, uint32_t length, uint64_t offset)
{
	struct io_uring_sqe *lent = ring_lend(ring, op, length);
	struct io_uring_sqe *sqe = lent != NULL ? lent : ring_sqe(ring, op);

	io_uring_prep_rw(opcode, sqe, fd, data, length, offset);
	sqe->flags = op->blocks ? IOSQE_ASYNC : 0;
	if (lent == NULL) {
		ring_use_registered(ring, sqe);
	}
	return sqe;
}

static void uring_read(struct ring *base, struct ring_op *op, int fd, void *data, uint32_t length,
	       uint64_t offset)
{
	struct uring *ring = (struct uring *)base;

	ring_transfer(ring, op, IORING_OP_READ, fd, data, length, offset);
}

static void uring_write(struct ring *base, struct ring_op *op, int fd, const void *data, uint32_t length,
		uint64_t offset, int durable)
{
	struct uring *ring = (struct uring *)base;
	struct io_uring_sqe *sqe = ring_transfer(ring, op, IORING_OP_WRITE, fd, data, length, offset);

	sqe->rw_flags = durable ? RWF_DSYNC : 0;
}

static void uring_readv(struct ring *base, struct ring_op *op, int fd, const struct iovec *vector,
		uint32_t count)
{
	struct uring *ring = (struct uring *)base;
	struct io_uring_sqe *sqe = ring_sqe(ring, op);

	io_uring_prep_readv(sqe, fd, vector, count, 0);
}

static void uring_writev(struct ring *base, struct ring_op *op, int fd, const struct iovec *vector,
		 uint32_t count)
{
	struct uring *ring = (struct uring *)base;
	struct io_uring_sqe *sqe = ring_vector_sqe(ring, op, vector, count);

	io_uring_prep_writev(sqe, fd, vector, count, 0);
}

static void uring_flush(struct ring *base, struct ring_op *op, int fd)
{
	struct uring *ring = (struct uring *)base;
	struct io_uring_sqe *sqe = ring_sqe(ring, op);

	io_uring_prep_fsync(sqe, fd, IORING_FSYNC_DATASYNC);
}

static void uring_fallocate(struct ring *base, struct ring_op *op, int fd, int mode, uint64_t offset,
		    uint64_t length)
{
	struct uring *ring = (struct uring *)base;
	struct io_uring_sqe *sqe = ring_sqe(ring, op);

	io_uring_prep_fallocate(sqe, fd, mode, (off_t)offset, (off_t)length);
}

static void uring_receive(struct ring *base, struct ring_op *op, int fd, void *data, uint32_t length,
		  int all)
{
	struct uring *ring = (struct uring *)base;
	struct io_uring_sqe *sqe = ring_sqe(ring, op);

	io_uring_prep_recv(sqe, fd, data, length, all ? MSG_WAITALL : 0);
}

static void uring_send(struct ring *base, struct ring_op *op, int fd, const struct msghdr *msg)
{
	struct uring *ring = (struct uring *)base;
	struct io_uring_sqe *sqe = ring_vector_sqe(ring, op, msg->msg_iov, msg->msg_iovlen);

	io_uring_prep_sendmsg(sqe, fd, msg, MSG_WAITALL | MSG_NOSIGNAL);
}

static void uring_wait_writable(struct ring *base, struct ring_op *op, int fd)
{
	struct uring *ring = (struct uring *)base;
	struct io_uring_sqe *sqe = ring_sqe(ring, op);

	io_uring_prep_poll_add(sqe, fd, POLLOUT);
}

static bool uring_has_commands(const struct ring *base)
{
	const struct uring *ring = (const struct uring *)base;

	return (ring->uring.flags & IORING_SETUP_SQE128) != 0;
}

static void uring_command(struct ring *base, struct ring_op *op, int fd, uint32_t number,
		  const struct iovec *vector, uint32_t count, const void *command, size_t length)
{
	struct uring *ring = (struct uring *)base;
	struct io_uring_sqe *sqe = ring_sqe(ring, op);

	assert(uring_has_commands(base));
	io_uring_prep_rw(IORING_OP_URING_CMD, sqe, fd, vector, count, 0);
	sqe->cmd_op = number;
	memcpy((uint8_t *)sqe + offsetof(struct io_uring_sqe, cmd), command, length);
}

static void uring_after(struct ring *base, struct ring_op *op, uint32_t ms)
{
	struct uring *ring = (struct uring *)base;
	struct io_uring_sqe *sqe;
	struct __kernel_timespec *timer;

	if (ring->timers == RING_TIMERS) {
		io_uring_submit(&ring->uring);
		ring->timers = 0;
	}
	sqe = ring_sqe(ring, op);
	timer = &ring->timer[ring->timers++];
	*timer = (struct __kernel_timespec){ .tv_sec = ms / 1000,
					     .tv_nsec = (long long)(ms % 1000) * 1000000 };
	io_uring_prep_timeout(sqe, timer, 0, 0);
}

static void uring_cancel(struct ring *base, struct ring_op *op)
{
	struct uring *ring = (struct uring *)base;
	struct io_uring_sqe *sqe = ring_sqe(ring, NULL);

	io_uring_prep_cancel(sqe, op, 0);
}

const struct ring_backend ring_backend_io_uring = {
	.create = uring_create,
	.destroy = uring_destroy,
	.wait = uring_wait,
	.wait_for = uring_wait_for,
	.submit = uring_submit,
	.dispatch = uring_dispatch,
	.register_memory = uring_register,
	.unregister_memory = uring_unregister,
	.file_get = uring_file_get,
	.file_put = uring_file_put,
	.read = uring_read,
	.write = uring_write,
	.readv = uring_readv,
	.writev = uring_writev,
	.flush = uring_flush,
	.fallocate = uring_fallocate,
	.receive = uring_receive,
	.send = uring_send,
	.wait_writable = uring_wait_writable,
	.has_commands = uring_has_commands,
	.command = uring_command,
	.after = uring_after,
	.cancel = uring_cancel,
};
