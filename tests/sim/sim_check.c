// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The simulator: the safety list, looked at after everything that could break it.
 *
 *   I1   all nodes whose gate is open run the same configuration (R2, T3, T5, T10, T13, T20)
 *   I2   what was ever in use, or answered "committed", is in every later configuration
 *        (T4, T5, T8, T9, T12, T15)
 *   I3   what was answered "aborted" is in none, before or after (T6, T8, T15)
 *   I4   one answer for each transaction (T11)
 *   I5   one writer for each epoch; no write of an epoch below a view; one content for
 *        (epoch, seq) (R5, T7)
 *   I6   who fails a transaction met nobody who had seen its COMMIT (T8)
 *   I9   no write to a copy and no I/O is under way when HELLO or LEAVE is said (R4, R12, R13)
 *   I10  a view is open only while the vxclustd of each member stays in the group (R1)
 *   I11  one master, a member, and one list of members for each epoch (R5, R7, R8, R19)
 *   I12  a gate opens only when nobody outside the view has I/O in flight (R1, R6, R13)
 *   I13  no gate opens before each map of one that did not leave cleanly was folded (R10, R12, T20)
 *   I14  without quorum no view is open, and none is made (R5, R15)
 *   I15  the clients of a node know no view before its disk does (R7)
 *   I16  after stop a client sends nothing until the next view (R17)
 *   I17  the epoch of a view is claimed on a majority of the copies (R5)
 *   I18  the master writes when all members voted for it, and are prepared (T1, T2, T3)
 *   I19  COMMIT is sent when a majority of the copies holds it (T4, T7)
 *   I20  a master begins a view between two transactions (R9)
 *   I21  without vxclustd no gate is open (R16)
 *   I22  every member of a view speaks its protocol (R21)
 *   I23  of two nodes that do not see each other one has an open view (R20)
 *   I24  a view is not open with a member whose node is not in the ring (R1)
 *   I25  when all have left and nothing went wrong, the copies name nobody (R12)
 *   I26  they say that plexes without a log are equal only if every loss was recovered from (R12)
 *   I27  vxconfigd is told everything, in the order of the stream (R23; sim_port.c)
 *   I28  the queue of packets that wait for Corosync is never full (R18; sim_net.c)
 *   I29  no torn write damages what a copy held before (D8; sim_disk.c)
 *   I30  a change is applied when the ACK of each member with a vxconfigd was delivered (T5)
 *   I31  no survey makes a member that was never fenced take itself for fenced (R28; sim_survey.c)
 *   I32  no node takes a view while its gate is open (R38)
 *   I33  I/O goes on in a closed view only with quorum, and all of it only while
 *        each lost member is outside the ring (R38)
 *   (I7 is a promise of Corosync, and I8 is about keys, of which there are none)
 *   LIVE after the last fault all nodes become members that run, and all answers are known
 *        (R3, R9, R11, R14, R19, R22, T17)
 */
#include "tests/sim/sim_check.h"
#include "tests/sim/sim_disk.h"
#include "tests/sim/sim_request.h"

#include <string.h>

static struct sim_epoch *check_epoch(struct sim *sim, uint64_t epoch)
{
	for (size_t i = 0; i < sim->epoch_count; i++) {
		if (sim->epochs[i].epoch == epoch) {
			return &sim->epochs[i];
		}
	}
	if (sim->epoch_count == VX_COUNT_OF(sim->epochs)) {
		sim_fail(sim, "LIVE: more than %zu views", VX_COUNT_OF(sim->epochs));
		return &sim->epochs[0];
	}
	sim->epochs[sim->epoch_count] = (struct sim_epoch){ .epoch = epoch };
	return &sim->epochs[sim->epoch_count++];
}

void check_blind(struct sim *sim, uint32_t group, uint64_t epoch)
{
	check_epoch(sim, epoch)->unclaimed[group] = true;
}

/* R5d. Nobody can take a claim away again but one who claims more. */
static void check_claimed(struct sim *sim, uint32_t node, struct sim_epoch *epoch)
{
	for (uint32_t group = 0; group < sim->groups; group++) {
		uint32_t claimed = 0;

		for (uint32_t i = 0; i < sim->copies[group]; i++) {
			const struct sim_copy *copy = &sim->copy[group][i];

			claimed += copy->claim[0] >= epoch->epoch || copy->claim[1] >= epoch->epoch;
		}
		epoch->unclaimed[group] |= claimed <= sim->copies[group] / 2;
		if (claimed <= sim->copies[group] / 2 && !sim->weak[group]) {
			sim_fail(sim, "I17 node %u installs view %#llx, which is claimed on %u of %u copies of group %u",
				 node, (unsigned long long)epoch->epoch, claimed, sim->copies[group], group);
		}
	}
}

/* R10: a slot is given to another node after its map was folded. */
static void check_slot(struct sim *sim, const struct view_member *member)
{
	uint64_t dirty = sim->slot_dirty[member->nid];

	if (dirty != 0 && dirty != member->incarnation &&
	    sim->slot_node[member->nid] != member->nodeid) {
		sim_fail(sim, "I13 node %u has slot %u, the map of node %u is there",
			 member->nodeid, member->nid, sim->slot_node[member->nid]);
	}
}

/* R20. One that leaves has let go of its volumes before its view ends; one whose Corosync is another
 * one by now comes no further in its view. */
static void check_alone(struct sim *sim, uint32_t node, const struct view *view)
{
	uint32_t peer = node == 1 ? 2 : 1;
	const struct view_core *core = sim->node[peer].clustd.core;

	if (sim->options.nodes == 2 && !view_has_member(view, peer) &&
	    sim_proc_runs(sim, peer, PROC_CLUSTD) && view_is_open(core) &&
	    !sim->node[peer].iod.gone && sim->node[peer].in_group && sim->node[node].in_group &&
	    !view_has_member(view_current(core), node) && !check_epoch(sim, view->epoch)->unclaimed[MAIN] &&
	    !check_epoch(sim, view_current(core)->epoch)->unclaimed[MAIN]) {
		sim_fail(sim,
			 "I23 node %u installs view %#llx alone, node %u is alone in view %#llx",
			 node, (unsigned long long)view->epoch, peer,
			 (unsigned long long)view_current(core)->epoch);
	}
}

void check_view(struct sim *sim, uint32_t node, const struct view *view)
{
	struct sim_epoch *epoch = check_epoch(sim, view->epoch);
	uint64_t members = 0;

	for (size_t i = 0; i < view->member_count; i++) {
		if (view->protocol < view->member[i].proto_min ||
		    view->protocol > view->member[i].proto_max) {
			sim_fail(sim, "I22 view %#llx runs protocol %u, which node %u does not speak",
				 (unsigned long long)view->epoch, view->protocol,
				 view->member[i].nodeid);
		}
	}
	if (!view_has_member(view, view->master)) {
		sim_fail(sim, "I11 epoch %#llx: its master, node %u, is no member",
			 (unsigned long long)view->epoch, view->master);
	}
	for (size_t i = 0; i < view->member_count; i++) {
		members |= UINT64_C(1) << view->member[i].nodeid;
		if (!view->cold && iod_is_used(sim, view)) { /* else nobody knows; it is folded first (V18, V28) */
			check_slot(sim, &view->member[i]);
		}
	}
	check_alone(sim, node, view);
	if (epoch->master == 0) {
		check_claimed(sim, node, epoch);
		epoch->master = view->master;
		epoch->members = members;
		sim->views++;
	} else if (epoch->unclaimed[MAIN] && epoch->members != members) {
		/* one of the two could not be claimed, and nothing is written in it (R14) */
		epoch->master = view->master;
		epoch->members = members;
	} else if (epoch->master != view->master || epoch->members != members) {
		sim_fail(sim, "I11 epoch %#llx: node %u installs another view",
			 (unsigned long long)view->epoch, node);
	}
}

void check_gate_opens(struct sim *sim, uint32_t node)
{
	const struct view *view = view_current(sim->node[node].clustd.core);
	const struct sim_iod *own = &sim->node[node].iod;

	for (uint32_t i = 1; i <= sim->options.nodes; i++) {
		const struct sim_iod *iod = &sim->node[i].iod;

		/* a node without a volume writes nothing, but for what is in flight when they go */
		if (i != node && own->loaded && sim->node[i].power && iod->epoch != own->epoch &&
		    ((iod->loaded && iod->gate) || iod->inflight > sim->now)) {
			sim_fail(sim,
				 "I12 node %u opens its gate in view %#llx while node %u has I/O "
				 "in flight of view %#llx",
				 node, (unsigned long long)own->epoch, i,
				 (unsigned long long)iod->epoch);
		}
	}
	for (uint32_t nid = 0; own->loaded && nid < VX_NODES_MAX; nid++) {
		bool member = sim->slot_dirty[nid] == 0;

		for (size_t i = 0; view != NULL && i < view->member_count && !member; i++) {
			member = view->member[i].nid == nid &&
				 view->member[i].incarnation == sim->slot_dirty[nid];
		}
		if (!member) {
			sim_fail(
				sim,
				"I13 node %u opens its gate, and the map of slot %u was not folded",
				node, nid);
		}
	}
}

void check_applied(struct sim *sim, uint32_t node, uint64_t set)
{
	if ((sim->ever_applied & ~set) != 0) {
		sim_fail(sim, "I2 node %u runs %#llx without %#llx, which was in use", node,
			 (unsigned long long)set, (unsigned long long)(sim->ever_applied & ~set));
	}
	if ((set & sim->failed) != 0) {
		sim_fail(sim, "I3 node %u runs %#llx, which was answered as aborted", node,
			 (unsigned long long)(set & sim->failed));
	}
	sim->ever_applied |= set;
}

/* T8, T12: nobody goes back behind what anybody ran. T11: what was told to have failed has. */
void check_runs(struct sim *sim, uint32_t node, uint32_t group)
{
	const struct sim_content *now = &sim->node[node].configd.group[group].now;
	struct sim_content *newest = &sim->newest[group];

	if (sim->node[node].is_shut_out && now->epoch < newest->epoch) {
		return; /* R57: it runs on in its old view, and reaches no disk. */
	}
	if (now->epoch < newest->epoch ||
	    (now->epoch == newest->epoch && now->seq < newest->seq)) {
		sim_fail(sim, "I2 node %u runs %#llx.%llu of group %u, %#llx.%llu was in use", node,
			 (unsigned long long)now->epoch, (unsigned long long)now->seq, group,
			 (unsigned long long)newest->epoch, (unsigned long long)newest->seq);
	}
	*newest = *now;
	if ((now->set & now->aborted) != 0) {
		sim_fail(sim, "I3 node %u runs %#llx, whose outcome is aborted", node,
			 (unsigned long long)(now->set & now->aborted));
	}
}

void check_running(struct sim *sim, uint32_t node)
{
	const struct sim_iod *own = &sim->node[node].iod;

	if (!own->gate || !own->loaded) {
		return;
	}
	sim->ever_applied |= own->set;
	for (uint32_t i = 1; i <= sim->options.nodes; i++) {
		const struct sim_iod *iod = &sim->node[i].iod;

		if (i != node && sim->node[i].power && iod->gate && iod->loaded &&
		    ((iod->set ^ own->set) & sim->quiesce_mask) != 0) {
			sim_fail(sim, "I1 nodes %u and %u run %#llx and %#llx at the same time",
				 node, i, (unsigned long long)own->set,
				 (unsigned long long)iod->set);
		}
	}
}

void check_answer(struct sim *sim, uint8_t txn, enum sim_outcome outcome)
{
	uint64_t bit = UINT64_C(1) << txn;

	if ((sim->answered & bit) != 0) {
		sim_fail(sim, "I4 transaction %u is answered twice", txn);
	}
	sim->answered |= bit;
	if (outcome == OUTCOME_COMMITTED) {
		sim->committed |= bit;
		sim->txns_ok++;
		if ((sim->ever_applied & bit) == 0) {
			sim_fail(sim,
				 "I2 transaction %u is answered as committed and in use nowhere",
				 txn);
		}
	} else {
		sim->failed |= bit;
		sim->txns_failed++;
		if ((sim->ever_applied & bit) != 0) {
			sim_fail(sim, "I3 transaction %u is answered as aborted and was in use",
				 txn);
		}
	}
}

/* T11: who takes part since before it began knows the outcome, unless the copies do not. */
void check_lost(struct sim *sim, uint32_t node, uint8_t txn, uint64_t began)
{
	sim->txns_unknown++;
	if (sim->node[node].configd.since < began - 4 * SIM_MS && outcome_sim_known(sim, node, txn) == OUTCOME_NONE) {
		sim_fail(sim, "I4 node %u does not know transaction %u, and took part all the time", node, txn);
	}
}

void check_disk_write(struct sim *sim, uint32_t node, uint32_t group, uint64_t epoch)
{
	struct sim_epoch *known = check_epoch(sim, epoch);
	uint32_t *writer = &known->writer[group];

	/* a claim whose view nobody installed is a promise that nobody uses */
	for (size_t i = 0; i < sim->epoch_count; i++) {
		if (sim->epochs[i].master != 0 && !sim->epochs[i].unclaimed[group] &&
		    sim->epochs[i].epoch > epoch) {
			sim_fail(sim,
				 "I5 node %u writes a content of epoch %#llx, view %#llx is there",
				 node, (unsigned long long)epoch,
				 (unsigned long long)sim->epochs[i].epoch);
		}
	}
	if (*writer != 0 && *writer != node) {
		sim_fail(sim, "I5 nodes %u and %u write contents of epoch %#llx", *writer, node,
			 (unsigned long long)epoch);
	}
	*writer = node;
}

/* before, after: the highest of both blocks. */
void check_claim(struct sim *sim, uint32_t node, uint64_t before, uint64_t after)
{
	enum view_state state = view_state(sim->node[node].clustd.core);

	/* a coordinator whose vxclustd was lost claims late: nobody writes in that epoch any more */
	if (before > after && check_epoch(sim, before)->master != 0 && state != VS_OUT &&
	    state != VS_ABORTING) {
		sim_fail(sim, "I5 node %u lowers a claim from %#llx to %#llx", node,
			 (unsigned long long)before, (unsigned long long)after);
	}
}

void check_quiet(struct sim *sim, uint32_t node, const char *word)
{
	if (disk_writes(sim, node)) {
		sim_fail(sim, "I9 node %u says %s with a write to the copies under way", node, word);
	}
	if (!iod_is_quiet(sim, node)) {
		sim_fail(sim, "I9 node %u says %s with I/O in flight", node, word);
	}
}

void check_stopped(struct sim *sim, uint32_t node)
{
	if (sim->node[node].iod.gate) {
		sim_fail(sim, "I32 node %u takes a new view while its I/O runs", node);
	}
}

void check_scope(struct sim *sim, uint32_t node)
{
	const struct sim_clustd *clustd = &sim->node[node].clustd;
	const struct view *view = view_current(clustd->core);

	if (clustd->io != VIEW_IO_NONE && view == NULL) {
		sim_fail(sim, "I33 node %u lets I/O go on without a view", node);
	}
}

/* Returns true if the last stop has left the gate open, and no other is on its way. */
static bool runs_in_closed_view(const struct sim *sim, uint32_t node, enum view_io io)
{
	const struct sim_clustd *clustd = &sim->node[node].clustd;

	return view_state(clustd->core) == VS_MEMBER && !view_is_open(clustd->core) &&
	       clustd->io >= io && sim->node[node].iod.gate && iod_goes_on(sim, node, clustd->io);
}

/* R15: who knows that it has no quorum does not run. */
void check_no_quorum(struct sim *sim, uint32_t node)
{
	const struct view_core *core = sim->node[node].clustd.core;

	if (view_state(core) == VS_MEMBER && !view_is_quorate(core) && view_is_open(core)) {
		sim_fail(sim, "I14 node %u has no quorum, and its view is open", node);
	}
	if (!view_is_quorate(core) && runs_in_closed_view(sim, node, VIEW_IO_EXCLUSIVE)) {
		sim_fail(sim, "I33 node %u has no quorum, and its I/O goes on", node);
	}
}

/* R15: ... nor makes or runs a view. R5: it claims none by what it was told of an earlier ring. */
void check_has_quorum(struct sim *sim, uint32_t node, bool claims)
{
	const struct sim_node *n = &sim->node[node];
	bool told = n->told_quorum_ring >= n->told_ring; /* of its ring */

	if (told ? !n->told_quorum : claims && !net_is_quorate(sim, node)) {
		sim_fail(sim, "I14 node %u has no quorum%s: %s", node,
			 told ? "" : ", as it will hear", claims ? "it claims" : "a step begins");
	}
}

/* R1. here: what CPG says. */
void check_processes(struct sim *sim, uint32_t node, const struct view_node *here, size_t count)
{
	const struct view_core *core = sim->node[node].clustd.core;
	const struct view *view = view_current(core);

	for (size_t i = 0; view_is_open(core) && i < view->member_count; i++) {
		const struct view_member *member = &view->member[i];
		size_t k = 0;

		while (k < count && (here[k].nodeid != member->nodeid || here[k].pid != (uint32_t)member->incarnation)) {
			k++;
		}
		if (k == count) {
			sim_fail(sim, "I10 node %u keeps a view open with a vxclustd of node %u that left the group",
				 node, member->nodeid);
		}
	}
}

/* R1, whatever CPG says. members: bits, by node id. */
void check_ring(struct sim *sim, uint32_t node, uint32_t members)
{
	const struct view_core *core = sim->node[node].clustd.core;
	const struct view *view = view_current(core);

	for (size_t i = 0; view_is_open(core) && i < view->member_count; i++) {
		if ((members >> view->member[i].nodeid & 1) == 0) {
			sim_fail(sim, "I24 node %u keeps a view open with node %u, which is gone",
				 node, view->member[i].nodeid);
		}
	}

	bool is_complete = view != NULL;

	for (size_t i = 0; is_complete && i < view->member_count; i++) {
		is_complete = (members >> view->member[i].nodeid & 1) != 0;
	}
	if (is_complete && runs_in_closed_view(sim, node, VIEW_IO_ALL)) {
		sim_fail(sim, "I33 all I/O of node %u goes on, and the lost member is in the ring", node);
	}
}

/* R7 */
void check_stored(struct sim *sim, uint32_t node, uint64_t epoch)
{
	if (sim->node[node].stored.last_epoch < epoch && (sim->read_only >> node & 1) == 0) {
		sim_fail(sim, "I15 the clients of node %u know view %#llx, its disk does not", node,
			 (unsigned long long)epoch);
	}
}

/* R17 */
void check_port_send(struct sim *sim, uint32_t node)
{
	const struct sim_configd *configd = &sim->node[node].configd;

	if (configd->member && configd->stopped) {
		sim_fail(sim, "I16 vxconfigd of node %u stopped, and sends", node);
	}
}

/* ---- transactions ---- */

static struct sim_vote *check_vote_of(struct sim *sim, uint32_t node, struct sim_ref ref)
{
	struct sim_vote *vote = &sim->votes[ref.txn];
	uint64_t epoch = sim->node[node].configd.view.epoch;

	if (vote->attempt != ref.attempt || vote->epoch != epoch) {
		*vote = (struct sim_vote){ .attempt = ref.attempt, .epoch = epoch };
	}
	return vote;
}

void check_vote(struct sim *sim, uint32_t node, struct sim_ref ref, enum sim_cfg_kind kind,
		int error)
{
	struct sim_vote *vote = &sim->votes[ref.txn];
	uint32_t bit = 1u << node;

	if (vote->epoch == sim->node[node].configd.view.epoch && ref.attempt < vote->attempt) {
		return; /* of an attempt that is over: it counts for nothing */
	}
	vote = check_vote_of(sim, node, ref);
	if (kind == CFG_VOTE) {
		*(error == 0 ? &vote->yes : &vote->no) |= bit;
	} else if (error == 0) {
		vote->suspended |= bit;
	}
}

/* T2, T3 */
void check_write_begins(struct sim *sim, uint32_t node, struct sim_ref ref)
{
	const struct sim_vote *vote = check_vote_of(sim, node, ref);
	const struct view *view = &sim->node[node].configd.view;
	bool quiesce = (sim->quiesce_mask & request_sim_shared(&sim->node[node].configd)) != 0;

	for (size_t i = 0; i < view->member_count; i++) {
		uint32_t bit = 1u << view->member[i].nodeid;

		if ((vote->yes & bit) == 0 || (vote->no & bit) != 0) {
			sim_fail(sim, "I18 transaction %u is written, node %u did not vote for it",
				 ref.txn, view->member[i].nodeid);
		} else if (quiesce && (vote->suspended & bit) == 0) {
			sim_fail(sim, "I18 transaction %u is written, node %u is not prepared",
				 ref.txn, view->member[i].nodeid);
		}
	}
}

/* T4, T7 */
void check_commit(struct sim *sim, uint32_t node, struct sim_ref ref)
{
	uint64_t all = request_sim_shared(&sim->node[node].configd);
	uint32_t written = 0, copies = 0;

	for (uint32_t i = 0; i < sim->options.copies; i++) {
		if (disk_is_enabled(sim, node, MAIN, i)) {
			copies++;
			written += (sim->copy[MAIN][i].content.set & all) == all;
		}
	}
	if (written <= copies / 2) {
		sim_fail(sim, "I19 node %u commits transaction %u, which is on %u of %u copies",
			 node, ref.txn, written, copies);
	}
}

void check_ack_begin(struct sim *sim, uint32_t node)
{
	struct sim_configd *configd = &sim->node[node].configd;

	configd->unacked = 0;
	for (size_t i = 0; i < configd->view.member_count; i++) {
		configd->unacked |= (uint32_t)configd->peer[i].ready << configd->peer[i].nodeid;
	}
}

/* T5 */
void check_acks(struct sim *sim, uint32_t node)
{
	const struct sim_configd *configd = &sim->node[node].configd;

	if (configd->unacked != 0) {
		sim_fail(sim, "I30 node %u applies transaction %u without the ACK of node %d", node,
			 configd->pending_ref.txn, __builtin_ctz(configd->unacked));
	}
}

/* R9: a member's master lets vxconfigd finish what is past QUIESCE. */
void check_rstart(struct sim *sim, uint32_t node)
{
	const struct txn *txn = &sim->node[node].configd.txn;

	if (sim_proc_runs(sim, node, PROC_CONFIGD) && view_is_open(sim->node[node].clustd.core) &&
	    txn->open && txn->master != TXN_IDLE && !txn->stuck) {
		sim_fail(sim, "I20 node %u begins a view in the middle of a transaction", node);
	}
}

void check_takeover(struct sim *sim, uint32_t node, const struct takeover *decision)
{
	const struct sim_configd *configd = &sim->node[node].configd;

	for (size_t i = 0; i < configd->view.member_count && decision->base == TAKEOVER_RUNNING;
	     i++) {
		const struct sim_cfg_msg *state = &configd->peer[i].state;
		const struct sim_told *told = &state->told[MAIN];

		if (told->have && state->pending && state->seen && !decision->complete &&
		    told->content.epoch == decision->base_epoch &&
		    told->content.seq == decision->base_seq) {
			sim_fail(sim,
				 "I6 node %u fails a transaction that node %u has seen committed",
				 node, configd->peer[i].nodeid);
		}
	}
}
