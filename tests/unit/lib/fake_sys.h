/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Empty directories in the place of /sys and /dev, which a test fills. It needs root. */
#ifndef VX_TESTS_UNIT_FAKE_SYS_H
#define VX_TESTS_UNIT_FAKE_SYS_H

#include <check.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mount.h>

static inline void fake_sys_enter(void)
{
	ck_assert_int_eq(unshare(CLONE_NEWNS), 0);
	ck_assert_int_eq(mount("none", "/", NULL, MS_REC | MS_PRIVATE, NULL), 0);
	ck_assert_int_eq(mount("tmpfs", "/sys", "tmpfs", MS_NODEV, NULL), 0);
	ck_assert_int_eq(mount("tmpfs", "/dev", "tmpfs", MS_NODEV, NULL), 0);
}

/*
 * Runs a shell script in /sys/devices. In it, `put FILE TEXT` writes an attribute, and
 * `disk DIRECTORY MINOR` makes a block device with the major number 240 and its node in /dev.
 */
static inline void fake_sys_make(const char *script)
{
	char *command;

	ck_assert_int_gt(
		asprintf(&command,
			 "set -e; mkdir -p /sys/devices /sys/dev/block /sys/class/block\n"
			 "cd /sys/devices\n"
			 "put() { mkdir -p \"${1%%/*}\"; echo \"$2\" >\"$1\"; }\n"
			 "disk() { put $1/dev 240:$2; mknod /dev/${1##*/} b 240 $2\n"
			 "ln -s $PWD/$1 /sys/dev/block/240:$2; ln -s $PWD/$1 /sys/class/block\n"
			 "ln -s /sys/class/block $1/subsystem; }\n%s",
			 script),
		0);
	/* NOLINTNEXTLINE(bugprone-command-processor,cert-env33-c): the test has the script */
	ck_assert_int_eq(system(command), 0);
	free(command);
}

#endif
