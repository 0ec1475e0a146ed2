// SPDX-License-Identifier: GPL-2.0-or-later
/* Disks that have missed the last stop of their group (D25): which plexes are in doubt, and what becomes of them. */
#include "tests/unit/lib/suite.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/setback.h"

#include "tests/unit/vxconfigd/vxconfigd_sample.h"

#define DISKS 4

static struct sample *s;
static struct disk_stamp stamp[DISKS];
static bool away[DISKS];

static const struct disk_stamp *stamp_of(void *ctx, const char *diskid)
{
	size_t index = strtoul(diskid + strlen("id-"), NULL, 10);

	(void)ctx;
	return away[index] ? NULL : &stamp[index];
}

/* d0 and d1: the plexes of v, d2: its log, d3: plain. The group was closed in order. */
static void setup(void)
{
	s = sample_create(DISKS);
	sample_do(s, "vxdg -s init data d0=dev0 d1=dev1 d2=dev2 d3=dev3");
	sample_do(s, "vxassist -g data make v 100m layout=mirror logtype=drl nlog=1 init=active d0 d1 d2");
	sample_do(s, "vxassist -g data make plain 100m d3");
	for (size_t i = 0; i < DISKS; i++) {
		stamp[i] = (struct disk_stamp){ .epoch = 0x300, .seq = 7, .next_rid = s->config->next_rid, .on_all = true };
		away[i] = false;
	}
}

static void teardown(void)
{
	setback_free(&s->env.setback);
	sample_free(s);
}

static void set_back(size_t disk)
{
	stamp[disk] = (struct disk_stamp){ .epoch = 0x100, .seq = 9, .next_rid = 2, .on_all = true };
}

static bool group_open(void)
{
	char reason[VX_REASON_MAX];
	bool doubt = setback_open(s->config, stamp_of, NULL);

	ck_assert_msg(config_check(s->config, reason) == 0, "%s", reason);
	return doubt;
}

/* As before each request. */
static size_t look(void)
{
	setback_free(&s->env.setback);
	setback_find(s->config, stamp_of, NULL, &s->env.setback);
	return s->env.setback.count;
}

static bool has_failed(const char *plex)
{
	return sample_plex(s, plex)->state == VX__PLEX_STATE__PLEX_IOFAIL;
}

static bool is_started(const char *vol)
{
	return sample_vol(s, vol)->kstate == VX__KSTATE__KS_ENABLED;
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(stamps_that_prove_nothing)
{
	ck_assert(!group_open());
	stamp[0].seq++; /* the next stop ended in its first round */
	stamp[0].on_all = false;
	ck_assert(!group_open());
	away[1] = true;
	set_back(1);
	ck_assert(!group_open());
}
END_TEST

START_LOOP_TEST(only_its_plex_goes, 0, 3)
{
	static const char *const plex[] = { "v-01", "v-02", "v-03" };

	set_back((size_t)_i);
	ck_assert(group_open());
	for (int i = 0; i < 3; i++) {
		ck_assert(has_failed(plex[i]) == (i == _i));
	}
	ck_assert(is_started("v"));
	ck_assert_uint_eq(sample_plex(s, plex[_i])->since, 0);
	sample_do(s, "vxrecover -g data recover");
	ck_assert(!has_failed(plex[_i]));
	ck_assert_uint_eq(look(), 0);
}
END_TEST

START_TEST(the_only_plex_stays)
{
	set_back(3);
	ck_assert(group_open());
	ck_assert(is_started("plain") && !has_failed("plain-01"));
	ck_assert_uint_eq(look(), 0);
}
END_TEST

START_TEST(the_last_mirror_is_not_copied_over_a_detached_one)
{
	sample_do(s, "vxplex -g data det v-02");
	set_back(0);
	ck_assert(group_open());
	ck_assert(!is_started("v") && has_failed("v-01"));
	sample_do(s, "vxmend -g data fix clean v-02");
	ck_assert_uint_eq(sample_plex(s, "v-01")->since, 0);
}
END_TEST

START_TEST(a_doubt_outlives_the_next_stop)
{
	uint64_t missed = s->config->next_rid;

	sample_do(s, "vxassist -g data make later 10m layout=mirror d0 d1");
	for (size_t i = 0; i < DISKS; i++) {
		stamp[i].seq++;
		stamp[i].next_rid = s->config->next_rid;
	}
	stamp[0].doubt_rid = missed;
	ck_assert_uint_eq(look(), 1);
	ck_assert_uint_eq(s->env.setback.plex_rid[0], sample_plex(s, "v-01")->rid);
	ck_assert_uint_eq(setback_doubt_rid(&s->env.setback, s->config->dm[0], &stamp[0]), missed);
}
END_TEST

START_TEST(what_is_made_later_is_not_in_doubt)
{
	stamp[3] = (struct disk_stamp){ 0 };
	sample_do(s, "vxassist -g data remove volume plain");
	sample_do(s, "vxassist -g data mirror v d3");
	ck_assert_uint_eq(look(), 0);
}
END_TEST

/* The second disk is there, or comes late. */
START_LOOP_TEST(among_doubts_the_administrator_chooses, 0, 2)
{
	sample_do(s, "vxvol -g data stop v");
	set_back(0);
	set_back(1);
	away[1] = _i == 1;
	ck_assert(group_open());
	away[1] = false;
	look();
	sample_refuse(s, "vxvol -g data start v", _i == 0 ? MSG_VOLUME_NO_PLEX : MSG_VOLUME_SET_BACK, "vxmend");
	sample_try(s, "vxrecover -g data recover -s");
	ck_assert(!is_started("v"));
	sample_do(s, "vxmend -g data fix clean v-01");
	ck_assert_uint_eq(look(), 0);
	sample_do(s, "vxvol -g data start v");
	ck_assert(!has_failed("v-01") && has_failed("v-02"));
}
END_TEST

START_TEST(a_late_old_mirror_does_not_stand_in_for_a_detached_one)
{
	sample_do(s, "vxplex -g data det v-02");
	sample_do(s, "vxvol -g data stop v");
	set_back(0);
	look();
	sample_refuse(s, "vxplex -g data -o rm dis v-02", MSG_PLEX_LAST, "v-02");
	sample_refuse(s, "vxassist -g data remove mirror v", MSG_PLEX_LAST, "v-02");
	sample_try(s, "vxrecover -g data recover");
	ck_assert_msg(strstr(s->text, "vxmend") != NULL && strstr(s->text, "removes the plex") == NULL, "%s", s->text);
	sample_do(s, "vxmend -g data fix clean v-02");
}
END_TEST

START_TEST(half_a_copy_is_chosen_by_force_only)
{
	sample_do(s, "vxplex -g data det v-02");
	sample_do(s, "vxplex -g data att v v-02");
	sample_do(s, "vxvol -g data stop v");
	set_back(0);
	ck_assert(group_open());
	sample_refuse(s, "vxmend -g data fix clean v-02", MSG_PLEX_UNFINISHED, "-f");
	sample_do(s, "vxmend -g data -f fix clean v-02");
}
END_TEST

START_LOOP_TEST(a_lost_log_does_not_bar_the_start, 0, 2)
{
	sample_do(s, "vxvol -g data stop v");
	s->env.disk_count = _i == 0 ? 2 : DISKS;
	sample_do(s, "vxmend -g data -f fix clean v-01");
	s->env.disk_count = DISKS;
	ck_assert(has_failed("v-03") == (_i == 0));
}
END_TEST

START_TEST(what_is_left_is_kept_while_the_source_is_away)
{
	sample_do(s, "vxplex -g data det v-01");
	s->env.disk_count = 1;
	sample_try(s, "vxrecover -g data recover");
	ck_assert_uint_eq(s->number, MSG_VOLUME_NO_SOURCE);
	ck_assert_int_eq(sample_plex(s, "v-01")->kstate, VX__KSTATE__KS_DETACHED);
}
END_TEST

START_TEST(what_cannot_be_chosen)
{
	sample_refuse(s, "vxmend -g data fix clean v-01", MSG_VOLUME_STOP_FIRST, "stop v");
	sample_do(s, "vxvol -g data stop v");
	sample_refuse(s, "vxmend -g data fix clean v-01", MSG_PLEX_BETTER, "-f");
	sample_refuse(s, "vxmend -g data -f fix clean v-03", MSG_PLEX_NOT_OF, "data plex");
	sample_refuse(s, "vxmend -g data -f fix dirty v-01", MSG_USAGE, "fix clean");
	sample_do(s, "vxmend -g data -f fix clean v-01");
	ck_assert_uint_eq(sample_plex(s, "v-02")->since, 0);
}
END_TEST

START_LOOP_TEST(a_late_disk_is_found_at_the_start, 0, 2)
{
	sample_do(s, "vxvol -g data stop v");
	set_back(1);
	look();
	sample_do(s, _i == 0 ? "vxvol -g data start v" : "vxrecover -g data recover -s -n");
	ck_assert(is_started("v") && !has_failed("v-01") && has_failed("v-02"));
}
END_TEST

START_TEST(the_configuration_is_set_back_too)
{
	for (size_t i = 1; i < DISKS; i++) {
		stamp[i].epoch += 0x100;
		stamp[i].next_rid += 50;
	}
	ck_assert(group_open());
	ck_assert(has_failed("v-01") && !has_failed("v-02"));
	sample_do(s, "vxrecover -g data recover");
	ck_assert_uint_eq(look(), 0);
}
END_TEST
