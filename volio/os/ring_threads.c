// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V209: the back end of ring.h without io_uring. Reads and writes of disks go to Linux AIO. A pool
 * of threads makes those that the kernel refuses there, and the other calls to disks. The I/O
 * thread makes all others itself, which never block, and waits in epoll for those that cannot go
 * on.
 *
 *              +--> AIO --+------------------------------------+
 *              |          v refused                            |
 *   prepared --+--> the queue of its disk --> the pool --mail--+--> ended --> done()
 *              +--> the queue of its file, until epoll reports-+
 *   timers ----------------------------------------------------+
 *
 * Only the I/O thread touches the lists. A thread of the pool has only its entry, until it has
 * posted that.
 */
#include <assert.h>
#include <errno.h>
#include <stddef.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/queue.h>
#include <time.h>
#include <unistd.h>

#include "base/container.h"
#include "base/limits.h"
#include "base/loop.h"
#include "base/proto.h"
#include "volio/os/aio_queue.h"
#include "volio/os/io_pool.h"
#include "volio/os/mailbox.h"
#include "volio/os/pages.h"
#include "volio/os/ring_backend.h"
#include "volio/os/ring_call.h"

/* These two take address space, and memory only as far as they are used. */
#define RING_ENTRIES_MAX (1u << 20)
#define RING_FILES_MAX (1u << 20)
#define RING_EVENTS 64
#define NS_PER_MS 1000000

TAILQ_HEAD(entry_list, entry);

struct entry {
	TAILQ_ENTRY(entry) link;
	struct entry_list *list; /* NULL: the pool or AIO has it */
	struct ring_op *op;
	struct thread_ring *ring;
	struct ring_call call;
	struct mail mail;
	uint64_t due_ns;     /* of a timer */
	uint64_t expires_ms; /* as in the ring_op */
	int result;
};

/* When all its operations have ended, it holds nothing of its descriptor, whose number may then be
 * used again. */
struct file {
	struct entry_list readers, writers; /* They wait for epoll. */
	struct entry_list transfers;	    /* They wait for a thread. */
	uint32_t running;		    /* transfers in the pool */
	bool is_initialized;
};

struct thread_ring {
	struct ring base;
	int epoll_fd;
	struct aio_queue *aio; /* NULL: the kernel has no AIO for this process */
	struct io_pool *pool;
	struct mailbox returned; /* from the pool */
	uint32_t running;	 /* transfers in the pool */
	struct entry_list free, prepared, ended;
	struct entry_list timers; /* the earliest first */
	struct entry *entry;
	uint32_t entries_used;
	struct file *file; /* by descriptor */
};

/* ---- entries ---- */

/* Takes the entry from its list, and appends it to that one, if any. */
static void entry_move(struct entry *entry, struct entry_list *list)
{
	if (entry->list != NULL) {
		TAILQ_REMOVE(entry->list, entry, link);
	}
	entry->list = list;
	if (list != NULL) {
		TAILQ_INSERT_TAIL(list, entry, link);
	}
}

static struct entry *entry_new(struct thread_ring *ring, struct ring_op *op)
{
	struct entry *entry = TAILQ_LAST(&ring->free, entry_list);

	if (entry == NULL) {
		assert(ring->entries_used < RING_ENTRIES_MAX);
		entry = &ring->entry[ring->entries_used++];
	}
	entry_move(entry, NULL);
	*entry = (struct entry){ .op = op, .ring = ring, .expires_ms = op->expires_ms };
	op->entry = (uint32_t)(entry - ring->entry);
	return entry;
}

static void entry_end(struct entry *entry, int result)
{
	entry->result = result;
	entry_move(entry, &entry->ring->ended);
}

static struct file *file_of(struct thread_ring *ring, int fd)
{
	struct file *file = &ring->file[fd];

	if (!file->is_initialized) {
		file->is_initialized = true;
		TAILQ_INIT(&file->readers);
		TAILQ_INIT(&file->writers);
		TAILQ_INIT(&file->transfers);
	}
	return file;
}

/* ---- disks ---- */

/* A disk always gets one thread, also when other disks that hang have taken all of the common ones.
 */
static bool disk_may_start(const struct thread_ring *ring, const struct file *disk)
{
	return disk->running == 0 ||
	       (disk->running < VX_DISK_THREADS && ring->running < VX_LANE_THREADS);
}

static void disk_start_transfers(struct thread_ring *ring, struct file *disk)
{
	struct entry *entry = NULL;

	while ((entry = TAILQ_FIRST(&disk->transfers)) != NULL && disk_may_start(ring, disk)) {
		if (ring->running == IO_POOL_JOBS_MAX) {
			entry_end(entry, -EAGAIN); /* V62: the caller issues it again. */
			continue;
		}
		entry_move(entry, NULL);
		disk->running++;
		ring->running++;
		io_pool_add(ring->pool, entry);
	}
}

static void disk_on_returned(struct mail *mail)
{
	struct entry *entry = container_of(mail, struct entry, mail);
	struct file *disk = file_of(entry->ring, entry->call.fd);

	disk->running--;
	entry->ring->running--;
	entry_end(entry, entry->result);
	disk_start_transfers(entry->ring, disk);
}

/* V96 */
static bool entry_has_expired(const struct entry *entry)
{
	return entry->expires_ms != 0 && clock_ms() >= entry->expires_ms;
}

/* A thread of the pool calls this. */
static void disk_run(void *ctx, void *job)
{
	struct entry *entry = job;

	entry->result = entry_has_expired(entry) ? -EAGAIN : ring_call_run(&entry->call);
	entry->mail.fn = disk_on_returned;
	mailbox_post(ctx, &entry->mail);
}

static void disk_give_to_pool(struct entry *entry)
{
	struct file *disk = file_of(entry->ring, entry->call.fd);

	entry_move(entry, &disk->transfers);
	disk_start_transfers(entry->ring, disk);
}

static void disk_on_aio_done(void *job, int result)
{
	if (result == -EAGAIN) {
		disk_give_to_pool(job);
	} else {
		entry_end(job, result);
	}
}

static void disk_begin_transfer(struct entry *entry)
{
	struct aio_queue *aio = entry->ring->aio;

	entry_move(entry, NULL);
	if (aio == NULL || entry->op->blocks || entry_has_expired(entry) ||
	    !aio_queue_add(aio, &entry->call, entry)) {
		disk_give_to_pool(entry);
	}
}

/* ---- sockets and devices ---- */

/* Goes through the queue in order, until a call cannot go on. */
static void stream_serve(struct entry_list *queue)
{
	struct entry *entry = NULL;
	int result = 0;

	while ((entry = TAILQ_FIRST(queue)) != NULL &&
	       (result = ring_call_run(&entry->call)) != -EAGAIN) {
		entry_end(entry, result);
	}
}

static void stream_fail(struct entry_list *queue, int error)
{
	while (!TAILQ_EMPTY(queue)) {
		entry_end(TAILQ_FIRST(queue), error);
	}
}

/* Asks epoll for one report. The ring never learns of a close, so it cannot know whether epoll has
 * this file already. */
static void stream_watch(struct thread_ring *ring, int fd)
{
	struct file *file = file_of(ring, fd);
	const uint32_t wanted = (TAILQ_EMPTY(&file->readers) ? 0 : EPOLLIN) |
				(TAILQ_EMPTY(&file->writers) ? 0 : EPOLLOUT);
	struct epoll_event event = { .events = wanted | EPOLLONESHOT, .data.fd = fd };

	if (wanted != 0 && epoll_ctl(ring->epoll_fd, EPOLL_CTL_MOD, fd, &event) != 0 &&
	    (errno != ENOENT || epoll_ctl(ring->epoll_fd, EPOLL_CTL_ADD, fd, &event) != 0)) {
		const int error = -errno;

		stream_fail(&file->readers, error);
		stream_fail(&file->writers, error);
	}
}

static void stream_begin(struct entry *entry, struct entry_list *queue)
{
	const bool is_first = TAILQ_EMPTY(queue);

	entry_move(entry, queue);
	if (is_first) {
		stream_serve(queue);
		if (!TAILQ_EMPTY(queue)) {
			stream_watch(entry->ring, entry->call.fd);
		}
	}
}

static void stream_on_ready(struct thread_ring *ring, int fd)
{
	struct file *file = file_of(ring, fd);

	stream_serve(&file->readers);
	stream_serve(&file->writers);
	stream_watch(ring, fd);
}

/* ---- a round ---- */

static void entry_begin(struct entry *entry)
{
	if ((unsigned int)entry->call.fd >= RING_FILES_MAX) {
		entry_end(entry, -EBADF);
		return;
	}

	struct file *file = file_of(entry->ring, entry->call.fd);

	switch (entry->call.kind) {
	case CALL_PREAD:
	case CALL_PWRITE:
		disk_begin_transfer(entry);
		break;
	case CALL_FLUSH:
	case CALL_FALLOCATE:
		disk_give_to_pool(entry);
		break;
	case CALL_READ:
	case CALL_READV:
	case CALL_RECEIVE:
		stream_begin(entry, &file->readers);
		break;
	case CALL_WRITEV:
	case CALL_SEND:
	case CALL_WRITABLE:
		stream_begin(entry, &file->writers);
		break;
	}
}

static void threads_submit(struct ring *base)
{
	struct thread_ring *ring = (struct thread_ring *)base;

	while (!TAILQ_EMPTY(&ring->prepared)) {
		entry_begin(TAILQ_FIRST(&ring->prepared));
	}
	if (ring->aio != NULL) {
		aio_queue_submit(ring->aio);
	}
	io_pool_wake(ring->pool);
}

/* Returns the time-out for epoll_wait(). */
static int threads_sleep_ms(const struct thread_ring *ring)
{
	const struct entry *timer = TAILQ_FIRST(&ring->timers);

	if (!TAILQ_EMPTY(&ring->ended)) {
		return 0;
	}
	if (timer == NULL) {
		return -1;
	}

	const uint64_t now = ring_now_ns();

	return timer->due_ns <= now ? 0 : (int)((timer->due_ns - now + NS_PER_MS - 1) / NS_PER_MS);
}

static int threads_collect(struct thread_ring *ring)
{
	struct epoll_event event[RING_EVENTS];
	const int count = epoll_wait(ring->epoll_fd, event, RING_EVENTS, threads_sleep_ms(ring));

	if (count < 0 && errno != EINTR) {
		return -errno;
	}
	for (int i = 0; i < count; i++) {
		if (event[i].data.fd >= 0) {
			stream_on_ready(ring, event[i].data.fd);
		} else if (ring->aio != NULL) {
			aio_queue_collect(ring->aio);
		}
	}
	mailbox_deliver(&ring->returned);
	io_pool_wake(ring->pool);

	const uint64_t now = ring_now_ns();

	while (!TAILQ_EMPTY(&ring->timers) && TAILQ_FIRST(&ring->timers)->due_ns <= now) {
		entry_end(TAILQ_FIRST(&ring->timers), -ETIME);
	}
	return 0;
}

static int threads_wait(struct ring *base, bool)
{
	struct thread_ring *ring = (struct thread_ring *)base;
	int rc = 0;

	threads_submit(base);
	do {
		rc = threads_collect(ring);
	} while (rc == 0 && TAILQ_EMPTY(&ring->ended));
	return rc;
}

/* What ends during a callback is left for the next round. */
static void threads_dispatch(struct ring *base)
{
	struct thread_ring *ring = (struct thread_ring *)base;
	const struct entry *last = TAILQ_LAST(&ring->ended, entry_list);

	for (bool is_last = last == NULL; !is_last;) {
		struct entry *entry = TAILQ_FIRST(&ring->ended);

		is_last = entry == last;
		entry_move(entry, &ring->free);
		entry->op->done(entry->op, entry->result);
	}
}

/* ---- operations ---- */

static void threads_prepare(struct ring *base, struct ring_op *op, struct ring_call call)
{
	struct thread_ring *ring = (struct thread_ring *)base;
	struct entry *entry = entry_new(ring, op);

	entry->call = call;
	entry_move(entry, &ring->prepared);
}

static void threads_read(struct ring *ring, struct ring_op *op, int fd, void *data, uint32_t length,
			 uint64_t offset)
{
	threads_prepare(ring, op,
			(struct ring_call){ .kind = op->polls ? CALL_READ : CALL_PREAD,
					    .fd = fd,
					    .data = data,
					    .length = length,
					    .offset = offset });
}

static void threads_write(struct ring *ring, struct ring_op *op, int fd, const void *data,
			  uint32_t length, uint64_t offset, int durable)
{
	threads_prepare(ring, op,
			(struct ring_call){ .kind = CALL_PWRITE,
					    .fd = fd,
					    .flags = durable ? RWF_DSYNC : 0,
					    .data = data,
					    .length = length,
					    .offset = offset });
}

static void threads_readv(struct ring *ring, struct ring_op *op, int fd, const struct iovec *vector,
			  uint32_t count)
{
	threads_prepare(ring, op,
			(struct ring_call){
				.kind = CALL_READV, .fd = fd, .data = vector, .length = count });
}

static void threads_writev(struct ring *ring, struct ring_op *op, int fd,
			   const struct iovec *vector, uint32_t count)
{
	threads_prepare(ring, op,
			(struct ring_call){
				.kind = CALL_WRITEV, .fd = fd, .data = vector, .length = count });
}

static void threads_flush(struct ring *ring, struct ring_op *op, int fd)
{
	threads_prepare(ring, op, (struct ring_call){ .kind = CALL_FLUSH, .fd = fd });
}

static void threads_fallocate(struct ring *ring, struct ring_op *op, int fd, int mode,
			      uint64_t offset, uint64_t length)
{
	threads_prepare(ring, op,
			(struct ring_call){ .kind = CALL_FALLOCATE,
					    .fd = fd,
					    .flags = mode,
					    .length = length,
					    .offset = offset });
}

static void threads_receive(struct ring *ring, struct ring_op *op, int fd, void *data,
			    uint32_t length, int all)
{
	threads_prepare(ring, op,
			(struct ring_call){ .kind = CALL_RECEIVE,
					    .fd = fd,
					    .flags = all ? MSG_WAITALL : 0,
					    .data = data,
					    .length = length });
}

static void threads_send(struct ring *ring, struct ring_op *op, int fd, const struct msghdr *msg)
{
	threads_prepare(ring, op, (struct ring_call){ .kind = CALL_SEND, .fd = fd, .data = msg });
}

static void threads_wait_writable(struct ring *ring, struct ring_op *op, int fd)
{
	threads_prepare(ring, op, (struct ring_call){ .kind = CALL_WRITABLE, .fd = fd });
}

static void threads_after(struct ring *base, struct ring_op *op, uint32_t ms)
{
	struct thread_ring *ring = (struct thread_ring *)base;
	struct entry *entry = entry_new(ring, op);
	struct entry *before = TAILQ_LAST(&ring->timers, entry_list);

	entry->due_ns = ring_now_ns() + (uint64_t)ms * NS_PER_MS;
	while (before != NULL && before->due_ns > entry->due_ns) {
		before = TAILQ_PREV(before, entry_list, link);
	}
	entry->list = &ring->timers;
	if (before != NULL) {
		TAILQ_INSERT_AFTER(&ring->timers, before, entry, link);
	} else {
		TAILQ_INSERT_HEAD(&ring->timers, entry, link);
	}
}

static void threads_cancel(struct ring *base, struct ring_op *op)
{
	struct thread_ring *ring = (struct thread_ring *)base;
	struct entry *entry = &ring->entry[op->entry];

	if (entry->op == op && entry->call.kind == CALL_READV && entry->list != &ring->ended &&
	    entry->list != &ring->free) {
		entry_end(entry, -ECANCELED);
	}
}

/* ---- the ring ---- */

static void threads_destroy(struct ring *base)
{
	struct thread_ring *ring = (struct thread_ring *)base;

	aio_queue_destroy(ring->aio);
	io_pool_destroy(ring->pool);
	if (ring->returned.event_fd >= 0) {
		mailbox_close(&ring->returned);
	}
	if (ring->epoll_fd >= 0) {
		close(ring->epoll_fd);
	}
	pages_unmap(ring->entry, RING_ENTRIES_MAX * sizeof(*ring->entry));
	pages_unmap(ring->file, RING_FILES_MAX * sizeof(*ring->file));
	free(ring);
}

static int threads_open(struct thread_ring *ring)
{
	/* Each write to an eventfd is an edge, so nobody has to read its counter. */
	struct epoll_event mail = { .events = EPOLLIN | EPOLLET, .data.fd = -1 };
	const int rc = mailbox_open(&ring->returned);

	if (rc != 0) {
		return rc;
	}
	ring->epoll_fd = epoll_create1(EPOLL_CLOEXEC);
	if (ring->epoll_fd < 0 ||
	    epoll_ctl(ring->epoll_fd, EPOLL_CTL_ADD, ring->returned.event_fd, &mail) != 0) {
		return -errno;
	}
	ring->entry = pages_map(RING_ENTRIES_MAX * sizeof(*ring->entry));
	ring->file = pages_map(RING_FILES_MAX * sizeof(*ring->file));
	if (ring->entry == NULL || ring->file == NULL) {
		return -ENOMEM;
	}
	(void)aio_queue_create(ring->returned.event_fd, disk_on_aio_done, &ring->aio);
	return io_pool_create(disk_run, &ring->returned, &ring->pool);
}

static int threads_create(unsigned int, struct ring **out_ring)
{
	struct thread_ring *ring = record_alloc(1, sizeof(*ring));

	ring->epoll_fd = -1;
	TAILQ_INIT(&ring->free);
	TAILQ_INIT(&ring->prepared);
	TAILQ_INIT(&ring->ended);
	TAILQ_INIT(&ring->timers);

	const int rc = threads_open(ring);

	if (rc != 0) {
		threads_destroy(&ring->base);
		return rc;
	}
	*out_ring = &ring->base;
	return 0;
}

const struct ring_backend ring_backend_threads = {
	.create = threads_create,
	.destroy = threads_destroy,
	.wait = threads_wait,
	.submit = threads_submit,
	.dispatch = threads_dispatch,
	.read = threads_read,
	.write = threads_write,
	.readv = threads_readv,
	.writev = threads_writev,
	.flush = threads_flush,
	.fallocate = threads_fallocate,
	.receive = threads_receive,
	.send = threads_send,
	.wait_writable = threads_wait_writable,
	.after = threads_after,
	.cancel = threads_cancel,
};
