// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * With _FORTIFY_SOURCE the product calls these in place of functions that the simulator replaces.
 * They make glibc's check, and call the replacement.
 */
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <stdlib.h>
#include <unistd.h>

#include "tests/lifesim/wrap.h"

static void require(bool is_within_bounds)
{
	if (!is_within_bounds) {
		abort();
	}
}

WRAP(int, __open_2, const char *path, int flags)
{
	require((flags & O_CREAT) == 0);
	return open(path, flags);
}

WRAP(ssize_t, __read_chk, int fd, void *data, size_t length, size_t size)
{
	require(length <= size);
	return read(fd, data, length);
}

WRAP(ssize_t, __pread_chk, int fd, void *data, size_t length, off_t offset, size_t size)
{
	require(length <= size);
	return pread(fd, data, length, offset);
}

WRAP(int, __poll_chk, struct pollfd *fds, nfds_t count, int timeout_ms, size_t size)
{
	require(count <= size / sizeof(*fds));
	return poll(fds, count, timeout_ms);
}

WRAP(char *, __realpath_chk, const char *path, char *out, size_t size)
{
	require(size >= PATH_MAX);
	return realpath(path, out);
}

WRAP(int, __gethostname_chk, char *out, size_t length, size_t size)
{
	require(length <= size);
	return gethostname(out, length);
}
