// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads and writes of disks by Linux AIO. */
#include "volio/os/aio_queue.h"

#include <errno.h>
#include <linux/aio_abi.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "base/proto.h"

#define AIO_BATCH 64

struct aio_queue {
	aio_context_t context;
	int event_fd;
	aio_done_fn *done;
	uint32_t jobs; /* that were added and have not ended */
	uint32_t prepared;
	struct iocb request[AIO_BATCH];
};

int aio_queue_create(int event_fd, aio_done_fn *done, struct aio_queue **out_queue)
{
	struct aio_queue *queue = record_alloc(1, sizeof(*queue));

	if (syscall(SYS_io_setup, AIO_QUEUE_JOBS_MAX, &queue->context) != 0) {
		const int error = -errno;

		free(queue);
		return error;
	}
	queue->event_fd = event_fd;
	queue->done = done;
	*out_queue = queue;
	return 0;
}

void aio_queue_destroy(struct aio_queue *queue)
{
	if (queue != NULL) {
		(void)syscall(SYS_io_destroy, queue->context);
		free(queue);
	}
}

bool aio_queue_add(struct aio_queue *queue, const struct ring_call *call, void *job)
{
	if (queue->jobs == AIO_QUEUE_JOBS_MAX) {
		return false;
	}
	queue->jobs++;
	queue->request[queue->prepared++] = (struct iocb){
		.aio_data = (uintptr_t)job,
		.aio_rw_flags = call->flags | RWF_NOWAIT,
		.aio_lio_opcode = call->kind == CALL_PREAD ? IOCB_CMD_PREAD : IOCB_CMD_PWRITE,
		.aio_fildes = (uint32_t)call->fd,
		.aio_buf = (uintptr_t)call->data,
		.aio_nbytes = call->length,
		.aio_offset = (int64_t)call->offset,
		.aio_flags = IOCB_FLAG_RESFD,
		.aio_resfd = (uint32_t)queue->event_fd,
	};
	if (queue->prepared == AIO_BATCH) {
		aio_queue_submit(queue);
	}
	return true;
}

/* A driver or a file system without RWF_NOWAIT says so in one of two ways. */
static void job_end(struct aio_queue *queue, uint64_t job, int result)
{
	const bool is_refused = result == -EOPNOTSUPP || result == -EINVAL || result == -EINTR;

	queue->jobs--;
	/* NOLINTNEXTLINE(performance-no-int-to-ptr): the kernel returns the job as a number */
	queue->done((void *)(uintptr_t)job, is_refused ? -EAGAIN : result);
}

/* The kernel stops at the first request that it refuses. The blocking call will report why. */
void aio_queue_submit(struct aio_queue *queue)
{
	struct iocb *list[AIO_BATCH];

	for (uint32_t i = 0; i < queue->prepared; i++) {
		list[i] = &queue->request[i];
	}
	for (uint32_t next = 0; next < queue->prepared;) {
		const long taken = syscall(SYS_io_submit, queue->context,
					   (long)(queue->prepared - next), list + next);

		if (taken > 0) {
			next += (uint32_t)taken;
		} else {
			job_end(queue, list[next++]->aio_data, -EAGAIN);
		}
	}
	queue->prepared = 0;
}

void aio_queue_collect(struct aio_queue *queue)
{
	struct io_event event[AIO_BATCH];

	for (long count = AIO_BATCH; count == AIO_BATCH && queue->jobs > 0;) {
		struct timespec no_wait = { 0 };

		count = TEMP_FAILURE_RETRY(syscall(SYS_io_getevents, queue->context, 0L,
						   (long)AIO_BATCH, event, &no_wait));
		for (long i = 0; i < count; i++) {
			job_end(queue, event[i].data, (int)event[i].res);
		}
	}
}
