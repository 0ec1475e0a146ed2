// SPDX-License-Identifier: GPL-2.0-or-later
/* The planner stores the owner, group and mode of a volume. */
#include <stdio.h>

#include "base/proto.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/record/touched.h"

static struct sample *s;

static void setup(void)
{
	s = sample_create(4);
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3");
	sample_do(s, "vxassist -g data make vol 10m");
}

static void teardown(void)
{
	sample_free(s);
}

static void expect(const char *volume, const char *user, const char *group, uint32_t mode)
{
	ck_assert_str_eq(sample_vol(s, volume)->user, user);
	ck_assert_str_eq(sample_vol(s, volume)->group, group);
	ck_assert_uint_eq(sample_vol(s, volume)->mode, mode);
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(make_stores_them)
{
	expect("vol", "", "", 0);
	sample_do(s, "vxassist -g data make flat 10m user=oracle group=54321 mode=660");
	expect("flat", "oracle", "54321", 0660);
	sample_do(s, "vxassist -g data make top 10m layout=stripe-mirror ncol=2 user=oracle");
	expect("top", "oracle", "", 0);
	sample_refuse(s, "vxedit -g data set mode=0660 top-L01", MSG_SUBVOLUME, "top");
}
END_TEST

START_TEST(set_changes_only_what_is_named)
{
	sample_do(s, "vxassist -g data make two 10m group=dba");
	sample_do(s, "vxedit -g data set user=oracle mode=0640 comment=redo vol two");
	expect("vol", "oracle", "", 0640);
	expect("two", "oracle", "dba", 0640);
	ck_assert_str_eq(sample_vol(s, "two")->comment, "redo");
	sample_refuse(s, "vxedit -g data set user=root vol none", MSG_VOLUME_UNKNOWN, "none");
	sample_refuse(s, "vxedit -g data set vol", MSG_USAGE, "name an attribute");
}
END_TEST

/* V45 */
START_TEST(vxiod_is_sent_the_volume)
{
	Vx__Config *before = proto_clone(s->config);
	struct touched touched = { 0 };

	sample_do(s, "vxedit -g data set mode=0660 vol");
	touched_add(&touched, before, s->config);
	ck_assert_uint_eq(touched.count, 1);
	ck_assert_uint_eq(touched.vol_rid[0], sample_vol(s, "vol")->rid);
	vx__config__free_unpacked(before, NULL);
}
END_TEST

static const char *const invalid[] = {
	"mode=0", "mode=",    "mode=1000", "mode=0668", "mode=-1",	   "mode=rw",
	"user=",  "user=a:b", "user=-x",   "group=a/b", "user=4294967295",
};

START_LOOP_TEST(invalid_values_are_refused, 0, VX_COUNT_OF(invalid))
{
	char line[100];

	snprintf(line, sizeof(line), "vxedit -g data set %s vol", invalid[_i]);
	sample_refuse(s, line, MSG_ATTR_INVALID, invalid[_i]);
}
END_TEST

START_TEST(block_is_stored_beside_exclusive)
{
	sample_do(s, "vxvol -g data set exclusive=on block=on vol");
	ck_assert(sample_vol(s, "vol")->exclusive && sample_vol(s, "vol")->block);
}
END_TEST
