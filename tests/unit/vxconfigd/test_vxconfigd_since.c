// SPDX-License-Identifier: GPL-2.0-or-later
/* FastResync in the records (T19): when the log of a volume begins and ends to keep what plexes lack. */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/snapshot/since.h"

static struct sample *s;

static void setup(void)
{
	s = sample_create(8);
	s->has_old_logs = true; /* test_vxconfigd_maps.c has the logs with maps */
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3 d5=dev4");
	sample_do(s, "vxassist -g data make v 10m layout=mirror nmirror=3 nlog=2");
}

static void teardown(void)
{
	sample_free(s);
}

/* Does the plex lack only what the log of v keeps? */
static bool keeps(const char *plex)
{
	uint64_t since = sample_vol(s, "v")->since;

	return since != 0 && sample_plex(s, plex)->since == since;
}

static void fails(const char *plex)
{
	struct plan *plan;

	ck_assert_int_eq(plan_detach(s->config, sample_vol(s, "v")->rid, sample_plex(s, plex)->rid, &plan),
			 0);
	sample_apply(s, plan);
	plan_free(plan);
}

static void synced(const char *plex)
{
	char reason[VX_REASON_MAX];
	struct plan *plan;

	ck_assert_int_eq(plan_synced(s->config, sample_vol(s, "v")->rid,
				     &sample_plex(s, plex)->attach, 1, &plan),
			 0);
	ck_assert_int_eq(config_apply(s->config, plan->delta, reason), 0);
	plan_free(plan);
}

TEST_CASE("since", .setup = setup, .teardown = teardown);

START_TEST(a_generation_lasts_until_no_plex_lacks_anything)
{
	uint64_t since;

	ck_assert_uint_eq(sample_vol(s, "v")->since, 0);
	sample_do(s, "vxplex -g data det v-02");
	ck_assert(keeps("v-02") && !keeps("v-01"));
	since = sample_vol(s, "v")->since;
	ck_assert_uint_lt(since, s->config->next_rid);
	fails("v-03"); /* it lacks less, and may say so */
	ck_assert(keeps("v-03"));
	ck_assert_uint_eq(sample_vol(s, "v")->since, since);
	sample_do(s, "vxplex -g data att v v-02");
	ck_assert(keeps("v-02"));
	fails("v-02"); /* in the middle */
	ck_assert(keeps("v-02"));
	sample_do(s, "vxrecover -g data -o fmr recover v");
	synced("v-03");
	ck_assert(keeps("v-02") && sample_plex(s, "v-03")->since == 0);
	sample_do(s, "vxvol -g data stop v");
	sample_do(s, "vxvol -g data start v");
	ck_assert(keeps("v-02"));
	synced("v-02");
	ck_assert_uint_eq(sample_vol(s, "v")->since, 0);
	ck_assert_uint_eq(sample_plex(s, "v-02")->since, 0);
	sample_do(s, "vxplex -g data det v-02");
	ck_assert_uint_gt(sample_vol(s, "v")->since, since); /* never the same again */
}
END_TEST

/* V40 */
static const struct {
	bool failed;
	const char *command;
	bool trusted;
} attaches[] = {
	{ false, "vxplex -g data att v v-02", true },
	{ false, "vxrecover -g data recover", true },
	{ false, "vxplex -g data -o nofmr att v v-02", false },
	{ false, "vxrecover -g data -o nofmr recover", false },
	{ true, "vxplex -g data att v v-02", false },
	{ true, "vxrecover -g data recover", false },
	{ true, "vxplex -g data -o fmr att v v-02", true },
	{ true, "vxrecover -g data -o fmr recover", true },
	{ true, "vxrecover -g data -o fmr recover v", true },
	{ true, "vxrecover -g data -o fmr recover d2", true },
	{ true, "vxrecover -g data -o fmr recover d3", false },
	{ true, "vxplex -g data -o fmr -o nofmr att v v-02", false },
};

START_LOOP_TEST(a_disk_that_failed_is_not_trusted, 0, VX_COUNT_OF(attaches))
{
	if (attaches[_i].failed) {
		fails("v-02");
	} else {
		sample_do(s, "vxplex -g data det v-02");
	}
	sample_do(s, "vxvol -g data stop v"); /* which forgets nothing */
	sample_do(s, "vxvol -g data start v");
	sample_do(s, attaches[_i].command);
	ck_assert(keeps("v-02") == attaches[_i].trusted);
	sample_do(s, "vxplex -g data det v-02"); /* in the middle: no trust comes of that */
	sample_do(s, "vxplex -g data -o fmr att v v-02");
	ck_assert(keeps("v-02") == attaches[_i].trusted);
}
END_TEST

START_TEST(what_was_not_complete_lacks_all)
{
	sample_do(s, "vxassist -g data make w 10m");
	sample_do(s, "vxassist -g data mirror w");
	sample_do(s, "vxassist -g data addlog w");
	sample_do(s, "vxplex -g data det w-02"); /* while it is filled */
	ck_assert_uint_eq(sample_vol(s, "w")->since, 0);
	sample_do(s, "vxplex -g data det v-02");
	sample_do(s, "vxplex -g data dis v-02");
	ck_assert_uint_eq(sample_vol(s, "v")->since, 0);
	sample_do(s, "vxplex -g data att v v-02");
	ck_assert_uint_eq(sample_plex(s, "v-02")->since, 0);
}
END_TEST

START_TEST(a_log_keeps_it)
{
	sample_do(s, "vxplex -g data det v-02");
	fails("v-04");
	ck_assert(keeps("v-02")); /* there is another log */
	sample_do(s, "vxplex -g data att v v-04");
	fails("v-05");
	ck_assert(keeps("v-02")); /* the one that came was written beside it */
	fails("v-04");
	ck_assert_uint_eq(sample_vol(s, "v")->since, 0);
	ck_assert_uint_eq(sample_plex(s, "v-02")->since, 0);
	sample_do(s, "vxplex -g data det v-03"); /* no log is in use */
	ck_assert_uint_eq(sample_vol(s, "v")->since, 0);
	sample_do(s, "vxassist -g data make w 10m layout=mirror,nolog");
	sample_do(s, "vxplex -g data det w-02");
	ck_assert_uint_eq(sample_vol(s, "w")->since, 0);
	sample_do(s, "vxassist -g data addlog w");
	ck_assert_uint_eq(sample_vol(s, "w")->since, 0);
}
END_TEST

START_TEST(regions_need_room)
{
	sample_do(s, "vxassist -g data make w 100m layout=mirror nlog=1 d1 d2");
	sample_vol(s, "w")->region_len = 8; /* 25,600 of them */
	sample_do(s, "vxplex -g data det w-02");
	ck_assert_uint_ne(sample_vol(s, "w")->since, 0);
	sample_do(s, "vxassist -g data growto w 126m"); /* 32,256 */
	ck_assert_uint_eq(sample_vol(s, "w")->region_len, 8);
	ck_assert_uint_eq(sample_vol(s, "w")->since, 0);
}
END_TEST

static bool not_d2(void *ctx, const char *diskid)
{
	const struct sample *sample = ctx;

	return strcmp(diskid, config_dm(sample->config, "d2")->diskid) != 0;
}

/* V41: each master carries it on, from view to view; one that does not know it does not. */
START_TEST(the_epoch_vouches)
{
	Vx__Config *before = proto_clone(s->config);

	s->config->epoch = before->epoch = 0x100;
	losses_leave_out(s->config, not_d2, s, true); /* T14 */
	since_follow(before, s->config);
	ck_assert(keeps("v-02"));
	ck_assert_uint_eq(sample_vol(s, "v")->since_epoch, 0x100);
	since_carry(s->config, 0x200, false);
	ck_assert_uint_eq(s->config->epoch, 0x200);
	ck_assert(keeps("v-02"));
	ck_assert_uint_eq(sample_vol(s, "v")->since_epoch, 0x200);
	s->config->epoch = 0x300; /* an older master's view */
	since_carry(s->config, 0x400, false);
	ck_assert_uint_eq(sample_vol(s, "v")->since, 0);
	ck_assert_uint_eq(sample_plex(s, "v-02")->since, 0);
	since_follow(before, s->config);
	ck_assert(keeps("v-02"));
	since_carry(s->config, 0x500, true); /* a forced takeover */
	ck_assert_uint_eq(sample_vol(s, "v")->since, 0);
	proto_free(before);
}
END_TEST
