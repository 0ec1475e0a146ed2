/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The bytes of the checksums that verifications record (V176). Pure. base/format/checksum_size.h
 * says where the blocks lie. Each has 4 KiB and is little-endian:
 *
 *      0  8  magic: "VXCHKSUM"
 *      8  2  major of the format (1); a block with another one is ignored
 *     10  2  minor (0)
 *     12  4  crc32c of the whole block with this field 0
 *     16 64  the eight numbers of struct checksum_identity
 *     80  8  number of the block
 *     88  8  reserved, 0
 *     96 ..  500 entries of 8 bytes: the crc32c of a unit, and 1 + its generation - Vol.maps;
 *            0 in that place: the unit has no checksum
 */
#ifndef VX_VOLIO_MAPS_CHECKSUM_FORMAT_H
#define VX_VOLIO_MAPS_CHECKSUM_FORMAT_H

#include <stdint.h>

#include "base/format/checksum_size.h"

/* The unit had this checksum at a moment when all nodes were in this generation or a later one. */
struct checksum {
	uint64_t generation; /* 0: there is none */
	uint32_t crc;
};

struct checksum_block {
	uint64_t index;
	struct checksum unit[CHECKSUM_BLOCK_UNITS];
};

void checksum_block_encode(uint8_t *bytes, const struct checksum_identity *identity,
			   const struct checksum_block *block);
/* Takes from the bytes each checksum that is newer. Damaged or foreign bytes change nothing. */
void checksum_block_merge(struct checksum_block *block, const struct checksum_identity *identity,
			  const uint8_t *bytes);

#endif
