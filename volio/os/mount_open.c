// SPDX-License-Identifier: GPL-2.0-or-later
/* Opens the file system on a block device, in whichever mount namespace it is mounted. */
#include "volio/os/mount_open.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "volio/os/users.h"

/* Returns 0 if the kernel does not tell. */
static unsigned long mount_id_of(int fd)
{
	struct statx status;

	if (statx(fd, "", AT_EMPTY_PATH | AT_STATX_DONT_SYNC, STATX_MNT_ID, &status) != 0) {
		return 0;
	}
	return (status.stx_mask & STATX_MNT_ID) != 0 ? status.stx_mnt_id : 0;
}

static int row_open(const struct user_row *row)
{
	char path[PATH_MAX + 64];

	snprintf(path, sizeof(path), "/proc/%s/root%s", row->process, row->point);

	/* If another mount covers this one, the path leads to the wrong file system. */
	int place = open(path, O_PATH | O_CLOEXEC);
	int fd = -1;

	if (place >= 0 && mount_id_of(place) == row->mount_id) {
		snprintf(path, sizeof(path), "/proc/self/fd/%d", place);
		fd = open(path, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
	}
	if (place >= 0) {
		close(place);
	}
	return fd >= 0 ? fd : -EACCES;
}

int mount_open(dev_t device)
{
	struct users users = { 0 };
	int result = -ENOENT;

	users_scan(&users, USERS_MOUNTS);
	for (size_t i = 0; result < 0 && i < users.count; i++) {
		if (users.row[i].mounted == device) {
			result = row_open(&users.row[i]);
		}
	}
	users_free(&users);
	return result;
}
