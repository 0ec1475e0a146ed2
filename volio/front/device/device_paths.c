// SPDX-License-Identifier: GPL-2.0-or-later
/* Where the devices of a volume are (V69). */
#include "volio/front/device/device_paths.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/paths.h"

void device_path(enum device_path which, const char *group, const char *volume, char *out,
		 size_t size)
{
	static const char *const directories[] = {
		[DEVICE_PATH_FILE] = "rdsk",
		[DEVICE_PATH_BLOCK] = "dsk",
		[DEVICE_PATH_ANCHOR] = ".block",
	};

	snprintf(out, size, "%s/%s/%s/%s", path_device_dir(), directories[which], group, volume);
}

int device_paths_link_blk(void)
{
	char path[PATH_MAX];
	struct stat status;

	snprintf(path, sizeof(path), "%s/blk", path_device_dir());
	if (lstat(path, &status) == 0 && S_ISLNK(status.st_mode)) {
		return 0;
	}
	(void)mkdir(path_device_dir(), 0755);
	(void)rmdir(path);
	return symlink("dsk", path) == 0 ? 0 : -errno;
}
