// SPDX-License-Identifier: GPL-2.0-or-later
/* The page cache of a block device. */
#include "volio/os/block_cache.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <stdint.h>
#include <sys/ioctl.h>
#include <sys/quota.h>
#include <sys/syscall.h>
#include <unistd.h>

#ifndef SYS_cachestat
#define SYS_cachestat 451 /* Older headers lack cachestat(2). */
#endif

#define FALLBACK_US 10000 /* V237: between the two attempts of mount(8) */
#define UNMOUNT_TRIES 200
#define UNMOUNT_PAUSE_US 5000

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

int block_cache_probe_claim(const char *path)
{
	int fd = open(path, O_RDONLY | O_EXCL | O_NONBLOCK | O_CLOEXEC);

	if (fd < 0) {
		return open_failure();
	}
	close(fd);
	return 0;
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

int block_cache_protect(const char *path, bool is_read_only)
{
	const bool is_dirty = !is_read_only && block_cache_inspect(path) == -ESTALE;
	const int flag = is_read_only;
	int fd = open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);

	if (fd < 0) {
		return open_failure();
	}

	/* BLKFLSBUF would wait for a mount whose first read waits for this call. The writes fail.
	 */
	if (!is_read_only) {
		(void)sync_file_range(fd, 0, 0, SYNC_FILE_RANGE_WRITE_AND_WAIT);
		(void)posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
	}

	const int error = ioctl(fd, BLKROSET, &flag) == 0 ? 0 : -errno;

	close(fd);
	if (!is_read_only) {
		usleep(FALLBACK_US);
	}
	return error == 0 && is_dirty ? -ESTALE : error;
}

/* An unmount takes the mount away a moment before it locks the file system, for which quotactl()
 * waits. */
int block_cache_await_unmount(const char *path)
{
	uint32_t format = 0;

	for (int i = 0; i < UNMOUNT_TRIES; i++) {
		if (quotactl((int)QCMD((unsigned int)Q_GETFMT, USRQUOTA), path, 0,
			     (char *)&format) != 0 &&
		    (errno == ENODEV || errno == ENOENT)) {
			return 0;
		}
		usleep(UNMOUNT_PAUSE_US);
	}
	return -EBUSY;
}
