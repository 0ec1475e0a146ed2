// SPDX-License-Identifier: GPL-2.0-or-later
/* The plans that replace (D32), resize (D33) and flush (D34) disks, and that of a clone (D35). */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/format/disk_label.h"
#include "vxconfigd/metadata/group/clone.h"

#define PRIV_LEN 65536
#define DISK_LEN (PRIV_LEN + SAMPLE_PUB_LEN)

static struct sample *s;

/* vol is mirrored on d1 and d2, plain lies on d3, and dev3 and dev4 are free. */
static void setup(void)
{
	s = sample_create(5);
	for (size_t i = 0; i < 5; i++) {
		s->disk[i].priv_len = PRIV_LEN;
		s->disk[i].device_len = DISK_LEN;
		s->disk[i].sector_bytes = 512;
	}
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2");
	sample_do(s, "vxassist -g data make vol 10m layout=mirror logtype=drl init=active d1 d2");
	sample_do(s, "vxassist -g data make plain 10m d3");
}

static void teardown(void)
{
	sample_free(s);
}

static void disk_dies(size_t index)
{
	s->disk[index].diskid = (char *)"";
	s->disk[index].status = (char *)"error";
}

static bool plan_needs(const char *diskid)
{
	for (size_t i = 0; i < s->plan->need_disk_count; i++) {
		if (strcmp(s->plan->need_disk[i], diskid) == 0) {
			return true;
		}
	}
	return false;
}

static void assert_needs_full_copy(const char *name)
{
	const Vx__Plex *plex = sample_plex(s, name);

	ck_assert_int_eq(plex->kstate, VX__KSTATE__KS_DETACHED);
	ck_assert_int_eq(plex->state, VX__PLEX_STATE__PLEX_IOFAIL);
	ck_assert_uint_eq(plex->since, 0);
	ck_assert_uint_eq(sample_vol(s, "vol")->since, 0);
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(a_removed_disk_keeps_its_records)
{
	size_t subdisks = s->config->n_sd;

	sample_do(s, "vxdg -g data -k rmdisk d2");
	ck_assert(config_dm(s->config, "d2")->removed && !config_dm(s->config, "d2")->nconfig);
	ck_assert_ptr_null(config_dm_disk(s->config, "id-0001"));
	ck_assert_uint_eq(s->config->n_sd, subdisks);
	ck_assert(s->plan->label_clear && s->plan->label_disk_count == 1);
	ck_assert(plan_needs("id-0000"));
	assert_needs_full_copy("vol-02");
	sample_refuse(s, "vxdg -g data -k rmdisk d2", 1273, "is removed");
	sample_refuse(s, "vxdisk -g data resize d2", 1273, "is removed");
	ck_assert_int_ne(sample_try(s, "vxassist -g data make more 1m d2"), 0);
	sample_do(s, "vxdg -g data -k adddisk d2=dev1");
	ck_assert(!config_dm(s->config, "d2")->removed && config_dm(s->config, "d2")->nconfig);
	assert_needs_full_copy("vol-02");
}
END_TEST

START_TEST(a_new_disk_never_gets_a_fast_resync)
{
	uint64_t rid = config_dm(s->config, "d2")->rid;

	sample_do(s, "vxplex -g data det vol-02");
	ck_assert_uint_ne(sample_plex(s, "vol-02")->since, 0);
	sample_refuse(s, "vxdg -g data -k adddisk d2=dev3", 1274, "still accessible");
	disk_dies(1);
	sample_do(s, "vxdg -g data -k adddisk d2=dev3");
	ck_assert_uint_eq(config_dm_disk(s->config, "id-0003")->rid, rid);
	ck_assert_ptr_null(config_dm_disk(s->config, "id-0001"));
	ck_assert(plan_needs("id-0003"));
	assert_needs_full_copy("vol-02");
}
END_TEST

START_TEST(the_last_plex_is_given_up_only_by_force)
{
	sample_refuse(s, "vxdg -g data -k rmdisk d1 d2", 1271, "volume vol");
	sample_refuse(s, "vxdg -g data -k rmdisk d3", 1271, "volume plain");
	disk_dies(0);
	sample_refuse(s, "vxdg -g data -k rmdisk d2", 1271, "volume vol");
	sample_do(s, "vxdg -g data -f -k rmdisk d3");
	ck_assert_int_eq(sample_vol(s, "plain")->kstate, VX__KSTATE__KS_DISABLED);
	sample_do(s, "vxdg -g data -k adddisk d3=dev3");
	ck_assert_int_ne(sample_try(s, "vxvol -g data start plain"), 0);
}
END_TEST

START_TEST(a_plex_on_a_new_disk_is_chosen_only_by_force)
{
	sample_do(s, "vxvol -g data stop vol");
	sample_do(s, "vxmend -g data fix stale vol-01");
	sample_do(s, "vxmend -g data -f fix stale vol-02");
	disk_dies(1);
	sample_do(s, "vxdg -g data -k adddisk d2=dev3");
	sample_refuse(s, "vxmend -g data fix clean vol-02", 1074, "its disk is new");
	sample_do(s, "vxmend -g data fix clean vol-01");
}
END_TEST

START_TEST(a_dissociated_plex_counts_as_data)
{
	sample_do(s, "vxplex -g data dis vol-02");
	sample_refuse(s, "vxdg -g data -k rmdisk d2", 1272, "vol-02");
	sample_do(s, "vxdg -g data -f -k rmdisk d2");
}
END_TEST

START_TEST(the_last_disk_stays)
{
	ck_assert_int_ne(sample_try(s, "vxdg -g data -f -k rmdisk d1 d2 d3"), 0);
}
END_TEST

START_TEST(the_new_disk_must_fit)
{
	sample_do(s, "vxdg -g data -k rmdisk d2");
	s->disk[3].pub_len = 2048;
	sample_refuse(s, "vxdg -g data -k adddisk d2=dev3", 1275, "has 2048 sectors");
	s->disk[3].pub_len = SAMPLE_PUB_LEN;
	s->disk[3].sector_bytes = 4096;
	ck_assert_int_ne(sample_try(s, "vxdg -g data -k adddisk d2=dev3"), 0);
	ck_assert_ptr_nonnull(strstr(s->text, "sector size"));
	ck_assert_int_ne(sample_try(s, "vxdg -g data -k adddisk d2=dev0"), 0);
	ck_assert_int_ne(sample_try(s, "vxdg -g data -k adddisk d9=dev4"), 0);
	ck_assert_int_ne(sample_try(s, "vxdg -g data -k adddisk d2=dev4 d2=dev1"), 0);
	sample_do(s, "vxdg -g data -k adddisk d2=dev4");
}
END_TEST

START_TEST(a_disk_grows_with_its_device)
{
	s->disk[2].device_len = DISK_LEN + 2048;
	sample_do(s, "vxdisk -g data resize d3");
	ck_assert_uint_eq(config_dm(s->config, "d3")->pub_len, SAMPLE_PUB_LEN + 2048);
	ck_assert(plan_needs("id-0002") && s->plan->label_disk_count == 1);
	disk_dies(2);
	sample_refuse(s, "vxdisk -g data resize d3", 1013, "not resized");
}
END_TEST

START_TEST(a_disk_shrinks_only_to_its_last_subdisk)
{
	sample_refuse(s, "vxdisk -g data resize d3 length=86015", 1276, "below 86016 sectors");
	ck_assert_int_ne(sample_try(s, "vxdisk -g data resize d3 length=much"), 0);
	sample_do(s, "vxdisk -g data resize d3 length=42m");
	ck_assert_uint_eq(config_dm(s->config, "d3")->pub_len, 20480);
}
END_TEST

START_TEST(a_flush_distrusts_only_restored_mirrors)
{
	sample_do(s, "vxdg -g data flush");
	ck_assert(s->plan->flush && delta_is_empty(s->plan->delta));
	ck_assert_uint_eq(s->plan->label_disk_count, 3);
	sample_do(s, "vxdisk -g data flush d2");
	assert_needs_full_copy("vol-02");

	uint64_t next_rid = s->config->next_rid;
	char reason[VX_REASON_MAX];

	/* vxiod takes a new attach number only while the volume is quiesced. */
	ck_assert_int_eq(sample_plan(s, "vxdisk -g data flush d3"), 0);
	ck_assert_uint_eq(s->plan->quiesce_count, 1);
	ck_assert_int_eq(config_apply(s->config, s->plan->delta, reason), 0);
	ck_assert_int_eq(sample_plex(s, "plain-01")->kstate, VX__KSTATE__KS_ENABLED);
	ck_assert_uint_ge(sample_plex(s, "plain-01")->attach, next_rid);
}
END_TEST

START_TEST(a_restored_source_ends_the_fast_resync_of_other_plexes)
{
	char reason[VX_REASON_MAX];

	sample_do(s, "vxplex -g data det vol-02");
	ck_assert_uint_ne(sample_plex(s, "vol-02")->since, 0);
	ck_assert_int_eq(sample_plan(s, "vxdisk -g data flush d1"), 0);
	ck_assert_int_eq(config_apply(s->config, s->plan->delta, reason), 0);
	ck_assert_int_eq(sample_plex(s, "vol-01")->kstate, VX__KSTATE__KS_ENABLED);
	ck_assert_uint_eq(sample_plex(s, "vol-02")->since, 0);
}
END_TEST

START_TEST(a_clone_shares_no_identity_with_its_original)
{
	const Vx__Config *others[1];
	const struct clone_identity identity = { .name = "backup",
						 .dgid = "1.2.b",
						 .random = "0123456789abcde",
						 .others = others,
						 .other_count = 1 };
	char reason[VX_REASON_MAX];
	char diskid[DISK_ID_SIZE];

	sample_do(s, "vxplex -g data det vol-02");
	others[0] = s->config;

	Vx__Config *clone = proto_clone(s->config);

	clone_rename(clone, &identity);
	ck_assert_msg(config_check(clone, reason) == 0, "%s", reason);
	ck_assert_str_eq(clone->dg->clone_of, s->config->dg->dgid);
	ck_assert_str_eq(clone->dg->name, "backup");
	for (size_t i = 0; i < clone->n_dm; i++) {
		ck_assert_ptr_null(config_dm_disk(s->config, clone->dm[i]->diskid));
		clone_diskid("1.2.b", s->config->dm[i]->diskid, diskid);
		ck_assert_str_eq(clone->dm[i]->diskid, diskid);
	}
	for (size_t i = 0; i < clone->n_vol; i++) {
		ck_assert_str_ne(clone->vol[i]->guid, s->config->vol[i]->guid);
		ck_assert_uint_ne(clone->vol[i]->minor / 1000, s->config->vol[i]->minor / 1000);
		ck_assert_uint_eq(clone->vol[i]->since, 0);
	}
	ck_assert_str_ne(clone->vol[0]->guid, clone->vol[1]->guid);
	ck_assert_uint_eq(config_plex(clone, "vol-02")->since, 0);
	proto_free(clone);
}
END_TEST
