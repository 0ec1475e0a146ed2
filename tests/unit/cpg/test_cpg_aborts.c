// SPDX-License-Identifier: GPL-2.0-or-later
/* How often a node aborted by itself, from one vxclustd to the next (R16). */
#include "cpg/node/aborts.h"

#include <check.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/loop.h"
#include "base/timeouts.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/lib/temp.h"

static char folder[TEMP_PATH_MAX];

static void setup(void)
{
	temp_folder_enter(folder, "VXHA_RUN_DIR");
}

static void teardown(void)
{
	temp_folder_remove(folder);
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(the_first_ones_join_at_once)
{
	char reason[VX_REASON_MAX] = "";

	for (unsigned int i = 0; i < VX_ABORTS_AT_ONCE; i++) {
		ck_assert(!aborts_hold(reason));
		aborts_note("left behind");
	}
	ck_assert(!aborts_hold(reason));
	aborts_note("vxiod was lost");
	ck_assert(aborts_hold(reason));
	ck_assert_ptr_nonnull(strstr(reason, "by itself 4 times since "));
	ck_assert_ptr_nonnull(strstr(reason, ": vxiod was lost"));
	aborts_forget(); /* it is stopped because of it */
	ck_assert(aborts_hold(reason));
	ck_assert_int_eq(unlink(ABORTS_FILE), 0);
	ck_assert(!aborts_hold(reason));
}
END_TEST

/* Some aborts, the last one so long ago. */
static void past(uint64_t ago_ms)
{
	FILE *file = fopen(ABORTS_FILE, "w");
	unsigned long long last_ms = clock_ms() - ago_ms;

	ck_assert_ptr_nonnull(file);
	fprintf(file, "5 %llu %llu\nwhy\n", last_ms, last_ms);
	fclose(file);
}

START_TEST(a_clean_leave_forgets)
{
	char reason[VX_REASON_MAX];

	past(VX_ABORT_AGAIN_MS + 1000);
	ck_assert(aborts_hold(reason));
	aborts_forget();
	ck_assert(!aborts_hold(reason));
	ck_assert_int_ne(access(ABORTS_FILE, F_OK), 0);
	past(2 * VX_ABORT_AGAIN_MS + 1000);
	ck_assert(!aborts_hold(reason)); /* it has waited */
	aborts_note("again");
	ck_assert(aborts_hold(reason));
	ck_assert_ptr_nonnull(strstr(reason, " 6 times "));
}
END_TEST

START_TEST(damage_is_none)
{
	char reason[VX_REASON_MAX];
	FILE *file = fopen(ABORTS_FILE, "w");

	ck_assert_ptr_nonnull(file);
	fputs("5 what", file);
	fclose(file);
	ck_assert(!aborts_hold(reason));
	aborts_note("first");
	ck_assert(!aborts_hold(reason));
}
END_TEST
