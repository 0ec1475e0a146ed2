// SPDX-License-Identifier: GPL-2.0-or-later
/* A volume from a backup waits for a comparison of its plexes, or for a choice (V100). */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/volume/undecided.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/plan/group/restore_config.h"

static struct sample *s;

static void setup(void)
{
	s = sample_create(5);
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3 d5=dev4");
	sample_do(s, "vxassist -g data make v 10m layout=mirror logtype=none init=active d1 d2");
}

static void teardown(void)
{
	sample_free(s);
}

static bool is_undecided(const char *volume)
{
	return volume_is_undecided(s->config, sample_vol(s, volume));
}

static bool is_current(const char *plex)
{
	return plex_is_current(sample_vol(s, "v"), sample_plex(s, plex));
}

TEST_CASE("undecided", .setup = setup, .teardown = teardown);

START_TEST(the_newest_backup_is_trusted)
{
	restore_config_recreate(s->config, true);
	sample_do(s, "vxvol -g data start v");
}
END_TEST

START_TEST(a_volume_with_one_plex_needs_no_choice)
{
	sample_do(s, "vxassist -g data make one 1m d3");
	restore_config_recreate(s->config, false);
	sample_do(s, "vxvol -g data start one");
}
END_TEST

static const char *const refused[] = {
	"vxvol -g data start v",
	"vxvol -g data startall",
	"vxvol -g data init active v",
	"vxrecover -g data -s recover",
	"vxplex -g data att v v-02",
	"vxplex -g data -o rm dis v-02",
	"vxassist -g data remove mirror v",
	"vxassist -g data move v !d2",
	"vxdg -g data -k rmdisk d2",
};

START_LOOP_TEST(no_command_starts_it_or_gives_up_a_plex, 0, VX_COUNT_OF(refused))
{
	restore_config_recreate(s->config, false);

	uint64_t disk = s->config->sd[1]->dm_rid;

	sample_try(s, refused[_i]);
	ck_assert_msg(s->number != 0, "%s", refused[_i]);
	ck_assert(is_undecided("v"));
	ck_assert_uint_eq(s->config->n_sd, 2);
	ck_assert_uint_eq(s->config->sd[1]->dm_rid, disk);
	ck_assert(plex_awaits_comparison(sample_plex(s, "v-02")));
}
END_TEST

START_TEST(a_snapshot_from_a_backup_keeps_its_plexes)
{
	restore_config_recreate(s->config, false);
	sample_do(s, "vxassist -g data make origin 10m d3");
	sample_vol(s, "v")->snapshot_of = sample_vol(s, "origin")->rid;
	ck_assert_int_ne(sample_try(s, "vxassist -g data snapback v"), 0);
	ck_assert(is_undecided("v"));
}
END_TEST

START_TEST(the_refusal_names_the_plexes_and_the_way_out)
{
	restore_config_recreate(s->config, false);
	ck_assert_int_ne(sample_try(s, "vxvol -g data start v"), 0);
	ck_assert_ptr_nonnull(strstr(s->text, "v-01, v-02"));
	ck_assert_ptr_nonnull(strstr(s->text, "vxmend -g data fix clean PLEX"));
}
END_TEST

START_TEST(a_detached_plex_may_be_the_current_one)
{
	sample_do(s, "vxplex -g data det v-02");
	restore_config_recreate(s->config, false);
	ck_assert(is_undecided("v"));
	sample_do(s, "vxmend -g data fix clean v-02");
	sample_do(s, "vxrecover -g data -s recover");
	ck_assert(is_current("v-02") && plex_is_attaching(sample_plex(s, "v-01")));
	ck_assert(!sample_plex(s, "v-01")->undecided);
}
END_TEST

START_LOOP_TEST(equal_plexes_get_the_states_of_the_backup, 0, 2)
{
	if (_i == 1) {
		sample_do(s, "vxplex -g data det v-02");
	}
	restore_config_recreate(s->config, false);
	sample_do(s, "vxvol -g data -o equal init clean v v-01");
	sample_do(s, "vxvol -g data start v");
	ck_assert(is_current("v-01"));
	ck_assert(is_current("v-02") == (_i == 0));
	ck_assert(!plex_is_attaching(sample_plex(s, "v-02")));
}
END_TEST

START_TEST(a_late_comparison_does_not_undo_a_choice)
{
	restore_config_recreate(s->config, false);
	sample_do(s, "vxmend -g data fix clean v-02");
	sample_do(s, "vxvol -g data -o equal init clean v v-01");
	ck_assert(is_current("v-02") && !is_current("v-01"));
}
END_TEST

START_TEST(init_clean_chooses_too_and_the_start_copies)
{
	restore_config_recreate(s->config, false);
	sample_do(s, "vxvol -g data init clean v v-02");
	sample_do(s, "vxvol -g data start v");
	ck_assert(is_current("v-02") && plex_is_attaching(sample_plex(s, "v-01")));
}
END_TEST

START_LOOP_TEST(it_can_be_zeroed_or_removed, 0, 2)
{
	restore_config_recreate(s->config, false);
	sample_do(s, _i == 0 ? "vxvol -g data init zero v" : "vxassist -g data remove volume v");
}
END_TEST

START_TEST(each_subvolume_needs_its_own_choice)
{
	sample_do(s, "vxassist -g data make l 10m layout=stripe-mirror ncol=2 init=active");
	restore_config_recreate(s->config, false);
	ck_assert(!is_undecided("l"));
	for (size_t i = 0; i < s->config->n_plex; i++) {
		const Vx__Plex *plex = s->config->plex[i];
		const Vx__Vol *vol = config_vol_rid(s->config, plex->vol_rid);
		char line[128];

		if (vol->upper_rid != 0 && !plex->is_log && is_undecided(vol->name)) {
			snprintf(line, sizeof(line), "vxmend -g data fix clean %s", plex->name);
			ck_assert_int_ne(sample_try(s, "vxvol -g data start l"), 0);
			sample_do(s, line);
		}
	}
	sample_do(s, "vxvol -g data start l");
}
END_TEST
