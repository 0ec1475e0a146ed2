// SPDX-License-Identifier: GPL-2.0-or-later
/* Who uses a block device. */
#include "volio/os/users.h"

#include <dirent.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <linux/major.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/device/sysfs.h"
#include "base/text.h"
#include "volio/os/mounts.h"

#define USERS_SPACES_MAX 64 /* name spaces of mounts that are known; others are read again */

struct namespaces {
	ino_t space[USERS_SPACES_MAX];
	size_t count;
};

struct users {
	struct user *user;
	size_t count;
	struct namespaces seen;
	const char *file; /* not NULL: only mounts count, also those of a loop device on this file */
	bool has_gfs2;
};

void users_command(pid_t pid, char *out, size_t size)
{
	char path[64], line[64];

	snprintf(path, sizeof(path), "/proc/%d/comm", (int)pid);

	FILE *file = fopen(path, "re");

	snprintf(out, size, "?");
	if (file != NULL) {
		if (fgets(line, sizeof(line), file) != NULL) {
			line[strcspn(line, "\n")] = '\0';
			text_escape(line, out, size);
		}
		fclose(file);
	}
}

/* The user of a partition uses its whole device. */
dev_t users_whole_device(dev_t device)
{
	char dir[PATH_MAX], parent[PATH_MAX], number[32];

	return major(device) != 0 && sysfs_block_dir(device, dir) == 0 && sysfs_parent(dir, parent) &&
			       sysfs_read(parent, "dev", number, sizeof(number))
		       ? sysfs_parse_device(number)
		       : device;
}

static struct user *users_of(const struct users *users, dev_t device)
{
	device = users_whole_device(device);
	for (size_t i = 0; i < users->count; i++) {
		if (users->user[i].device == device && users->user[i].who[0] == '\0') {
			return &users->user[i];
		}
	}
	return NULL;
}

static dev_t users_block_device(int folder, const char *name)
{
	struct statx status;

	return statx(folder, name, AT_STATX_DONT_SYNC, STATX_TYPE, &status) == 0 &&
			       S_ISBLK(status.stx_mode)
		       ? makedev(status.stx_rdev_major, status.stx_rdev_minor)
		       : 0;
}

static bool users_is_loop_on(dev_t device, const char *file)
{
	char dir[PATH_MAX], backing[PATH_MAX];

	return major(device) == LOOP_MAJOR && sysfs_block_dir(device, dir) == 0 &&
	       sysfs_read(dir, "loop/backing_file", backing, sizeof(backing)) && strcmp(backing, file) == 0;
}

/* Some file systems have a device number of their own: then by what was mounted. */
dev_t users_mounted_device(const struct mounts_entry *mount)
{
	if (major(mount->device) != 0) {
		return mount->device;
	}
	return strncmp(mount->source, "/dev/", 5) == 0 ? users_block_device(AT_FDCWD, mount->source) : 0;
}

static void users_on_mount(void *ctx, const struct mounts_entry *mount)
{
	const struct users *users = ctx;
	const dev_t device = users_mounted_device(mount);
	struct user *user = users_of(users, mount->device);
	char point[USERS_WHO_MAX];

	if (user == NULL && device != 0 && device != mount->device) {
		user = users_of(users, device);
	}
	if (user == NULL && users->file != NULL && users_is_loop_on(device, users->file)) {
		user = users->user;
	}
	if (user != NULL) {
		text_escape(mount->point, point, sizeof(point));
		snprintf(user->who, sizeof(user->who), "mounted at %.100s", point);
	}
}

/* Returns true if the process has a mount namespace that is not yet in the set, and adds it. */
static bool namespaces_add(struct namespaces *seen, const char *process)
{
	char path[64];
	struct stat space;

	snprintf(path, sizeof(path), "/proc/%.32s/ns/mnt", process);
	if (stat(path, &space) != 0) {
		return false;
	}
	for (size_t i = 0; i < seen->count; i++) {
		if (seen->space[i] == space.st_ino) {
			return false;
		}
	}
	if (seen->count < USERS_SPACES_MAX) {
		seen->space[seen->count++] = space.st_ino;
	}
	return true;
}

static void users_mounts(struct users *users, const char *process)
{
	if (namespaces_add(&users->seen, process)) {
		mounts_each(process, users_on_mount, users);
	}
}

void users_each_mount(void (*fn)(void *ctx, const struct mounts_entry *mount), void *ctx)
{
	struct namespaces seen = { .count = 0 };
	const struct dirent *entry;
	DIR *folder = opendir("/proc");

	(void)namespaces_add(&seen, "self");
	mounts_each("self", fn, ctx);
	while (folder != NULL && (entry = readdir(folder)) != NULL) {
		if (entry->d_name[0] >= '1' && entry->d_name[0] <= '9' &&
		    namespaces_add(&seen, entry->d_name)) {
			mounts_each(entry->d_name, fn, ctx);
		}
	}
	if (folder != NULL) {
		closedir(folder);
	}
}

/* udev looks into every block device that somebody has written to, and goes; so does our own
 * helper. */
static bool users_passes_by(const char *command)
{
	return strcmp(command, "(udev-worker)") == 0 || strcmp(command, "systemd-udevd") == 0 ||
	       strcmp(command, LOOP_HELPER_NAME) == 0 || strcmp(command, UBLK_HELPER_NAME) == 0 ||
	       strcmp(command, OPEN_HELPER_NAME) == 0;
}

/*
 * GFS2 ignores AT_STATX_DONT_SYNC, and takes a cluster lock for each statx(). That can need I/O to a volume which stays
 * suspended until this search has ended. So where GFS2 is loaded, the search looks only at the open files below /dev.
 */
static bool users_may_stat(int folder, const char *name, bool has_gfs2)
{
	char target[sizeof("/dev/") - 1];

	return !has_gfs2 ||
	       (readlinkat(folder, name, target, sizeof(target)) == sizeof(target) && memcmp(target, "/dev/", sizeof(target)) == 0);
}

static void users_files(struct users *users, const char *process)
{
	char path[64], command[USERS_WHO_MAX];
	const struct dirent *entry;

	snprintf(path, sizeof(path), "/proc/%.32s/fd", process);

	DIR *folder = opendir(path);

	while (folder != NULL && (entry = readdir(folder)) != NULL) {
		dev_t device = entry->d_name[0] != '.' && users_may_stat(dirfd(folder), entry->d_name, users->has_gfs2) ?
				       users_block_device(dirfd(folder), entry->d_name) :
				       0;
		struct user *user = device != 0 ? users_of(users, device) : NULL;

		if (user != NULL) {
			users_command(atoi(process), command, sizeof(command));
			if (!users_passes_by(command)) {
				memcpy(user->who, command, sizeof(user->who));
				user->pid = atoi(process);
			}
		}
	}
	if (folder != NULL) {
		closedir(folder);
	}
}

/* Other block devices, of the device mapper for one. */
static void users_holders(struct user *user)
{
	char path[64];
	const struct dirent *entry;

	snprintf(path, sizeof(path), "/sys/dev/block/%u:%u/holders", major(user->device),
		 minor(user->device));

	DIR *folder = opendir(path);

	while (folder != NULL && (entry = readdir(folder)) != NULL) {
		if (entry->d_name[0] != '.') {
			snprintf(user->who, sizeof(user->who), "%.64s is on it", entry->d_name);
		}
	}
	if (folder != NULL) {
		closedir(folder);
	}
}

/* A leave removes a volume's nodes. Its anchor, .block/GROUP/VOLUME, stays and has the same number. */
static dev_t users_backing_device(const char *backing)
{
	size_t root = strlen(path_device_dir());
	const char *deleted = strstr(backing, " (deleted)");
	const char *name = NULL;
	char anchor[PATH_MAX];

	if (deleted == NULL) {
		return strncmp(backing, "/dev/", strlen("/dev/")) == 0 ? users_block_device(AT_FDCWD, backing) : 0;
	}
	if (strncmp(backing, path_device_dir(), root) == 0 && backing[root] == '/') {
		name = strchr(backing + root + 1, '/');
	}
	if (name == NULL || name > deleted) {
		return 0;
	}
	snprintf(anchor, sizeof(anchor), "%s/.block%.*s", path_device_dir(), (int)(deleted - name), name);
	return users_block_device(AT_FDCWD, anchor);
}

/* The kernel lists a loop device among the holders of no device, and no process has it open. */
static void users_loops(struct users *users)
{
	char backing[PATH_MAX];
	glob_t found;

	if (glob("/sys/block/loop*/loop", GLOB_NOSORT, NULL, &found) != 0) {
		return;
	}
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *name = found.gl_pathv[i] + strlen("/sys/block/");
		dev_t device = 0;

		/* One without a node here belongs to another container, where its path means another file. */
		snprintf(backing, sizeof(backing), "/dev/%.*s", (int)strcspn(name, "/"), name);
		if (users_block_device(AT_FDCWD, backing) != 0 &&
		    sysfs_read(found.gl_pathv[i], "backing_file", backing, sizeof(backing))) {
			device = users_backing_device(backing);
		}

		struct user *user = device != 0 ? users_of(users, device) : NULL;

		if (user != NULL) {
			snprintf(user->who, sizeof(user->who), "%.*s is on it",
				 (int)strcspn(name, "/"), name);
		}
	}
	globfree(&found);
}

static bool users_are_found(const struct users *users)
{
	for (size_t i = 0; i < users->count; i++) {
		if (users->user[i].who[0] == '\0') {
			return false;
		}
	}
	return true;
}

static void users_search(struct user *user, size_t count, const char *file)
{
	struct users users = { .user = user, .count = count, .file = file, .has_gfs2 = access("/sys/fs/gfs2", F_OK) == 0 };
	const struct dirent *entry;

	for (size_t i = 0; i < count; i++) {
		struct users one = { .user = &user[i], .count = 1, .has_gfs2 = users.has_gfs2 };
		char process[16];

		snprintf(process, sizeof(process), "%d", (int)user[i].pid);
		user[i].pid = 0;
		user[i].who[0] = '\0';
		users_holders(&user[i]);
		if (strcmp(process, "0") != 0) {
			users_files(&one, process);
		}
	}
	if (users_are_found(&users)) {
		return;
	}
	if (file == NULL) {
		users_loops(&users);
	}
	users_mounts(&users, "self"); /* people know these names */

	DIR *folder = opendir("/proc");

	while (folder != NULL && !users_are_found(&users) && (entry = readdir(folder)) != NULL) {
		if (entry->d_name[0] >= '1' && entry->d_name[0] <= '9' &&
		    atoi(entry->d_name) != getpid()) {
			users_mounts(&users, entry->d_name);
			if (file == NULL) {
				users_files(&users, entry->d_name);
			}
		}
	}
	if (folder != NULL) {
		closedir(folder);
	}
}

void users_find(struct user *user, size_t count)
{
	users_search(user, count, NULL);
}

void users_find_mounts(struct user *user, size_t count)
{
	users_search(user, count, "");
}

void users_find_mount(struct user *user, const char *file)
{
	users_search(user, 1, file);
}
