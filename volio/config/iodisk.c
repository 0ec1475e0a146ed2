// SPDX-License-Identifier: GPL-2.0-or-later
/* A disk as vxiod uses it. */
#include "volio/config/iodisk.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <linux/stat.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/statfs.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/file_sum.h"
#include "base/limits.h"
#include "base/log.h"
#include "base/paths.h"
#include "base/device/sysfs.h"
#include "base/proto.h"
#include "volio/os/io_lock.h"
#include "volio/os/mounts.h"

static int iodisk_probe_device(struct iodisk *disk, dev_t device)
{
	unsigned int block = 0;
	char dir[PATH_MAX];

	if (ioctl(disk->fd, BLKGETSIZE64, &disk->size) != 0 ||
	    ioctl(disk->fd, BLKSSZGET, &block) != 0) {
		return -errno;
	}
	disk->block = block;
	(void)ioctl(disk->fd, BLKPBSZGET, &disk->physical_block);
	disk->is_in_array = true;
	if (sysfs_block_dir(device, dir) == 0) {
		disk->discard = sysfs_punches_holes(dir) ? IODISK_DISCARD_UNTESTED : IODISK_DISCARD_NEVER;
		disk->writes_through = !sysfs_has_write_cache(dir);
		disk->blocks = sysfs_lies_on_md(dir);
		disk->is_in_array = sysfs_lies_in_array(dir);
	}
	return 0;
}

static int iodisk_probe_file(struct iodisk *disk, const struct stat *status)
{
	struct statx extended;
	struct statfs system;

	disk->size = (uint64_t)status->st_size;
	disk->block = VX_SECTOR;
	disk->blocks = fstatfs(disk->fd, &system) == 0 && system.f_type == MOUNTS_FUSE_TYPE;
	if (statx(disk->fd, "", AT_EMPTY_PATH, STATX_DIOALIGN, &extended) == 0 &&
	    (extended.stx_mask & STATX_DIOALIGN) != 0 &&
	    extended.stx_dio_offset_align > VX_SECTOR) {
		disk->block = extended.stx_dio_offset_align;
	}
	return 0;
}

/* Nothing about it is known, so it forbids nothing: not the length of a subdisk, not its alignment. */
static void iodisk_set_absent(struct iodisk *disk)
{
	disk->fd = -1;
	disk->size = UINT64_MAX;
	disk->block = VX_SECTOR;
}

int iodisk_open(const char *diskid, const char *path, struct iodisk **out_disk, char *out_reason)
{
	struct iodisk *disk = record_alloc(1, sizeof(*disk));
	struct stat status;
	int rc;

	snprintf(disk->diskid, sizeof(disk->diskid), "%s", diskid);
	if (path == NULL) {
		iodisk_set_absent(disk);
		*out_disk = disk;
		return 0;
	}
	snprintf(disk->path, sizeof(disk->path), "%s", path);
	disk->fd = open(path, O_RDWR | O_DIRECT | O_CLOEXEC);
	rc = disk->fd < 0 || fstat(disk->fd, &status) != 0 ? -errno : 0;
	if (rc == 0 && S_ISBLK(status.st_mode)) {
		rc = iodisk_probe_device(disk, status.st_rdev);
	} else if (rc == 0 && S_ISREG(status.st_mode)) {
		rc = iodisk_probe_file(disk, &status);
	} else if (rc == 0) {
		rc = -ENOTBLK;
	}
	if (rc == 0 && (disk->block > VX_BLOCK || (disk->block & (disk->block - 1)) != 0)) {
		rc = -EINVAL;
	}
	if (rc != 0) {
		snprintf(out_reason, VX_REASON_MAX, "disk %s (%s): %s", diskid, path,
			 vx_strerror(rc));
		iodisk_close(disk);
		return rc;
	}
	disk->lock_error = io_lock_take(disk->fd);
	if (udid_of_fd(disk->fd, disk->udid) != 0) {
		disk->udid[0] = '\0';
	}
	*out_disk = disk;
	return 0;
}

uint64_t iodisk_measure(const struct iodisk *disk)
{
	struct stat status;
	uint64_t bytes = 0;

	if (fstat(disk->fd, &status) == 0 && S_ISREG(status.st_mode)) {
		return (uint64_t)status.st_size;
	}
	return ioctl(disk->fd, BLKGETSIZE64, &bytes) == 0 ? bytes : 0;
}

void iodisk_close(struct iodisk *disk)
{
	if (disk->fd >= 0 && disk->remote == NULL) {
		close(disk->fd);
	}
	free(disk);
}

void settle_list_path(char *out, size_t size)
{
	snprintf(out, size, "%s/vxiod.disks", path_run_dir());
}

/* Written anew for each change, and before the first I/O to a disk: a crash leaves no disk unnamed.
 */
static int iodisk_list_write(const struct iodisk_set *set)
{
	char path[PATH_MAX], fresh[PATH_MAX + 8];
	const struct iodisk *disk;

	settle_list_path(path, sizeof(path));
	snprintf(fresh, sizeof(fresh), "%s.new", path);

	char *text = NULL;
	size_t length = 0;
	FILE *file = open_memstream(&text, &length);

	if (file == NULL) {
		return -errno;
	}
	LIST_FOREACH(disk, &set->list, link)
	{
		if (disk->fd >= 0 && disk->remote == NULL) {
			fprintf(file, "%s%s\n", disk->lock_error == 0 ? SETTLE_LOCKED : "", disk->path);
		}
	}
	file = fclose(file) == 0 ? fopen(fresh, "we") : NULL;

	/* The resource agent tests whether the file is empty. */
	bool is_written = file != NULL && (length == 0 || file_sum_write(file, text, length));

	free(text);
	if (file == NULL || fclose(file) != 0 || !is_written || rename(fresh, path) != 0) {
		int rc = -errno;

		(void)unlink(fresh);
		return rc;
	}
	return 0;
}

int iodisk_add(struct iodisk_set *set, struct iodisk *disk)
{
	LIST_INSERT_HEAD(&set->list, disk, link);

	int rc = iodisk_list_write(set);

	if (rc != 0 && disk->lock_error != 0) {
		log_err("%s is not used: vxiod can neither lock it (%s) nor record it in %s (%s)",
			disk->path, vx_strerror(disk->lock_error), path_run_dir(), vx_strerror(rc));
		LIST_REMOVE(disk, link);
		return rc;
	}
	if (rc != 0) {
		log_warning("cannot record the open disks in %s: %s; I/O is not affected",
			    path_run_dir(), vx_strerror(rc));
	} else if (disk->lock_error != 0) {
		log_warning("cannot lock %s: %s; if vxiod is killed, this node may have to be fenced",
			    disk->path, vx_strerror(disk->lock_error));
	}
	return 0;
}

void iodisk_get(struct iodisk *disk)
{
	disk->users++;
}

void iodisk_put(struct iodisk_set *set, struct iodisk *disk)
{
	if (--disk->users == 0) {
		LIST_REMOVE(disk, link);
		iodisk_close(disk);
		(void)iodisk_list_write(set);
	}
}
