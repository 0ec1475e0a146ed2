// SPDX-License-Identifier: GPL-2.0-or-later
/* Descriptions, the bounds of the backups (D36), and the devices of a restore (D37). */
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "tests/unit/lib/suite.h"
#include "vxconfigd/describe/backup_file.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/plan/group/restore_config.h"
#include "vxconfigd/store/backup_writer.h"
#include "vxconfigd/store/restore_devices.h"

static const char sample[] =
	"dg data dgid=1.2.a shared=on cluster=c epoch=256 seq=1 next_rid=9 records=5\n"
	"dm d1 rid=1 diskid=x pub_len=4096 nconfig=on\n"
	"vol v rid=2 len=64 plex=p comment=\"a \\\"b\\\"\"\n"
	"plex p rid=3 len=64 state=CLEAN sd=s:0\n"
	"sd s rid=4 d1,0,64\n";

static Vx__Config *config_of(const char *text, size_t length)
{
	Vx__Description *description;
	char reason[VX_REASON_MAX];
	Vx__Config *config = NULL;

	if (description_parse(text, length, &description, reason) == 0) {
		(void)restore_config_read(description, &config, reason); /* It leaves NULL. */
		proto_free(description);
	}
	return config;
}

TEST_CASE("backup", .timeout_s = 120);

START_TEST(a_mistake_is_refused_with_its_line)
{
	static const char text[] = "\xef\xbb\xbf# saved\r\n\r\nvol v\r\n  len = lots\r\n";
	Vx__Description *description;
	char reason[VX_REASON_MAX];

	ck_assert_int_eq(description_parse(text, strlen(text), &description, reason), -VX_E_SYNTAX);
	ck_assert_ptr_nonnull(strstr(reason, "line 4: len=lots"));
}
END_TEST

/* The fuzz target: whatever damaged text is accepted, its backup reads back the same. */
START_TEST(damaged_text_is_refused_or_survives_a_backup)
{
	const struct description_style style = { .brief = true };
	const Vx__Description head = VX__DESCRIPTION__INIT;
	unsigned int seed = 1;
	int accepted = 0;

	for (int round = 0; round < 20000; round++) {
		char text[sizeof(sample)];
		char *saved;
		size_t length;

		memcpy(text, sample, sizeof(text));
		for (int i = 0; i < round % 4; i++) {
			int byte =
				i == 1 ? rand_r(&seed) : sample[rand_r(&seed) % (int)sizeof(text)];

			text[rand_r(&seed) % (int)sizeof(text)] = (char)byte;
		}

		Vx__Config *config = config_of(text, sizeof(text) - 1);

		if (config == NULL) {
			continue;
		}

		FILE *out = open_memstream(&saved, &length);

		description_write_backup(config, &head, &style, out);
		fclose(out);

		Vx__Config *again = config_of(saved, length);

		ck_assert_msg(again != NULL && proto_equal(config, again), "round %d", round);
		accepted++;
		proto_free(config);
		proto_free(again);
		free(saved);
	}
	ck_assert_int_gt(accepted, 5000);
}
END_TEST

static void change(struct backup_writer *writer, uint64_t seq, bool automatic, bool removes)
{
	struct backup_pass pass = { .change = record_alloc(1, sizeof(*pass.change)), .count = 1 };
	char reason[VX_REASON_MAX];

	*pass.change = (struct backup_change){ .dgid = "1.2.a",
					       .epoch = 256,
					       .seq = seq,
					       .command = proto_string(""),
					       .automatic = automatic };
	if (seq == 1) {
		pass.change->config = config_of(sample, strlen(sample));
	} else {
		pass.change->delta = PROTO_NEW(vx__delta, Vx__Delta);
	}
	for (uint64_t rid = 2; seq > 1 && removes && rid <= 4; rid++) {
		PROTO_ADD(pass.change->delta->del_rid, pass.change->delta->n_del_rid, rid);
	}
	ck_assert_int_eq(backup_writer_run(writer, &pass, reason), 0);
}

START_TEST(the_backup_from_before_a_removal_outlasts_other_changes)
{
	char root[] = "/tmp/vxha-backup-XXXXXX";
	struct backup_writer *writer = backup_writer_create(mkdtemp(root));
	struct backup_files files;
	char directory[PATH_MAX];
	uint64_t seq = 1;

	snprintf(directory, sizeof(directory), "%s/data.1.2.a", root);
	change(writer, seq++, false, false);
	change(writer, seq++, false, true);
	while (seq < 40) {
		change(writer, seq++, true, false);
	}
	ck_assert_int_eq(backup_files_list(directory, &files), 0);
	ck_assert_uint_eq(files.count, 4); /* the automatic changes have left one */
	backup_files_free(&files);
	while (seq < 80) {
		change(writer, seq++, false, false);
	}
	ck_assert_int_eq(backup_files_list(directory, &files), 0);
	ck_assert_uint_eq(files.count, VX_BACKUPS_MAX + 1);
	ck_assert(files.file[VX_BACKUPS_MAX].before_removal);
	ck_assert_uint_eq(files.file[VX_BACKUPS_MAX].seq, 1);
	for (size_t i = 0; i < files.count; i++) {
		remove(files.file[i].path);
	}
	remove(directory);
	remove(root);
	backup_files_free(&files);
	backup_writer_free(writer);
}
END_TEST

START_TEST(only_a_proven_and_free_device_is_restored)
{
	struct restore_wanted wanted = { "g", "x", "c", "bus:1", "serial:1" };
	struct disk device = { .label = { .diskid = "x", .dgid = "g", .cluster = "c" } };
	char text[VX_REASON_MAX];

	ck_assert_str_eq(restore_identifying_udid(&wanted), "");
	wanted.backup_udid = "wwid:1";
	ck_assert_str_eq(restore_identifying_udid(&wanted), "wwid:1");
	ck_assert(restore_may_write(&wanted, &device, "x", text));
	device.label.cluster[0] = 'd';
	ck_assert(!restore_may_write(&wanted, &device, "x", text));
	device.label = (struct disk_label){ .diskid = "y", .dgid = "h" };
	ck_assert(!restore_may_write(&wanted, &device, "y", text));
	device = (struct disk){ .error = -VX_E_NOTFOUND };
	ck_assert(!restore_may_write(&wanted, &device, "y", text));
	ck_assert(restore_may_write(&wanted, &device, "x", text));
}
END_TEST
