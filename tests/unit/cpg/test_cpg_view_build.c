// SPDX-License-Identifier: GPL-2.0-or-later
/* R57, R58: what a new view says about its leavers. */
#include <check.h>

#include "cpg/membership/view_core.h"
#include "tests/unit/lib/suite.h"

static struct view_core *core;

/* Node 1 is alone, and has lost the nodes 2 and 3. */
static void setup(void)
{
	core = view_create(1);
	core->node_count = 1;
	core->hello[0] = (struct view_hello){
		.here = true, .member = true, .ran = true, .self = { .nodeid = 1, .incarnation = 1 }
	};
	for (uint32_t nodeid = 2; nodeid <= 3; nodeid++) {
		core->gone[core->gone_count++] = (struct view_leaver){ .nodeid = nodeid,
								       .nid = nodeid,
								       .incarnation = nodeid,
								       .how = VIEW_LOST,
								       .proven = true };
	}
}

static void teardown(void)
{
	view_free(core);
}

static bool is_outnumbered(void)
{
	view_coord_build(core);
	return core->next.outnumbered;
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(an_unproven_leaver_makes_the_view_provisional)
{
	view_coord_build(core);
	ck_assert(!core->next.provisional);
	core->gone[1].proven = false;
	view_coord_build(core);
	ck_assert(core->next.provisional && !core->next.leaver[0].unfenced &&
		  core->next.leaver[1].unfenced);
}
END_TEST

START_TEST(two_leavers_outnumber_one_member_unless_they_are_one_node)
{
	ck_assert(is_outnumbered());
	core->gone[1].nodeid = 2;
	ck_assert(!is_outnumbered());
}
END_TEST

START_TEST(the_leaver_of_a_settled_view_does_not_count)
{
	core->past[0] = (struct view_past){ 3, 3 };
	ck_assert(!is_outnumbered());
	core->left[core->left_count++] = core->gone[1];
	ck_assert(is_outnumbered());
	core->left[0].is_behind = true;
	ck_assert(!is_outnumbered());
}
END_TEST
