// SPDX-License-Identifier: GPL-2.0-or-later
/* UDIDs and holes of SCSI, NVMe, virtio and multipath devices, from a tree like sysfs. */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/device/sysfs.h"
#include "base/device/udid.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/lib/temp.h"

#define HBA "devices/pci0000:00/0000:00:10.0/"
#define SDB HBA "host2/target2:0:1/2:0:1:7"
#define SDC HBA "host3/target3:0:4/3:0:4:0"
#define VDA "devices/pci0000:00/0000:00:05.0/virtio2"
#define VIRTUAL "devices/virtual/block/"

/* A text that begins with "->" makes a link to that directory. */
static const char *const tree[][2] = {
	{ SDB "/wwid", "t10.ACME    Disk   0042  \n" },
	{ SDB "/block/sdb/device", "->" SDB },
	{ SDB "/block/sdb/holders/dm-0", "->" VIRTUAL "dm-0" },
	{ SDB "/block/sdb/sdb1/partition", "1\n" },
	{ SDB "/block/sdb/sdb10/partition", "10\n" },
	{ SDC "/block/sdc/device", "->" SDC },
	{ VDA "/block/vda/device", "->" VDA },
	{ VDA "/block/vda/serial", "" },
	{ VDA "/block/vdb/serial", "shared-1" },
	{ VIRTUAL "nvme0n1/wwid", "eui.0025\n" },
	{ VIRTUAL "dm-0/dm/uuid", "mpath-1ACME_Disk_0042\n" },
	{ VIRTUAL "dm-0/slaves/sdb", "->" SDB "/block/sdb" },
	{ VIRTUAL "dm-0/holders/dm-1", "->" VIRTUAL "dm-1" },
	{ VIRTUAL "dm-1/dm/uuid", "part1-mpath-1ACME_Disk_0042\n" },
	{ VIRTUAL "dm-1/slaves/dm-0", "->" VIRTUAL "dm-0" },
	{ VIRTUAL "dm-2/dm/uuid", "LVM-abc\n" },
};

static const struct {
	const char *dir;
	const char *udid;
	int map_error;
	const char *map;
} devices[] = {
	{ SDB "/block/sdb", "wwid:t10.ACME_Disk_0042", 0, "/dev/dm-0" },
	{ VIRTUAL "dm-0", "wwid:t10.ACME_Disk_0042", -ENOENT, "" },
	{ SDB "/block/sdb/sdb1", "wwid:t10.ACME_Disk_0042#1", 0, "/dev/dm-1" },
	{ SDB "/block/sdb/sdb10", "wwid:t10.ACME_Disk_0042#10", -ENXIO, "" },
	{ VIRTUAL "dm-1", "wwid:t10.ACME_Disk_0042#1", -ENOENT, "" },
	{ VIRTUAL "nvme0n1", "wwid:eui.0025", -ENOENT, "" },
	{ VIRTUAL "dm-2", "uuid:LVM-abc", -ENOENT, "" },
	{ VDA "/block/vdb", "serial:shared-1", -ENOENT, "" },
	{ VDA "/block/vda", "bus:/pci0000:00/0000:00:05.0", -ENOENT, "" },
	{ SDC "/block/sdc", "bus:/pci0000:00/0000:00:10.0/:0:4:0", -ENOENT, "" },
};

static void tree_add(const char *root, const char *name, const char *text)
{
	char path[PATH_MAX];
	char target[PATH_MAX];

	snprintf(path, sizeof(path), "%s/%s", root, name);
	for (char *slash = path + strlen(root); (slash = strchr(slash + 1, '/')) != NULL;) {
		*slash = '\0';
		mkdir(path, 0700);
		*slash = '/';
	}
	if (strncmp(text, "->", 2) == 0) {
		snprintf(target, sizeof(target), "%s/%s", root, text + 2);
		ck_assert_int_eq(symlink(target, path), 0);
		return;
	}

	FILE *file = fopen(path, "we");

	ck_assert(file != NULL && fputs(text, file) >= 0 && fclose(file) == 0);
}

START_LOOP_TEST(devices_are_identified, 0, VX_COUNT_OF(devices))
{
	char root[TEMP_PATH_MAX];
	char dir[PATH_MAX];
	char map[PATH_MAX] = "";
	char udid[UDID_SIZE];

	temp_template(root);
	ck_assert_ptr_nonnull(mkdtemp(root));
	for (size_t i = 0; i < VX_COUNT_OF(tree); i++) {
		tree_add(root, tree[i][0], tree[i][1]);
	}
	snprintf(dir, sizeof(dir), "%s/%s", root, devices[_i].dir);
	udid_of_sysfs(dir, udid);
	ck_assert_str_eq(udid, devices[_i].udid);
	ck_assert_int_eq(sysfs_multipath_node(dir, map), devices[_i].map_error);
	ck_assert_str_eq(map, devices[_i].map);
	temp_folder_remove(root);
}
END_TEST

/* V209 */
START_TEST(md_is_found_below_a_device)
{
	static const char *const stack[][2] = {
		{ "sda/sda1/partition", "1\n" },	{ "md0/md/level", "raid1\n" },
		{ "md0/md0p1/partition", "1\n" },	{ "md0/slaves/sda1", "->sda/sda1" },
		{ "dm-0/slaves/md0p1", "->md0/md0p1" }, { "dm-1/slaves/sda1", "->sda/sda1" },
	};
	static const char *const names[] = { "md0", "md0/md0p1", "dm-0", "sda/sda1", "dm-1" };
	char root[TEMP_PATH_MAX];
	char dir[PATH_MAX];

	temp_template(root);
	ck_assert_ptr_nonnull(mkdtemp(root));
	for (size_t i = 0; i < VX_COUNT_OF(stack); i++) {
		tree_add(root, stack[i][0], stack[i][1]);
	}
	for (size_t i = 0; i < VX_COUNT_OF(names); i++) {
		snprintf(dir, sizeof(dir), "%s/%s", root, names[i]);
		ck_assert_msg(sysfs_lies_on_md(dir) == (i < 3), "%s", names[i]);
	}
	temp_folder_remove(root);
}
END_TEST

/* V191 */
START_TEST(an_array_is_found_below_a_device)
{
	static const char *const stack[][2] = {
		{ "host2/session1/sdb/sdb1/partition", "1\n" },
		{ "host3/rport-3:0-1/sdc/size", "8\n" },
		{ "ata1/sda/size", "8\n" },
		{ "virtio1/block/vda/size", "8\n" },
		{ "host4/port-4:0/end_device-4:0/sdd/size", "8\n" },
		{ "virtual/nvme-fabrics/ctl/nvme1/nvme1c1n1/size", "8\n" },
		{ "0000:01:00.0/nvme/nvme0/nvme0c0n1/size", "8\n" },
		{ "virtual/block/dm-0/slaves/sdc", "->host3/rport-3:0-1/sdc" },
		{ "virtual/block/dm-1/slaves/sda", "->ata1/sda" },
		{ "virtual/nvme-subsystem/s1/nvme1n1/multipath/c",
		  "->virtual/nvme-fabrics/ctl/nvme1/nvme1c1n1" },
		{ "virtual/nvme-subsystem/s0/nvme0n1/multipath/c",
		  "->0000:01:00.0/nvme/nvme0/nvme0c0n1" },
	};
	/* The first three are inside the host. */
	static const char *const names[] = { "ata1/sda",
					     "virtual/block/dm-1",
					     "virtual/nvme-subsystem/s0/nvme0n1",
					     "host2/session1/sdb/sdb1",
					     "virtual/block/dm-0",
					     "virtual/nvme-subsystem/s1/nvme1n1",
					     "virtio1/block/vda",
					     "host4/port-4:0/end_device-4:0/sdd" };
	char root[TEMP_PATH_MAX];
	char dir[PATH_MAX];

	temp_template(root);
	ck_assert_ptr_nonnull(mkdtemp(root));
	for (size_t i = 0; i < VX_COUNT_OF(stack); i++) {
		tree_add(root, stack[i][0], stack[i][1]);
	}
	for (size_t i = 0; i < VX_COUNT_OF(names); i++) {
		snprintf(dir, sizeof(dir), "%s/%s", root, names[i]);
		ck_assert_msg(sysfs_lies_in_array(dir) == (i >= 3), "%s", names[i]);
	}
	temp_folder_remove(root);
}
END_TEST

/* Only NVMe says by this limit that it stores zeroes; loop and others leave it at 0 in any case. */
START_LOOP_TEST(nvme_without_deallocate_gets_no_holes, 0, 4)
{
	static const char *const limits[][2] = {
		{ "nvme0n1/queue/write_zeroes_unmap_max_bytes", "0\n" },
		{ "nvme1n1/queue/write_zeroes_unmap_max_bytes", "1048576\n" },
		{ "nvme2n1/queue/write_zeroes_max_bytes", "1048576\n" },
		{ "loop0/queue/write_zeroes_unmap_max_bytes", "0\n" },
	};
	char root[TEMP_PATH_MAX];
	char dir[PATH_MAX];

	temp_template(root);
	ck_assert_ptr_nonnull(mkdtemp(root));
	tree_add(root, limits[_i][0], limits[_i][1]);
	snprintf(dir, sizeof(dir), "%s/%.*s", root, (int)strcspn(limits[_i][0], "/"),
		 limits[_i][0]);
	ck_assert_int_eq(sysfs_punches_holes(dir), _i != 0);
	temp_folder_remove(root);
}
END_TEST
