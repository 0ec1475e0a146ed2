// SPDX-License-Identifier: GPL-2.0-or-later
/* Moves between disk groups: their steps on the records, and the choice of the next step. */
#include "base/format/map_size.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/group/group_move.h"
#include "vxconfigd/plan/group/plan_group_move.h"

#define DO(name) VX__GROUP_MOVE_ACTION__DO_##name

/* "data" has the mirror v on d1 and d2, its snapshot s on d3, and w and x on d4 and d5. */
static struct sample *data, *other;
static Vx__GroupMoveStep *step; /* of the move that has begun last */
static Vx__Reply *reply;
static char reason[VX_REASON_MAX];

static void synced(struct sample *s, const char *volume, const char *plex)
{
	struct plan *plan = NULL;

	ck_assert_int_eq(plan_synced(s->config, sample_vol(s, volume)->rid,
				     &sample_plex(s, plex)->attach, 1, &plan),
			 0);
	ck_assert_int_eq(config_apply(s->config, plan->delta, reason), 0);
	plan_free(plan);
}

static void data_do(const char *line)
{
	data->env.random[5]++; /* for another GUID */
	sample_do(data, line);
}

static void setup(void)
{
	data = sample_create(8);
	other = sample_create(8);
	other->env.serial++;
	other->env.random[9] = 1;
	data_do("vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3 d5=dev4");
	data_do("vxassist -g data make v 8m layout=mirror logtype=drl init=active d1 d2");
	data_do("vxassist -g data snapstart v d3");
	for (size_t i = 0; i < data->config->n_plex; i++) {
		if (plex_is_attaching(data->config->plex[i])) {
			synced(data, "v", data->config->plex[i]->name);
		}
	}
	data_do("vxassist -g data snapshot v s");
	data_do("vxassist -g data make w 8m d4");
	data_do("vxassist -g data make x 8m layout=mirror,nolog init=active d4 d5");
}

static void teardown(void)
{
	sample_free(data);
	sample_free(other);
	proto_free(step);
	proto_free(reply);
	step = NULL;
	reply = NULL;
}

static void other_init(void)
{
	sample_do(other, "vxdg -s init other e1=dev6 e2=dev7");
	sample_do(other, "vxassist -g other make y 8m layout=mirror logtype=drl init=active");
}

/* Returns the number of the message that refuses the command, or 0. */
static uint32_t begin(const struct sample *source, const struct sample *target, const char *line)
{
	const struct group_move_groups groups = { source->config, target->config, 0 };
	struct sample_words *words = malloc(sizeof(*words));
	struct plan_env env = source->env;

	proto_free(step);
	proto_free(reply);
	step = PROTO_NEW(vx__group_move_step, Vx__GroupMoveStep);
	reply = PROTO_NEW(vx__reply, Vx__Reply);
	env.serial += 7;
	sample_split(words, line);

	int error = plan_group_move_begin(&groups, &words->request, &env, step, reply);

	free(words);
	return error != 0 ? reply->message[0]->number : 0;
}

/* Takes the step in its group. As in vxconfigd, the source's record of the move counts first. */
static void take(struct sample *source, struct sample *target, Vx__GroupMoveAction action)
{
	const struct group_move_groups groups = { source->config, target->config, 0 };
	const Vx__GroupMove *recorded = group_move_of(source->config, step->move)
						?: group_move_of(target->config, step->move);
	struct plan *plan = NULL;

	if (recorded != NULL) {
		proto_free(step->move);
		step->move = proto_clone(recorded);
	}
	step->action = action;
	ck_assert_int_eq(plan_group_move_step(&groups, step, &plan, reply), 0);

	struct sample *own =
		group_move_step_group(step) == step->move->source_dgid ? source : target;

	if (plan->delta != NULL) {
		ck_assert_msg(config_apply(own->config, plan->delta, reason) == 0, "%s", reason);
	} else {
		proto_free(own->config);
		own->config = plan->config != NULL ? proto_clone(plan->config) : NULL;
	}
	plan_free(plan);
}

/* The labels follow from the configurations, and of_target disks have got theirs in between. */
static struct group_move_facts facts_of(const struct sample *source, const struct sample *target,
					size_t of_target)
{
	return (struct group_move_facts){ .move = step->move,
					  .source = { source->config != NULL, source->config },
					  .target = { target->config != NULL, target->config },
					  .of_source = step->move->n_disk - of_target,
					  .of_target = of_target,
					  .fits = true };
}

/* Returns the next step, or -1 if the move waits. */
static int next(struct group_move_facts facts)
{
	Vx__GroupMoveAction action = DO(STOP);

	return group_move_next(&facts, &action, reason) ? (int)action : -1;
}

/* T25: takes the steps that group_move_next() chooses, and checks that the records are somewhere.
 */
static void run(struct sample *source, struct sample *target, const char *line)
{
	size_t of_target = 0;

	ck_assert_msg(begin(source, target, line) == 0, "%s", reply->message[0]->text);
	take(source, target, DO(STOP));
	while (group_move_of(source->config, step->move) ||
	       group_move_of(target->config, step->move)) {
		int action = next(facts_of(source, target, of_target));
		const char *disk = step->move->disk[0];

		ck_assert_msg(action >= 0, "%s", reason);
		ck_assert(group_move_holds_disk(source->config, disk) ||
			  group_move_holds_disk(target->config, disk) ||
			  (source->config != NULL && config_dm_disk(source->config, disk)) ||
			  config_dm_disk(target->config, disk));
		take(source, target, (Vx__GroupMoveAction)action);
		of_target =
			group_move_step_takes_from(step) != NULL ? step->move->n_disk : of_target;
	}
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(only_whole_disks_and_volumes_move)
{
	ck_assert_uint_eq(begin(data, other, "vxdg split data other d1"), MSG_GROUP_MOVE_ENTANGLED);
	ck_assert(strstr(reply->message[0]->text, "disk d2") != NULL);
	ck_assert_uint_eq(begin(data, other, "vxdg split data other w"), MSG_GROUP_MOVE_ENTANGLED);
	ck_assert(strstr(reply->message[0]->text, "volume x") != NULL);
	ck_assert_uint_eq(begin(data, other, "vxdg split data other d4 d5"), 0);
	ck_assert_uint_eq(begin(data, other, "vxdg split data other w x"), 0);
	run(data, other, "vxdg -o expand split data other w");
	ck_assert_uint_eq(other->config->n_dm, 2);
	ck_assert_uint_eq(data->config->n_dm, 3);
	ck_assert(config_vol(data->config, "x") == NULL);
	ck_assert_int_eq(sample_vol(other, "x")->state, VX__VOL_STATE__VOL_ACTIVE);
	ck_assert_int_eq(sample_vol(other, "x")->kstate, VX__KSTATE__KS_ENABLED);
}
END_TEST

START_TEST(what_cannot_end_is_refused_before_it_begins)
{
	ck_assert_uint_eq(begin(data, other, "vxdg split data other v s w x"), MSG_GROUP_MOVE_LAST);
	ck_assert_uint_eq(begin(data, other, "vxdg split data other v-01"), MSG_GROUP_MOVE_OBJECT);
	ck_assert_uint_eq(begin(data, other, "vxdg split data a/b s"), MSG_NAME_INVALID);
	ck_assert_uint_eq(begin(data, other, "vxdg move data other s"), MSG_GROUP_UNKNOWN);
	ck_assert_uint_eq(begin(data, data, "vxdg join data data"), MSG_GROUP_MOVE_SAME);
	other_init();
	ck_assert_uint_eq(begin(data, other, "vxdg split data other s"), MSG_GROUP_EXISTS);
	other->config->dm[0]->priv_len = 128;
	ck_assert_uint_eq(begin(data, other, "vxdg join data other"), MSG_GROUP_MOVE_MISMATCH);
	other->config->dm[0]->priv_len = 32768;
	sample_do(other, "vxassist -g other make w 1m");
	ck_assert_uint_eq(begin(data, other, "vxdg join data other"), MSG_GROUP_MOVE_NAME);
	data_do("vxassist -g data mirror w d5");
	ck_assert_uint_eq(begin(data, other, "vxdg move data other w x"), MSG_GROUP_MOVE_VOLUME);
}
END_TEST

/* T26 */
START_TEST(only_generated_names_are_replaced)
{
	other_init();
	sample_do(other, "vxedit -g other rename y-01 w-01");
	sample_do(other, "vxedit -g other rename e1-01 d4-01");
	ck_assert_uint_eq(begin(data, other, "vxdg join data other"), 0);
	ck_assert_uint_eq(reply->n_line, 2);
	ck_assert_ptr_nonnull(strstr(reply->line[0], "the one of w is renamed to w-02"));
	ck_assert_ptr_nonnull(strstr(reply->line[1], "the one of d4 is renamed to d4-03"));
	data_do("vxedit -g data rename w-01 chosen");
	sample_do(other, "vxedit -g other rename w-01 chosen");
	ck_assert_uint_eq(begin(data, other, "vxdg join data other"), MSG_GROUP_MOVE_NAME);
}
END_TEST

START_TEST(a_stopped_volume_stays_stopped)
{
	data_do("vxvol -g data stop w");
	run(data, other, "vxdg split data other w x");
	ck_assert_int_eq(sample_vol(other, "w")->kstate, VX__KSTATE__KS_DISABLED);
	sample_do(other, "vxrecover -g other -m recover w");
	ck_assert_int_eq(sample_vol(other, "w")->kstate, VX__KSTATE__KS_ENABLED);
}
END_TEST

/* D51, D52 */
START_TEST(logs_and_trusted_maps_survive_two_moves)
{
	const Vx__Vol old = *sample_vol(data, "v");

	other_init();
	other->config->dg->maps_first = other->config->next_rid += 1000; /* as by a forced import */
	run(data, other, "vxdg move data other v");
	ck_assert(volume_has_maps(other->config, sample_vol(other, "v")));
	ck_assert(!volume_has_maps(other->config, sample_vol(other, "y")));
	run(other, data, "vxdg join other data");

	const Vx__Vol *vol = sample_vol(data, "v");

	ck_assert(other->config == NULL);
	ck_assert_uint_ne(vol->rid, old.rid);
	ck_assert_uint_eq(vol->log_identity->rid, old.rid);
	ck_assert_str_eq(vol->log_identity->dgid, data->config->dg->dgid);
	ck_assert_uint_eq(vol->maps, old.maps);
	ck_assert(snapshot_is_tracked(data->config, sample_vol(data, "s")));
}
END_TEST

START_TEST(distrusted_maps_end)
{
	data->config->dg->maps_first = data->config->next_rid;
	run(data, other, "vxdg split data other v");
	ck_assert(!volume_has_maps(other->config, sample_vol(other, "v")));
}
END_TEST

/* D52: the target lowers maps_first, which must not bring its invalid links back. */
START_TEST(links_stay_where_they_are_and_as_they_are)
{
	other_init();

	Vx__Request request = request_of_verb(VERB_vxsnap_make);
	char *tuple = "source=y/newvol=z/cachesize=8m";
	Vx__Reply *said = PROTO_NEW(vx__reply, Vx__Reply);
	struct plan *plan = NULL;

	request.operand = &tuple;
	request.n_operand = 1;
	ck_assert_msg(plan_make(other->config, &request, &other->env, &plan, said) == 0, "%s",
		      said->message[0]->text);
	ck_assert_int_eq(config_apply(other->config, plan->delta, reason), 0);
	plan_free(plan);
	proto_free(said);
	ck_assert_uint_eq(begin(other, data, "vxdg join other data"), MSG_GROUP_MOVE_VOLUME);
	ck_assert(link_is_valid(other->config, sample_vol(other, "z")->link));
	other->config->dg->maps_first = other->config->next_rid;
	run(data, other, "vxdg move data other v");
	ck_assert(!link_is_valid(other->config, sample_vol(other, "z")->link));
}
END_TEST

/* D53: what happens while the two are apart, and whether the maps then still cover it. */
static const struct {
	const char *first, *second;
	bool is_tracked;
} meanwhile[] = {
	{ "vxvol -g data stop v", "vxvol -g data start v", true },
	{ "vxassist -g data growto v 9m d1 d2", "vxvol -g data set comment=x v", true },
	{ "vxassist -g data -f shrinkto v 4m", "vxassist -g data growto v 8m init=zero d1 d2",
	  false },
	{ "vxassist -g data remove log v nlog=0", "vxassist -g data addlog v d1", false },
};

START_LOOP_TEST(a_snapshot_finds_its_origin_again, 0, VX_COUNT_OF(meanwhile))
{
	const uint64_t since = sample_vol(data, "s")->origin_since;

	run(data, other, "vxdg split data other s");
	ck_assert_uint_eq(sample_vol(other, "s")->snapshot_of, 0);
	data_do(meanwhile[_i].first);
	data_do(meanwhile[_i].second);
	run(other, data, "vxdg join other data");

	const Vx__Vol *vol = sample_vol(data, "s");

	ck_assert_uint_eq(vol->snapshot_of, sample_vol(data, "v")->rid);
	ck_assert_uint_eq(vol->origin_since, meanwhile[_i].is_tracked ? since : 0);
	ck_assert_uint_eq(vol->common_len, _i == 1 ? vol->len : 0);
}
END_TEST

START_TEST(a_dissociated_snapshot_is_not_tied_again)
{
	run(data, other, "vxdg split data other s");
	sample_do(other, "vxassist -g other snapclear s");
	run(other, data, "vxdg join other data");
	ck_assert_uint_eq(sample_vol(data, "s")->snapshot_of, 0);
}
END_TEST

/* T27 */
START_TEST(only_the_labels_allow_an_undo)
{
	other_init();
	ck_assert_uint_eq(begin(data, other, "vxdg move data other v"), 0);
	take(data, other, DO(STOP));
	take(data, other, DO(PACK));
	take(data, other, DO(STORE));

	struct group_move_facts alone = facts_of(data, other, 0);

	alone.target = (struct group_move_side){ 0 };
	ck_assert_int_eq(next(alone), -1);
	alone.remove = true;
	ck_assert_int_eq(next(alone), -1);
	alone.remove = false;
	alone.clean = alone.force = true;
	alone.of_source = alone.unreadable = 1;
	ck_assert_int_eq(next(alone), -1);
	alone.unreadable = 0;
	alone.of_target = 1;
	ck_assert_int_eq(next(alone), -1);
	alone.of_source = 2;
	alone.of_target = 0;
	ck_assert_int_eq(next(alone), DO(UNDO));

	take(data, other, DO(UNDO));
	ck_assert_int_eq(next(facts_of(data, other, 0)), DO(FINISH));
	take(data, other, DO(FINISH));
	ck_assert_int_eq(next(facts_of(data, other, 0)), DO(DISCARD));
	take(data, other, DO(DISCARD));
	ck_assert(other->config->staged == NULL && other->config->dg->transit == NULL);
	ck_assert_int_eq(sample_vol(data, "v")->kstate, VX__KSTATE__KS_ENABLED);
	ck_assert(snapshot_is_tracked(data->config, sample_vol(data, "s")));
}
END_TEST

START_TEST(the_target_writes_no_first_label_alone)
{
	other_init();
	ck_assert_uint_eq(begin(data, other, "vxdg join data other"), 0);
	take(data, other, DO(STOP));
	take(data, other, DO(STORE));

	struct group_move_facts alone = facts_of(data, other, 0);

	alone.source = (struct group_move_side){ 0 };
	alone.force = alone.clean = true;
	ck_assert_int_eq(next(alone), -1);
	alone.of_source--;
	alone.of_target++;
	ck_assert_int_eq(next(alone), DO(UNPACK));
	alone.locked = "d2";
	ck_assert_int_eq(next(alone), -1);
}
END_TEST

START_TEST(a_split_does_not_make_a_used_group_again)
{
	ck_assert_uint_eq(begin(data, other, "vxdg split data other v"), 0);
	take(data, other, DO(STOP));
	take(data, other, DO(PACK));

	struct group_move_facts facts = facts_of(data, other, 2);

	ck_assert_int_eq(next(facts), DO(CREATE));
	facts.target.is_imported = true;
	ck_assert_int_eq(next(facts), DO(ABANDON));
	facts.target_was_used = facts.force = true;
	ck_assert_int_eq(next(facts), -1);
}
END_TEST

START_TEST(a_disk_that_is_given_up_is_removed)
{
	ck_assert_uint_eq(begin(data, other, "vxdg split data other v"), 0);
	take(data, other, DO(STOP));
	take(data, other, DO(PACK));

	struct group_move_facts facts = facts_of(data, other, 0);

	facts.missing = "d2";
	ck_assert_int_eq(next(facts), -1);
	facts.force = true;
	ck_assert_int_eq(next(facts), DO(CREATE));
	PROTO_ADD(step->missing, step->n_missing, proto_string(data->disk[1].diskid));
	take(data, other, DO(CREATE));
	take(data, other, DO(DROP));
	take(data, other, DO(FINISH));
	ck_assert(config_dm_disk(other->config, data->disk[1].diskid) == NULL);
	ck_assert(config_dm(other->config, "d2")->removed);
	ck_assert_int_eq(sample_plex(other, "v-02")->state, VX__PLEX_STATE__PLEX_IOFAIL);
	ck_assert_int_eq(sample_vol(other, "v")->kstate, VX__KSTATE__KS_ENABLED);
}
END_TEST

static bool is_forbidden(const struct sample *s, const char *line)
{
	struct sample_words *words = malloc(sizeof(*words));

	sample_split(words, line);

	bool forbids =
		group_move_forbids(data->config->dg->transit, s->config->dg->dgid, &words->request);

	free(words);
	return forbids;
}

/* T26 */
START_TEST(a_pending_move_keeps_conflicting_changes_out)
{
	other_init();
	ck_assert_uint_eq(begin(data, other, "vxdg move data other s"), 0);
	take(data, other, DO(STOP));
	ck_assert(is_forbidden(data, "vxvol -g data start s"));
	take(data, other, DO(PACK));
	ck_assert(!is_forbidden(data, "vxvol -g data stop w"));
	ck_assert(is_forbidden(data, "vxdg deport data") &&
		  is_forbidden(other, "vxdg -f destroy other"));
	ck_assert(!is_forbidden(other, "vxdg -f deport other"));
	sample_refuse(data, "vxassist -g data make s 1m", MSG_NAME_EXISTS, "s");
	data_do("vxvol -g data stop w");
	ck_assert(group_move_holds_disk(data->config, data->disk[2].diskid));
}
END_TEST
