// SPDX-License-Identifier: GPL-2.0-or-later
/* The paths, controllers and array of a disk are read from a directory tree like that of sysfs. */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tests/unit/lib/suite.h"
#include "tests/unit/lib/temp.h"
#include "vxconfigd/cmd/disk/disk_hardware.h"

#define NAME_SIZE 128

static char root[TEMP_PATH_MAX];
static struct disk_hardware hardware;

static void tree_enter(void)
{
	temp_template(root);
	ck_assert_ptr_nonnull(mkdtemp(root));
	ck_assert_int_eq(chdir(root), 0);
	hardware = (struct disk_hardware){ .enclosure = "disk" };
}

static void tree_leave(void)
{
	ck_assert_int_eq(chdir("/"), 0);
	temp_folder_remove(root);
}

static void file_make(const char *dir, const char *name, const char *text)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/%s", dir, name);

	FILE *file = fopen(path, "we");

	ck_assert_ptr_nonnull(file);
	fprintf(file, "%s\n", text);
	fclose(file);
}

static void link_make(const char *dir, const char *name, const char *target)
{
	char path[PATH_MAX];
	char text[PATH_MAX];

	snprintf(path, sizeof(path), "%s/%s", dir, name);
	snprintf(text, sizeof(text), "%s/%s", root, target);
	ck_assert_int_eq(symlink(text, path), 0);
}

static void device_make(const char *name, const char *address, const char *state)
{
	ck_assert_int_eq(mkdir(name, 0700), 0);
	ck_assert_int_eq(mkdir(address, 0700), 0);
	link_make(name, "device", address);
	file_make(address, "state", state);
	file_make(address, "vendor", "ACME    ");
	file_make(address, "model", "Big Array\033 9  ");
}

static void map_make(const char *uuid)
{
	ck_assert_int_eq(mkdir("dm-0", 0700), 0);
	ck_assert_int_eq(mkdir("dm-0/dm", 0700), 0);
	ck_assert_int_eq(mkdir("dm-0/slaves", 0700), 0);
	file_make("dm-0/dm", "uuid", uuid);
}

static void add(const char *name)
{
	char dir[PATH_MAX];

	ck_assert_ptr_nonnull(realpath(name, dir));
	disk_hardware_add(&hardware, dir);
}

static void path_check(const char *name, const char *controller, bool enabled)
{
	size_t i = 0;

	while (i < hardware.path_count && strcmp(hardware.path[i].name, name) != 0) {
		i++;
	}
	ck_assert_uint_lt(i, hardware.path_count);
	ck_assert_str_eq(hardware.path[i].controller, controller);
	ck_assert_int_eq(hardware.path[i].enabled, enabled);
}

TEST_CASE("sysfs", .setup = tree_enter, .teardown = tree_leave);

START_TEST(test_map_has_each_path_once)
{
	map_make("mpath-3600a");
	device_make("sdb", "3:0:0:1", "running");
	device_make("sdc", "12:0:0:1", "transport-offline");
	link_make("dm-0/slaves", "sdb", "sdb");
	link_make("dm-0/slaves", "sdc", "sdc");
	add("dm-0");
	add("sdb");
	ck_assert_uint_eq(hardware.path_count, 2);
	ck_assert_uint_eq(hardware.enabled_count, 1);
	path_check("sdb", "c3", true);
	path_check("sdc", "c12", false);
	ck_assert_str_eq(hardware.vendor, "ACME");
	ck_assert_str_eq(hardware.enclosure, "acme_big_array__9");
}
END_TEST

START_TEST(test_other_map_is_its_own_path)
{
	map_make("LVM-abc");
	device_make("sdb", "3:0:0:1", "running");
	link_make("dm-0/slaves", "sdb", "sdb");
	add("dm-0");
	ck_assert_uint_eq(hardware.path_count, 1);
	path_check("dm-0", "c-", true);
	ck_assert_str_eq(hardware.enclosure, "disk");
}
END_TEST

START_TEST(test_partition_has_the_path_of_its_disk)
{
	device_make("nvme0n1", "nvme0", "live");
	ck_assert_int_eq(mkdir("nvme0n1/nvme0n1p2", 0700), 0);
	file_make("nvme0n1/nvme0n1p2", "partition", "2");
	add("nvme0n1/nvme0n1p2");
	ck_assert_uint_eq(hardware.path_count, 1);
	path_check("nvme0n1", "c-", true);
}
END_TEST

START_TEST(test_nvme_namespace_has_a_path_for_each_controller)
{
	ck_assert_int_eq(mkdir("nvme-subsys0", 0700), 0);
	ck_assert_int_eq(mkdir("nvme0n1", 0700), 0);
	link_make("nvme0n1", "device", "nvme-subsys0");
	device_make("nvme0c0n1", "nvme0", "live");
	device_make("nvme0c1n1", "nvme1", "connecting");
	link_make("nvme0", "nvme0c0n1", "nvme0c0n1");
	link_make("nvme1", "nvme0c1n1", "nvme0c1n1");
	link_make("nvme-subsys0", "nvme0", "nvme0");
	link_make("nvme-subsys0", "nvme1", "nvme1");
	add("nvme0n1");
	ck_assert_uint_eq(hardware.path_count, 2);
	path_check("nvme0c0n1", "c-", true);
	path_check("nvme0c1n1", "c-", false);
}
END_TEST

START_TEST(test_paths_are_limited)
{
	map_make("mpath-3600a");
	for (int i = 0; i < HARDWARE_PATHS_MAX + 2; i++) {
		char name[NAME_SIZE];
		char address[NAME_SIZE];

		snprintf(name, sizeof(name), "sd%d", i);
		snprintf(address, sizeof(address), "%d:0:0:1", i);
		device_make(name, address, "running");
		link_make("dm-0/slaves", name, name);
	}
	add("dm-0");
	ck_assert_uint_eq(hardware.path_count, HARDWARE_PATHS_MAX);
	ck_assert_uint_eq(hardware.enabled_count, HARDWARE_PATHS_MAX);
}
END_TEST

START_LOOP_TEST(test_file_has_one_path, 0, 2)
{
	Vx__DiskInfo disk = VX__DISK_INFO__INIT;

	disk.device = "d1";
	disk.target = root;
	disk.status = _i == 0 ? "online" : "error";
	disk_hardware_read(&disk, &hardware);
	ck_assert_uint_eq(hardware.path_count, 1);
	ck_assert_uint_eq(hardware.enabled_count, _i == 0);
	path_check("d1", "c-", _i == 0);
}
END_TEST
