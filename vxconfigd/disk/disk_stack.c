// SPDX-License-Identifier: GPL-2.0-or-later
/* What lies below and above a device in the kernel's stack of block devices. */
#include "vxconfigd/disk/disk_stack.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/device/sysfs.h"
#include "base/device/volume_facts.h"
#include "base/limits.h"
#include "base/paths.h"

#define MULTIPATH_WWIDS "/etc/multipath/wwids"

struct stack_search {
	int depth_left;
	char *name; /* gets GROUP/VOLUME if that is known; may be NULL */
};

/* The searches call each other down the stack; depth_left ends them. */
/* NOLINTBEGIN(misc-no-recursion) */
static bool stack_dir_is_own(void *ctx, const char *dir);

static bool stack_path_is_own(const char *path, struct stack_search *search)
{
	size_t length = strlen(path_device_dir());
	char dir[PATH_MAX];
	struct stat status;

	if (strncmp(path, path_device_dir(), length) == 0 && path[length] == '/') {
		const char *name = strchr(path + length + 1, '/');

		if (search->name != NULL && name != NULL) {
			snprintf(search->name, VOLUME_FACTS_NAME_SIZE, "%s", name + 1);
		}
		return true;
	}
	return stat(path, &status) == 0 &&
	       sysfs_block_dir(S_ISBLK(status.st_mode) ? status.st_rdev : status.st_dev, dir) ==
		       0 &&
	       stack_dir_is_own(search, dir);
}

/* sysfs does not name the server of a ublk device, but vxiod has a device node for its own. */
static bool stack_is_own_ublk(const char *dir, char *out_name)
{
	char path[PATH_MAX];
	const char *name = realpath(dir, path) != NULL ? strrchr(path, '/') + 1 : "";

	if (strncmp(name, "ublkb", strlen("ublkb")) != 0) {
		return false;
	}
	snprintf(path, sizeof(path), "%s/" PATH_UBLK_NODE "c%lu", path_device_dir(),
		 strtoul(name + strlen("ublkb"), NULL, 10));
	if (access(path, F_OK) != 0) {
		return false;
	}
	if (out_name != NULL && sysfs_read(dir, "dev", path, sizeof(path))) {
		volume_facts_find_device(sysfs_parse_device(path), out_name);
	}
	return true;
}

static bool stack_dir_is_own(void *ctx, const char *dir)
{
	struct stack_search next = *(const struct stack_search *)ctx;
	char below[PATH_MAX];

	if (--next.depth_left < 0) {
		return false;
	}
	if (sysfs_parent(dir, below)) {
		return stack_dir_is_own(&next, below);
	}
	if (sysfs_read(dir, "loop/backing_file", below, sizeof(below))) {
		return stack_path_is_own(below, &next);
	}
	return stack_is_own_ublk(dir, next.name) ||
	       sysfs_any(dir, "slaves", stack_dir_is_own, &next);
}
/* NOLINTEND(misc-no-recursion) */

bool disk_stack_find_volume(const char *path, char *out_name)
{
	struct stack_search search = { VX_STACK_DEPTH_MAX, out_name };

	out_name[0] = '\0';
	return stack_path_is_own(path, &search);
}

bool disk_stack_is_own(const char *path)
{
	struct stack_search search = { VX_STACK_DEPTH_MAX, NULL };

	return stack_path_is_own(path, &search);
}

static bool stack_is_multipath(void *, const char *dir)
{
	return sysfs_is_multipath(dir);
}

static bool stack_multipath_is_installed(void)
{
	return access("/sbin/multipathd", F_OK) == 0 || access("/etc/multipath.conf", F_OK) == 0 ||
	       access(MULTIPATH_WWIDS, F_OK) == 0;
}

struct stack_twin {
	char dir[PATH_MAX];
	char wwid[PATH_MAX];
};

/* SCSI has the attribute in its device, and NVMe in the block device itself. */
static bool stack_read_wwid(const char *dir, char *out_wwid)
{
	return sysfs_read(dir, "device/wwid", out_wwid, PATH_MAX) ||
	       sysfs_read(dir, "wwid", out_wwid, PATH_MAX);
}

/* The paths of NVMe's native multipath are hidden devices, for which no map will come. */
static bool stack_is_hidden(const char *dir)
{
	char hidden[4];

	return sysfs_read(dir, "hidden", hidden, sizeof(hidden)) && hidden[0] == '1';
}

static bool stack_is_twin(void *ctx, const char *dir)
{
	const struct stack_twin *twin = ctx;
	char wwid[PATH_MAX];

	return strcmp(dir, twin->dir) != 0 && stack_read_wwid(dir, wwid) &&
	       strcmp(wwid, twin->wwid) == 0 && !stack_is_hidden(dir);
}

/* Asks the kernel, because udev points all links of /dev/disk/by-id at one of the paths. */
static bool stack_has_second_path(const char *dir)
{
	struct stack_twin twin;

	return (sysfs_parent(dir, twin.dir) || realpath(dir, twin.dir) != NULL) &&
	       stack_read_wwid(twin.dir, twin.wwid) &&
	       sysfs_any(twin.dir, "subsystem", stack_is_twin, &twin);
}

enum disk_multipath disk_stack_multipath(const char *path, char *out_node)
{
	char dir[PATH_MAX];
	struct stat status;

	if (stat(path, &status) != 0 || !S_ISBLK(status.st_mode) ||
	    sysfs_block_dir(status.st_rdev, dir) != 0) {
		return MULTIPATH_NONE;
	}
	if (sysfs_is_multipath(dir) || sysfs_any(dir, "slaves", stack_is_multipath, NULL)) {
		return MULTIPATH_MAP;
	}
	out_node[0] = '\0';
	if (sysfs_multipath_node(dir, out_node) != -ENOENT) {
		return MULTIPATH_PATH;
	}
	if (!stack_multipath_is_installed()) {
		return MULTIPATH_NONE;
	}
	return stack_has_second_path(dir) ? MULTIPATH_EXPECTED : MULTIPATH_POSSIBLE;
}

/* The kernel writes "naa.600a..." where the file has "/3600a.../": the digits are the same. */
bool disk_stack_multipath_knows(const char *udid)
{
	const char *dot = strchr(udid, '.');
	FILE *file = dot != NULL ? fopen(MULTIPATH_WWIDS, "re") : NULL;
	char digits[PATH_MAX];
	char line[PATH_MAX];
	bool found = false;

	if (file == NULL) {
		return false;
	}
	snprintf(digits, sizeof(digits), "%.*s/", (int)strcspn(dot + 1, "#"), dot + 1);
	while (!found && fgets(line, sizeof(line), file) != NULL) {
		found = line[0] == '/' && strstr(line, digits) != NULL;
	}
	fclose(file);
	return found;
}
