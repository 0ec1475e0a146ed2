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

START_TEST(a_device_without_users_has_no_name)
{
	struct user user[2] = { { .device = makedev(7, 99999) }, { .device = makedev(7, 99998) } };

	strcpy(user[1].who, "of the look before");
	user[1].pid = getppid();
	users_find(user, 2, USERS_OPENS, nullptr);
	ck_assert_str_eq(user[0].who, "");
	ck_assert_str_eq(user[1].who, "");
	ck_assert_int_eq(user[1].pid, 0);
}
END_TEST

START_TEST(the_first_row_of_a_device_or_file_names_its_user)
{
	struct user_row row[] = {
		{ .user = { makedev(7, 99997), USERS_OWN_MOUNTS, 0, "mounted at /a" }, .point = "/a", .file = "/dev/vx/rdsk/g/v" },
		{ .user = { makedev(7, 99999), USERS_MOUNTS, 0, "mounted at /b" }, .point = "/b" },
		{ .user = { makedev(7, 99999), USERS_OPENS, 7, "dd" } },
		{ .user = { makedev(7, 99998), USERS_OPENS, 8, "fio" } },
	};
	struct users users = { row, 4, USERS_OPENS };
	struct user mounted = { .device = makedev(7, 99999) }, opened = { .device = makedev(7, 99998) };

	users_look_up(&users, USERS_OPENS, nullptr, &mounted);
	ck_assert_str_eq(mounted.who, "mounted at /b");
	users_look_up(&users, USERS_MOUNTS, nullptr, &opened);
	ck_assert_str_eq(opened.who, "");
	users_look_up(&users, USERS_MOUNTS, "/dev/vx/rdsk/g/v", &opened);
	ck_assert_str_eq(opened.who, "mounted at /a");
	users_look_up(&users, USERS_OPENS, nullptr, &opened);
	ck_assert_str_eq(opened.who, "fio");
	ck_assert_int_eq(opened.pid, 8);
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
