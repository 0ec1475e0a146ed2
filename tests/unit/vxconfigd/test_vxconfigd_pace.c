// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What is asked of resyncs stands in the records until they end (V43): vxtask, -o slow, -o iosize; so does a comparison of
 * plexes (V44).
 */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/plan/work/plan_work.h"

static struct sample *s;

static void setup(void)
{
	s = sample_create(8);
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3 d5=dev4");
	sample_do(s, "vxassist -g data make v 10m layout=mirror,nolog nmirror=2");
}

static void teardown(void)
{
	sample_free(s);
}

static void check(bool paused, uint32_t slow_ms, uint64_t io_len, Vx__VolState state)
{
	const Vx__Vol *vol = sample_vol(s, "v");

	ck_assert_int_eq(vol->sync_paused, paused);
	ck_assert_uint_eq(vol->sync_slow_ms, slow_ms);
	ck_assert_uint_eq(vol->sync_io_len, io_len);
	ck_assert_int_eq(vol->state, state);
}
#define CHECK(paused, slow_ms, io_len, state) \
	check(paused, slow_ms, io_len, VX__VOL_STATE__VOL_##state)

/* vxiod said that all of it is in sync, these attaches too. */
static int synced(const uint64_t *attach, size_t count)
{
	struct plan *plan;
	char reason[VX_REASON_MAX];
	int error = plan_synced(s->config, sample_vol(s, "v")->rid, attach, count, &plan);

	if (error == 0) {
		ck_assert_int_eq(config_apply(s->config, plan->delta, reason), 0);
		plan_free(plan);
	}
	return error;
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(it_lasts_until_the_end)
{
	sample_do(s, "vxtask -g data pause v");
	ck_assert_uint_eq(s->plan->quiesce_count, 0); /* no I/O waits for it */
	sample_do(s, "vxtask -g data set slow=100 v");
	CHECK(true, 100, 0, SYNC);
	sample_do(s, "vxtask -g data resume v");
	CHECK(false, 100, 0, SYNC);
	ck_assert_int_eq(synced(NULL, 0), 0);
	CHECK(false, 0, 0, ACTIVE);
	ck_assert_int_eq(synced(NULL, 0), -VX_E_STALE);
	/* the recovery after a loss, of which the records say nothing */
	sample_do(s, "vxtask -g data pause v");
	ck_assert_int_eq(synced(NULL, 0), 0);
	CHECK(false, 0, 0, ACTIVE);
	sample_do(s, "vxtask -g data pause v");
	sample_do(s, "vxvol -g data stop v");
	CHECK(false, 0, 0, CLEAN);
	sample_refuse(s, "vxtask -g data pause v", MSG_VOLUME_NOT_STARTED, "v");
}
END_TEST

START_TEST(a_recovery_is_given_up)
{
	ck_assert_int_eq(synced(NULL, 0), 0);
	sample_do(s, "vxtask -g data set slow=5 v");
	sample_do(s, "vxtask -g data abort v RECOV");
	CHECK(false, 0, 0, NEEDSYNC);
	sample_do(s, "vxrecover recover -g data -o slow=20 v");
	CHECK(false, 20, 0, SYNC);
	sample_do(s, "vxtask -g data abort v RECOV");
	sample_do(s, "vxvol -g data stop v");
	CHECK(false, 0, 0, NEEDSYNC);
	sample_do(s, "vxvol -g data -o slow -o iosize=1m start v");
	CHECK(false, 250, 2048, SYNC);
	sample_do(s, "vxtask -g data abort v RECOV");
	ck_assert_int_eq(synced(NULL, 0), 0); /* it had ended before */
	CHECK(false, 0, 0, ACTIVE);
}
END_TEST

START_TEST(attaches_are_given_up)
{
	ck_assert_int_eq(synced(NULL, 0), 0);
	sample_do(s, "vxassist -g data mirror v layout=nolog");
	sample_do(s, "vxplex -g data det v-02");
	sample_do(s, "vxplex -g data -o slow=7 att v v-02");
	CHECK(false, 7, 0, ACTIVE);
	ck_assert_int_eq(synced(&sample_plex(s, "v-02")->attach, 1), 0);
	CHECK(false, 7, 0, ACTIVE); /* the other one goes on */
	sample_do(s, "vxplex -g data det v-02");
	sample_do(s, "vxplex -g data att v v-02");
	sample_do(s, "vxtask -g data abort v ATCOPY");
	ck_assert_uint_eq(s->plan->quiesce_count, 1);
	CHECK(false, 0, 0, ACTIVE);
	ck_assert_ptr_null(config_plex(s->config, "v-03"));
	ck_assert_int_eq(sample_plex(s, "v-02")->kstate, VX__KSTATE__KS_DETACHED);
	ck_assert_int_eq(sample_plex(s, "v-02")->state, VX__PLEX_STATE__PLEX_STALE);
	/* one that was of no volume */
	sample_do(s, "vxplex -g data dis v-02");
	sample_do(s, "vxplex -g data mv v-01 v-02");
	sample_do(s, "vxtask -g data abort v RECOV");
	ck_assert_uint_eq(sample_plex(s, "v-02")->vol_rid, 0);
	ck_assert_uint_eq(sample_plex(s, "v-02")->replaces, 0);
	CHECK(false, 0, 0, NEEDSYNC);
	sample_do(s, "vxplex -g data -o rm dis v-02");
}
END_TEST

static int verified(uint64_t number)
{
	struct plan *plan;
	char reason[VX_REASON_MAX];
	int error = plan_verified(s->config, sample_vol(s, "v")->rid, number, NULL, &plan);

	if (error == 0) {
		ck_assert_int_eq(config_apply(s->config, plan->delta, reason), 0);
		plan_free(plan);
	}
	return error;
}

START_TEST(plexes_are_compared)
{
	const Vx__Vol *vol = sample_vol(s, "v");
	uint64_t number;

	sample_do(s, "vxvol -g data -o slow=5 -o fix verify v");
	ck_assert_uint_eq(s->plan->quiesce_count, 0);
	vol = sample_vol(s, "v");
	number = vol->verify;
	ck_assert(number != 0 && vol->verify_fix);
	ck_assert_int_eq(synced(NULL, 0), 0); /* that comes first */
	CHECK(false, 5, 0, ACTIVE);
	sample_refuse(s, "vxvol -g data verify v", MSG_VERIFY_BUSY, "v");
	ck_assert_int_eq(verified(number + 2), -VX_E_STALE);
	ck_assert_int_eq(verified(number), 0);
	ck_assert_int_eq(verified(number), -VX_E_STALE);
	CHECK(false, 0, 0, ACTIVE);
	vol = sample_vol(s, "v");
	ck_assert(vol->verify == 0 && !vol->verify_fix);
	sample_do(s, "vxvol -g data verify v");
	ck_assert(!sample_vol(s, "v")->verify_fix);
	sample_do(s, "vxtask -g data abort v VERIFY");
	ck_assert_uint_eq(sample_vol(s, "v")->verify, 0);
	CHECK(false, 0, 0, ACTIVE);
	sample_do(s, "vxvol -g data verify v");
	sample_do(s, "vxvol -g data stop v");
	ck_assert_uint_eq(sample_vol(s, "v")->verify, 0);
	sample_refuse(s, "vxvol -g data verify v", MSG_VOLUME_NOT_STARTED, "v");
	sample_do(s, "vxvol -g data start v");
	sample_do(s, "vxtask -g data abort v RECOV");
	sample_refuse(s, "vxvol -g data verify v", MSG_VERIFY_NEEDSYNC, "vxrecover -g data v");
	sample_do(s, "vxplex -g data det v-02");
	sample_refuse(s, "vxvol -g data verify v", MSG_VERIFY_ONE, "v");
}
END_TEST

START_TEST(words_that_are_refused)
{
	sample_refuse(s, "vxplex -g data -o slow=x att v v-02", MSG_ATTR_INVALID, "slow=x");
	sample_refuse(s, "vxplex -g data -o slow=60001 att v v-02", MSG_ATTR_INVALID, "60000");
	sample_refuse(s, "vxvol -g data -o iosize=0 start v", MSG_ATTR_INVALID, "iosize=0");
	sample_refuse(s, "vxvol -g data -o iosize=1x start v", MSG_ATTR_INVALID, "iosize=1x");
	sample_refuse(s, "vxvol -g data -o iosize start v", MSG_OPTION_UNKNOWN, "iosize");
	sample_refuse(s, "vxvol -g data -o slow=5 stop v", MSG_OPTION_UNKNOWN, "slow");
	sample_refuse(s, "vxplex -g data -o rm=5 dis v-02", MSG_OPTION_UNKNOWN, "rm=5");
	sample_refuse(s, "vxtask -g data set slow=-1 v", MSG_ATTR_INVALID, "slow=-1");
	sample_refuse(s, "vxtask -g data set v", MSG_USAGE, "slow=MS");
	sample_refuse(s, "vxtask -g data pause w", MSG_VOLUME_UNKNOWN, "w");
}
END_TEST

START_TEST(a_tag_lasts_as_long_as_its_task)
{
	Vx__Request request = VX__REQUEST__INIT;
	struct plan_work work = { .request = &request, .after = s->config };
	Vx__Vol *vol = config_vol(s->config, "v");

	request.task_tag = "nightly";
	ck_assert_int_eq(plan_pace(&work, vol), 0);
	ck_assert_str_eq(vol->sync_tag, "nightly");
	ck_assert_int_eq(synced(NULL, 0), 0);
	vol = config_vol(s->config, "v");
	ck_assert_str_eq(vol->sync_tag, "");
	ck_assert_int_eq(plan_pace(&work, vol), 0); /* there is nothing to copy */
	ck_assert_str_eq(vol->sync_tag, "");
}
END_TEST
