// SPDX-License-Identifier: GPL-2.0-or-later
/* No plan gives up the last good copy, and the master finishes a refresh or a restore (V92 to V95).
 */
#include "base/model/plex.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/plan/plan_guard.h"
#include "vxconfigd/plan/snapshot/plan_snapshot.h"

static struct sample *s;

/* v has the plex v-01 on d1. */
static void setup(void)
{
	s = sample_create(4);
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3");
	sample_do(s, "vxassist -g data make v 10m d1");
}

static void teardown(void)
{
	sample_free(s);
}

static void add_mirror(const char *line)
{
	sample_do(s, line);
	sample_synced(s, "v");
}

static void take_snapshot(void)
{
	add_mirror("vxassist -g data snapstart v d2");
	sample_do(s, "vxassist -g data snapshot v snap");
}

static void lose_disk(size_t index)
{
	s->disk[index].status = (char *)"error";
}

static enum plex_content content_of(const char *name)
{
	const Vx__Plex *plex = sample_plex(s, name);

	return plex_content(config_vol_rid(s->config, plex->vol_rid), plex);
}

static unsigned int plexes_with_role(enum plex_role role)
{
	unsigned int count = 0;

	for (size_t i = 0; i < s->config->n_plex; i++) {
		count += plex_role(s->config->plex[i]) == role;
	}
	return count;
}

static bool volume_uses_disk(const char *name, const char *disk)
{
	for (size_t i = 0; i < s->config->n_sd; i++) {
		const Vx__Plex *plex = config_plex_rid(s->config, s->config->sd[i]->plex_rid);

		if (plex->vol_rid == sample_vol(s, name)->rid && !plex->is_log &&
		    strcmp(config_dm_rid(s->config, s->config->sd[i]->dm_rid)->name, disk) == 0) {
			return true;
		}
	}
	return false;
}

TEST_CASE("guard", .setup = setup, .teardown = teardown);

/* V92 */
START_TEST(a_plex_is_a_mixture_until_its_copy_has_ended)
{
	add_mirror("vxassist -g data mirror v d2");
	ck_assert_int_eq(content_of("v-02"), PLEX_HOLDS_CURRENT);
	sample_do(s, "vxplex -g data det v-02");
	ck_assert_int_eq(content_of("v-02"), PLEX_HOLDS_OLDER);
	sample_do(s, "vxplex -g data att v v-02");
	sample_do(s, "vxplex -g data det v-02");
	ck_assert_int_eq(content_of("v-02"), PLEX_HOLDS_MIXTURE);
	add_mirror("vxplex -g data att v v-02");
	ck_assert_int_eq(content_of("v-02"), PLEX_HOLDS_CURRENT);
}
END_TEST

/* V92 */
START_TEST(a_snapshot_mirror_does_not_count_as_a_mirror)
{
	add_mirror("vxassist -g data snapstart v d2");
	add_mirror("vxassist -g data mirror v d3");
	add_mirror("vxassist -g data mirror v d4");
	sample_do(s, "vxassist -g data remove mirror v nmirror=2");
	ck_assert_uint_eq(plexes_with_role(PLEX_IS_MIRROR), 2);
	ck_assert_uint_eq(plexes_with_role(PLEX_IS_SNAPSHOT_MIRROR), 1);
}
END_TEST

/* V93 */
START_TEST(a_mixture_is_declared_good_only_by_force)
{
	add_mirror("vxassist -g data mirror v d2");
	sample_do(s, "vxplex -g data det v-02");
	sample_do(s, "vxplex -g data att v v-02");
	sample_do(s, "vxplex -g data det v-02");
	sample_do(s, "vxvol -g data stop v");
	sample_do(s, "vxmend -g data -f fix stale v-01");
	sample_refuse(s, "vxmend -g data fix clean v-02", MSG_PLEX_UNFINISHED, "v-02");
	sample_do(s, "vxmend -g data -f fix clean v-02");
	ck_assert(!sample_plex(s, "v-02")->mixture);
}
END_TEST

/* V93 */
START_TEST(a_snapshot_stays_while_its_origin_cannot_be_read)
{
	take_snapshot();
	lose_disk(0);
	sample_refuse(s, "vxassist -g data snapback snap", MSG_GUARD_SNAPSHOT,
		      "restore v source=snap");
}
END_TEST

/* V93 */
START_TEST(a_plex_is_not_overwritten_from_a_missing_disk)
{
	add_mirror("vxassist -g data mirror v d2");
	sample_do(s, "vxplex -g data det v-02");
	lose_disk(0);
	sample_refuse(s, "vxplex -g data att v v-02", MSG_GUARD_SOURCE, "disk d1");
}
END_TEST

/* V93 */
START_TEST(the_last_accessible_plex_stays)
{
	add_mirror("vxassist -g data mirror v d2");
	lose_disk(0);
	sample_refuse(s, "vxplex -g data -o rm dis v-02", MSG_GUARD_LAST, "disk d1 is missing");
	sample_do(s, "vxassist -g data remove mirror v");
	ck_assert(volume_uses_disk("v", "d2") && !volume_uses_disk("v", "d1"));
}
END_TEST

/* V93 */
START_TEST(a_disk_stays_until_a_plex_is_chosen)
{
	add_mirror("vxassist -g data mirror v d2");
	sample_do(s, "vxplex -g data det v-02");
	sample_do(s, "vxvol -g data stop v");
	sample_do(s, "vxmend -g data -f fix stale v-01");
	sample_refuse(s, "vxdg -g data -k rmdisk d1", MSG_GUARD_DISK, "fix clean");
	sample_do(s, "vxmend -g data fix clean v-02");
	ck_assert_int_eq(sample_plan(s, "vxdg -g data -k rmdisk d1"), 0);
}
END_TEST

/* V93 */
START_TEST(a_restore_keeps_the_end_of_the_snapshot)
{
	take_snapshot();
	sample_do(s, "vxassist -g data -f shrinkto v 5m");
	sample_refuse(s, "vxsnap -g data restore v source=snap", MSG_GUARD_LENGTH,
		      "growto v 20480");
}
END_TEST

/* V93 */
START_TEST(an_automatic_change_lowers_redundancy_only_as_its_purpose)
{
	Vx__Reply *reply = PROTO_NEW(vx__reply, Vx__Reply);

	add_mirror("vxassist -g data mirror v d2");
	ck_assert_int_eq(sample_plan(s, "vxplex -g data det v-02"), 0);
	ck_assert_int_eq(plan_guard_automatic(s->config, &s->env.setback, s->plan,
					      PURPOSE_FEWER_MIRRORS, reply),
			 0);
	ck_assert_int_ne(plan_guard_automatic(s->config, &s->env.setback, s->plan, 0, reply), 0);
	ck_assert_uint_eq(reply->message[0]->number, MSG_GUARD_MIRRORS);
	proto_free(reply);
}
END_TEST

/* V86 */
START_TEST(a_restore_keeps_every_mirror_of_the_snapshot)
{
	add_mirror("vxassist -g data snapstart v nmirror=2 d2 d3");
	sample_do(s, "vxassist -g data snapshot v snap nmirror=2");
	sample_do(s, "vxsnap -g data restore v source=snap");
	ck_assert_uint_eq(volume_others(s->config, sample_vol(s, "v"), NULL), 2);
}
END_TEST

/* V94: the snapshot's disk has the most room, which would otherwise decide. */
START_LOOP_TEST(new_space_avoids_the_disks_of_a_snapshot, 0, 2)
{
	static const char *const command[] = { "vxassist -g data mirror v",
					       "vxassist -g data move v !d1" };

	take_snapshot();
	sample_do(s, "vxassist -g data make filler3 100m d3");
	sample_do(s, "vxassist -g data make filler4 100m d4");
	add_mirror(command[_i]);
	ck_assert(volume_uses_disk("v", "d3") || volume_uses_disk("v", "d4"));
	ck_assert(!volume_uses_disk("v", "d2"));
}
END_TEST

static void finish(void)
{
	Vx__Reply *reply = PROTO_NEW(vx__reply, Vx__Reply);
	struct plan *plan = NULL;

	ck_assert_ptr_null(snapshot_find_unfinished(s->config));
	sample_synced(s, "v");
	sample_apply_planned(s, plan_snapshot_finish(s->config, &s->env, &plan, reply), &plan);
	ck_assert_ptr_null(snapshot_find_unfinished(s->config));
	proto_free(reply);
}

/* V95 */
START_TEST(the_master_takes_a_restored_snapshot_again)
{
	take_snapshot();
	sample_do(s, "vxedit -g data set mode=0640 snap");
	sample_do(s, "vxassist -g data settag snap kept");

	uint64_t taken_s = sample_vol(s, "snap")->snapshot_time_s;

	s->env.now_s += 1000;
	sample_do(s, "vxsnap -g data restore v source=snap");
	finish();
	ck_assert_uint_eq(sample_vol(s, "snap")->mode, 0640);
	ck_assert_uint_eq(sample_vol(s, "snap")->n_tag, 1);
	ck_assert_uint_eq(sample_vol(s, "snap")->snapshot_time_s, taken_s);
}
END_TEST

/* V95 */
START_TEST(the_master_removes_a_restored_snapshot_if_asked)
{
	take_snapshot();
	sample_do(s, "vxsnap -g data restore v source=snap destroy=yes");
	finish();
	ck_assert_ptr_null(config_vol(s->config, "snap"));
	ck_assert(!volume_uses_disk("v", "d2"));
}
END_TEST
