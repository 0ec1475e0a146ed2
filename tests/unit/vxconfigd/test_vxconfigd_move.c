// SPDX-License-Identifier: GPL-2.0-or-later
/* Moves of subdisks (V82), hot relocation (V81), and the way back. */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/space_sample.h"
#include "vxconfigd/plan/disk/plan_relocate.h"

static struct sample *s;
static struct relocate_result result;

static void setup(void)
{
	s = space_create();
	sample_do(s, "vxassist -g data make v 100m layout=mirror,nolog init=active d1 d2");
}

static void teardown(void)
{
	sample_free(s);
}

/* vxiod reports that every attach of the volume is complete. */
static void copied(const char *volume)
{
	uint64_t rid = sample_vol(s, volume)->rid;
	uint64_t attach[VX_PLEXES_MAX];
	struct plan *plan = NULL;
	char reason[VX_REASON_MAX];
	size_t count = 0;

	for (size_t i = 0; i < s->config->n_plex; i++) {
		if (s->config->plex[i]->vol_rid == rid && plex_is_attaching(s->config->plex[i])) {
			attach[count++] = s->config->plex[i]->attach;
		}
	}
	ck_assert_int_eq(plan_synced(s->config, rid, attach, count, &plan), 0);
	ck_assert_uint_eq(plan->quiesce_count, 1);
	ck_assert_msg(config_apply(s->config, plan->delta, reason) == 0, "%s", reason);
	plan_free(plan);
}

static void write_fails(const char *plex_name)
{
	const Vx__Plex *plex = sample_plex(s, plex_name);
	struct plan *plan = NULL;

	sample_apply_planned(s, plan_detach(s->config, plex->vol_rid, plex->rid, &plan), &plan);
}

static bool is_other_disk(void *ctx, const char *diskid)
{
	return strcmp(diskid, ctx) != 0;
}

static void disk_dies(const char *name)
{
	struct plan *plan = NULL;

	sample_apply_planned(
		s, plan_gone(s->config, is_other_disk, config_dm(s->config, name)->diskid, &plan),
		&plan);
}

/* Returns the number of plexes that are rebuilt. */
static size_t relocate(const char *name)
{
	const Vx__Dm *dm = config_dm(s->config, name);
	const struct relocate_disks disks = { &dm->rid, 1, is_other_disk, dm->diskid };
	struct plan *plan = NULL;

	if (plan_relocate(s->config, &s->env, &disks, &plan, &result) == 0) {
		sample_apply_planned(s, 0, &plan);
	}
	return result.relocated;
}

static size_t subdisks_on(const char *name)
{
	size_t count = 0;

	for (size_t i = 0; i < s->config->n_sd; i++) {
		count += s->config->sd[i]->dm_rid == config_dm(s->config, name)->rid;
	}
	return count;
}

/* ---- moves ---- */

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(the_old_subdisk_serves_until_the_copy_is_complete)
{
	uint64_t rid = sample_plex(s, "v-01")->rid;
	uint64_t other_attach = 1;
	struct plan *plan = NULL;

	sample_do(s, "vxevac evac -g data d1");
	ck_assert(plex_serves_reads(sample_plex(s, "v-01")) &&
		  plex_serves_reads(sample_plex(s, "v-02")));
	ck_assert_str_eq(space_disks(s, "v-01"), "d1");
	ck_assert_uint_eq(sample_plex(s, "v-03")->moves_for, rid);
	sample_do(s, "vxevac evac -g data d1");
	ck_assert(delta_is_empty(s->plan->delta));
	ck_assert_int_eq(plan_synced(s->config, sample_vol(s, "v")->rid, &other_attach, 1, &plan),
			 -VX_E_STALE);
	copied("v");
	ck_assert_str_eq(space_disks(s, "v-01"), "d3");
	ck_assert_uint_eq(sample_plex(s, "v-01")->rid, rid);
	ck_assert_uint_eq(s->config->n_plex, 2);
	sample_do(s, "vxdg -g data rmdisk d1");
}
END_TEST

START_TEST(a_column_moves_alone_and_is_split_if_need_be)
{
	sample_do(s, "vxassist -g data make s 1600m layout=stripe ncol=2 d3 d4");
	sample_do(s, "vxassist -g data make f1 500m d5");
	sample_do(s, "vxassist -g data make f2 500m d6");
	sample_refuse(s, "vxassist -g data move s !d3 d5", MSG_MOVE_NO_SPACE,
		      "d5 has 524 MiB free");
	sample_refuse(s, "vxassist -g data move s !d3 d4 d5", MSG_MOVE_NO_SPACE, "another column");
	sample_do(s, "vxassist -g data move s !d3 d5 d6");
	ck_assert_str_eq(space_disks(s, "s-02"), "d5 d6");
	copied("s");
	ck_assert_str_eq(space_disks(s, "s-01"), "d4 d5 d6");
}
END_TEST

START_TEST(a_log_moves_in_two_steps_and_keeps_fastresync)
{
	sample_do(s, "vxassist -g data addlog v nlog=1 d3");
	sample_do(s, "vxplex -g data det v-02");

	uint64_t since = sample_plex(s, "v-02")->since;

	sample_do(s, "vxevac evac -g data d3 d4");
	ck_assert_uint_eq(s->plan->format_log_count, 1);
	ck_assert_str_eq(space_disks(s, "v-03"), "d3");
	copied("v");
	ck_assert_str_eq(space_disks(s, "v-03"), "d4");
	ck_assert_uint_eq(sample_plex(s, "v-03")->moves_for, 0);
	ck_assert(since != 0 && sample_plex(s, "v-02")->since == since);
}
END_TEST

START_TEST(targets_obey_mirrors_tags_and_flags)
{
	sample_refuse(s, "vxevac evac -g data d1 d2", MSG_MOVE_NO_SPACE, "another mirror");
	space_tag(s);
	sample_do(s, "vxedit -g data -f set mirror=enclosure v");
	sample_refuse(s, "vxevac evac -g data d1 d3", MSG_MOVE_NO_SPACE, "tag value");
	sample_do(s, "vxedit -g data set spare=on d4");
	sample_do(s, "vxevac evac -g data d1 !d5");
	ck_assert_str_eq(space_disks(s, "v-03"), "d6");
	sample_refuse(s, "vxevac evac -g data d2 d6", MSG_MOVE_NO_SPACE, "another mirror");
	sample_refuse(s, "vxevac evac -g data d6", MSG_MOVE_REFUSED, "another move");
}
END_TEST

START_TEST(only_the_named_volumes_move)
{
	sample_do(s, "vxassist -g data make l 20m layout=stripe-mirror ncol=2 d1 d2 d3 d4");
	sample_refuse(s, "vxassist -g data move l !d6", MSG_MOVE_NOTHING, "no subdisk");
	sample_refuse(s, "vxevac evac -g data d1 nothing", MSG_DISK_MEDIA_UNKNOWN, "nothing");
	sample_refuse(s, "vxevac evac -g data d1 d1", MSG_TWICE, "d1");
	sample_do(s, "vxevac evac -g data d1 l d5");
	ck_assert_uint_eq(s->plan->quiesce_count, 1);
	ck_assert_uint_eq(config_vol_rid(s->config, s->plan->quiesce[0])->upper_rid,
			  sample_vol(s, "l")->rid);
}
END_TEST

START_TEST(what_cannot_be_copied_is_refused)
{
	sample_do(s, "vxplex -g data det v-01");
	sample_refuse(s, "vxevac evac -g data d1", MSG_MOVE_REFUSED, "is detached");
	sample_do(s, "vxplex -g data att v v-01");
	sample_refuse(s, "vxevac evac -g data d1", MSG_MOVE_REFUSED, "being attached");
	sample_do(s, "vxplex -g data dis v-01");
	sample_refuse(s, "vxevac evac -g data d1", MSG_MOVE_REFUSED, "no volume");
	s->disk[1].status = "error";
	sample_refuse(s, "vxevac evac -g data d2", MSG_MOVE_REFUSED, "no up-to-date plex");
	sample_do(s, "vxvol -g data stop v");
	sample_refuse(s, "vxevac evac -g data d2", MSG_MOVE_REFUSED, "not started");
}
END_TEST

static const char *const interruptions[] = {
	"vxtask -g data abort v ATCOPY", "vxplex -g data det v-03", "vxplex -g data dis v-03",
	"vxplex -g data det v-01",	 "vxplex -g data dis v-01",
};

START_LOOP_TEST(an_interrupted_move_leaves_the_data_where_it_was, 0, VX_COUNT_OF(interruptions))
{
	sample_do(s, "vxevac evac -g data d1 d3");
	sample_do(s, interruptions[_i]);
	ck_assert_ptr_null(config_plex(s->config, "v-03"));
	ck_assert_uint_eq(subdisks_on("d3"), 0);
	ck_assert_str_eq(space_disks(s, "v-01"), "d1");
}
END_TEST

START_TEST(a_failed_target_drops_the_move)
{
	sample_do(s, "vxevac evac -g data d1 d3");
	write_fails("v-03");
	ck_assert_uint_eq(subdisks_on("d3"), 0);
	sample_do(s, "vxevac evac -g data d1 d3");
	disk_dies("d3");
	ck_assert_uint_eq(subdisks_on("d3"), 0);
	ck_assert(plex_serves_reads(sample_plex(s, "v-01")));
}
END_TEST

START_TEST(a_temporary_plex_is_no_mirror)
{
	sample_do(s, "vxevac evac -g data d1 d3");
	sample_refuse(s, "vxvol -g data rdpol prefer v v-03", MSG_MOVE_PLEX, "v-03");
	sample_do(s, "vxassist -g data remove mirror v");
	ck_assert_ptr_null(config_plex(s->config, "v-02"));
	sample_refuse(s, "vxplex -g data det v-01", MSG_PLEX_LAST, "v-01");
	sample_do(s, "vxvol -g data stop v");
	sample_refuse(s, "vxmend -g data -f fix clean v-03", MSG_MOVE_PLEX, "v-03");
	sample_do(s, "vxvol -g data start v");
	copied("v");
	ck_assert_str_eq(space_disks(s, "v-01"), "d3");
}
END_TEST

START_TEST(a_failed_plex_is_rebuilt_without_a_temporary_one)
{
	sample_do(s, "vxassist -g data addlog v d5 d6");
	write_fails("v-01");
	sample_do(s, "vxevac evac -g data d1 d3");
	ck_assert_str_eq(space_disks(s, "v-01"), "d3");
	ck_assert(plex_is_attaching(sample_plex(s, "v-01")));
	ck_assert_uint_eq(sample_plex(s, "v-01")->since, 0);
}
END_TEST

START_TEST(many_subdisks_take_several_transactions)
{
	char line[64];

	for (int i = 0; i < VX_MOVE_SUBDISKS_MAX + 2; i++) {
		snprintf(line, sizeof(line), "vxassist -g data make m%d 1m d3", i);
		sample_do(s, line);
	}
	sample_do(s, "vxevac evac -g data d3 d4");
	ck_assert_uint_eq(subdisks_on("d4"), VX_MOVE_SUBDISKS_MAX);
	sample_do(s, "vxevac evac -g data d3 d4");
	ck_assert_uint_eq(subdisks_on("d4"), VX_MOVE_SUBDISKS_MAX + 2);
}
END_TEST

/* ---- hot relocation ---- */

START_TEST(relocation_takes_a_spare_before_free_space)
{
	sample_do(s, "vxassist -g data addlog v nlog=2 d1 d2");
	sample_do(s, "vxedit -g data set spare=on d6");
	ck_assert_uint_eq(relocate("d1"), 0);
	ck_assert_ptr_nonnull(strstr(result.reason, "not detached"));
	disk_dies("d1");
	ck_assert_uint_eq(relocate("d1"), 2);
	ck_assert_uint_eq(subdisks_on("d6"), 2);
	ck_assert(plex_is_attaching(sample_plex(s, "v-01")));
	ck_assert_uint_eq(sample_plex(s, "v-01")->since, 0);
	ck_assert_str_eq(config_sd(s->config, "d6-01")->orig_disk, "d1");
}
END_TEST

START_TEST(relocation_avoids_mirrors_and_excluded_disks)
{
	sample_do(s, "vxedit -g data set spare=on d2");
	sample_do(s, "vxedit -g data set nohotuse=on d3 d4");
	sample_do(s, "vxedit -g data set reserve=on d5 d6");
	disk_dies("d1");
	ck_assert_uint_eq(relocate("d1"), 0);
	ck_assert_ptr_nonnull(strstr(result.reason, "d2 has another mirror"));
	ck_assert_str_eq(space_disks(s, "v-01"), "d1");
	sample_do(s, "vxedit -g data set nohotuse=off d3 d4");
	space_tag(s);
	sample_do(s, "vxedit -g data -f set mirror=enclosure v");
	ck_assert_uint_eq(relocate("d1"), 1);
	ck_assert_str_eq(space_disks(s, "v-01"), "d4");
}
END_TEST

START_TEST(relocation_never_gives_up_the_only_copy)
{
	disk_dies("d1");
	sample_do(s, "vxassist -g data make u 1m d1");
	ck_assert_uint_eq(relocate("d1"), 1);
	ck_assert_uint_eq(result.left, 1);
	ck_assert_ptr_nonnull(strstr(result.reason, "no up-to-date plex"));
	ck_assert_str_eq(space_disks(s, "u-01"), "d1");
}
END_TEST

START_TEST(subdisks_go_back_to_their_first_offsets)
{
	sample_refuse(s, "vxunreloc unreloc -g data d1", MSG_MOVE_NOTHING, "relocated");
	sample_do(s, "vxassist -g data make w 10m layout=mirror,nolog init=active d1 d2");
	sample_do(s, "vxassist -g data remove volume v");
	disk_dies("d1");
	ck_assert_uint_eq(relocate("d1"), 1);
	copied("w");
	sample_do(s, "vxevac evac -g data d3 d4");
	copied("w");
	sample_do(s, "vxassist -g data make x 105m d1");
	sample_refuse(s, "vxunreloc unreloc -g data d1", MSG_MOVE_REFUSED, "-f");
	ck_assert_int_eq(sample_plan(s, "vxunreloc unreloc -g data -f d1"), 0);
	sample_do(s, "vxassist -g data remove volume x");
	sample_do(s, "vxunreloc unreloc -g data d1");
	copied("w");
	ck_assert_str_eq(space_disks(s, "w-02"), "d2");
	ck_assert_str_eq(space_disks(s, "w-01"), "d1");
	ck_assert_uint_eq(config_sd(s->config, "d1-01")->disk_offset, 204800);
	ck_assert_str_eq(config_sd(s->config, "d1-01")->orig_disk, "");
}
END_TEST
