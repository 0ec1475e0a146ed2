// SPDX-License-Identifier: GPL-2.0-or-later
/* Which device with a label is the disk (D26), and which group gets a name (D30). */
#include <stdio.h>
#include <string.h>

#include "tests/unit/lib/suite.h"
#include "vxconfigd/disk/disk_identity.h"
#include "vxconfigd/reconfig/takeover_names.h"

#define DEVICES 2

struct device {
	const char *udid; /* NULL: there is no such device */
	struct disk_origin origin;
};

/* verdicts has a letter for each device: Original, Mismatch, Unknown, Ambiguous. */
static const struct {
	const char *what;
	struct identity_known known;
	struct device device[DEVICES];
	const char *verdicts;
} cases[] = {
	{ "a snapshot beside its disk",
	  { NULL, 0 },
	  { { "wwid:b", { "wwid:a", 0, "" } }, { "wwid:a", { "wwid:a", 0, "" } } },
	  "MO" },
	{ "a snapshot alone", { NULL, 0 }, { { "wwid:b", { "wwid:a", 0, "" } } }, "M" },
	{ "two paths",
	  { NULL, 0 },
	  { { "wwid:a", { "wwid:a", 0, "" } }, { "wwid:a", { "wwid:a", 0, "" } } },
	  "OO" },
	{ "a file copy beside its disk",
	  { NULL, 0 },
	  { { "file:1", { "wwid:a", 0, "" } }, { "wwid:a", { "wwid:a", 0, "" } } },
	  "UO" },
	{ "a file copy after the disk's path failed",
	  { "wwid:a", 1 },
	  { { "file:1", { "wwid:a", 0, "" } } },
	  "U" },
	{ "a snapshot from before the label had a WWID",
	  { "wwid:a", 1 },
	  { { "wwid:b", { "", 0, "" } } },
	  "U" },
	{ "an old label alone", { NULL, 0 }, { { "wwid:a", { "", 0, "" } } }, "O" },
	{ "an old label twice",
	  { NULL, 0 },
	  { { "wwid:a", { "", 0, "" } }, { "wwid:b", { "", 0, "" } } },
	  "AA" },
	{ "no WWIDs, but the node knows the disk",
	  { "bus:/2", 0 },
	  { { "bus:/1", { "", 0, "" } }, { "bus:/2", { "", 0, "" } } },
	  "UO" },
	{ "the label's WWID corrects what the node took for the disk",
	  { "wwid:b", 0 },
	  { { "wwid:b", { "", 0, "" } }, { "wwid:a", { "wwid:a", 0, "" } } },
	  "UO" },
	{ "this cluster promoted a replica, and the old disk is back",
	  { "wwid:a", 1 },
	  { { "wwid:a", { "wwid:a", 0, "" } }, { "wwid:b", { "wwid:b", 70, "here" } } },
	  "UO" },
	{ "the old disk alone after a promotion",
	  { "wwid:b", 70 },
	  { { "wwid:a", { "wwid:a", 0, "" } } },
	  "U" },
	{ "a backup cluster promoted a snapshot, and the disk's path failed",
	  { "wwid:a", 1 },
	  { { "wwid:b", { "wwid:b", 70, "backup" } } },
	  "U" },
	{ "the same beside the disk, on a new node",
	  { NULL, 0 },
	  { { "wwid:b", { "wwid:b", 70, "backup" } }, { "wwid:a", { "wwid:a", 0, "" } } },
	  "UO" },
};

static void judge(const struct identity_policy *policy, const struct identity_known *known,
		  const struct device *device, const char *dgid, char *out_verdicts)
{
	struct identity_candidate candidates[DEVICES];
	struct disk_label labels[DEVICES] = { 0 };
	size_t count = 0;

	for (; count < DEVICES && device[count].udid != NULL; count++) {
		labels[count].origin = device[count].origin;
		snprintf(labels[count].dgid, sizeof(labels[count].dgid), "%s", dgid);
		candidates[count] = (struct identity_candidate){ .udid = device[count].udid,
								 .label = &labels[count] };
	}
	identity_judge(policy, known->udid != NULL ? known : NULL, candidates, count);
	for (size_t i = 0; i < count; i++) {
		out_verdicts[i] = "OMUA"[candidates[i].verdict];
	}
	out_verdicts[count] = '\0';
}

START_LOOP_TEST(copies_are_told_from_disks, 0, VX_COUNT_OF(cases))
{
	const struct identity_policy policy = { "here", true };
	char verdicts[DEVICES + 1];

	judge(&policy, &cases[_i].known, cases[_i].device, "1.1.a", verdicts);
	ck_assert_msg(strcmp(verdicts, cases[_i].verdicts) == 0, "%s: %s, not %s", cases[_i].what,
		      verdicts, cases[_i].verdicts);
}
END_TEST

START_TEST(wwids_may_differ_by_node)
{
	const struct identity_policy policy = { "here", false };
	const struct device device[DEVICES] = { { "wwid:b", { "wwid:a", 0, "" } } };
	char verdicts[DEVICES + 1];

	judge(&policy, &(struct identity_known){ NULL, 0 }, device, "1.1.a", verdicts);
	ck_assert_str_eq(verdicts, "O");
	judge(&policy, &(struct identity_known){ "wwid:c", 0 }, device, "1.1.a", verdicts);
	ck_assert_str_eq(verdicts, "U");
	ck_assert_str_eq(identity_recordable(&policy, "wwid:b"), "");
}
END_TEST

START_TEST(a_free_disk_may_move)
{
	const struct identity_policy policy = { "here", true };
	const struct device device[DEVICES] = { { "file:2", { "", 0, "" } } };
	char verdicts[DEVICES + 1];

	judge(&policy, &(struct identity_known){ "file:1", 0 }, device, "", verdicts);
	ck_assert_str_eq(verdicts, "O");
}
END_TEST

/* What a node makes of its one device after another node has reported its own. */
static const struct {
	const char *what;
	struct identity_known known;
	struct identity_known peer;
	struct device device[DEVICES];
	const char *verdicts;
} reports[] = {
	{ "the node was down when a replica was promoted",
	  { "wwid:a", 1 },
	  { "wwid:b", 70 },
	  { { "wwid:a", { "wwid:a", 0, "" } } },
	  "U" },
	{ "the same without WWIDs, beside the replica",
	  { "bus:/1", 0 },
	  { "bus:/1", 70 },
	  { { "bus:/1", { "", 0, "" } }, { "bus:/2", { "", 70, "here" } } },
	  "UO" },
	{ "a new node took a snapshot from before the label had a WWID",
	  { "wwid:b", 0 },
	  { "wwid:a", 1 },
	  { { "wwid:b", { "", 0, "" } } },
	  "U" },
	{ "the disk has no WWID on this node",
	  { "bus:/1", 0 },
	  { "wwid:a", 1 },
	  { { "bus:/1", { "wwid:a", 0, "" } } },
	  "O" },
	{ "an older master dropped the WWID from the label",
	  { "wwid:a", 0 },
	  { "wwid:a", 1 },
	  { { "wwid:a", { "", 0, "" } } },
	  "O" },
	{ "the other node missed the promotion",
	  { "wwid:b", 70 },
	  { "wwid:a", 1 },
	  { { "wwid:b", { "wwid:b", 70, "here" } }, { "wwid:a", { "wwid:a", 0, "" } } },
	  "OU" },
};

START_LOOP_TEST(nodes_learn_from_each_other, 0, VX_COUNT_OF(reports))
{
	const struct identity_policy policy = { "here", true };
	struct identity_known known = reports[_i].known;
	char verdicts[DEVICES + 1];

	(void)identity_learn(&policy, &reports[_i].known, &reports[_i].peer, &known);
	judge(&policy, &known, reports[_i].device, "1.1.a", verdicts);
	ck_assert_msg(strcmp(verdicts, reports[_i].verdicts) == 0, "%s: %s, not %s",
		      reports[_i].what, verdicts, reports[_i].verdicts);
}
END_TEST

/* verdicts has a letter for each group: Granted, Taken, Superseded, Contested. */
static const struct {
	struct name_claim claims[2];
	const char *verdicts;
} names[] = {
	{ { { "data", false, 5, 0 }, { "logs", false, 5, 0 } }, "GG" },
	{ { { "data", true, 5, 9 }, { "data", false, 9, 0 } }, "GT" },
	{ { { "data", false, 5, 9 }, { "data", false, 9, 0 } }, "SG" },
	{ { { "data", false, 5, 5 }, { "data", false, 5, 0 } }, "SG" }, /* changed within a view */
	{ { { "data", false, 5, 9 }, { "data", false, 9, 5 } }, "SG" }, /* a member missed that */
	{ { { "data", false, 5, 9 }, { "logs", false, 9, 0 } }, "SG" }, /* the rival comes late */
	{ { { "data", false, 5, 0 }, { "data", false, 9, 0 } }, "SG" }, /* older members */
	{ { { "data", false, 0, 0 }, { "data", false, 0, 0 } }, "CC" },
};

START_LOOP_TEST(one_group_gets_a_name, 0, VX_COUNT_OF(names))
{
	for (size_t i = 0; i < 2; i++) {
		ck_assert_int_eq("GTSC"[takeover_name_verdict(names[_i].claims, 2, i)],
				 names[_i].verdicts[i]);
	}
}
END_TEST
