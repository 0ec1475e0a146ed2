// SPDX-License-Identifier: GPL-2.0-or-later
/* A spare copy of a mount. The C library has wrappers for these calls only from glibc 2.36 on. */
#include "volio/os/mount_spare.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/mount.h>
#include <sys/syscall.h>
#include <unistd.h>

int mount_spare_make(const char *path)
{
	long fd = syscall(SYS_open_tree, AT_FDCWD, path,
			  OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC | AT_SYMLINK_NOFOLLOW);

	return fd >= 0 ? (int)fd : -errno;
}

int mount_spare_attach(int *spare, const char *path)
{
	if (syscall(SYS_move_mount, *spare, "", AT_FDCWD, path, MOVE_MOUNT_F_EMPTY_PATH) != 0) {
		return -errno;
	}
	close(*spare);
	*spare = mount_spare_make(path);
	return 0;
}
