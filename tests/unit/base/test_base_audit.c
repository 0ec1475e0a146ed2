// SPDX-License-Identifier: GPL-2.0-or-later
/* What is kept for vxdctl audit beside the disk groups. */
#include "base/audit.h"

#include <check.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/proto.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/lib/temp.h"

static char folder[TEMP_PATH_MAX];

static void setup(void)
{
	temp_folder_enter(folder, "VXHA_STATE_DIR");
}

static void teardown(void)
{
	temp_folder_remove(folder);
}

static void keep(const char *daemon, const char *command, const char *reason)
{
	Vx__Audit entry = VX__AUDIT__INIT;
	Vx__Author author = VX__AUTHOR__INIT;

	author.time_ms = UINT64_C(1763712495123);
	author.node = (char[]){ "b" };
	author.uid = UINT32_MAX;
	author.pid = 4711;
	author.command_line = (char *)(uintptr_t)command;
	entry.author = &author;
	entry.group = (char[]){ "data" };
	entry.transaction = (char[]){ "5b1f" };
	entry.outcome = (char[]){ "aborted" };
	entry.reason = (char *)(uintptr_t)reason;
	ck_assert_int_eq(audit_write(daemon, &entry), 0);
}

static Vx__IodReport *kept(void)
{
	Vx__IodReport *report = PROTO_NEW(vx__iod_report, Vx__IodReport);

	audit_read(report);
	ck_assert(report->audits);
	return report;
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(comes_back)
{
	Vx__IodReport *report = kept();

	ck_assert_uint_eq(report->n_audit, 0);
	proto_free(report);
	keep(AUDIT_CONFIGD, "vxdg destroy data", "a\tb\nc");
	keep(AUDIT_CLUSTD, "vxclustadm setmaster b", "");
	report = kept();
	ck_assert_uint_eq(report->n_audit, 2);
	ck_assert_uint_eq(report->audit[0]->author->time_ms, UINT64_C(1763712495123));
	ck_assert_str_eq(report->audit[0]->author->node, "b");
	ck_assert_uint_eq(report->audit[0]->author->uid, UINT32_MAX);
	ck_assert_uint_eq(report->audit[0]->author->pid, 4711);
	ck_assert_str_eq(report->audit[0]->author->command_line, "vxdg destroy data");
	ck_assert_str_eq(report->audit[0]->group, "data");
	ck_assert_str_eq(report->audit[0]->transaction, "5b1f");
	ck_assert_str_eq(report->audit[0]->outcome, "aborted");
	ck_assert_str_eq(report->audit[0]->reason, "a\\x09b\\x0ac");
	ck_assert_str_eq(report->audit[1]->author->command_line, "vxclustadm setmaster b");
	ck_assert_str_eq(report->audit[1]->reason, "");
	proto_free(report);
}
END_TEST

/* The newest stay, whole, and those of a node fit into a packet. */
START_TEST(is_bounded)
{
	char reason[VX_REASON_MAX], command[32];
	struct stat status;
	Vx__IodReport *report;

	for (int i = 0; i < 500; i++) {
		memset(reason, 'r', sizeof(reason));
		reason[1 + i % (int)(sizeof(reason) - 1)] = '\0';
		reason[sizeof(reason) - 1] = '\0';
		snprintf(command, sizeof(command), "%d", i);
		keep(AUDIT_CONFIGD, command, reason);
		keep(AUDIT_CLUSTD, command, reason);
	}
	ck_assert_int_eq(stat("audit.vxconfigd", &status), 0);
	ck_assert_int_le(status.st_size, AUDIT_BYTES_MAX);
	ck_assert_int_gt(status.st_size, AUDIT_BYTES_MAX - 2 * VX_REASON_MAX);
	report = kept();
	ck_assert_uint_lt(vx__iod_report__get_packed_size(report), VX_CPG_MSG_MAX - 1024);
	for (size_t i = 0; i < report->n_audit / 2; i++) {
		snprintf(command, sizeof(command), "%zu", 500 - report->n_audit / 2 + i);
		ck_assert_str_eq(report->audit[i]->author->command_line, command);
	}
	proto_free(report);
}
END_TEST

START_TEST(refusals_leave_what_was_done)
{
	char reason[VX_REASON_MAX] = "";
	Vx__IodReport *report;

	memset(reason, 'r', sizeof(reason) - 1);
	keep(AUDIT_CONFIGD, "vxdg destroy data", "");
	for (int i = 0; i < 2 * AUDIT_BYTES_MAX / VX_REASON_MAX; i++) {
		keep(AUDIT_CONFIGD, "vxvol stop v", reason);
	}
	report = kept();
	ck_assert_str_eq(report->audit[0]->author->command_line, "vxdg destroy data");
	proto_free(report);
}
END_TEST

START_TEST(damage_is_left_out)
{
	FILE *file = fopen("audit.vxconfigd", "w");
	Vx__IodReport *report;

	ck_assert_ptr_nonnull(file);
	fwrite("half\ta line\n\0\n\n\xff", 1, 16, file);
	fclose(file);
	report = kept();
	ck_assert_uint_eq(report->n_audit, 0);
	proto_free(report);
	keep(AUDIT_CONFIGD, "new", "");
	keep(AUDIT_CONFIGD, "newer", "");
	proto_free(kept());
}
END_TEST
