// SPDX-License-Identifier: GPL-2.0-or-later
/* V47: who uses a block device. What needs one is in cluster/data/test-block.sh; here it is whatever is
 * mounted. */
#include <check.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "tests/unit/lib/suite.h"
#include "volio/os/users.h"

START_TEST(a_mount_has_a_name)
{
	struct user user[3] = { { .device = makedev(7, 99999) } };
	struct stat status;

	ck_assert_int_eq(stat("/proc/self/mountinfo", &status), 0);
	user[1].device = status.st_dev;
	user[2].device = makedev(7, 99998);
	strcpy(user[2].who, "of the look before");
	users_find(user, 3);
	ck_assert_str_eq(user[0].who, "");
	ck_assert_msg(strncmp(user[1].who, "mounted at /", 12) == 0, "%s", user[1].who);
	ck_assert_int_eq(user[1].pid, 0);
	ck_assert_str_eq(user[2].who, "");
}
END_TEST

START_TEST(names_of_processes)
{
	char name[USERS_WHO_MAX];

	prctl(PR_SET_NAME, "db\twriter");
	users_command(getpid(), name, sizeof(name));
	ck_assert_str_eq(name, "db\\x09writer");
	users_command(-1, name, sizeof(name));
	ck_assert_str_eq(name, "?");
}
END_TEST
