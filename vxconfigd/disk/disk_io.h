/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Blocking reads and writes of a disk in blocks of VX_BLOCK, past the page cache: for worker threads.
 *
 * A disk is a block device or a file. Where O_DIRECT is refused (tmpfs) O_DSYNC alone is used.
 * Buffers are aligned to VX_BLOCK. Reasons are short: the caller names the disk.
 */
#ifndef VX_VXCONFIGD_DISK_IO_H
#define VX_VXCONFIGD_DISK_IO_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/format/disk_lease.h"
#include "base/limits.h"
#include "base/device/udid.h"

struct disk_io {
	int fd;			   /* -1 for a disk of another node, */
	struct nbd_handle *remote; /* ... which has this instead */
	bool writable;
	uint64_t len; /* sectors */
	uint32_t sector_bytes; /* the logical sector size, as vxiod finds it */
	bool lacks_holes; /* The kernel says that the device can punch none. */
	char udid[UDID_SIZE];
};

enum disk_io_mode {
	DISK_IO_READ,
	DISK_IO_WRITE,
	DISK_IO_EXCLUSIVE, /* write; a block device that the kernel uses (mounted, swap, dm) is refused */
};

/*
 * 0 or -errno (-EINVAL: not a disk) with a text in out_reason (VX_REASON_MAX). Unless udid is "", a device with
 * another UDID is refused with -ENXIO (D26).
 */
int disk_io_open(const char *path, const char *udid, enum disk_io_mode mode, struct disk_io **out_io, char *out_reason);
void disk_io_close(struct disk_io *io); /* NULL is allowed */
/* 0 or -errno; the end of the disk is -EIO. If only one block of the label can be read, the other reads as zeroes (D3). */
int disk_io_read(struct disk_io *io, uint64_t block, size_t blocks, uint8_t *out);
int disk_io_write(struct disk_io *io, uint64_t block, size_t blocks, const uint8_t *data);
int disk_io_punch(struct disk_io *io, uint64_t block, size_t blocks);
int disk_io_flush(struct disk_io *io);
/* Reads the lease blocks (D41), the first of which is that block. */
int disk_io_read_lease(struct disk_io *io, uint32_t block, const char *diskid, const char *dgid,
		       struct lease_pair *out_pair);

/* The function of a struct copy_reader whose ctx is a struct disk_io. */
static inline int disk_io_read_blocks(void *io, uint32_t block, uint32_t blocks, uint8_t *out)
{
	return disk_io_read(io, block, blocks, out);
}

static inline int disk_io_write_flushed(struct disk_io *io, uint64_t block, size_t blocks, const uint8_t *data)
{
	return disk_io_write(io, block, blocks, data) ?: disk_io_flush(io);
}

#endif
