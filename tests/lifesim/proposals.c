// SPDX-License-Identifier: GPL-2.0-or-later
/* Follows the transactions of the utilities that were cut off, and checks WITHDRAWN (T36). */
#include "tests/lifesim/proposals.h"

#include <string.h>

#include "tests/lifesim/tally.h"
#include "tests/lifesim/wrap.h"
#include "vxconfigd/request/answers.h"
#include "vxconfigd/request/request_queue.h"

#define REMEMBERED_MAX 64
#define NOTICE_US (100 * MS) /* By then a vxconfigd has seen that a connection is closed. */

/* Both are rings. The proposal of a master that has died stays until it is overwritten. */
static struct proposal {
	uint8_t txid[ID_BYTES];
	pid_t pid; /* 0: answered */
	uint64_t proposed_us;
} proposals[REMEMBERED_MAX];
static const struct process *cut_off[REMEMBERED_MAX];
static size_t proposal_count, cut_off_count;

static struct proposal *proposal_find(const uint8_t *txid)
{
	for (size_t i = 0; i < REMEMBERED_MAX; i++) {
		if (proposals[i].pid != 0 && memcmp(proposals[i].txid, txid, ID_BYTES) == 0) {
			return &proposals[i];
		}
	}
	return NULL;
}

static void proposal_add(const Vx__Request *request)
{
	struct proposal *proposal = proposal_find(request->txid.data);

	if (request_is_internal(request)) {
		return;
	}
	if (proposal == NULL) {
		proposal = &proposals[proposal_count++ % REMEMBERED_MAX];
	}
	memcpy(proposal->txid, request->txid.data, ID_BYTES);
	proposal->pid = (pid_t)request->pid;
	proposal->proposed_us = world.now_us;
}

/* The master calls this right before each PROPOSE. */
WRAP(void, request_gather, struct request *first)
{
	__real_request_gather(first);
	proposal_add(first->request);
	for (const struct request *item = TAILQ_FIRST(&first->group->sharing); item != NULL;
	     item = TAILQ_NEXT(item, next)) {
		proposal_add(item->request);
	}
}

static void check_commit(const struct proposal *proposal)
{
	for (size_t i = 0; i < REMEMBERED_MAX && cut_off[i] != NULL; i++) {
		if (cut_off[i]->pid == proposal->pid &&
		    proposal->proposed_us > cut_off[i]->ended_us + NOTICE_US) {
			world_fail("WITHDRAWN a request of %s was proposed after its end, and has "
				   "committed",
				   cut_off[i]->name);
		}
	}
}

WRAP(void, answers_add, struct answer_ring *ring, const uint8_t *txid, const Vx__Reply *reply)
{
	struct proposal *proposal = proposal_find(txid);

	if (proposal != NULL && strcmp(reply->outcome, "committed") == 0) {
		check_commit(proposal);
	}
	if (proposal != NULL) {
		proposal->pid = 0;
	}
	__real_answers_add(ring, txid, reply);
}

void proposals_on_cut_off(const struct process *utility)
{
	evaluates(WITHDRAWN, true);
	cut_off[cut_off_count++ % REMEMBERED_MAX] = utility;
}

bool proposals_are_open(const struct process *utility)
{
	for (size_t i = 0; i < REMEMBERED_MAX; i++) {
		if (proposals[i].pid == utility->pid) {
			return true;
		}
	}
	return false;
}
