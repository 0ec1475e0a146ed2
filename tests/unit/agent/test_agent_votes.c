// SPDX-License-Identifier: GPL-2.0-or-later
/* Which nodes Corosync's quorum needs. */
#include <stdio.h>

#include <json-c/json_object.h>

#include "agent/adm/votes.h"
#include "base/facts.h"
#include "tests/unit/lib/suite.h"

#define TWO \
	"         1          1    A,V,NMW 10.0.0.1 (local)\n         2          1    A,V,NMW " \
	"10.0.0.2\n"
#define DEVICE(votes) "         0          " #votes "            Qdevice\n"

static const struct {
	const char *flags, *members;
	unsigned int nodes, expected, total, quorum;
	bool needs_1, needs_2, lacks_device;
} cases[] = {
	{ "Qdevice", TWO DEVICE(1), 2, 3, 3, 2, false, false, false },
	{ "Qdevice", TWO DEVICE(0), 2, 3, 2, 2, true, true, true },
	{ "", TWO, 2, 3, 2, 2, true, true, true },  /* corosync-qdevice does not run. */
	{ "", TWO, 3, 3, 2, 2, true, true, false }, /* The third node is off. */
	{ "2Node WaitForAll", TWO, 2, 2, 2, 1, false, false, false },
	{ "AutoTieBreaker", TWO, 2, 2, 2, 2, true, false, false },
	{ "Qdevice", "1 1 A,V,NMW 10.0.0.1\n" DEVICE(1), 2, 3, 2, 2, false, false, false },
	{ "", "", 2, 0, 0, 0, false, false, false },
};

START_LOOP_TEST(a_node_is_needed_if_the_others_lose_quorum, 0, VX_COUNT_OF(cases))
{
	struct json_object *facts = facts_new();
	char text[1024];

	snprintf(text, sizeof(text),
		 "Quorum provider:  corosync_votequorum\nNodes:            2\nNode ID:          1\n"
		 "Expected votes:   %u\nTotal votes:      %u\nQuorum:           %u  \n"
		 "Flags:            Quorate %s \n    Nodeid      Votes    Qdevice Name\n%s",
		 cases[_i].expected, cases[_i].total, cases[_i].quorum, cases[_i].flags,
		 cases[_i].members);

	const struct votes votes = votes_parse(text);

	ck_assert_int_eq(votes_need_node(&votes, 1), cases[_i].needs_1);
	ck_assert_int_eq(votes_need_node(&votes, 2), cases[_i].needs_2);
	for (unsigned int i = 0; i < cases[_i].nodes; i++) {
		fact_add_item(facts, "nodes");
	}
	votes_add_facts(&votes, facts);
	ck_assert_uint_eq(fact_count(facts, "quorum_needs"),
			  (size_t)cases[_i].needs_1 + cases[_i].needs_2);
	ck_assert_int_eq(fact_flag(facts, "lacks_quorum_device"), cases[_i].lacks_device);
	json_object_put(facts);
}
END_TEST
