// SPDX-License-Identifier: GPL-2.0-or-later
/* Change maps in the records: when they begin and end (V110), and the room for them (V117). */
#include "base/format/drl_size.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/snapshot/since.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/plan/volume/plan_maps.h"

#define MIB UINT64_C(2048) /* sectors */

static struct sample *s;

static void setup(void)
{
	s = sample_create(8);
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3 d5=dev4");
	s->config->epoch = 0x100;
}

static void teardown(void)
{
	sample_free(s);
}

static bool has_maps(const char *name)
{
	return volume_has_maps(s->config, sample_vol(s, name));
}

static void apply(struct plan *plan)
{
	char reason[VX_REASON_MAX];

	ck_assert_int_eq(config_apply(s->config, plan->delta, reason), 0);
	ck_assert_msg(config_check(s->config, reason) == 0, "%s", reason);
	plan_free(plan);
}

/* vxiod reports the end of the work with that number. */
static void synced(const char *name, uint64_t number)
{
	struct plan *plan = NULL;

	if (plan_synced(s->config, sample_vol(s, name)->rid, &number, 1, &plan) == 0) {
		apply(plan);
	}
}

static bool convert(void)
{
	struct plan *plan = NULL;

	if (plan_maps_convert(s->config, &s->env, &plan) != 0) {
		return false;
	}
	apply(plan);
	return true;
}

static void snapshot(const char *name)
{
	char line[100];

	sample_do(s, "vxassist -g data snapstart v");
	synced("v", s->config->plex[s->config->n_plex - 1]->attach);
	snprintf(line, sizeof(line), "vxassist -g data snapshot v %s", name);
	sample_do(s, line);
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

/* V116 */
START_TEST(only_new_space_is_blank)
{
	sample_do(s, "vxassist -g data make v 10m layout=mirror nlog=1");
	ck_assert(has_maps("v"));
	ck_assert_uint_eq(sample_vol(s, "v")->unwritten_from, 0);

	uint64_t first = sample_vol(s, "v")->blank;

	sample_do(s, "vxassist -g data growby v 1m");
	synced("v", first); /* of the shorter volume */
	ck_assert_uint_gt(sample_vol(s, "v")->blank, first);
	ck_assert_uint_eq(sample_vol(s, "v")->blank_from, 0);
	synced("v", sample_vol(s, "v")->blank);
	ck_assert_uint_eq(sample_vol(s, "v")->blank, 0);

	sample_do(s, "vxassist -g data make w 10m layout=mirror nlog=1 init=active");
	sample_do(s, "vxassist -g data make x 10m layout=mirror nlog=1 init=none");
	sample_do(s, "vxvol -g data start x");
	ck_assert_uint_eq(sample_vol(s, "w")->blank + sample_vol(s, "x")->blank, 0);
	ck_assert_uint_eq(sample_vol(s, "w")->unwritten_from, 10 * MIB);
	ck_assert_uint_eq(sample_vol(s, "x")->unwritten_from, 10 * MIB);
	sample_do(s, "vxassist -g data -f shrinkto w 4m");
	sample_do(s, "vxassist -g data growto w 20m init=zero");
	ck_assert_uint_eq(sample_vol(s, "w")->blank_from, 4 * MIB);
	ck_assert_uint_eq(sample_vol(s, "w")->unwritten_from, 4 * MIB);
}
END_TEST

START_TEST(each_plex_and_snapshot_has_its_own_generation)
{
	sample_do(s, "vxassist -g data make v 10m layout=mirror nmirror=3 nlog=1 init=active");
	sample_do(s, "vxplex -g data det v-02");
	snapshot("one");
	sample_do(s, "vxplex -g data det v-03");
	ck_assert_uint_gt(sample_plex(s, "v-02")->since, sample_vol(s, "v")->maps);
	ck_assert_uint_gt(sample_vol(s, "one")->origin_since, sample_plex(s, "v-02")->since);
	ck_assert_uint_gt(sample_plex(s, "v-03")->since, sample_vol(s, "one")->origin_since);
	ck_assert_uint_eq(sample_vol(s, "v")->since, 0); /* An older release must not use them. */

	sample_do(s, "vxassist -g data -f shrinkto v 6m");
	sample_do(s, "vxassist -g data growto v 10m init=zero");
	ck_assert_uint_eq(sample_plex(s, "v-02")->since_len, 6 * MIB);
	ck_assert_uint_eq(sample_vol(s, "one")->common_len, 6 * MIB);
	sample_do(s, "vxassist -g data snapback one");
	ck_assert_uint_eq(sample_plex(s, "v-05")->since_len, 6 * MIB);
}
END_TEST

/* After each of these the maps no longer describe the volume. */
static const char *const endings[][2] = {
	{ "vxplex -g data det v-03", NULL },
	{ "vxvol -g data stop v", "vxmend -g data -f fix clean v-02" },
	{ "vxassist -g data -o resyncfromreplica -o nofmr snapback one", NULL },
};

START_LOOP_TEST(maps_end_with_their_generations, 0, VX_COUNT_OF(endings))
{
	sample_do(s, "vxassist -g data make v 10m layout=mirror nlog=1 init=active");
	snapshot("one");
	snapshot("two");
	sample_do(s, "vxplex -g data det v-02");
	for (size_t i = 0; i < VX_COUNT_OF(endings[0]) && endings[_i][i] != NULL; i++) {
		ck_assert(has_maps("v"));
		sample_do(s, endings[_i][i]);
	}
	ck_assert(!has_maps("v"));
	ck_assert_uint_eq(sample_plex(s, "v-02")->since, 0);
	ck_assert(!snapshot_is_tracked(s->config, sample_vol(s, "two")));
}
END_TEST

static void view_begin(uint64_t epoch, bool is_forced)
{
	maps_carry(s->config, epoch, !is_forced);
	since_carry(s->config, epoch, is_forced);
}

START_LOOP_TEST(the_epoch_vouches_for_them, 0, 2)
{
	sample_do(s, "vxassist -g data make v 10m layout=mirror nlog=1 init=active");
	sample_do(s, "vxplex -g data det v-02");
	view_begin(0x200, false);
	ck_assert(has_maps("v") && sample_plex(s, "v-02")->since != 0);
	if (_i == 0) {
		s->config->epoch = 0x300; /* the view of an older release */
	}
	view_begin(0x400, _i == 1);
	ck_assert(!has_maps("v"));
	sample_do(s, "vxassist -g data make w 10m layout=mirror nlog=1");
	ck_assert(has_maps("w") && !has_maps("v"));
	ck_assert_uint_eq(sample_plex(s, "v-02")->since, 0);
}
END_TEST

START_TEST(old_logs_are_converted_with_their_generation)
{
	s->has_old_logs = true;
	sample_do(s, "vxassist -g data make v 10m layout=mirror nlog=2 init=active");
	snapshot("one");
	sample_do(s, "vxplex -g data det v-02");
	ck_assert(!has_maps("v") && !has_maps("one"));

	uint64_t since = sample_plex(s, "v-02")->since;

	s->has_old_logs = false;
	ck_assert(maps_are_wanted(s->config) && convert());
	ck_assert(has_maps("v") && has_maps("one") && !maps_are_wanted(s->config));
	ck_assert(since != 0 && sample_plex(s, "v-02")->since == since);
	ck_assert(snapshot_is_tracked(s->config, sample_vol(s, "one")));
	ck_assert_uint_eq(sample_vol(s, "v")->unwritten_from, 10 * MIB);
}
END_TEST

START_TEST(a_command_that_fitted_still_fits)
{
	uint64_t room = config_dm(s->config, "d1")->pub_len - drl_log_len(MIB, 512);
	char line[100];

	snprintf(line, sizeof(line), "vxassist -g data make v %llus layout=mirror nlog=1 d1 d2",
		 (unsigned long long)room);
	sample_do(s, line);
	ck_assert(!has_maps("v") && !convert());
	ck_assert_uint_eq(sample_plex(s, "v-03")->len, drl_log_len(MIB, 512));
	sample_do(s, "vxassist -g data -f shrinkto v 10m");
	ck_assert(convert() && has_maps("v"));
}
END_TEST

START_TEST(a_detached_log_without_room_prevents_a_conversion)
{
	s->has_old_logs = true;
	sample_do(s, "vxassist -g data make v 10m layout=mirror nlog=2 init=active d1 d2");
	s->has_old_logs = false;

	sample_do(s, "vxplex -g data det v-04");
	config_dm(s->config, "d2")->pub_len = 10 * MIB + sample_plex(s, "v-04")->len;
	ck_assert(!convert());
	config_dm(s->config, "d2")->pub_len += 10 * MIB;
	ck_assert(convert() && has_maps("v"));
}
END_TEST

START_TEST(the_maps_grow_with_the_volume)
{
	for (size_t i = 0; i < s->config->n_dm; i++) {
		s->config->dm[i]->pub_len = UINT64_C(1) << 34;
	}
	sample_refuse(s, "vxassist -g data make v 1g layout=mirror nlog=1 regionsize=48k",
		      MSG_ATTR_INVALID, "power of two");
	sample_do(s, "vxassist -g data make v 1g layout=mirror nlog=2 regionsize=64k");
	sample_do(s, "vxassist -g data growto v 4t");

	const Vx__Vol *vol = sample_vol(s, "v");

	ck_assert(has_maps("v"));
	ck_assert_uint_eq(vol->grain_len, 128);
	ck_assert_uint_eq(drl_region_count(vol->len, vol->region_len), DRL_REGIONS_STANDARD);
	ck_assert_uint_ge(sample_plex(s, "v-04")->len, map_log_len(vol->len, vol->region_len, 128));
}
END_TEST

START_TEST(local_disks_get_smaller_grains_where_there_is_room)
{
	const uint64_t tib = UINT64_C(1) << 31;

	for (size_t i = 0; i < s->config->n_dm; i++) {
		s->config->dm[i]->pub_len = 4 * tib;
	}
	sample_do(s, "vxassist -g data make san 1g layout=mirror nlog=2");
	s->config->dg->fss = true;
	sample_do(s, "vxassist -g data make small 1g layout=mirror nlog=2");
	sample_do(s, "vxassist -g data make chosen 1g layout=mirror nlog=2 regionsize=512k");
	sample_do(s, "vxassist -g data make large 2t layout=mirror nlog=2");
	ck_assert_uint_eq(sample_vol(s, "san")->grain_len, 512);
	ck_assert_uint_eq(sample_vol(s, "small")->grain_len, 128);
	ck_assert_uint_eq(sample_vol(s, "chosen")->grain_len, 1024);
	ck_assert_uint_eq(sample_vol(s, "large")->grain_len, 512);

	sample_do(s, "vxassist -g data remove volume san small chosen large");
	for (size_t i = 0; i < s->config->n_dm; i++) {
		s->config->dm[i]->pub_len = tib + tib / 4096; /* 256 MiB are left for a log. */
	}
	sample_do(s, "vxassist -g data make tight 1t layout=mirror nlog=2 d1 d2");
	ck_assert(has_maps("tight"));
	ck_assert_uint_eq(sample_vol(s, "tight")->grain_len, 512);
}
END_TEST
