// SPDX-License-Identifier: GPL-2.0-or-later
/* The paths of dm-multipath maps and NVMe namespaces are counted in a tree like that of sysfs. */
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>

#include <linux/dm-ioctl.h>

#include "base/device/disk_paths.h"
#include "tests/unit/lib/fake_sys.h"
#include "tests/unit/lib/suite.h"

/* The namespaces n1 and n11 with two controllers each. */
#define NVME \
	"for n in 1 11; do disk nvme-subsys0/nvme0n$n $n\n" \
	"ln -s .. nvme-subsys0/nvme0n$n/device; done\n" \
	"for c in 0 1; do put nvme$c/state live; put nvme$c/transport tcp\n" \
	"ln -s ../nvme$c nvme-subsys0; for n in 1 11; do\n" \
	"put nvme$c/nvme0c${c}n$n/ana_state optimized; ln -s .. nvme$c/nvme0c${c}n$n/device\n" \
	"done; done\n"
#define MAP \
	"disk dm-0 0; put dm-0/dm/uuid mpath-3600a; put dm-0/dm/name mpatha; mkdir dm-0/slaves\n" \
	"for m in 1 16; do disk sd$m $m; put sd$m/device/state running\n" \
	"ln -s ../../sd$m dm-0/slaves; done\n"
#define CONTROL "put /dev/mapper/control ''\n"

/* This replaces the C library's function, and answers as device-mapper does. */
int ioctl(int, unsigned long request, ...)
{
	static const char line[] = "2 0 0 0 1 1 A 0 2 2 240:1 A 0 0 1 240:16 F 1 0 1 ";
	static const char table[] = "1 queue_if_no_path 0 1 1 service-time 0 2 1 240:1 1 240:16 1 ";
	va_list arguments;

	va_start(arguments, request);

	struct dm_ioctl *head = va_arg(arguments, struct dm_ioctl *);

	va_end(arguments);
	if (request != DM_TABLE_STATUS || strcmp(head->name, "mpatha") != 0) {
		errno = ENXIO;
		return -1;
	}
	head->target_count = 1;
	head->data_start = sizeof(*head);
	snprintf((char *)head + head->data_start + sizeof(struct dm_target_spec), sizeof(table),
		 "%s", (head->flags & DM_STATUS_TABLE_FLAG) != 0 ? table : line);
	return 0;
}

static const struct {
	const char *tree, *device;
	unsigned int all, up;
} cases[] = {
	{ NVME, "/dev/nvme0n1", 2, 2 },
	{ NVME "put nvme1/state connecting", "/dev/nvme0n1", 2, 1 },
	{ NVME "put nvme1/nvme0c1n1/ana_state inaccessible", "/dev/nvme0n1", 2, 1 },
	{ NVME "put nvme1/nvme0c1n1/ana_state non-optimized", "/dev/nvme0n1", 2, 2 },
	{ NVME "rm nvme-subsys0/nvme1", "/dev/nvme0n1", 1, 1 },
	{ NVME "rm nvme-subsys0/nvme[01]", "/dev/nvme0n1", 1, 0 },
	{ NVME "rm nvme-subsys0/nvme1; put nvme0/transport pcie", "/dev/nvme0n1", 0, 0 },
	{ NVME "cd nvme-subsys0/nvme0n1; disk nvme0n1p1 2; put nvme0n1p1/partition 1",
	  "/dev/nvme0n1p1", 2, 2 },
	{ MAP, "/dev/dm-0", 2, 2 },
	{ MAP CONTROL, "/dev/dm-0", 2, 1 },
	{ MAP CONTROL "put sd1/device/state offline", "/dev/dm-0", 2, 0 },
	{ MAP CONTROL "put dm-0/dm/name removed", "/dev/dm-0", 2, 2 },
	{ MAP, "/dev/sd1", 0, 0 },
};

TEST_CASE("sysfs", .setup = fake_sys_enter);

START_LOOP_TEST(paths_are_counted, 0, sizeof(cases) / sizeof(cases[0]))
{
	fake_sys_make(cases[_i].tree);

	const struct disk_paths count = disk_paths_count(cases[_i].device);

	ck_assert_uint_eq(count.all, cases[_i].all);
	ck_assert_uint_eq(count.up, cases[_i].up);
	ck_assert_int_eq(count.multipath, cases[_i].all > 0);
}
END_TEST

START_TEST(a_map_that_queues_is_noticed)
{
	fake_sys_make(MAP CONTROL);
	ck_assert(disk_paths_count("/dev/dm-0").queues);
	ck_assert(!disk_paths_count("/dev/sd1").queues);
}
END_TEST

/* The second path of the map gets a transport. */
#define TRANSPORT \
	MAP "rm -r sd16/device; put port/target/lun/timeout 30; ln -s ../port/target/lun " \
	    "sd16/device\n"
#define ISCSI(ping_s) \
	TRANSPORT "put port/iscsi_session/session1/recovery_tmo 5\n" \
		  "c=port/connection1:0/iscsi_connection/connection1:0\n" \
		  "put $c/recv_tmo 3; put $c/ping_tmo " ping_s
#define FC(fast_s) \
	TRANSPORT "p=port/fc_remote_ports/rport-1:0-0; put $p/dev_loss_tmo 600\n" \
		  "put $p/fast_io_fail_tmo " fast_s

static const struct {
	const char *tree;
	unsigned int seconds;
} failovers[] = {
	{ MAP, 0 }, { ISCSI("4"), 12 }, { ISCSI("0"), 35 }, { FC("5"), 5 }, { FC("off"), 600 },
};

START_LOOP_TEST(the_slowest_path_gives_the_time_of_a_failover, 0,
		sizeof(failovers) / sizeof(failovers[0]))
{
	fake_sys_make(failovers[_i].tree);
	ck_assert_uint_eq(disk_paths_count("/dev/dm-0").failover_s, failovers[_i].seconds);
}
END_TEST
