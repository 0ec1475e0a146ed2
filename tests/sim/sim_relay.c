// SPDX-License-Identifier: GPL-2.0-or-later
/* The simulator: requests that a slave forwards, and what became of them, as vxconfigd/server/relay.c and outcome.c around
 * the real list of endings (T11). */
#include <string.h>

#include "base/id.h"
#include "base/mutant.h"
#include "tests/sim/sim_check.h"
#include "tests/sim/sim_request.h"

static uint64_t now_ms(const struct sim *sim)
{
	return sim->now / SIM_MS;
}

/* ---- what became of it ---- */

static const uint8_t *txid_of(uint8_t txn, uint8_t out_txid[ID_BYTES])
{
	memset(out_txid, 0, ID_BYTES);
	out_txid[0] = txn;
	return out_txid;
}

void outcome_sim_note(struct sim *sim, uint32_t node, uint64_t set, enum ending ending)
{
	uint8_t txid[ID_BYTES];

	for (; set != 0; set &= set - 1) {
		endings_add(sim->node[node].configd.endings, txid_of((uint8_t)__builtin_ctzll(set), txid), ending,
			    now_ms(sim));
	}
}

void outcome_sim_part(struct sim *sim, uint32_t node, bool takes)
{
	struct sim_configd *configd = &sim->node[node].configd;

	if (!takes) {
		endings_break(configd->endings);
		configd->since = UINT64_MAX;
		return;
	}
	endings_begin(configd->endings, now_ms(sim));
	configd->since = configd->since == UINT64_MAX ? sim->now : configd->since;
}

static struct ending_facts outcome_facts(const struct sim *sim, uint32_t node, uint8_t txn)
{
	const struct sim_configd *configd = &sim->node[node].configd;
	const struct sim_content *now = &configd->group[MAIN].now;
	bool have = configd->group[MAIN].have && (configd->undecided >> txn & 1) == 0;

	return (struct ending_facts){ .content = have && now->set >> txn & 1	   ? "committed"
						 : have && now->aborted >> txn & 1 ? "aborted"
										   : NULL,
				      .answered = configd->answered >> txn & 1 ? "aborted" : NULL,
				      .waits = request_sim_known(sim, node, txn) };
}

static enum sim_outcome outcome_of(const char *word)
{
	return word == NULL			 ? OUTCOME_NONE
	       : strcmp(word, "committed") == 0 ? OUTCOME_COMMITTED
	       : strcmp(word, "aborted") == 0	 ? OUTCOME_ABORTED
						 : OUTCOME_UNKNOWN;
}

enum sim_outcome outcome_sim_known(const struct sim *sim, uint32_t node, uint8_t txn)
{
	const struct ending_facts facts = outcome_facts(sim, node, txn);
	uint8_t txid[ID_BYTES];

	return outcome_of(endings_known(sim->node[node].configd.endings, txid_of(txn, txid), &facts));
}

static enum sim_outcome outcome_by_age(const struct sim *sim, uint32_t node, uint8_t txn, uint64_t age_ms,
				       uint64_t reach_ms)
{
	const struct ending_facts facts = outcome_facts(sim, node, txn);
	uint8_t txid[ID_BYTES];

	return outcome_of(endings_judge(sim->node[node].configd.endings, txid_of(txn, txid), &facts, age_ms,
					reach_ms));
}

/* Of the settled master that does not have it; else 0. */
static uint64_t outcome_reach(const struct sim *sim, uint32_t node, uint8_t txn)
{
	const struct sim_configd *configd = &sim->node[node].configd;

	if ((!configd->settled && !MUTANT(T11_ASK)) || configd->view.master != node ||
	    request_sim_known(sim, node, txn)) {
		return 0;
	}
	return endings_reach(configd->endings, now_ms(sim));
}

/* ---- forwarded ---- */

static void relay_send(struct sim *sim, uint32_t node, struct sim_relay *relay)
{
	struct sim_cfg_msg msg = { .kind = relay->ask ? CFG_ASK : CFG_REQUEST,
				   .to = sim->node[node].configd.view.master,
				   .cookie = relay->cookie };

	msg.ref.txn = relay->txn;
	relay->sent_ms = relay->sent_ms != 0 ? relay->sent_ms : now_ms(sim);
	configd_send(sim, node, &msg);
}

static void relay_end(struct sim *sim, struct sim_relay *relay, enum sim_outcome outcome)
{
	relay->used = false;
	client_answer(sim, relay->client, relay->txn, outcome);
}

static bool relay_has(const struct sim_configd *configd, uint8_t txn)
{
	for (size_t i = 0; i < SIM_QUEUE; i++) {
		if (configd->relay[i].used && !configd->relay[i].ask && configd->relay[i].txn == txn) {
			return true;
		}
	}
	return false;
}

/* The answer to a question, of the master or of this node. */
static void relay_conclude(struct sim *sim, uint32_t node, struct sim_relay *relay, enum sim_outcome outcome,
			   uint64_t reach_ms)
{
	struct sim_configd *configd = &sim->node[node].configd;
	uint64_t own = endings_reach(configd->endings, now_ms(sim));
	uint64_t began = sim->client[relay->client].began;

	if (outcome == OUTCOME_UNKNOWN && !relay_has(configd, relay->txn)) {
		outcome = reach_ms == 0 ? outcome_sim_known(sim, node, relay->txn) :
					  outcome_by_age(sim, node, relay->txn, now_ms(sim) - began / SIM_MS + 2,
							 own > reach_ms ? own : reach_ms);
		if (reach_ms != 0 && outcome == OUTCOME_UNKNOWN) {
			outcome = OUTCOME_LOST; /* nobody can say more later */
			check_lost(sim, node, relay->txn, began);
		}
	}
	relay_end(sim, relay, outcome == OUTCOME_NONE ? OUTCOME_UNKNOWN : outcome);
}

static void relay_question(struct sim *sim, uint32_t node, struct sim_relay *relay)
{
	const struct sim_configd *configd = &sim->node[node].configd;
	enum sim_outcome known = outcome_sim_known(sim, node, relay->txn);

	if (known == OUTCOME_NONE && configd->settled && configd->view.master != node) {
		if (configd->master_serial != 0) {
			relay_send(sim, node, relay);
		}
		return;
	}
	relay_conclude(sim, node, relay, known == OUTCOME_NONE ? OUTCOME_UNKNOWN : known,
		       known == OUTCOME_NONE ? outcome_reach(sim, node, relay->txn) : 0);
}

/* From a utility. ask: what became of it? */
void relay_sim_submit(struct sim *sim, uint32_t node, uint8_t txn, uint8_t client, bool ask)
{
	struct sim_configd *configd = &sim->node[node].configd;
	struct sim_relay *relay = NULL;

	for (size_t i = 0; i < SIM_QUEUE && relay == NULL && configd->member; i++) {
		relay = configd->relay[i].used ? NULL : &configd->relay[i];
	}
	if (relay == NULL) {
		client_answer(sim, client, txn, ask ? OUTCOME_UNKNOWN : OUTCOME_NONE);
		return;
	}
	*relay = (struct sim_relay){ .used = true,
				     .ask = ask,
				     .txn = txn,
				     .client = client,
				     .cookie = configd->serial << 16 | ++configd->cookies };
	if (ask) {
		relay_question(sim, node, relay);
	} else if (configd->settled && configd->view.master == node) {
		request_sim_submit(sim, node, txn, node, relay->cookie);
	} else if (configd->settled && configd->master_serial != 0) {
		relay_send(sim, node, relay);
	}
}

void relay_sim_master(struct sim *sim, uint32_t node, const struct sim_cfg_msg *view)
{
	struct sim_configd *configd = &sim->node[node].configd;
	bool same = configd->master_serial == view->node;

	configd->master_serial = view->node;
	for (size_t i = 0; i < SIM_QUEUE; i++) {
		struct sim_relay *relay = &configd->relay[i];

		relay->orphan = relay->orphan || (relay->sent_ms != 0 && !same && !relay->ask);
	}
}

/* Nothing is committed without this node's vote: it knows, if it took part all the time. */
void relay_sim_decided(struct sim *sim, uint32_t node)
{
	struct sim_configd *configd = &sim->node[node].configd;
	uint64_t now = now_ms(sim);

	for (size_t i = 0; i < SIM_QUEUE; i++) {
		struct sim_relay *relay = &configd->relay[i];

		if (relay->used && relay->orphan) {
			relay_end(sim, relay,
				  outcome_by_age(sim, node, relay->txn, now - relay->sent_ms,
						 endings_reach(configd->endings, now)));
		}
	}
}

void relay_sim_settled(struct sim *sim, uint32_t node)
{
	struct sim_configd *configd = &sim->node[node].configd;

	if (!configd->settled || configd->master_serial == 0) {
		return;
	}
	for (size_t i = 0; i < SIM_QUEUE; i++) {
		struct sim_relay *relay = &configd->relay[i];

		if (!relay->used) {
			continue;
		}
		if (configd->view.master != node) {
			relay_send(sim, node, relay);
		} else if (relay->ask) {
			relay_question(sim, node, relay);
		} else {
			request_sim_submit(sim, node, relay->txn, node, relay->cookie);
		}
	}
}

void relay_sim_give_up(struct sim *sim, uint32_t node)
{
	struct sim_configd *configd = &sim->node[node].configd;

	for (size_t i = 0; i < SIM_QUEUE; i++) {
		struct sim_relay *relay = &configd->relay[i];

		if (relay->used) {
			relay_end(sim, relay,
				  relay->sent_ms != 0 || relay->ask ? OUTCOME_UNKNOWN : OUTCOME_ABORTED);
		}
	}
}

static void relay_on_question(struct sim *sim, uint32_t node, uint32_t from, const struct sim_cfg_msg *ask)
{
	enum sim_outcome known = outcome_sim_known(sim, node, ask->ref.txn);
	struct sim_cfg_msg msg = { .kind = CFG_REPLY, .to = from, .cookie = ask->cookie, .ref = ask->ref,
				   .outcome = known != OUTCOME_NONE ? known : OUTCOME_UNKNOWN };

	msg.reach_ms = known == OUTCOME_NONE ? outcome_reach(sim, node, ask->ref.txn) : 0;
	if (sim->node[node].configd.open) { /* R17 */
		configd_send(sim, node, &msg);
	}
}

void relay_sim_message(struct sim *sim, uint32_t node, uint32_t from, const struct sim_cfg_msg *msg)
{
	struct sim_configd *configd = &sim->node[node].configd;
	bool master = configd->view.master == node;

	if (msg->kind == CFG_ASK) {
		relay_on_question(sim, node, from, msg);
		return;
	}
	if (msg->kind == CFG_REQUEST) {
		if (!master) {
			request_sim_answer(sim, node, from, msg->cookie, msg->ref.txn, OUTCOME_ABORTED);
		} else if (configd->settled) { /* else it comes again */
			request_sim_submit(sim, node, msg->ref.txn, from, msg->cookie);
		}
		return;
	}
	for (size_t i = 0; i < SIM_QUEUE; i++) {
		struct sim_relay *relay = &configd->relay[i];

		if (relay->used && relay->cookie == msg->cookie) {
			if (relay->ask) {
				relay_conclude(sim, node, relay, msg->outcome, msg->reach_ms);
			} else {
				relay_end(sim, relay, msg->outcome);
			}
			return;
		}
	}
}
