// SPDX-License-Identifier: GPL-2.0-or-later
/* The main() of every program of unit tests. Check's variables, such as CK_RUN_CASE, apply. */
#include "tests/unit/lib/suite.h"

#include <errno.h>
#include <stdio.h>
#include <unistd.h>

static Suite *suite;
static TCase *current;

void suite_begin_case(const struct suite_case *wanted)
{
	if (suite == NULL) {
		suite = suite_create(program_invocation_short_name);
	}
	current = tcase_create(wanted->name);
	tcase_add_checked_fixture(current, wanted->setup, wanted->teardown);
	if (wanted->timeout_s > 0) {
		tcase_set_timeout(current, wanted->timeout_s);
	}
	if (wanted->needs_root && geteuid() != 0) {
		printf("skipped: %s (needs root for a network namespace)\n", wanted->name);
	} else {
		suite_add_tcase(suite, current);
	}
}

void suite_add(const TTest *test, int first, int end)
{
	if (current == NULL) {
		suite_begin_case(&(struct suite_case){ .name = "all" });
	}
	tcase_add_loop_test(current, test, first, end);
}

int main(void)
{
	SRunner *runner;
	int failed;

	if (suite == NULL) {
		fprintf(stderr, "%s has no test\n", program_invocation_short_name);
		return 1;
	}
	runner = srunner_create(suite);
	srunner_run_all(runner, CK_ENV);
	failed = srunner_ntests_failed(runner);
	srunner_free(runner);
	return failed == 0 ? 0 : 1;
}
