// SPDX-License-Identifier: GPL-2.0-or-later
/* The planning of snapshots, and when their logs cover every difference (V84 to V86). */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/metadata/setback.h"
#include "vxconfigd/metadata/snapshot/since.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/protocol/quiesce.h"

static struct sample *s;

/* v has the plexes v-01 and v-02, the log v-03, and the snapshot mirror v-04. */
static void setup(void)
{
	s = sample_create(8);
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3 d5=dev4");
	sample_do(s, "vxassist -g data make v 10m layout=mirror nlog=1 init=active");
	sample_do(s, "vxassist -g data snapstart v");
	sample_synced(s, "v");
}

static void teardown(void)
{
	sample_free(s);
}

static void take(void)
{
	sample_do(s, "vxassist -g data snapshot v snap");
}

static bool is_tracked(const char *name)
{
	return snapshot_is_tracked(s->config, sample_vol(s, name));
}

static bool lacks_only_changes(const char *plex)
{
	return volume_tracks(s->config, sample_vol(s, "v"), sample_plex(s, plex)->since);
}

static bool plan_merges(void)
{
	for (size_t i = 0; i < s->plan->format_log_count; i++) {
		if (s->plan->format_log[i].merge_rid != 0) {
			return true;
		}
	}
	return false;
}

/* Applies the command, and returns what its suspension asks of vxiod. */
static Vx__IodSuspend suspension_of(const char *line)
{
	Vx__IodSuspend suspend = VX__IOD_SUSPEND__INIT;
	Vx__Config *before = proto_clone(s->config);

	sample_do(s, line);
	suspend.vol_rid = s->plan->quiesce;
	suspend.n_vol_rid = s->plan->quiesce_count;
	quiesce_needs(before, s->config, &suspend);
	proto_free(before);
	return suspend;
}

TEST_CASE("snapshot", .setup = setup, .teardown = teardown);

/* V84 */
START_LOOP_TEST(one_transaction_splits_all_origins, 0, 2)
{
	static const char *const command[] = {
		"vxassist -g data snapshot v w",
		"vxassist -g data -o allvols snapshot",
	};

	sample_do(s, "vxassist -g data make w 10m");
	sample_do(s, "vxsnap -g data addmir w");
	sample_refuse(s, command[_i], MSG_SNAP_NOT_READY, "snapwait w");
	sample_synced(s, "w");

	Vx__IodSuspend suspend = suspension_of(command[_i]);

	ck_assert_uint_eq(suspend.n_split_rid, 2);
	ck_assert(is_tracked("SNAP-v") && is_tracked("SNAP-w"));
	ck_assert_uint_eq(sample_plex(s, "v-04")->vol_rid, sample_vol(s, "SNAP-v")->rid);
	quiesce_needs_free(&suspend);
}
END_TEST

/* V85 */
/* These are the steps of vxsnap refresh. */
START_TEST(a_refresh_keeps_the_settings)
{
	take();
	sample_do(s, "vxedit -g data set comment=mine user=dba group=staff mode=0640 snap");
	sample_do(s, "vxvol -g data set exclusive=on snap");
	s->refreshes = true;
	sample_do(s, "vxsnap -g data reattach snap source=v");
	sample_synced(s, "v");
	sample_do(s, "vxsnap -g data make source=v/newvol=snap/plex=v-04");

	const Vx__Vol *vol = sample_vol(s, "snap");

	ck_assert_str_eq(vol->comment, "mine");
	ck_assert_str_eq(vol->user, "dba");
	ck_assert_str_eq(vol->group, "staff");
	ck_assert(vol->mode == 0640 && vol->exclusive);
}
END_TEST

START_TEST(a_snapback_copies_the_changes)
{
	take();
	maps_carry(s->config, s->config->epoch + 1, true);
	since_carry(s->config, s->config->epoch + 1, false);
	sample_do(s, "vxvol -g data stop v snap");
	sample_do(s, "vxvol -g data start v snap");
	sample_do(s, "vxassist -g data snapback snap");
	ck_assert(plan_merges() && lacks_only_changes("v-04"));
	ck_assert(config_vol(s->config, "snap") == NULL && sample_plex(s, "v-04")->snapshot);
	sample_synced(s, "v");
	ck_assert_uint_eq(sample_vol(s, "v")->since, 0);
}
END_TEST

static void lose_origin_log(void)
{
	sample_do(s, "vxassist -g data remove log v nlog=0");
	sample_do(s, "vxassist -g data addlog v");
}

static void lose_snapshot_log(void)
{
	sample_do(s, "vxassist -g data remove log snap nlog=0");
}

static void take_over_by_force(void)
{
	since_carry(s->config, s->config->epoch + 1, true);
}

static void import_by_force(void)
{
	snapshot_import(s->config, s->config->epoch, false);
}

static void set_the_disk_back(void)
{
	uint64_t rid = sample_plex(s, "v-04")->rid;
	const struct setback setback = { .plex_rid = &rid, .count = 1 };

	sample_do(s, "vxvol -g data stop snap");
	setback_distrust(&setback, s->config);
}

static void choose_an_old_plex(void)
{
	sample_do(s, "vxplex -g data det v-02");
	sample_do(s, "vxvol -g data stop v");
	sample_do(s, "vxmend -g data -f fix clean v-02");
	sample_do(s, "vxvol -g data start v");
}

static void (*const doubts[])(void) = { lose_origin_log, lose_snapshot_log, take_over_by_force,
					import_by_force, set_the_disk_back, choose_an_old_plex };

/* V85 */
START_LOOP_TEST(a_doubt_costs_a_full_copy, 0, VX_COUNT_OF(doubts))
{
	take();
	doubts[_i]();
	ck_assert(!is_tracked("snap"));
	sample_do(s, "vxassist -g data snapback snap");
	ck_assert(!plan_merges() && !lacks_only_changes("v-04"));
	ck_assert(plex_is_attaching(sample_plex(s, "v-04")));
}
END_TEST

/* V86: the second run copies everything, which the origin's log does not record. */
START_LOOP_TEST(a_restore_copies_from_the_snapshot, 0, 2)
{
	bool fast = _i == 0;

	take();
	sample_do(s, "vxsnap -g data addmir v");
	sample_refuse(s, "vxsnap -g data restore v source=snap", MSG_RESIZE_ATTACH, "v");
	sample_synced(s, "v");
	sample_do(s, "vxassist -g data snapshot v other");

	Vx__IodSuspend suspend =
		suspension_of(fast ? "vxassist -g data -o resyncfromreplica snapback snap"
				   : "vxsnap -g data -o nofmr restore v source=snap");

	ck_assert_uint_eq(suspend.n_closed_rid, 2);
	ck_assert(plex_serves_reads(sample_plex(s, "v-04")));
	ck_assert(plex_is_attaching(sample_plex(s, "v-01")));
	ck_assert(plex_is_attaching(sample_plex(s, "v-02")));
	ck_assert(lacks_only_changes("v-01") == fast && is_tracked("other") == fast);
	sample_refuse(s, "vxassist -g data snapabort v", MSG_PLEX_LAST, "v-04");
	quiesce_needs_free(&suspend);
}
END_TEST

START_LOOP_TEST(a_snapshot_becomes_an_ordinary_volume, 0, 3)
{
	static const char *const command[] = {
		"vxassist -g data snapclear snap",
		"vxsnap -g data -f unprepare v",
		"vxassist -g data remove volume v",
	};

	take();
	sample_do(s, command[_i]);
	ck_assert_uint_eq(sample_vol(s, "snap")->snapshot_of, 0);
	ck_assert_uint_eq(sample_vol(s, "snap")->since, 0);
}
END_TEST

START_TEST(snapabort_leaves_the_volume_as_it_was)
{
	sample_do(s, "vxassist -g data make w 10m");

	size_t plexes = s->config->n_plex, subdisks = s->config->n_sd;

	sample_do(s, "vxassist -g data snapstart w");
	ck_assert_uint_gt(volume_plexes(s->config, sample_vol(s, "w")).logs, 0);
	sample_do(s, "vxassist -g data snapabort w");
	ck_assert(s->config->n_plex == plexes && s->config->n_sd == subdisks);
	sample_do(s, "vxplex -g data dis v-04");
	ck_assert(!sample_plex(s, "v-04")->snapshot);
}
END_TEST

START_TEST(what_cannot_be_done_is_refused)
{
	char reason[VX_REASON_MAX];

	take();
	sample_refuse(s, "vxassist -g data snapshot v more", MSG_SNAP_NO_MIRROR, "snapstart v");
	sample_refuse(s, "vxassist -g data snapback v", MSG_SNAP_NOT_SNAPSHOT, "v");
	sample_refuse(s, "vxsnap -g data unprepare v", MSG_SNAP_EXIST, "snap");
	sample_do(s, "vxassist -g data growby v 1m");
	sample_refuse(s, "vxassist -g data snapback snap", MSG_SNAP_SHORT, "growto snap");
	sample_do(s, "vxassist -g data make deep 16m layout=stripe-mirror ncol=2");
	sample_refuse(s, "vxassist -g data snapstart deep", MSG_SNAP_LAYERED, "deep");
	sample_vol(s, "snap")->snapshot_of = sample_vol(s, "snap")->rid;
	ck_assert_int_ne(config_check(s->config, reason), 0);
}
END_TEST

static const struct {
	const char *tuple;
	uint32_t message; /* 0: it is accepted */
} tuples[] = {
	{ "source=v/newvol=snap", 0 },
	{ "new=snap/plex=v-02,v-04/source=v", 0 },
	{ "source=v/newvol=snap/cachesize=10m/plex=v-04", MSG_SNAP_TUPLE },
	{ "source=v/snapvol=snap", MSG_VOLUME_UNKNOWN },
	{ "source=v", MSG_SNAP_TUPLE },
	{ "source=v//newvol=snap", MSG_SNAP_TUPLE },
	{ "source=v/source=v/newvol=snap", MSG_SNAP_TUPLE },
	{ "source=v/newvol=snap/nmirror=-1", MSG_SNAP_TUPLE },
	{ "source=v/newvol=snap/nmirror=2", MSG_SNAP_NO_MIRROR },
	{ "source=v/newvol=snap/plex=v-03", MSG_PLEX_NOT_OF },
	{ "source=v/newvol=snap/plex=v-04,v-04", MSG_TWICE },
	{ "source=v/newvol=snap/plex=v-01,v-02,v-04", MSG_PLEX_LAST },
};

START_LOOP_TEST(a_tuple_is_read_or_refused, 0, VX_COUNT_OF(tuples))
{
	struct sample_words *words = malloc(sizeof(*words));
	Vx__Reply *reply = PROTO_NEW(vx__reply, Vx__Reply);
	struct plan *plan = NULL;

	ck_assert_ptr_nonnull(words);
	sample_split(words, "vxsnap -g data make TUPLE");
	words->operand[0] = (char *)tuples[_i].tuple;

	int error = plan_make(s->config, &words->request, &s->env, &plan, reply);

	ck_assert_uint_eq(error == 0 ? 0 : reply->message[0]->number, tuples[_i].message);
	if (error == 0) {
		sample_apply(s, plan);
		ck_assert(is_tracked("snap"));
	}
	plan_free(plan);
	proto_free(reply);
	free(words);
}
END_TEST
