/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Blocking transfers to a disk that another node exports, for worker threads. They go through this
 * node's vxiod, which knows when a write can no longer land (V189). Only this module calls libnbd.
 */
#ifndef VX_VXCONFIGD_DISK_DISK_REMOTE_H
#define VX_VXCONFIGD_DISK_DISK_REMOTE_H

#include "vxconfigd/disk/disk_io.h"

/* Each returns 0 or -errno. This one fills in remote, len, sector_bytes and udid. */
[[nodiscard]] int disk_remote_open(const char *path, struct disk_io *io);
[[nodiscard]] int disk_remote_read(const struct disk_io *io, uint64_t offset, size_t length,
				   uint8_t *out);
/* The write is durable. */
[[nodiscard]] int disk_remote_write(const struct disk_io *io, uint64_t offset, size_t length,
				    const uint8_t *data);
[[nodiscard]] int disk_remote_punch(const struct disk_io *io, uint64_t offset, size_t length);
[[nodiscard]] int disk_remote_flush(const struct disk_io *io);
void disk_remote_close(const struct disk_io *io);

#endif
