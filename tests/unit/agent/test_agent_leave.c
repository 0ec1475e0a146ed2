// SPDX-License-Identifier: GPL-2.0-or-later
/* R35, V54: what a leave that waits reads from Pacemaker and vxiod, and what it concludes. */
#include <check.h>

#include "agent/adm/leave_policy.h"
#include "agent/pacemaker/transition_parse.h"
#include "base/timeouts.h"
#include "tests/unit/lib/suite.h"

#define PENDING(node, resource, type, operation) \
	"<node_state uname='" node "'><lrm><lrm_resources><lrm_resource id='" resource \
	"' type='" type "'><lrm_rsc_op operation='" operation \
	"' op-status='-1'/></lrm_resource></lrm_resources></lrm></node_state>"
#define ACTION(node, resource, type, operation) \
	"<synapse><action_set><rsc_op operation='" operation "' on_node='" node \
	"'><primitive id='" resource "' type='" type "'/></rsc_op></action_set></synapse>"
#define FENCING "<synapse><action_set><crm_event operation='stonith'/></action_set></synapse>"
#define STATUS(content) "<status>" PENDING("b", "vxclust", "vxclust", "stop") content "</status>"
#define OWN_STOP ACTION("b", "vxclust", "vxclust", "stop")
#define ATTRIBUTE(node, name, value) \
	"<node_state uname='" node \
	"'><transient_attributes><instance_attributes><nvpair name='" name "' value='" value \
	"'/></instance_attributes></transient_attributes></node_state>"
#define GRAPH(content) "text before\n<transition_graph>" content "</transition_graph>\ntext after"

static struct transition parsed(const char *status, const char *graph)
{
	struct transition transition;

	ck_assert(transition_parse(status, graph, "b", &transition));
	return transition;
}

/* Returns the advice for node b, in a view of b and c, after Pacemaker has stood so for a time. */
static struct leave_advice advice_after(struct leave_watch *watch, struct transition transition,
					uint64_t duration_ms)
{
	Vx__Member b = { .nodeid = 2, .name = "b" }, c = { .nodeid = 3, .name = "c" };
	Vx__Member *member[] = { &b, &c };
	const Vx__View view = { .self = 2, .n_member = 2, .member = member };

	leave_watch_update(watch, &transition, watch->seen_ms + 1);
	leave_watch_update(watch, &transition, watch->seen_ms + duration_ms);
	return leave_watch_advise(watch, &view);
}

START_TEST(a_stop_that_holds_nothing_up_goes_on_waiting)
{
	struct leave_watch watch = { .holds_up = false };
	const struct transition alone = parsed(STATUS(""), GRAPH(OWN_STOP));
	const struct leave_advice advice = advice_after(&watch, alone, 3600000);

	ck_assert(!advice.gives_way && !advice.all_stop && advice.starting == NULL);
}
END_TEST

START_LOOP_TEST(a_stop_gives_way_to_work_that_cannot_begin, 0, 4)
{
	static const char *const graph[] = {
		GRAPH(OWN_STOP ACTION("c", "fs", "Filesystem", "start")),
		GRAPH(OWN_STOP ACTION("a", "vxclust", "vxclust", "start")),
		GRAPH(OWN_STOP FENCING),
		"<transition_graph/>", /* The standby has been taken back. */
	};
	struct leave_watch watch = { .holds_up = false };
	const struct transition work = parsed(STATUS(""), graph[_i]);

	(void)advice_after(&watch, parsed(STATUS(""), GRAPH(OWN_STOP)), 60000);
	ck_assert(!advice_after(&watch, work, VX_LEAVE_YIELD_MS - 2).gives_way);
	ck_assert(advice_after(&watch, work, 1).gives_way);
}
END_TEST

START_LOOP_TEST(a_shutdown_gives_way_only_to_urgent_work, 0, 4)
{
	static const char status[] = STATUS(ATTRIBUTE("b", "shutdown", "1798978694") ATTRIBUTE(
		"c", "fail-count-db#monitor_10000", "1"));
	static const char *const graph[] = {
		GRAPH(OWN_STOP ACTION("c", "d", "Dummy", "start")),
		GRAPH(OWN_STOP ACTION("c", "db", "pgsql", "start")),
		GRAPH(OWN_STOP ACTION("a", "vxclust", "vxclust", "start")),
		GRAPH(OWN_STOP FENCING),
	};
	struct leave_watch watch = { .holds_up = false };

	ck_assert_int_eq(advice_after(&watch, parsed(status, graph[_i]), 60000).gives_way, _i > 0);
}
END_TEST

START_TEST(a_stop_waits_for_a_node_that_is_starting)
{
	struct leave_watch watch = { .holds_up = false };
	const struct transition starts =
		parsed(STATUS(PENDING("a", "vxclust", "vxclust", "start")),
		       GRAPH(OWN_STOP ACTION("c", "vxclust", "vxclust", "start")
				     ACTION("a", "fs", "Filesystem", "start")));
	const struct leave_advice advice = advice_after(&watch, starts, 60000);

	ck_assert(!advice.gives_way);
	ck_assert_str_eq(advice.starting, "a c");
}
END_TEST

START_TEST(a_stop_waits_for_the_other_stops_only_while_they_can_begin)
{
	struct leave_watch watch = { .holds_up = false };
	const char *graph = GRAPH(OWN_STOP ACTION("c", "vxclust", "vxclust", "stop"));
	const char *unmounts = STATUS(PENDING("c", "fs", "Filesystem", "stop"));

	ck_assert(advice_after(&watch, parsed(unmounts, graph), 60000).all_stop);
	ck_assert(!advice_after(&watch, parsed(STATUS(""), graph), VX_LEAVE_HELD_MS).all_stop);
}
END_TEST

/* Judges two entries of vxiod's list of opens. The group "data" is shared, and "own" is private. */
static enum leave_hang hang_of(Vx__OpenBy first, Vx__OpenBy second)
{
	Vx__VolInfo own = { .group = "own", .is_private = true }, data = { .group = "data" };
	Vx__VolInfo *vol[] = { &own, &data };
	Vx__OpenBy *open[] = { &first, &second };
	const Vx__IodReport report = { .n_vol = 2, .vol = vol, .n_open = 2, .open = open };

	return leave_hang_of(&report);
}

START_TEST(only_a_timed_out_transfer_on_a_shared_volume_is_a_hang)
{
	const Vx__OpenBy hang = { .group = "data", .how = "overdue" };
	const Vx__OpenBy user = { .group = "data", .how = "fuse" };
	const Vx__OpenBy hold = { .group = "data", .how = "hold" };
	const Vx__OpenBy backup = { .group = "data", .how = "nbd", .yields = true };
	const Vx__OpenBy private_hang = { .group = "own", .how = "overdue" };
	const Vx__OpenBy private_user = { .group = "own", .how = "block" };

	ck_assert_int_eq(hang_of(user, hold), LEAVE_HANG_NONE);
	ck_assert_int_eq(hang_of(private_hang, user), LEAVE_HANG_NONE);
	ck_assert_int_eq(hang_of(hang, hang), LEAVE_HANG_UNUSED);
	ck_assert_int_eq(hang_of(hang, hold), LEAVE_HANG_UNUSED);
	ck_assert_int_eq(hang_of(hang, backup), LEAVE_HANG_UNUSED);
	ck_assert_int_eq(hang_of(hang, private_user), LEAVE_HANG_UNUSED);
	ck_assert_int_eq(hang_of(hang, user), LEAVE_HANG_IN_USE);
	ck_assert_int_eq(hang_of(user, hang), LEAVE_HANG_IN_USE);
}
END_TEST

START_TEST(a_hang_gives_way_although_pacemaker_has_no_work)
{
	struct leave_watch watch = { .holds_up = false };

	(void)advice_after(&watch, parsed(STATUS(""), GRAPH(OWN_STOP)), 1);
	ck_assert(leave_hang_gives_way(LEAVE_HANG_UNUSED, &watch, false));
	ck_assert(!leave_hang_gives_way(LEAVE_HANG_NONE, &watch, false));
	leave_watch_update(&watch, NULL, 60000); /* Pacemaker may be shutting down. */
	ck_assert(!leave_hang_gives_way(LEAVE_HANG_UNUSED, &watch, false));
}
END_TEST

START_LOOP_TEST(a_hang_in_a_shutdown_gives_way_only_to_urgent_work, 0, 3)
{
	static const char status[] = STATUS(ATTRIBUTE("b", "shutdown", "1798978694"));
	static const char *const graph[] = {
		GRAPH(OWN_STOP),
		GRAPH(OWN_STOP ACTION("c", "d", "Dummy", "start")),
		GRAPH(OWN_STOP FENCING),
	};
	struct leave_watch watch = { .holds_up = false };

	(void)advice_after(&watch, parsed(status, graph[_i]), 60000);
	ck_assert_int_eq(leave_hang_gives_way(LEAVE_HANG_UNUSED, &watch, false), _i == 2);
}
END_TEST

START_TEST(a_hang_beside_an_application_gives_way_only_as_a_host_does)
{
	struct leave_watch watch = { .holds_up = false };

	(void)advice_after(&watch, parsed(STATUS(""), GRAPH(OWN_STOP)), 60000);
	ck_assert(!leave_hang_gives_way(LEAVE_HANG_IN_USE, &watch, true));
	(void)advice_after(&watch, parsed(STATUS(""), GRAPH(OWN_STOP FENCING)), 60000);
	ck_assert(leave_hang_gives_way(LEAVE_HANG_IN_USE, &watch, true));
	ck_assert(!leave_hang_gives_way(LEAVE_HANG_IN_USE, &watch, false));
}
END_TEST

START_TEST(output_that_is_no_xml_is_no_answer)
{
	struct transition transition;

	ck_assert(!transition_parse("Could not connect to the CIB", GRAPH(""), "b", &transition));
	ck_assert(!transition_parse(STATUS(""), "", "b", &transition));
	ck_assert(!transition_parse(STATUS(""), "<transition_graph><synapse>", "b", &transition));
}
END_TEST
