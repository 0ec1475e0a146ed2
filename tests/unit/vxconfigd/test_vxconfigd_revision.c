// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Revisions, the incremental check and planning on an excerpt must give exactly the results of deep
 * copies, the whole check and planning on the whole group. Random changes compare the two.
 */
#include "base/id.h"
#include "base/limits.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/metadata/record/revision.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/plan/plan_event.h"

#define VOLUMES 8
#define SEEDS 8

static uint32_t pick(unsigned int *seed, size_t count)
{
	return (uint32_t)((size_t)rand_r(seed) / 16 % count);
}

static void random_command(unsigned int *seed, char *out_line, size_t size)
{
	/* '#' stands for the number of a volume, and '+' for that of a second one. */
	static const char *const commands[] = {
		"vxassist -g data make v# 2m layout=mirror nmirror=2 logtype=drl init=active",
		"vxassist -g data make v# 2m layout=mirror nmirror=3 logtype=none",
		"vxassist -g data make v# 2m layout=stripe ncol=2",
		"vxassist -g data make v# 4m layout=stripe-mirror ncol=2",
		"vxassist -g data remove volume v#",
		"vxassist -g data growby v# 1m",
		"vxassist -g data addlog v#",
		"vxassist -g data remove log v#",
		"vxassist -g data mirror v#",
		"vxplex -g data det v#-02",
		"vxplex -g data dis v#-01",
		"vxplex -g data att v# v#-02",
		"vxvol -g data rdpol prefer v# v#-01",
		"vxvol -g data set comment=+ v#",
		"vxvol -g data set exclusive=on v# v+",
		"vxvol -g data set exclusive=off block=on v#",
		"vxvol -g data set comment=+ v#-01",
		"vxedit -g data set mode=064+ v# v+",
		"vxvol -g data set checksums=on v#",
		"vxvol -g data verify v#",
		"vxassist -g data move v# !dev+",
		"vxvol -g data start v#",
		"vxvol -g data -o slow=5 start v# v+",
		"vxvol -g data stop v#",
		"vxvol -g data -f stop v# v+",
		"vxassist -g data settag v# v+ a=+",
		"vxassist -g data removetag v# v+",
		"vxassist -g data replacetag v# a v+",
		"vxvol -g data resync v#",
		"vxsnap -g data make source=v#/newvol=s+/cachesize=1m",
		"vxsnap -g data make source=v#/newvol=s+/cache=c0",
		"vxsnap -g data make source=v#/snapvol=v+",
		"vxsnap -g data make source=v#/newvol=v+/plex=v#-02",
		"vxsnap -g data restore v# source=v+",
		"vxsnap -g data restore v# source=s+",
		"vxvol -g data stop s#",
		"vxvol -g data start s#",
		"vxvol -g data verify s#",
		"vxedit -g data -rf rm s#",
		"vxsnap -g data syncpause v#",
		"vxsnap -g data syncresume v#",
		"vxcache -g data make c0 cachevolname=v#",
		"vxcache -g data set autogrow=on c0",
		"vxcache -g data stop c0",
		"vxcache -g data start c0",
		"vxedit -g data -rf rm v#",
	};
	char first = (char)('0' + pick(seed, VOLUMES)), second = (char)('0' + pick(seed, VOLUMES));

	snprintf(out_line, size, "%s", commands[pick(seed, VX_COUNT_OF(commands))]);
	for (char *at = out_line; *at != '\0'; at++) {
		if (*at == '#') {
			*at = first;
		} else if (*at == '+') {
			*at = second;
		}
	}
}

static struct sample *group_create(void)
{
	struct sample *s = sample_create(6);

	sample_do(s, "vxdg -s init data dev0 dev1 dev2 dev3 dev4 dev5");
	return s;
}

static void group_free(struct sample *s)
{
	owner_index_free(&s->env.owners);
	sample_free(s);
}

static void compare_plans(const struct plan *a, const struct plan *b)
{
	ck_assert(a->kind == b->kind && proto_equal(a->delta, b->delta));
	ck_assert_uint_eq(a->quiesce_count, b->quiesce_count);
	ck_assert_mem_eq(a->quiesce, b->quiesce, a->quiesce_count * sizeof(a->quiesce[0]));
	ck_assert_uint_eq(a->need_disk_count, b->need_disk_count);
	for (size_t i = 0; i < a->need_disk_count; i++) {
		ck_assert_str_eq(a->need_disk[i], b->need_disk[i]);
	}
	ck_assert_uint_eq(a->format_log_count, b->format_log_count);
	for (size_t i = 0; i < a->format_log_count; i++) {
		ck_assert(a->format_log[i].vol_rid == b->format_log[i].vol_rid &&
			  a->format_log[i].fold == b->format_log[i].fold);
	}
	ck_assert(a->format_dirty == b->format_dirty);
}

/* Returns the plan, or NULL if both planners refuse the command. */
static struct plan *plan_both_ways(const struct sample *s, const char *line)
{
	struct sample_words words;
	Vx__Reply *reply = PROTO_NEW(vx__reply, Vx__Reply);
	Vx__Reply *whole_reply = PROTO_NEW(vx__reply, Vx__Reply);
	struct plan *plan = NULL, *whole = NULL;

	sample_split(&words, line);
	words.request.txid = (ProtobufCBinaryData){ ID_BYTES, (uint8_t *)"0123456789abcdef" };
	ck_assert_int_eq(plan_make(s->config, &words.request, &s->env, &plan, reply),
			 plan_make_whole(s->config, &words.request, &s->env, &whole, whole_reply));
	ck_assert_msg(proto_equal(reply, whole_reply), "%s", line);
	if (plan != NULL) {
		compare_plans(plan, whole);
	}
	plan_free(whole);
	proto_free(reply);
	proto_free(whole_reply);
	return plan;
}

/* Applies the delta both ways. Returns the revision, or NULL if both ways refuse the delta. */
static Vx__Config *revise_both_ways(const struct sample *s, const Vx__Delta *delta)
{
	const Vx__Config *base = s->config;
	Vx__Config *revision = revision_create(base), *copy = proto_clone(base);
	char reason[VX_REASON_MAX] = "", whole_reason[VX_REASON_MAX] = "";
	uint64_t hash = config_hash(base);
	int error = revision_replay(revision, base, delta, reason);
	int whole_error = config_replay(copy, delta, whole_reason);
	struct touched touched = { 0 }, whole_touched = { 0 };

	error = error == 0 ? revision_check(revision, base, &s->env.owners, reason) : error;
	whole_error = whole_error == 0 ? config_check(copy, whole_reason) : whole_error;
	ck_assert_str_eq(reason, whole_reason);
	ck_assert_int_eq(error, whole_error);
	ck_assert(proto_equal(revision, copy));
	touched_add(&touched, base, revision);
	touched_add(&whole_touched, base, copy);
	ck_assert(touched.all == whole_touched.all && touched.count == whole_touched.count);
	ck_assert_mem_eq(touched.vol_rid, whole_touched.vol_rid, sizeof(touched.vol_rid));
	proto_free(copy);
	if (error != 0) {
		revision_free(revision, base);
		revision = NULL;
	}
	ck_assert_uint_eq(config_hash(base), hash);
	return revision;
}

static void commit(struct sample *s, Vx__Config *revision)
{
	owner_index_update(&s->env.owners, s->config, revision);
	revision_free(s->config, revision);
	s->config = revision;
	for (size_t i = 0; s->env.owners.vol_rid != NULL && i < revision->n_plex; i++) {
		ck_assert_uint_eq(s->env.owners.vol_rid[i], revision->plex[i]->vol_rid);
	}
	for (size_t i = 0; s->env.owners.plex_rid != NULL && i < revision->n_sd; i++) {
		ck_assert_uint_eq(s->env.owners.plex_rid[i], revision->sd[i]->plex_rid);
	}
}

/* Returns true if the command changed the group. */
static bool run_random_command(struct sample *s, unsigned int *seed)
{
	char line[128];

	random_command(seed, line, sizeof(line));

	struct plan *plan = plan_both_ways(s, line);

	if (plan == NULL) {
		return false;
	}

	Vx__Config *revision = revise_both_ways(s, plan->delta);

	ck_assert_msg(revision != NULL, "%s", line);
	commit(s, revision);
	plan_free(plan);
	return true;
}

/* Ends the comparison of a volume, or else its copies. Returns true if there was any. */
static bool end_both_ways(struct sample *s, const Vx__Vol *vol)
{
	const Vx__Scrub scrub = VX__SCRUB__INIT;
	struct plan *plan = NULL, *whole = NULL;
	uint64_t number[VX_PLEXES_MAX];
	size_t count = 0;

	for_each_plex_of (plex, s->config, vol) {
		if (plex_is_attaching(plex)) {
			number[count++] = plex->attach;
		}
	}
	if (vol->verify != 0) {
		ck_assert_int_eq(
			plan_verify_end(s->config, &s->env, vol->rid, vol->verify, &scrub, &plan),
			plan_verified(s->config, vol->rid, vol->verify, &scrub, &whole));
	} else {
		ck_assert_int_eq(
			plan_resync_end(s->config, &s->env, vol->rid, number, count, &plan),
			plan_synced(s->config, vol->rid, number, count, &whole));
	}
	if (plan == NULL) {
		return false;
	}
	compare_plans(plan, whole);
	commit(s, revise_both_ways(s, plan->delta));
	plan_free(whole);
	plan_free(plan);
	return true;
}

/* Reports on a store as vxiod does. Returns true if that changed the group. */
static bool report_both_ways(struct sample *s, const Vx__Vol *user, unsigned int *seed)
{
	static const Vx__InstantNeed needs[] = { VX__INSTANT_NEED__INSTANT_FORMATTED,
						 VX__INSTANT_NEED__INSTANT_FILLED,
						 VX__INSTANT_NEED__INSTANT_FAILED };
	const Vx__Vol *store =
		user->link != NULL ? config_vol_rid(s->config, user->link->store_rid) : NULL;
	Vx__IodInstant event = VX__IOD_INSTANT__INIT;
	struct plan *plan = NULL, *whole = NULL;

	if (store == NULL || store->store == NULL) {
		return false;
	}
	event.vol_rid = store->rid;
	event.need = needs[pick(seed, VX_COUNT_OF(needs))];
	event.need = event.need == needs[1] && volume_is_cached(user) ? needs[2] : event.need;
	event.first = event.need == needs[0] ? store->store->id : user->link->id;
	event.last = event.need == needs[2] ? user->link->id : 0;
	event.source_rid = user->link->source_rid;

	const int error = plan_instant_event(s->config, &s->env, &event, &plan);

	/* A group with a site is never cut down to an excerpt. */
	Vx__Tag site = VX__TAG__INIT, *sites = &site;

	site.name = (char *)"east";
	site.value = (char *)"ACTIVE";
	s->config->dg->site = &sites;
	s->config->dg->n_site = 1;
	ck_assert_int_eq(plan_instant_event(s->config, &s->env, &event, &whole), error);
	s->config->dg->site = NULL;
	s->config->dg->n_site = 0;
	if (plan == NULL) {
		return false;
	}
	compare_plans(plan, whole);
	commit(s, revise_both_ways(s, plan->delta));
	plan_free(whole);
	plan_free(plan);
	return true;
}

TEST_CASE("all", .timeout_s = 120);

START_LOOP_TEST(commands_have_the_same_results, 0, SEEDS)
{
	struct sample *s = group_create();
	unsigned int seed = (unsigned int)_i, changes = 0;

	for (int i = 0; i < 1000; i++) {
		changes += run_random_command(s, &seed);
	}
	ck_assert_uint_gt(changes, 200);
	group_free(s);
}
END_TEST

START_LOOP_TEST(ends_of_copies_have_the_same_results, 0, SEEDS)
{
	struct sample *s = group_create();
	unsigned int seed = (unsigned int)_i, ends = 0;

	for (int i = 0; i < 2000; i++) {
		run_random_command(s, &seed);
		if (s->config->n_vol > 0) {
			ends += end_both_ways(s, s->config->vol[pick(&seed, s->config->n_vol)]);
		}
	}
	ck_assert_uint_gt(ends, 30);
	group_free(s);
}
END_TEST

/* v0 and v1 share a cache, v3 is a full-sized snapshot of v2, and v4 has no relatives. */
static struct sample *group_create_with_snapshots(void)
{
	struct sample *s = group_create();
	char line[128];

	for (int i = 0; i < 6; i++) {
		snprintf(line, sizeof(line), "vxassist -g data make v%d 2m%s", i,
			 i % 2 == 0 ? " layout=mirror logtype=drl" : "");
		sample_do(s, line);
	}
	sample_do(s, "vxcache -g data make c0 cachevolname=v5");
	sample_do(s, "vxcache -g data start c0");
	sample_do(s, "vxsnap -g data make source=v0/newvol=s0/cache=c0");
	sample_do(s, "vxsnap -g data make source=v1/newvol=s1/cache=c0");
	sample_do(s, "vxsnap -g data make source=v2/newvol=s2/cachesize=1m");
	sample_do(s, "vxsnap -g data make source=v2/snapvol=v3");
	return s;
}

/* Invalid snapshots soon block most commands, so each group lives only briefly. */
START_LOOP_TEST(reports_on_stores_have_the_same_results, 0, SEEDS)
{
	unsigned int seed = (unsigned int)_i, changes = 0;

	for (int round = 0; round < 10; round++) {
		struct sample *s = group_create_with_snapshots();

		for (int i = 0; i < 200; i++) {
			run_random_command(s, &seed);
			if (s->config->n_vol > 0) {
				const Vx__Vol *vol = s->config->vol[pick(&seed, s->config->n_vol)];

				changes +=
					!end_both_ways(s, vol) && report_both_ways(s, vol, &seed);
			}
		}
		group_free(s);
	}
	ck_assert_uint_gt(changes, 20);
}
END_TEST

/* Overwrites one field, whichever the schema has, with another record's value or a small number. */
static void damage_field(struct record_head *record, const struct record_head *other,
			 unsigned int *seed)
{
	const ProtobufCMessageDescriptor *type = record->base.descriptor;
	const ProtobufCFieldDescriptor *field = &type->fields[pick(seed, type->n_fields)];
	void *to = (char *)record + field->offset;
	const void *from = (const char *)other + field->offset;
	bool copies = pick(seed, 2) == 0;

	if (field->label == PROTOBUF_C_LABEL_REPEATED || field->type == PROTOBUF_C_TYPE_MESSAGE) {
		return;
	}
	if (field->type == PROTOBUF_C_TYPE_STRING) {
		proto_string_set(to, copies ? *(char *const *)from : other->name);
	} else if (field->type == PROTOBUF_C_TYPE_UINT64) {
		*(uint64_t *)to = copies ? *(const uint64_t *)from : pick(seed, 2) * other->rid;
	} else if (field->type == PROTOBUF_C_TYPE_BOOL) {
		*(protobuf_c_boolean *)to = !*(protobuf_c_boolean *)to;
	} else {
		*(uint32_t *)to = copies ? *(const uint32_t *)from : pick(seed, 8);
	}
}

/* Returns a delta that no planner would make. */
static Vx__Delta *random_delta(const Vx__Config *config, unsigned int *seed)
{
	static const enum record_kind kinds[] = { RECORD_DM,   RECORD_VOL,  RECORD_VOL,
						  RECORD_PLEX, RECORD_PLEX, RECORD_SD };
	Vx__Config *damaged = proto_clone(config);

	for (uint32_t left = 1 + pick(seed, 2); left > 0; left--) {
		struct record_list list =
			record_list(damaged, kinds[pick(seed, VX_COUNT_OF(kinds))]);

		if (*list.count > 0) {
			struct record_head *record = (*list.item)[pick(seed, *list.count)];

			damage_field(record, (*list.item)[pick(seed, *list.count)], seed);
		}
	}

	Vx__Delta *delta = config_diff(config, damaged);

	if (pick(seed, 16) == 0) {
		PROTO_ADD(delta->del_rid, delta->n_del_rid, pick(seed, config->next_rid));
	}
	proto_free(damaged);
	return delta;
}

START_LOOP_TEST(damaged_changes_have_the_same_verdicts, 0, SEEDS)
{
	struct sample *s = group_create();
	unsigned int seed = (unsigned int)_i, accepted = 0, refused = 0;

	for (int i = 0; i < 4000; i++) {
		if (i % 16 == 0 || i < 40) {
			run_random_command(s, &seed);
		}

		Vx__Delta *delta = random_delta(s->config, &seed);
		Vx__Config *revision = revise_both_ways(s, delta);

		accepted += revision != NULL;
		refused += revision == NULL;
		revision_free(revision, s->config);
		proto_free(delta);
	}
	ck_assert_uint_gt(accepted, 500);
	ck_assert_uint_gt(refused, 500);
	group_free(s);
}
END_TEST

/* The damage of a volume that the change does not name shows which volumes were examined. */
START_TEST(a_small_change_examines_only_its_volume)
{
	struct sample *s = group_create();
	char reason[VX_REASON_MAX];

	sample_do(s, "vxassist -g data make v0 2m");
	sample_do(s, "vxassist -g data make v1 2m");
	sample_vol(s, "v1")->len = 0;
	ck_assert_int_eq(sample_plan(s, "vxvol -g data set comment=x v0"), 0);

	Vx__Config *revision = revision_create(s->config);

	ck_assert_int_eq(revision_replay(revision, s->config, s->plan->delta, reason), 0);
	ck_assert(!revision_shares_volume(revision, s->config, 0));
	ck_assert(revision_shares_volume(revision, s->config, 1));
	ck_assert_int_eq(revision_check(revision, s->config, &s->env.owners, reason), 0);
	ck_assert_int_eq(config_check(revision, reason), -VX_E_INVAL);
	commit(s, revision);
	group_free(s);
}
END_TEST

START_TEST(a_plan_detaches_stale_plexes_of_other_volumes)
{
	struct sample *s = group_create();

	sample_do(s, "vxassist -g data make v0 2m");
	sample_do(s, "vxassist -g data make v1 2m layout=mirror nmirror=2 init=active");
	sample_do(s, "vxvol -g data stop v1");
	s->env.setback = (struct setback){ .plex_rid = &sample_plex(s, "v1-02")->rid, .count = 1 };

	struct plan *plan = plan_both_ways(s, "vxvol -g data set comment=x v0");

	ck_assert_uint_gt(plan->delta->n_put, 1);
	plan_free(plan);
	group_free(s);
}
END_TEST
