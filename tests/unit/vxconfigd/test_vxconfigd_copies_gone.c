// SPDX-License-Identifier: GPL-2.0-or-later
/* Disks with configuration copies that a look does not find any more (D11, D23). */
#include <check.h>
#include <string.h>

#include "tests/unit/vxconfigd/region_world.h"
#include "tests/unit/lib/suite.h"

#define EPOCH 0x100

static struct world world;

/* All three disks are of the group; those of mask have a path. */
static void look(unsigned int mask)
{
	struct copies_disk disk[3];
	size_t index[3];

	for (size_t i = 0; i < 3; i++) {
		disk[i] = (struct copies_disk){ world.disk[i].diskid, (mask >> i & 1) != 0 ? "/dev/d" : NULL };
	}
	ck_assert_int_eq(copies_core_set_disks(&world.core, disk, 3, index), 0);
}

static void set_up(void)
{
	world_create(&world, 1);
	world_start(&world, 7);
	look(7);
	world_claim(&world, EPOCH);
	world_end(&world);
	world_checkpoint(&world, EPOCH, 1, 1, 7);
	ck_assert_int_eq(world.task.error, 0);
	world_end(&world);
}

static int append(uint64_t seq)
{
	int error;

	world_append(&world, EPOCH, seq, seq - 1, seq, 50);
	error = world.task.error;
	world_end(&world);
	return error;
}

TEST_CASE("all", .setup = set_up);

START_TEST(it_is_not_written)
{
	look(3);
	ck_assert_int_eq(append(2), 0);
	look(7);
	ck_assert_int_eq(append(3), 0); /* by a checkpoint: it is back */
	look(5);
	ck_assert_int_eq(append(4), 0);
}
END_TEST

START_TEST(most_are_gone)
{
	look(1);
	ck_assert_int_eq(append(2), -VX_E_MINORITY);
	look(0);
	ck_assert_int_ne(append(2), 0);
	look(7);
	ck_assert_int_eq(append(2), 0);
}
END_TEST
