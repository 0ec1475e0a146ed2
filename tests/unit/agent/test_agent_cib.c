// SPDX-License-Identifier: GPL-2.0-or-later
/* agent/cib: node names and the fencing policy, from what cibadmin prints. */
#include "agent/pacemaker/cib.h"

#include <check.h>
#include <stdio.h>

#include "tests/unit/lib/suite.h"

static struct cib cib;

START_TEST(nodes_with_a_corosync_id)
{
	cib_parse("<xpath-query>\n"
		  "  <node id=\"1\" uname=\"a.example.org\"/>\n"
		  "  <node uname=\"b\" type=\"member\" id=\"4294967295\"/>\n"
		  "  <node id=\"guest\" uname=\"guest\"/>\n"
		  "  <node id=\"4294967296\" uname=\"too-high\"/>\n"
		  "  <node id=\"5\"/>\n"
		  "  <node id=\"6\" uname=\"cut-o",
		  &cib);
	ck_assert_uint_eq(cib.node_count, 2);
	ck_assert_uint_eq(cib.node[0].nodeid, 1);
	ck_assert_str_eq(cib.node[0].name, "a.example.org");
	ck_assert_uint_eq(cib.node[1].nodeid, UINT32_MAX);
	ck_assert_str_eq(cib.node[1].name, "b");
}
END_TEST

#define STOP "<lrm_rsc_op id=\"fs_last_0\" operation=\"stop\" op-status=\"-1\"/>"
#define POLICY(value) "<nvpair id=\"x\" name=\"no-quorum-policy\" value=\"" value "\"/>"

START_TEST(a_stop_counts_if_the_policy_stops) /* R55 */
{
	ck_assert(cib_stops_without_quorum(STOP));
	ck_assert(cib_stops_without_quorum(POLICY("stop") STOP));
	ck_assert(cib_stops_without_quorum(POLICY("Demote") STOP));
	ck_assert(!cib_stops_without_quorum(POLICY("freeze") STOP));
	ck_assert(!cib_stops_without_quorum(POLICY("stop")));
}
END_TEST

START_TEST(defaults_are_those_of_pacemaker)
{
	cib_parse("", &cib);
	ck_assert_int_eq(cib.fence_action, CIB_FENCE_REBOOT);
	ck_assert_uint_eq(cib.fence_timeout_s, 60);
	ck_assert_uint_eq(cib.priority_delay_s, 0);
}
END_TEST

START_TEST(fencing_is_enabled_unless_a_property_says_no)
{
	cib_parse("", &cib);
	ck_assert(!cib.fencing_disabled);
	cib_parse("<nvpair id=\"x\" name=\"stonith-enabled\" value=\"Off\"/>", &cib);
	ck_assert(cib.fencing_disabled);
	cib_parse("<nvpair id=\"x\" name=\"stonith-enabled\" value=\"false\"/>"
		  "<nvpair id=\"y\" name=\"fencing-enabled\" value=\"true\"/>",
		  &cib);
	ck_assert(!cib.fencing_disabled);
}
END_TEST

START_TEST(the_new_name_and_the_main_set_win)
{
	cib_parse("<nvpair id=\"x\" name=\"stonith-action\" value=\"reboot\"/>"
		  "<nvpair id=\"y\" name=\"fencing-action\" value=\"poweroff\"/>"
		  "<nvpair id=\"night\" name=\"fencing-timeout\" value=\"10\"/>"
		  "<nvpair id=\"cib-bootstrap-options-t\" value=\"20\" name=\"fencing-timeout\"/>"
		  "<nvpair id=\"day\" name=\"fencing-timeout\" value=\"30\"/>"
		  "<nvpair id=\"z\" name=\"stonith-timeout\" value=\"40\"/>",
		  &cib);
	ck_assert_int_eq(cib.fence_action, CIB_FENCE_OFF);
	ck_assert_uint_eq(cib.fence_timeout_s, 20);
}
END_TEST

static const struct {
	const char *text;
	uint32_t seconds;
} durations[] = {
	{ "90", 90 },	{ "90s", 90 },	   { "1500ms", 2 }, { "2 Min", 120 },
	{ "1h", 3600 }, { "PT1M30S", 90 }, { "0", 60 },	    { "-5", 60 },
	{ "soon", 60 }, { "5 days", 60 },  { "PT5", 60 },   { "4000000000h", 86400 },
};

START_LOOP_TEST(durations_as_pacemaker_takes_them, 0, VX_COUNT_OF(durations))
{
	char xml[128];

	snprintf(xml, sizeof(xml), "<nvpair id=\"t\" name=\"stonith-timeout\" value=\"%s\"/>",
		 durations[_i].text);
	cib_parse(xml, &cib);
	ck_assert_uint_eq(cib.fence_timeout_s, durations[_i].seconds);
}
END_TEST
