// SPDX-License-Identifier: GPL-2.0-or-later
/* The qemu-user of Debian 12 lacks this system call, so the emulated programs preload it. */
#include <sys/uio.h>
#include <unistd.h>

/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): libc's are reserved. */
ssize_t pwritev2(int fd, const struct iovec *vector, int count, off_t offset, int flags)
{
	const ssize_t written = pwritev(fd, vector, count, offset);

	if (written >= 0 && (flags & RWF_DSYNC) != 0 && fdatasync(fd) != 0) {
		return -1;
	}
	return written;
}
