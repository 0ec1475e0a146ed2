/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The request queue of one ublk device, served in the volume's I/O thread (V70).
 *
 *   fetch -> wait for a request of the volume -> copy in -> io_submit -> copy out -> commit, fetch
 */
#ifndef VX_VOLIO_FRONT_UBLK_QUEUE_H
#define VX_VOLIO_FRONT_UBLK_QUEUE_H

#include "volio/engine/lane.h"

struct ublk_queue;

/*
 * Takes over fd, the character device, also on failure. The I/O thread posts aborted to the main
 * thread once, when the kernel has ended all fetches. Returns 0 or -errno.
 */
[[nodiscard]] int ublk_queue_create(struct vio *vio, int fd, struct mail *aborted,
				    struct ublk_queue **out_queue);
/* Only before ublk_queue_run_start() or after ublk_queue_run_finish(). */
void ublk_queue_free(struct ublk_queue *queue);

/* Any thread. Fails all new requests, and those that wait at the gate. */
void ublk_queue_fail(struct ublk_queue *queue);

/* Calls to the I/O thread, whose ctx is the queue. This one ends when all tags are fetched. */
void ublk_queue_run_start(struct lane_call *call);
/* Ends when the device has been stopped and the I/O thread no longer uses the queue. */
void ublk_queue_run_finish(struct lane_call *call);

#endif
