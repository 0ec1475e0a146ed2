/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The bytes of a dirty region log. Pure. Sizes: base/format/drl_size.h.
 *
 * The log is blocks of 4 KiB: header, recovery map, active maps of slots 0..VX_NODES_MAX-1. Each
 * block, little-endian:
 *
 *      0  8  magic: "VXDRLHDR" header, "VXDRLMAP" map
 *      8  2  major of the format (1): a newer one is refused
 *     10  2  minor (0; 1: it has changes): a newer one is read
 *     12  4  crc32c of the whole block with this field 0
 *     16  8  hash of the disk group's id
 *     24  8  record id of the volume
 *     32  8  sequence: grows with each write of this block
 *     40  2  kind: 1 header, 2 recovery map, 3 active map, 4 fine map
 *     42  2  slot of an active map, else 0
 *     44  4  index of the block in its map
 *     48  4  regions of the volume
 *     52  8  region length in sectors
 *     60  2  0, or in a list of fine marks (V179): a region has 2 to the power of this many marks
 *     62  2  0, or the bytes of that list
 *     64 ..  header: 0; map: one bit a region, bit 0 of byte 64 first, in words of 8 bytes; bits past
 *            the last region are 0. Or the list, padded to 8 bytes: a byte skips so many unmarked places, and
 *            unless it is 255 marks the next one
 *     then   0, or changes (V38): 8 bytes generation, one bit for as many regions as
 *            drl_changes_unit() says, in words of 8 bytes
 *   4088  8  in the recovery map of a log with change maps: the hash of its fine map (V180), or 0
 *
 * The fine map lies behind the change maps. Its blocks are those of a map whose regions are the parts of the
 * volume's regions, with the hash in place of a sequence.
 *
 * A block that does not decode counts as all ones (V14). Of several log plexes the valid block with
 * the highest sequence counts: a mark is on all of them before its write begins (V10).
 */
#ifndef VX_VOLIO_DRL_FORMAT_H
#define VX_VOLIO_DRL_FORMAT_H

#include <stdint.h>

#include "base/format/drl_size.h"
#include "base/limits.h"
#include "volio/drl/changes.h"

enum drl_kind { DRL_KIND_HEADER = 1, DRL_KIND_RECOVERY = 2, DRL_KIND_ACTIVE = 3, DRL_KIND_FINE = 4 };

/* What identifies a block: of which log, which block of it. */
struct drl_block_id {
	uint64_t group_hash;
	uint64_t volume_rid;
	uint64_t region_len; /* sectors */
	uint32_t regions;
	enum drl_kind kind;
	uint32_t slot;
	uint32_t index;
};

/* Hash of a disk group's id for drl_block_id. */
uint64_t drl_group_hash(const char *dgid);
/* Byte offset of a block in the log; for one of the fine map, in that map. */
uint64_t drl_block_offset(const struct drl_block_id *id);

/* Writes a block of VX_BLOCK bytes. map: the whole map in words (bits.h), NULL for the header.
 * changes: of that map; NULL: none. */
void drl_block_encode(uint8_t *block, const struct drl_block_id *id, uint64_t sequence,
		      const uint64_t *map, const struct changes *changes);
/* V179: the same for an active map with 1 << shift marks in a region. If their list is too long, whole regions are marked. */
void drl_block_encode_marks(uint8_t *block, const struct drl_block_id *id, uint64_t sequence,
			    const uint64_t *marks, uint32_t shift, const struct changes *changes);
/* V180: these two are for the encoded recovery map of a log with change maps. */
void drl_block_set_fine_hash(uint8_t *block, uint64_t hash);
uint64_t drl_block_fine_hash(const uint8_t *block);
/* Checks a block and sets its bits in map (which is or'ed). 0, -VX_E_CORRUPT, -VX_E_VERSION. */
int drl_block_decode(const uint8_t *block, const struct drl_block_id *id, uint64_t *out_sequence,
		     uint64_t *map);
/* These two are for a block that decodes. The second sets the parts that it marks, for a map of one block. */
bool drl_block_is_list(const uint8_t *block);
void drl_block_parts(const uint8_t *block, const struct drl_block_id *id, uint64_t *parts);
/* V38: adds what a block that decodes has and has had since the generation of changes began. */
void drl_block_changes(const uint8_t *block, const struct drl_block_id *id,
		       struct changes *changes);
/* Sets every region of that block in map: what a block that does not decode stands for (V14). */
void drl_block_all_dirty(const struct drl_block_id *id, uint64_t *map);

#endif
