// SPDX-License-Identifier: GPL-2.0-or-later
/* The goal of a relayout (V160), its new mirrors (V161), and conversions (V162). */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/volume/relayout.h"
#include "vxconfigd/protocol/quiesce.h"

static struct sample *s;

static void setup(void)
{
	s = sample_create(6);
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3 d5=dev4 d6=dev5");
	sample_do(s, "vxassist -g data make v 600m layout=mirror logtype=drl init=active d1 d2");
}

static void teardown(void)
{
	sample_free(s);
}

static const Vx__Plex *target(void)
{
	return relayout_target(s->config, sample_vol(s, "v"));
}

static int step_plan(struct plan **out_plan)
{
	return plan_relayout_next(s->config, &s->env, sample_vol(s, "v")->rid, out_plan);
}

static void step(void)
{
	struct plan *plan = NULL;

	sample_apply_planned(s, step_plan(&plan), &plan);
}

static void copy_ends(void)
{
	struct plan *plan = NULL;

	sample_apply_planned(
		s, plan_synced(s->config, target()->vol_rid, &target()->attach, 1, &plan), &plan);
}

static void plex_fails(const Vx__Plex *plex)
{
	struct plan *plan = NULL;

	sample_apply_planned(s, plan_detach(s->config, plex->vol_rid, plex->rid, &plan), &plan);
}

static void finish(void)
{
	for (int i = 0; i < 10 && sample_vol(s, "v")->relayout != NULL; i++) {
		ck_assert_uint_eq(volume_mirror_count(s->config, sample_vol(s, "v")), 2);
		if (target() != NULL) {
			copy_ends();
		} else {
			step();
		}
	}
	ck_assert_ptr_null(sample_vol(s, "v")->relayout);
}

static const char *shape(void)
{
	static char text[GEOMETRY_TEXT_SIZE];
	const Vx__Geometry first = volume_geometry(s->config, sample_vol(s, "v"));

	return volume_has_geometry(s->config, sample_vol(s, "v"), &first)
		       ? geometry_text(&first, 2, text)
		       : "mixed";
}

/* Returns a bit for each disk of the plex. */
static unsigned int disks_of(const char *name)
{
	unsigned int disks = 0;

	for (size_t i = 0; i < s->config->n_sd; i++) {
		if (s->config->sd[i]->plex_rid == sample_plex(s, name)->rid) {
			disks |= 1u
				 << (config_dm_rid(s->config, s->config->sd[i]->dm_rid)->name[1] -
				     '1');
		}
	}
	return disks;
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(each_mirror_is_replaced_in_turn)
{
	const uint64_t maps = sample_vol(s, "v")->maps;

	sample_do(s, "vxvol -g data rdpol prefer v v-02");
	sample_do(s, "vxassist -g data relayout v layout=stripe");
	sample_refuse(s, "vxassist -g data relayout v ncol=2", MSG_RELAYOUT_RUNS, "under way");
	finish();
	ck_assert_str_eq(shape(), "mirror-stripe, columns=3, stwidth=128");
	ck_assert_uint_eq(disks_of("v-01") ^ disks_of("v-02"), 0x3f);
	ck_assert_str_eq(sample_vol(s, "v")->prefer_plex, "v-02");
	ck_assert_uint_eq(sample_vol(s, "v")->maps, maps);
	sample_do(s, "vxassist -g data relayout v ncol=-1 stripeunit=32k");
	finish();
	ck_assert_str_eq(shape(), "mirror-stripe, columns=2, stwidth=64");
}
END_TEST

START_TEST(nothing_changes_unless_the_last_step_fits)
{
	/* The first mirror would fit, and leave too few disks for the second. */
	sample_refuse(s, "vxassist -g data relayout v ncol=4", MSG_RELAYOUT_ROOM, "v-02");
	sample_refuse(s, "vxassist -g data relayout v ncol=-1", MSG_ATTR_INVALID, "1 to 256");
	sample_refuse(s, "vxassist -g data relayout v nmirror=3 ncol=2", MSG_ATTR_INVALID, "stays");
	sample_refuse(s, "vxassist -g data convert v layout=stripe-mirror", MSG_RELAYOUT_COPIES,
		      "needs a copy");
}
END_TEST

START_TEST(a_detached_mirror_keeps_its_data)
{
	struct plan *plan = NULL;

	sample_do(s, "vxassist -g data relayout v ncol=2");
	sample_do(s, "vxplex -g data det v-01");
	ck_assert_int_eq(target()->kstate, VX__KSTATE__KS_DETACHED);
	step();
	step();
	ck_assert_ptr_nonnull(strstr(sample_vol(s, "v")->relayout->obstacle, "v-01 is not up"));
	ck_assert_int_eq(step_plan(&plan), -VX_E_STALE);
	sample_do(s, "vxplex -g data -o rm dis v-01");
	step();
	ck_assert_str_eq(relayout_state(sample_vol(s, "v")), "running");
}
END_TEST

START_TEST(a_mirror_that_an_older_release_has_completed_stays)
{
	sample_do(s, "vxassist -g data relayout v ncol=2");

	const uint64_t replaced_rid = target()->relayout_of;

	copy_ends();
	sample_plex(s, "v-01")->relayout_of = replaced_rid;
	step();
	ck_assert_uint_eq(target()->relayout_of, sample_plex(s, "v-02")->rid);
}
END_TEST

/* V161: the new mirror was placed while the plex on its disk belonged to no volume. */
START_TEST(a_new_mirror_gives_way_to_a_returning_plex)
{
	char reason[VX_REASON_MAX];
	struct plan *plan = NULL;

	sample_do(s, "vxplex -g data dis v-02");
	sample_do(s, "vxassist -g data relayout v ncol=2 d2 d3");
	sample_do(s, "vxplex -g data att v v-02");
	ck_assert_ptr_null(target());
	ck_assert_ptr_nonnull(strstr(s->last_line, "begins its copy again"));
	ck_assert_int_eq(plan_synced(s->config, sample_vol(s, "v")->rid,
				     &sample_plex(s, "v-02")->attach, 1, &plan),
			 0);
	ck_assert_int_eq(config_apply(s->config, plan->delta, reason), 0);
	plan_free(plan);
	sample_do(s, "vxrelayout -g data start v d1 d2 d3 d4 d5 d6");
	finish();
	ck_assert_uint_eq(disks_of("v-01") & disks_of("v-02"), 0);
}
END_TEST

START_TEST(three_failed_mirrors_stop_it)
{
	sample_do(s, "vxassist -g data relayout v ncol=2");
	for (int i = 0; i < 3; i++) {
		if (i > 0) {
			step();
		}
		plex_fails(target());
		ck_assert_ptr_nonnull(target());
		step();
	}
	ck_assert_str_eq(relayout_state(sample_vol(s, "v")), "stopped");
	sample_do(s, "vxrelayout -g data start v");
	finish();
}
END_TEST

START_TEST(an_aborted_relayout_can_be_reversed)
{
	struct plan *plan = NULL;

	sample_do(s, "vxassist -g data relayout v ncol=2");
	copy_ends();
	step();
	sample_do(s, "vxtask -g data abort v ATCOPY");
	ck_assert_int_eq(step_plan(&plan), -VX_E_STALE);
	ck_assert_str_eq(shape(), "mixed");
	sample_do(s, "vxrelayout -g data reverse v");
	finish();
	ck_assert_str_eq(shape(), "mirror-concat");
	sample_refuse(s, "vxrelayout -g data cancel v", MSG_RELAYOUT_NONE, "no relayout");
}
END_TEST

START_TEST(a_new_mirror_stays_at_its_site)
{
	sample_do(s, "vxdisk -g data settag d1 d3 d5 site=east");
	sample_do(s, "vxdisk -g data settag d2 d4 d6 site=west");
	sample_do(s, "vxdg -g data addsite east");
	sample_do(s, "vxdg -g data addsite west");
	sample_do(s, "vxvol -g data set allsites=on siteconsistent=on v");
	sample_do(s, "vxassist -g data relayout v layout=stripe-mirror ncol=3");
	finish();
	ck_assert(sample_vol(s, "v-L03")->siteconsistent);
	sample_do(s, "vxassist -g data convert v");
	finish();
	ck_assert_uint_eq(disks_of("v-01") * disks_of("v-02"), 0x15UL * 0x2a);
}
END_TEST

/* Takes the next step, and returns how many volumes every node must find in sync for it. */
static size_t step_counting_proofs(uint64_t *out_dirty_len)
{
	Vx__Config *before = proto_clone(s->config);
	Vx__IodSuspend suspend = VX__IOD_SUSPEND__INIT;
	struct plan *plan = NULL;

	ck_assert_int_eq(step_plan(&plan), 0);
	*out_dirty_len = plan->format_log[0].dirty_len;
	ck_assert(!plan->format_dirty);
	sample_apply(s, plan);
	suspend.vol_rid = plan->quiesce;
	suspend.n_vol_rid = plan->quiesce_count;
	quiesce_needs(before, s->config, &suspend);
	quiesce_needs_free(&suspend);
	plan_free(plan);
	proto_free(before);
	return suspend.n_split_rid;
}

START_TEST(a_conversion_needs_equal_mirrors_and_recovers_the_last_stripe)
{
	uint64_t dirty_len = 0;

	sample_do(s, "vxassist -g data remove volume v");
	sample_do(
		s,
		"vxassist -g data make v 10m layout=mirror-stripe ncol=3 logtype=drl init=active");
	sample_do(s, "vxassist -g data convert v");
	ck_assert_uint_eq(step_counting_proofs(&dirty_len), 1);
	ck_assert_uint_eq(dirty_len, 128);
	ck_assert_str_eq(shape(), "stripe-mirror, columns=3, stwidth=128");
	/* Blank space would be zeroed. */
	ck_assert(sample_vol(s, "v-L01")->maps != 0 && sample_vol(s, "v-L01")->blank == 0);
	sample_do(s, "vxassist -g data convert v layout=mirror-stripe");
	ck_assert_uint_eq(step_counting_proofs(&dirty_len), 3);
	ck_assert_uint_eq(s->config->n_vol, 1);
	ck_assert_uint_eq(sample_vol(s, "v")->len, 20480);
}
END_TEST

START_TEST(plexes_on_one_disk_become_columns_of_one_mirror)
{
	sample_do(s, "vxassist -g data remove volume v");
	sample_do(s,
		  "vxassist -g data -o ordered make v 8m layout=stripe-mirror ncol=2 init=active "
		  "d1 d2 d3 d4");
	/* The second mirror of the second column goes to the disk of the first one's first. */
	for (size_t i = 0; i < s->config->n_sd; i++) {
		if (s->config->sd[i]->plex_rid == sample_plex(s, "v-L02-02")->rid) {
			s->config->sd[i]->dm_rid = config_dm(s->config, "d1")->rid;
			s->config->sd[i]->disk_offset = 65536;
		}
	}
	sample_do(s, "vxassist -g data convert v");
	finish();
	ck_assert_uint_eq(disks_of("v-01") & disks_of("v-02"), 0);
}
END_TEST

/* V93: each column has a sound mirror, but both mirrors of the stripe would be on a failing disk.
 */
START_TEST(a_conversion_keeps_a_mirror_off_the_failing_disks)
{
	sample_do(s, "vxassist -g data remove volume v");
	sample_do(s,
		  "vxassist -g data -o ordered make v 8m layout=stripe-mirror ncol=2 init=active "
		  "d1 d2 d3 d4");
	sample_do(s, "vxedit -g data set failing=on d1 d4");
	sample_refuse(s, "vxassist -g data convert v", MSG_GUARD_SOUND, "volume v ");
	sample_do(s, "vxedit -g data set failing=off d4");
	sample_do(s, "vxassist -g data convert v");
	finish();
}
END_TEST

START_TEST(a_volume_with_a_snapshot_is_not_converted)
{
	sample_do(s, "vxsnap -g data make source=v/newvol=snap/cachesize=10m");
	sample_refuse(s, "vxassist -g data convert v", MSG_RELAYOUT_LAYERS, "snapshot");
	sample_refuse(s, "vxassist -g data relayout v layout=stripe-mirror ncol=2",
		      MSG_RELAYOUT_LAYERS, "snapshot");
	sample_do(s, "vxassist -g data relayout v ncol=2");
	finish();
}
END_TEST

START_TEST(a_later_snapshot_holds_up_only_the_conversion)
{
	sample_do(s, "vxassist -g data -o slow=40 relayout v layout=stripe-mirror ncol=2");
	sample_do(s, "vxsnap -g data make source=v/newvol=snap/cachesize=10m");
	ck_assert_ptr_nonnull(strstr(s->last_line, "cannot end while"));
	sample_do(s, "vxtask -g data abort v ATCOPY");
	sample_do(s, "vxrelayout -g data start v");
	for (int i = 0; i < 2; i++) {
		step();
		ck_assert_uint_eq(sample_vol(s, "v")->sync_slow_ms, 40);
		copy_ends();
	}
	step();
	ck_assert_str_eq(relayout_state(sample_vol(s, "v")), "waiting");
	sample_do(s, "vxedit -g data -r -f rm snap");
	finish();
}
END_TEST
