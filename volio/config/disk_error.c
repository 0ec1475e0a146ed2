// SPDX-License-Identifier: GPL-2.0-or-later
/* Errors of a disk that do not mean that the disk has failed. */
#include "volio/config/disk_error.h"

#include <errno.h>
#include <unistd.h>

#include "base/loop.h"
#include "volio/config/disk_transfer.h"
#include "volio/config/volconf.h"

/* The pauses double from 1 ms and add up to 4 s, which is less than any wait for a drain. */
#define RETRIES_AT_ONCE 2
#define RETRIES_MAX (RETRIES_AT_ONCE + 12)

static bool is_temporary(int error)
{
	return error == -EAGAIN || error == -EINTR;
}

bool disk_error_is_of_connection(const struct iodisk *disk, int error)
{
	return disk->remote != NULL &&
	       (error == -EBADF || (error == -ETIMEDOUT && disk->remote->is_cut_off));
}

/* Returns true if the transfer is to be tried again, after *out_pause_ms. */
static bool retry_next(struct iodisk *disk, struct disk_retry *retry, int error,
		       uint32_t *out_pause_ms)
{
	if (error < 0) {
		disk->lacks_connection = disk_error_is_of_connection(disk, error);
	}
	if (error == -EBADE) {
		disk->conflict_until_ms = clock_ms() + ERROR_RECENT_MS;
	} else if (error == -ENOSPC) {
		disk->full_until_ms = clock_ms() + ERROR_RECENT_MS;
	}
	if (!is_temporary(error) || retry->count == RETRIES_MAX) {
		retry->count = 0;
		return false;
	}
	*out_pause_ms = retry->count < RETRIES_AT_ONCE ? 0 : 1U << (retry->count - RETRIES_AT_ONCE);
	retry->count++;
	return true;
}

enum disk_verdict disk_error_judge(struct ring *ring, struct ring_op *op, struct iodisk *disk,
				   struct disk_retry *retry, int *result)
{
	uint32_t pause_ms = 0;

	if (retry->paused) {
		retry->paused = false;
		return DISK_RETRY_NOW;
	}
	if (!retry_next(disk, retry, *result, &pause_ms)) {
		*result = is_temporary(*result) ? -EIO : *result;
		return DISK_RESULT_FINAL;
	}
	if (pause_ms == 0) {
		return DISK_RETRY_NOW;
	}
	retry->paused = true;
	ring_after(ring, op, pause_ms);
	return DISK_RETRY_PENDING;
}

bool disk_error_repeat(struct iodisk *disk, struct disk_retry *retry, int error)
{
	uint32_t pause_ms = 0;
	bool again = retry_next(disk, retry, error, &pause_ms);

	if (pause_ms > 0) {
		usleep(pause_ms * 1000);
	}
	return again;
}

const struct iodisk *disk_error_find(const struct volconf *conf, int error)
{
	uint64_t now_ms = clock_ms();

	for (uint32_t i = 0; i < conf->disks; i++) {
		const struct iodisk *disk = conf->disk[i];

		if (now_ms < (error == -EBADE ? disk->conflict_until_ms : disk->full_until_ms)) {
			return disk;
		}
	}
	return NULL;
}
