// SPDX-License-Identifier: GPL-2.0-or-later
/* Resume points in the records (V120), and the volume that holds space for a reclamation (V121). */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/record/freed.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/snapshot/since.h"

#define POINT 4096 /* sectors */

static struct sample *s;

static void apply(struct plan *plan)
{
	char reason[VX_REASON_MAX];

	ck_assert_int_eq(config_apply(s->config, plan->delta, reason), 0);
	ck_assert_msg(config_check(s->config, reason) == 0, "%s", reason);
	plan_free(plan);
}

static bool reach(uint64_t number, uint64_t sector)
{
	struct plan *plan = NULL;

	if (plan_reached(s->config, sample_vol(s, "v")->rid, sector, &number, 1, &plan) != 0) {
		return false;
	}
	apply(plan);
	return true;
}

static uint64_t filled(void)
{
	return resume_point_len(s->config, sample_plex(s, "v-03")->filled);
}

/* v has the mirrors v-01 and v-02. The attach of v-03 has come to POINT. */
static void setup(void)
{
	s = sample_create(8);
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3 d5=dev4");
	s->config->epoch = 0x100;
	sample_do(s, "vxassist -g data make v 10m layout=mirror nlog=0 init=active d1 d2");
	sample_do(s, "vxassist -g data mirror v layout=nolog d3");
	ck_assert(reach(sample_plex(s, "v-03")->attach, POINT));
}

static void teardown(void)
{
	sample_free(s);
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(a_point_only_advances_and_only_for_its_attach)
{
	uint64_t number = sample_plex(s, "v-03")->attach;

	ck_assert(!reach(number, POINT - 8) && !reach(number, sample_vol(s, "v")->len + 8));
	ck_assert(reach(number, 2 * POINT));
	ck_assert_uint_eq(filled(), 2 * POINT);
	sample_do(s, "vxplex -g data det v-03");
	sample_do(s, "vxplex -g data att v v-03");
	ck_assert(!reach(number, 3 * POINT));
	ck_assert_uint_eq(filled(), 0);
}
END_TEST

static const struct {
	const char *command[3];
	bool keeps;
} changes[] = {
	{ { "vxvol -g data stop v", "vxvol -g data start v" }, true },
	{ { "vxplex -g data det v-02" }, true },
	{ { "vxassist -g data addlog v" }, true },
	{ { "vxvol -g data -f stop v", "vxvol -g data start v" }, false },
	{ { "vxvol -g data stop v", "vxmend -g data -f fix clean v-02" }, false },
	{ { "vxplex -g data dis v-03", "vxplex -g data att v v-03" }, false },
};

START_LOOP_TEST(a_point_lasts_while_its_plex_misses_nothing, 0, VX_COUNT_OF(changes))
{
	for (size_t i = 0; changes[_i].command[i] != NULL; i++) {
		sample_do(s, changes[_i].command[i]);
	}
	ck_assert_uint_eq(filled(), changes[_i].keeps ? POINT : 0);
}
END_TEST

START_LOOP_TEST(a_forced_view_or_an_older_release_ends_a_point, 0, 2)
{
	maps_carry(s->config, 0x200, true);
	since_carry(s->config, 0x200, false);
	ck_assert_uint_eq(filled(), POINT);
	if (_i == 0) {
		maps_carry(s->config, 0x300, false);
	}
	since_carry(s->config, 0x300, false);
	ck_assert_uint_eq(filled(), 0);
}
END_TEST

START_TEST(only_free_space_is_reclaimed)
{
	struct plan *plan = NULL;

	sample_refuse(s, "vxdisk -g data reclaim d1 20472+16", MSG_RECLAIM_USED, "d1");
	sample_do(s, "vxdisk -g data reclaim d1 20480+16 30000+800");

	const Vx__Vol *holder = sample_vol(s, "vxreclaim-01");

	ck_assert(volume_reclaims(holder) && holder->len == 816);
	sample_refuse(s, "vxdisk -g data reclaim d1 30000+8", MSG_RECLAIM_USED, "d1");
	sample_refuse(s, "vxassist -g data mirror vxreclaim-01", MSG_STATE_INVALID, "reclaim");
	ck_assert_int_ne(plan_synced(s->config, holder->rid, NULL, 0, &plan), 0);
	ck_assert_int_eq(plan_synced(s->config, holder->rid, &holder->zeroing, 1, &plan), 0);
	ck_assert_uint_eq(plan->quiesce_count, 1);
	apply(plan);
	ck_assert_ptr_null(config_vol(s->config, "vxreclaim-01"));
}
END_TEST

START_TEST(freed_space_is_recorded_for_a_day)
{
	char line[64];

	s->env.now_s = 1000;
	for (int i = 0; i <= FREED_MAX; i++) {
		snprintf(line, sizeof(line), "vxassist -g data make w%d 1m d4", i);
		sample_do(s, line);
	}
	for (int i = 0; i <= FREED_MAX; i++) {
		snprintf(line, sizeof(line), "vxassist -g data remove volume w%d", i);
		sample_do(s, line);
	}

	const Vx__Dm *dm = config_dm(s->config, "d4");

	ck_assert_uint_eq(dm->n_freed, FREED_MAX);
	ck_assert(dm->freed[0]->first == 0 && dm->freed[0]->end == 4096);
	s->env.now_s += FREED_KEEP_S + 1;
	sample_do(s, "vxassist -g data make w 3m d4");
	sample_do(s, "vxassist -g data -f shrinkto w 2m");
	dm = config_dm(s->config, "d4");
	ck_assert(dm->n_freed == 1 && dm->freed[0]->first == 4096 && dm->freed[0]->end == 6144);
}
END_TEST
