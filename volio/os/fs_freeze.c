// SPDX-License-Identifier: GPL-2.0-or-later
/* The helper process that freezes and thaws the file system on a block device (V87). */
#include "volio/os/fs_freeze.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <linux/fs.h>
#include <linux/gfs2_ondisk.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "base/loop.h"
#include "base/paths.h"
#include "base/device/sysfs.h"
#include "base/timeouts.h"
#include "volio/os/mount_open.h"

#define HELPER_NAME "vxiod-freeze"
#define RECORD_PREFIX "vxiod.frozen."
#define DLM_DIRECTORY "/sys/kernel/config/dlm/cluster"
#define TURN_POLL_MS 20

/* Returns the locked record of the device, or -errno. A record is never unlinked. */
static int record_lock(dev_t device, bool wait)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/" RECORD_PREFIX "%u:%u", path_run_dir(), major(device),
		 minor(device));

	int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);

	if (fd < 0) {
		return -errno;
	}
	if (flock(fd, wait ? LOCK_EX : LOCK_EX | LOCK_NB) != 0) {
		int error = -errno;

		close(fd);
		return error;
	}
	return fd;
}

/* The mark is the file's length, which needs no space in a full directory. */
static int record_mark(int record_fd, bool frozen)
{
	return ftruncate(record_fd, frozen ? 1 : 0) == 0 ? 0 : -errno;
}

/* EINVAL means that the file system is not frozen. */
static void thaw(int record_fd, int mount_fd)
{
	if (ioctl(mount_fd, FITHAW, 0) == 0 || errno == EINVAL) {
		(void)record_mark(record_fd, false);
	}
}

static void thaw_if_marked(int record_fd, dev_t device)
{
	struct stat status;

	if (fstat(record_fd, &status) != 0 || status.st_size == 0) {
		return;
	}

	int mount_fd = mount_open(device);

	if (mount_fd >= 0) {
		thaw(record_fd, mount_fd);
		close(mount_fd);
	} else if (mount_fd == -ENOENT) {
		(void)record_mark(record_fd, false);
	}
}

static void reply_fail(struct fs_freeze_reply *reply, int error, const char *what)
{
	reply->error = error;
	snprintf(reply->reason, sizeof(reply->reason), "%s: %s", what, strerror(-error));
}

/* A freeze by another process (EBUSY) serves as well, and is left to that process to end. */
static void freeze(int record_fd, int mount_fd, struct fs_freeze_reply *reply)
{
	int error = record_mark(record_fd, true);

	if (error != 0) {
		reply_fail(reply, error, path_run_dir());
		return;
	}
	if (ioctl(mount_fd, FIFREEZE, 0) == 0) {
		reply->frozen = true;
		return;
	}
	error = -errno;
	(void)record_mark(record_fd, false);
	if (error == -EOPNOTSUPP && syncfs(mount_fd) != 0) {
		reply_fail(reply, -errno, "syncfs");
	} else if (error != -EOPNOTSUPP && error != -EBUSY) {
		reply_fail(reply, error, "FIFREEZE");
	}
}

static bool is_gfs2(int mount_fd)
{
	struct statfs status;

	return fstatfs(mount_fd, &status) == 0 && status.f_type == GFS2_MAGIC;
}

/* Finds the directory /sys/fs/gfs2/CLUSTER:NAME of the device. Leaves "" if there is none. */
static void gfs2_find_directory(dev_t device, char out_directory[PATH_MAX])
{
	char text[32];
	glob_t found;

	out_directory[0] = '\0';
	if (glob("/sys/fs/gfs2/*", GLOB_NOSORT, NULL, &found) != 0) {
		return;
	}
	for (size_t i = 0; i < found.gl_pathc; i++) {
		if (sysfs_read(found.gl_pathv[i], "id", text, sizeof(text)) &&
		    sysfs_parse_device(text) == device) {
			snprintf(out_directory, PATH_MAX, "%s", found.gl_pathv[i]);
		}
	}
	globfree(&found);
}

static bool gfs2_is_frozen(const char *directory)
{
	char text[32];

	return sysfs_read(directory, "freeze", text, sizeof(text)) && strcmp(text, "1") == 0;
}

/*
 * The members of the DLM lockspace NAME are the nodes that have the file system mounted. Returns
 * true if the one with the lowest node id is another node, and false if that cannot be told.
 */
static bool gfs2_has_lower_node(const char *directory)
{
	const char *name = strrchr(directory, ':');
	unsigned long lowest = ULONG_MAX;
	char path[PATH_MAX], text[32];
	glob_t found;

	snprintf(path, sizeof(path), DLM_DIRECTORY "/spaces/%.200s/nodes/*",
		 name != NULL ? name + 1 : "");
	if (name == NULL || glob(path, GLOB_NOSORT, NULL, &found) != 0) {
		return false;
	}
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const unsigned long node = strtoul(strrchr(found.gl_pathv[i], '/') + 1, NULL, 10);

		lowest = node < lowest ? node : lowest;
	}
	globfree(&found);
	snprintf(path, sizeof(path), DLM_DIRECTORY "/comms/%lu", lowest);
	return sysfs_read(path, "local", text, sizeof(text)) && strcmp(text, "0") == 0;
}

/*
 * One node freezes a GFS2 for all, and a second freeze would wait for its thaw. That is the node
 * with the lowest id, and the others wait for the freeze.
 */
static void freeze_gfs2(int record_fd, int mount_fd, dev_t device, struct fs_freeze_reply *reply)
{
	struct pollfd release = { .fd = STDIN_FILENO, .events = POLLIN };
	char directory[PATH_MAX];

	gfs2_find_directory(device, directory);
	while (gfs2_has_lower_node(directory)) {
		if (gfs2_is_frozen(directory) || poll(&release, 1, TURN_POLL_MS) != 0) {
			return;
		}
	}
	freeze(record_fd, mount_fd, reply);
	reply->is_for_all_nodes = reply->frozen;
}

static void await_release(uint64_t until_ms)
{
	sigset_t ending;

	sigemptyset(&ending);
	sigaddset(&ending, SIGTERM);
	sigaddset(&ending, SIGINT);

	struct pollfd event[] = { { .fd = STDIN_FILENO, .events = POLLIN },
				  { .fd = signalfd(-1, &ending, SFD_CLOEXEC), .events = POLLIN } };
	uint64_t now_ms = clock_ms();

	if (now_ms < until_ms) {
		poll(event, VX_COUNT_OF(event), (int)(until_ms - now_ms));
	}
}

static void helper_freeze(dev_t device)
{
	uint64_t until_ms = clock_ms() + VX_FROZEN_MS;
	struct fs_freeze_reply reply = { 0 };
	int record_fd = record_lock(device, true);
	int mount_fd = mount_open(device);

	if (mount_fd >= 0 && record_fd >= 0) {
		thaw_if_marked(record_fd, device);
		if (is_gfs2(mount_fd)) {
			freeze_gfs2(record_fd, mount_fd, device, &reply);
		} else {
			freeze(record_fd, mount_fd, &reply);
		}
	} else if (mount_fd >= 0) {
		reply_fail(&reply, record_fd, path_run_dir());
	} else if (mount_fd != -ENOENT) {
		reply_fail(&reply, mount_fd, "its mount point is covered or inaccessible");
	}
	(void)send(STDOUT_FILENO, &reply, sizeof(reply), MSG_NOSIGNAL);
	if (reply.frozen) {
		await_release(until_ms);
		thaw(record_fd, mount_fd);
	}
}

static void device_thaw(dev_t device, bool wait)
{
	int record_fd = device != 0 ? record_lock(device, wait) : -EINVAL;

	if (record_fd >= 0) {
		thaw_if_marked(record_fd, device);
		close(record_fd);
	}
}

bool fs_freeze_is_helper(int argc, char **argv)
{
	return argc == 3 && sysfs_parse_device(argv[2]) != 0 &&
	       (strcmp(argv[1], FS_FREEZE_ARGUMENT) == 0 || strcmp(argv[1], FS_THAW_ARGUMENT) == 0);
}

/* With all signals blocked and a session of its own, only SIGKILL keeps the helper from thawing. */
int fs_freeze_main(char **argv)
{
	sigset_t all;

	sigfillset(&all);
	sigprocmask(SIG_BLOCK, &all, NULL);
	(void)setsid();
	(void)prctl(PR_SET_NAME, HELPER_NAME);
	if (strcmp(argv[1], FS_FREEZE_ARGUMENT) == 0) {
		helper_freeze(sysfs_parse_device(argv[2]));
	} else {
		device_thaw(sysfs_parse_device(argv[2]), true);
	}
	return 0;
}

/* A record that is locked has a living helper, which thaws by itself. */
void fs_freeze_cleanup(void)
{
	char pattern[PATH_MAX];
	glob_t found;

	snprintf(pattern, sizeof(pattern), "%s/" RECORD_PREFIX "*", path_run_dir());
	if (glob(pattern, GLOB_NOSORT, NULL, &found) != 0) {
		return;
	}
	for (size_t i = 0; i < found.gl_pathc; i++) {
		device_thaw(sysfs_parse_device(strrchr(found.gl_pathv[i], '.') + 1), false);
	}
	globfree(&found);
}
