// SPDX-License-Identifier: GPL-2.0-or-later
/* Renaming (V88), offline plexes (V89), and the length and resync of vxvol. */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/space_sample.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/protocol/quiesce.h"

static struct sample *s;

static void setup(void)
{
	s = space_create();
	sample_do(s, "vxassist -g data make v 100m layout=mirror init=active d1 d2");
}

static void teardown(void)
{
	sample_free(s);
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(an_offline_plex_is_not_attached)
{
	sample_do(s, "vxmend -g data off v-02");
	sample_refuse(s, "vxmend -g data off v-01", MSG_PLEX_LAST, "v-01");
	sample_refuse(s, "vxplex -g data att v v-02", MSG_PLEX_OFFLINE, "on v-02");
	losses_detach(s->config, sample_plex(s, "v-02"));
	sample_do(s, "vxrecover -g data recover");
	ck_assert_int_eq(sample_plex(s, "v-02")->state, VX__PLEX_STATE__PLEX_OFFLINE);
	sample_do(s, "vxmend -g data on v-02");
	sample_do(s, "vxrecover -g data recover");
	ck_assert(plex_is_attaching(sample_plex(s, "v-02")));
	ck_assert_uint_eq(sample_plex(s, "v-02")->since, 0);
}
END_TEST

START_TEST(the_last_plex_becomes_stale_only_by_force)
{
	sample_refuse(s, "vxmend -g data fix stale v-02", MSG_VOLUME_STOP_FIRST, "v");
	sample_do(s, "vxvol -g data stop v");
	sample_do(s, "vxmend -g data fix stale v-02");
	sample_refuse(s, "vxmend -g data fix stale v-01", MSG_PLEX_LAST, "v-01");
	sample_do(s, "vxmend -g data -f fix stale v-01");
	sample_do(s, "vxmend -g data fix clean v-02");
	sample_do(s, "vxvol -g data start v");
	ck_assert(plex_serves_reads(sample_plex(s, "v-02")));
}
END_TEST

START_TEST(references_follow_a_new_name)
{
	sample_do(s, "vxvol -g data rdpol prefer v v-02");
	sample_do(s, "vxedit -g data rename v-02 near");
	ck_assert_str_eq(sample_vol(s, "v")->prefer_plex, "near");
	proto_string_set(&config_sd(s->config, "d2-01")->orig_disk, "d3");
	sample_do(s, "vxedit -g data rename d3 third");
	sample_do(s, "vxedit -g data rename d2-01 piece");
	ck_assert_str_eq(config_sd(s->config, "piece")->orig_disk, "third");
	sample_refuse(s, "vxedit -g data rename v near", MSG_NAME_EXISTS, "near");
}
END_TEST

START_TEST(a_volume_stays_closed_while_it_is_renamed)
{
	Vx__Config *before = proto_clone(s->config);
	uint64_t rid = sample_vol(s, "v")->rid;
	Vx__IodSuspend suspend = VX__IOD_SUSPEND__INIT;

	sample_do(s, "vxedit -g data rename v w");
	suspend.vol_rid = &rid;
	suspend.n_vol_rid = 1;
	quiesce_needs(before, s->config, &suspend);
	ck_assert_uint_eq(suspend.n_closed_rid, 1);
	quiesce_needs_free(&suspend);
	proto_free(before);
}
END_TEST

START_TEST(vxvol_sets_the_length_and_restarts_a_resync)
{
	sample_do(s, "vxvol -g data setlen len=200m v");
	ck_assert_uint_eq(sample_vol(s, "v")->len, 409600);
	sample_refuse(s, "vxvol -g data setlen len=50m v", MSG_SHRINK_LOSES, "-f");
	sample_do(s, "vxtask -g data abort v");
	ck_assert_int_eq(sample_vol(s, "v")->state, VX__VOL_STATE__VOL_NEEDSYNC);
	sample_do(s, "vxvol -g data resync v");
	ck_assert_int_eq(sample_vol(s, "v")->state, VX__VOL_STATE__VOL_SYNC);
}
END_TEST

START_TEST(an_aborted_copy_loses_its_attach_number)
{
	sample_refuse(s, "vxplex -g data --volume=w dis v-02", MSG_PLEX_OTHER_VOLUME, "w");
	sample_do(s, "vxplex -g data --volume=v dis v-02");
	sample_do(s, "vxplex -g data cp v v-02");
	ck_assert_uint_ne(sample_plex(s, "v-02")->attach, 0);
	sample_do(s, "vxtask -g data abort v ATCOPY");
	ck_assert_uint_eq(sample_plex(s, "v-02")->attach, 0);
}
END_TEST

/* T28 */
START_TEST(a_deport_waits_for_the_logs_of_each_volume)
{
	Vx__IodSuspend suspend = VX__IOD_SUSPEND__INIT;
	uint64_t rid[] = { 7, 9 };

	suspend.vol_rid = rid;
	suspend.n_vol_rid = VX_COUNT_OF(rid);
	quiesce_needs_for_deport(&suspend);
	ck_assert(suspend.n_saved_rid == 2 && suspend.saved_rid[1] == 9);
	ck_assert(suspend.n_settled_rid == 2 && suspend.settled_rid[1] == 9);
	quiesce_needs_free(&suspend);
}
END_TEST
