/* SPDX-License-Identifier: GPL-2.0-or-later */
/* D59: allocates the blocks of a thin disk that the next changes of its group will need. */
#ifndef VX_VXCONFIGD_STORE_COPY_RESERVE_H
#define VX_VXCONFIGD_STORE_COPY_RESERVE_H

#include "vxconfigd/disk/disk_io.h"
#include "vxconfigd/format/copy_image.h"

/*
 * Call this once the checkpoint of these steps is durable. It blocks, and gives up at the first
 * error, or when may_write() returns false.
 */
void copy_reserve(struct disk_io *io, const struct copy_steps *steps, bool (*may_write)(void *ctx),
		  void *ctx);

#endif
