/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The volatile write caches of the disks. vxsim plays those of the private regions. */
#ifndef VX_TESTS_LIFESIM_WRITE_CACHE_H
#define VX_TESTS_LIFESIM_WRITE_CACHE_H

#include "tests/lifesim/san.h"

/* Call this before the write changes the disk. */
void write_cache_on_write(const struct san_disk *disk, const struct san_io *io);
void write_cache_flush(const struct san_disk *disk);
/* Half of the blocks that are not durable get the content of their last flush again. */
void write_cache_lose(struct san_disk *disk);

#endif
