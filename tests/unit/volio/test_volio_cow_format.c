// SPDX-License-Identifier: GPL-2.0-or-later
/* The bytes of a cache and of a map volume (V132), as DISK-FORMAT.md gives them. */
#include <string.h>

#include "base/bits.h"
#include "base/crc32c.h"
#include "base/cursor.h"
#include "tests/unit/lib/suite.h"
#include "volio/cow/cow_format.h"

#define STORE_ID UINT64_C(0x1122334455667788)
#define MAP_REGIONS (COW_SECTOR_BITS + 66)
#define CRC_AT 12

/*
 * These bytes were computed from the document, and not by the encoder. A change to them changes the
 * format on disk. The rest of each array is zero.
 */
/* clang-format off */
static const uint8_t GOLDEN_HEADER[VX_BLOCK] =
	"\x56\x58\x43\x4f\x57\x48\x44\x52"
	"\x01\x00\x00\x00\x50\x66\x9b\x56"
	"\x88\x77\x66\x55\x44\x33\x22\x11"
	"\x08\x07\x06\x05\x04\x03\x02\x01"
	"\x02\x00\x00\x00\x01\x00\x00\x00"
	"\x02\x00\x00\x00\x03\x00\x00\x00"
	"\x1f\x00\x00\x00";

/* The second sector of a cache's table: a shared entry, a free slot, and a private entry. */
static const uint8_t GOLDEN_ENTRIES[VX_SECTOR] =
	"\x88\x77\x66\x55\x44\x33\x22\x11"
	"\x01\x00\x00\x00\x9f\xd7\xa2\x5e"
	"\x07\x00\x00\x00\x00\x00\x00\x00"
	"\x02\x00\x00\x00\x01\x00\x00\x00"
	"\x0d\x0c\x0b\x0a\x00\x00\x00\x00"
	"\x00\x00\x00\x00\x00\x00\x00\x00"
	"\x00\x00\x00\x00\x00\x00\x00\x00"
	"\x00\x00\x00\x00\x00\x00\x00\x00"
	"\x09\x00\x00\x00\x00\x00\x00\x00"
	"\x09\x00\x00\x00\x00\x00\x00\x00"
	"\x05\x00\x00\x00\x00\x00\x00\x00";

/* The second sector of a map volume's table, with its bits 0, 9 and 65. */
static const uint8_t GOLDEN_BITS[VX_SECTOR] =
	"\x88\x77\x66\x55\x44\x33\x22\x11"
	"\x01\x00\x00\x00\x9d\xd1\xb9\x3f"
	"\x01\x02\x00\x00\x00\x00\x00\x00"
	"\x02\x00\x00\x00\x00\x00\x00\x00";
/* clang-format on */

static const struct cow_sectors SECOND = { STORE_ID, 1, 1 };

static bool header_is_valid(const uint8_t *block)
{
	struct cow_header header;

	return cow_header_decode(block, STORE_ID, &header);
}

/* regions is 0 for the table of a cache. */
static bool sectors_are_valid(uint32_t regions, struct cow_sectors sectors, const uint8_t *bytes)
{
	struct cow_table *table = cow_table_create(regions);
	bool is_valid = cow_table_decode(table, sectors, bytes);

	cow_table_free(table);
	return is_valid;
}

static void sector_seal(uint8_t *sector)
{
	struct cursor cursor = cursor_write(sector + CRC_AT, 4);

	cursor_put(&cursor, crc32c_around(sector, VX_SECTOR, CRC_AT), 4);
}

START_TEST(the_header_has_its_golden_bytes)
{
	struct cow_header header = { .id = STORE_ID,
				     .sequence = 0x0102030405060708,
				     .chunks = 2,
				     .is_written = true,
				     .intents = 2,
				     .intent = { 3, 31 } };
	uint8_t block[VX_BLOCK];

	cow_header_encode(&header, memset(block, 0xff, sizeof(block)));
	ck_assert_mem_eq(block, GOLDEN_HEADER, VX_BLOCK);

	header = (struct cow_header){ 0 };
	ck_assert(cow_header_decode(GOLDEN_HEADER, STORE_ID, &header));
	cow_header_encode(&header, block);
	ck_assert_mem_eq(block, GOLDEN_HEADER, VX_BLOCK);
}
END_TEST

START_TEST(entries_have_their_golden_bytes)
{
	struct cow_table *table = cow_table_create(0);
	uint8_t sector[VX_SECTOR];

	ck_assert(cow_table_decode(table, SECOND, GOLDEN_ENTRIES));
	ck_assert_uint_eq(table->used, 2);
	ck_assert_uint_eq(cow_table_find(table, 7, 0x0a0b0c0d, 0x100000002), 20);
	ck_assert_uint_eq(cow_table_find(table, 9, 5, 9), 22);

	/* A slot whose copy has not ended is free on disk. */
	cow_table_put(table, 21, (struct cow_entry){ .owner = COW_RESERVED });
	cow_table_encode(table, SECOND, memset(sector, 0xff, sizeof(sector)));
	ck_assert_mem_eq(sector, GOLDEN_ENTRIES, VX_SECTOR);
	cow_table_free(table);
}
END_TEST

START_TEST(bits_have_their_golden_bytes)
{
	struct cow_table *table = cow_table_create(MAP_REGIONS);
	uint8_t sector[VX_SECTOR];

	ck_assert(cow_table_decode(table, SECOND, GOLDEN_BITS));
	ck_assert(cow_table_decode(table, SECOND, GOLDEN_BITS));
	ck_assert_uint_eq(table->used, 3);
	ck_assert(bits_get(table->bits, 3968) && bits_get(table->bits, 3968 + 9) &&
		  bits_get(table->bits, 3968 + 65));
	cow_table_encode(table, SECOND, memset(sector, 0xff, sizeof(sector)));
	ck_assert_mem_eq(sector, GOLDEN_BITS, VX_SECTOR);
	cow_table_free(table);
}
END_TEST

START_TEST(tables_and_slots_have_their_places)
{
	const uint64_t chunk = 65536;

	ck_assert_uint_eq(cow_block_offset(true, cow_block_of(true, 159)), chunk);
	ck_assert_uint_eq(cow_block_offset(true, cow_block_of(true, 160)), chunk + 4096);
	ck_assert_uint_eq(cow_slot_offset(0), 2 * chunk);
	ck_assert_uint_eq(cow_slot_offset(2559), 2561 * chunk);
	ck_assert_uint_eq(cow_block_offset(true, cow_block_of(true, 2560)), 2562 * chunk);
	ck_assert_uint_eq(cow_slot_offset(2560), 2563 * chunk);
	ck_assert_uint_eq(cow_block_offset(false, cow_block_of(false, 507903)), 2 * chunk - 4096);
	ck_assert_uint_eq(cow_block_offset(false, cow_block_of(false, 507904)), 2 * chunk);
	ck_assert_uint_eq(cow_map_len(507904 * COW_REGION_SECTORS), 2 * COW_REGION_SECTORS);
	ck_assert_uint_eq(cow_map_len(507904 * COW_REGION_SECTORS + 1), 3 * COW_REGION_SECTORS);

	/* A cache has all the slots that fit, and no more. */
	for (uint64_t bytes = 2 * chunk; bytes < 6000 * chunk; bytes += chunk / 2) {
		uint32_t slots = cow_slots(bytes);

		ck_assert(slots == 0 || cow_slot_offset(slots - 1) + chunk <= bytes);
		ck_assert_uint_gt(cow_slot_offset(slots) + chunk, bytes);
	}
}
END_TEST

START_TEST(each_damaged_bit_is_noticed)
{
	uint8_t block[VX_BLOCK];

	for (uint32_t bit = 0; bit < 8 * VX_SECTOR; bit++) {
		const uint8_t mask = (uint8_t)(1U << bit % 8);

		memcpy(block, GOLDEN_HEADER, VX_BLOCK);
		block[bit / 8] ^= mask;
		ck_assert(!header_is_valid(block));

		memcpy(block, GOLDEN_ENTRIES, VX_SECTOR);
		block[bit / 8] ^= mask;
		ck_assert(!sectors_are_valid(0, SECOND, block));

		memcpy(block, GOLDEN_BITS, VX_SECTOR);
		block[bit / 8] ^= mask;
		ck_assert(!sectors_are_valid(MAP_REGIONS, SECOND, block));
	}
}
END_TEST

static const struct {
	size_t at;
	uint8_t byte;
	bool is_valid;
} HEADER_EDITS[] = {
	{ 0, 'W', false }, /* another magic */
	{ 8, 2, false },   /* a newer major version */
	{ 10, 1, true },   /* a newer minor version */
	{ 16, 0, false },  /* another store */
	{ 40, COW_INTENTS_MAX, true },
	{ 40, COW_INTENTS_MAX + 1, false },
	{ 48, 32, false }, /* an intent beyond the table */
};

START_LOOP_TEST(a_header_with_a_right_checksum_is_still_checked, 0, VX_COUNT_OF(HEADER_EDITS))
{
	uint8_t block[VX_BLOCK];

	memcpy(block, GOLDEN_HEADER, VX_BLOCK);
	block[HEADER_EDITS[_i].at] = HEADER_EDITS[_i].byte;
	sector_seal(block);
	ck_assert(header_is_valid(block) == HEADER_EDITS[_i].is_valid);
}
END_TEST

START_TEST(a_sector_with_a_right_checksum_is_still_checked)
{
	uint8_t sector[VX_SECTOR];

	ck_assert(
		!sectors_are_valid(0, (struct cow_sectors){ STORE_ID + 1, 1, 1 }, GOLDEN_ENTRIES));
	ck_assert(!sectors_are_valid(0, (struct cow_sectors){ STORE_ID, 2, 1 }, GOLDEN_ENTRIES));
	ck_assert(!sectors_are_valid(MAP_REGIONS - 1, SECOND, GOLDEN_BITS));
	ck_assert(!sectors_are_valid(COW_SECTOR_BITS, SECOND, GOLDEN_BITS));

	memcpy(sector, GOLDEN_ENTRIES, VX_SECTOR);
	memset(sector + 16, 0xff, 8); /* the owner COW_RESERVED */
	sector_seal(sector);
	ck_assert(!sectors_are_valid(0, SECOND, sector));

	memcpy(sector, GOLDEN_ENTRIES, VX_SECTOR);
	sector[11] = 1; /* Its slots lie beyond the largest cache. */
	sector_seal(sector);
	ck_assert(!sectors_are_valid(0, (struct cow_sectors){ STORE_ID, 0x01000001, 1 }, sector));
}
END_TEST

START_LOOP_TEST(a_torn_block_has_old_and_new_sectors, 0, COW_BLOCK_SECTORS)
{
	const struct cow_sectors all = { STORE_ID, 0, COW_BLOCK_SECTORS };
	const size_t landed_bytes = (size_t)_i * VX_SECTOR;
	struct cow_table *table = cow_table_create(0), *found = cow_table_create(0);
	uint8_t disk[VX_BLOCK], block[VX_BLOCK];

	cow_table_encode(table, all, disk);
	for (uint32_t slot = 0; slot < COW_BLOCK_SECTORS * COW_SECTOR_SLOTS; slot++) {
		cow_table_put(table, slot, (struct cow_entry){ 7, 8, slot, 0 });
	}
	cow_table_encode(table, all, block);
	memcpy(disk, block, landed_bytes);
	ck_assert(cow_table_decode(found, all, disk));
	ck_assert_uint_eq(found->used, (size_t)_i * COW_SECTOR_SLOTS);

	/* A sector of zeroes is damaged, and not empty. */
	memset(disk + landed_bytes, 0, VX_SECTOR);
	ck_assert(!sectors_are_valid(0, all, disk));
	cow_table_free(table);
	cow_table_free(found);
}
END_TEST
