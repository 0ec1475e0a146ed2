// SPDX-License-Identifier: GPL-2.0-or-later
/* What the kernel's OOM killer may do to a daemon and to the programs that it starts. */
#include "base/process/oom.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define OWN_SCORE "/proc/self/oom_score_adj"

[[nodiscard]] static int write_score(const char *path, const char *score)
{
	int fd = open(path, O_WRONLY | O_CLOEXEC), rc;

	if (fd < 0) {
		return -errno;
	}
	rc = write(fd, score, strlen(score)) < 0 ? -errno : 0;
	close(fd);
	return rc;
}

static bool score_is_raised(void)
{
	int fd = open(OWN_SCORE, O_RDONLY | O_CLOEXEC);
	char first = '0';
	bool positive;

	if (fd < 0) {
		return false;
	}
	positive = read(fd, &first, 1) == 1 && first != '-' && first != '0';
	close(fd);
	return positive;
}

int oom_protect(void)
{
	int rc = write_score(OWN_SCORE, "-1000");

	if (rc != 0 && score_is_raised()) {
		(void)write_score(OWN_SCORE, "0");
	}
	return rc;
}

int oom_unprotect(pid_t child)
{
	char path[64];

	snprintf(path, sizeof(path), "/proc/%d/oom_score_adj", (int)child);
	return write_score(path, "0");
}
