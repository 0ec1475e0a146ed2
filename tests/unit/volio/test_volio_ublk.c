// SPDX-License-Identifier: GPL-2.0-or-later
/* What vxiod tells the kernel about a ublk device, and what it makes of the requests (V70). */
#include <errno.h>
#include <string.h>

#include "base/device/sysfs.h"
#include "tests/unit/lib/fake_sys.h"
#include "tests/unit/lib/suite.h"
#include "volio/front/ublk/ublk_limit.h"
#include "volio/front/ublk/ublk_translate.h"

#define KIB UINT64_C(1024)
#define MIB (KIB * KIB)

static struct ublk_work work_of(uint32_t operation, uint64_t offset, uint64_t length)
{
	const struct ublk_descriptor descriptor = { .operation = operation,
						    .first_sector = offset / 512,
						    .sectors = (uint32_t)(length / 512) };
	struct ublk_work work;

	ck_assert_int_eq(ublk_work_of(&descriptor, &work), 0);
	return work;
}

static void assert_piece(struct ublk_work *work, enum io_kind kind, uint64_t offset,
			 uint64_t length)
{
	const struct ublk_work piece = ublk_work_take(work);

	ck_assert_int_eq(piece.kind, kind);
	ck_assert_uint_eq(piece.offset, offset);
	ck_assert_uint_eq(piece.length, length);
	ck_assert_int_eq(piece.durable, work->durable);
}

/* V71. The offers are those of Linux 6.12 and 6.18, and one without USER_COPY. */
START_TEST(recovery_is_never_chosen)
{
	ck_assert_uint_eq(ublk_choose_features(0x1fe), 0xc0);
	ck_assert_uint_eq(ublk_choose_features(0x7fff), 0x4c0);
	ck_assert_uint_eq(ublk_choose_features(0x7e), 0);
}
END_TEST

START_TEST(sizes_become_powers_of_two_that_divide_them)
{
	struct block_geometry shape = { .length = (8 * MIB) + 512,
					.logical_block = 512,
					.physical_block = 4096,
					.minimum_io = 64 * KIB,
					.optimal_io = 384 * KIB };
	struct ublk_params params = ublk_params_of(&shape);

	ck_assert_uint_eq(params.sectors, 16385);
	ck_assert_uint_eq(params.logical_shift, 9);
	ck_assert_uint_eq(params.physical_shift, 12);
	ck_assert_uint_eq(params.minimum_shift, 16);
	ck_assert_uint_eq(params.optimal_shift, 17);
	ck_assert_uint_eq(params.attributes, UBLK_ATTRIBUTE_WRITE_CACHE | UBLK_ATTRIBUTE_FUA);

	shape.logical_block = 4096;
	shape.minimum_io = shape.optimal_io = 0;
	shape.read_only = true;
	params = ublk_params_of(&shape);
	ck_assert_uint_eq(params.sectors, 16384);
	ck_assert_uint_eq(params.minimum_shift, 12);
	ck_assert_uint_eq(params.optimal_shift, 12);
	ck_assert(params.attributes & UBLK_ATTRIBUTE_READ_ONLY);
}
END_TEST

START_TEST(data_go_in_one_piece)
{
	struct ublk_work work = work_of(UBLK_OP_WRITE | UBLK_FLAG_FUA, 512, VX_IO_BYTES);

	ck_assert(work.durable);
	assert_piece(&work, IO_WRITE, 512, VX_IO_BYTES);
	work = work_of(UBLK_OP_READ, 4 * MIB * MIB, 512);
	ck_assert(!work.durable);
	assert_piece(&work, IO_READ, 4 * MIB * MIB, 512);
	work = work_of(UBLK_OP_FLUSH, UINT64_MAX, 0);
	assert_piece(&work, IO_FLUSH, 0, 0);
}
END_TEST

/* V9 */
START_TEST(zeroes_become_a_hole_only_in_whole_blocks_and_if_allowed)
{
	struct ublk_work work = work_of(UBLK_OP_WRITE_ZEROES | UBLK_FLAG_FUA, 512, MIB - 512);

	assert_piece(&work, IO_ZERO, 512, 3584);
	assert_piece(&work, IO_HOLE, 4096, MIB - 4096);
	ck_assert_uint_eq(work.length, 0);
	work = work_of(UBLK_OP_WRITE_ZEROES | UBLK_FLAG_NO_UNMAP, 0, MIB + 512);
	assert_piece(&work, IO_ZERO, 0, MIB);
	assert_piece(&work, IO_ZERO, MIB, 512);
	work = work_of(UBLK_OP_DISCARD, 0, MIB);
	assert_piece(&work, IO_DISCARD, 0, MIB);
}
END_TEST

START_TEST(impossible_requests_are_refused)
{
	struct ublk_descriptor descriptor = { .operation = 4, .sectors = 8 };
	struct ublk_work work;

	ck_assert_int_eq(ublk_work_of(&descriptor, &work), -EOPNOTSUPP);
	descriptor = (struct ublk_descriptor){ .operation = UBLK_OP_WRITE };
	ck_assert_int_eq(ublk_work_of(&descriptor, &work), -EIO);
	descriptor.sectors = (VX_IO_BYTES / 512) + 1;
	ck_assert_int_eq(ublk_work_of(&descriptor, &work), -EIO);
}
END_TEST

START_TEST(no_error_asks_the_kernel_to_retry)
{
	ck_assert_int_eq(ublk_result_of(0, 4096), 4096);
	ck_assert_int_eq(ublk_result_of(-ENOSPC, 4096), -ENOSPC);
	ck_assert_int_eq(ublk_result_of(-EBUSY, 4096), -EIO);
	ck_assert_int_eq(ublk_result_of(-EAGAIN, 4096), -EIO);
}
END_TEST

START_TEST(huge_stripes_are_reported_as_256_mib)
{
	const struct block_geometry shape = { .length = 4096 * MIB,
					      .logical_block = 512,
					      .minimum_io = 512 * MIB,
					      .optimal_io = 2048 * MIB };
	const struct ublk_params params = ublk_params_of(&shape);

	ck_assert_uint_eq(params.minimum_shift, 28);
	ck_assert_uint_eq(params.optimal_shift, 28);
}
END_TEST

/* Adds a device as a kernel does whose limit also binds root. */
static int kernel_add(void *ctx)
{
	long *devices = ctx;
	char limit[16];

	if (!sysfs_read("/sys/module/ublk_drv/parameters", "ublks_max", limit, sizeof(limit)) ||
	    *devices >= strtol(limit, NULL, 10)) {
		return -EACCES;
	}
	++*devices;
	return 0;
}

START_TEST(the_limit_of_devices_is_raised_or_named)
{
	long devices = 0;

	fake_sys_enter();
	fake_sys_make("put /sys/module/ublk_drv/parameters/ublks_max 64");
	while (devices < 64) {
		ck_assert_int_eq(ublk_limit_add(kernel_add, &devices), 0);
	}
	ck_assert_int_eq(mount(NULL, "/sys", NULL, MS_REMOUNT | MS_BIND | MS_RDONLY, NULL), 0);
	ck_assert_int_eq(ublk_limit_add(kernel_add, &devices), -EACCES);
	ck_assert_ptr_nonnull(strstr(ublk_limit_advice(-EACCES), "ublks_max"));
	ck_assert_str_eq(ublk_limit_advice(-ENOMEM), "");
	ck_assert_int_eq(mount(NULL, "/sys", NULL, MS_REMOUNT | MS_BIND, NULL), 0);
	while (devices < VX_VOLUMES_MAX) {
		ck_assert_int_eq(ublk_limit_add(kernel_add, &devices), 0);
	}
}
END_TEST
