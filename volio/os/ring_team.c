// SPDX-License-Identifier: GPL-2.0-or-later
/* Rings that help each other. */
#include "volio/os/ring_team.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>

#include "base/limits.h"
#include "volio/os/mailbox.h"

#define TEAM_LOANS 256 /* of one ring at a time */
#define TEAM_SHARE_BYTES 262144 /* is worth it that another thread is woken */

struct loan {
	struct ring_op op; /* in the ring of the helper */
	struct mail mail;
	struct loan *next; /* free */
	struct ring_op *own;
	struct ring_mate *home, *helper;
	int result;
	struct ring_entry entry;
};

struct ring_mate {
	struct ring_team *team;
	struct ring *ring;
	struct mail_bundle out[VX_LANES_MAX]; /* to each mate */
	struct ring_mate *turn; /* whose share is being filled, */
	size_t share;		/* ... with so many bytes until now */
	struct loan *free, loan[TEAM_LOANS];
	/* Of all threads. */
	struct mailbox in;
	atomic_bool is_busy; /* it had transfers of its own in its last round */
};

struct ring_team {
	unsigned int count, joined;
	struct ring_mate mate[];
};

static struct loan *loan_of(struct mail *mail)
{
	return (struct loan *)((char *)mail - offsetof(struct loan, mail));
}

static void loan_post(struct loan *loan, struct ring_mate *from, const struct ring_mate *to,
		      void (*fn)(struct mail *mail))
{
	loan->mail.fn = fn;
	mail_bundle_add(&from->out[to - to->team->mate], &loan->mail);
}

static void loan_on_back(struct mail *mail)
{
	struct loan *loan = loan_of(mail);

	loan->next = loan->home->free;
	loan->home->free = loan;
	loan->own->done(loan->own, loan->result);
}

static void loan_on_done(struct ring_op *op, int result)
{
	struct loan *loan = (struct loan *)op;

	loan->result = result;
	loan_post(loan, loan->helper, loan->home, loan_on_back);
}

static void loan_on_arrived(struct mail *mail)
{
	struct loan *loan = loan_of(mail);

	ring_take(loan->helper->ring, &loan->op, &loan->entry);
}

/* The next share is of the next one that has time, or its own again. */
static void mate_next_turn(struct ring_mate *mate)
{
	struct ring_team *team = mate->team;

	mate->share = 0;
	do {
		mate->turn = &team->mate[(mate->turn - team->mate + 1) % team->count];
	} while (mate->turn != mate && atomic_load_explicit(&mate->turn->is_busy, memory_order_relaxed));
}

struct ring_entry *ring_mate_lend(struct ring_mate *mate, struct ring_op *op, size_t bytes)
{
	struct loan *loan = mate->free;

	if (mate->share >= TEAM_SHARE_BYTES) {
		mate_next_turn(mate);
	}
	mate->share += bytes;
	if (mate->turn == mate || loan == NULL) {
		return NULL;
	}
	mate->free = loan->next;
	loan->own = op;
	loan->helper = mate->turn;
	loan->entry = (struct ring_entry){ 0 };
	loan_post(loan, mate, loan->helper, loan_on_arrived);
	return &loan->entry;
}

void ring_mate_send(struct ring_mate *mate)
{
	for (unsigned int i = 0; i < mate->team->count; i++) {
		mailbox_post_bundle(&mate->team->mate[i].in, &mate->out[i]);
	}
	atomic_store_explicit(&mate->is_busy, mate->share > 0, memory_order_relaxed);
	mate->turn = mate;
	mate->share = 0;
}

static int mate_init(struct ring_mate *mate, struct ring_team *team)
{
	mate->team = team;
	mate->turn = mate;
	for (unsigned int i = 0; i < TEAM_LOANS; i++) {
		mate->loan[i] = (struct loan){ .op.done = loan_on_done, .next = mate->free, .home = mate };
		mate->free = &mate->loan[i];
	}
	return mailbox_open(&mate->in);
}

int ring_team_create(unsigned int count, struct ring_team **out_team)
{
	struct ring_team *team = calloc(1, sizeof(*team) + count * sizeof(team->mate[0]));
	int rc = team != NULL ? 0 : -ENOMEM;

	assert(count <= VX_LANES_MAX);
	while (rc == 0 && team->count < count) {
		rc = mate_init(&team->mate[team->count++], team);
	}
	if (rc != 0) {
		ring_team_free(team);
		return rc;
	}
	*out_team = team;
	return 0;
}

void ring_team_free(struct ring_team *team)
{
	for (unsigned int i = 0; team != NULL && i < team->count; i++) {
		mailbox_close(&team->mate[i].in);
	}
	free(team);
}

void ring_team_join(struct ring_team *team, struct ring *ring)
{
	struct ring_mate *mate = &team->mate[team->joined++];

	assert(team->joined <= team->count);
	if (team->count > 1) {
		mate->ring = ring;
		mailbox_listen(&mate->in, ring);
		ring_set_mate(ring, mate);
	}
}
