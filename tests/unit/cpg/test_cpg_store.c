// SPDX-License-Identifier: GPL-2.0-or-later
/* What vxclustd leaves on the node's disk. */
#include "cpg/node/store.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/lib/temp.h"

#include <check.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static char folder[TEMP_PATH_MAX];

static void setup(void)
{
	temp_folder_enter(folder, "VXHA_STATE_DIR");
}

static void teardown(void)
{
	temp_folder_remove(folder);
}

/* "" when there is no file. */
static const char *last_reason(void)
{
	static char line[VX_REASON_MAX];
	FILE *file = fopen("last-reason", "r");

	line[0] = '\0';
	if (file != NULL) {
		ck_assert_ptr_nonnull(fgets(line, sizeof(line), file));
		fclose(file);
	}
	return line;
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(comes_back)
{
	struct store store = { .memory.last_epoch = 0x700, .preference = -3 }, back;

	ck_assert_int_eq(store_read(&back), 0);
	ck_assert_uint_eq(back.memory.last_epoch, 0);
	ck_assert_int_eq(store_write(&store), 0);
	ck_assert_int_eq(store_read(&back), 0);
	ck_assert_uint_eq(back.memory.last_epoch, 0x700);
	ck_assert_int_eq(back.preference, -3);
	ck_assert_uint_eq(back.memory.past[0].incarnation, 0);
	store.memory.last_epoch = UINT64_MAX;
	for (uint32_t i = 0; i < VX_PAST_MAX; i++) {
		store.memory.past[i] = (struct view_past){ UINT32_MAX - i, UINT64_MAX - i };
	}
	ck_assert_int_eq(store_write(&store), 0);
	ck_assert_int_eq(store_read(&back), 0);
	ck_assert_uint_eq(back.memory.last_epoch, UINT64_MAX);
	ck_assert_mem_eq(back.memory.past, store.memory.past, sizeof(back.memory.past));
}
END_TEST

/* It tells of the last leave: a node that joined again has none until it leaves. */
START_TEST(reason_is_the_present_one)
{
	struct store store = { .memory.last_epoch = 1 };

	ck_assert_int_eq(store_write(&store), 0);
	ck_assert_str_eq(last_reason(), "");
	snprintf(store.reason, sizeof(store.reason), "user initiated stop");
	ck_assert_int_eq(store_write(&store), 0);
	ck_assert_str_eq(last_reason(), "user initiated stop\n");
	store.reason[0] = '\0';
	ck_assert_int_eq(store_write(&store), 0); /* out of the cluster: a preference was set */
	ck_assert_str_eq(last_reason(), "user initiated stop\n");
	store.joined = true;
	ck_assert_int_eq(store_write(&store), 0);
	ck_assert_str_eq(last_reason(), "");
}
END_TEST
