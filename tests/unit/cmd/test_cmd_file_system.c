// SPDX-License-Identifier: GPL-2.0-or-later
/* vxresize finds out whether a block device can grow while it is in use. */
#include <sys/personality.h>

#include "tests/unit/lib/fake_sys.h"
#include "tests/unit/lib/suite.h"
#include "vxconfigd/cmd/volume/file_system.h"

TEST_CASE("device", .setup = fake_sys_enter);

START_TEST(the_report_of_vxiod_outranks_the_version_of_the_kernel)
{
	struct file_system fs = { .device = "/dev/loop0" };

	fake_sys_make("disk loop0 0; disk ublkb0 1");
	ck_assert_int_ge(personality(UNAME26), 0); /* The kernel now calls itself 2.6. */
	ck_assert(file_system_device_grows_in_use(&fs));
	fs.device = "/dev/ublkb0";
	ck_assert(!file_system_device_grows_in_use(&fs));
	fs.driver_grows_in_use = true;
	ck_assert(file_system_device_grows_in_use(&fs));
}
END_TEST
