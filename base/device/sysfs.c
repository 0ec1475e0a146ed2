// SPDX-License-Identifier: GPL-2.0-or-later
/* Block devices as sysfs describes them. */
#include "base/device/sysfs.h"

#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#define MULTIPATH_PREFIX "mpath-"

static bool sysfs_join(const char *dir, const char *name, char *out_path)
{
	return snprintf(out_path, PATH_MAX, "%s/%s", dir, name) < PATH_MAX;
}

int sysfs_block_dir(dev_t device, char *out_dir)
{
	char link[64];

	snprintf(link, sizeof(link), "/sys/dev/block/%u:%u", major(device), minor(device));
	return realpath(link, out_dir) != NULL ? 0 : -errno;
}

bool sysfs_read(const char *dir, const char *name, char *out_text, size_t size)
{
	char path[PATH_MAX];
	const int fd = sysfs_join(dir, name, path) ? open(path, O_RDONLY | O_CLOEXEC) : -1;
	const ssize_t length = fd >= 0 ? read(fd, out_text, size - 1) : 0;

	if (fd >= 0) {
		close(fd);
	}
	out_text[length > 0 ? length : 0] = '\0';
	out_text[strcspn(out_text, "\n")] = '\0';

	size_t start = strspn(out_text, " \t");
	size_t end = strlen(out_text);

	while (end > start && isspace((unsigned char)out_text[end - 1])) {
		end--;
	}
	memmove(out_text, out_text + start, end - start);
	out_text[end - start] = '\0';
	return end > start;
}

bool sysfs_any(const char *dir, const char *list, bool (*match)(void *ctx, const char *dir),
	       void *ctx)
{
	char path[PATH_MAX];
	char link[PATH_MAX];
	char other[PATH_MAX];
	DIR *entries = sysfs_join(dir, list, path) ? opendir(path) : NULL;
	const struct dirent *entry;
	bool found = false;

	if (entries == NULL) {
		return false;
	}
	while (!found && (entry = readdir(entries)) != NULL) {
		found = entry->d_name[0] != '.' && sysfs_join(path, entry->d_name, link) &&
			realpath(link, other) != NULL && match(ctx, other);
	}
	closedir(entries);
	return found;
}

bool sysfs_parent(const char *dir, char *out_dir)
{
	char number[16];
	char path[PATH_MAX];

	return sysfs_read(dir, "partition", number, sizeof(number)) &&
	       sysfs_join(dir, "..", path) && realpath(path, out_dir) != NULL;
}

bool sysfs_is_multipath(const char *dir)
{
	char uuid[sizeof(MULTIPATH_PREFIX)];

	return sysfs_read(dir, "dm/uuid", uuid, sizeof(uuid)) &&
	       strcmp(uuid, MULTIPATH_PREFIX) == 0;
}

struct mapper_search {
	char prefix[32]; /* of the wanted UUID */
	char dir[PATH_MAX];
};

static bool sysfs_mapper_matches(void *ctx, const char *dir)
{
	struct mapper_search *search = ctx;
	char uuid[sizeof(search->prefix)];

	if (!sysfs_read(dir, "dm/uuid", uuid, sizeof(uuid)) ||
	    strncmp(uuid, search->prefix, strlen(search->prefix)) != 0) {
		return false;
	}
	snprintf(search->dir, sizeof(search->dir), "%s", dir);
	return true;
}

int sysfs_multipath_node(const char *dir, char *out_node)
{
	struct mapper_search map = { .prefix = MULTIPATH_PREFIX };
	struct mapper_search part;
	char parent[PATH_MAX];
	char number[16];
	bool partition = sysfs_parent(dir, parent);

	if (!sysfs_any(partition ? parent : dir, "holders", sysfs_mapper_matches, &map)) {
		return -ENOENT;
	}
	if (partition) {
		sysfs_read(dir, "partition", number, sizeof(number));
		snprintf(part.prefix, sizeof(part.prefix), "part%s-", number);
		if (!sysfs_any(map.dir, "holders", sysfs_mapper_matches, &part)) {
			return -ENXIO;
		}
	}
	snprintf(out_node, PATH_MAX, "/dev%s", strrchr(partition ? part.dir : map.dir, '/'));
	return 0;
}

dev_t sysfs_parse_device(const char *text)
{
	char *end = NULL;
	unsigned long high = strtoul(text, &end, 10);

	if (*end != ':') {
		return 0;
	}

	unsigned long low = strtoul(end + 1, &end, 10);

	return *end == '\0' ? makedev((unsigned int)high, (unsigned int)low) : 0;
}

static bool limit_is_zero(const char *dir, const char *name)
{
	char text[32];

	return sysfs_read(dir, name, text, sizeof(text)) && strcmp(text, "0") == 0;
}

/* In these modes a SCSI disk gets WRITE SAME without the UNMAP bit, or plain writes. */
static bool scsi_zeroing_allocates(void *, const char *dir)
{
	char mode[32];

	return sysfs_read(dir, "zeroing_mode", mode, sizeof(mode)) && strstr(mode, "unmap") == NULL;
}

/* Linux has this limit from 6.17 on. Other drivers leave it at 0 although they free the space. */
static bool nvme_zeroing_allocates(const char *dir)
{
	const char *name = strrchr(dir, '/');

	return name != NULL && strncmp(name, "/nvme", strlen("/nvme")) == 0 &&
	       limit_is_zero(dir, "queue/write_zeroes_unmap_max_bytes");
}

/* The kernel punches a hole with WRITE ZEROES, which frees the space only with UNMAP. */
static bool zeroing_allocates(void *ctx, const char *dir)
{
	char parent[PATH_MAX];

	if (sysfs_parent(dir, parent)) {
		dir = parent;
	}
	return limit_is_zero(dir, "queue/write_zeroes_max_bytes") ||
	       limit_is_zero(dir, "queue/discard_max_bytes") || nvme_zeroing_allocates(dir) ||
	       sysfs_any(dir, "device/scsi_disk", scsi_zeroing_allocates, ctx) ||
	       sysfs_any(dir, "slaves", zeroing_allocates, ctx);
}

bool sysfs_punches_holes(const char *dir)
{
	return !zeroing_allocates(NULL, dir);
}

static bool is_on_md(void *ctx, const char *dir)
{
	char parent[PATH_MAX], level[16];

	if (sysfs_parent(dir, parent)) {
		dir = parent;
	}
	return sysfs_read(dir, "md/level", level, sizeof(level)) ||
	       sysfs_any(dir, "slaves", is_on_md, ctx);
}

bool sysfs_lies_on_md(const char *dir)
{
	return is_on_md(NULL, dir);
}

/* Only these paths prove that a disk has its host's power: ATA, NVMe on PCI, and loop. */
static bool may_be_outside(void *ctx, const char *dir)
{
	char parent[PATH_MAX];

	if (sysfs_parent(dir, parent)) {
		dir = parent;
	}
	if (strstr(dir, "/virtual/block/dm-") != NULL || strstr(dir, "/virtual/block/md") != NULL ||
	    strstr(dir, "/virtual/nvme-subsystem/") != NULL) {
		return sysfs_is_multipath(dir) ||
		       sysfs_any(dir, "multipath", may_be_outside, ctx) ||
		       sysfs_any(dir, "slaves", may_be_outside, ctx);
	}
	return strstr(dir, "/virtual/block/loop") == NULL && strstr(dir, "/ata") == NULL &&
	       strstr(dir, "/nvme/") == NULL;
}

bool sysfs_lies_in_array(const char *dir)
{
	return may_be_outside(NULL, dir);
}

bool sysfs_has_write_cache(const char *dir)
{
	char parent[PATH_MAX], mode[32];

	return !sysfs_read(sysfs_parent(dir, parent) ? parent : dir, "queue/write_cache", mode,
			   sizeof(mode)) ||
	       strcmp(mode, "write through") != 0;
}

bool sysfs_takes_discards(const char *dir)
{
	char parent[PATH_MAX];

	return !limit_is_zero(sysfs_parent(dir, parent) ? parent : dir, "queue/discard_max_bytes");
}

dev_t sysfs_node_device(int folder, const char *name)
{
	struct statx status;

	return statx(folder, name, AT_STATX_DONT_SYNC, STATX_TYPE, &status) == 0 &&
			       S_ISBLK(status.stx_mode)
		       ? makedev(status.stx_rdev_major, status.stx_rdev_minor)
		       : 0;
}
