// SPDX-License-Identifier: GPL-2.0-or-later
/* Blocking reads and writes of a disk. */
#include "vxconfigd/disk/disk_io.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <linux/stat.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/device/sysfs.h"
#include "base/errors.h"
#include "base/format/remote_path.h"
#include "base/mutant.h"
#include "base/worker.h"
#include "vxconfigd/disk/disk_remote.h"
#include "vxconfigd/format/disk_label.h"

#define IO_AGAIN_MAX 100
#define IO_AGAIN_US 10000

static uint32_t io_file_sector_bytes(int fd)
{
	struct statx status;

	if (statx(fd, "", AT_EMPTY_PATH, STATX_DIOALIGN, &status) == 0 &&
	    (status.stx_mask & STATX_DIOALIGN) != 0 && status.stx_dio_offset_align > VX_SECTOR) {
		return status.stx_dio_offset_align;
	}
	return VX_SECTOR;
}

static int io_identify(struct disk_io *io, const char *udid, char *out_reason)
{
	int rc = io->remote != NULL ? 0 : udid_of_fd(io->fd, io->udid);

	if (rc != 0) {
		return vx_fail(out_reason, rc, "cannot be identified: %s", vx_strerror(rc));
	}
	if (udid[0] != '\0' && strcmp(udid, io->udid) != 0) {
		return vx_fail(out_reason, -ENXIO, "is another device now (%s, was %s)", io->udid, udid);
	}
	return 0;
}

/* Size and kind of what was opened. */
static int io_examine(struct disk_io *io, enum disk_io_mode mode, char *out_reason)
{
	struct stat stat;
	uint64_t bytes;
	int sector, read_only = 0;
	char dir[PATH_MAX];

	if (fstat(io->fd, &stat) != 0) {
		return vx_fail(out_reason, -errno, "%s", vx_strerror(-errno));
	}
	if (S_ISREG(stat.st_mode)) {
		io->len = (uint64_t)stat.st_size / VX_SECTOR;
		io->sector_bytes = io_file_sector_bytes(io->fd);
		return 0;
	}
	if (!S_ISBLK(stat.st_mode)) {
		return vx_fail(out_reason, -EINVAL, "is neither a block device nor a file");
	}
	if (ioctl(io->fd, BLKGETSIZE64, &bytes) != 0 || ioctl(io->fd, BLKSSZGET, &sector) != 0 ||
	    ioctl(io->fd, BLKROGET, &read_only) != 0) {
		return vx_fail(out_reason, -errno, "cannot tell its size: %s", vx_strerror(-errno));
	}
	if (sector > VX_BLOCK) {
		return vx_fail(out_reason, -EINVAL, "has sectors of %d bytes, at most %d work", sector,
			       VX_BLOCK);
	}
	if (read_only != 0 && mode != DISK_IO_READ) {
		return vx_fail(out_reason, -EROFS, "is read-only");
	}
	io->len = bytes / VX_SECTOR;
	io->sector_bytes = (uint32_t)sector;
	io->lacks_holes = sysfs_block_dir(stat.st_rdev, dir) == 0 && !sysfs_punches_holes(dir);
	return 0;
}

static int io_flags(const char *path, enum disk_io_mode mode)
{
	struct stat st;

	if (mode == DISK_IO_READ) {
		return O_RDONLY | O_CLOEXEC | O_NONBLOCK;
	}
	if (mode == DISK_IO_EXCLUSIVE && stat(path, &st) == 0 && S_ISBLK(st.st_mode)) {
		return O_RDWR | O_CLOEXEC | O_NONBLOCK | O_EXCL;
	}
	return O_RDWR | O_CLOEXEC | O_NONBLOCK; /* O_NONBLOCK: a FIFO must not hold us */
}

static int io_open_local(struct disk_io *io, const char *path, enum disk_io_mode mode, char *out_reason)
{
	int flags = io_flags(path, mode);

	io->fd = open(path, flags | O_DIRECT);
	if (io->fd < 0 && errno == EINVAL) {
		io->fd = open(path, flags | O_DSYNC);
	}
	if (io->fd < 0) {
		int rc = -errno;

		return vx_fail(out_reason, rc, "cannot be opened: %s%s", vx_strerror(rc),
			       rc == -EBUSY ? " (mounted, or used by another subsystem)" : "");
	}
	return io_examine(io, mode, out_reason);
}

static int io_open_remote(struct disk_io *io, const char *path, enum disk_io_mode mode, char *out_reason)
{
	io->fd = -1;
	if (mode == DISK_IO_EXCLUSIVE) {
		struct remote_path remote = { .node = "" };

		(void)remote_path_parse(path, &remote);
		return vx_fail(out_reason, -EBUSY, "is exported by node %s, so type the command there and not here",
			       remote.node);
	}

	int rc = disk_remote_open(path, io);

	return rc == 0 ? 0 : vx_fail(out_reason, rc, "cannot be reached through vxiod: %s", vx_strerror(rc));
}

int disk_io_open(const char *path, const char *udid, enum disk_io_mode mode, struct disk_io **out_io,
		 char *out_reason)
{
	struct disk_io *io = calloc(1, sizeof(*io));
	int rc;

	if (io == NULL) {
		return vx_fail(out_reason, -ENOMEM, "%s", vx_strerror(-ENOMEM));
	}
	io->writable = mode != DISK_IO_READ;
	rc = path_is_remote(path) ? io_open_remote(io, path, mode, out_reason) : io_open_local(io, path, mode, out_reason);
	rc = rc != 0 ? rc : io_identify(io, udid, out_reason);
	if (rc != 0) {
		disk_io_close(io);
		return rc;
	}
	*out_io = io;
	return 0;
}

void disk_io_close(struct disk_io *io)
{
	if (io != NULL && io->remote != NULL) {
		disk_remote_close(io);
	} else if (io != NULL && io->fd >= 0) {
		close(io->fd);
	}
	free(io);
}

/* Returns true if the call that has just failed is to be repeated. SCSI drivers may answer EAGAIN under load. */
static bool io_retries(unsigned int *tries)
{
	if (errno == EAGAIN && ++*tries <= IO_AGAIN_MAX) {
		usleep(IO_AGAIN_US);
		return true;
	}
	return errno == EINTR;
}

static int io_transfer(struct disk_io *io, uint64_t offset, size_t length, uint8_t *data, bool writes)
{
	unsigned int tries = 0;

	if (io->remote != NULL) {
		return writes ? disk_remote_write(io, offset, length, data) : disk_remote_read(io, offset, length, data);
	}
	for (size_t done = 0; done < length;) {
		ssize_t rc = writes ? pwrite(io->fd, data + done, length - done, (off_t)(offset + done)) :
				      pread(io->fd, data + done, length - done, (off_t)(offset + done));

		if (rc < 0 && io_retries(&tries)) {
			continue;
		}
		if (rc <= 0) {
			return rc == 0 ? -EIO : -errno;
		}
		done += (size_t)rc;
		worker_note_progress();
	}
	return 0;
}

static int io_read(struct disk_io *io, uint64_t block, size_t blocks, uint8_t *out)
{
	return io_transfer(io, block * VX_BLOCK, blocks * VX_BLOCK, out, false);
}

/* D3: an unreadable block of the label counts as damaged, if the other one is valid. */
static bool io_read_around_label(struct disk_io *io, size_t blocks, uint8_t *out)
{
	struct disk_label label;
	uint64_t sequence = 0;
	char reason[VX_REASON_MAX];

	if (blocks > LABEL_BLOCKS && io_read(io, LABEL_BLOCKS, blocks - LABEL_BLOCKS, out + (size_t)LABEL_BLOCKS * VX_BLOCK) != 0) {
		return false;
	}

	const bool has_first = io_read(io, 0, 1, out) == 0, has_second = io_read(io, 1, 1, out + VX_BLOCK) == 0;

	if (has_first == has_second) {
		return has_first;
	}
	memset(has_first ? out + VX_BLOCK : out, 0, VX_BLOCK);
	return disk_label_decode(has_first ? out : out + VX_BLOCK, &label, &sequence, reason) == 0;
}

int disk_io_read(struct disk_io *io, uint64_t block, size_t blocks, uint8_t *out)
{
	const int error = io_read(io, block, blocks, out);
	const bool may_be_sector = (error == -EIO || error == -ENODATA) && !LIFE_MUTANT(D3_UNREADABLE);

	return may_be_sector && block == 0 && blocks >= LABEL_BLOCKS && io_read_around_label(io, blocks, out) ? 0 : error;
}

int disk_io_write(struct disk_io *io, uint64_t block, size_t blocks, const uint8_t *data)
{
	return io_transfer(io, block * VX_BLOCK, blocks * VX_BLOCK, (uint8_t *)data, true);
}

int disk_io_punch(struct disk_io *io, uint64_t block, size_t blocks)
{
	if (io->remote != NULL) {
		return disk_remote_punch(io, block * VX_BLOCK, blocks * VX_BLOCK);
	}
	if (fallocate(io->fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, (off_t)(block * VX_BLOCK),
		      (off_t)(blocks * VX_BLOCK)) != 0) {
		return -errno;
	}
	worker_note_progress();
	return 0;
}

int disk_io_flush(struct disk_io *io)
{
	if (io->remote != NULL) {
		return disk_remote_flush(io);
	}
	if (fdatasync(io->fd) != 0) {
		return -errno;
	}
	worker_note_progress();
	return 0;
}

int disk_io_read_lease(struct disk_io *io, uint32_t block, const char *diskid, const char *dgid,
		       struct lease_pair *out_pair)
{
	_Alignas(VX_BLOCK) uint8_t blocks[LEASE_BLOCKS * VX_BLOCK];
	int error = disk_io_read(io, block, LEASE_BLOCKS, blocks);

	if (error == 0) {
		lease_decode(blocks, diskid, dgid, out_pair);
	}
	return error;
}
