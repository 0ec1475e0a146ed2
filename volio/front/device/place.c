// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The place of a device in the file system: a socket that is mounted over. Nobody can open that one (ENXIO). A file would
 * take what is written to it before the mount, or after somebody's umount, and it would be lost.
 */
#include "volio/front/device/place.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/major.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/limits.h"

#define PLACE_MODE 0600

static const char *place_kind(mode_t mode)
{
	return S_ISDIR(mode)   ? "a folder"
	       : S_ISLNK(mode) ? "a symbolic link"
	       : S_ISREG(mode) ? "a file"
	       : S_ISBLK(mode) ? "a block device"
	       : S_ISCHR(mode) ? "a character device"
			       : "a socket or pipe";
}

static int place_say(char *reason, int error, const char *path, const char *what)
{
	if (error == -VX_E_EXISTS) {
		snprintf(reason, VX_REASON_MAX,
			 "%.300s: %s is in the way of the device (move it away)", path, what);
	} else {
		snprintf(reason, VX_REASON_MAX, "%.300s: %s", path, what);
	}
	return error;
}

/* As vxiod makes it and nobody else does by chance: nothing is lost with it. */
static bool place_is_ours(const struct stat *status, mode_t type)
{
	return status->st_mode == (type | PLACE_MODE) && status->st_uid == geteuid() &&
	       status->st_nlink == 1 && (type != S_IFBLK || major(status->st_rdev) == LOOP_MAJOR);
}

int place_clear_dead(const char *path)
{
	struct statx status;

	/* Not from the cache: for a second it has what a vxiod said before it was killed. */
	if (statx(AT_FDCWD, path, AT_SYMLINK_NOFOLLOW | AT_STATX_FORCE_SYNC, STATX_SIZE, &status) == 0 ||
	    (errno != ENOTCONN && errno != ECONNABORTED)) {
		return 0;
	}
	if (umount2(path, MNT_DETACH | UMOUNT_NOFOLLOW) != 0) {
		return -errno;
	}
	place_remove(path);
	return 1;
}

/* The folders from root on: what is there must be one. make: those that are missing are made. */
static int place_folders(const char *root, const char *path, bool make, char *reason)
{
	char folder[PATH_MAX];
	struct stat status;

	for (const char *slash = path + strlen(root); slash != NULL;
	     slash = strchr(slash + 1, '/')) {
		snprintf(folder, sizeof(folder), "%.*s", (int)(slash - path), path);
		if (make && mkdir(folder, 0755) == 0) {
			continue;
		}
		/* root itself may be a link: it is the administrator's choice */
		if ((slash == path + strlen(root) ? stat : lstat)(folder, &status) != 0) {
			return errno == ENOENT && !make
				       ? 0
				       : place_say(reason, -errno, folder, strerror(errno));
		}
		if (!S_ISDIR(status.st_mode)) {
			return place_say(reason, -VX_E_EXISTS, folder, place_kind(status.st_mode));
		}
	}
	return 0;
}

/* The last part of path; type: of what belongs there. */
static int place_end(const char *path, mode_t type, char *reason)
{
	struct stat status, target;
	int rc = place_clear_dead(path);

	if (rc < 0) {
		return place_say(reason, rc, path, "a dead mount cannot be removed");
	}
	if (lstat(path, &status) != 0) {
		return errno == ENOENT || errno == ENOTDIR
			       ? 0
			       : place_say(reason, -errno, path, strerror(errno));
	}
	if (S_ISLNK(status.st_mode) && stat(path, &target) != 0 && errno == ENOENT) {
		return unlink(path) == 0 ? 0 : place_say(reason, -errno, path, strerror(errno));
	}
	return place_is_ours(&status, type)
		       ? 0
		       : place_say(reason, -VX_E_EXISTS, path, place_kind(status.st_mode));
}

int place_check(const char *root, const char *path, char *out_reason)
{
	int rc = place_folders(root, path, false, out_reason);

	return rc == 0 ? place_end(path, S_IFSOCK, out_reason) : rc;
}

int place_check_loop(const char *root, const char *path, bool make, char *out_reason)
{
	int rc = place_folders(root, path, make, out_reason);

	return rc == 0 ? place_end(path, S_IFBLK, out_reason) : rc;
}

int place_make(const char *root, const char *path, char *out_reason)
{
	int rc = place_check(root, path, out_reason); /* first: a dead mount goes with its folder */

	if (rc == 0) {
		rc = place_folders(root, path, true, out_reason);
	}
	if (rc != 0) {
		return rc;
	}
	if (mknod(path, S_IFSOCK | PLACE_MODE, 0) != 0 && errno != EEXIST) { /* EEXIST: ours */
		return place_say(out_reason, -errno, path, strerror(errno));
	}
	return 0;
}

void place_remove(const char *path)
{
	char folder[PATH_MAX];
	struct stat status;
	char *slash;

	if (lstat(path, &status) == 0 &&
	    (place_is_ours(&status, S_IFSOCK) || place_is_ours(&status, S_IFBLK))) {
		(void)unlink(path);
	}
	snprintf(folder, sizeof(folder), "%s", path);
	slash = strrchr(folder, '/');
	if (slash != NULL) {
		*slash = '\0';
		(void)rmdir(folder);
	}
}
