// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads and writes the fine map of a log. */
#include "volio/drl/fine_disk.h"

#include "base/bits.h"
#include "base/proto.h"

struct drl_block_id fine_disk_id(const struct volconf *conf, uint32_t index, uint64_t *out_offset)
{
	struct drl_block_id id = drl_disk_id(conf, DRL_KIND_FINE, 0, index);

	id.region_len >>= DRL_PART_SHIFT;
	id.regions <<= DRL_PART_SHIFT;
	*out_offset = conf->maps.fine_offset + drl_block_offset(&id);
	return id;
}

static uint32_t fine_blocks(const struct volconf *conf)
{
	return drl_map_blocks(conf->regions << DRL_PART_SHIFT);
}

static bool plex_transfer(struct drl_disk *log, uint32_t plex, uint64_t offset, uint8_t *block,
			  bool writes)
{
	return (log->failed >> plex & 1) == 0 &&
	       drl_disk_transfer(log, plex, offset, block, VX_BLOCK, writes);
}

/* A block holds whole regions. So those of a missing block have no part, and count as a whole. */
struct fine_map fine_disk_read(struct drl_disk *log, uint64_t hash)
{
	const struct volconf *conf = log->conf;
	alignas(VX_BLOCK) uint8_t block[VX_BLOCK];

	if (hash == 0 || !volconf_has_fine_map(conf)) {
		return (struct fine_map){ 0 };
	}
	uint64_t *parts = record_alloc(bits_words(conf->regions << DRL_PART_SHIFT), sizeof(*parts));

	for (uint32_t i = 0; i < fine_blocks(conf); i++) {
		uint64_t offset = 0, found = 0;
		const struct drl_block_id id = fine_disk_id(conf, i, &offset);

		for (uint32_t plex = 0; plex < conf->logs && found != hash; plex++) {
			if (plex_transfer(log, plex, offset, block, false) &&
			    drl_block_decode(block, &id, &found, NULL) == 0 && found == hash) {
				(void)drl_block_decode(block, &id, &found, parts);
			}
		}
	}
	return (struct fine_map){ parts, hash };
}

uint64_t fine_disk_write(struct drl_disk *log, uint64_t *parts)
{
	const struct volconf *conf = log->conf;
	alignas(VX_BLOCK) uint8_t block[VX_BLOCK];
	uint32_t region = 0;

	while (region < conf->regions &&
	       !fine_map_divides(&(struct fine_map){ parts, 0 }, region)) {
		region++;
	}
	if (region == conf->regions || !volconf_has_fine_map(conf)) {
		return 0;
	}
	const uint64_t hash = fine_map_hash(parts, conf->regions);

	for (uint32_t i = 0; i < fine_blocks(conf); i++) {
		uint64_t offset = 0;
		const struct drl_block_id id = fine_disk_id(conf, i, &offset);

		drl_block_encode(block, &id, hash, parts, NULL);
		for (uint32_t plex = 0; plex < conf->logs; plex++) {
			(void)plex_transfer(log, plex, offset, block, true);
		}
	}
	return hash;
}
