// SPDX-License-Identifier: GPL-2.0-or-later
/* Allocates the blocks of a thin disk that the next changes of its group will need. */
#include "vxconfigd/store/copy_reserve.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define CHUNK_BLOCKS 64
#define FILLER 0xa5 /* Arrays do not store zeroes. */

static bool block_is_zero(const uint8_t *block)
{
	return block[0] == 0 && memcmp(block, block + 1, VX_BLOCK - 1) == 0;
}

/* Returns true if all blocks hold data, and else gives the others the filler in memory. */
static bool chunk_fill(uint8_t *chunk, uint32_t blocks)
{
	bool was_full = true;

	for (uint8_t *block = chunk; block < chunk + (size_t)blocks * VX_BLOCK; block += VX_BLOCK) {
		if (block_is_zero(block)) {
			memset(block, FILLER, VX_BLOCK);
			was_full = false;
		}
	}
	return was_full;
}

/* A range is filled upwards, so one read of its last block usually shows that nothing is to do. */
static bool range_reserve(struct disk_io *io, const struct copy_write *range, uint8_t *chunk,
			  bool (*may_write)(void *ctx), void *ctx)
{
	const uint32_t end = range->block + range->blocks;

	if (range->blocks == 0 ||
	    (disk_io_read(io, end - 1, 1, chunk) == 0 && !block_is_zero(chunk))) {
		return true;
	}
	for (uint32_t block = range->block; block < end; block += CHUNK_BLOCKS) {
		uint32_t blocks = MIN(CHUNK_BLOCKS, end - block);

		if (disk_io_read(io, block, blocks, chunk) != 0 ||
		    (!chunk_fill(chunk, blocks) &&
		     (!may_write(ctx) || disk_io_write(io, block, blocks, chunk) != 0))) {
			return false;
		}
	}
	return true;
}

void copy_reserve(struct disk_io *io, const struct copy_steps *steps, bool (*may_write)(void *ctx),
		  void *ctx)
{
	uint8_t *chunk = aligned_alloc(VX_BLOCK, (size_t)CHUNK_BLOCKS * VX_BLOCK);

	for (size_t i = 0; chunk != NULL && i < VX_COUNT_OF(steps->reserve); i++) {
		if (!range_reserve(io, &steps->reserve[i], chunk, may_write, ctx)) {
			break;
		}
	}
	free(chunk);
}
