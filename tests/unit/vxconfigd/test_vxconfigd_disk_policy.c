// SPDX-License-Identifier: GPL-2.0-or-later
/* V80: the allocator obeys the flags and tags of disks. */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/space_sample.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/record/record_tell.h"

static struct sample *s;

static void setup(void)
{
	s = space_create();
}

static void teardown(void)
{
	sample_free(s);
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(spare_and_reserved_disks_are_used_only_if_named)
{
	sample_do(s, "vxedit -g data set spare=on d1 d2");
	sample_do(s, "vxedit -g data set reserve=on d3 d4 d5");
	sample_do(s, "vxedit -g data set nohotuse=on d6");
	sample_do(s, "vxassist -g data make v 600m");
	ck_assert_str_eq(space_disks(s, "v-01"), "d6");
	sample_refuse(s, "vxassist -g data growby v 600m", MSG_NO_SPACE, "only if it is named");
	sample_refuse(s, "vxassist -g data mirror v", MSG_NO_SPACE, "only if it is named");
	sample_do(s, "vxassist -g data mirror v d3");
	sample_do(s, "vxassist -g data make w 1m d1");
	sample_do(s, "vxedit -g data set reserve=on d6");
	sample_refuse(s, "vxassist -g data make x 1m", MSG_NO_SPACE, "no disk");
	sample_do(s, "vxedit -g data set spare=off d2");
	sample_do(s, "vxassist -g data make x 1m");
	ck_assert_str_eq(space_disks(s, "x-01"), "d2");
}
END_TEST

START_TEST(flags_are_checked)
{
	sample_do(s, "vxassist -g data make v 1m");
	sample_do(s, "vxedit -g data set spare=on d1");
	sample_refuse(s, "vxedit -g data set reserve=on d1", MSG_DISK_FLAGS, "d1");
	sample_do(s, "vxedit -g data set reserve=on spare=off d1");
	sample_refuse(s, "vxedit -g data set spare=maybe d2", MSG_ATTR_INVALID, "on or off");
	sample_refuse(s, "vxedit -g data set spare=on v", MSG_DISK_MEDIA_UNKNOWN, "v");
	sample_refuse(s, "vxedit -g data set spare=on mode=0600 d2", MSG_USAGE, "two commands");
}
END_TEST

START_TEST(tags_are_set_replaced_and_removed)
{
	sample_do(s, "vxdisk -g data settag d1 z=1 a=");
	sample_do(s, "vxdisk -g data settag d1 z=2");
	ck_assert_uint_eq(config_dm(s->config, "d1")->n_tag, 2);
	ck_assert_str_eq(disk_tag_value(config_dm(s->config, "d1"), "z"), "2");
	sample_refuse(s, "vxdisk -g data rmtag d1 z=1", MSG_TAG_UNKNOWN, "z=1");
	sample_do(s, "vxdisk -g data rmtag d1 z=");
	ck_assert_ptr_null(disk_tag_value(config_dm(s->config, "d1"), "z"));
	sample_refuse(s, "vxdisk -g data settag d1 a/b=1", MSG_TAG_INVALID, "name");
	sample_refuse(s, "vxdisk -g data settag d1 a=\033", MSG_TAG_INVALID, "value");
	sample_refuse(s, "vxdisk -g data settag d1 b= c= d= e= f= g= h= i=", MSG_LIMIT, "tags");
}
END_TEST

START_TEST(mirrors_and_logs_lie_in_different_enclosures)
{
	sample_refuse(s, "vxassist -g data make v 1m mirror=enclosure", MSG_NO_SPACE, "settag");
	space_tag(s);
	sample_do(s, "vxassist -g data make v 900m mirror=enclr logtype=drl");
	ck_assert_str_eq(sample_vol(s, "v")->mirror_across, "enclosure");
	ck_assert_str_eq(space_disks(s, "v-01"), "d1");
	ck_assert_str_eq(space_disks(s, "v-02"), "d4");
	ck_assert_str_eq(space_disks(s, "v-03"), "d2");
	ck_assert_str_eq(space_disks(s, "v-04"), "d5");
	sample_refuse(s, "vxassist -g data mirror v", MSG_NO_SPACE, "used by the volume");
	sample_refuse(s, "vxassist -g data addlog v nlog=3", MSG_NO_SPACE, "used by the volume");
	sample_do(s, "vxassist -g data growto v 2500m");
	ck_assert_str_eq(space_disks(s, "v-01"), "d1 d2 d3");
	ck_assert_str_eq(space_disks(s, "v-02"), "d4 d5 d6");
}
END_TEST

START_TEST(a_layered_volume_passes_the_rule_to_its_columns)
{
	space_tag(s);
	sample_do(s, "vxassist -g data make v 20m layout=stripe-mirror ncol=2 mirror=enclosure");
	ck_assert_str_eq(sample_vol(s, "v-L02")->mirror_across, "enclosure");
	ck_assert_str_eq(space_disks(s, "v-L02-01"), "d2");
	ck_assert_str_eq(space_disks(s, "v-L02-02"), "d5");
}
END_TEST

START_TEST(a_rule_is_broken_only_by_force)
{
	space_tag(s);
	sample_do(s, "vxassist -g data make v 1m d1");
	sample_do(s, "vxassist -g data mirror v mirror=enclosure");
	ck_assert_str_eq(space_disks(s, "v-02"), "d4");
	sample_refuse(s, "vxdisk -g data settag d4 enclosure=a", MSG_MIRROR_ACROSS, "tag value");
	sample_refuse(s, "vxdisk -g data rmtag d4 enclosure=", MSG_MIRROR_ACROSS, "lacks the tag");
	sample_do(s, "vxedit -g data set mirror=disk v");
	sample_do(s, "vxdisk -g data settag d4 enclosure=a");
	sample_refuse(s, "vxedit -g data set mirror=enclosure v", MSG_MIRROR_ACROSS, "tag value");
	sample_do(s, "vxedit -g data -f set mirror=enclosure v");
	ck_assert_str_eq(sample_vol(s, "v")->mirror_across, "enclosure");
}
END_TEST

static void keep_line(void *ctx, const char *text)
{
	snprintf(ctx, VX_REASON_MAX, "%s", text);
}

START_TEST(a_dry_run_shows_the_tags_that_change)
{
	char line[VX_REASON_MAX] = "";

	sample_do(s, "vxdisk -g data settag d1 room=1 rack=7");

	Vx__Config *before = proto_clone(s->config);

	sample_do(s, "vxdisk -g data settag d1 room=2");
	record_tell(before, s->config, keep_line, line);
	ck_assert_str_eq(line, "change  dm d1 rmtag:room=1 settag:room=2");
	proto_free(before);
}
END_TEST

/* D23 */
START_TEST(no_enclosure_holds_most_configuration_copies)
{
	sample_do(s, "vxdisk -g data settag d1 d2 d3 enclosure=a");
	ck_assert(!config_dm(s->config, "d6")->nconfig);
	sample_do(s, "vxdisk -g data settag d4 d5 d6 enclosure=b");
	for (size_t i = 0; i < s->config->n_dm; i++) {
		ck_assert(s->config->dm[i]->nconfig);
	}
}
END_TEST
