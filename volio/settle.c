// SPDX-License-Identifier: GPL-2.0-or-later
/* After a killed vxiod: no I/O of it in flight, no loop devices, no dead mounts. */
#include "volio/settle.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/process/daemon.h"
#include "base/errors.h"
#include "base/file_sum.h"
#include "base/limits.h"
#include "base/loop.h"
#include "base/paths.h"
#include "volio/config/iodisk.h"
#include "volio/os/fs_freeze.h"
#include "volio/os/io_lock.h"
#include "volio/front/block_nodes.h"
#include "volio/front/device/block_driver.h"
#include "volio/os/mounts.h"
#include "volio/front/device/place.h"

#define SETTLE_LIST_MAX (4 * 1024 * 1024)
#define SETTLE_POLL_US 20000
#define SETTLE_MOUNTS_MAX 4096

/* Returns 0 when the dead vxiod's last descriptor has gone, -ETIMEDOUT, or another -errno. */
static int settle_locks(uint64_t end_ms)
{
	int rc;

	while ((rc = io_lock_any_held()) > 0) {
		if (clock_ms() > end_ms) {
			return -ETIMEDOUT;
		}
		usleep(SETTLE_POLL_US);
	}
	return rc;
}

/* A regular file: changing its size waits for direct I/O that is in flight, even when it stays the
 * same. */
static int settle_file(const char *path, off_t size)
{
	int fd = open(path, O_RDWR | O_CLOEXEC);
	int rc = fd >= 0 && ftruncate(fd, size) == 0 && fdatasync(fd) == 0 ? 0 : -errno;

	if (fd >= 0) {
		close(fd);
	}
	return rc;
}

/* Nothing proves the end of I/O to a block device without a lock: the kernel does not count queued I/O. */
static int settle_unlocked_disk(const char *path)
{
	struct stat status;

	if (stat(path, &status) != 0) {
		return -errno;
	}
	return S_ISREG(status.st_mode) ? settle_file(path, status.st_size) : -ENOLCK;
}

/* ---- mounts ---- */

struct settle_found {
	char root[PATH_MAX];
	char *path[SETTLE_MOUNTS_MAX];
	size_t count;
};

static void settle_on_mount(void *ctx, const struct mounts_entry *mount)
{
	struct settle_found *found = ctx;

	if (strncmp(mount->type, "fuse", strlen("fuse")) == 0 &&
	    strncmp(mount->point, found->root, strlen(found->root)) == 0 &&
	    found->count < SETTLE_MOUNTS_MAX) {
		found->path[found->count++] = strdup(mount->point);
	}
}

static void settle_mounts(const char *directory)
{
	struct settle_found found = { .count = 0 };

	snprintf(found.root, sizeof(found.root), "%s/%s/", path_device_dir(), directory);
	mounts_each("self", settle_on_mount, &found);
	while (found.count > 0) { /* the last mounted first */
		char *path = found.path[--found.count];

		int rc = path != NULL ? place_clear_dead(path) : 0;

		if (rc < 0) {
			fprintf(stderr, "vxiod: cannot unmount %s: %s\n", path, strerror(-rc));
		}
		free(path);
	}
}

/* A disk that cannot be looked at may have I/O in flight. */
static int settle_disks(uint64_t end_ms, char *out_reason)
{
	char path[PATH_MAX], line[PATH_MAX], *text;
	size_t length;
	int locks = settle_locks(end_ms);
	int rc = 0;

	if (locks == -ETIMEDOUT) {
		snprintf(out_reason, VX_REASON_MAX,
			 "I/O of a vxiod that was killed may not be over: I/O is in flight or queued "
			 "for a disk (if the disk does not come back, restart this node)");
		return locks;
	}
	settle_list_path(path, sizeof(path));

	int loaded = file_sum_load(path, SETTLE_LIST_MAX, &text, &length);

	if (loaded == -VX_E_CORRUPT) {
		snprintf(out_reason, VX_REASON_MAX,
			 "I/O of a vxiod that was killed may not be over: its list of disks %.200s is "
			 "damaged (restart this node)",
			 path);
		return loaded;
	}
	if (loaded != 0) {
		return 0;
	}
	for (char *rest = text; rc == 0 && rest != NULL && *rest != '\0';) {
		snprintf(line, sizeof(line), "%s", strsep(&rest, "\n"));
		rc = strncmp(line, SETTLE_LOCKED, strlen(SETTLE_LOCKED)) == 0 ? locks :
									      settle_unlocked_disk(line);
	}
	free(text);
	if (rc == 0) {
		(void)unlink(path);
	} else if (rc == -ENOLCK) {
		snprintf(out_reason, VX_REASON_MAX,
			 "I/O of a vxiod that was killed may not be over: %.200s: that vxiod held no "
			 "lock on the disk, so nothing shows the end of queued I/O (restart this node)",
			 line);
	} else {
		snprintf(out_reason, VX_REASON_MAX,
			 "I/O of a vxiod that was killed may not be over: %.200s: %s (if the disk does "
			 "not come back, restart this node)",
			 line, vx_strerror(rc));
	}
	return rc;
}

/* The turn lasts until *out_fd is closed. Without a run folder there is no vxiod, and it is -1. */
static int settle_await_turn(uint64_t end_ms, int *out_fd, char *out_reason)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/vxiod.settle", path_run_dir());

	int fd = open(path, O_RDONLY | O_CREAT | O_CLOEXEC, 0600);

	if (fd < 0 && (errno == ENOSPC || errno == EDQUOT || errno == EROFS)) {
		fd = open(path_run_dir(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	}
	if (fd < 0 && errno != ENOENT) {
		int rc = -errno;

		return vx_fail(out_reason, rc, "%.300s: %s", path, vx_strerror(rc));
	}
	while (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) != 0) {
		if (clock_ms() > end_ms) {
			snprintf(out_reason, VX_REASON_MAX,
				 "I/O of a vxiod that was killed may not be over: "
				 "vxiod --settle still waits for it");
			close(fd);
			return -ETIMEDOUT;
		}
		usleep(SETTLE_POLL_US);
	}
	*out_fd = fd;
	return 0;
}

int settle_run(bool starts, unsigned int limit_ms, char *out_reason)
{
	uint64_t end_ms = limit_ms > 0 ? clock_ms() + limit_ms : UINT64_MAX;
	int turn_fd = -1;
	int rc = settle_await_turn(end_ms, &turn_fd, out_reason);

	if (rc != 0) {
		return rc;
	}

	pid_t pid = starts ? 0 : daemon_running("vxiod");

	if (pid != 0) {
		snprintf(out_reason, VX_REASON_MAX, "runs as pid %d: nothing to settle", (int)pid);
		rc = -VX_E_BUSY;
	} else {
		block_nodes_cleanup(); /* A disk may hang for long, and the kernel reuses device numbers. */
		rc = settle_disks(end_ms, out_reason);
		fs_freeze_cleanup();
		block_drivers_cleanup(); /* before what they are on */
		settle_mounts("dsk");
		settle_mounts("rdsk");
	}
	if (turn_fd >= 0) {
		close(turn_fd);
	}
	return rc;
}
