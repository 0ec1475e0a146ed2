// SPDX-License-Identifier: GPL-2.0-or-later
/* The bytes of the checksums that verifications record. */
#include "volio/maps/checksum_format.h"

#include <string.h>

#include "base/crc32c.h"
#include "base/cursor.h"

#define MAGIC "VXCHKSUM"
#define MAGIC_BYTES 8
#define MAJOR 1
#define AT_MINOR 10
#define AT_CRC 12
#define AT_IDENTITY 16
#define AT_RESERVED 88
#define AT_ENTRIES 96

static_assert(AT_ENTRIES + CHECKSUM_BLOCK_UNITS * 8 <= VX_BLOCK, "the entries fit into a block");

static void head_encode(uint8_t *bytes, const struct checksum_identity *identity, uint64_t index)
{
	const uint64_t number[] = { identity->group_hash,
				    identity->volume_rid,
				    identity->maps,
				    identity->len,
				    identity->shrinks,
				    identity->restored,
				    identity->snapshot_time_s,
				    identity->written_in,
				    index,
				    0 };
	struct cursor cursor = cursor_write(bytes, AT_ENTRIES);

	cursor_put_bytes(&cursor, MAGIC, MAGIC_BYTES);
	cursor_put(&cursor, MAJOR, 2);
	cursor_put(&cursor, 0, 2);
	cursor_put(&cursor, 0, 4);
	for (size_t i = 0; i < VX_COUNT_OF(number); i++) {
		cursor_put(&cursor, number[i], 8);
	}
}

void checksum_block_encode(uint8_t *bytes, const struct checksum_identity *identity,
			   const struct checksum_block *block)
{
	struct cursor entries = cursor_write(bytes + AT_ENTRIES, VX_BLOCK - AT_ENTRIES);
	struct cursor crc = cursor_write(bytes + AT_CRC, 4);

	memset(bytes, 0, VX_BLOCK);
	head_encode(bytes, identity, block->index);
	for (size_t i = 0; i < CHECKSUM_BLOCK_UNITS; i++) {
		const struct checksum *unit = &block->unit[i];
		bool fits = unit->generation >= identity->maps &&
			    unit->generation - identity->maps < UINT32_MAX;

		cursor_put(&entries, fits ? unit->crc : 0, 4);
		cursor_put(&entries, fits ? 1 + unit->generation - identity->maps : 0, 4);
	}
	cursor_put(&crc, crc32c_around(bytes, VX_BLOCK, AT_CRC), 4);
}

void checksum_block_merge(struct checksum_block *block, const struct checksum_identity *identity,
			  const uint8_t *bytes)
{
	struct cursor entries = cursor_read(bytes + AT_ENTRIES, VX_BLOCK - AT_ENTRIES);
	struct cursor crc = cursor_read(bytes + AT_CRC, 4);
	uint8_t head[AT_ENTRIES];

	head_encode(head, identity, block->index);
	if (memcmp(bytes, head, AT_MINOR) != 0 ||
	    memcmp(bytes + AT_IDENTITY, head + AT_IDENTITY, AT_RESERVED - AT_IDENTITY) != 0 ||
	    cursor_get(&crc, 4) != crc32c_around(bytes, VX_BLOCK, AT_CRC)) {
		return;
	}
	for (size_t i = 0; i < CHECKSUM_BLOCK_UNITS; i++) {
		uint32_t value = (uint32_t)cursor_get(&entries, 4);
		uint64_t age = cursor_get(&entries, 4);

		if (age != 0 && identity->maps + age - 1 > block->unit[i].generation) {
			block->unit[i] = (struct checksum){ identity->maps + age - 1, value };
		}
	}
}
