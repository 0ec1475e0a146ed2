// SPDX-License-Identifier: GPL-2.0-or-later
/* What a scan makes of copies, foreign disks and too many paths (D5, D26, D27), on real files. */
#include <limits.h>

#include "tests/unit/vxconfigd/disk_files.h"
#include "tests/unit/lib/suite.h"

#define DGID "1.1.a"

static const char *path_of(const char *name)
{
	static char path[2][PATH_MAX];
	static size_t turn;

	turn = 1 - turn;
	snprintf(path[turn], sizeof(path[turn]), "%s/%s", folder, name);
	return path[turn];
}

static void put(const char *name, off_t offset, const void *data, size_t length)
{
	int fd = open(path_of(name), O_WRONLY | O_CLOEXEC);

	ck_assert_int_eq(pwrite(fd, data, length, offset), (ssize_t)length);
	close(fd);
}

static void copy_label(const char *from, const char *to)
{
	char blocks[LABEL_BLOCKS * VX_BLOCK];
	int fd = open(path_of(from), O_RDONLY | O_CLOEXEC);

	ck_assert_int_eq(read(fd, blocks, sizeof(blocks)), sizeof(blocks));
	close(fd);
	put(to, 0, blocks, sizeof(blocks));
}

/* Makes c2 a disk of a group, and returns its id. */
static const char *member_make(void)
{
	static char diskid[DISK_ID_SIZE];
	struct disk_relabel take;

	scan();
	ck_assert_int_eq(setup_disk("c2", VX_PRIV_LEN_MIN, false), 0);
	take = owner("c2", DGID, "data");
	disk_label_write(set, &take, 1, on_written, NULL);
	wait_answer();
	ck_assert_int_eq(answer.error, 0);
	snprintf(diskid, sizeof(diskid), "%s", take.label.diskid);
	return diskid;
}

static struct memory *remember(void)
{
	char reason[VX_REASON_MAX];
	struct memory *memory = NULL;

	ck_assert_int_eq(memory_open(worker, path_of("disks"), &memory, reason), 0);
	disk_set_identify_by(set, memory, true);
	return memory;
}

static void forget(struct memory *memory)
{
	while (!memory_idle(memory)) {
		scan();
	}
	disk_set_identify_by(set, NULL, true);
	memory_free(memory);
}

TEST_CASE("files", .setup = files_setup, .teardown = files_teardown);

START_TEST(a_copy_is_never_the_disk)
{
	struct memory *memory = remember();
	const char *diskid = member_make();

	copy_label("c2", "c1");
	scan();
	ck_assert_str_eq(disk_by_id(set, diskid)->device, "c2");
	ck_assert_int_eq(disk_by_device(set, "c1")->error, -VX_E_COPY);
	ck_assert(!disk_by_device(set, "c1")->duplicate);
	forget(memory);

	memory = remember(); /* a restart, with the disk away */
	ck_assert_int_eq(rename(path_of("c2"), path_of("away")), 0);
	scan();
	ck_assert_ptr_null(disk_by_id(set, diskid));
	ck_assert_ptr_null(disk_of_group(set, DGID));
	disk_set_accept(set, disk_copy_of(set, diskid));
	ck_assert_str_eq(disk_by_id(set, diskid)->device, "c1");
	forget(memory);
}
END_TEST

START_TEST(nothing_tells_the_copy)
{
	const char *diskid = member_make();

	copy_label("c2", "c1");
	scan();
	ck_assert_ptr_null(disk_by_id(set, diskid));
	ck_assert_int_eq(disk_by_device(set, "c2")->verdict, IDENTITY_AMBIGUOUS);
	disk_probe(set, &diskid, 1, on_probed, NULL);
	wait_answer();
	ck_assert_ptr_nonnull(strstr(answer.reason, "nothing tells which of them is the copy"));
}
END_TEST

/* The copy takes the disk's name between a scan and a use. */
START_TEST(a_name_that_leads_elsewhere_is_not_used)
{
	const char *diskid = member_make();
	struct disk_relabel take = owner("c2", DGID, "renamed");

	copy_label("c2", "c1");
	ck_assert_int_eq(rename(path_of("c1"), path_of("c2")), 0);
	disk_label_write(set, &take, 1, on_written, NULL);
	wait_answer();
	ck_assert_int_eq(answer.error, -ENXIO);
	disk_probe(set, &diskid, 1, on_probed, NULL);
	wait_answer();
	ck_assert_ptr_nonnull(strstr(answer.reason, "is another device now"));
	scan();
	ck_assert_str_eq(disk_by_device(set, "c2")->label.group, "data");
}
END_TEST

static const struct {
	off_t offset;
	const char *magic;
	const char *type;
} signatures[] = {
	{ 0, "SBD_SBD_", "unknown" },
	{ 32, "ORCLDISKDATA", "oracleasm" },
	{ 0, "bluestore block device\n", "ceph_bluestore" },
	{ DISK_BYTES - 65536, "\xfc\x4e\x2b\xa9", "linux_raid_member" },
};

static void put_signature(int index)
{
	uint32_t md_size_kib = htole32((DISK_BYTES - 65536) / 1024);

	put("c1", signatures[index].offset, signatures[index].magic,
	    strlen(signatures[index].magic));
	if (signatures[index].offset > VX_BLOCK) {
		put("c1", signatures[index].offset + 32, &md_size_kib, sizeof(md_size_kib));
	}
}

static const char *content_type(void)
{
	disk_scan_contents(set, on_done, NULL);
	wait_answer();
	return disk_by_device(set, "c1")->content.type;
}

START_LOOP_TEST(foreign_data_is_kept_unless_forced, 0, VX_COUNT_OF(signatures))
{
	put_signature(_i);
	ck_assert_str_eq(content_type(), signatures[_i].type);
	ck_assert_int_eq(setup_disk("c1", VX_PRIV_LEN_MIN, false), -VX_E_EXISTS);
	ck_assert_str_eq(content_type(), signatures[_i].type);
	ck_assert_int_eq(setup_disk("c1", VX_PRIV_LEN_MIN, true), 0);
	ck_assert_str_eq(content_type(), "");

	put_signature(_i); /* another program takes a disk that has our label, and no group */
	ck_assert_str_eq(content_type(), signatures[_i].type);
	ck_assert_int_ne(setup_disk("c1", VX_PRIV_LEN_MIN, false), 0);
}
END_TEST

START_TEST(the_limit_of_paths_costs_no_disk)
{
	char name[32];
	const char *diskid = member_make();

	for (int i = 0; i < VX_DEVICES_MAX; i++) {
		snprintf(name, sizeof(name), "c0-%04d", i);
		ck_assert_int_eq(symlink("c1", path_of(name)), 0);
	}
	scan();
	ck_assert_uint_eq(disk_count(set), VX_DEVICES_MAX);
	ck_assert_uint_eq(disk_set_skipped(set), 4);
	ck_assert_ptr_nonnull(disk_by_id(set, diskid));
}
END_TEST

START_TEST(a_pattern_may_have_a_blank)
{
	struct disk_set *other = NULL;
	char pattern[PATH_MAX];

	file_make("two words", DISK_BYTES);
	snprintf(pattern, sizeof(pattern), "%s/two\\ words %s/c1", folder, folder);
	ck_assert_int_eq(disk_set_create(worker, pattern, &other), 0);
	disk_scan(other, on_done, NULL);
	wait_answer();
	ck_assert_uint_eq(disk_count(other), 2);
	disk_set_free(other);
}
END_TEST
