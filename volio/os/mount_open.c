// SPDX-License-Identifier: GPL-2.0-or-later
/* Opens the file system on a block device, in whichever mount namespace it is mounted. */
#include "volio/os/mount_open.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "volio/os/mounts.h"

struct search {
	dev_t device;
	const char *process;
	int result; /* of mount_open() */
};

/* A file system such as btrfs has its own device number, and names the device as its source. */
static bool mount_is_of(const struct mounts_entry *mount, dev_t device)
{
	struct stat source;

	return mount->device == device || (major(mount->device) == 0 &&
					   strncmp(mount->source, "/dev/", strlen("/dev/")) == 0 &&
					   stat(mount->source, &source) == 0 &&
					   S_ISBLK(source.st_mode) && source.st_rdev == device);
}

/* Returns 0 if the kernel does not tell. */
static unsigned long mount_id_of(int fd)
{
	struct statx status;

	if (statx(fd, "", AT_EMPTY_PATH | AT_STATX_DONT_SYNC, STATX_MNT_ID, &status) != 0) {
		return 0;
	}
	return (status.stx_mask & STATX_MNT_ID) != 0 ? status.stx_mnt_id : 0;
}

static void search_on_mount(void *ctx, const struct mounts_entry *mount)
{
	struct search *search = ctx;
	char path[PATH_MAX + 64];

	if (search->result >= 0 || !mount_is_of(mount, search->device)) {
		return;
	}
	snprintf(path, sizeof(path), "/proc/%.32s/root%s", search->process, mount->point);

	/* If another mount covers this one, the path leads to the wrong file system. */
	int place = open(path, O_PATH | O_CLOEXEC);
	int fd = -1;

	if (place >= 0 && mount_id_of(place) == mount->id) {
		snprintf(path, sizeof(path), "/proc/self/fd/%d", place);
		fd = open(path, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
	}
	search->result = fd >= 0 ? fd : -EACCES;
	if (place >= 0) {
		close(place);
	}
}

int mount_open(dev_t device)
{
	struct search search = { .device = device, .process = "self", .result = -ENOENT };
	const struct dirent *entry = NULL;
	char path[64];
	struct stat space;
	ino_t searched = stat("/proc/self/ns/mnt", &space) == 0 ? space.st_ino : 0;
	DIR *processes = opendir("/proc");

	mounts_each(search.process, search_on_mount, &search);
	while (search.result < 0 && processes != NULL && (entry = readdir(processes)) != NULL) {
		snprintf(path, sizeof(path), "/proc/%.32s/ns/mnt", entry->d_name);
		if (entry->d_name[0] >= '1' && entry->d_name[0] <= '9' && stat(path, &space) == 0 &&
		    space.st_ino != searched) {
			search.process = entry->d_name;
			mounts_each(search.process, search_on_mount, &search);
		}
	}
	if (processes != NULL) {
		closedir(processes);
	}
	return search.result;
}
