// SPDX-License-Identifier: GPL-2.0-or-later
/* The view core in a small world (cpg_world.h): quorum that goes and comes, also in one ring (R15). */
#include <check.h>

#include "cpg/membership/view_core.h"
#include "tests/unit/cpg/cpg_world.h"
#include "tests/unit/lib/suite.h"

/* Of the ring that it is in. */
static void quorum(uint32_t id, bool quorate)
{
	struct view_event event = { .type = VE_QUORUM,
				    .ring = { 1, w->ring_seq },
				    .quorate = quorate };

	deliver(id, &event);
}

TEST_CASE("all", .setup = world_setup, .teardown = world_teardown);

/* R15: a view that was made between two words about quorum is closed by the second one */
START_TEST(quorum_that_was_never_told)
{
	three();
	quorum(2, false);
	ck_assert(!view_is_open(w->node[1].core));
	boot(4);
	w->node[1].no_quorum = true; /* the others heard of it */
	run(4);
	ck_assert(view_is_open(w->node[1].core));
	quorum(2, false);
	ck_assert_msg(!view_is_open(w->node[1].core), "no quorum, and the view is open");
}
END_TEST

/* R38: the second word also stops the I/O that has gone on since a member was lost. */
START_TEST(quorum_that_was_never_told_ends_during_a_fencing)
{
	w->io_continues = true;
	allow_all_protocols();
	three();
	quorum(2, false);
	boot(4);
	w->node[1].no_quorum = true;
	run(4);
	crash(3);
	ck_assert(advance(2));
	ck_assert(view_io_runs(w->node[1].core));
	quorum(2, false);
	ck_assert_msg(!view_io_runs(w->node[1].core), "no quorum, and I/O goes on");
}
END_TEST

/* R15: quorum that goes without a change of the ring ends the round of a fresh coordinator */
START_TEST(fresh_round_ends_with_quorum)
{
	w->durable[0] = (struct view_member){ .nodeid = 3, .nid = 2, .incarnation = 77 };
	w->durable_count = 1;
	w->disk_epoch = 0x500;
	boot(1);
	boot(2);
	run(4); /* waits for the fencing of node 3 */
	quorum(1, false);
	quorum(2, false);
	fence(3);
	run(6);
	ck_assert_msg(view_current(w->node[0].core) == NULL, "a view was made without quorum");
	quorum(2, true);
	quorum(1, true);
	run(6);
	expect_view(1, 2);
}
END_TEST

/* R5: who claimed may write the copies, whether its view came about or not; who is here writes no more */
START_TEST(claimants_are_proven)
{
	w->durable[0] = (struct view_member){ .nodeid = 3, .nid = 2, .incarnation = 77, .claims = true };
	w->disk_epoch = 0x500;
	boot(1);
	boot(2);
	w->durable[1] = (struct view_member){
		.nodeid = 1, .incarnation = UINT64_C(1) << 40 | w->node[0].pid, .claims = true
	};
	w->durable_count = 2;
	run(6);
	ck_assert_msg(view_current(w->node[0].core) == NULL, "node 3 may still write");
	fence(3);
	run(6);
	expect_view(1, 2);
}
END_TEST

/* R15: the own RSTART that comes back after quorum went begins nothing */
START_TEST(late_rstart_begins_nothing)
{
	uint64_t views;

	three();
	views = w->node[0].views;
	crash(3);
	fence(3);
	ck_assert(advance(1)); /* node 1 begins: its RSTART is on its way */
	quorum(1, false);
	run(6);
	ck_assert_uint_eq(w->node[0].views, views);
	ck_assert_uint_eq(w->node[1].views, views);
	quorum(2, false);
	quorum(2, true);
	quorum(1, true);
	run(6);
	expect_view(1, 2);
}
END_TEST

/* R15: ... and who followed another one till then does not any more: all others follow this one */
START_TEST(late_rstart_leaves_nobody_behind)
{
	for (uint32_t id = 1; id <= 4; id++) {
		boot(id);
	}
	run(4);
	expect_view(1, 4);
	crash(4);
	fence(4);
	ck_assert(advance(2));
	fire(2, VT_BEGIN); /* the RSTART of node 2 is the first one in the stream, */
	ck_assert(advance(1)); /* that of node 1 the second */
	quorum(1, false);
	run_bus(); /* node 1 meets both after that */
	quorum(1, true);
	run(6);
	expect_view(1, 3);
}
END_TEST

/* R15: a NEWVIEW of a coordinator that does not know it yet opens no view */
START_TEST(view_without_quorum_is_closed)
{
	three();
	crash(3);
	fence(3);
	ck_assert(advance(1)); /* node 1 begins */
	ck_assert(advance(2));
	quorum(2, false);
	run(4);
	ck_assert_msg(!view_is_open(w->node[1].core), "no quorum, and the view is open");
	ck_assert_msg(!view_is_settled(w->node[0].core), "it runs without node 2");
	quorum(1, false);
	quorum(2, true);
	quorum(1, true);
	run(6);
	expect_view(1, 2);
}
END_TEST

/* R15: ... nor is somebody left behind who lost quorum for a moment after its HELLO, or its NEWVIEW */
START_LOOP_TEST(newview_counts_after_quorum_went, 0, 2)
{
	three();
	crash(3);
	fence(3);
	if (_i == 0) {
		w->node[0].hold = 1u << FX_CLAIM;
		run(2);
		quorum(2, false);

		struct view_event claimed = { .type = VE_CLAIMED, .token = w->node[0].held };

		w->node[0].hold = 0;
		deliver(1, &claimed);
	} else {
		while (w->node[0].core->coord != VC_SENT) {
			ck_assert(advance(1) || advance(2));
		}
		quorum(1, false);
	}
	run(2);
	quorum(2 - (uint32_t)_i, true);
	run(6);
	expect_view(1, 2);
	ck_assert(!w->node[0].gone && !w->node[1].gone);
}
END_TEST

/* R3: one member closed the view, the others were told of the loss before it was made */
START_TEST(one_member_has_closed_the_view)
{
	three();
	quorum(2, false);
	quorum(2, true);
	run(6);
	expect_view(1, 3);
}
END_TEST

/* R14: with a quorum of its own, and no copies to claim it on, another node has made a view of the same epoch */
START_TEST(one_epoch_twice)
{
	struct view_packet rstart = { .type = VP_RSTART, .from = 4, .round = 1 };
	struct view_event event = { .type = VE_PACKET, .packet = &rstart };

	three();
	boot(4);
	ck_assert(advance(1));
	rstart.pid = w->node[3].pid;
	rstart.ring = (struct view_ring){ 1, w->ring_seq };
	rstart.epoch = view_current(w->node[0].core)->epoch;
	deliver(1, &event);
	run_bus();
	ck_assert_str_eq(w->node[0].gone_reason, "the cluster went on without this node");
}
END_TEST
