// SPDX-License-Identifier: GPL-2.0-or-later
/* VxVM's ways to choose disks, maxgrow, the tags of volumes, and zeroing (V91). */
#include <inttypes.h>

#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/space_sample.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/recreate.h"
#include "vxconfigd/metadata/snapshot/since.h"
#include "vxconfigd/plan/query.h"

static struct sample *s;

static void setup(void)
{
	s = space_create();
}

static void teardown(void)
{
	sample_free(s);
}

/* Returns the disk of the first subdisk in that column. */
static const char *column_disk(const char *plex_name, uint32_t column)
{
	for (size_t i = 0; i < s->config->n_sd; i++) {
		const Vx__Sd *sd = s->config->sd[i];

		if (sd->plex_rid == sample_plex(s, plex_name)->rid && sd->column == column &&
		    sd->plex_offset == 0) {
			return config_dm_rid(s->config, sd->dm_rid)->name;
		}
	}
	return "";
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(excluded_disks_get_nothing)
{
	sample_do(s, "vxassist -g data make v 10m !d1 !dm:d2");
	ck_assert_str_eq(space_disks(s, "v-01"), "d3");
	sample_do(s, "vxassist -g data growby v 10m !d3 !d1");
	ck_assert_str_eq(space_disks(s, "v-01"), "d2 d3");
	sample_do(s, "vxassist -g data mirror v layout=nolog d1 d4 !d1");
	ck_assert_str_eq(space_disks(s, "v-02"), "d4");
	sample_do(s, "vxassist -g data addlog v nlog=1 !d1 !d5");
	ck_assert_str_eq(space_disks(s, "v-03"), "d6");
	sample_refuse(s, "vxassist -g data make w 1m d1 !d1", MSG_STORAGE_NONE, "no disk");
	sample_refuse(s, "vxassist -g data make w 1m !d1 !d2 !d3 !d4 !d5 !d6", MSG_STORAGE_NONE,
		      "no disk");
	sample_refuse(s, "vxassist -g data make w 1m !d9", MSG_DISK_MEDIA_UNKNOWN, "d9");
	sample_refuse(s, "vxassist -g data make w 1m ctlr:c1", MSG_STORAGE_CLASS, "ctlr:c1");
}
END_TEST

START_TEST(an_enclosure_stands_for_its_disks)
{
	space_tag(s);
	sample_do(s, "vxassist -g data make v 10m enclr:b !d4");
	ck_assert_str_eq(space_disks(s, "v-01"), "d5");
	sample_do(s, "vxassist -g data make w 10m !enclr:a");
	ck_assert_str_eq(space_disks(s, "w-01"), "d4");
	sample_refuse(s, "vxassist -g data make x 1m !enclr:c", MSG_STORAGE_ENCLOSURE, "enclr:c");
	sample_refuse(s, "vxassist -g data -o ordered make x 1m mirror=enclosure d1 d2 d4",
		      MSG_MIRROR_ACROSS, "enclosure");
}
END_TEST

START_TEST(ordered_fills_a_column_then_a_stripe_then_a_mirror)
{
	sample_do(s, "vxassist -g data -o ordered make v 12m layout=mirror-stripe,log ncol=2 "
		     "logdisk=d5 d4 d2 d1 d3");
	ck_assert_str_eq(column_disk("v-01", 0), "d4");
	ck_assert_str_eq(column_disk("v-01", 1), "d2");
	ck_assert_str_eq(column_disk("v-02", 0), "d1");
	ck_assert_str_eq(column_disk("v-02", 1), "d3");
	ck_assert_str_eq(space_disks(s, "v-03"), "d5");
	sample_do(s, "vxassist -g data -o ordered make w 1500m layout=mirror d4 d6 d2 d1");
	ck_assert_str_eq(column_disk("w-01", 0), "d4");
	ck_assert_str_eq(space_disks(s, "w-01"), "d4 d6");
	ck_assert_str_eq(column_disk("w-02", 0), "d2");
	sample_refuse(s, "vxassist -g data -o ordered make x 1m", MSG_USAGE, "name the disks");
}
END_TEST

START_TEST(nospan_and_contig_limit_a_column)
{
	sample_refuse(s, "vxassist -g data make v 1500m layout=nospan", MSG_NO_SPACE, "one disk");
	sample_do(s, "vxassist -g data make a 400m d1");
	sample_do(s, "vxassist -g data make b 200m d1");
	sample_do(s, "vxassist -g data remove volume a");
	sample_refuse(s, "vxassist -g data make v 600m layout=contig d1", MSG_NO_SPACE,
		      "one piece");
	sample_do(s, "vxassist -g data make v 600m layout=nospan d1");
	sample_do(s, "vxassist -g data make w maxsize layout=contig");
	ck_assert_uint_eq(sample_vol(s, "w")->len, SAMPLE_PUB_LEN);
}
END_TEST

START_TEST(concat_mirror_is_layered_and_grows)
{
	sample_do(s, "vxassist -g data make v 10m layout=concat-mirror,log");
	ck_assert(sample_vol(s, "v")->layered);
	ck_assert_int_eq(sample_plex(s, "v-01")->layout, VX__LAYOUT__LAYOUT_CONCAT);
	ck_assert_str_eq(space_disks(s, "v-L01-02"), "d2");
	sample_do(s, "vxassist -g data growto v 20m");
	ck_assert_uint_eq(sample_vol(s, "v-L01")->len, 40960);
	sample_refuse(s, "vxassist -g data make w 1500m layout=concat-mirror", MSG_NO_SPACE,
		      "mirror-concat");
}
END_TEST

static const char *const growing[] = {
	"vxassist -g data make v 10m",
	"vxassist -g data make v 10m layout=mirror,log",
	"vxassist -g data make v 10m layout=stripe ncol=4",
	"vxassist -g data make v 10m layout=stripe-mirror ncol=2",
};

START_LOOP_TEST(maxgrow_is_exactly_what_growby_accepts, 0, VX_COUNT_OF(growing))
{
	Vx__Reply *reply = PROTO_NEW(vx__reply, Vx__Reply);
	struct sample_words *words = malloc(sizeof(*words));
	char line[80];

	sample_do(s, growing[_i]);
	sample_vol(s, "v")->blank = 0; /* V243 would move the logs. */
	sample_split(words, "vxassist -g data maxgrow v !d6");
	ck_assert_int_eq(query_max_size(s->config, &words->request, reply), 0);
	snprintf(line, sizeof(line), "vxassist -g data growby v %" PRIu64 " !d6",
		 reply->max_growth + 1);
	sample_refuse(s, line, MSG_NO_SPACE, "cannot allocate");
	snprintf(line, sizeof(line), "vxassist -g data growby v %" PRIu64 " !d6",
		 reply->max_growth);
	sample_do(s, line);
	ck_assert_uint_eq(sample_vol(s, "v")->len, reply->max_size);
	ck_assert_int_eq(query_max_size(s->config, &words->request, reply), -VX_E_NOSPACE);
	free(words);
	proto_free(reply);
}
END_TEST

START_TEST(tags_are_set_renamed_and_removed)
{
	sample_do(s, "vxassist -g data make v 10m tag=b=1,a");
	ck_assert_str_eq(volume_tag_value(sample_vol(s, "v"), "a"), "");
	sample_do(s, "vxassist -g data replacetag v b c");
	ck_assert_ptr_null(volume_tag_value(sample_vol(s, "v"), "b"));
	ck_assert_str_eq(volume_tag_value(sample_vol(s, "v"), "c"), "1");
	sample_do(s, "vxassist -g data removetag v a c");
	ck_assert_uint_eq(sample_vol(s, "v")->n_tag, 0);
	sample_refuse(s, "vxassist -g data removetag v a", MSG_VOLUME_TAG_UNKNOWN, "listtag");
	sample_do(s, "vxassist -g data settag v owner=sales");
	ck_assert_str_eq(volume_tag_value(sample_vol(s, "v"), "owner"), "sales");
	sample_refuse(s, "vxassist -g data settag v a/b", MSG_TAG_INVALID, "name");
	sample_refuse(s, "vxassist -g data settag v abcdefghijklmnopqrstuvwxyz0123456789",
		      MSG_TAG_INVALID, "name");
	sample_refuse(s, "vxassist -g data make w 1m tag=a=\033[m", MSG_TAG_INVALID, "value");
}
END_TEST

static void zeroed(const char *name)
{
	const Vx__Vol *vol = sample_vol(s, name);
	struct plan *plan = NULL;
	char reason[VX_REASON_MAX];

	ck_assert_int_eq(plan_synced(s->config, vol->rid, &vol->zeroing, 1, &plan), 0);
	ck_assert_uint_eq(plan->quiesce_count, 1);
	ck_assert_msg(config_apply(s->config, plan->delta, reason) == 0, "%s", reason);
	plan_free(plan);
}

START_TEST(only_the_report_of_a_zeroing_ends_it)
{
	struct plan *plan = NULL;
	uint64_t other = 1;

	sample_do(s, "vxassist -g data make v 10m init=zero");
	ck_assert_int_eq(plan_synced(s->config, sample_vol(s, "v")->rid, &other, 1, &plan),
			 -VX_E_STALE);
	sample_refuse(s, "vxassist -g data growby v 1m", MSG_VOLUME_ZEROING, "zeroes");
	sample_do(s, "vxvol -g data stop v");
	sample_do(s, "vxvol -g data start v");
	ck_assert_uint_ne(sample_vol(s, "v")->zeroing, 0);
	ck_assert_int_eq(sample_vol(s, "v")->state, VX__VOL_STATE__VOL_SYNC);
	zeroed("v");
	ck_assert_uint_eq(sample_vol(s, "v")->zeroing, 0);
	ck_assert_int_eq(sample_vol(s, "v")->state, VX__VOL_STATE__VOL_ACTIVE);
}
END_TEST

START_TEST(a_layered_volume_waits_for_its_last_column)
{
	sample_do(s, "vxassist -g data make v 10m init=zero layout=stripe-mirror ncol=2");
	zeroed("v-L02");
	ck_assert_uint_ne(sample_vol(s, "v")->zeroing, 0);
	zeroed("v-L01");
	ck_assert_uint_eq(sample_vol(s, "v")->zeroing, 0);
}
END_TEST

START_TEST(only_an_empty_volume_is_zeroed_later)
{
	sample_do(s, "vxassist -g data make v 10m init=none layout=stripe-mirror ncol=2");
	sample_refuse(s, "vxvol -g data init zero v-L01", MSG_SUBVOLUME, "v-L01");
	sample_do(s, "vxvol -g data init zero v");
	zeroed("v-L01");
	zeroed("v-L02");
	sample_refuse(s, "vxvol -g data init zero v", MSG_BUILD_REFUSED, "may hold data");
	sample_do(s, "vxvol -g data stop v");
	sample_refuse(s, "vxvol -g data init zero v", MSG_BUILD_REFUSED, "may hold data");
}
END_TEST

START_TEST(a_plex_that_is_not_zeroed_never_counts_as_current)
{
	sample_do(s, "vxassist -g data make v 10m init=zero layout=mirror,log");
	sample_do(s, "vxassist -g data snapstart v");
	sample_refuse(s, "vxassist -g data snapshot v s", MSG_VOLUME_ZEROING, "zeroes");
	sample_do(s, "vxplex -g data det v-02");
	ck_assert_uint_eq(sample_plex(s, "v-02")->since, 0);
	ck_assert_int_eq(sample_vol(s, "v")->state, VX__VOL_STATE__VOL_SYNC);
}
END_TEST

START_TEST(a_volume_that_an_older_release_offered_is_not_zeroed)
{
	sample_do(s, "vxassist -g data make v 10m init=zero layout=mirror,log");
	sample_do(s, "vxplex -g data det v-02");
	since_carry(s->config, 0x500, true);
	since_carry(s->config, 0x600, false);
	ck_assert_uint_ne(sample_vol(s, "v")->zeroing, 0);
	config_vol(s->config, "v")->since_epoch = 0; /* as since_carry() of release 0.1.0 does */
	since_carry(s->config, 0x700, false);
	ck_assert_uint_eq(sample_vol(s, "v")->zeroing, 0);
}
END_TEST

START_TEST(a_restored_volume_is_not_zeroed_again)
{
	sample_do(s, "vxassist -g data make v 10m init=zero");
	recreate_records(s->config, 0);
	ck_assert_uint_eq(sample_vol(s, "v")->zeroing, 0);
}
END_TEST

/* R21: the master checks the feature of each verb's row. */
START_TEST(a_verb_waits_for_the_protocol_of_its_feature)
{
	s->env.protocol = feature_protocol(FEATURE_NONE) - 1;
	sample_refuse(s, "vxassist -g data make v 1m", MSG_SPACE_PROTOCOL, "vxdctl upgrade");
	s->env.protocol++;
	sample_do(s, "vxassist -g data make v 1m");
}
END_TEST
