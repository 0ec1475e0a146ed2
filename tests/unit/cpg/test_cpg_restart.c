// SPDX-License-Identifier: GPL-2.0-or-later
/* How often something that died is started again. */
#include "cpg/node/restart.h"

#include <check.h>

#include "base/limits.h"
#include "base/timeouts.h"
#include "tests/unit/lib/suite.h"

#define START 1000000u /* the clock begins anywhere */

/* As of vxconfigd. */
static const struct restart_rule limited = {
	.wait_ms = VX_CONFIGD_START_MS,
	.wait_max_ms = VX_CONFIGD_STARTS_MS,
	.max = VX_CONFIGD_STARTS_MAX,
	.forget_ms = VX_CONFIGD_STARTS_MS,
};

START_TEST(each_time_later_and_then_not_any_more)
{
	struct restart restart = { 0 };
	uint64_t now = START;

	for (int i = 0; i < VX_CONFIGD_STARTS_MAX; i++) {
		ck_assert_int_eq(restart_wait_ms(&restart, &limited, now), 0);
		restart_note(&restart, &limited, now);
		if (i + 1 < VX_CONFIGD_STARTS_MAX) {
			ck_assert_int_eq(restart_wait_ms(&restart, &limited, now), VX_CONFIGD_START_MS << i);
			now += (uint64_t)VX_CONFIGD_START_MS << i;
			ck_assert_int_eq(restart_wait_ms(&restart, &limited, now - 1), 1);
		}
	}
	ck_assert_int_lt(restart_wait_ms(&restart, &limited, now), 0);
	ck_assert_int_lt(restart_wait_ms(&restart, &limited, START + VX_CONFIGD_STARTS_MS - 1), 0);
	ck_assert_int_eq(restart_wait_ms(&restart, &limited, START + VX_CONFIGD_STARTS_MS), 0);
}
END_TEST

START_TEST(now_and_then_is_not_too_often)
{
	struct restart restart = { 0 };

	for (uint64_t now = START; now < START + 20u * VX_CONFIGD_STARTS_MS;
	     now += VX_CONFIGD_STARTS_MS / (VX_CONFIGD_STARTS_MAX - 1)) {
		ck_assert_int_eq(restart_wait_ms(&restart, &limited, now), 0);
		restart_note(&restart, &limited, now);
	}
}
END_TEST

START_TEST(without_end_but_later_and_later)
{
	static const struct restart_rule rule = { .at_once = 1, .wait_ms = 10, .wait_max_ms = 45, .forget_ms = 100 };
	static const int wait_ms[] = { 0, 10, 20, 40, 45, 45, 45 };
	struct restart restart = { 0 };
	uint64_t now = START;

	for (size_t i = 0; i < VX_COUNT_OF(wait_ms); i++) {
		ck_assert_int_eq(restart_wait_ms(&restart, &rule, now), 0);
		restart_note(&restart, &rule, now);
		ck_assert_int_eq(restart_wait_ms(&restart, &rule, now), wait_ms[i]);
		now += (uint64_t)wait_ms[i];
	}
	restart_note(&restart, &rule, now);
	restart_note(&restart, &rule, now + 99); /* well, but not for long enough */
	ck_assert_int_eq(restart_wait_ms(&restart, &rule, now + 99), 45);
	restart_note(&restart, &rule, now + 199);
	ck_assert_int_eq(restart_wait_ms(&restart, &rule, now + 199), 0);
}
END_TEST
