// SPDX-License-Identifier: GPL-2.0-or-later
/* The simulator: requests at the master, as vxconfigd/request/request_queue.c (T6, T11, T15). */
#include <string.h>

#include "base/errors.h"
#include "base/mutant.h"
#include "base/timeouts.h"
#include "tests/sim/sim_request.h"

static bool is_master(const struct sim *sim, uint32_t node)
{
	const struct sim_configd *configd = &sim->node[node].configd;

	return configd->member && configd->view.master == node;
}

/* ---- the master's queue ---- */

void request_sim_answer(struct sim *sim, uint32_t node, uint32_t to, uint64_t cookie, uint8_t txn,
			enum sim_outcome outcome)
{
	struct sim_cfg_msg msg = {
		.kind = CFG_REPLY, .to = to, .cookie = cookie, .outcome = outcome
	};

	msg.ref.txn = txn;
	if (to == node) {
		relay_sim_message(sim, node, node, &msg);
	} else if (sim->node[node].configd.open) { /* else R17: it asks again in the next view */
		configd_send(sim, node, &msg);
	}
}

bool request_sim_waits(const struct sim_configd *configd, uint8_t txn)
{
	for (size_t i = 0; i < configd->queue_count; i++) {
		if (configd->queue[i].txn == txn) {
			return configd->queue[i].mastership == configd->mastership;
		}
	}
	return false;
}

bool request_sim_known(const struct sim *sim, uint32_t node, uint8_t txn)
{
	const struct sim_configd *configd = &sim->node[node].configd;

	for (size_t i = 0; i < configd->queue_count; i++) {
		if (configd->queue[i].txn == txn) {
			return true;
		}
	}
	return (request_sim_shared(configd) >> txn & 1) != 0 ||
	       (configd->pending && (configd->pending_set >> txn & 1) != 0);
}

uint64_t request_sim_shared(const struct sim_configd *configd)
{
	uint64_t set = configd->current.used ? UINT64_C(1) << configd->current.txn : 0;

	for (size_t i = 0; i < configd->sharing_count; i++) {
		set |= UINT64_C(1) << configd->sharing[i].txn;
	}
	return set;
}

void request_sim_scatter(struct sim *sim, uint32_t node, bool halve)
{
	struct sim_configd *configd = &sim->node[node].configd;
	size_t count = configd->sharing_count + 1;

	if (!configd->current.used || configd->queue_count + count > SIM_QUEUE) {
		return;
	}
	memmove(&configd->queue[count], &configd->queue[0],
		configd->queue_count * sizeof(configd->queue[0]));
	configd->queue[0] = configd->current;
	memcpy(&configd->queue[1], configd->sharing, (count - 1) * sizeof(configd->queue[0]));
	configd->parts += halve ? 2 : 0;
	for (size_t i = 0; i < count && halve; i++) {
		configd->queue[i].part = i < count / 2 ? configd->parts - 1 : configd->parts;
	}
	configd->queue_count += count;
	configd->current.used = false;
	configd->sharing_count = 0;
}

bool request_sim_busy(const struct sim *sim, uint32_t node)
{
	const struct sim_configd *configd = &sim->node[node].configd;

	return configd->queue_count > 0 || configd->current.used ||
	       configd->txn.member != TXN_NONE || configd->txn.master != TXN_IDLE;
}

void request_sim_submit(struct sim *sim, uint32_t node, uint8_t txn, uint32_t from, uint64_t cookie)
{
	struct sim_configd *configd = &sim->node[node].configd;
	enum sim_outcome known = outcome_sim_known(sim, node, txn);

	if (request_sim_known(sim, node, txn) && !MUTANT(T11_TWICE)) {
		return; /* the first one is answered, to the same node and cookie */
	}
	if (known != OUTCOME_NONE) {
		request_sim_answer(sim, node, from, cookie, txn, known);
	} else if (!configd->group[MAIN].have || configd->queue_count == SIM_QUEUE) {
		request_sim_answer(sim, node, from, cookie, txn, OUTCOME_ABORTED);
	} else {
		configd->queue[configd->queue_count++] =
			(struct sim_request){ .mastership = configd->mastership,
					      .txn = txn,
					      .node = from,
					      .cookie = cookie,
					      .used = true };
		request_sim_kick(sim, node);
	}
}

static void queue_take(struct sim_configd *configd)
{
	configd->queue_count--;
	memmove(&configd->queue[0], &configd->queue[1],
		configd->queue_count * sizeof(configd->queue[0]));
}

/* Another node was master meanwhile, or is: never begun, its utility may have its answer (T11). */
static void queue_expire(struct sim *sim, uint32_t node)
{
	struct sim_configd *configd = &sim->node[node].configd;

	while (configd->queue_count > 0 && configd->queue[0].mastership != configd->mastership) {
		struct sim_request request = configd->queue[0];

		queue_take(configd);
		configd->answered |= UINT64_C(1) << request.txn;
		request_sim_answer(sim, node, request.node, request.cookie, request.txn, OUTCOME_ABORTED);
	}
}

/* T15; one that does not fit (too large, the same record) is left for the next one */
static void gather(struct sim *sim, uint32_t node)
{
	struct sim_configd *configd = &sim->node[node].configd;

	while (configd->queue_count > 0 &&
	       configd->queue[0].part == configd->current.part && sim_chance(sim, 60)) {
		struct sim_request *shared = &configd->sharing[configd->sharing_count++];

		*shared = configd->queue[0];
		queue_take(configd);
		shared->attempt++;
		sim->txns_shared++;
	}
}

static void kick(struct sim *sim, uint32_t node, uint64_t arg, void *ptr)
{
	struct sim_configd *configd = &sim->node[node].configd;
	uint32_t missing = 0;
	struct txn_event event = { .type = TXN_EV_BEGIN, .write = true };

	(void)arg;
	(void)ptr;
	configd_serve_joins(sim, node);
	queue_expire(sim, node);
	if (!is_master(sim, node) || !configd->settled || configd->held ||
	    (configd->left && !MUTANT(R12_BEGIN)) || configd->queue_count == 0 ||
	    configd->current.used || !configd->group[MAIN].have) {
		return;
	}
	for (size_t i = 0; i < configd->view.member_count; i++) {
		if (!configd->peer[i].ready) {
			missing = configd->peer[i].nodeid;
			if (configd->peer[i].up) {
				/* it is coming back: not for ever */
				sim_later(sim, VX_READY_MS * SIM_MS, PROC_CONFIGD, node, kick, 1,
					  NULL);
				if (arg == 0) {
					return;
				}
			}
		}
	}
	if (missing != 0 || configd->group[MAIN].disabled) {
		struct sim_request request = configd->queue[0];

		queue_take(configd);
		configd->answered |= UINT64_C(1) << request.txn;
		request_sim_answer(sim, node, request.node, request.cookie, request.txn, OUTCOME_ABORTED);
		request_sim_kick(sim, node);
		return;
	}
	if (txn_can_begin(&configd->txn, &missing) != 0) {
		return;
	}
	configd->current = configd->queue[0];
	queue_take(configd);
	configd->current.attempt++;
	gather(sim, node);
	event.ref.txid[0] = configd->current.txn;
	event.ref.attempt = configd->current.attempt;
	event.quiesce = (sim->quiesce_mask & request_sim_shared(configd)) != 0;
	event.format = event.quiesce && configd->current.txn % 4 == 0;
	TRACE(sim, node, "begins transaction %u (%#llx)", configd->current.txn,
	      (unsigned long long)request_sim_shared(configd));
	txn_sim_event(sim, node, &event);
}

/* From the loop: whoever asks may be in the middle of something. */
void request_sim_kick(struct sim *sim, uint32_t node)
{
	if (sim_proc_runs(sim, node, PROC_CONFIGD)) {
		sim_later(sim, 0, PROC_CONFIGD, node, kick, 0, NULL);
	}
}

/* Out of the cluster: what is past its write may be completed by others. */
void request_sim_give_up(struct sim *sim, uint32_t node)
{
	struct sim_configd *configd = &sim->node[node].configd;
	bool unknown = txn_has_seen(&configd->txn) || configd->txn.master == TXN_WRITING;

	if (configd->current.used) {
		struct sim_request request = configd->current;

		configd->current.used = false;
		request_sim_answer(sim, node, request.node, request.cookie, request.txn,
				   unknown ? OUTCOME_UNKNOWN : OUTCOME_ABORTED);
	}
	while (configd->sharing_count > 0) {
		struct sim_request request = configd->sharing[--configd->sharing_count];

		request_sim_answer(sim, node, request.node, request.cookie, request.txn,
				   unknown && !MUTANT(T15_UNKNOWN) ? OUTCOME_UNKNOWN : OUTCOME_ABORTED);
	}
	while (configd->queue_count > 0) {
		struct sim_request request = configd->queue[0];

		queue_take(configd);
		request_sim_answer(sim, node, request.node, request.cookie, request.txn, OUTCOME_ABORTED);
	}
}
