/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Where things lie in a cache and in a map volume (V132), and which links count (V130). Pure.
 *
 * Both consist of chunks of one region:
 *
 *   cache        | header | table 0 | slots 0 .. 2559 | table 1 | slots 2560 .. 5119 | ...
 *   map volume   | header | table 0 | table 1 | ...
 */
#ifndef VX_BASE_FORMAT_COW_SIZE_H
#define VX_BASE_FORMAT_COW_SIZE_H

#include <stdint.h>

#include "base/limits.h"
#include "vxha.pb-c.h"

#define COW_REGION_BYTES UINT64_C(65536)
#define COW_REGION_SECTORS (COW_REGION_BYTES / VX_SECTOR)
#define COW_SECTOR_SLOTS 20
#define COW_SECTOR_BITS 3968
#define COW_CHUNK_SLOTS (COW_SECTOR_SLOTS * COW_REGION_SECTORS)
#define COW_CHUNK_BITS (COW_SECTOR_BITS * COW_REGION_SECTORS)

#define COW_CACHE_MIN_SECTORS (3 * COW_REGION_SECTORS)
/* The numbers of the regions have 32 bits, with room for rounding. */
#define COW_VOLUME_MAX_SECTORS ((UINT64_C(1) << 31) * COW_REGION_SECTORS)

static inline uint32_t cow_regions(uint64_t bytes)
{
	return (uint32_t)((bytes + COW_REGION_BYTES - 1) / COW_REGION_BYTES);
}

static inline uint64_t cow_table_offset(bool is_cache, uint32_t chunk)
{
	return (1 + chunk * (is_cache ? COW_CHUNK_SLOTS + 1 : 1)) * COW_REGION_BYTES;
}

static inline uint64_t cow_slot_offset(uint32_t slot)
{
	return (2 + slot + slot / COW_CHUNK_SLOTS) * COW_REGION_BYTES;
}

/* Returns the slots of a cache with that many bytes. */
static inline uint32_t cow_slots(uint64_t bytes)
{
	uint64_t chunks = bytes >= COW_REGION_BYTES ? bytes / COW_REGION_BYTES - 1 : 0;
	uint64_t slots = chunks - (chunks + COW_CHUNK_SLOTS) / (COW_CHUNK_SLOTS + 1);

	return slots < VX_CACHE_SLOTS_MAX ? (uint32_t)slots : VX_CACHE_SLOTS_MAX;
}

/* Returns the sectors of the map volume for a link that covers len sectors. */
static inline uint64_t cow_map_len(uint64_t len)
{
	return (2 + (cow_regions(len * VX_SECTOR) - 1) / COW_CHUNK_BITS) * COW_REGION_SECTORS;
}

/* A restore continues after a forced import, because the volume has no other data to show. */
static inline bool link_is_valid(const Vx__Config *config, const Vx__Link *link)
{
	return link->fault == VX__LINK_FAULT__LINK_VALID &&
	       (link->kind == VX__LINK_KIND__LINK_RESTORE ||
		(config->dg->maps_epoch == config->epoch && link->id >= config->dg->maps_first));
}

static inline bool volume_is_cached(const Vx__Vol *vol)
{
	return vol->link != NULL && vol->link->kind == VX__LINK_KIND__LINK_CACHED;
}

static inline bool volume_is_cache(const Vx__Vol *vol)
{
	return vol->store != NULL && vol->store->cache[0] != '\0';
}

#endif
