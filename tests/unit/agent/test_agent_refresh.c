// SPDX-License-Identifier: GPL-2.0-or-later
/* What vxclustadm stores of Pacemaker: the groups that have a resource (T45), and fencings (T46).
 */
#include <check.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent/pacemaker/cib_groups.h"
#include "agent/pacemaker/fence_store.h"
#include "base/managed_groups.h"
#include "base/paths.h"
#include "tests/unit/agent/agent_verb.h"
#include "tests/unit/lib/suite.h"

#define PAIR(name, value) "<nvpair name='" name "' value='" value "'/>"
#define PARAMETERS(pairs) "<instance_attributes>" pairs "</instance_attributes>"
#define RESOURCE(agent, pairs) "<primitive " agent ">" PARAMETERS(pairs) "</primitive>"
#define VXDG "provider='vxha' type='vxdg'"

static void overwrite_byte(const char *path, long offset)
{
	FILE *file = fopen(path, "r+e");

	ck_assert_ptr_nonnull(file);
	ck_assert_int_eq(fseek(file, offset, offset < 0 ? SEEK_END : SEEK_SET), 0);
	fputc('9', file);
	fclose(file);
}

TEST_CASE("refresh", .setup = verb_setup, .teardown = verb_teardown);

START_TEST(resources_name_their_groups)
{
	/* clang-format off */
	static const char xml[] =
		"<resources><template id='t' " VXDG "/>"
		"<clone><group>" RESOURCE(VXDG, PAIR("diskgroup", "data")) "</group></clone>"
		RESOURCE(VXDG, PAIR("diskgroup", "twin") PAIR("dgid", "1.2.a"))
		RESOURCE("template='t'", PAIR("diskgroup", "logs"))
		RESOURCE("provider='vxha' type='vxvol'", PAIR("diskgroup", "plain"))
		RESOURCE(VXDG, "")
		RESOURCE("type='Dummy'", "<nvpair id='p' name='diskgroup' value='mail'/>")
		RESOURCE(VXDG, "<nvpair id-ref='p'/>")
		"</resources>";
	/* clang-format on */
	char *list = cib_groups_list(xml, strlen(xml));

	ck_assert_str_eq(list, "data\n1.2.a\nlogs\nmail\n");
	ck_assert_int_eq(managed_groups_save(list), 0);
	free(list);
	ck_assert(managed_groups_have("data", "5.6.b"));
	ck_assert(managed_groups_have("twin", "1.2.a"));
	ck_assert(!managed_groups_have("twin", "3.4.a"));
	ck_assert(!managed_groups_have("dat", ""));
	overwrite_byte(PATH_MANAGED_GROUPS, -2);
	ck_assert(!managed_groups_have("data", "5.6.b"));
	ck_assert_int_eq(managed_groups_save("data\n"), 0);
	ck_assert_int_eq(managed_groups_save(""), 0);
	ck_assert(!managed_groups_have("data", "5.6.b"));
}
END_TEST

START_TEST(the_latest_fencing_is_kept)
{
	ck_assert_uint_eq(fence_store_get("a"), 0);
	ck_assert_int_eq(fence_store_add("a", 200), 0);
	ck_assert_int_eq(fence_store_add("a", 100), 0);
	ck_assert_int_eq(fence_store_add("b", 300), 0);
	ck_assert_uint_eq(fence_store_get("a"), 200);
	ck_assert_int_eq(fence_store_add("a", 400), 0);
	ck_assert_uint_eq(fence_store_get("a"), 400);
	ck_assert_int_eq(fence_store_add("../a", 500), -EINVAL);
	overwrite_byte(PATH_FENCINGS "/a.time", 0);
	ck_assert_uint_eq(fence_store_get("a"), 0);
	ck_assert_uint_eq(fence_store_get("b"), 300);
}
END_TEST
