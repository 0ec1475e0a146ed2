// SPDX-License-Identifier: GPL-2.0-or-later
/* The files in which vxiod describes its volumes to udev. */
#include "base/device/volume_facts.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/paths.h"

static void snapshot_path(const char *name, char *out_path)
{
	snprintf(out_path, PATH_MAX, "%s/vxiod.snapshots/%s", path_run_dir(), name);
}

/* A failure shows when the caller creates its file. */
static void directories_make(char *path)
{
	for (char *slash = strchr(path + strlen(path_run_dir()) + 1, '/'); slash != NULL;
	     slash = strchr(slash + 1, '/')) {
		*slash = '\0';
		(void)mkdir(path, 0755);
		*slash = '/';
	}
}

int volume_facts_set_snapshot(const char *name, bool is_snapshot)
{
	char path[PATH_MAX];

	snapshot_path(name, path);
	if (!is_snapshot) {
		return unlink(path) == 0 || errno == ENOENT ? 0 : -errno;
	}
	directories_make(path);
	return mknod(path, S_IFREG | 0644, 0) == 0 || errno == EEXIST ? 0 : -errno;
}

bool volume_facts_is_snapshot(const char *name)
{
	char path[PATH_MAX];

	snapshot_path(name, path);
	return access(path, F_OK) == 0;
}

dev_t volume_facts_node_device(const char *path)
{
	struct statx status;

	if (statx(AT_FDCWD, path, AT_SYMLINK_NOFOLLOW | AT_STATX_DONT_SYNC, STATX_TYPE, &status) !=
		    0 ||
	    !S_ISBLK(status.stx_mode)) {
		return 0;
	}
	return makedev(status.stx_rdev_major, status.stx_rdev_minor);
}

bool volume_facts_has_node(const char *directory, const char *name, dev_t device)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/%s/%s", path_device_dir(), directory, name);
	return device != 0 && volume_facts_node_device(path) == device;
}

void volume_facts_find_device(dev_t device, char *out_name)
{
	char pattern[PATH_MAX];
	size_t prefix =
		(size_t)snprintf(pattern, sizeof(pattern), "%s/.block/*/*", path_device_dir()) -
		strlen("*/*");
	glob_t found;

	out_name[0] = '\0';
	if (glob(pattern, GLOB_NOSORT, NULL, &found) != 0) {
		return;
	}
	for (size_t i = 0; i < found.gl_pathc && out_name[0] == '\0'; i++) {
		const char *name = found.gl_pathv[i] + prefix;

		if (volume_facts_has_node(".block", name, device)) {
			snprintf(out_name, VOLUME_FACTS_NAME_SIZE, "%s", name);
		}
	}
	globfree(&found);
}
