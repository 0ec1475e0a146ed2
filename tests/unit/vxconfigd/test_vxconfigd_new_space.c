// SPDX-License-Identifier: GPL-2.0-or-later
/* New space in the records (V240, V241, V243 to V246). */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/api/messages.h"

#define MIB UINT64_C(2048) /* sectors */

static struct sample *sample_with_group(void)
{
	struct sample *s = sample_create(4);

	for (size_t i = 0; i < 4; i++) {
		s->disk[i].pub_len = 4096 * MIB;
	}
	s->keeps_new_space = true;
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3");
	return s;
}

static const Vx__NewSpace *space_of(const struct sample *s)
{
	return volume_new_space(s->config, config_vol(s->config, "v"));
}

/* Returns what the planner says to the owner's report. */
static int report(struct sample *s, uint64_t number, uint64_t sector)
{
	const uint64_t rid = config_vol(s->config, "v")->rid;
	struct plan *plan = NULL;
	const int error = plan_reached(s->config, rid, sector, &number, 1, &plan);

	if (error == 0) {
		ck_assert(plan->quiesce_count == 1 && plan->quiesce[0] == rid);
		sample_apply(s, plan);
		plan_free(plan);
	}
	return error;
}

START_TEST(only_a_report_of_the_present_pass_counts)
{
	struct sample *s = sample_with_group();

	sample_do(s, "vxassist -g data make v 8m");

	const uint64_t first_number = space_of(s)->number;

	ck_assert_int_eq(report(s, first_number, 2 * MIB), 0);
	ck_assert_int_eq(report(s, first_number, MIB), -VX_E_STALE);
	sample_refuse(s, "vxsnap -g data make source=v/newvol=s/cachesize=1m",
		      MSG_NEW_SPACE_ZEROING, "Volume v");
	sample_do(s, "vxassist -g data growto v 16m");
	ck_assert(space_of(s)->first == 2 * MIB && space_of(s)->end == 16 * MIB);
	ck_assert_int_eq(report(s, first_number, 8 * MIB), -VX_E_STALE);
	sample_do(s, "vxassist -g data -f shrinkto v 4m");
	ck_assert_int_eq(report(s, space_of(s)->number, 4 * MIB), 0);
	ck_assert_ptr_null(config_vol(s->config, "v")->new_space);
	sample_free(s);
}
END_TEST

START_TEST(old_bytes_stay_on_request)
{
	struct sample *s = sample_with_group();

	sample_do(s, "vxassist -g data make v 8m init=active");
	ck_assert_ptr_null(space_of(s));
	sample_free(s);
}
END_TEST

/* V247, for a started volume and a stopped one */
START_LOOP_TEST(a_growth_after_a_shrink_needs_a_choice, 0, 4)
{
	struct sample *s = sample_with_group();
	const bool keeps = _i % 2 != 0;

	s->env.now_s = 1000;
	sample_do(s, "vxassist -g data make v 8m init=active");
	if (_i >= 2) {
		sample_do(s, "vxvol -g data stop v");
	}
	sample_do(s, "vxvol -g data -f setlen len=4m v");
	sample_refuse(s, "vxvol -g data setlen len=8m v", MSG_GROWTH_ZEROES_CUT, "init=active");
	if (keeps) {
		sample_do(s, "vxvol -g data setlen len=8m init=active v");
		ck_assert_ptr_null(space_of(s));
	} else {
		s->env.now_s += UINT64_C(25) * 60 * 60;
		sample_do(s, "vxvol -g data setlen len=8m v");
		ck_assert(space_of(s)->first == 4 * MIB && space_of(s)->end == 8 * MIB);
	}
	sample_free(s);
}
END_TEST

/* V243 for a started volume, V244 for a stopped one */
START_LOOP_TEST(no_force_shows_blank_space, 0, 2)
{
	struct sample *s = sample_with_group();

	sample_do(s, "vxassist -g data make v 64m layout=mirror logtype=drl nlog=1");
	if (_i == 0) {
		sample_refuse(s, "vxplex -g data -f -o rm dis v-03", MSG_NEW_SPACE_ZEROING,
			      "Volume v");
	} else {
		sample_do(s, "vxvol -g data -f stop v");
		sample_refuse(s, "vxplex -g data -o rm dis v-03", MSG_NEW_SPACE_ZEROING,
			      "Volume v");
		sample_refuse(s, "vxassist -g data addlog v", MSG_NEW_SPACE_ZEROING, "Volume v");
		sample_do(s, "vxplex -g data -f -o rm dis v-03");
		ck_assert_uint_eq(sample_vol(s, "v")->undecided_len, 64 * MIB);
		sample_refuse(s, "vxvol -g data -f start v", MSG_NEW_SPACE_UNDECIDED,
			      "init active v");
		sample_do(s, "vxvol -g data init active v");
		ck_assert(sample_vol(s, "v")->undecided_len == 0 &&
			  volume_is_started(sample_vol(s, "v")));
	}
	sample_free(s);
}
END_TEST

/* Release 0.5.0 and older ones begin an epoch without carrying the pass into it. */
static const struct {
	bool is_carried, is_trusted, stays;
} carries[] = { { true, true, true }, { true, false, false }, { false, true, false } };

START_LOOP_TEST(a_pass_outlasts_only_a_trusted_view_that_carries_it, 0, VX_COUNT_OF(carries))
{
	struct sample *s = sample_with_group();

	sample_do(s, "vxassist -g data make v 8m");
	if (carries[_i].is_carried) {
		new_space_carry(s->config, s->config->epoch + 1, carries[_i].is_trusted);
	}
	s->config->epoch++;
	new_space_carry(s->config, s->config->epoch + 1, true);
	s->config->epoch++;
	ck_assert((space_of(s) != NULL) == carries[_i].stays);
	sample_free(s);
}
END_TEST

START_TEST(blank_space_needs_no_pass_and_keeps_its_maps)
{
	struct sample *s = sample_with_group();

	sample_do(s, "vxassist -g data make v 8m layout=mirror nlog=1");
	ck_assert(space_of(s)->number == 0 && space_of(s)->blank_end == 8 * MIB);
	sample_refuse(s, "vxassist -g data remove log v", MSG_NEW_SPACE_ZEROING, "Volume v");
	sample_do(s, "vxassist -g data -f shrinkto v 4m");
	sample_do(s, "vxassist -g data growto v 16m init=zero");
	ck_assert(space_of(s)->first == 4 * MIB && space_of(s)->end == 8 * MIB);
	sample_free(s);
}
END_TEST

START_TEST(a_pass_covers_the_rest_of_the_last_region)
{
	struct sample *s = sample_with_group();

	sample_do(s, "vxassist -g data make v 8200k layout=mirror nlog=1 init=active");
	sample_do(s, "vxassist -g data growto v 16m");
	ck_assert_uint_eq(space_of(s)->first, 8 * MIB + 16);
	ck_assert_uint_eq(space_of(s)->end, 8 * MIB + MIB / 4);
	sample_free(s);
}
END_TEST

static uint64_t log_offset(const struct sample *s)
{
	return config_sd(s->config, "d3-01")->disk_offset;
}

START_TEST(a_resize_of_blank_space_moves_the_log_or_is_refused)
{
	struct sample *s = sample_with_group();

	sample_do(s, "vxassist -g data make v 8m layout=mirror nlog=1 d1 d2 d3");

	const uint64_t offset = log_offset(s);

	sample_do(s, "vxassist -g data growto v 9m");
	ck_assert_uint_ne(log_offset(s), offset);
	sample_do(s, "vxassist -g data make rest maxsize init=active d3");
	sample_refuse(s, "vxassist -g data -f growto v 10m", MSG_NEW_SPACE_ZEROING, "Volume v");
	sample_free(s);
}
END_TEST

static const struct {
	const char *line;
	bool is_slow;
	size_t logs;
} makes[] = {
	{ "vxassist -g data make v 2g", true, 1 },
	{ "vxassist -g data make v 2g layout=mirror", true, 2 },
	{ "vxassist -g data make v 2g", false, 0 },
	{ "vxassist -g data make v 1g", true, 0 },
	{ "vxassist -g data make v 2g layout=nolog", true, 0 },
	{ "vxassist -g data make v 2g init=active", true, 0 },
	{ "vxassist -g data make v maxsize", true, 0 },
};

START_LOOP_TEST(much_space_on_slow_disks_brings_a_log, 0, VX_COUNT_OF(makes))
{
	struct sample *s = sample_with_group();

	for (size_t i = 0; i < 4; i++) {
		s->disk[i].zeroes_slowly = makes[_i].is_slow;
	}
	sample_do(s, makes[_i].line);

	const Vx__Vol *vol = config_vol(s->config, "v");

	ck_assert_uint_eq(volume_plexes(s->config, vol).logs, makes[_i].logs);
	ck_assert(volume_zeroes_on_demand(s->config, vol) == (makes[_i].logs > 0));
	sample_free(s);
}
END_TEST

START_TEST(freed_space_is_taken_last)
{
	struct sample *s = sample_with_group();

	sample_do(s, "vxassist -g data make v 8m d1");
	sample_do(s, "vxassist -g data make gone 8m d1");
	sample_do(s, "vxassist -g data remove volume gone");
	sample_do(s, "vxassist -g data growby v 8m");
	ck_assert_uint_eq(config_sd(s->config, "d1-02")->disk_offset, 16 * MIB);
	sample_do(s, "vxassist -g data -f shrinkby v 4m");
	sample_do(s, "vxassist -g data growby v 4m init=zero");
	ck_assert_uint_eq(s->config->n_sd, 2);
	sample_do(s, "vxassist -g data make w 8m d1");
	ck_assert_uint_eq(config_sd(s->config, "d1-03")->disk_offset, 24 * MIB);
	sample_do(s, "vxassist -g data make rest 4072m d1");
	sample_free(s);
}
END_TEST
