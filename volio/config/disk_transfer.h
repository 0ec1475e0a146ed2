/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * One transfer to a disk, whether the kernel of this node or the vxiod of another one has the disk.
 *
 * The caller passes the descriptor to use: that of the disk, or -1 to make the transfer fail.
 */
#ifndef VX_VOLIO_CONFIG_DISK_TRANSFER_H
#define VX_VOLIO_CONFIG_DISK_TRANSFER_H

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>

#include "volio/config/iodisk.h"
#include "volio/os/ring.h"

enum transfer_kind { TRANSFER_READ, TRANSFER_WRITE, TRANSFER_FLUSH, TRANSFER_ZERO, TRANSFER_PUNCH };

struct disk_transfer {
	enum transfer_kind kind;
	void *data;
	uint64_t offset, length; /* bytes */
	bool is_durable;	 /* of a write */
};

/* The way to a disk of another node. Each result is what the kernel would return. */
struct iodisk_remote {
	/* I/O thread. The transfer may be short. */
	void (*submit)(struct iodisk_remote *remote, struct ring *ring, struct ring_op *op,
		       const struct disk_transfer *transfer);
	/* Worker thread. It waits for the whole transfer. */
	ssize_t (*run)(struct iodisk_remote *remote, const struct disk_transfer *transfer);
	_Atomic uint64_t left_ms; /* when its host last left the cluster; 0: never */
	_Atomic bool is_cut_off;  /* V200: its host is a member, and no link leads there */
};

/*
 * V191: no flag makes a hole durable, and an array may restart before the flush that follows. So a
 * hole is made, flushed, and made again. One restart cannot undo both.
 */
enum hole_stage : uint8_t { HOLE_FIRST, HOLE_FLUSH, HOLE_AGAIN };

/* A stage has ended with that result. Returns true if another one follows. */
static inline bool hole_advance(enum hole_stage *stage, const struct iodisk *disk, bool is_in_array,
				int result)
{
	const bool goes_on = result == 0 && *stage != HOLE_AGAIN && disk->remote == NULL &&
			     !disk->writes_through && (is_in_array || disk->is_in_array);

	*stage = goes_on ? *stage + 1 : HOLE_FIRST;
	return goes_on;
}

/* I/O thread: starts the transfer. */
static inline void disk_submit(struct ring *ring, struct ring_op *op, const struct iodisk *disk,
			       int fd, struct disk_transfer transfer)
{
	op->blocks = disk->blocks;
	if (fd == IODISK_REMOTE_FD) {
		disk->remote->submit(disk->remote, ring, op, &transfer);
	} else if (transfer.kind == TRANSFER_READ) {
		ring_read(ring, op, fd, transfer.data, (uint32_t)transfer.length, transfer.offset);
	} else if (transfer.kind == TRANSFER_WRITE) {
		ring_write(ring, op, fd, transfer.data, (uint32_t)transfer.length, transfer.offset,
			   transfer.is_durable || disk->is_in_array);
	} else if (transfer.kind == TRANSFER_FLUSH) {
		ring_flush(ring, op, fd);
	} else {
		const int mode = transfer.kind == TRANSFER_ZERO ? FALLOC_FL_ZERO_RANGE
								: FALLOC_FL_PUNCH_HOLE;

		ring_fallocate(ring, op, fd, FALLOC_FL_KEEP_SIZE | mode, transfer.offset,
			       transfer.length);
	}
}

[[nodiscard]] static inline ssize_t disk_run_remote(const struct iodisk *disk,
						    struct disk_transfer transfer)
{
	const ssize_t result = disk->remote->run(disk->remote, &transfer);

	if (result < 0) {
		errno = (int)-result;
		return -1;
	}
	return result;
}

/* Worker thread: the next three are pread(), pwrite() and fdatasync(). */
[[nodiscard]] static inline ssize_t disk_pread(const struct iodisk *disk, int fd, void *data,
					       size_t length, uint64_t offset)
{
	const struct disk_transfer transfer = { TRANSFER_READ, data, offset, length, false };

	return fd == IODISK_REMOTE_FD ? disk_run_remote(disk, transfer)
				      : pread(fd, data, length, (off_t)offset);
}

/* A remote write is durable, because its host may restart before the flush that follows (V191). */
[[nodiscard]] static inline ssize_t disk_pwrite(const struct iodisk *disk, int fd, void *data,
						size_t length, uint64_t offset)
{
	const struct disk_transfer transfer = { TRANSFER_WRITE, data, offset, length, true };

	return fd == IODISK_REMOTE_FD ? disk_run_remote(disk, transfer)
				      : pwrite(fd, data, length, (off_t)offset);
}

[[nodiscard]] static inline int disk_fdatasync(const struct iodisk *disk, int fd)
{
	const struct disk_transfer transfer = { .kind = TRANSFER_FLUSH };

	return fd == IODISK_REMOTE_FD ? (int)disk_run_remote(disk, transfer) : fdatasync(fd);
}

#endif
