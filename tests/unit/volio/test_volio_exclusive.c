// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * One node at a time has an exclusive volume open (V46): some vxiods over one ordered stream, each of which hears it as
 * late as it likes. Views close in the middle of everything; then the two sides of a split hear different ends.
 */
#include "tests/unit/lib/suite.h"
#include "volio/volume/exclusive.h"

#include <stdlib.h>
#include <string.h>

#define NODES 4
#define MESSAGES 4096
#define SEEDS 20000 /* each of Check's assertions is a call of the kernel: only what fails is told */
#define STEPS 120

struct message {
	int from, to; /* to: who asked; -1: it is a question */
	uint64_t serial;
	bool taken;
};

struct node {
	struct exclusive core;
	bool open, wants;
	int refused;
	int heard; /* so many messages of the view */
};

static struct node node[NODES];
static struct message stream[MESSAGES];
static int messages;
static uint64_t serials;
static int seed;
static bool view; /* it is open */

static void setup(void)
{
	memset(node, 0, sizeof(node));
	messages = 0;
	view = true;
}

static void say(struct message message)
{
	if (messages == MESSAGES) {
		ck_abort_msg("seed %d: too much is said", seed);
	}
	if (view) {
		stream[messages++] = message;
	}
}

static void ask(int who)
{
	if (view && node[who].core.state == EXCLUSIVE_WANTED) {
		exclusive_ask(&node[who].core, ++serials, NODES);
		say((struct message){ who, -1, serials, false });
	}
}

static void want(int who)
{
	if (!node[who].open) {
		node[who].wants = true;
		exclusive_want(&node[who].core);
		ask(who);
	}
}

static void drop(int who)
{
	node[who].wants = false;
	exclusive_drop(&node[who].core);
}

static int holders(void)
{
	int count = 0;

	for (int i = 0; i < NODES; i++) {
		count += node[i].open;
	}
	return count;
}

static void take(int who, enum exclusive_result result)
{
	if (result == EXCLUSIVE_OPENED) {
		node[who].open = true;
		if (!node[who].wants || holders() != 1) {
			ck_abort_msg("seed %d: node %d opens it, the %d. one", seed, who, holders());
		}
		node[who].wants = false;
	} else if (result == EXCLUSIVE_REFUSED) {
		node[who].wants = false;
		node[who].refused++;
	}
}

static void hear(int who, const struct message *message)
{
	struct node *self = &node[who];

	if (message->to == who) {
		take(who, exclusive_answer(&self->core, message->serial, message->taken));
	} else if (message->to < 0 && message->from == who) {
		take(who, exclusive_hear(&self->core, message->serial));
	} else if (message->to < 0) {
		say((struct message){ who, message->from, message->serial,
				      exclusive_is_taken(&self->core, self->open) });
	}
}

static void hear_next(int who)
{
	if (node[who].heard < messages) {
		hear(who, &stream[node[who].heard++]);
	}
}

static bool all_heard(void)
{
	for (int i = 0; i < NODES; i++) {
		if (node[i].heard < messages) {
			return false;
		}
	}
	return true;
}

static void hear_all(void)
{
	while (!all_heard()) {
		for (int i = 0; i < NODES; i++) {
			hear_next(i);
		}
	}
}

static void new_view(void)
{
	view = true;
	messages = 0;
	for (int i = 0; i < NODES; i++) {
		node[i].heard = 0;
		exclusive_cut(&node[i].core);
	}
	for (int i = 0; i < NODES; i++) {
		ask(i);
	}
}

TEST_CASE("all", .setup = setup);

START_TEST(the_first_in_the_stream_has_it)
{
	want(2);
	want(1);
	ck_assert_int_eq(holders(), 0);
	hear_all();
	ck_assert(node[2].open);
	ck_assert_int_eq(node[1].refused, 1);
	node[2].open = false;
	want(1);
	hear_all();
	ck_assert(node[1].open);
}
END_TEST

/* What it hears first is its own question: nobody else may have heard that. */
START_TEST(all_have_to_answer)
{
	want(0);
	hear_next(0);
	hear_next(1);
	hear_next(2);
	while (node[0].heard < messages) {
		hear_next(0);
	}
	ck_assert(!node[0].open);
	hear_next(3);
	while (node[0].heard < messages) {
		hear_next(0);
	}
	ck_assert(node[0].open);
}
END_TEST

START_TEST(another_view_changes_nothing)
{
	want(0);
	hear_all();
	want(1);
	hear_next(1);
	new_view();
	ck_assert(node[0].open);
	hear_all();
	ck_assert_int_eq(node[1].refused, 1);
	want(2); /* ... and the holder is lost: only the next view, after its fencing, answers */
	hear_next(1);
	view = false;
	node[0] = (struct node){ 0 };
	ck_assert_int_eq(holders(), 0);
	new_view();
	hear_all();
	ck_assert(node[2].open);
}
END_TEST

/* Answers to a question that nobody waits for any more are not those to the next one. */
START_TEST(nobody_waits_for_a_killed_one)
{
	want(0);
	hear_next(0);
	drop(0);
	want(1);
	hear_all();
	ck_assert(node[1].open && !node[0].open);
	node[1].open = false;
	want(0);
	hear_next(0);
	drop(0);
	want(0);
	hear_all();
	ck_assert(node[0].open);
}
END_TEST

/*
 * Node 0 is apart from the others. Each side hears all of the stream up to a hole of its own, from there on only what it said
 * itself. Then node 0 is back, as it was, or was fenced.
 */
static void split(void)
{
	int hole[2] = { 0 };

	view = false;
	for (int i = 0; i < NODES; i++) {
		hole[i > 0] = node[i].heard > hole[i > 0] ? node[i].heard : hole[i > 0];
	}
	for (int side = 0; side < 2; side++) {
		hole[side] += rand() % (messages - hole[side] + 1);
	}
	for (int i = 0; i < NODES; i++) {
		for (int k = node[i].heard; k < messages; k++) {
			if (k < hole[i > 0] || (stream[k].from > 0) == (i > 0)) {
				hear(i, &stream[k]);
			}
		}
	}
	if (rand() % 2 == 0) {
		node[0] = (struct node){ 0 };
	}
	new_view();
}

static void run(void)
{
	srand((unsigned int)seed);
	setup();
	for (int step = 0; step < STEPS; step++) {
		int who = rand() % NODES, what = rand() % 40;

		if (what == 0) {
			split();
		} else if (what < 5) {
			want(who);
		} else if (what == 5) {
			drop(who);
		} else if (what < 8) {
			node[who].open = false;
		} else {
			hear_next(who);
		}
	}
	hear_all();
	for (int i = 0; i < NODES; i++) {
		if (node[i].wants) {
			ck_abort_msg("seed %d: node %d has no answer", seed, i);
		}
		node[i].open = false;
	}
	want(seed % NODES);
	hear_all();
	if (!node[seed % NODES].open) {
		ck_abort_msg("seed %d: nobody has it, nobody gets it", seed);
	}
}

START_TEST(never_two)
{
	for (seed = 0; seed < SEEDS; seed++) {
		run();
	}
}
END_TEST
