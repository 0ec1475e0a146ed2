// SPDX-License-Identifier: GPL-2.0-or-later
/* The unique disk identifier of a device. */
#include "base/device/udid.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/loop.h>
#include <linux/major.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/xattr.h>

#include "base/crc32c.h"
#include "base/device/sysfs.h"

#define WWID_SCHEME "wwid:"
#define VALUE_SIZE 512		 /* of one attribute in sysfs */
#define TEXT_SIZE (2 * PATH_MAX) /* of a UDID before it is cut */

static bool describe_dir(void *text, const char *dir);

static bool describe_attribute(const char *dir, const char *name, const char *scheme, char *text)
{
	char value[PATH_MAX];

	if (!sysfs_read(dir, name, value, sizeof(value))) {
		return false;
	}
	snprintf(text, TEXT_SIZE, "%s%s", scheme, value);
	return true;
}

static void append_partition(char *text, const char *number)
{
	size_t length = strlen(text);

	snprintf(text + length, TEXT_SIZE - length, "#%.*s", (int)strspn(number, "0123456789"),
		 number);
}

/* SCSI has the attribute in its device, NVMe in the block device itself. */
static bool describe_wwid(void *text, const char *dir)
{
	return describe_attribute(dir, "device/wwid", WWID_SCHEME, text) ||
	       describe_attribute(dir, "wwid", WWID_SCHEME, text);
}

static bool describe_path(void *text, const char *dir)
{
	return describe_wwid(text, dir) || describe_attribute(dir, "serial", "serial:", text);
}

/*
 * A map takes the UDID of a path, so that both compare equal. Without a path it has the UUID of
 * the map, but then no label can be read through it either. kpartx names a partition of a map
 * "partN-" and the map's UUID.
 */
static bool describe_mapper(const char *dir, char *text)
{
	char uuid[VALUE_SIZE];

	if (!sysfs_read(dir, "dm/uuid", uuid, sizeof(uuid))) {
		return false;
	}
	if (sysfs_is_multipath(dir) && sysfs_any(dir, "slaves", describe_path, text)) {
		return true;
	}
	if (strncmp(uuid, "part", 4) == 0 && sysfs_any(dir, "slaves", describe_dir, text)) {
		append_partition(text, uuid + 4);
		return true;
	}
	snprintf(text, TEXT_SIZE, "uuid:%s", uuid);
	return true;
}

static bool describe_loop(const char *dir, char *text)
{
	char offset[32];

	if (!describe_attribute(dir, "loop/backing_file", "loop:", text)) {
		return false;
	}
	if (sysfs_read(dir, "loop/offset", offset, sizeof(offset)) && strcmp(offset, "0") != 0) {
		size_t length = strlen(text);

		snprintf(text + length, TEXT_SIZE - length, "+%s", offset);
	}
	return true;
}

/*
 * The kernel numbers SCSI hosts, ATA ports, virtio devices and disks in the order in which it finds
 * them. The place of a disk is what remains without these numbers: the controller, and the
 * channel, target and LUN on it.
 */
static void describe_bus(const char *dir, char *text)
{
	char link[PATH_MAX + 8];
	char place[PATH_MAX];
	char *rest = NULL;
	size_t length = (size_t)snprintf(text, TEXT_SIZE, "bus:");

	snprintf(link, sizeof(link), "%s/device", dir);
	if (realpath(link, place) == NULL) {
		snprintf(place, sizeof(place), "%s", dir);
	}

	char *below = strstr(place, "/devices/");
	bool scsi = false;

	for (char *part = strtok_r(below != NULL ? below + strlen("/devices") : place, "/", &rest);
	     part != NULL; part = strtok_r(NULL, "/", &rest)) {
		scsi |= strncmp(part, "host", 4) == 0;
		if (strncmp(part, "virtio", 6) == 0 || (scsi && !isdigit((unsigned char)*part))) {
			continue;
		}
		part += scsi ? strspn(part, "0123456789") : 0;
		length += (size_t)snprintf(text + length, TEXT_SIZE - length, "/%s", part);
	}
}

/* NOLINTNEXTLINE(misc-no-recursion): the depth is that of the kernel's stack of devices. */
static bool describe_dir(void *text, const char *dir)
{
	char parent[PATH_MAX];
	char number[16];

	if (sysfs_parent(dir, parent) && sysfs_read(dir, "partition", number, sizeof(number))) {
		describe_dir(text, parent);
		append_partition(text, number);
	} else if (!describe_wwid(text, dir) && !describe_mapper(dir, text) &&
		   !describe_attribute(dir, "md/uuid", "uuid:", text) &&
		   !describe_attribute(dir, "serial", "serial:", text) &&
		   !describe_loop(dir, text)) {
		describe_bus(dir, text);
	}
	return true;
}

static bool describe_loop_reference(int fd, char *text)
{
	struct loop_info64 info;

	if (ioctl(fd, LOOP_GET_STATUS64, &info) != 0) {
		return false;
	}
	snprintf(text, TEXT_SIZE, "%.*s", LO_NAME_SIZE, (const char *)info.lo_file_name);
	return udid_is_global(text);
}

static void describe_file(int fd, const struct statx *status, char *text)
{
	char value[VALUE_SIZE];
	ssize_t length = fgetxattr(fd, UDID_XATTR, value, sizeof(value));

	if (length > 0) {
		snprintf(text, TEXT_SIZE, WWID_SCHEME "%.*s", (int)length, value);
	} else if ((status->stx_mask & STATX_BTIME) != 0) {
		snprintf(text, TEXT_SIZE, "file:%llu@%lld.%09u",
			 (unsigned long long)status->stx_ino, (long long)status->stx_btime.tv_sec,
			 status->stx_btime.tv_nsec);
	} else {
		snprintf(text, TEXT_SIZE, "file:%llu", (unsigned long long)status->stx_ino);
	}
}

/* A T10 vendor id has runs of blanks, which a table on a terminal could not show as one word. */
static void udid_finish(char *text, char *out_udid)
{
	size_t length = 0;

	for (const char *at = text; *at != '\0'; at++) {
		if (*at > ' ' && *at <= '~') {
			text[length++] = *at;
		} else if (length > 0 && text[length - 1] != '_') {
			text[length++] = '_';
		}
	}
	if (length < UDID_SIZE) {
		snprintf(out_udid, UDID_SIZE, "%.*s", (int)length, text);
	} else {
		snprintf(out_udid, UDID_SIZE, "%.*s~%08x", UDID_SIZE - 10, text,
			 crc32c(0, text, length));
	}
}

void udid_of_sysfs(const char *dir, char *out_udid)
{
	char text[TEXT_SIZE];

	describe_dir(text, dir);
	udid_finish(text, out_udid);
}

int udid_of_fd(int fd, char *out_udid)
{
	char text[TEXT_SIZE];
	struct statx status;

	if (statx(fd, "", AT_EMPTY_PATH, STATX_TYPE | STATX_INO | STATX_BTIME, &status) != 0) {
		return -errno;
	}
	if (!S_ISBLK(status.stx_mode)) {
		describe_file(fd, &status, text);
	} else if (status.stx_rdev_major != LOOP_MAJOR || !describe_loop_reference(fd, text)) {
		char dir[PATH_MAX];
		int rc =
			sysfs_block_dir(makedev(status.stx_rdev_major, status.stx_rdev_minor), dir);

		if (rc == 0) {
			udid_of_sysfs(dir, out_udid);
		}
		return rc;
	}
	udid_finish(text, out_udid);
	return 0;
}

bool udid_is_global(const char *udid)
{
	return strncmp(udid, WWID_SCHEME, strlen(WWID_SCHEME)) == 0;
}
