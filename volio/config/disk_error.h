/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V62: errors of a disk that do not mean that the disk has failed. They are a temporary shortage
 * (EAGAIN, EINTR), a full thin pool (ENOSPC) and a reservation conflict (EBADE).
 */
#ifndef VX_VOLIO_DISK_ERROR_H
#define VX_VOLIO_DISK_ERROR_H

#include <stdint.h>

#include "volio/os/ring.h"

/* An error explains later reports of its volume for this long. Reports repeat every 5 s. */
#define ERROR_RECENT_MS 12000

struct iodisk;
struct volconf;

/* The attempts of one transfer. All zeroes before the first one. */
struct disk_retry {
	uint8_t count;
	bool paused; /* the operation is a timer at the moment */
};

enum disk_verdict {
	DISK_RESULT_FINAL,  /* the result stands */
	DISK_RETRY_NOW,	    /* the caller issues the transfer again */
	DISK_RETRY_PENDING, /* the done() of the operation is called again after a pause */
};

/*
 * I/O thread: judges the result of op, a transfer to the disk. A shortage that outlasts all
 * attempts becomes -EIO in *result.
 */
enum disk_verdict disk_error_judge(struct ring *ring, struct ring_op *op, struct iodisk *disk,
				   struct disk_retry *retry, int *result);

/* V213: returns true if the transfer has not reached the disk of another node. */
bool disk_error_is_of_connection(const struct iodisk *disk, int error);

/* Worker thread: returns true, after a pause, if a call that failed so is to be repeated. */
bool disk_error_repeat(struct iodisk *disk, struct disk_retry *retry, int error);

/* Any thread: returns a disk of the volume that has lately failed with -EBADE or -ENOSPC. */
const struct iodisk *disk_error_find(const struct volconf *conf, int error);

#endif
