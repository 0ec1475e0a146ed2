// SPDX-License-Identifier: GPL-2.0-or-later
/* Who may take a disk group (T22 to T24), and the signature in its labels (D49). */
#include <check.h>
#include <stdio.h>
#include <string.h>

#include "base/timeouts.h"
#include "tests/unit/lib/suite.h"
#include "vxconfigd/metadata/group/owner_rule.h"

#define OWN_ID 11
#define LOCKED_S 1800000000

static struct disk_label labels[2];
static Vx__Dg dg;
static struct owner_facts facts;

static void label_lock(size_t index, const char *host, uint64_t host_id)
{
	snprintf(labels[index].host, sizeof(labels[index].host), "%s", host);
	labels[index].host_id = host_id;
}

/* Host a wants to import a group that host b has not closed. */
static void setup(void)
{
	static const struct disk_label *const list[] = { &labels[0], &labels[1] };

	memset(labels, 0, sizeof(labels));
	label_lock(0, "b", 22);
	label_lock(1, "b", 22);
	vx__dg__init(&dg);
	dg.host = "b";
	dg.locked_s = LOCKED_S;
	facts = (struct owner_facts){ .intent.action = OWNER_IMPORTS,
				      .host = "a",
				      .host_id = OWN_ID,
				      .dg = &dg,
				      .is_in_use = true,
				      .label = list,
				      .label_count = 2,
				      .leases = LEASES_OCCUPIED };
}

static enum owner_verdict verdict(enum owner_watch watch)
{
	struct owner_decision decision;

	facts.watch = watch;
	owner_decide(&facts, &decision);
	return decision.verdict;
}

TEST_CASE("all", .setup = setup);

START_TEST(a_clean_deport_needs_no_watch)
{
	label_lock(0, "", 0);
	label_lock(1, "", 0);
	facts.is_in_use = false;
	facts.leases = LEASES_FREE;
	ck_assert_int_eq(verdict(WATCH_NOT_DONE), OWNER_MAY_TAKE);
	facts.intent.action = OWNER_RESUMES;
	ck_assert_int_eq(verdict(WATCH_NOT_DONE), OWNER_IS_OTHER);
	facts.intent.action = OWNER_RESTORES;
	ck_assert_int_eq(verdict(WATCH_NOT_DONE), OWNER_MUST_WATCH);
	ck_assert_int_eq(verdict(WATCH_ALIVE), OWNER_IS_ALIVE);
}
END_TEST

START_TEST(only_an_owner_with_leases_can_be_stopped)
{
	ck_assert_int_eq(verdict(WATCH_SILENT), OWNER_IS_OTHER);
	facts.intent.clears_lock = true;
	ck_assert_int_eq(verdict(WATCH_NOT_DONE), OWNER_MAY_TAKE);
	facts.cluster = "demo";
	ck_assert_int_eq(verdict(WATCH_ALIVE), OWNER_IS_ALIVE);
	facts.cluster = NULL;
	facts.leases = LEASES_NONE;
	ck_assert_int_eq(verdict(WATCH_NOT_DONE), OWNER_MUST_WATCH);
	ck_assert_int_eq(verdict(WATCH_ALIVE), OWNER_IS_ALIVE);
	ck_assert_int_eq(verdict(WATCH_SILENT), OWNER_MAY_TAKE);
}
END_TEST

START_TEST(a_stale_label_gives_no_claim)
{
	label_lock(0, "a", OWN_ID);
	facts.intent.action = OWNER_RESUMES;
	ck_assert_int_eq(verdict(WATCH_SILENT), OWNER_IS_OTHER);

	facts.is_in_use = false;
	labels[1].stamp.epoch = 1;
	ck_assert_int_eq(verdict(WATCH_SILENT), OWNER_IS_OTHER);
	labels[0].stamp.epoch = 2;
	ck_assert_int_eq(verdict(WATCH_SILENT), OWNER_MAY_TAKE);
}
END_TEST

START_TEST(a_renamed_host_resumes_and_its_clone_does_not)
{
	label_lock(0, "b", OWN_ID);
	label_lock(1, "b", OWN_ID);
	facts.intent.action = OWNER_RESUMES;
	ck_assert_int_eq(verdict(WATCH_NOT_DONE), OWNER_MUST_WATCH);
	ck_assert_int_eq(verdict(WATCH_SILENT), OWNER_MAY_TAKE);
	ck_assert_int_eq(verdict(WATCH_ALIVE), OWNER_IS_ALIVE);
}
END_TEST

START_TEST(life_and_not_a_clock_decides_after_a_fencing)
{
	snprintf(facts.intent.fenced_host, sizeof(facts.intent.fenced_host), "b");
	facts.intent.fenced_s = LOCKED_S + 120;
	ck_assert_int_eq(verdict(WATCH_ALIVE), OWNER_IS_ALIVE);
	facts.intent.fenced_s = LOCKED_S - 120;
	ck_assert_int_eq(verdict(WATCH_SILENT), OWNER_MAY_TAKE);
	facts.leases = LEASES_NONE;
	ck_assert_int_eq(verdict(WATCH_SILENT), OWNER_IS_NOT_FENCED);
	facts.leases = LEASES_OCCUPIED;
	facts.intent.fenced_s = LOCKED_S - VX_FENCED_SKEW_S - 1;
	ck_assert_int_eq(verdict(WATCH_SILENT), OWNER_IS_NOT_FENCED);
}
END_TEST

START_TEST(only_the_label_of_a_member_has_the_signature)
{
	struct disk_label label = { .diskid = "1.2.a" }, read;
	char reason[VX_REASON_MAX];
	uint8_t block[VX_BLOCK];
	uint64_t sequence = 0;

	ck_assert_int_eq(disk_label_geometry(8192, 2048, &label, reason), 0);
	disk_label_encode(&label, 1, block);
	ck_assert(!disk_label_has_guard(block));

	snprintf(label.dgid, sizeof(label.dgid), "3.4.a");
	snprintf(label.group, sizeof(label.group), "data");
	disk_label_encode(&label, 1, block);
	ck_assert_int_eq(disk_label_decode(block, &read, &sequence, reason), 0);
	ck_assert(read.has_guard);
}
END_TEST
