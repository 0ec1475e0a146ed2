// SPDX-License-Identifier: GPL-2.0-or-later
/* V40: each cause of a full copy is brought about, and the attach names it. */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/metadata/group/staged_records.h"
#include "vxconfigd/metadata/recreate.h"
#include "vxconfigd/metadata/snapshot/since.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/volume/full_copy.h"
#include "vxconfigd/plan/disk/plan_reattach.h"
#include "vxconfigd/reconfig/cfg_part.h"

static struct sample *s;

static void setup(void)
{
	s = sample_create(5);
	for (size_t i = 0; i < 5; i++) {
		s->disk[i].device_len = s->disk[i].pub_offset + SAMPLE_PUB_LEN;
		s->disk[i].sector_bytes = VX_SECTOR;
	}
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3");
	sample_do(s, "vxassist -g data make v 10m layout=mirror,nolog init=active d1 d2");
	sample_do(s, "vxassist -g data addlog v nlog=1 d3");
}

static void teardown(void)
{
	sample_free(s);
}

static Vx__Plex *mirror(void)
{
	return sample_plex(s, "v-02");
}

static void detach(void)
{
	sample_do(s, "vxplex -g data det v-02");
}

static void attach(void)
{
	sample_do(s, "vxplex -g data att v v-02");
}

static void plex_fails(const char *name)
{
	const Vx__Plex *plex = sample_plex(s, name);
	struct plan *plan = NULL;

	sample_apply_planned(s, plan_detach(s->config, plex->vol_rid, plex->rid, &plan), &plan);
}

static void copy_ends(void)
{
	struct plan *plan = NULL;
	char reason[VX_REASON_MAX];

	ck_assert_int_eq(plan_synced(s->config, mirror()->vol_rid, &mirror()->attach, 1, &plan), 0);
	ck_assert_int_eq(config_apply(s->config, plan->delta, reason), 0);
	plan_free(plan);
}

static void give_nofmr(void)
{
	detach();
	sample_do(s, "vxplex -g data -o nofmr att v v-02");
}

static void have_no_log(void)
{
	sample_do(s, "vxassist -g data remove log v");
	detach();
	attach();
}

static void add_log_late(void)
{
	sample_do(s, "vxassist -g data remove log v");
	detach();
	sample_do(s, "vxassist -g data addlog v d3");
	attach();
}

static void lose_log(void)
{
	detach();
	plex_fails("v-03");
	sample_do(s, "vxplex -g data att v v-03");
	attach();
}

static void fail_without_proof(void)
{
	plex_fails("v-02");
	attach();
}

static void fail_proof(void)
{
	struct plan *plan = NULL;

	plex_fails("v-02");

	const struct subdisk_proof proof = {
		config_sd(s->config, "d2-01")->rid, mirror()->since, mirror()->attach, { 7, 10 }
	};

	sample_apply_planned(s, plan_record_proofs(s->config, &proof, 1, &plan), &plan);
	attach();
}

static void miss_a_stop(void)
{
	uint64_t rid = mirror()->rid;
	const struct setback setback = { .plex_rid = &rid, .count = 1 };

	sample_do(s, "vxvol -g data stop v");
	setback_distrust(&setback, s->config);
	sample_do(s, "vxvol -g data start v");
	attach();
}

static void interrupt_copy(void)
{
	give_nofmr();
	plex_fails("v-02");
	attach();
}

static void dissociate(void)
{
	sample_do(s, "vxplex -g data dis v-02");
	attach();
}

static void move_subdisk(void)
{
	plex_fails("v-02");
	sample_do(s, "vxevac -g data evac d2 d4");
}

static void replace_disk(void)
{
	detach();
	s->disk[1].diskid = (char *)"";
	s->disk[1].status = (char *)"error";
	sample_do(s, "vxdg -g data -k adddisk d2=dev4");
	attach();
}

static void lose_sectors(void)
{
	detach();
	proto_string_set(&mirror()->unreadable, "8+8");
	attach();
}

static void take_offline(void)
{
	sample_do(s, "vxmend -g data off v-02");
	sample_do(s, "vxmend -g data on v-02");
	attach();
}

static void choose_other(void)
{
	sample_do(s, "vxvol -g data stop v");
	sample_do(s, "vxmend -g data fix stale v-01 -f");
	sample_do(s, "vxmend -g data -f fix clean v-01");
	sample_do(s, "vxvol -g data start v");
	attach();
}

static void return_untracked(void)
{
	sample_do(s, "vxsnap -g data make source=v/newvol=snap/plex=v-02");
	snapshot_end_tracking(s->config, sample_vol(s, "snap"));
	sample_do(s, "vxassist -g data snapback snap");
}

static void import_by_force(void)
{
	detach();
	snapshot_import(s->config, s->config->epoch, false);
	attach();
}

static void move_without_maps(void)
{
	detach();
	maps_end(sample_vol(s, "v"));

	struct selection all = selection_create(s->config);

	selection_add_all(&all);

	Vx__Config *staged = staged_records_create(&all);
	const Vx__Plex *moved = config_plex(staged, "v-02");

	mirror()->since = moved->since;
	mirror()->full_copy_cause = moved->full_copy_cause;
	proto_free(staged);
	selection_free(&all);
	attach();
}

static void restore_configuration(void)
{
	detach();
	recreate_records(s->config, 0);
	sample_do(s, "vxvol -g data start v");
	attach();
}

static const struct {
	enum full_copy_cause cause;
	void (*bring_about)(void);
} causes[] = {
	{ FULL_COPY_NOFMR, give_nofmr },
	{ FULL_COPY_NO_LOG, have_no_log },
	{ FULL_COPY_NOT_RECORDED, add_log_late },
	{ FULL_COPY_LOG_LOST, lose_log },
	{ FULL_COPY_NO_PROOF, fail_without_proof },
	{ FULL_COPY_OLDER_DISK, fail_proof },
	{ FULL_COPY_STALE_DISK, miss_a_stop },
	{ FULL_COPY_UNFINISHED, interrupt_copy },
	{ FULL_COPY_DISSOCIATED, dissociate },
	{ FULL_COPY_NEW_SUBDISKS, move_subdisk },
	{ FULL_COPY_REPLACED_DISK, replace_disk },
	{ FULL_COPY_UNREADABLE, lose_sectors },
	{ FULL_COPY_MENDED, take_offline },
	{ FULL_COPY_OTHER_CHOSEN, choose_other },
	{ FULL_COPY_SNAPSHOT, return_untracked },
	{ FULL_COPY_IMPORT, import_by_force },
	{ FULL_COPY_MOVED, move_without_maps },
	{ FULL_COPY_CONFIG_RESTORED, restore_configuration },
};

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_LOOP_TEST(the_attach_names_its_cause_until_it_ends, 0, VX_COUNT_OF(causes))
{
	causes[_i].bring_about();
	ck_assert(plex_is_attaching(mirror()) && mirror()->since == 0);
	ck_assert_ptr_nonnull(mirror()->full_copy);
	ck_assert_str_eq(mirror()->full_copy->reason, full_copy_text(causes[_i].cause));
	copy_ends();
	ck_assert(mirror()->full_copy == NULL && mirror()->full_copy_cause == FULL_COPY_NONE);
}
END_TEST

START_TEST(a_plex_that_a_command_has_detached_gets_only_the_changes)
{
	detach();
	attach();
	ck_assert_uint_ne(mirror()->since, 0);
	ck_assert(mirror()->full_copy == NULL && mirror()->full_copy_cause == FULL_COPY_NONE);
}
END_TEST

static bool is_not_d3(void *, const char *diskid)
{
	return strcmp(diskid, "id-0002") != 0;
}

START_TEST(a_view_records_the_loss_of_a_log)
{
	Vx__View view = VX__VIEW__INIT;

	detach();
	takeover_leave_out(s->config, &view, false, false, is_not_d3, NULL);
	ck_assert_uint_eq(mirror()->since, 0);
	ck_assert_uint_eq(mirror()->full_copy_cause, FULL_COPY_LOG_LOST);
}
END_TEST
