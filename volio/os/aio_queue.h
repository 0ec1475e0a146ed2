/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V209: reads and writes of disks by Linux AIO, for one I/O thread without io_uring. With
 * RWF_NOWAIT the kernel refuses a transfer instead of making that thread wait.
 */
#ifndef VX_VOLIO_OS_AIO_QUEUE_H
#define VX_VOLIO_OS_AIO_QUEUE_H

#include "volio/os/ring_call.h"

#define AIO_QUEUE_JOBS_MAX 512 /* They count against fs.aio-max-nr. */

struct aio_queue;

/* The result is -EAGAIN if only a blocking call can make the transfer. It must add no job. */
typedef void aio_done_fn(void *job, int result);

/* The kernel writes to event_fd when a transfer has ended. Returns 0 or -errno. */
[[nodiscard]] int aio_queue_create(int event_fd, aio_done_fn *done, struct aio_queue **out_queue);
/* Waits for the transfers that were submitted. Accepts NULL. */
void aio_queue_destroy(struct aio_queue *queue);
/*
 * Adds a CALL_PREAD or CALL_PWRITE, and may submit a batch. Returns false if the queue is full. The
 * caller calls aio_queue_submit() after the last job.
 */
bool aio_queue_add(struct aio_queue *queue, const struct ring_call *call, void *job);
void aio_queue_submit(struct aio_queue *queue);
/* Calls done() for the transfers that have ended. It does not wait. */
void aio_queue_collect(struct aio_queue *queue);

#endif
