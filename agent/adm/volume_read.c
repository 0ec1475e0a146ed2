// SPDX-License-Identifier: GPL-2.0-or-later
/* The read with which the monitor tests a volume. */
#include "agent/adm/volume_read.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/paths.h"

/* The raw files allow a probe of an exclusive volume. */
static int device_read(const char *group, const char *volume)
{
	alignas(VX_BLOCK) uint8_t block[VX_BLOCK];
	char path[PATH_MAX];
	struct stat status;

	snprintf(path, sizeof(path), "%s/rdsk/%s/%s", path_device_dir(), group, volume);
	if (stat(path, &status) == 0 && S_ISSOCK(status.st_mode)) {
		return 0; /* vxiod is just making the device. */
	}

	const int fd = open(path, O_RDONLY | O_DIRECT | O_NONBLOCK | O_CLOEXEC);

	return fd < 0 || read(fd, block, sizeof(block)) < 0 ? -errno : 0;
}

/*
 * Not even SIGKILL ends a read that vxiod has taken. So a child makes it, and keeps no descriptor
 * for whose end the caller or Pacemaker would wait.
 */
int volume_read(const char *group, const char *volume, unsigned int timeout_ms)
{
	int ends[2], result = -ETIMEDOUT;

	if (pipe2(ends, O_CLOEXEC) != 0) {
		return -errno;
	}

	const pid_t child = fork();

	if (child == 0) {
		(void)dup2(ends[1], STDIN_FILENO);
		closefrom(STDIN_FILENO + 1);
		result = device_read(group, volume);
		_exit(write(STDIN_FILENO, &result, sizeof(result)) != sizeof(result));
	}
	result = child < 0 ? -errno : result;
	close(ends[1]);

	struct pollfd wanted = { .fd = ends[0], .events = POLLIN };

	if (child > 0 && poll(&wanted, 1, (int)timeout_ms) == 1 &&
	    read(ends[0], &result, sizeof(result)) == sizeof(result)) {
		(void)waitpid(child, NULL, 0);
	} else if (child > 0) {
		(void)kill(child, SIGKILL);
	}
	close(ends[0]);
	return result;
}
