// SPDX-License-Identifier: GPL-2.0-or-later
/* Failure domains: where each verb puts mirrors (V192), what it warns of (V195), and V196. */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/space_sample.h"
#include "vxconfigd/metadata/volume/failure_domain.h"
#include "vxconfigd/metadata/volume/redundancy.h"
#include "vxconfigd/plan/disk/plan_relocate.h"

#define COMMON "all mirrors of volume v depend on "

static struct sample *s;

/* The hosts a, b and c have two disks of 1 GiB each. */
static void setup(void)
{
	s = sample_create(6);
	sample_do(s, "vxdg -s init data a1=dev0 a2=dev1 b1=dev2 b2=dev3 c1=dev4 c2=dev5");
	for_each_disk (dm, s->config) {
		proto_string_set(&dm->host, (char[]){ dm->name[0], '\0' });
	}
	s->config->dg->fss = true;
}

static void teardown(void)
{
	sample_free(s);
}

/* Returns the hosts of each plex with that role, such as "a bc", until the next call. */
static const char *hosts_of(const char *volume, enum plex_role role)
{
	static char text[128];
	size_t used = 0;

	for_each_plex_of (plex, s->config, sample_vol(s, volume)) {
		if (plex_role(plex) != role) {
			continue;
		}
		text[used++] = ' ';
		for_each_disk (dm, s->config) {
			if (plex_uses_disk(s->config, plex, dm) && text[used - 1] != dm->name[0]) {
				text[used++] = dm->name[0];
			}
		}
	}
	text[used] = '\0';
	return used > 0 ? text + 1 : text;
}

static const char *mirrors_of(const char *volume)
{
	return hosts_of(volume, PLEX_IS_MIRROR);
}

static void plex_fails(const Vx__Plex *plex)
{
	struct plan *plan = NULL;

	sample_apply_planned(s, plan_detach(s->config, plex->vol_rid, plex->rid, &plan), &plan);
}

static void disk_fails(const char *name)
{
	const size_t index = record_index(s->config, RECORD_DM, config_dm(s->config, name)->rid);

	s->disk[index].diskid = (char *)"missing";
	for (size_t i = 0; i < s->config->n_plex; i++) {
		if (plex_is_enabled(s->config->plex[i]) &&
		    plex_uses_disk(s->config, s->config->plex[i], s->config->dm[index])) {
			plex_fails(s->config->plex[i]);
		}
	}
}

static void host_leaves(char host)
{
	for (int number = '1'; number <= '2'; number++) {
		const char name[] = { host, (char)number, '\0' };

		disk_fails(name);
		config_dm(s->config, name)->absence = PROTO_NEW(vx__absence, Vx__Absence);
	}
}

static void only_two_hosts(void)
{
	sample_do(s, "vxedit -g data set reserve=on c1 c2");
}

/* The volume has no tag, so its rule is only implied. */
static void make_mirrored_later(void)
{
	sample_do(s, "vxassist -g data make v 100m a1");
	sample_do(s, "vxassist -g data mirror v b1");
	sample_synced(s, "v");
}

static void warns(const char *line, const char *text)
{
	sample_do(s, line);
	ck_assert_msg(strstr(s->last_line, text) != NULL, "%s: \"%s\"", line, s->last_line);
}

static void is_silent(const char *line)
{
	sample_do(s, line);
	ck_assert_msg(strstr(s->last_line, "warning") == NULL, "%s: %s", line, s->last_line);
}

static enum redundancy_state redundancy_of(const char *volume)
{
	struct redundancy *list = redundancy_of_volumes(s->config);
	const enum redundancy_state state =
		list[record_index(s->config, RECORD_VOL, sample_vol(s, volume)->rid)].state;

	free(list);
	return state;
}

static bool disk_is_seen(void *, const char *diskid)
{
	for (size_t i = 0; i < s->env.disk_count; i++) {
		if (strcmp(s->disk[i].diskid, diskid) == 0) {
			return true;
		}
	}
	return false;
}

static void relocate_from(const char *disk)
{
	const uint64_t rid = config_dm(s->config, disk)->rid;
	const struct relocate_disks disks = { .failed_rid = &rid,
					      .failed_count = 1,
					      .is_usable = disk_is_seen };
	struct relocate_result result;
	struct plan *plan = NULL;

	if (plan_relocate(s->config, &s->env, &disks, &plan, &result) == 0) {
		sample_apply_planned(s, 0, &plan);
	}
}

/* ---- V192 ---- */

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(each_new_mirror_gets_a_host_and_a_log)
{
	sample_do(s, "vxassist -g data make v 100m a1");
	is_silent("vxassist -g data mirror v");
	ck_assert_str_eq(mirrors_of("v"), "a b");
	ck_assert_str_eq(hosts_of("v", PLEX_IS_LOG), "a b");
	is_silent("vxassist -g data mirror v");
	ck_assert_str_eq(hosts_of("v", PLEX_IS_LOG), "a b c");
	is_silent("vxassist -g data mirror v nmirror=2");
	ck_assert_str_eq(mirrors_of("v"), "a b c a b");
	sample_do(s, "vxassist -g data make w 100m a1");
	sample_do(s, "vxassist -g data mirror w layout=nolog");
	ck_assert_str_eq(hosts_of("w", PLEX_IS_LOG), "");
}
END_TEST

START_TEST(a_plex_lies_on_one_host_if_any_holds_it)
{
	sample_do(s, "vxassist -g data make fill 10m a2");
	sample_do(s, "vxassist -g data make more 10m b2");
	sample_do(s, "vxassist -g data make v 1500m layout=nomirror");
	ck_assert_str_eq(mirrors_of("v"), "c");
	sample_do(s, "vxassist -g data make wide 10m layout=stripe,nomirror");
	ck_assert_str_eq(mirrors_of("wide"), "a");
	sample_do(s, "vxassist -g data make huge 3g layout=nomirror");
	ck_assert_str_eq(mirrors_of("huge"), "ab");
}
END_TEST

START_TEST(a_mirror_grows_on_its_host_then_on_a_free_one_then_anywhere)
{
	make_mirrored_later();
	is_silent("vxassist -g data growto v 1500m");
	ck_assert_str_eq(mirrors_of("v"), "a b");
	sample_do(s, "vxassist -g data make w 10m c1");
	sample_do(s, "vxassist -g data growto w 1500m");
	ck_assert_str_eq(mirrors_of("w"), "c");
	sample_do(s, "vxassist -g data remove volume v w");
	make_mirrored_later();
	sample_do(s, "vxassist -g data make fill 1000m a2");
	is_silent("vxassist -g data growto v 1500m init=active"); /* Zeroes over the removed volumes
								     would warn. */
	ck_assert_str_eq(mirrors_of("v"), "ac b");
	sample_do(s, "vxassist -g data remove volume v");
	make_mirrored_later();
	only_two_hosts();
	sample_do(s, "vxassist -g data make more 500m a1");
	warns("vxassist -g data growto v 800m", COMMON "host b");
}
END_TEST

START_TEST(a_subdisk_moves_in_the_same_order)
{
	make_mirrored_later();
	sample_do(s, "vxassist -g data make fill 500m b2");
	is_silent("vxevac evac -g data b1");
	sample_synced(s, "v");
	ck_assert_str_eq(space_disks(s, "v-02"), "b2");
	is_silent("vxassist -g data move v !b1 !b2");
	sample_synced(s, "v");
	ck_assert_str_eq(mirrors_of("v"), "a c");
	warns("vxassist -g data move v !b1 !b2 !c1 !c2", COMMON "host a");
}
END_TEST

START_TEST(a_relayout_stays_on_the_host_of_each_mirror)
{
	make_mirrored_later();
	is_silent("vxassist -g data relayout v layout=mirror-stripe ncol=2");
	ck_assert_str_eq(hosts_of("v", PLEX_IS_TEMPORARY), "a");
}
END_TEST

START_TEST(a_relayout_that_joins_the_hosts_warns_at_its_start)
{
	static struct sample_words words;
	Vx__Reply *reply = PROTO_NEW(vx__reply, Vx__Reply);
	struct plan *plan = NULL;

	make_mirrored_later();
	sample_split(&words, "vxassist -g data relayout v layout=mirror-stripe ncol=3");
	ck_assert_int_eq(plan_make(s->config, &words.request, &s->env, &plan, reply), 0);
	ck_assert_msg(strstr(reply->line[0], COMMON) != NULL, "%s", reply->line[0]);
	plan_free(plan);
	proto_free(reply);
}
END_TEST

START_TEST(hot_relocation_stays_on_the_host_and_never_joins_another_mirror)
{
	make_mirrored_later();
	sample_do(s, "vxedit -g data set spare=on c1");
	disk_fails("b1");
	relocate_from("b1");
	ck_assert_str_eq(space_disks(s, "v-02"), "b2");
	sample_synced(s, "v");
	sample_do(s, "vxedit -g data set nohotuse=on spare=off c1 c2");
	disk_fails("b2");
	relocate_from("b2");
	ck_assert_str_eq(mirrors_of("v"), "a b");
	ck_assert_str_eq(hosts_of("v", PLEX_IS_LOG), "a b");
	sample_do(s, "vxedit -g data set nohotuse=off c2");
	relocate_from("b2");
	ck_assert_str_eq(mirrors_of("v"), "a c");
}
END_TEST

START_TEST(snapshot_mirrors_keep_apart_from_each_other)
{
	only_two_hosts();
	sample_do(s, "vxassist -g data make v 100m");
	sample_do(s, "vxsnap -g data addmir v nmirror=2");
	ck_assert_str_eq(hosts_of("v", PLEX_IS_SNAPSHOT_MIRROR), "a b");
}
END_TEST

START_TEST(a_cache_has_the_domains_of_its_origin)
{
	only_two_hosts();
	sample_do(s, "vxassist -g data make v 100m init=active");
	sample_do(s, "vxassist -g data make fill 500m layout=nomirror,stripe host:b");
	is_silent("vxsnap -g data make source=v/newvol=s/cachesize=10m/ncachemirror=2");
	ck_assert_str_eq(mirrors_of("s_cv-01"), "a b");
	is_silent("vxsnap -g data make source=v/newvol=t/cachesize=10m/ncachemirror=3");
	ck_assert_str_eq(mirrors_of("t_cv-01"), "a b a");
	is_silent("vxsnap -g data make source=fill/newvol=u/cachesize=10m/ncachemirror=2");
	ck_assert_str_eq(mirrors_of("u_cv-01"), "a b");
	warns("vxsnap -g data make source=v/newvol=x/cachesize=10m/ncachemirror=2/alloc=host:a",
	      "all mirrors of volume x_cv-01 depend on host a");
}
END_TEST

START_TEST(the_shared_disks_are_one_more_domain_that_no_host_takes)
{
	for_each_disk (dm, s->config) {
		proto_string_set(&dm->host, dm->name[0] == 'c' ? "c" : "");
	}
	is_silent("vxassist -g data make w 100m layout=mirror");
	ck_assert_str_eq(mirrors_of("w"), "a c");
	is_silent("vxassist -g data make v 100m layout=mirror init=active a1 a2");
	ck_assert_int_eq(redundancy_of("v"), REDUNDANCY_FULL);
	disk_fails("a2");
	relocate_from("a2");
	ck_assert_str_eq(mirrors_of("v"), "b a");
}
END_TEST

/* ---- V195 ---- */

START_TEST(mirrors_on_one_host_are_not_full_until_the_remedy)
{
	warns("vxassist -g data make v 100m layout=mirror init=active a1 a2", COMMON "host a");
	ck_assert_int_eq(redundancy_of("v"), REDUNDANCY_UNMIRRORED);
	is_silent("vxassist -g data growby v 1m");
	is_silent("vxassist -g data mirror v");
	ck_assert_int_eq(redundancy_of("v"), REDUNDANCY_UNMIRRORED);
	sample_synced(s, "v");
	ck_assert_int_eq(redundancy_of("v"), REDUNDANCY_FULL);
	ck_assert_int_eq(sample_plan(s, "vxassist -g data remove mirror v !b1"), 0);
	ck_assert_ptr_nonnull(strstr(s->last_line, COMMON "host a"));
	is_silent("vxassist -g data remove mirror v");
	ck_assert_str_eq(mirrors_of("v"), "a b");
}
END_TEST

START_TEST(the_remedy_also_replaces_a_mirror_that_spans_the_hosts)
{
	only_two_hosts();
	sample_do(s, "vxassist -g data make v 100m layout=stripe,nomirror ncol=2 a1 b1");
	warns("vxassist -g data mirror v layout=concat a2", COMMON "host a");
	sample_synced(s, "v");
	is_silent("vxassist -g data mirror v layout=concat");
	sample_synced(s, "v");
	is_silent("vxassist -g data remove mirror v");
	ck_assert_str_eq(mirrors_of("v"), "a b");
}
END_TEST

START_TEST(a_layered_volume_is_as_bad_as_its_worst_column)
{
	sample_do(s, "vxassist -g data make v 100m layout=stripe-mirror ncol=2 init=active");
	ck_assert_int_eq(redundancy_of("v"), REDUNDANCY_FULL);
	warns("vxassist -g data make w 100m layout=stripe-mirror ncol=2 mirror=disk init=active "
	      "-o ordered b1 a1 c1 a2",
	      "all mirrors of volume w depend on host a");
	ck_assert_int_eq(redundancy_of("w"), REDUNDANCY_UNMIRRORED);
}
END_TEST

START_TEST(a_tag_that_is_broken_by_force_counts_too)
{
	sample_do(s, "vxdisk -g data settag a1 rack=left");
	sample_do(s, "vxdisk -g data settag b1 rack=right");
	is_silent("vxassist -g data make v 100m mirror=rack init=active");
	warns("vxdisk -g data -f settag b1 rack=left", COMMON "rack left");
	ck_assert_int_eq(redundancy_of("v"), REDUNDANCY_UNMIRRORED);
}
END_TEST

/* ---- V196 ---- */

START_TEST(the_present_hosts_come_first)
{
	sample_do(s, "vxassist -g data make fill 500m host:b host:c");
	host_leaves('a');
	is_silent("vxassist -g data make v 100m");
	ck_assert_str_eq(mirrors_of("v"), "b c");
	ck_assert_str_eq(hosts_of("v", PLEX_IS_LOG), "b c");
	warns("vxassist -g data make w 100m nmirror=3", "on host a only when that host is back");
	ck_assert(plex_is_detached_by_failure(sample_plex(s, "w-03")));
}
END_TEST

START_TEST(a_host_that_is_away_gets_detached_plexes)
{
	only_two_hosts();
	make_mirrored_later();
	sample_do(s, "vxassist -g data make one 100m a1");
	host_leaves('b');
	warns("vxassist -g data mirror one", "on host b only when");
	ck_assert_str_eq(mirrors_of("one"), "a b");
	ck_assert_int_eq(plex_content(sample_vol(s, "one"), sample_plex(s, "one-02")),
			 PLEX_HOLDS_MIXTURE);
	warns("vxassist -g data growto v 1200m", "on host b only when");
	ck_assert_str_eq(mirrors_of("v"), "a b");
	warns("vxsnap -g data make source=v/newvol=s/cachesize=10m", "on host b only when");
	ck_assert_str_eq(mirrors_of("s_cv-01"), "a b");
	for (size_t i = 0; i < s->plan->need_disk_count; i++) {
		ck_assert(disk_is_seen(NULL, s->plan->need_disk[i]));
	}
}
END_TEST

START_TEST(no_volume_depends_on_a_host_that_is_away)
{
	only_two_hosts();
	sample_do(s, "vxassist -g data make v 1500m host:a");
	host_leaves('b');
	sample_refuse(s, "vxassist -g data make w 1g layout=nomirror", MSG_NO_SPACE, "b is away");
	sample_refuse(s, "vxassist -g data make w 1g", MSG_NO_SPACE, "b is away");
	sample_refuse(s, "vxassist -g data make w 1m b1", MSG_NO_SPACE, "b is away");
	sample_refuse(s, "vxassist -g data -o ordered make w 1m b1", MSG_NO_SPACE, "b is away");
	sample_refuse(s, "vxassist -g data growby v 1g", MSG_NO_SPACE, "b is away");
	sample_refuse(s, "vxsnap -g data addmir v", MSG_NO_SPACE, "b is away");
}
END_TEST

START_TEST(a_disk_that_replaces_one_of_that_host_is_present)
{
	sample_do(s, "vxdg -g data rmdisk c2");
	s->disk[5].exported_by = (char *)"c";
	host_leaves('b');
	sample_do(s, "vxdg -g data -k adddisk b1=dev5");
	ck_assert(!disk_is_away(s->config, config_dm(s->config, "b1")));
}
END_TEST
