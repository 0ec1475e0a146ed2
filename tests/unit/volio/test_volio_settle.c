// SPDX-License-Identifier: GPL-2.0-or-later
/* After a killed vxiod (V29): a disk that cannot be looked at counts as one with I/O in flight. */
#include "tests/unit/lib/suite.h"
#include "volio/settle.h"

#include <check.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/limits.h"
#include "tests/unit/lib/temp.h"
#include "volio/config/iodisk.h"

#define LIMIT_MS 10000

static char folder[TEMP_PATH_MAX], list[PATH_MAX], disk[PATH_MAX], reason[VX_REASON_MAX];

static void named(const char *first, const char *second)
{
	FILE *file = fopen(list, "w");

	ck_assert_ptr_nonnull(file);
	fprintf(file, "%s\n%s\n", first, second);
	ck_assert_int_eq(fclose(file), 0);
}

static void setup(void)
{
	FILE *file;

	temp_template(folder);
	ck_assert_ptr_nonnull(mkdtemp(folder));
	ck_assert_int_eq(setenv("VXHA_RUN_DIR", folder, 1), 0);
	settle_list_path(list, sizeof(list));
	snprintf(disk, sizeof(disk), "%s/d1", folder);
	file = fopen(disk, "w");
	ck_assert_ptr_nonnull(file);
	ck_assert_int_eq(fclose(file), 0);
}

TEST_CASE("all", .setup = setup);

START_TEST(nothing_was_left)
{
	ck_assert_int_eq(settle_run(true, LIMIT_MS, reason), 0);
}
END_TEST

START_TEST(all_io_is_over)
{
	named(disk, disk);
	ck_assert_int_eq(settle_run(true, LIMIT_MS, reason), 0);
	ck_assert_int_ne(access(list, F_OK), 0);
}
END_TEST

START_TEST(a_disk_is_not_there)
{
	char gone[PATH_MAX];

	snprintf(gone, sizeof(gone), "%s/gone", folder);
	named(gone, disk);
	ck_assert_int_eq(settle_run(true, LIMIT_MS, reason), -ENOENT);
	ck_assert_ptr_nonnull(strstr(reason, gone));
	ck_assert_int_eq(access(list, F_OK), 0); /* asked again, the same answer */
	ck_assert_int_eq(settle_run(true, LIMIT_MS, reason), -ENOENT);
}
END_TEST

/* Else vxiod --settle would go on to remove the list and the devices of the vxiod that has started meanwhile. */
START_TEST(a_start_waits_for_who_settles)
{
	int status;

	ck_assert_int_eq(mkfifo(list, 0600), 0);

	pid_t pid = fork();

	if (pid == 0) {
		_exit(settle_run(false, 0, reason) != 0);
	}

	int fd = open(list, O_WRONLY); /* it reads the list until this is closed */

	ck_assert_int_ge(fd, 0);
	ck_assert_int_eq(settle_run(true, 50, reason), -ETIMEDOUT);
	ck_assert_ptr_nonnull(strstr(reason, "still waits"));
	close(fd);
	ck_assert_int_eq(waitpid(pid, &status, 0), pid);
	ck_assert_int_eq(status, 0);
	ck_assert_int_eq(settle_run(true, LIMIT_MS, reason), 0);
}
END_TEST
