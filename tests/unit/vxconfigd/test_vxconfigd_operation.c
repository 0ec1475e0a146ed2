// SPDX-License-Identifier: GPL-2.0-or-later
/* The reply to a change names its long operations, and the records tell how they go on. */
#include "tests/unit/vxconfigd/vxconfigd_sample.h"

#include "tests/unit/lib/suite.h"
#include "vxconfigd/metadata/operation.h"

static const struct {
	const char *line, *volume;
	const char *plex; /* of the first operation; NULL: it has none, or a temporary one */
	size_t count;
	Vx__OperationKind kind;
	enum copy_state state;
} cases[] = {
	{ "vxassist -g data make n 1m layout=mirror", "n", NULL, 1, OPERATION(FIRST_SYNC),
	  COPY_RUNNING },
	{ "vxassist -g data make n 1m", "n", NULL, 1, OPERATION(FIRST_SYNC), COPY_RUNNING },
	{ "vxassist -g data make n 1m init=active", "n", NULL, 1, OPERATION(FIRST_SYNC),
	  COPY_COMPLETE },
	{ "vxassist -g data make n 1m init=zero", "n", NULL, 1, OPERATION(ZEROING), COPY_RUNNING },
	{ "vxassist -g data mirror one nmirror=2", "one", "one-02", 2, OPERATION(ATTACH),
	  COPY_RUNNING },
	{ "vxassist -g data growby two 1m", "two", NULL, 1, OPERATION(GROWTH), COPY_RUNNING },
	{ "vxsnap -g data addmir one", "one", "one-02", 1, OPERATION(ATTACH), COPY_RUNNING },
	{ "vxplex -g data att two two-02", "two", "two-02", 1, OPERATION(ATTACH), COPY_RUNNING },
	{ "vxrecover -g data recover d3", "two", "two-02", 2, OPERATION(ATTACH), COPY_RUNNING },
	{ "vxvol -g data resync one", "one", NULL, 1, OPERATION(RESYNC), COPY_COMPLETE },
	{ "vxevac -g data evac d1", "one", NULL, 1, OPERATION(MOVE), COPY_RUNNING },
};

static struct sample *sample_with_volumes(void)
{
	struct sample *s = sample_create(5);

	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3 d5=dev4");
	sample_do(s, "vxassist -g data make one 1m d1");
	sample_do(s, "vxassist -g data make two 1m layout=mirror init=active d2 d3");
	return s;
}

/* Applies the change, and returns its reply. */
static Vx__Reply *change(struct sample *s, const char *line)
{
	static struct sample_words words;
	Vx__Reply *reply = PROTO_NEW(vx__reply, Vx__Reply);
	struct plan *plan = NULL;

	sample_split(&words, line);
	sample_apply_planned(s, plan_make(s->config, &words.request, &s->env, &plan, reply), &plan);
	return reply;
}

START_LOOP_TEST(the_reply_names_what_belongs_to_the_verb, 0, VX_COUNT_OF(cases))
{
	struct sample *s = sample_with_volumes();
	bool was_running[2] = { false };

	if (cases[_i].kind != OPERATION(GROWTH)) {
		sample_do(s, "vxplex -g data det two-02");
	}

	Vx__Reply *reply = change(s, cases[_i].line);
	const Vx__GroupInfo group = { .config = s->config };

	ck_assert_uint_eq(reply->n_operation, cases[_i].count);
	ck_assert_int_eq(reply->operation[0]->kind, cases[_i].kind);
	ck_assert_uint_eq(reply->operation[0]->vol_rid, sample_vol(s, cases[_i].volume)->rid);
	if (cases[_i].plex != NULL) {
		ck_assert_uint_eq(reply->operation[0]->plex_rid,
				  sample_plex(s, cases[_i].plex)->rid);
	}
	ck_assert_int_eq(operations_judge(reply, 0, was_running, &group).state, cases[_i].state);
	proto_free(reply);
	sample_free(s);
}
END_TEST

START_TEST(an_operation_is_followed_by_its_id)
{
	struct sample *s = sample_with_volumes();
	Vx__Reply *reply = change(s, "vxassist -g data make n 1m layout=mirror");
	Vx__GroupInfo group = VX__GROUP_INFO__INIT;
	bool was_running = false;

	sample_do(s, "vxedit -g data rename n other");
	group.config = s->config;
	ck_assert_int_eq(operations_judge(reply, 0, &was_running, &group).state, COPY_RUNNING);
	sample_do(s, "vxtask -g data abort other");
	group.config = s->config;
	ck_assert_int_eq(operations_judge(reply, 0, &was_running, &group).state,
			 COPY_VOLUME_FAILED);
	proto_free(reply);
	sample_free(s);
}
END_TEST
