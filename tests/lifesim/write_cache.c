// SPDX-License-Identifier: GPL-2.0-or-later
/* The volatile write caches of the disks. */
#include "tests/lifesim/write_cache.h"

#include <stdlib.h>
#include <string.h>

#include "tests/lifesim/player.h"
#include "tests/lifesim/wrap.h"
#include "volio/config/volconf.h"

#define DISK_BLOCKS (DISK_BYTES / VX_BLOCK)

/* What the medium holds of a block whose last write is only in the cache. */
struct durable_block {
	LIST_ENTRY(durable_block) link;
	size_t index;
	bool is_zero;
	uint8_t bytes[];
};

static struct write_cache {
	LIST_HEAD(, durable_block) blocks;
	struct durable_block *at[DISK_BLOCKS];
} caches[DISKS_MAX];

/* V191: with the feature "write-back", writes stay in the caches of shared disks too. */
WRAP(int, volconf_make, const struct volconf_index *index, const Vx__Vol *vol,
     volconf_disk_fn *find, void *ctx, struct volconf **out_conf, char *out_reason)
{
	const int error = __real_volconf_make(index, vol, find, ctx, out_conf, out_reason);

	if (error == 0 && player_has(WITH_WRITE_BACK)) {
		(*out_conf)->has_array_disk = false;
	}
	return error;
}

static void block_keep(const struct san_disk *disk, size_t index)
{
	struct write_cache *cache = &caches[disk - san.disk];
	const size_t size = disk->is_used[index] ? VX_BLOCK : 0;
	struct durable_block *block = cache->at[index] = world_alloc(sizeof(*block) + size);

	block->index = index;
	block->is_zero = size == 0;
	memcpy(block->bytes, disk->bytes + index * VX_BLOCK, size);
	LIST_INSERT_HEAD(&cache->blocks, block, link);
}

void write_cache_on_write(const struct san_disk *disk, const struct san_io *io)
{
	struct durable_block **at = caches[disk - san.disk].at;

	for (size_t index = io->offset / VX_BLOCK;
	     io->offset >= DISK_PUBLIC_OFFSET && index * VX_BLOCK < io->offset + io->length;
	     index++) {
		if (io->is_durable && at[index] != NULL) {
			LIST_REMOVE(at[index], link);
			free(at[index]);
			at[index] = NULL;
		} else if (!io->is_durable && at[index] == NULL) {
			block_keep(disk, index);
		}
	}
}

void write_cache_flush(const struct san_disk *disk)
{
	struct write_cache *cache = &caches[disk - san.disk];

	for (struct durable_block *block = LIST_FIRST(&cache->blocks), *next = NULL; block != NULL;
	     block = next) {
		next = LIST_NEXT(block, link);
		cache->at[block->index] = NULL;
		free(block);
	}
	LIST_INIT(&cache->blocks);
}

void write_cache_lose(struct san_disk *disk)
{
	for (const struct durable_block *block = LIST_FIRST(&caches[disk - san.disk].blocks);
	     block != NULL; block = LIST_NEXT(block, link)) {
		uint8_t *bytes = disk->bytes + block->index * VX_BLOCK;

		if (random_chance(FOR_DELAYS, 50)) {
			memcpy(memset(bytes, 0, VX_BLOCK), block->bytes,
			       block->is_zero ? 0 : VX_BLOCK);
		}
	}
	write_cache_flush(disk);
}
