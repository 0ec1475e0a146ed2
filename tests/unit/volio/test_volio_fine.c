// SPDX-License-Identifier: GPL-2.0-or-later
/* Fine marks (V179) and the fine map (V180), on the two log plexes of a volume of 4 TiB. */
#include <string.h>
#include <unistd.h>

#include "base/bits.h"
#include "base/crc32c.h"
#include "base/errors.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/lib/temp.h"
#include "volio/drl/drl.h"
#include "volio/drl/fine_disk.h"

#define REGIONS DRL_REGIONS_STANDARD
#define REGION_BYTES (UINT64_C(256) << 20)
#define PARTS (REGIONS << DRL_PART_SHIFT)
#define FINE_OFFSET (UINT64_C(1) << 20)
#define LOG_BYTES (2 * FINE_OFFSET)
#define LOGS 2
#define MAPS_ID 7
#define GIB (UINT64_C(1) << 30)

static struct volconf conf;
static struct volconf_plex plex[LOGS];
static struct layout_column column[LOGS];
static struct layout_sd sd[LOGS];
static struct iodisk disk[LOGS], *disks[LOGS];
static uint64_t marks[PARTS / 64], parts[PARTS / 64];
static uint8_t block[VX_BLOCK];

static void setup(void)
{
	conf = (struct volconf){
		.log = plex,
		.logs = LOGS,
		.disk = disks,
		.disks = LOGS,
		.regions = REGIONS,
		.region_bytes = REGION_BYTES,
		.since = MAPS_ID,
		.maps = { .id = MAPS_ID, .fine_offset = FINE_OFFSET, .fine_end = LOG_BYTES },
	};
	for (uint32_t i = 0; i < LOGS; i++) {
		char path[TEMP_PATH_MAX];

		sd[i] = (struct layout_sd){ 0, LOG_BYTES, 0, i, 0 };
		column[i] = (struct layout_column){ &sd[i], 1 };
		plex[i].layout = (struct layout){ &column[i], 1, 0, LOG_BYTES };
		disks[i] = &disk[i];
		temp_template(path);
		disk[i].fd = mkstemp(path);
		ck_assert(disk[i].fd >= 0 && unlink(path) == 0);
		ck_assert_int_eq(ftruncate(disk[i].fd, LOG_BYTES), 0);
	}
	memset(marks, 0, sizeof(marks));
	ck_assert_int_eq(drl_disk_format(&(struct drl_disk){ .conf = &conf, .begins_maps = true },
					 NULL, NULL),
			 0);
}

static void teardown(void)
{
	for (uint32_t i = 0; i < LOGS; i++) {
		close(disk[i].fd);
	}
}

static void block_write(uint32_t log, uint64_t offset)
{
	ck_assert_int_eq(pwrite(disk[log].fd, block, VX_BLOCK, (off_t)offset), VX_BLOCK);
}

/* Writes the marks to a slot as its node would, and takes them back in memory. */
static struct drl_block_id marks_write(uint32_t slot, uint32_t shift)
{
	const struct drl_block_id id = drl_disk_id(&conf, DRL_KIND_ACTIVE, slot, 0);
	struct changes changes;

	changes_init(&changes, REGIONS);
	changes.since = MAPS_ID;
	changes_add(&changes, REGIONS - 1);
	drl_block_encode_marks(block, &id, 100, marks, shift, &changes);
	changes_free(&changes);
	for (uint32_t i = 0; i < LOGS; i++) {
		block_write(i, drl_block_offset(&id));
	}
	memset(marks, 0, sizeof(marks));
	return id;
}

static void fold(uint32_t slots)
{
	uint32_t regions = 0;

	ck_assert_int_eq(drl_disk_fold(&(struct drl_disk){ .conf = &conf }, slots, &regions), 0);
}

/* Returns the number of parts that a recovery would copy, and leaves them in parts. */
static uint32_t parts_to_recover(void)
{
	struct drl_disk log = { .conf = &conf };
	struct drl_recovery recovery;

	drl_recovery_read(&log, &recovery);

	struct fine_map fine = fine_disk_read(&log, recovery.fine_hash);

	memset(parts, 0, sizeof(parts));
	fine_map_expand(&fine, recovery.map, REGIONS, parts);
	fine_map_free(&fine);
	drl_recovery_free(&recovery);
	return bits_count(parts, PARTS);
}

TEST_CASE("all", .setup = setup, .teardown = teardown, .timeout_s = 60);

START_TEST(the_limit_chooses_the_length_of_a_mark)
{
	ck_assert_uint_eq(drl_fine_shift(REGION_BYTES, 32 * GIB), 3);
	ck_assert_uint_eq(drl_fine_shift(REGION_BYTES, 1 * GIB), DRL_PART_SHIFT);
	ck_assert_uint_eq(drl_fine_shift(REGION_BYTES, 256 * GIB), 0);
	ck_assert_uint_eq(drl_fine_shift(REGION_BYTES, 0), 0);
	ck_assert_uint_eq(drl_fine_shift(REGION_BYTES / 8, 32 * GIB), 0);
}
END_TEST

START_TEST(a_list_has_these_bytes)
{
	static const uint8_t expected[] = { 3, 0, 5, 0, 0, 0, 255, 0, 253, 0, 0, 0, MAPS_ID };
	uint64_t sequence = 0;

	bits_put_range(marks, 0, 2, true);
	bits_put(marks, 257, true);
	bits_put(marks, 511, true);

	const struct drl_block_id id = marks_write(0, 3);

	ck_assert_mem_eq(block + 60, expected, sizeof(expected));
	ck_assert_int_eq(drl_block_decode(block, &id, &sequence, marks), 0);
	ck_assert(marks[0] == (1 | UINT64_C(1) << 32 | UINT64_C(1) << 63) && sequence == 100);
}
END_TEST

START_TEST(a_list_beyond_the_volume_is_damage)
{
	uint64_t sequence = 0;

	bits_put(marks, (REGIONS << 3) - 1, true);

	const struct drl_block_id id = marks_write(0, 3);

	ck_assert_int_eq(drl_block_decode(block, &id, &sequence, NULL), 0);
	block[60] = 2;

	const uint32_t crc = crc32c_around(block, VX_BLOCK, 12);

	for (size_t i = 0; i < sizeof(crc); i++) {
		block[12 + i] = (uint8_t)(crc >> 8 * i);
	}
	ck_assert_int_eq(drl_block_decode(block, &id, &sequence, NULL), -VX_E_CORRUPT);
}
END_TEST

START_TEST(too_many_marks_become_whole_regions)
{
	for (uint32_t region = 0; region < 4000; region++) {
		bits_put(marks, region << 3 | 5, true);
	}
	marks_write(0, 3);
	ck_assert(!drl_block_is_list(block));
	fold(1);
	ck_assert_uint_eq(parts_to_recover(), 4000 << DRL_PART_SHIFT);
}
END_TEST

/* A node that found a list in its slot must not take the whole regions for marked on disk. */
START_TEST(a_list_is_not_as_wide_as_its_regions)
{
	struct drl_disk log = { .conf = &conf };
	uint64_t sequence = 0;

	drl_disk_read_active(&log, 0, marks, &sequence);
	ck_assert(!log.uneven);
	bits_put(marks, 9, true);
	marks_write(0, 3);
	drl_disk_read_active(&log, 0, marks, &sequence);
	ck_assert(log.uneven && marks[0] == 2);
}
END_TEST

START_TEST(merges_add_up_the_marks_of_all_nodes)
{
	for (uint32_t slot = 0; slot < 3; slot++) {
		for (uint32_t i = 0; i < DRL_LIST_MARKS; i++) {
			bits_put(marks, i * 127 + slot, true);
		}
		marks_write(slot, 3);
	}
	bits_put(marks, REGIONS - 1, true);
	marks_write(3, 0);
	fold(1);
	ck_assert_uint_eq(parts_to_recover(), 2 * (uint64_t)DRL_LIST_MARKS);
	fold(0xe);
	ck_assert_uint_eq(parts_to_recover(), 3 * 2 * DRL_LIST_MARKS + 16);
	ck_assert(bits_get(parts, 2 * 127) && bits_get(parts, 2 * 129 + 1) && !bits_get(parts, 6));
}
END_TEST

START_TEST(only_the_fine_map_that_is_named_counts)
{
	uint8_t earlier[VX_BLOCK];

	bits_put(marks, 8, true);
	marks_write(0, 3);
	fold(1);
	ck_assert_int_eq(pread(disk[0].fd, earlier, VX_BLOCK, FINE_OFFSET), VX_BLOCK);
	bits_put(marks, 9, true);
	marks_write(1, 3);
	fold(2);
	memcpy(block, earlier, VX_BLOCK);
	block_write(0, FINE_OFFSET);
	ck_assert_uint_eq(parts_to_recover(), 4);
	block_write(1, FINE_OFFSET);
	ck_assert_uint_eq(parts_to_recover(), 16);
}
END_TEST

/* Release 0.3.0 writes the recovery map in this way, and may have added to it. */
START_TEST(a_recovery_map_without_the_hash_counts_whole_regions)
{
	bits_put(marks, 8, true);
	marks_write(0, 3);
	fold(1);
	bits_put(marks, 1, true);
	ck_assert_int_eq(drl_disk_write_recovery(&(struct drl_disk){ .conf = &conf }, marks, 9, 0),
			 0);
	memset(marks, 0, sizeof(marks));
	bits_put(marks, 16, true);
	marks_write(1, 3);
	fold(2);
	ck_assert_uint_eq(parts_to_recover(), 16 + 2);
}
END_TEST

START_TEST(a_reported_region_counts_as_a_whole)
{
	const uint64_t reported[REGIONS / 64] = { 1 };
	struct fine_map fine = { marks, 1 };

	bits_put(marks, 3, true);
	bits_put(marks, 16 + 3, true);
	fine_map_add_regions(&fine, reported, REGIONS);
	ck_assert(!fine_map_divides(&fine, 0) && fine_map_divides(&fine, 1) && fine.hash == 0);
}
END_TEST
