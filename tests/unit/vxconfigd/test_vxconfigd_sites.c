// SPDX-License-Identifier: GPL-2.0-or-later
/* Sites: placement (V150), the detach of a whole site (V151, V152), its return (V153, V154), and
 * D54. */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/metadata/placement/sites.h"

static struct sample *s;

/* d1 and d2 are in the east, d3 and d4 in the west, and d5 is at a third place. */
static void setup(void)
{
	s = sample_create(5);
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3 d5=dev4");
	sample_do(s, "vxdisk -g data settag d1 d2 site=east");
	sample_do(s, "vxdisk -g data settag d3 d4 site=west");
	sample_do(s, "vxdisk -g data settag d5 site=town");
	sample_do(s, "vxdg -g data addsite east");
	sample_do(s, "vxdg -g data addsite west");
	sample_do(s, "vxdg -g data set siteconsistent=on");
	sample_do(s, "vxassist -g data make db 10m init=active d1 d3");
	sample_do(s, "vxassist -g data make wal 10m init=active d2 d4");
}

static void teardown(void)
{
	sample_free(s);
}

static enum site_state state_of(const char *name)
{
	return site_state(s->config, site_find(s->config, name));
}

static void plex_fails(const char *name)
{
	const Vx__Plex *plex = sample_plex(s, name);
	struct plan *plan = NULL;

	sample_apply_planned(s, plan_detach(s->config, plex->vol_rid, plex->rid, &plan), &plan);
}

static bool is_detached(const char *name)
{
	return sample_plex(s, name)->kstate == VX__KSTATE__KS_DETACHED;
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(a_volume_gets_a_mirror_and_a_log_at_each_site)
{
	uint32_t sites[2] = { 0 };

	sample_do(s, "vxassist -g data make big 1500m");
	for (size_t i = 0; i < s->config->n_plex; i++) {
		const Vx__Plex *plex = s->config->plex[i];

		if (plex->vol_rid == sample_vol(s, "big")->rid) {
			sites[plex->is_log] |= 1u << site_of_plex(s->config, plex);
		}
	}
	ck_assert(sites[0] == 3 && sites[1] == 3);
	ck_assert_int_eq(sample_vol(s, "big")->read_policy, VX__READ_POLICY__READ_SITEREAD);
	ck_assert_int_ne(sample_try(s, "vxassist -g data make east 1m site:east"), 0);
	sample_refuse(s, "vxassist -g data make x 1m site:north", 1952, "no disk");
}
END_TEST

START_TEST(a_plex_grows_and_moves_only_within_its_site)
{
	sample_do(s, "vxassist -g data make one 10m site:west allsites=off siteconsistent=off");
	sample_do(s, "vxassist -g data growto one 1500m");
	ck_assert_uint_eq(site_of_plex(s->config, sample_plex(s, "one-01")),
			  site_find(s->config, "west"));
	ck_assert_int_ne(sample_try(s, "vxassist -g data growto one 2500m"), 0);
	ck_assert_int_ne(sample_try(s, "vxevac -g data evac d1 d5"), 0);
	sample_do(s, "vxevac -g data evac d1");
}
END_TEST

START_TEST(a_command_takes_no_mirror_from_a_site)
{
	sample_refuse(s, "vxassist -g data remove mirror db", 1953, "allsites=on");
	sample_refuse(s, "vxplex -g data det db-01", 1954, "detachsite east");
	ck_assert_int_ne(sample_try(s, "vxdisk -g data rmtag d1 site"), 0);
	sample_refuse(s, "vxdg -g data addsite town", 1953, "site town");
	sample_do(s, "vxplex -g data -f det db-01");
	ck_assert(state_of("east") == SITE_RECOVER && !is_detached("wal-01"));
}
END_TEST

START_TEST(one_failure_detaches_the_site_in_one_transaction)
{
	plex_fails("db-01");
	ck_assert_int_eq(state_of("east"), SITE_DETACHED);
	ck_assert(is_detached("wal-01") && !is_detached("wal-02"));
	ck_assert(sample_plex(s, "db-01")->holds_point && sample_plex(s, "wal-01")->holds_point);
	ck_assert_uint_ne(sample_plex(s, "wal-01")->since, 0);
	sample_refuse(s, "vxdg -g data detachsite west", 1956, "no other");
}
END_TEST

START_TEST(a_site_with_the_only_copy_of_a_volume_stays)
{
	sample_do(s, "vxplex -g data -f det wal-02");
	plex_fails("db-01");
	ck_assert(state_of("east") == SITE_RECOVER && !is_detached("wal-01"));
}
END_TEST

START_TEST(a_site_comes_back_only_as_a_whole)
{
	char *diskid = s->disk[0].diskid;

	plex_fails("db-01");
	s->disk[0].diskid = (char *)"";
	sample_refuse(s, "vxplex -g data att wal wal-01", 1955, "waits for disk d1");
	sample_refuse(s, "vxdg -g data reattachsite east", 1955, "waits for disk d1");
	s->disk[0].diskid = diskid;
	sample_do(s, "vxrecover -g data recover");
	ck_assert(state_of("east") == SITE_RECOVER && !is_detached("db-01") &&
		  !is_detached("wal-01"));
	ck_assert(!sample_plex(s, "wal-01")->holds_point);
}
END_TEST

START_TEST(no_force_overwrites_a_site_while_the_other_is_lost)
{
	char *diskid = s->disk[2].diskid;

	plex_fails("db-01");
	s->disk[0].diskid = s->disk[2].diskid = (char *)"";
	sample_refuse(s, "vxdg -g data -f reattachsite east", 1955, "usesite east");
	s->disk[2].diskid = diskid;
	sample_do(s, "vxdg -g data -f reattachsite east");
	ck_assert(is_detached("db-01") && !is_detached("wal-01"));
}
END_TEST

START_TEST(an_offline_site_waits_for_its_command)
{
	sample_do(s, "vxvol -g data stop wal");
	sample_do(s, "vxdg -g data detachsite west");
	sample_do(s,
		  "vxedit -g data set failing=on d2"); /* The volume starts on it all the same. */
	ck_assert(is_detached("db-02") && !is_detached("wal-02"));
	sample_do(s, "vxrecover -g data -s recover");
	ck_assert(is_detached("db-02") && is_detached("wal-02") &&
		  sample_plex(s, "wal-02")->holds_point);
	sample_do(s, "vxdg -g data -o overridessb reattachsite west");
	ck_assert(state_of("west") == SITE_RECOVER && !is_detached("db-02"));
}
END_TEST

START_TEST(only_force_goes_back_to_a_detached_site)
{
	plex_fails("db-01");
	sample_refuse(s, "vxdg -g data usesite east", 1958, "later writes");
	ck_assert_int_ne(sample_try(s, "vxdg -g data -f usesite east"), 0);
	sample_do(s, "vxvol -g data stopall");
	sample_do(s, "vxdg -g data -f usesite east");
	sample_do(s, "vxrecover -g data -s recover");
	ck_assert(state_of("east") == SITE_ACTIVE && state_of("west") == SITE_OFFLINE);
	ck_assert(!is_detached("wal-01") && is_detached("wal-02") && is_detached("db-02"));
}
END_TEST

START_TEST(a_shrunk_volume_has_lost_the_point_in_time)
{
	plex_fails("db-01");
	sample_do(s, "vxassist -g data -f shrinkto wal 5m");
	ck_assert(sample_plex(s, "db-01")->holds_point && !sample_plex(s, "wal-01")->holds_point);
}
END_TEST

START_TEST(either_site_has_a_majority_with_the_third_place)
{
	sample_do(s, "vxdisk -g data -f settag d2 site=west");
	ck_assert(config_dm(s->config, "d1")->nconfig && config_dm(s->config, "d5")->nconfig);
	ck_assert_int_eq(config_dm(s->config, "d2")->nconfig + config_dm(s->config, "d3")->nconfig +
				 config_dm(s->config, "d4")->nconfig,
			 1);
}
END_TEST
