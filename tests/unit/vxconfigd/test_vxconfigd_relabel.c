// SPDX-License-Identifier: GPL-2.0-or-later
/* The repair of a private region: of a lost label (D34), and of a config copy (D23). */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/disk_files.h"
#include "vxconfigd/disk/disk_restore.h"
#include "vxconfigd/group/copy_repair.h"

static const struct {
	struct restore_evidence evidence;
	enum restore_proof proof;
} cases[] = {
	{ { "id", "wwid:1", "", "", "" }, RESTORE_UNPROVEN },
	{ { "id", "wwid:1", "wwid:1", "id", "" }, RESTORE_PROVEN },
	{ { "id", "wwid:1", "", "", "id" }, RESTORE_PROVEN },
	{ { "id", "bus:1", "bus:1", "id", "" }, RESTORE_UNPROVEN }, /* a new disk in the slot */
	{ { "id", "bus:1", "bus:1", "id", "id" }, RESTORE_PROVEN },
	{ { "id", "wwid:2", "wwid:1", "", "id" }, RESTORE_OTHER }, /* a clone */
	{ { "id", "wwid:1", "wwid:1", "later", "" }, RESTORE_OTHER },
	{ { "id", "wwid:1", "wwid:1", "id", "other" }, RESTORE_OTHER },
};

TEST_CASE("pure");

START_LOOP_TEST(evidence_is_judged, 0, (int)VX_COUNT_OF(cases))
{
	ck_assert_int_eq(restore_judge(&cases[_i].evidence), cases[_i].proof);
}
END_TEST

START_TEST(repairs_of_a_failing_copy_back_off)
{
	struct copy_repair repair = { 0 };

	copy_repair_note_attempt(&repair, 1000);

	const uint32_t first_ms = repair.pause_ms;

	ck_assert_uint_gt(repair.not_before_ms, 1000);
	for (unsigned int i = 1; i < 40; i++) {
		copy_repair_note_attempt(&repair, repair.not_before_ms);
		ck_assert_uint_eq(repair.pause_ms, first_ms << (i < 7 ? i : 7));
	}
	copy_repair_note_attempt(&repair, repair.not_before_ms + 2 * (uint64_t)repair.pause_ms);
	ck_assert_uint_eq(repair.pause_ms, first_ms);
}
END_TEST

static void overwrite(const char *device, const void *data, size_t size, off_t offset)
{
	int fd = open(disk_by_device(set, device)->path, O_WRONLY | O_CLOEXEC);

	ck_assert(fd >= 0 && pwrite(fd, data, size, offset) == (ssize_t)size);
	close(fd);
	scan();
}

static int restore(const char *device, const struct disk_label *label, bool force, bool dry_run)
{
	const struct disk_restore wanted = { disk_by_device(set, device), *label, force, dry_run };

	disk_label_restore(set, &wanted, on_written, NULL);
	wait_answer();

	int error = answer.error;

	scan();
	return error;
}

/* Returns the label that c1 had. */
static struct disk_label lose_label(void)
{
	static const uint8_t zeroes[LABEL_BLOCKS * VX_BLOCK];

	scan();
	ck_assert_int_eq(setup_disk("c1", 2048, false), 0);
	ck_assert_int_eq(setup_disk("c2", 2048, false), 0);
	scan();

	struct disk_label label = owner("c1", "1.1.a", "data").label;

	overwrite("c1", zeroes, sizeof(zeroes), 0);
	ck_assert(disk_lacks_label(disk_by_device(set, "c1")));
	return label;
}

TEST_CASE("files", .setup = files_setup, .teardown = files_teardown, .timeout_s = 60);

START_TEST(a_label_is_restored)
{
	struct disk_label label = lose_label();

	ck_assert_int_eq(restore("c1", &label, false, true), 0);
	ck_assert_ptr_null(disk_by_id(set, label.diskid));
	ck_assert_int_eq(restore("c1", &label, false, false), 0);
	ck_assert_str_eq(disk_by_id(set, label.diskid)->label.group, "data");
}
END_TEST

START_TEST(force_spares_a_labelled_or_small_device)
{
	struct disk_label label = lose_label();

	ck_assert_int_eq(restore("c2", &label, true, false), -VX_E_BUSY);
	file_make("c3", DISK_BYTES / 2);
	ck_assert_int_eq(restore("c3", &label, true, false), -VX_E_NOSPACE);
	ck_assert_ptr_null(disk_by_id(set, label.diskid));
}
END_TEST

START_TEST(a_foreign_signature_needs_force)
{
	struct disk_label label = lose_label();

	overwrite("c1", "SBD_SBD_", 8, 0);
	ck_assert_int_eq(restore("c1", &label, false, false), -VX_E_EXISTS);
	ck_assert_int_eq(restore("c1", &label, true, false), 0);
}
END_TEST
