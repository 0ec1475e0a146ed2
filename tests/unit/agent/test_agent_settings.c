// SPDX-License-Identifier: GPL-2.0-or-later
/* The settings of Corosync, Pacemaker and sbd as facts: their syntax and their defaults. */
#include <check.h>
#include <string.h>

#include <json-c/json.h>

#include "agent/adm/settings.h"
#include "base/facts.h"
#include "tests/unit/lib/suite.h"

static struct json_object *facts;

static void setup(void)
{
	facts = facts_new();
}

static void teardown(void)
{
	json_object_put(facts);
}

/* The fact at a JSON pointer, as text. */
static const char *at(const char *pointer)
{
	struct json_object *value;

	return json_pointer_get(facts, pointer, &value) == 0 ? json_object_get_string(value) : "-";
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(corosync_file_gets_the_defaults)
{
	settings_corosync_file("# token: 1\ntotem {\n\tcluster_name: demo \r\n\tinterface {\n"
			       "\t\ttoken: 2\n\t}\n}\n"
			       "quorum {\n provider: corosync_votequorum\n device {\n model: net\n"
			       " net {\n host: fe80::1\n }\n }\n last_man_standing: 1\n}\n"
			       "nodelist {\n node {\n ring0_addr: fe80::2\n nodeid: 7\n }\n"
			       " node {\n name: b\n quorum_votes: 2\n }\n node {\n name: c\n }\n}",
			       facts);
	ck_assert_str_eq(at("/cluster_name"), "demo");
	ck_assert_str_eq(at("/token_ms"), "3650");
	ck_assert_str_eq(at("/consensus_ms"), "4380");
	ck_assert_str_eq(at("/votequorum"), "true");
	ck_assert_str_eq(at("/last_man_standing"), "true");
	ck_assert_str_eq(at("/wait_for_all"), "false");
	ck_assert_str_eq(at("/qdevice_sync_timeout_ms"), "30000");
	ck_assert_str_eq(at("/nodes/0/name"), "fe80::2");
	ck_assert_str_eq(at("/nodes/0/id"), "7");
	ck_assert_str_eq(at("/nodes/1/votes"), "2");
	ck_assert_str_eq(at("/nodes/2/votes"), "1");
}
END_TEST

START_TEST(corosync_file_may_be_nonsense)
{
	char text[4096] = "}\n}\n:\n";

	for (size_t i = strlen(text); i + 1 < sizeof(text); i++) {
		text[i] = i % 100 == 98 ? '{' : i % 100 == 99 ? '\n' : 'x';
	}
	settings_corosync_file(text, facts);
	ck_assert_str_eq(at("/nodes"), "-");
	ck_assert_str_eq(at("/votequorum"), "false");
}
END_TEST

START_TEST(running_corosync_has_the_last_word)
{
	settings_corosync_cmap("nodelist.node.0.name (str) = a\nquorum.two_node (u8) = 1\n"
			       "runtime.config.totem.consensus (u32) = 300\n"
			       "runtime.config.totem.token (u32) = 1000\ntotem.token (u32) = 5\n",
			       facts);
	settings_corosync_quorum("Quorate:          No\n    Nodeid      Votes    Qdevice Name\n"
				 "        10          1    A,V,NMW a (local)\n"
				 "         0          0            Qdevice (votes 1)\n",
				 facts);
	ck_assert_str_eq(at("/token_ms"), "1000");
	ck_assert_str_eq(at("/consensus_ms"), "300");
	ck_assert_str_eq(at("/wait_for_all"), "true");
	ck_assert_str_eq(at("/qdevice"), "false");
	ck_assert_str_eq(at("/quorate"), "false");
	ck_assert_str_eq(at("/qdevice_votes"), "0");
}
END_TEST

START_TEST(an_empty_cib_gets_the_defaults)
{
	ck_assert(!settings_pacemaker_cib("", facts));
	ck_assert(!settings_pacemaker_cib("<cib><configuration>", facts));
	ck_assert(!settings_pacemaker_cib("<html/>", facts));
	ck_assert_str_eq(at("/configured"), "-");
	ck_assert(settings_pacemaker_cib("<cib/>", facts));
	ck_assert_str_eq(at("/fencing_enabled"), "true");
	ck_assert_str_eq(at("/fencing_timeout_s"), "60");
	ck_assert_str_eq(at("/watchdog_timeout_s"), "0");
	ck_assert_str_eq(at("/no_quorum_policy"), "stop");
}
END_TEST

static const char cib[] =
	"<cib><configuration><crm_config>"
	"<cluster_property_set id='other'><nvpair name='stonith-timeout' value='5'/>"
	"<nvpair name='priority-fencing-delay' value='15s'/></cluster_property_set>"
	"<cluster_property_set id='cib-bootstrap-options'>"
	"<nvpair name='stonith-timeout' value='2min'/><nvpair name='stonith-enabled' value='true'/>"
	"<nvpair name='fencing-enabled' value='off'/>"
	"<nvpair name='stonith-watchdog-timeout' value='-1'/></cluster_property_set></crm_config>"
	"<nodes><node id='r' uname='r' type='remote'/><node id='2' uname='b'/></nodes><resources>"
	"<template id='ipmi' class='stonith' type='fence_ipmilan'><instance_attributes>"
	"<nvpair name='pcmk_delay_base' value='a:5s;b:0'/><nvpair name='password' value='secret'/>"
	"</instance_attributes></template>"
	"<group id='g'><meta_attributes><nvpair name='target-role' value='Stopped'/>"
	"</meta_attributes><primitive id='one' template='ipmi'><instance_attributes>"
	"<nvpair name='pcmk_host_list' value='a, b'/><nvpair name='pcmk_host_map' "
	"value='c:1,2;d=3'/>"
	"</instance_attributes></primitive></group>"
	"<primitive id='two' class='stonith' type='fence_sbd'><instance_attributes>"
	"<nvpair name='pcmk_host_check' value='none'/><nvpair name='pcmk_host_list' value='a'/>"
	"</instance_attributes></primitive>"
	"<primitive id='ip' class='ocf' provider='heartbeat' type='IPaddr2'/>"
	"<clone id='c'><meta_attributes><nvpair name='interleave' value='True'/></meta_attributes>"
	"<primitive id='vx' class='ocf' provider='vxha' type='vxclust'><operations>"
	"<op id='s' name='start' timeout='PT3M20S'/><op id='m' name='monitor' interval='10'/>"
	"</operations></primitive></clone>"
	"<primitive id='dg' class='ocf' provider='vxha' type='vxdg'/></resources>"
	"<op_defaults><meta_attributes><nvpair name='timeout' value='45s'/></meta_attributes>"
	"</op_defaults></configuration><status><node_state uname='b'><transient_attributes>"
	"<instance_attributes><nvpair name='fail-count-two#start_0' value='INFINITY'/>"
	"</instance_attributes></transient_attributes></node_state></status></cib>";

START_TEST(properties_and_fence_devices_are_read)
{
	ck_assert(settings_pacemaker_cib(cib, facts));
	ck_assert_str_eq(at("/fencing_enabled"), "false");
	ck_assert_str_eq(at("/fencing_timeout_s"), "120");
	ck_assert_str_eq(at("/priority_delay_s"), "15");
	ck_assert_str_eq(at("/watchdog_timeout_s"), "-1");
	ck_assert_str_eq(at("/nodes/0/name"), "b");
	ck_assert_str_eq(at("/fence_devices/0/agent"), "fence_ipmilan");
	ck_assert_str_eq(at("/fence_devices/0/hosts"), "[ \"a\", \"b\", \"c\", \"d\" ]");
	ck_assert_str_eq(at("/fence_devices/0/delay_s"), "5");
	ck_assert_str_eq(at("/fence_devices/0/disabled"), "true");
	ck_assert_str_eq(at("/fence_devices/0/failed_on"), "");
	ck_assert_str_eq(at("/fence_devices/1/hosts"), "-");
	ck_assert_str_eq(at("/fence_devices/1/disabled"), "false");
	ck_assert_str_eq(at("/fence_devices/1/failed_on"), "b");
	ck_assert_ptr_null(strstr(json_object_to_json_string(facts), "secret"));
}
END_TEST

START_TEST(own_resources_are_read)
{
	ck_assert(settings_pacemaker_cib(cib, facts));
	ck_assert_uint_eq(fact_count(facts, "resources"), 2);
	ck_assert_str_eq(at("/resources/0/cloned"), "true");
	ck_assert_str_eq(at("/resources/0/interleave"), "true");
	ck_assert_str_eq(at("/resources/0/start_timeout_s"), "200");
	ck_assert_str_eq(at("/resources/0/stop_timeout_s"), "45");
	ck_assert_str_eq(at("/resources/0/monitor_timeout_s"), "45");
	ck_assert_str_eq(at("/resources/0/join_timeout_s"), "180");
	ck_assert_str_eq(at("/resources/1/cloned"), "false");
	ck_assert_str_eq(at("/resources/1/monitor_timeout_s"), "0");
}
END_TEST

START_TEST(monitored_roles_are_read)
{
	ck_assert(settings_pacemaker_cib(
		"<cib><configuration><resources><clone id='c'>"
		"<meta_attributes><nvpair name='promotable' value='true'/></meta_attributes>"
		"<primitive id='one' provider='vxha' type='vxdg'><operations>"
		"<op id='m' name='monitor' interval='20'/></operations></primitive></clone>"
		"<primitive id='two' provider='vxha' type='vxdg'><operations>"
		"<op id='p' name='monitor' interval='19' role='Promoted'/></operations></primitive>"
		"</resources></configuration></cib>",
		facts));
	ck_assert_str_eq(at("/resources/0/promotable"), "true");
	ck_assert_str_eq(at("/resources/0/monitors_promoted"), "false");
	ck_assert_str_eq(at("/resources/0/monitors_unpromoted"), "true");
	ck_assert_str_eq(at("/resources/1/promotable"), "false");
	ck_assert_str_eq(at("/resources/1/monitors_promoted"), "true");
	ck_assert_str_eq(at("/resources/1/monitors_unpromoted"), "false");
}
END_TEST

START_TEST(sbd_is_read)
{
	settings_sbd_file(
		"#SBD_DEVICE=/dev/no\nSBD_WATCHDOG_TIMEOUT=5\nSBD_PACEMAKER=no\nSBD_OPTS=\n"
		"SBD_DEVICE=\"/dev/one; /dev/two;\"\nSBD_WATCHDOG_TIMEOUT='35'",
		facts);
	ck_assert_str_eq(at("/watchdog"), "/dev/watchdog");
	ck_assert_str_eq(at("/watchdog_timeout_s"), "35");
	ck_assert_str_eq(at("/watches_pacemaker"), "false");
	ck_assert_uint_eq(fact_count(facts, "disks"), 2);
	ck_assert_str_eq(at("/disks/1/path"), "/dev/two");
	ck_assert(!settings_sbd_header("==Header on disk /dev/one NOT dumped\n", facts));
	ck_assert(settings_sbd_header("Timeout (watchdog) : 15\nTimeout (allocate) : 2\n"
				      "Timeout (loop)     : 1\nTimeout (msgwait)  : 30\n",
				      fact_item(facts, "disks", 0)));
	ck_assert_str_eq(at("/disks/0/watchdog_timeout_s"), "15");
	ck_assert_str_eq(at("/disks/0/msgwait_s"), "30");
}
END_TEST
