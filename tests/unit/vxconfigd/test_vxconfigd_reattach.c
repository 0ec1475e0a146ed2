// SPDX-License-Identifier: GPL-2.0-or-later
/* Which plexes are reattached (V77), what is copied (V78), and the redundancy of volumes (V79). */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/metadata/volume/redundancy.h"
#include "vxconfigd/plan/disk/plan_reattach.h"

static struct sample *s;
static struct heartbeat on_disk;

static struct heartbeat heartbeat_of(void *, const char *diskid)
{
	return strcmp(diskid, "id-0001") == 0 ? on_disk : (struct heartbeat){ 0 };
}

static void setup(void)
{
	s = sample_create(4);
	s->env.heartbeat_of = heartbeat_of;
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3");
	sample_do(s, "vxassist -g data make vol 10m layout=mirror logtype=drl init=active d1 d2");
}

static void teardown(void)
{
	sample_free(s);
}

static void plex_fails(const char *name)
{
	const Vx__Plex *plex = sample_plex(s, name);
	struct plan *plan;

	sample_apply_planned(s, plan_detach(s->config, plex->vol_rid, plex->rid, &plan), &plan);
}

static bool is_not_d2(void *, const char *diskid)
{
	return strcmp(diskid, "id-0001") != 0;
}

static void d2_fails(void)
{
	struct plan *plan;

	sample_apply_planned(s, plan_gone(s->config, is_not_d2, NULL, &plan), &plan);
}

static bool reattaches(const char *name)
{
	uint64_t rid = sample_plex(s, name)->rid;
	struct plan *plan;

	if (plan_reattach(s->config, &s->env, &rid, 1, &plan) != 0) {
		return false;
	}
	ck_assert_uint_eq(plan->need_disk_count, 1);
	sample_apply_planned(s, 0, &plan);
	return true;
}

static void attach_ends(void)
{
	const Vx__Plex *plex = sample_plex(s, "vol-02");
	struct plan *plan;
	char reason[VX_REASON_MAX];

	ck_assert_int_eq(plan_synced(s->config, plex->vol_rid, &plex->attach, 1, &plan), 0);
	ck_assert_int_eq(config_apply(s->config, plan->delta, reason), 0);
	plan_free(plan);
}

static struct subdisk_proof proof_of_mirror(void)
{
	const Vx__Plex *plex = sample_plex(s, "vol-02");
	const Vx__Sd *sd = config_sd(s->config, "d2-01");

	ck_assert_uint_eq(sd->plex_rid, plex->rid);
	return (struct subdisk_proof){ sd->rid, plex->since, plex->attach, { 7, 10 } };
}

static void mirror_fails_with_proof(void)
{
	struct plan *plan;

	plex_fails("vol-02");

	const struct subdisk_proof proof = proof_of_mirror();

	sample_apply_planned(s, plan_record_proofs(s->config, &proof, 1, &plan), &plan);
}

static enum redundancy_state redundancy_of(const char *name)
{
	struct redundancy *list = redundancy_of_volumes(s->config);
	size_t index = 0;

	while (s->config->vol[index] != sample_vol(s, name)) {
		index++;
	}

	enum redundancy_state state = list[index].state;

	free(list);
	return state;
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(only_the_recorded_heartbeat_spares_the_full_copy)
{
	static const struct heartbeat found[] = {
		{ 7, 10 }, { 7, 11 }, { 7, 9 }, { 8, 99 }, { 0, 0 }
	};

	for (size_t i = 0; i < VX_COUNT_OF(found); i++) {
		mirror_fails_with_proof();
		ck_assert_uint_eq(proofs_raise(s->config, (struct heartbeat){ 7, 3 }).count, 10);
		on_disk = found[i];
		ck_assert(reattaches("vol-02"));
		ck_assert_int_eq(sample_plex(s, "vol-02")->since != 0, i < 2);
		attach_ends();
		ck_assert(!config_has_proofs(s->config));
	}
}
END_TEST

START_TEST(commands_use_the_proof_unless_told_not_to)
{
	on_disk = (struct heartbeat){ 7, 10 };
	mirror_fails_with_proof();
	sample_do(s, "vxrecover recover -g data");
	ck_assert_uint_ne(sample_plex(s, "vol-02")->since, 0);
	attach_ends();
	mirror_fails_with_proof();
	sample_do(s, "vxplex -g data -o nofmr att vol vol-02");
	ck_assert_uint_eq(sample_plex(s, "vol-02")->since, 0);
}
END_TEST

START_TEST(a_proof_of_an_earlier_failure_is_not_recorded)
{
	struct plan *plan;

	plex_fails("vol-02");

	const struct subdisk_proof proof = proof_of_mirror();

	sample_do(s, "vxplex -g data -o fmr att vol vol-02");
	plex_fails("vol-02");
	ck_assert_int_eq(plan_record_proofs(s->config, &proof, 1, &plan), -VX_E_STALE);
}
END_TEST

START_TEST(a_detach_by_command_outlasts_a_failure_of_the_disk)
{
	sample_do(s, "vxplex -g data det vol-02");
	d2_fails();
	ck_assert(!reattaches("vol-02"));
	ck_assert(reattaches("vol-04"));
	sample_do(s, "vxplex -g data att vol vol-02");
	plex_fails("vol-02");
	ck_assert(reattaches("vol-02"));
	sample_do(s, "vxtask -g data abort vol");
	d2_fails();
	ck_assert(!reattaches("vol-02"));
}
END_TEST

START_TEST(a_detach_by_release_0_1_0_is_never_undone)
{
	struct plan *plan;

	ck_assert(!detaches_need_marks(s->config));
	s->config->dg->marks_detaches = false;
	sample_do(s, "vxplex -g data det vol-02");
	sample_plex(s, "vol-02")->detached_by_command = false; /* as release 0.1.0 stored it */
	d2_fails();
	ck_assert(!reattaches("vol-02"));
	sample_apply_planned(s, plan_mark_detaches(s->config, &plan), &plan);
	ck_assert(!reattaches("vol-02"));
	ck_assert_int_eq(plan_mark_detaches(s->config, &plan), -VX_E_STALE);
}
END_TEST

START_TEST(the_mirrors_that_vxmend_passed_over_are_kept)
{
	sample_do(s, "vxvol -g data stop vol");
	sample_do(s, "vxmend -g data -f fix clean vol-01");
	sample_do(s, "vxvol -g data start vol");
	ck_assert(!reattaches("vol-02"));
}
END_TEST

START_TEST(a_reattach_needs_the_disks_and_a_source)
{
	plex_fails("vol-02");
	for (size_t i = 0; i < 2; i++) {
		s->disk[i].diskid = (char *)"";
		ck_assert(!reattaches("vol-02"));
		s->disk[i].diskid = s->disk_text[i][1];
	}
	sample_refuse(s, "vxreattach reattach -g data d9", 1230, "d9");
	sample_do(s, "vxreattach reattach -g data d1");
	ck_assert(plex_has_failed(sample_plex(s, "vol-02")));
	sample_do(s, "vxreattach reattach -g data dev1");
	ck_assert(plex_is_attaching(sample_plex(s, "vol-02")));
}
END_TEST

START_TEST(redundancy_follows_the_mirrors_and_logs)
{
	sample_do(s, "vxassist -g data make plain 10m");
	ck_assert_int_eq(redundancy_of("plain"), REDUNDANCY_UNMIRRORED);
	ck_assert_int_eq(redundancy_of("vol"), REDUNDANCY_FULL);
	d2_fails();
	ck_assert_int_eq(redundancy_of("vol"), REDUNDANCY_DEGRADED);
	ck_assert(reattaches("vol-02"));
	ck_assert_int_eq(redundancy_of("vol"), REDUNDANCY_DEGRADED);
	ck_assert(reattaches("vol-04"));
	ck_assert_int_eq(redundancy_of("vol"), REDUNDANCY_REBUILDING);
	attach_ends();
	sample_do(s, "vxassist -g data mirror vol");
	ck_assert_int_eq(redundancy_of("vol"), REDUNDANCY_FULL);
	sample_do(s, "vxassist -g data make wide 10m layout=stripe-mirror ncol=2 init=active");
	ck_assert_int_eq(redundancy_of("wide"), REDUNDANCY_FULL);
	d2_fails();
	ck_assert_int_eq(redundancy_of("wide"), REDUNDANCY_DEGRADED);
}
END_TEST
