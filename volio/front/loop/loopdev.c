// SPDX-License-Identifier: GPL-2.0-or-later
/* The kernel's loop device on the file of a volume. */
#include "volio/front/loop/loopdev.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <linux/fs.h>
#include <linux/loop.h>
#include <linux/major.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/limits.h"
#include "base/loop.h"
#include "base/paths.h"
#include "base/device/sysfs.h"
#include "volio/os/mounts.h"
#include "volio/front/loop/loop_registry.h"
#include "volio/front/device/place.h"

#define LOOPDEV_TRIES 100
#define LOOPDEV_RESIZE_MS 2000
#define LOOPDEV_DISCARD_BYTES "4194304"

static int loopdev_say(char *reason, const char *path, int error)
{
	return vx_fail(reason, error, "%.300s: %s", path, vx_strerror(error));
}

/* A name that no volume has, in the same folder. */
static void loopdev_hidden(const struct loopdev *loop, char *out)
{
	const char *name = strrchr(loop->path, '/') + 1;

	snprintf(out, PATH_MAX, "%.*s.%s", (int)(name - loop->path), loop->path, name);
}

/* By a node of our own, which stays: the /dev of a container has none for new loop devices. */
static int loopdev_open(const struct loopdev *loop, int number, int flags)
{
	char hidden[PATH_MAX];
	int fd;

	loopdev_hidden(loop, hidden);
	(void)unlink(hidden);
	if (mknod(hidden, S_IFBLK | 0600, makedev(LOOP_MAJOR, (unsigned int)number)) != 0) {
		return -errno;
	}
	fd = open(hidden, flags | O_CLOEXEC);
	return fd >= 0 ? fd : -errno;
}

static void loopdev_unhide(const struct loopdev *loop)
{
	char hidden[PATH_MAX];

	loopdev_hidden(loop, hidden);
	(void)unlink(hidden);
	place_remove(loop->path);
}

static int loopdev_show(const struct loopdev *loop)
{
	char hidden[PATH_MAX];

	loopdev_hidden(loop, hidden);
	return rename(hidden, loop->path) == 0 ? 0 : -errno;
}

/* Is it on our file? Of a file whose server is dead the kernel has no status. */
static bool loopdev_is_ours(const struct loopdev *loop, int fd)
{
	struct loop_info64 info = { 0 };

	if (ioctl(fd, LOOP_GET_STATUS64, &info) != 0) {
		return errno == ENOTCONN || errno == ECONNABORTED;
	}
	/* The device number is not known if the file was unmounted early. The name is the one of the attach. */
	return info.lo_device == loop->device ||
	       strncmp((const char *)info.lo_file_name, loop->file, strnlen(loop->file, LO_NAME_SIZE - 1)) == 0;
}

static void loopdev_set_queue(const char *dir, const char *name, const char *text)
{
	char path[PATH_MAX + 32];
	int fd;

	snprintf(path, sizeof(path), "%s/queue/%s", dir, name);
	fd = open(path, O_WRONLY | O_CLOEXEC);
	if (fd >= 0) {
		(void)!write(fd, text, strlen(text));
		close(fd);
	}
}

/*
 * V9: one thread of the kernel serves the loop device, and all other I/O waits while it discards. That limit and the
 * mode of the cache (V182) outlast the attachment, so they are undone for the next user: then loop is NULL. Without sysfs
 * the device still works.
 */
static void loopdev_tune(int number, const struct loopdev *loop)
{
	char dir[PATH_MAX], bytes[32] = LOOPDEV_DISCARD_BYTES;

	if (sysfs_block_dir(makedev(LOOP_MAJOR, (unsigned int)number), dir) != 0) {
		return;
	}
	if (loop != NULL || (sysfs_read(dir, "queue/discard_max_hw_bytes", bytes, sizeof(bytes)) && strcmp(bytes, "0") != 0)) {
		loopdev_set_queue(dir, "discard_max_bytes", bytes);
	}

	const bool writes_through = loop != NULL && loop->writes_through;

	if (sysfs_has_write_cache(dir) == writes_through) {
		loopdev_set_queue(dir, "write_cache", writes_through ? "write through" : "write back");
	}
}

/* ---- attach ---- */

/* It was detached, but somebody uses it: then it need not go when he closes. */
static bool loopdev_take_back(const struct loopdev *loop)
{
	struct loop_info64 info = { 0 };
	int fd = loopdev_open(loop, loop->number, O_RDONLY);
	bool taken = false;

	if (fd >= 0) {
		if (ioctl(fd, LOOP_GET_STATUS64, &info) == 0 && info.lo_device == loop->device) {
			info.lo_flags &= ~(uint32_t)LO_FLAGS_AUTOCLEAR;
			taken = ioctl(fd, LOOP_SET_STATUS64, &info) == 0 && loopdev_show(loop) == 0;
		}
		close(fd);
	}
	return taken;
}

/* Only our own mount: something else may be in its way. */
static int loopdev_open_file(const struct loopdev *loop)
{
	struct statfs status;
	int fd;

	if (statfs(loop->file, &status) != 0) {
		return -errno;
	}
	if (status.f_type != MOUNTS_FUSE_TYPE) {
		return -ENODEV;
	}
	fd = open(loop->file, (loop->read_only ? O_RDONLY : O_RDWR) | O_CLOEXEC);
	return fd >= 0 ? fd : -errno;
}

/* A device may be read-only from who had it before. */
static int loopdev_configure(struct loopdev *loop, int number, int file)
{
	struct loop_config config = {
		.fd = (uint32_t)file,
		.block_size = loop->block,
		.info.lo_flags = LO_FLAGS_DIRECT_IO | (loop->read_only ? LO_FLAGS_READ_ONLY : 0),
	};
	int fd = loopdev_open(loop, number, O_RDWR), rc = 0;
	const int no = 0; /* BLKROSET outlasts the user of a loop device: that of the last one is undone */

	if (fd < 0) {
		return fd;
	}
	memcpy(config.info.lo_file_name, loop->file,
	       strnlen(loop->file, sizeof(config.info.lo_file_name) - 1));
	rc = ioctl(fd, LOOP_CONFIGURE, &config) != 0 ? -errno : 0;
	if (rc == 0) {
		loopdev_tune(number, loop);
	}
	if (rc == 0 && (ioctl(fd, BLKROSET, &no) != 0 || (rc = loopdev_show(loop)) != 0)) {
		rc = rc != 0 ? rc : -errno;
		(void)ioctl(fd, LOOP_CLR_FD);
	}
	close(fd);
	return rc;
}

/* The number may be taken, or another program may bind or remove the new device first. */
static int loopdev_find(struct loopdev *loop, int control, int file)
{
	int rc = -EBUSY;

	for (int i = 0; i < LOOPDEV_TRIES && (rc == -EBUSY || rc == -ENXIO || rc == -EROFS); i++) {
		int number = loop_registry_add(control);

		if (number == -EEXIST) {
			continue;
		}
		if (number < 0) {
			return number;
		}
		rc = loopdev_configure(loop, number, file);
		if (rc == 0) {
			loop->number = number;
			loop->device = mounts_device(loop->file);
		} else {
			loop_registry_release(number);
		}
	}
	return rc;
}

int loopdev_attach(struct loopdev *loop, char *out_reason)
{
	int rc = place_check_loop(path_device_dir(), loop->path, true, out_reason);
	int control, file;

	if (rc != 0) {
		return rc;
	}
	if (loop->number >= 0 && loop_registry_retain(loop->number)) {
		if (loopdev_take_back(loop)) {
			loopdev_tune(loop->number, loop);
			return loopdev_resize(loop, out_reason);
		}
		loop_registry_release(loop->number);
	}
	loop->number = -1;
	file = loopdev_open_file(loop);
	control = open(LOOP_CONTROL_PATH, O_RDWR | O_CLOEXEC);
	if (file < 0) {
		rc = loopdev_say(out_reason, loop->file, file);
	} else if (control < 0) {
		rc = loopdev_say(out_reason, LOOP_CONTROL_PATH, -errno);
	} else if ((rc = loopdev_find(loop, control, file)) != 0) {
		rc = loopdev_say(out_reason, "no loop device can be had", rc);
	}
	if (rc != 0) {
		loopdev_unhide(loop);
	}
	if (file >= 0) {
		close(file);
	}
	if (control >= 0) {
		close(control);
	}
	return rc;
}

/* ---- detach, resize ---- */

int loopdev_detach(const struct loopdev *loop, char *out_reason)
{
	int fd, rc;

	(void)place_check_loop(path_device_dir(), loop->path, true,
			       out_reason); /* its folder may be gone */
	fd = loopdev_open(loop, loop->number, O_RDONLY);
	rc = fd < 0 && fd != -ENXIO ? fd : 0; /* ENXIO: another program has detached or removed it */
	place_remove(loop->path);
	if (fd >= 0) {
		if (loopdev_is_ours(loop, fd)) {
			loopdev_tune(loop->number, NULL);
			rc = ioctl(fd, LOOP_CLR_FD) != 0 && errno != ENXIO ? -errno : 0;
		}
		close(fd);
	}
	loopdev_unhide(loop);
	if (rc != 0) {
		return loopdev_say(out_reason, "a loop device cannot be given up", rc);
	}
	loop_registry_release(loop->number);
	return 0;
}

/* The kernel knows a length for a second before it asks again: it is made to. */
static int loopdev_take_length(const struct loopdev *loop, int fd)
{
	struct statx status, stored;
	uint64_t shown = 0;

	if (statx(AT_FDCWD, loop->file, AT_STATX_FORCE_SYNC, STATX_SIZE, &status) != 0 ||
	    statx(AT_FDCWD, loop->file, AT_STATX_DONT_SYNC, STATX_SIZE, &stored) != 0) {
		return -errno;
	}
	/* Recent kernels give the device the reported length, but fail reads beyond the stored one. */
	if (stored.stx_size != status.stx_size) {
		return -EAGAIN;
	}
	if (ioctl(fd, LOOP_SET_CAPACITY, 0) != 0 || ioctl(fd, BLKGETSIZE64, &shown) != 0) {
		return -errno;
	}
	return shown == status.stx_size ? 0 : -EAGAIN;
}

/* FUSE reports the new length but does not store it if a write ends while it asks. */
int loopdev_resize(const struct loopdev *loop, char *out_reason)
{
	uint64_t until_ms = clock_ms() + LOOPDEV_RESIZE_MS;
	int fd = open(loop->path, O_RDONLY | O_CLOEXEC);
	int rc = fd >= 0 ? loopdev_take_length(loop, fd) : -errno;

	while (rc == -EAGAIN && fd >= 0 && clock_ms() < until_ms) {
		rc = loopdev_take_length(loop, fd);
	}
	if (fd >= 0) {
		close(fd);
	}
	return rc != 0 ? loopdev_say(out_reason, "its new length cannot be shown", rc) : 0;
}

/*
 * The kernel computes the limits of a loop device anew only for another block size. It compares the whole argument
 * with the present size, and then uses the lower 32 bits. So this call leaves the block size as it is.
 */
int loopdev_resume_discards(const struct loopdev *loop, char *out_reason)
{
	int fd = open(loop->path, O_RDONLY | O_CLOEXEC);
	int rc = fd >= 0 && ioctl(fd, LOOP_SET_BLOCK_SIZE, (unsigned long)(UINT64_C(1) << 32 | loop->block)) == 0 ? 0 : -errno;

	if (fd >= 0) {
		close(fd);
	}
	return rc != 0 ? loopdev_say(out_reason, "its discards stay off", rc) : 0;
}

/* The lock keeps two probes from taking each other for a user. */
int loopdev_probe_claim(const struct loopdev *loop, char *out_reason)
{
	int lock = open(loop->path, O_RDONLY | O_NONBLOCK | O_CLOEXEC), fd = -1, rc = 0;

	if (lock < 0 || flock(lock, LOCK_EX) != 0 ||
	    (fd = open(loop->path, O_RDONLY | O_EXCL | O_NONBLOCK | O_CLOEXEC)) < 0) {
		rc = loopdev_say(out_reason, loop->path, -errno);
	}
	if (fd >= 0) {
		close(fd);
	}
	if (lock >= 0) {
		close(lock);
	}
	return rc;
}

/* ---- after a killed vxiod ---- */

static void loopdev_settle_one(const char *path)
{
	const char *name = strrchr(path, '/') + 1;
	struct loopdev loop = { .block = 0 };
	char reason[VX_REASON_MAX];
	struct stat status;

	if (lstat(path, &status) != 0 || !S_ISBLK(status.st_mode) ||
	    major(status.st_rdev) != LOOP_MAJOR) {
		return;
	}
	loop.number = (int)minor(status.st_rdev);
	snprintf(loop.path, sizeof(loop.path), "%.*s%s", (int)(name - path), path,
		 name[0] == '.' ? name + 1 : name);
	snprintf(loop.file, sizeof(loop.file), "%s/", path_device_dir()); /* all files below it are dead */
	if (loopdev_detach(&loop, reason) != 0) {
		fprintf(stderr, "vxiod: %s: %s\n", path, reason);
	}
}

void loopdev_settle(void)
{
	char pattern[PATH_MAX];
	glob_t found;

	snprintf(pattern, sizeof(pattern), "%s/.block/*/{,.}[!.]*", path_device_dir());
	if (glob(pattern, GLOB_BRACE | GLOB_NOSORT, NULL, &found) == 0) {
		for (size_t i = 0; i < found.gl_pathc; i++) {
			loopdev_settle_one(found.gl_pathv[i]);
		}
		globfree(&found);
	}
	loop_registry_cleanup();
}
