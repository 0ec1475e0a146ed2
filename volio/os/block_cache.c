// SPDX-License-Identifier: GPL-2.0-or-later
/* The page cache of a block device. */
#include "volio/os/block_cache.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <stdint.h>
#include <sys/ioctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#ifndef SYS_cachestat
#define SYS_cachestat 451 /* Older headers lack cachestat(2). */
#endif

struct cache_range {
	uint64_t offset, length; /* length 0: to the end */
};

struct cache_counts {
	uint64_t cached, dirty, writeback, evicted, recently_evicted;
};

static int open_failure(void)
{
	return errno == ENXIO || errno == ENODEV ? 0 : -errno;
}

int block_cache_inspect(const char *path)
{
	struct cache_range range = { 0 };
	struct cache_counts counts = { 0 };
	int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);

	if (fd < 0) {
		return errno == ENOENT ? -ENOSYS : open_failure();
	}

	/* A seccomp filter may refuse the call with any error. */
	int error = syscall(SYS_cachestat, fd, &range, &counts, 0) != 0 ? -ENOSYS : 0;

	if (counts.dirty + counts.writeback > 0) {
		error = -ESTALE;
	} else {
		(void)posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
	}
	close(fd);
	return error;
}

int block_cache_purge(const char *path)
{
	int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);

	if (fd < 0) {
		return open_failure();
	}

	int error = ioctl(fd, BLKFLSBUF, 0) != 0 ? -errno : 0;

	close(fd);
	return error;
}
