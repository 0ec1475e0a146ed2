/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Discards and zeroing on the image of a lab's disk, which is a file on a tmpfs.
 *
 * A tmpfs refuses FALLOC_FL_ZERO_RANGE, and that refusal must never reach a loop device. The driver
 * would switch WRITE ZEROES off for good on the lower device of the path (loop_clear_limits() in
 * Linux's drivers/block/loop.c). The upper device passes each discard on as WRITE ZEROES, so its
 * next discard would be refused too, and the driver would switch its discards off.
 */
#ifndef VX_TESTS_LAB_IMAGE_H
#define VX_TESTS_LAB_IMAGE_H

#include <errno.h>
#include <fcntl.h>

/* Works as fallocate(2), and returns 0 or -errno. A zeroed range is allocated, as on a thin LUN. */
static inline int image_fallocate(int fd, int mode, off_t offset, off_t length)
{
	if ((mode & FALLOC_FL_ZERO_RANGE) != 0 &&
	    fallocate(fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, offset, length) != 0) {
		return -errno;
	}
	return fallocate(fd, mode & ~FALLOC_FL_ZERO_RANGE, offset, length) == 0 ? 0 : -errno;
}

#endif
