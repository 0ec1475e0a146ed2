// SPDX-License-Identifier: GPL-2.0-or-later
/* Jobs in child processes: their output, their status, and one that never ends. */
#include <check.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>

#include "base/process/capture.h"
#include "base/limits.h"
#include "tests/unit/lib/suite.h"

#define PATIENT_MS 60000

static int print_much(const void *ctx)
{
	for (int i = 0; i < 100000; i++) {
		fputs(ctx, stdout);
	}
	return 3;
}

static int hang(const void *)
{
	return raise(SIGSTOP);
}

TEST_CASE("all", .timeout_s = 120);

START_TEST(output_and_status_are_kept_apart)
{
	struct capture job[] = {
		{ .argv = (const char *const[]){ "sh", "-c",
						 "echo $LC_ALL; echo one >&2; echo two >&2; exit 4",
						 NULL } },
		{ .run = print_much, .ctx = "0123456789" },
		{ .argv = (const char *const[]){ "vxha-no-such-program", NULL } },
		{ .argv = (const char *const[]){ "sh", "-c", "kill -KILL $$", NULL } },
	};

	signal(SIGCHLD, SIG_IGN);
	capture_run(job, VX_COUNT_OF(job), PATIENT_MS);
	ck_assert_str_eq(job[0].out, "C\n");
	ck_assert_str_eq(job[0].err, "one");
	ck_assert_int_eq(job[0].status, 4);
	ck_assert_uint_eq(strlen(job[1].out), 1000000);
	ck_assert_int_eq(job[1].status, 3);
	ck_assert_int_eq(job[2].status, CAPTURE_NOT_RUN);
	ck_assert_str_eq(job[2].err, "vxha-no-such-program: No such file or directory");
	ck_assert_int_eq(job[3].status, -SIGKILL);
	ck_assert(!job[3].timed_out);
	capture_free(job, VX_COUNT_OF(job));
}
END_TEST

START_TEST(a_job_that_hangs_is_given_up)
{
	struct capture job = { .run = hang };

	capture_run(&job, 1, 100);
	ck_assert(job.timed_out);
	ck_assert_int_eq(job.status, -SIGKILL);
	ck_assert_str_eq(job.out, "");
	capture_free(&job, 1);
}
END_TEST
