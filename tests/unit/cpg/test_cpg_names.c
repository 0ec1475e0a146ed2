// SPDX-License-Identifier: GPL-2.0-or-later
/* cpg/names: the name under which Pacemaker fences a node (R24). */
#include "cpg/node/names.h"

#include <check.h>

#include "tests/unit/lib/suite.h"

/* Without "name:" in corosync.conf, the name in this list is ring0_addr. */
static const struct cluster_info corosync = {
	.count = 4,
	.node = { { 1, "a", "10.0.0.1" },
		  { 2, "10.0.0.2", "10.0.0.2" },
		  { 3, "fd00::3", "fd00::3" },
		  { 4, "d.example.org", "d.example.org" } },
};
static struct cib pacemaker;
static struct names names;

static void setup(void)
{
	pacemaker = (struct cib){ 0 };
	names = (struct names){ .corosync = &corosync, .pacemaker = &pacemaker };
}

TEST_CASE("all", .setup = setup);

START_TEST(an_ip_address_is_no_name)
{
	ck_assert(!names_is_unresolved(&names, 1));
	ck_assert(names_is_unresolved(&names, 2));
	ck_assert(names_is_unresolved(&names, 3));
	ck_assert(!names_is_unresolved(&names, 4));
	ck_assert_uint_eq(names_find(&names, "D.example.org"), 4);
	ck_assert_uint_eq(names_find(&names, "d"), 0);
	ck_assert_uint_eq(names_find(&names, "b"), 0);
	ck_assert_uint_eq(names_find(&names, ""), 0);
}
END_TEST

START_TEST(the_name_in_the_cib_wins)
{
	pacemaker = (struct cib){ .node = { { 1, "alpha" }, { 2, "b" } }, .node_count = 2 };
	ck_assert(!names_is_unresolved(&names, 2));
	ck_assert_str_eq(names_of(&names, 1), "alpha");
	ck_assert_str_eq(names_of(&names, 2), "b");
	ck_assert_uint_eq(names_find(&names, "b"), 2);
	ck_assert_uint_eq(names_find(&names, "10.0.0.2"), 2);
	ck_assert_uint_eq(names_find(&names, "a"), 0);
}
END_TEST

START_TEST(a_removed_node_keeps_its_name)
{
	ck_assert_str_eq(names_of(&names, 9), "nodeid-9");
	names_add_former(&names, 9, "old");
	names_add_former(&names, 9, "bad\033name");
	ck_assert(!names_is_listed(&names, 9));
	ck_assert_str_eq(names_of(&names, 9), "old");
	ck_assert_uint_eq(names_find(&names, "old"), 9);
	ck_assert_uint_eq(names_find(&names, "nodeid-9"), 9);
	ck_assert_uint_eq(names_find(&names, "nodeid-4294967297"), 0);
}
END_TEST

/* The fencing of the node that has a name now proves nothing of the one that had it. */
START_TEST(a_name_never_stands_for_two_nodes)
{
	pacemaker = (struct cib){ .node = { { 6, "d.example.org" } }, .node_count = 1 };
	names_add_former(&names, 7, "a");
	names_add_former(&names, 8, "twice");
	names_add_former(&names, 9, "twice");
	names_add_former(&names, 1, "renamed");
	ck_assert_uint_eq(names_find(&names, "d.example.org"), 4);
	ck_assert_str_eq(names_of(&names, 6), "nodeid-6");
	ck_assert(!names_is_listed(&names, 6));
	ck_assert_uint_eq(names_find(&names, "a"), 1);
	ck_assert_str_eq(names_of(&names, 7), "nodeid-7");
	ck_assert_uint_eq(names_find(&names, "twice"), 9);
	ck_assert_str_eq(names_of(&names, 8), "nodeid-8");
	ck_assert_uint_eq(names_find(&names, "renamed"), 0);
}
END_TEST
