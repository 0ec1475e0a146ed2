// SPDX-License-Identifier: GPL-2.0-or-later
/* agent/snmp: from the JSON of vxstatus and vxnotify to the rows and traps of VXHA-MIB. */
#include <check.h>
#include <errno.h>
#include <json-c/json.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent/snmp/lines.h"
#include "agent/snmp/mib.h"
#include "agent/snmp/trap.h"
#include "base/limits.h"
#include "tests/unit/lib/suite.h"

#define DG "2.100.103" /* the index of the name "dg" */
#define VOLUME_COLUMNS 12
#define SCALARS 15

/* json-c accepts single quotes. The lists are out of order, and node 2 is there twice. */
static const char sample[] =
	"{'schema':1,'node':'a','health':'warning',"
	"'problems':[{'text':'worst','remedy':'mend it'},{'text':'lesser'}],"
	"'cluster':{'name':'lab','state':'member','quorate':true,'master':'b','frozen':false},"
	"'nodes':[{'name':'b','id':4294967295,'state':'member','role':'master'},"
	" {'name':'a','id':2,'state':'out','local':true},{'name':'a','id':2,'state':'out','local':"
	"true}],"
	"'groups':[{'name':'dg','state':'novel','size_bytes':9007199254740992,'free_bytes':3145729}"
	"],"
	"'volumes':[{'group':'dg','name':'aa','redundancy':'degraded','comment':'x\\n\\u001b%n'},"
	" {'group':'dg','name':'v','redundancy':'full','mirrors':2,'logs':-1}],"
	"'disks':[{'group':'dg','name':'d','state':'partial',"
	" 'paths':[{'node':'b','state':'down'},{'node':'a','state':'up'}]}]}";

static struct mib_agent agent;
static struct mib *mib;

static int load(const char *text)
{
	struct json_object *status = json_tokener_parse(text);
	int rc;

	ck_assert_ptr_nonnull(status);
	rc = mib_load(mib, status);
	json_object_put(status);
	return rc;
}

static void setup(void)
{
	agent = (struct mib_agent){ .data_state = MIB_DATA_FRESH };
	mib = mib_create(&agent);
	ck_assert_int_eq(load(sample), 0);
}

static void teardown(void)
{
	mib_destroy(mib);
}

static struct mib_oid oid_of(const char *text)
{
	struct mib_oid name = { 0 };

	for (char *end; *text != '\0'; text = end + (*end == '.')) {
		name.id[name.length++] = (uint32_t)strtoul(text, &end, 10);
	}
	return name;
}

static const char *get(const char *text)
{
	static struct mib_value value;
	struct mib_oid name = oid_of(text);
	enum mib_result result = mib_get(mib, &name, &value);

	if (result != MIB_FOUND) {
		return result == MIB_NO_OBJECT ? "no object" : "no instance";
	}
	if (value.type != MIB_TEXT) {
		snprintf(value.text, sizeof(value.text), "%u", value.number);
	}
	return value.text;
}

/* Counts the instances, each of which a GET must find too. */
static size_t walk(size_t limit)
{
	struct mib_oid name = { 0 }, next;
	struct mib_value value;
	size_t count = 0;

	while (count < limit && mib_get_next(mib, &name, &next, &value)) {
		ck_assert_int_eq(mib_get(mib, &next, &value), MIB_FOUND);
		name = next;
		count++;
	}
	return count;
}

static const char *const values[][2] = {
	{ "1.1.0", "3" },
	{ "1.2.0", "2" },
	{ "1.3.0", "worst" },
	{ "1.4.0", "mend it" },
	{ "1.5.0", "a" },
	{ "1.6.0", "lab" },
	{ "1.8.0", "1" },
	{ "1.9.0", "b" },
	{ "1.10.0", "2" },
	{ "3.1.3.2", "3" },
	{ "3.1.4.4294967295", "2" },
	{ "4.1.4." DG, "1" },
	{ "4.1.8." DG, "4294967295" },
	{ "4.1.9." DG, "3" },
	{ "5.1.5." DG ".2.97.97", "5" },
	{ "5.1.6." DG ".1.118", "2" },
	{ "5.1.8." DG ".1.118", "0" },
	{ "5.1.13." DG ".2.97.97", "x\\x0a\\x1b%n" },
	{ "6.1.4." DG ".1.100", "3" },
	{ "7.1.3." DG ".1.100.2", "2" },
	{ "7.1.3." DG ".1.100.4294967295", "3" },
	{ "1.1", "no instance" },
	{ "1.1.0.0", "no instance" },
	{ "5.1.2." DG ".1.119", "no instance" },
	{ "3.1.1.2", "no object" },
	{ "5.1", "no object" },
	{ "", "no object" },
};

TEST_CASE("all", .setup = setup, .teardown = teardown, .timeout_s = 60);

START_LOOP_TEST(get_finds_the_value, 0, VX_COUNT_OF(values))
{
	ck_assert_str_eq(get(values[_i][0]), values[_i][1]);
}
END_TEST

static const char *const successors[][2] = {
	{ "", "1.1.0" },
	{ "1.1", "1.1.0" },
	{ "1.10.0", "2.1.0" },
	{ "3.1.1.9", "3.1.2.2" },
	{ "3.1.2.2", "3.1.2.4294967295" },
	{ "3.1.2.4294967295", "3.1.3.2" },
	{ "5", "5.1.2." DG ".1.118" }, /* a shorter name comes first */
	{ "5.1.2." DG ".1.118.7", "5.1.2." DG ".2.97.97" },
	{ "5.1.2.4294967295", "5.1.3." DG ".1.118" },
	{ "5.2", "6.1.2." DG ".1.100" },
};

START_LOOP_TEST(get_next_starts_anywhere, 0, VX_COUNT_OF(successors))
{
	struct mib_oid name = oid_of(successors[_i][0]), wanted = oid_of(successors[_i][1]), next;
	struct mib_value value;

	ck_assert(mib_get_next(mib, &name, &next, &value));
	ck_assert_uint_eq(next.length, wanted.length);
	ck_assert_mem_eq(next.id, wanted.id, next.length * sizeof(next.id[0]));
}
END_TEST

START_TEST(a_walk_has_each_row_once)
{
	ck_assert_uint_eq(walk(1000), SCALARS + 2 * 4 + 8 + 2 * VOLUME_COLUMNS + 8 + 2 * 2);
}
END_TEST

START_TEST(a_thousand_volumes_leave_the_index_of_another_alone)
{
	static char text[64 * 1024] = "{'schema':1,'volumes':[";
	size_t used = strlen(text);

	for (int i = 999; i > 0; i--) {
		used += snprintf(text + used, sizeof(text) - used, "{'group':'dg','name':'%d'},",
				 i);
	}
	snprintf(text + used, sizeof(text) - used, "{'group':'dg','name':'v','mirrors':3}]}");
	ck_assert_int_eq(load(text), 0);
	ck_assert_str_eq(get("5.1.6." DG ".1.118"), "3");
	ck_assert_uint_eq(walk(20000), SCALARS + 1000 * VOLUME_COLUMNS);
}
END_TEST

START_TEST(stale_data_has_no_health)
{
	agent = (struct mib_agent){ .data_state = MIB_DATA_STALE, .data_age_s = 40 };
	ck_assert_str_eq(get("1.1.0"), "1");
	ck_assert_str_eq(get("2.1.0"), "3");
	ck_assert_str_eq(get("2.2.0"), "40");
	ck_assert_str_eq(get("4.1.2." DG), "dg");
}
END_TEST

START_TEST(another_schema_leaves_the_data)
{
	ck_assert_int_eq(load("{'schema':2}"), -EPROTO);
	ck_assert_int_eq(mib_load(mib, NULL), -EPROTO);
	ck_assert_str_eq(get("1.9.0"), "b");
}
END_TEST

START_TEST(wrong_types_and_long_names_do_no_harm)
{
	ck_assert_int_eq(
		load("{'schema':1,'health':7,'cluster':[],'problems':'x','nodes':{},'groups':[null]"
		     ","
		     "'disks':[{'group':'0123456789012345678901234567890123456789','paths':[3],"
		     "'name':'0123456789012345678901234567890123456789'}]}"),
		0);
	ck_assert_str_eq(get("1.1.0"), "1");
	ck_assert_uint_eq(walk(1000), SCALARS + 8 + 8 + 2);
}
END_TEST

START_TEST(long_text_is_cut_between_characters)
{
	char text[401] = "";
	struct mib_value value;

	for (size_t i = 0; i < 400; i++) {
		text[i] = "\xc3\xa4"[i % 2];
	}
	value_set_text(&value, text);
	ck_assert_uint_eq(strlen(value.text), MIB_TEXT_MAX - 1);
}
END_TEST

static bool trap_of(const char *text, struct trap *out)
{
	struct json_object *event = json_tokener_parse(text);
	bool made = trap_from_event(event, out);

	json_object_put(event);
	return made;
}

START_TEST(an_event_becomes_a_trap)
{
	struct trap trap;

	ck_assert(trap_of(
		"{'time_ms':86400999,'node':'a','event':'disk.failed','severity':'critical',"
		"'group':'dg','object':'d','text':'two\\nlines'}",
		&trap));
	ck_assert_uint_eq(trap.number, 27);
	ck_assert_uint_eq(trap.value[TRAP_SEVERITY].number, 4);
	ck_assert_str_eq(trap.value[TRAP_NODE].text, "a");
	ck_assert_str_eq(trap.value[TRAP_GROUP].text, "dg");
	ck_assert_str_eq(trap.value[TRAP_OBJECT].text, "d");
	ck_assert_str_eq(trap.value[TRAP_TEXT].text, "two\\x0alines");
	ck_assert_str_eq(trap.value[TRAP_TIME].text, "1970-01-02T00:00:00Z");

	ck_assert(trap_of("{'event':'disk.melted'}", &trap));
	ck_assert_uint_eq(trap.number, 1);
	ck_assert_str_eq(trap.value[TRAP_NAME].text, "disk.melted");
	ck_assert(!trap_of("{'event':'state'}", &trap));
	ck_assert(!trap_of("{}", &trap));
}
END_TEST

START_TEST(a_full_queue_drops_its_oldest_traps)
{
	static struct trap_queue queue;
	struct trap trap = { 0 };

	for (trap.number = 0; trap.number < TRAP_QUEUE_MAX + 3; trap.number++) {
		trap_queue_push(&queue, &trap);
	}
	ck_assert_uint_eq(queue.dropped, 3);
	for (uint32_t i = 3; i < TRAP_QUEUE_MAX + 3; i++) {
		ck_assert(trap_queue_pop(&queue, &trap) && trap.number == i);
	}
	ck_assert(!trap_queue_pop(&queue, &trap));
}
END_TEST

static void note_line(void *ctx, struct json_object *object)
{
	char *seen = ctx;

	seen[strlen(seen)] = (object != NULL ? value_string(object, "k") : "!")[0];
}

START_LOOP_TEST(lines_may_arrive_in_any_pieces, 1, 12)
{
	static const char stream[] =
		"{\"k\":\"a\"}\n\nnoise\n{\"k\":\"cut\n[1]\n{\"k\":\"b\"}\n{\"k\":";
	char seen[16] = "";
	struct lines lines;

	ck_assert_int_eq(lines_init(&lines, note_line, seen), 0);
	for (size_t at = 0; at < strlen(stream); at += _i) {
		lines_feed(&lines, stream + at, strnlen(stream + at, _i));
	}
	lines_reset(&lines);
	lines_feed(&lines, "{\"k\":\"c\"}\n", 10);
	ck_assert_str_eq(seen, "a!!!bc");
	lines_release(&lines);
}
END_TEST
