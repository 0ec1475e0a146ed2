// SPDX-License-Identifier: GPL-2.0-or-later
/* The request queue of one ublk device. */
#include "volio/front/ublk/ublk_queue.h"

#include <errno.h>
#include <linux/capability.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "base/container.h"
#include "volio/front/ublk/ublk_translate.h"

#define QUEUE_DEPTH VX_VOLUME_REQUESTS
#define QUEUE_OF(member, pointer) container_of(pointer, struct ublk_queue, member)

struct ublk_tag {
	struct ring_op fetch;
	struct ublk_queue *queue;
	STAILQ_ENTRY(ublk_tag) entry;
	struct io_request *request; /* NULL while the tag is fetched or pending */
	struct ublk_work work;
	uint32_t data_bytes; /* of a read or write */
	uint16_t number;
};

struct ublk_queue {
	struct vio *vio;
	int fd;
	struct ublk_descriptor *descriptors; /* mapped read-only */
	size_t mapped_bytes;
	STAILQ_HEAD(, ublk_tag) pending; /* they wait for a request of the volume */
	struct vio_waiter waiter;
	bool dispatching;
	uint32_t live_tags;
	int fetch_error;
	struct ring_op fetched;
	struct lane_call *start, *finish;
	struct mail *aborted;
	struct mail fail;
	atomic_bool fail_posted;
	bool failing;
	struct ublk_tag tag[QUEUE_DEPTH];
};

static void queue_dispatch(struct ublk_queue *queue);
static void tag_submit(struct ublk_tag *tag);

/* ---- one request ---- */

static void tag_command(struct ublk_tag *tag, uint32_t number, int32_t result)
{
	const struct ublk_io_command command = { .tag = tag->number, .result = result };
	const struct ublk_queue *queue = tag->queue;

	ring_command(queue->vio->lane->ring, &tag->fetch, queue->fd, number, NULL, 0, &command,
		     sizeof(command));
}

static void tag_commit(struct ublk_tag *tag, int error)
{
	struct io_request *request = tag->request;

	tag->request = NULL;
	tag_command(tag, UBLK_COMMIT_AND_FETCH, ublk_result_of(error, tag->data_bytes));
	if (request != NULL) {
		io_request_put(request);
	}
}

/*
 * The copies are system calls, which only copy memory and never wait (V2). On the ring they would
 * cost a turn each, and the kernel refuses registered buffers for them.
 */
static int tag_copy_in(const struct ublk_tag *tag)
{
	ssize_t copied = pread(tag->queue->fd, tag->request->buffer, tag->data_bytes,
			       UBLK_DATA_OFFSET(tag->number));

	return copied == (ssize_t)tag->data_bytes ? 0 : -EIO;
}

static int tag_copy_out(const struct ublk_tag *tag)
{
	ssize_t copied = pwrite(tag->queue->fd, tag->request->data, tag->data_bytes,
				UBLK_DATA_OFFSET(tag->number));

	return copied == (ssize_t)tag->data_bytes ? 0 : -EIO;
}

static void tag_on_done(struct io_request *request, int error)
{
	struct ublk_tag *tag = request->front;

	if (error == 0 && tag->work.length > 0) {
		io_request_renew(request);
		tag_submit(tag);
		return;
	}
	if (error == 0 && tag->work.kind == IO_READ) {
		error = tag_copy_out(tag);
	}
	tag_commit(tag, error);
}

static void tag_submit(struct ublk_tag *tag)
{
	struct io_request *request = tag->request;

	if (tag->queue->failing || (tag->work.kind == IO_WRITE && tag_copy_in(tag) != 0)) {
		tag_commit(tag, -EIO);
		return;
	}

	const struct ublk_work piece = ublk_work_take(&tag->work);

	request->front = tag;
	request->of_block_device = true;
	request->kind = piece.kind;
	request->durable = piece.durable;
	request->offset = piece.offset;
	request->length = piece.length;
	request->data = request->buffer;
	request->done = tag_on_done;
	io_submit(request);
}

static void queue_end_tag(struct ublk_queue *queue, int error)
{
	queue->fetch_error = error;
	if (--queue->live_tags > 0) {
		return;
	}
	vio_unwait(queue->vio, &queue->waiter);
	mailbox_post(queue->vio->lane->main, queue->aborted);
	if (queue->finish != NULL) {
		lane_call_end(queue->finish, 0);
	}
}

static void tag_on_fetched(struct ring_op *op, int result)
{
	struct ublk_tag *tag = (struct ublk_tag *)op;
	struct ublk_queue *queue = tag->queue;

	if (result < 0) {
		queue_end_tag(queue, result);
		return;
	}

	int error =
		queue->failing ? -EIO : ublk_work_of(&queue->descriptors[tag->number], &tag->work);

	if (error != 0) {
		tag_commit(tag, error);
		return;
	}

	bool has_data = tag->work.kind == IO_READ || tag->work.kind == IO_WRITE;

	tag->data_bytes = has_data ? (uint32_t)tag->work.length : 0;
	STAILQ_INSERT_TAIL(&queue->pending, tag, entry);
	queue_dispatch(queue);
}

/* A request may end inside io_submit(), and the volume then calls the waiter from there. */
static void queue_dispatch(struct ublk_queue *queue)
{
	if (queue->dispatching) {
		return;
	}
	queue->dispatching = true;
	while (!STAILQ_EMPTY(&queue->pending)) {
		struct ublk_tag *tag = STAILQ_FIRST(&queue->pending);

		tag->request = io_request_get(queue->vio);
		if (tag->request == NULL) {
			vio_wait(queue->vio, &queue->waiter);
			break;
		}
		STAILQ_REMOVE_HEAD(&queue->pending, entry);
		tag_submit(tag);
	}
	queue->dispatching = false;
}

static void queue_on_free_request(struct vio_waiter *waiter)
{
	queue_dispatch(QUEUE_OF(waiter, waiter));
}

/* ---- start and end ---- */

static void queue_fetch_all(struct ublk_queue *queue)
{
	queue->live_tags = QUEUE_DEPTH;
	for (uint32_t i = 0; i < QUEUE_DEPTH; i++) {
		tag_command(&queue->tag[i], UBLK_FETCH, 0);
	}
	ring_submit(queue->vio->lane->ring);
}

/*
 * V73: the kernel reads no partition table from a device whose server has fetched without
 * CAP_SYS_ADMIN. The system call changes the capabilities of this thread only.
 */
static void queue_fetch_unprivileged(struct ublk_queue *queue)
{
	struct __user_cap_header_struct header = { .version = _LINUX_CAPABILITY_VERSION_3 };
	struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3] = { 0 };
	uint32_t *effective = &sets[CAP_TO_INDEX(CAP_SYS_ADMIN)].effective;
	bool known = syscall(SYS_capget, &header, sets) == 0;
	uint32_t before = *effective;

	ring_submit(queue->vio->lane->ring);
	*effective &= ~(uint32_t)CAP_TO_MASK(CAP_SYS_ADMIN);

	bool dropped = known && syscall(SYS_capset, &header, sets) == 0;

	queue_fetch_all(queue);
	if (dropped) {
		*effective = before;
		(void)syscall(SYS_capset, &header, sets);
	}
}

static void queue_on_fetched(struct ring_op *op, int)
{
	const struct ublk_queue *queue = QUEUE_OF(fetched, op);

	lane_call_end(queue->start, queue->fetch_error);
}

void ublk_queue_run_start(struct lane_call *call)
{
	struct ublk_queue *queue = call->ctx;

	queue->start = call;
	queue_fetch_unprivileged(queue);
	/* A fetch that the kernel has refused completes before this timer. */
	queue->fetched.done = queue_on_fetched;
	ring_after(queue->vio->lane->ring, &queue->fetched, 0);
}

static void queue_on_fail(struct mail *mail)
{
	struct ublk_queue *queue = QUEUE_OF(fail, mail);

	queue->failing = true;
	while (!STAILQ_EMPTY(&queue->pending)) {
		struct ublk_tag *tag = STAILQ_FIRST(&queue->pending);

		STAILQ_REMOVE_HEAD(&queue->pending, entry);
		tag_commit(tag, -EIO);
	}
	for (uint32_t i = 0; i < QUEUE_DEPTH; i++) {
		if (queue->tag[i].request != NULL) {
			(void)io_withdraw(queue->tag[i].request, -EIO);
		}
	}
}

void ublk_queue_fail(struct ublk_queue *queue)
{
	if (!atomic_exchange(&queue->fail_posted, true)) {
		mailbox_post(&queue->vio->lane->in, &queue->fail);
	}
}

void ublk_queue_run_finish(struct lane_call *call)
{
	struct ublk_queue *queue = call->ctx;

	if (queue->live_tags == 0) {
		lane_call_end(call, 0);
	} else {
		queue->finish = call;
	}
}

int ublk_queue_create(struct vio *vio, int fd, struct mail *aborted, struct ublk_queue **out_queue)
{
	size_t bytes = QUEUE_DEPTH * sizeof(struct ublk_descriptor);
	struct ublk_queue *queue = calloc(1, sizeof(*queue));
	void *mapped = queue != NULL ? mmap(NULL, bytes, PROT_READ, MAP_SHARED, fd, 0) : MAP_FAILED;

	if (mapped == MAP_FAILED) {
		int rc = -errno;

		free(queue);
		close(fd);
		return rc;
	}
	queue->vio = vio;
	queue->fd = fd;
	queue->descriptors = mapped;
	queue->mapped_bytes = bytes;
	queue->aborted = aborted;
	queue->waiter.ready = queue_on_free_request;
	queue->fail.fn = queue_on_fail;
	STAILQ_INIT(&queue->pending);
	for (uint32_t i = 0; i < QUEUE_DEPTH; i++) {
		queue->tag[i].fetch.done = tag_on_fetched;
		queue->tag[i].queue = queue;
		queue->tag[i].number = (uint16_t)i;
	}
	*out_queue = queue;
	return 0;
}

void ublk_queue_free(struct ublk_queue *queue)
{
	munmap(queue->descriptors, queue->mapped_bytes);
	close(queue->fd);
	free(queue);
}
