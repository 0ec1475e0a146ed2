// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The simulator of the data path: vxclustd and Corosync as vxiod knows them (docs/design/PROTOCOL.md): views, the steps of a
 * reconfiguration, fencing, port v. How the nodes agree on them is not played here (tests/sim does it): one place
 * decides, and each node hears of it at its own moment.
 *
 *   CLOSED -> STOP -> FENCE -> CONFIG -> RECOVER -> RESUME -> SETTLED      any loss: from the start
 *
 * In half of the runs the volume goes on while a node is fenced, and a second STOP follows (V206).
 */
#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "tests/datasim/dsim.h"

#define PORT 'v'

struct leaver {
	uint32_t node, nid;
	Vx__LeaveHow how;
};

static struct {
	uint64_t epoch, serial, leave_serial;
	bool open, begins; /* the view; a round is on its way */
	Vx__Step step;	   /* that runs; NONE: settled, or nobody is there */
	uint32_t waits;	   /* nodes that have not answered it */
	uint32_t members, fresh, joiners, master, wanted;
	uint32_t unfenced; /* lost, and may still write */
	bool io_runs;	   /* ... and so may the others */
	uint32_t leaving, aborting;
	uint32_t ran;	/* they reached the end of a view */
	uint32_t hears; /* port v is up */
	uint64_t slowest; /* of the messages in the stream */
	uint32_t nid[DSIM_NODES_MAX + 1];
	uint64_t joined[DSIM_NODES_MAX + 1], sent_at[DSIM_NODES_MAX + 1];
	struct leaver leaver[VX_NODES_MAX];
	size_t leavers;
} c;

static void step_next(void);
static void round_begin(void *ctx, uint64_t arg);

void clustd_init(void)
{
	memset(&c, 0, sizeof(c));
	c.slowest = dsim_chance(50) ? 3 * DSIM_MS : 100 * DSIM_MS;
}

bool clustd_is_settled(void)
{
	return c.open && c.step == VX__STEP__STEP_NONE && !c.begins;
}

bool clustd_is_member(uint32_t node)
{
	return (c.members & BIT(node)) != 0;
}

bool clustd_is_leaving(uint32_t node)
{
	return (c.leaving & BIT(node)) != 0;
}

bool clustd_misses_some(void)
{
	return c.leavers > 0;
}

uint32_t clustd_members(void)
{
	return c.members;
}

uint32_t clustd_master(void)
{
	return c.master;
}

uint32_t clustd_slots(void)
{
	uint32_t slots = 0;

	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		slots |= clustd_is_member(node) ? BIT(c.nid[node]) : 0;
	}
	for (size_t i = 0; i < c.leavers; i++) {
		slots |= BIT(c.leaver[i].nid);
	}
	return slots;
}

/* ---- steps ---- */

static void step_say(uint32_t node, Vx__Step step, uint64_t serial)
{
	Vx__StepRun run = VX__STEP_RUN__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	run.step = step;
	run.serial = serial;
	run.io_scope = c.io_runs ? VX__IO_SCOPE__SCOPE_ALL : VX__IO_SCOPE__SCOPE_NONE;
	msg.body_case = VX__IPC__BODY_STEP_RUN;
	msg.step_run = &run;
	link_clustd(node, &msg);
}

static void step_ask(Vx__Step step, uint32_t nodes)
{
	c.step = step;
	c.serial++;
	c.waits = nodes;
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		if ((nodes & BIT(node)) != 0) {
			step_say(node, step, c.serial);
		}
	}
	if (nodes == 0) {
		step_next();
	}
}

/* ---- a new view ---- */

static void view_say(uint32_t node)
{
	static char names[DSIM_NODES_MAX + 1][2] = { "?", "a", "b", "c", "d" };
	Vx__View view = VX__VIEW__INIT;
	Vx__Member member[DSIM_NODES_MAX], *members[DSIM_NODES_MAX];
	Vx__Leaver leaver[VX_NODES_MAX], *leavers[VX_NODES_MAX];
	uint32_t joiner[DSIM_NODES_MAX];
	Vx__Ipc msg = VX__IPC__INIT;

	view.epoch = c.epoch;
	view.master = c.master;
	view.self = node;
	view.protocol = VX_PROTOCOL_MAX;
	view.cold = (c.members & c.ran) == 0;
	view.member = members;
	view.joiner = joiner;
	view.leaver = leavers;
	for (uint32_t i = 1; i <= dsim.nodes; i++) {
		if ((c.members & BIT(i)) != 0) {
			Vx__Member *of = members[view.n_member] = &member[view.n_member];

			view.n_member++;
			vx__member__init(of);
			of->nodeid = i;
			of->nid = c.nid[i];
			of->name = names[i];
			of->joined_epoch = c.joined[i];
		}
		if ((c.joiners & BIT(i)) != 0) {
			joiner[view.n_joiner++] = i;
		}
	}
	for (size_t i = 0; i < c.leavers; i++) {
		leavers[i] = &leaver[i];
		vx__leaver__init(&leaver[i]);
		leaver[i].nodeid = c.leaver[i].node;
		leaver[i].nid = c.leaver[i].nid;
		leaver[i].how = c.leaver[i].how;
	}
	view.n_leaver = c.leavers;
	msg.body_case = VX__IPC__BODY_VIEW;
	msg.view = &view;
	link_clustd(node, &msg);
}

static bool slot_is_free(uint32_t nid, uint32_t for_node)
{
	bool taken = false;

	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		taken |= clustd_is_member(node) && c.nid[node] == nid;
	}
	for (size_t i = 0; i < c.leavers; i++) {
		taken |= c.leaver[i].nid == nid && c.leaver[i].node != for_node;
	}
	return !taken;
}

/* Its former one, or one that no member has, and no leaver whose map was not folded (R10). */
static uint32_t slot_choose(uint32_t node)
{
	uint32_t nid = c.nid[node];

	if (c.joined[node] != 0 && slot_is_free(nid, node)) {
		return nid;
	}
	for (nid = 0; !slot_is_free(nid, node); nid++) {
	}
	return nid;
}

static void view_master(void)
{
	if (c.wanted != 0 && clustd_is_member(c.wanted)) {
		c.master = c.wanted;
	} else if (c.master == 0 || !clustd_is_member(c.master)) {
		c.master = 0;
		for (uint32_t node = 1; node <= dsim.nodes; node++) {
			if (clustd_is_member(node) &&
			    (c.master == 0 || c.joined[node] < c.joined[c.master])) {
				c.master = node;
			}
		}
	}
	c.wanted = 0;
}

/* What a vxiod or vxclustd says in the stream: everybody who hears gets it, in one order. */
struct word {
	uint32_t from;
	uint64_t epoch;
	size_t size;
	uint8_t *data; /* NULL: its port is up */
};

static void port_is_up(uint32_t to, uint32_t node)
{
	Vx__PortEvent event = VX__PORT_EVENT__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	event.port = PORT;
	event.nodeid = node;
	event.up = true;
	msg.body_case = VX__IPC__BODY_PORT_EVENT;
	msg.port_event = &event;
	link_clustd(to, &msg);
}

static void word_up(uint32_t from)
{
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		if ((c.hears & BIT(node)) != 0) {
			port_is_up(from, node);
			port_is_up(node, from);
		}
	}
	c.hears |= BIT(from);
	port_is_up(from, from);
}

static void word_is_ordered(void *ctx, uint64_t arg)
{
	struct word *word = ctx;
	Vx__PortIn in = VX__PORT_IN__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	(void)arg;
	if (c.open && word->epoch == c.epoch && clustd_is_member(word->from)) {
		in.port = PORT;
		in.from = word->from;
		in.epoch = word->epoch;
		in.data.data = word->data;
		in.data.len = word->size;
		msg.body_case = VX__IPC__BODY_PORT_IN;
		msg.port_in = &in;
		for (uint32_t node = 1; word->data != NULL && node <= dsim.nodes; node++) {
			if ((c.hears & BIT(node)) != 0) {
				link_clustd(node, &msg);
			}
		}
		if (word->data == NULL) {
			word_up(word->from);
		}
	}
	free(word->data);
	free(word);
}

static void word_cast(uint32_t from, const uint8_t *data, size_t size)
{
	uint64_t at = dsim.now + dsim_delay(50, c.slowest);
	struct word *word = calloc(1, sizeof(*word));

	if (word == NULL || (data != NULL && (word->data = malloc(size)) == NULL)) {
		abort();
	}
	word->from = from;
	word->epoch = c.epoch;
	word->size = size;
	if (data != NULL) {
		memcpy(word->data, data, size);
	}
	c.sent_at[from] = at > c.sent_at[from] ? at : c.sent_at[from];
	dsim_later(c.sent_at[from] - dsim.now, 0, word_is_ordered, word, 0);
}

static void view_make(void)
{
	if (c.io_runs) {
		c.io_runs = false;
		round_begin(NULL, 0);
		return;
	}
	c.joiners = 0;
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		if ((c.fresh & BIT(node)) != 0) {
			c.nid[node] = slot_choose(node);
			c.joined[node] = c.epoch + 256 + node;
			c.joiners |= BIT(node);
			c.members |= BIT(node);
		}
	}
	c.fresh = 0;
	if (c.members == 0) {
		c.step = VX__STEP__STEP_NONE;
		return;
	}
	c.epoch = ((c.epoch >> 8) + 1) << 8;
	view_master();
	c.open = true;
	c.hears = 0;
	dsim.views++;
	dsim_trace(0, "view %llu: members %#x, new %#x, master %u, %zu leavers%s",
		   (unsigned long long)c.epoch, c.members >> 1, c.joiners >> 1, c.master, c.leavers,
		   (c.members & c.ran) == 0 ? ", cold" : "");
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		if (clustd_is_member(node)) {
			view_say(node);
			word_cast(node, NULL, 0);
		}
	}
	c.step = VX__STEP__STEP_CONFIG;
	configd_take_over(c.epoch, c.members, c.joiners, c.master);
}

static bool view_needs_recovery(void)
{
	bool unclean = (c.members & c.ran) == 0;

	for (size_t i = 0; i < c.leavers; i++) {
		unclean |= c.leaver[i].how != VX__LEAVE_HOW__LEFT_CLEAN;
	}
	return unclean;
}

static void view_settles(void)
{
	c.step = VX__STEP__STEP_NONE;
	c.leavers = 0;
	c.ran |= c.members; /* older programs count so; others from the beginning of the last step (R10) */
	dsim_trace(0, "view %llu runs", (unsigned long long)c.epoch);
	configd_kick();
}

static void step_next(void)
{
	switch ((int)c.step) {
	case VX__STEP__STEP_STOP:
		c.step = VX__STEP__STEP_FENCE;
		if (c.unfenced == 0) {
			view_make();
		}
		return;
	case VX__STEP__STEP_CONFIG:
		if (view_needs_recovery()) {
			step_ask(VX__STEP__STEP_RECOVER, c.members);
			return;
		}
		step_ask(VX__STEP__STEP_RESUME, c.members);
		return;
	case VX__STEP__STEP_RECOVER:
		step_ask(VX__STEP__STEP_RESUME, c.members);
		return;
	default:
		view_settles();
		return;
	}
}

static void step_ends(void *ctx, uint64_t serial)
{
	(void)ctx;
	if (serial == c.serial) {
		step_next();
	}
}

/* The answers are in the stream, too: after all that their nodes had said before. */
static void step_answered(void)
{
	uint64_t at = dsim.now;

	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		at = c.sent_at[node] > at ? c.sent_at[node] : at;
	}
	dsim_later(at - dsim.now, 0, step_ends, NULL, ++c.serial);
}

void clustd_configured(void)
{
	if (c.step == VX__STEP__STEP_CONFIG) {
		step_answered();
	}
}

/* ---- what begins a round ---- */

static void round_begin(void *ctx, uint64_t arg)
{
	(void)ctx;
	/* R9: what is being committed ends first. R13: others wait for the word of who aborts. */
	if ((arg != 0 && c.open && !configd_may_stop()) || c.aborting != 0) {
		dsim_later(DSIM_MS, 0, round_begin, NULL, arg);
		return;
	}
	c.begins = false;
	c.open = false;
	configd_closed();
	step_ask(VX__STEP__STEP_STOP, (c.members | c.fresh) & ~c.unfenced);
}

static void round_soon(uint64_t delay)
{
	if (!c.begins) {
		c.begins = true;
		dsim_later(delay, 0, round_begin, NULL, 1);
	}
}

void clustd_joins(uint32_t node)
{
	c.fresh |= BIT(node);
	c.ran &= ~BIT(node);
	round_soon(dsim_delay(DSIM_MS, 60 * DSIM_MS));
}

void clustd_switch(uint32_t node)
{
	if (clustd_is_settled() && clustd_is_member(node) && c.leaving == 0 && node != c.master) {
		c.wanted = node;
		round_soon(0);
	}
}

/* It is a member no more; others go on without it. */
static void member_leaves(uint32_t node, Vx__LeaveHow how)
{
	bool was_member = clustd_is_member(node);

	if (was_member) {
		c.leaver[c.leavers++] = (struct leaver){ node, c.nid[node], how };
	}
	c.members &= ~BIT(node);
	c.fresh &= ~BIT(node);
	c.leaving &= ~BIT(node);
	c.aborting &= ~BIT(node);
	c.ran &= ~BIT(node);
	c.hears &= ~BIT(node);
	configd_forget(node);
	round_begin(NULL, 0);
}

static void node_boots(void *ctx, uint64_t node)
{
	(void)ctx;
	if (!dsim.over) {
		node_start((uint32_t)node);
	}
}

static void node_is_fenced(void *ctx, uint64_t node)
{
	(void)ctx;
	dsim_trace(0, "node %u is fenced", (uint32_t)node);
	disk_settle((uint32_t)node);
	worker_drop((uint32_t)node);
	pages_drop((uint32_t)node);
	app_settled((uint32_t)node);
	c.unfenced &= ~BIT(node);
	if (c.step == VX__STEP__STEP_FENCE && c.unfenced == 0) {
		view_make();
	}
	dsim_later(dsim_delay(DSIM_MS, 5 * DSIM_S), 0, node_boots, NULL, node);
}

static void node_is_missed(void *ctx, uint64_t node)
{
	(void)ctx;
	c.io_runs |= dsim.options.seed / 4 % 2 == 1 && clustd_is_settled();
	member_leaves((uint32_t)node, VX__LEAVE_HOW__LEFT_LOST);
}

static void node_is_switched_off(void *ctx, uint64_t node)
{
	if (dsim.node[node].up) {
		node_crash((uint32_t)node);
	}
	dsim_later(20 * DSIM_MS, 0, node_is_fenced, ctx, node);
}

void clustd_cut_off(uint32_t node)
{
	if (!dsim.node[node].up || !clustd_is_member(node) || !clustd_is_settled() || c.leaving != 0 ||
	    c.unfenced != 0 || !configd_is_idle() || dsim.options.seed / 4 % 2 == 0) {
		clustd_lost(node);
		return;
	}
	dsim_trace(0, "node %u is cut off, and runs on", node);
	c.unfenced |= BIT(node);
	c.io_runs = true;
	step_say(node, VX__STEP__STEP_STOP, 0);
	node_is_missed(NULL, node);
	dsim_later(dsim_delay(20 * DSIM_MS, 6 * DSIM_S), 0, node_is_switched_off, NULL, node);
}

void clustd_lost(uint32_t node)
{
	if (dsim.node[node].up && (c.unfenced & BIT(node)) != 0) {
		node_crash(node); /* It was cut off before. */
	} else if (dsim.node[node].up) {
		node_crash(node);
		c.unfenced |= BIT(node);
		dsim_later(dsim_delay(10, 20 * DSIM_MS), 0, node_is_missed, NULL, node);
		dsim_later(dsim_delay(20 * DSIM_MS, 200 * DSIM_MS), 0, node_is_fenced, NULL, node);
	}
}

/* ---- leave, abort ---- */

void clustd_leave(uint32_t nodes, bool abort)
{
	if (!clustd_is_settled() || c.leaving != 0 || !configd_is_idle()) {
		return;
	}
	c.leaving = c.members & nodes;
	c.aborting = abort ? c.leaving : 0;
	c.leave_serial++;
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		if (clustd_is_leaving(node)) {
			step_say(node, abort ? VX__STEP__STEP_ABORT : VX__STEP__STEP_LEAVE, c.leave_serial);
		}
	}
}

static void node_comes_back(void *ctx, uint64_t arg)
{
	(void)ctx;
	(void)arg;
	if (!dsim.over) {
		clustd_joins(dsim.self);
	}
}

static void member_has_left(uint32_t node, Vx__LeaveHow how)
{
	bool others = (c.leaving & ~BIT(node)) != 0; /* they want to leave, too */
	Vx__Registered registered = VX__REGISTERED__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	dsim_trace(node, "left%s", how == VX__LEAVE_HOW__LEFT_CLEAN ? "" : ", not clean");
	registered.state = VX__NODE_STATE__NODE_OUT;
	msg.body_case = VX__IPC__BODY_REGISTERED;
	msg.registered = &registered;
	link_clustd(node, &msg);
	member_leaves(node, how);
	dsim_later(dsim_delay(others ? DSIM_S : DSIM_MS, 3 * DSIM_S), node, node_comes_back, NULL, 0);
}

/* ---- words of vxiod ---- */

static void clustd_on_ack(uint32_t node, const Vx__StepAck *ack)
{
	if (ack->progress) {
		return;
	}
	if (ack->step == VX__STEP__STEP_LEAVE && ack->serial == c.leave_serial) {
		member_has_left(node, ack->unclean ? VX__LEAVE_HOW__LEFT_ABORTED :
						     VX__LEAVE_HOW__LEFT_CLEAN);
		return;
	}
	if (ack->step == VX__STEP__STEP_ABORT && ack->serial == c.leave_serial) {
		member_has_left(node, VX__LEAVE_HOW__LEFT_ABORTED);
		return;
	}
	if (ack->serial != c.serial || (c.waits & BIT(node)) == 0) {
		return; /* of a step that is over */
	}
	if (ack->error != 0) {
		dsim_fail("STEP %d fails on node %u: %d %s", (int)ack->step, node, ack->error,
			  ack->reason);
	}
	c.waits &= ~BIT(node);
	if (c.waits == 0) {
		step_answered();
	}
}

void clustd_on_message(uint32_t node, const Vx__Ipc *msg)
{
	if (msg->body_case == VX__IPC__BODY_STEP_ACK) {
		clustd_on_ack(node, msg->step_ack);
	} else if (msg->body_case == VX__IPC__BODY_PORT_SEND && c.open && clustd_is_member(node)) {
		if (msg->port_send->data.len > VX_CPG_MSG_MAX) { /* R18 */
			dsim_fail("STEP node %u sends %zu bytes", node, msg->port_send->data.len);
		}
		word_cast(node, msg->port_send->data.data, msg->port_send->data.len);
	}
}
