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

#include "base/limits.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/device/sysfs.h"
#include "base/text.h"
#include "volio/os/mounts.h"

#define USERS_SPACES_MAX 64 /* name spaces of mounts that are known; others are read again */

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
static dev_t users_whole_device(dev_t device)
{
	char dir[PATH_MAX], parent[PATH_MAX], number[32];

	return major(device) != 0 && sysfs_block_dir(device, dir) == 0 && sysfs_parent(dir, parent) &&
			       sysfs_read(parent, "dev", number, sizeof(number))
		       ? sysfs_parse_device(number)
		       : device;
}

static struct user_row *users_add(struct users *users, dev_t device, pid_t pid)
{
	const struct user_row row = { .user = { .device = users_whole_device(device), .part = users->depth, .pid = pid } };

	PROTO_ADD(users->row, users->count, row);
	return &users->row[users->count - 1];
}

/* ---- mounts ---- */

static uint64_t sysfs_number(const char *dir, const char *name)
{
	char text[32];

	return sysfs_read(dir, name, text, sizeof(text)) ? strtoull(text, NULL, 10) : 0;
}

/* mount(8) sets up a loop device for the file of a volume. */
static void users_locate(struct user_row *row)
{
	char dir[PATH_MAX], backing[PATH_MAX];

	if (row->mounted != row->user.device && sysfs_block_dir(row->mounted, dir) == 0) {
		row->start_sectors = sysfs_number(dir, "start");
	}
	if (major(row->user.device) == LOOP_MAJOR && sysfs_block_dir(row->user.device, dir) == 0 &&
	    sysfs_read(dir, "loop/backing_file", backing, sizeof(backing))) {
		row->file = proto_string(backing);
		row->start_sectors += sysfs_number(dir, "loop/offset") / VX_SECTOR;
	}
}

struct namespace {
	struct users *users;
	const char *process;
};

/* Some file systems have a device number of their own: then by what was mounted. */
static void users_on_mount(void *ctx, const struct mounts_entry *mount)
{
	const struct namespace *space = ctx;
	const dev_t device = major(mount->device) != 0		    ? mount->device :
			     strncmp(mount->source, "/dev/", 5) == 0 ? sysfs_node_device(AT_FDCWD, mount->source) :
								       0;
	char point[USERS_WHO_MAX];

	if (device == 0) {
		return;
	}

	struct user_row *row = users_add(space->users, device, 0);

	row->mounted = device;
	row->mount_id = mount->id;
	row->is_read_only = mount->is_read_only;
	row->point = proto_string(mount->point);
	snprintf(row->process, sizeof(row->process), "%.15s", space->process);
	text_escape(mount->type, row->type, sizeof(row->type));
	text_escape(mount->point, point, sizeof(point));
	snprintf(row->user.who, sizeof(row->user.who), "mounted at %.100s", point);
	users_locate(row);
}

struct namespaces {
	ino_t space[USERS_SPACES_MAX];
	size_t count;
};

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

/* ---- opens ---- */

/* udev looks into every block device that somebody has written to, and goes; so does our own
 * helper. */
static bool users_passes_by(const char *command)
{
	return strcmp(command, "(udev-worker)") == 0 || strcmp(command, "systemd-udevd") == 0 ||
	       strcmp(command, LOOP_HELPER_NAME) == 0 || strcmp(command, UBLK_HELPER_NAME) == 0 ||
	       strcmp(command, OPEN_HELPER_NAME) == 0;
}

/*
 * GFS2 and OCFS2 ignore AT_STATX_DONT_SYNC, and take a cluster lock for each statx(). That can need I/O to a volume which stays
 * suspended until this search has ended. So where one of them is loaded, the search looks only at the open files below /dev.
 */
static bool users_may_stat(int folder, const char *name, bool only_dev)
{
	char target[sizeof("/dev/") - 1];

	return !only_dev ||
	       (readlinkat(folder, name, target, sizeof(target)) == sizeof(target) && memcmp(target, "/dev/", sizeof(target)) == 0);
}

static bool users_has_cluster_file_system(void)
{
	return access("/sys/fs/gfs2", F_OK) == 0 || access("/sys/fs/ocfs2", F_OK) == 0;
}

static void users_files(struct users *users, pid_t pid, bool only_dev)
{
	char path[64], command[USERS_WHO_MAX] = "";
	const struct dirent *entry;

	snprintf(path, sizeof(path), "/proc/%d/fd", (int)pid);

	DIR *folder = opendir(path);

	while (folder != NULL && (entry = readdir(folder)) != NULL) {
		dev_t device = entry->d_name[0] != '.' && users_may_stat(dirfd(folder), entry->d_name, only_dev) ?
				       sysfs_node_device(dirfd(folder), entry->d_name) :
				       0;

		if (device != 0 && command[0] == '\0') {
			users_command(pid, command, sizeof(command));
		}
		if (device != 0 && !users_passes_by(command)) {
			memcpy(users_add(users, device, pid)->user.who, command, sizeof(command));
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
		return strncmp(backing, "/dev/", strlen("/dev/")) == 0 ? sysfs_node_device(AT_FDCWD, backing) : 0;
	}
	if (strncmp(backing, path_device_dir(), root) == 0 && backing[root] == '/') {
		name = strchr(backing + root + 1, '/');
	}
	if (name == NULL || name > deleted) {
		return 0;
	}
	snprintf(anchor, sizeof(anchor), "%s/.block%.*s", path_device_dir(), (int)(deleted - name), name);
	return sysfs_node_device(AT_FDCWD, anchor);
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
		if (sysfs_node_device(AT_FDCWD, backing) != 0 &&
		    sysfs_read(found.gl_pathv[i], "backing_file", backing, sizeof(backing))) {
			device = users_backing_device(backing);
		}
		if (device != 0) {
			snprintf(users_add(users, device, 0)->user.who, USERS_WHO_MAX, "%.*s is on it",
				 (int)strcspn(name, "/"), name);
		}
	}
	globfree(&found);
}

/* ---- the table ---- */

static void users_scan_processes(struct users *users)
{
	const bool only_dev = users_has_cluster_file_system();
	struct namespaces seen = { .count = 0 };
	const struct dirent *entry;
	DIR *folder = opendir("/proc");

	(void)namespaces_add(&seen, "self");
	while (folder != NULL && (entry = readdir(folder)) != NULL) {
		const pid_t pid = atoi(entry->d_name);

		if (pid > 0 && users->depth == USERS_MOUNTS && namespaces_add(&seen, entry->d_name)) {
			mounts_each(entry->d_name, users_on_mount, &(struct namespace){ users, entry->d_name });
		} else if (pid > 0 && users->depth == USERS_OPENS && pid != getpid()) {
			users_files(users, pid, only_dev);
		}
	}
	if (folder != NULL) {
		closedir(folder);
	}
}

void users_scan(struct users *users, enum users_depth depth)
{
	while (users->depth < depth) {
		if (++users->depth == USERS_OWN_MOUNTS) {
			mounts_each("self", users_on_mount, &(struct namespace){ users, "self" });
			continue;
		}
		if (users->depth == USERS_OPENS) {
			users_loops(users);
		}
		users_scan_processes(users);
	}
}

void users_free(struct users *users)
{
	for (size_t i = 0; i < users->count; i++) {
		free(users->row[i].point);
		free(users->row[i].file);
	}
	free(users->row);
}

bool users_is_mount_of(const struct user_row *row, dev_t device, const char *file)
{
	return row->point != NULL && (row->user.device == device || (file != NULL && row->file != NULL && strcmp(row->file, file) == 0));
}

static bool users_take(const struct users *users, enum users_depth depth, const char *file, struct user *user)
{
	for (const struct user_row *row = users->row; row < users->row + users->count && row->user.part <= depth; row++) {
		if (row->user.device == user->device || users_is_mount_of(row, 0, file)) {
			user->part = row->user.part;
			user->pid = row->user.pid;
			memcpy(user->who, row->user.who, sizeof(user->who));
			return true;
		}
	}
	return false;
}

void users_look_up(struct users *users, enum users_depth depth, const char *file, struct user *user)
{
	struct users last = { .depth = USERS_OPENS };

	if (user->pid != 0) {
		users_files(&last, user->pid, users_has_cluster_file_system());
	}
	*user = (struct user){ .device = user->device };
	users_holders(user);

	bool is_found = user->who[0] != '\0' || users_take(&last, USERS_OPENS, NULL, user);

	users_free(&last);
	for (enum users_depth part = USERS_OWN_MOUNTS; !is_found && part <= depth; part++) {
		users_scan(users, part);
		is_found = users_take(users, part, file, user);
	}
}

void users_find(struct user *user, size_t count, enum users_depth depth, const char *file)
{
	struct users users = { 0 };

	for (size_t i = 0; i < count; i++) {
		users_look_up(&users, depth, file, &user[i]);
	}
	users_free(&users);
}
