// SPDX-License-Identifier: GPL-2.0-or-later
/* What vxha reads from the resources, constraints and histories of a CIB (R50, R51, R52). */
#include <check.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <json-c/json_object.h>

#include "agent/adm/settings.h"
#include "agent/pacemaker/cib_tree.h"
#include "agent/pacemaker/instance.h"
#include "base/facts.h"
#include "base/limits.h"
#include "base/text.h"
#include "tests/unit/lib/suite.h"

/* NOLINTBEGIN(bugprone-macro-parentheses): the arguments are joined as strings */
/* clang-format off */
#define PAIR(name, value) "<nvpair name='" name "' value='" value "'/>"
#define META(name, value) "<meta_attributes>" PAIR(name, value) "</meta_attributes>"
#define PRIMITIVE(id, provider, type, pairs) \
	"<primitive id='" id "' provider='" provider "' type='" type "'>" \
	"<instance_attributes>" pairs "</instance_attributes></primitive>"
#define CLONE(id, body) "<clone id='" id "'>" body "</clone>"
#define GROUP(id, body) "<group id='" id "'>" body "</group>"
#define CVM_WITH(pairs) PRIMITIVE("cvm", "vxha", "vxclust", pairs)
#define DG_WITH(pairs) PRIMITIVE("dg", "vxha", "vxdg", PAIR("diskgroup", "data") pairs)
#define CVM CLONE("C", CVM_WITH(""))
#define DG CLONE("D", DG_WITH(""))
#define PROMOTABLE CLONE("D", DG_WITH("") META("promotable", "True"))
#define PRIVATE DG_WITH(PAIR("private", "Y"))
#define VOL PRIMITIVE("vol", "vxha", "vxvol", PAIR("diskgroup", "data") PAIR("volume", "v"))
#define FS_WITH(pairs) PRIMITIVE("fs", "heartbeat", "Filesystem", PAIR("device", "/dev/vx/dsk/data/v") pairs)
#define FS FS_WITH("")
#define IP PRIMITIVE("ip", "heartbeat", "IPaddr2", "")
#define ORDER(first, then, more) "<rsc_order first='" first "' then='" then "' " more "/>"
#define WITH(one, other, more) "<rsc_colocation rsc='" one "' with-rsc='" other "' " more "/>"
#define INF "score='INFINITY' "
#define BOTH(first, then) ORDER(first, then, "") WITH(then, first, INF)
#define REF(id) "<resource_ref id='" id "'/>"
#define SET(options, refs) "<resource_set " options ">" refs "</resource_set>"
#define ORDERS(sets) "<rsc_order>" sets "</rsc_order>"
#define WITHS(sets) "<rsc_colocation " INF ">" sets "</rsc_colocation>"
#define CD BOTH("C", "D")

static const struct {
	const char *resources, *constraints;
	const char *missing; /* DEPENDENT>PROVIDER:LACKS of each */
	const char *command; /* one of those that are printed */
} dependencies[] = {
	{ CVM DG GROUP("G", VOL FS), CD BOTH("D", "G"), "", "" },
	{ CVM DG GROUP("G", VOL FS), "", "dg>cvm:both vol>dg:both", "pcs constraint order start D then start G\"" },
	{ CVM DG, ORDER("C", "D", ""), "dg>cvm:colocation", "crm configure colocation D-with-C inf: D C\"" },
	{ CVM DG, ORDER("D", "C", "") WITH("D", "C", INF), "dg>cvm:order", "" },
	{ CVM DG, ORDER("C", "D", "") WITH("C", "D", INF), "dg>cvm:colocation", "" },
	{ CVM DG, ORDER("C", "D", "id='D-after-C' kind='Optional'") WITH("D", "C", INF), "dg>cvm:order", "order D-after-C-2 " },
	{ CVM DG, ORDER("C", "D", "score='0'") WITH("D", "C", "score='100'"), "dg>cvm:both", "add D with C --force" },
	{ CVM DG, ORDER("C", "D", "") WITH("D", "C", INF "node-attribute='site'"), "dg>cvm:colocation", "" },
	{ CVM DG, ORDER("C", "D", "") WITH("D", "C", "score='-INFINITY'"), "dg>cvm:colocation", "" },
	{ CVM DG, ORDER("C", "D", "symmetrical='false'") WITH("D", "C", INF), "dg>cvm:order", "" },
	{ CVM DG, ORDER("C", "D", "symmetrical='false'") ORDER("D", "C", "symmetrical='false' first-action='stop'") WITH("D", "C", INF), "", "" },
	/* groups */
	{ CLONE("C", GROUP("G", CVM_WITH("") DG_WITH(""))) FS, BOTH("C", "fs"), "", "" },
	{ CVM DG GROUP("G", FS VOL), CD BOTH("D", "G"), "fs>vol:order", "pcs resource group add G vol --before fs" },
	{ CVM DG GROUP("G", VOL FS META("ordered", "false")), CD BOTH("D", "G"), "fs>vol:order", "start vol then start fs" },
	{ CVM DG VOL FS, CD BOTH("D", "vol") BOTH("D", "fs"), "fs>vol:both", "" },
	/* chains, sets, tags and templates */
	{ CVM DG IP FS, CD BOTH("D", "ip") BOTH("ip", "fs"), "", "" },
	{ CVM DG FS, ORDERS(SET("", REF("C") REF("D") REF("fs"))) WITHS(SET("", REF("C") REF("D") REF("fs"))), "", "" },
	{ CVM DG, ORDERS(SET("sequential='false'", REF("C") REF("D"))) WITHS(SET("", REF("D") REF("C"))), "dg>cvm:both", "" },
	{ CVM DG, ORDERS(SET("", REF("C")) SET("", REF("D"))) WITHS(SET("", REF("D")) SET("", REF("C"))), "", "" },
	{ CVM DG IP, ORDERS(SET("sequential='false' require-all='false'", REF("C") REF("ip")) SET("", REF("D"))) WITH("D", "C", INF), "dg>cvm:order", "" },
	{ CVM DG FS "<tag id='T'><obj_ref id='fs'/></tag>", CD BOTH("D", "T"), "", "" },
	{ CVM DG "<template id='T' type='x'><instance_attributes>" PAIR("a", "-d /dev/vx/rdsk/data/v") "</instance_attributes></template><primitive id='p' template='T'/>", CD, "p>dg:both", "" },
	/* private groups, and groups without a resource */
	{ CVM GROUP("G", PRIVATE FS), "", "", "" },
	{ CVM PRIVATE FS, ORDER("dg", "fs", "") WITH("dg", "fs", INF), "", "" },
	{ CVM FS, "", "fs>cvm:both", "\"group\": \"data\"" },
	/* promotable clones */
	{ CVM PROMOTABLE FS, CD BOTH("D", "fs"), "fs>dg:both", "Mandatory: D:promote fs:start" },
	{ CVM PROMOTABLE FS_WITH(PAIR("options", "noatime,ro")), CD BOTH("D", "fs"), "", "" },
	{ CVM PROMOTABLE FS, CD ORDER("D", "fs", "first-action='promote' then-action='start'") WITH("fs", "D", INF "with-rsc-role='Promoted'"), "", "" },
	{ CVM PROMOTABLE FS, CD ORDER("D", "fs", "first-action='promote'") WITH("fs", "D", INF "with-rsc-role='Master'"), "fs>dg:order", "" },
};

static const struct {
	const char *resource, *faults;
} values[] = {
	{ CVM_WITH(PAIR("join_timeout", "3min") PAIR("allow_fencing_disabled", "N")), "" },
	{ CVM_WITH(PAIR("join_timeout", "soon") PAIR("config", "vxha.conf")), "config join_timeout" },
	{ DG_WITH(PAIR("start_volumes", "True") PAIR("private", "OFF") PAIR("volumes", " a, b ") PAIR("trace_ra", "1")), "" },
	{ DG_WITH(PAIR("activation", "rw") PAIR("io_test", "a;b") PAIR("private", "ture")), "activation io_test private" },
	{ CVM_WITH(PAIR("join_timeout", "500ms")), "join_timeout" },
	{ CVM_WITH(PAIR("join_timeout", "PT3M")), "" },
	{ DG_WITH(PAIR("activation", "SW")), "" },
	{ DG_WITH(PAIR("activation", "shared-write")), "" },
	{ DG_WITH(PAIR("privat", "1")), "?privat" },
	{ PRIMITIVE("v", "vxha", "vxvol", PAIR("diskgroup", "-x")), "diskgroup volume" },
	{ "<primitive id='v' provider='vxha' type='vxdg'><instance_attributes id-ref='s'/></primitive>"
	  "<primitive id='o'><instance_attributes id='s'>" PAIR("diskgroup", "data") "</instance_attributes></primitive>", "" },
};

#define ACTION(name, call, code) "<lrm_rsc_op operation='" name "' call-id='" #call "' rc-code='" #code "' op-status='0'/>"
#define PENDING(name) "<lrm_rsc_op operation='" name "' call-id='-1' rc-code='193' op-status='-1'/>"
#define HISTORY(id, actions) "<lrm_resource id='" id "'>" actions "</lrm_resource>"
#define STARTED ACTION("start", 5, 0) ACTION("monitor", 6, 0)

static const struct {
	const char *histories;
	enum instance_state state;
	const char *id;
} histories[] = {
	{ HISTORY("vxclust", STARTED) HISTORY("dg", STARTED) HISTORY("cvm", STARTED), INSTANCE_RUNNING, "cvm" },
	{ HISTORY("cvm:0", ACTION("monitor", 2, 7)) HISTORY("cvm:1", ACTION("monitor", 3, 190)), INSTANCE_RUNNING, "cvm:1" },
	{ HISTORY("cvm", ACTION("monitor", 2, 1) STARTED), INSTANCE_RUNNING, "cvm" },
	{ HISTORY("cvm", ACTION("monitor", 6, 1) STARTED), INSTANCE_NONE, NULL },
	{ HISTORY("cvm", STARTED ACTION("stop", 9, 0)), INSTANCE_NONE, NULL },
	{ HISTORY("cvm", ACTION("monitor", 6, 0) PENDING("stop")), INSTANCE_NONE, NULL },
	{ HISTORY("cvm", PENDING("start")), INSTANCE_STARTING, "cvm" },
};

static const char status[] =
	"<result><cluster_options maintenance-mode='false'/><nodes>"
	"<node name='a' type='member' online='true' maintenance='true'/>"
	"<node name='b' type='member' online='true'/><node name='c' type='member' online='false'/>"
	"<node name='guest' type='remote'/></nodes>"
	"<resource id='cvm' managed='false'/><resource id='dg:0' managed='false'/></result>";
static const char cluster[] =
	"<cib have-quorum='1'><nodes><node uname='b'>" PAIR("standby", "on") PAIR("site", "third") "</node></nodes>"
	"<resources>" CVM CLONE("D", DG_WITH("") META("is-managed", "no")) "</resources>"
	"<node_state uname='a' in_ccm='true'><lrm>" HISTORY("cvm", STARTED) "</lrm></node_state>"
	"<node_state uname='b' in_ccm='1700000000'>" PAIR("fail-count-cvm#start_0", "INFINITY")
	"<lrm>" HISTORY("cvm", ACTION("start", 77, 5)) "</lrm></node_state>"
	"<node_state uname='c' in_ccm='0'/></cib>";
/* clang-format on */
/* NOLINTEND(bugprone-macro-parentheses) */

static struct json_object *facts_of(const char *resources, const char *constraints)
{
	struct json_object *facts = facts_new();
	char cib[8192];

	snprintf(cib, sizeof(cib),
		 "<cib><configuration><resources>%s</resources><constraints>%s</constraints>"
		 "</configuration></cib>",
		 resources, constraints);
	ck_assert(settings_pacemaker_cib(cib, facts));
	return facts;
}

TEST_CASE("all", .timeout_s = 30);

START_LOOP_TEST(missing_constraints_are_found, 0, VX_COUNT_OF(dependencies))
{
	struct json_object *facts =
		facts_of(dependencies[_i].resources, dependencies[_i].constraints);
	char found[256] = "";

	FACT_FOR_EACH (item, facts, "missing") {
		text_append(found, sizeof(found), "%s%s>%s:%s", item_index > 0 ? " " : "",
			    fact_text(item, "dependent"), fact_text(item, "provider"),
			    fact_text(item, "lacks"));
	}
	ck_assert_str_eq(found, dependencies[_i].missing);
	ck_assert_ptr_nonnull(strstr(fact_text(facts, "missing"), dependencies[_i].command));
	json_object_put(facts);
}
END_TEST

START_LOOP_TEST(wrong_parameters_are_found, 0, VX_COUNT_OF(values))
{
	struct json_object *facts = facts_of(values[_i].resource, "");
	const struct json_object *resource = fact_item(facts, "resources", 0);
	char found[256] = "";

	FACT_FOR_EACH (fault, resource, "faults") {
		text_append(found, sizeof(found), "%s%s", fault_index > 0 ? " " : "",
			    fact_text(fault, "name"));
	}
	for (size_t i = 0; i < fact_count(resource, "unknown"); i++) {
		text_append(found, sizeof(found), "?%s", fact_word(resource, "unknown", i));
	}
	ck_assert_str_eq(found, values[_i].faults);
	json_object_put(facts);
}
END_TEST

START_LOOP_TEST(the_instance_is_found_by_its_agent, 0, VX_COUNT_OF(histories))
{
	char cib[4096];

	snprintf(cib, sizeof(cib),
		 "<cib><resources>%s</resources><node_state uname='a'>%s</node_state></cib>",
		 CVM DG, histories[_i].histories);

	xmlDoc *tree = cib_tree_parse(cib, strlen(cib));
	const struct instance instance = instance_find(xmlDocGetRootElement(tree), "a");

	ck_assert_int_eq(instance.state, histories[_i].state);
	ck_assert_pstr_eq(instance.id, histories[_i].id);
	ck_assert_int_eq(instance_find(xmlDocGetRootElement(tree), "b").state, INSTANCE_NONE);
	xmlFreeDoc(tree);
}
END_TEST

START_TEST(the_scheduler_decides_which_nodes_only_vote)
{
	struct json_object *facts = facts_new();
	char found[256] = "";

	ck_assert(settings_management(status, cluster, facts));
	ck_assert_uint_eq(fact_count(facts, "unmanaged"), 1);
	ck_assert_str_eq(fact_text(fact_item(facts, "unmanaged", 0), "holder"), "D");

	char *undisturbed = settings_undisturbed_cib(cluster, facts);

	ck_assert(strstr(undisturbed, "third") != NULL && strstr(undisturbed, "\"6\"") != NULL);
	ck_assert(strstr(undisturbed, "standby") == NULL && strstr(undisturbed, "fail-") == NULL &&
		  strstr(undisturbed, "\"77\"") == NULL);
	settings_voters("<transition_graph><rsc_op operation='start' on_node='c'>"
			"<primitive id='cvm' type='vxclust'/></rsc_op></transition_graph>",
			facts);
	FACT_FOR_EACH (node, facts, "nodes") {
		text_append(found, sizeof(found), "%s%d%d%d ", fact_text(node, "name"),
			    fact_flag(node, "maintenance"), fact_flag(node, "votes"),
			    fact_flag(node, "votes_only"));
	}
	ck_assert_str_eq(found, "a110 b011 c000 ");
	free(undisturbed);
	json_object_put(facts);
}
END_TEST
