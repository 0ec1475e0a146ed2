// SPDX-License-Identifier: GPL-2.0-or-later
/* A second path to a disk is noticed before its multipath map exists. */
#include <limits.h>

#include "tests/unit/lib/fake_sys.h"
#include "tests/unit/lib/suite.h"
#include "vxconfigd/disk/disk_stack.h"

#define TWO_DISKS "put /etc/multipath.conf ''; disk first 1; disk second 2\n"

static const struct {
	const char *tree;
	enum disk_multipath wanted;
} cases[] = {
	{ TWO_DISKS "put first/device/wwid naa.1; put second/device/wwid naa.1",
	  MULTIPATH_EXPECTED },
	{ TWO_DISKS "put first/wwid eui.1; put second/wwid eui.1", MULTIPATH_EXPECTED },
	{ TWO_DISKS "put first/wwid eui.1; put second/wwid eui.2", MULTIPATH_POSSIBLE },
	/* NVMe's native multipath needs no map. */
	{ TWO_DISKS "put first/wwid eui.1; put second/wwid eui.1; put second/hidden 1",
	  MULTIPATH_POSSIBLE },
};

TEST_CASE("sysfs", .setup = fake_sys_enter);

START_LOOP_TEST(a_second_path_has_the_same_wwid, 0, sizeof(cases) / sizeof(cases[0]))
{
	char map[PATH_MAX];

	ck_assert_int_eq(mount("tmpfs", "/etc", "tmpfs", 0, NULL), 0);
	fake_sys_make(cases[_i].tree);
	ck_assert_int_eq(disk_stack_multipath("/dev/first", map), cases[_i].wanted);
}
END_TEST
