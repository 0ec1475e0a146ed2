// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V133: the agreement between the nodes. During a session all nodes have the same links and tables,
 * and each store has one coordinator. context.h draws the phases. Cow.round is the session's id.
 */
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "volio/instant/context.h"
#include "volio/link/cluster.h"

#define UPDATE_COMMITS 4

/* ---- members and messages ---- */

static const Vx__View *session_view(const struct instant *instant)
{
	return instant->is_shared ? cluster_view(instant->iod->cluster) : NULL;
}

static uint32_t members_all(const struct instant *instant)
{
	const Vx__View *view = session_view(instant);

	return view != NULL ? bits_lowest((uint32_t)view->n_member) : 1;
}

uint32_t session_member(const struct instant *instant, uint32_t nodeid)
{
	const Vx__View *view = session_view(instant);

	for (size_t i = 0; view != NULL && i < view->n_member; i++) {
		if (view->member[i]->nodeid == nodeid) {
			return 1u << i;
		}
	}
	return view != NULL ? 0 : 1;
}

static uint32_t own_nodeid(const struct instant *instant)
{
	return session_view(instant) != NULL ? session_view(instant)->self : 0;
}

static void cow_send(struct iod *iod, Vx__Cow *cow)
{
	Vx__IodMsg msg = VX__IOD_MSG__INIT;

	msg.body_case = VX__IOD_MSG__BODY_COW;
	msg.cow = cow;
	cluster_send(iod->cluster, &msg);
}

void session_send(struct instant *instant, Vx__Cow *msg, Vx__CowKind kind)
{
	msg->dgid = instant->dgid;
	msg->kind = kind;
	msg->round = msg->round ?: instant->session.id;
	if (instant->is_shared) {
		cow_send(instant->iod, msg);
	} else {
		PROTO_ADD(instant->loopback, instant->loopback_count, proto_clone(msg));
		instant_run_later(instant);
	}
}

static Vx__CowTable table_of(const struct store *store)
{
	Vx__CowTable table = VX__COW_TABLE__INIT;

	table.rid = store->cow.rid;
	table.id = store->header.id;
	table.sequence = store->header.sequence;
	table.chunks = store->header.chunks;
	table.is_written = store->header.is_written;
	return table;
}

/* ---- the beginning of a session ---- */

void session_pause(struct instant *instant)
{
	instant->session.phase = SESSION_PAUSED;
	coordinator_stop(instant);
	waiters_on_pause(instant);
}

static bool store_has_rid(const struct instant *instant, uint64_t rid)
{
	const struct store *store = LIST_FIRST(&instant->stores);

	while (store != NULL && store->cow.rid != rid) {
		store = LIST_NEXT(store, entry);
	}
	return store != NULL;
}

void session_restart(struct instant *instant)
{
	const struct session *session = &instant->session;
	Vx__Cow msg = VX__COW__INIT;

	session_pause(instant);
	if (!instant->is_shared || cluster_all_hear(instant->iod->cluster)) {
		msg.round =
			(uint64_t)own_nodeid(instant) << 32 | ++instant->iod->instants->sessions;
		msg.passed = session->passed;
		msg.tries = session->tries;
		for (size_t i = 0; i < session->choice_count; i++) {
			if (store_has_rid(instant, session->choice[i].rid)) {
				PROTO_ADD(msg.choice, msg.n_choice, &session->choice[i]);
			}
		}
		session_send(instant, &msg, VX__COW_KIND__COW_RESTART);
		free(msg.choice);
	}
}

static void on_restart(struct instant *instant, const Vx__Cow *msg)
{
	const uint64_t failing_ms = instant->session.tries > 0 ? instant->session.failing_ms : 0;

	session_pause(instant);
	free(instant->session.overdue);
	free(instant->session.choice);
	instant->session =
		(struct session){ .id = msg->round,
				  .phase = SESSION_DRAINING,
				  .passed = msg->passed,
				  .tries = msg->tries,
				  .failing_ms = msg->tries > 0 ? failing_ms ?: clock_ms() : 0,
				  .self = session_member(instant, own_nodeid(instant)),
				  .began_ms = clock_ms() };
	for (size_t i = 0; i < msg->n_choice; i++) {
		Vx__CowChoice choice = VX__COW_CHOICE__INIT;

		choice.rid = msg->choice[i]->rid;
		choice.nodeid = msg->choice[i]->nodeid;
		PROTO_ADD(instant->session.choice, instant->session.choice_count, choice);
	}
}

static bool stores_are_idle(const struct instant *instant)
{
	const struct store *store = LIST_FIRST(&instant->stores);

	while (store != NULL && !store->is_busy) {
		store = LIST_NEXT(store, entry);
	}
	return store == NULL;
}

static bool list_has(const uint64_t *list, size_t count, uint64_t rid)
{
	while (count > 0 && list[count - 1] != rid) {
		count--;
	}
	return count > 0;
}

/* Another transfer of this node to that store would hang as well. */
static bool store_hangs_here(const struct store *store)
{
	const struct instant_io *io = LIST_FIRST(&store->instant->ios);

	while (io != NULL && !(io->is_overdue && io->is_trial && io->store == store->cow.rid)) {
		io = LIST_NEXT(io, entry);
	}
	return io != NULL;
}

static void send_ready(struct instant *instant)
{
	Vx__Cow msg = VX__COW__INIT;

	for (const struct instant_io *io = LIST_FIRST(&instant->ios); io != NULL;
	     io = LIST_NEXT(io, entry)) {
		if (io->is_overdue && !io->is_trial &&
		    !list_has(msg.overdue, msg.n_overdue, io->store)) {
			PROTO_ADD(msg.overdue, msg.n_overdue, io->store);
		}
	}
	session_flush(instant);
	msg.link_set = instant->link_set;
	msg.reads = instant->read_ms != 0;
	instant->session.phase = SESSION_READY;
	session_send(instant, &msg, VX__COW_KIND__COW_READY);
	free(msg.overdue);
}

/* A node with other links is about to load a change, and will then begin the next session. */
static void on_ready(struct instant *instant, uint32_t member, const Vx__Cow *msg)
{
	struct session *session = &instant->session;

	session->ready |= member;
	session->present |= msg->link_set != 0 ? member : 0;
	session->readers |= msg->link_set != 0 && msg->reads ? member : 0;
	session->link_sets_differ |= msg->link_set != 0 && msg->link_set != instant->link_set;
	for (size_t i = 0; i < msg->n_overdue; i++) {
		PROTO_ADD(session->overdue, session->overdue_count, msg->overdue[i]);
	}
	if (session->ready != members_all(instant) || session->link_sets_differ ||
	    instant->link_set == 0) {
		return;
	}
	session->opening = coordinators_choose(instant);
	if ((session->opening & session->self) == 0) {
		return;
	}
	session->phase = SESSION_OPENING;
	for (struct store *store = LIST_FIRST(&instant->stores); store != NULL;
	     store = LIST_NEXT(store, entry)) {
		store->is_open = false;
		if (store->is_needed && store->coordinator == session->self &&
		    !store_hangs_here(store) &&
		    !list_has(session->overdue, session->overdue_count, store->cow.rid)) {
			store_open(store);
		}
	}
}

static void send_begin(struct instant *instant)
{
	Vx__Cow msg = VX__COW__INIT;

	for (const struct store *store = LIST_FIRST(&instant->stores); store != NULL;
	     store = LIST_NEXT(store, entry)) {
		const Vx__CowTable table = table_of(store);

		if (store->is_open) {
			PROTO_ADD(msg.table, msg.n_table, proto_clone(&table));
		}
	}
	instant->session.phase = SESSION_READY;
	session_send(instant, &msg, VX__COW_KIND__COW_BEGIN);
	proto_free_list(msg.table, msg.n_table);
}

static void store_begin(struct store *store, const Vx__Cow *msg)
{
	const Vx__CowTable *table = NULL;

	for (size_t i = 0; i < msg->n_table; i++) {
		table = msg->table[i]->rid == store->cow.rid ? msg->table[i] : table;
	}
	if (table == NULL || store_hangs_here(store)) {
		store_drop_table(store);
		return;
	}
	store->cow.unstable_count = 0;
	store->cow.is_written = table->is_written;
	memset(store->acked, 0, sizeof(store->acked));
	if (store->cow.table == NULL || store->sequence != table->sequence) {
		store_load(store, table);
	}
}

static void on_begin(struct instant *instant, uint32_t member, const Vx__Cow *msg)
{
	struct session *session = &instant->session;

	session->opening &= ~member;
	if (session->opening == 0 || LIFE_MUTANT(V183_BEGIN)) {
		session->phase = SESSION_LOADING;
	}
	for (struct store *store = LIST_FIRST(&instant->stores); store != NULL;
	     store = LIST_NEXT(store, entry)) {
		if (store->coordinator == member) {
			store_begin(store, msg);
		}
	}
}

void session_advance(struct instant *instant)
{
	Vx__Cow msg = VX__COW__INIT;
	enum session_phase phase = instant->session.phase;

	if (phase == SESSION_DRAINING && !instant->links_changed && stores_are_idle(instant) &&
	    !instant_is_writing(instant)) {
		send_ready(instant);
	} else if (phase == SESSION_OPENING && stores_are_idle(instant)) {
		send_begin(instant);
	} else if (phase == SESSION_LOADING && stores_are_idle(instant)) {
		instant->session.phase = SESSION_LOADED;
		session_send(instant, &msg, VX__COW_KIND__COW_LOADED);
	}
}

/* ---- changes of a table (V134) ---- */

bool session_admits_read(struct instant *instant)
{
	if (instant->awaits_view && (instant->session.readers & instant->session.self) == 0) {
		return false;
	}
	instant->read_ms = clock_ms() ?: 1;
	if (instant_is_running(instant) &&
	    (instant->session.readers & instant->session.self) == 0) {
		session_restart(instant);
	}
	return instant_is_running(instant);
}

/* V208: during a fencing, a write would wait for such a reader until the next view. */
void session_end_reading(struct instant *instant)
{
	const struct session *session = &instant->session;

	if (instant_is_running(instant) && !instant->awaits_view &&
	    instant->failure == FAILURE_NONE && (session->readers & session->self) != 0 &&
	    session->present != session->self && !LIFE_MUTANT(V134_IDLE)) {
		session_restart(instant);
	}
}

/* An entry is stable once every reader but the coordinator and this node has acknowledged it. */
static void store_stabilize(struct store *store)
{
	const struct session *session = &store->instant->session;
	uint32_t awaited = session->readers & ~session->self & ~store->coordinator;
	uint64_t stable = store->sequence;
	size_t kept = 0;

	for (; awaited != 0 && !LIFE_MUTANT(V134_ACK); awaited &= awaited - 1) {
		stable = MIN(stable, store->acked[__builtin_ctz(awaited)]);
	}
	for (size_t i = 0; i < store->cow.unstable_count; i++) {
		if (store->cow.unstable[i].sequence > stable) {
			store->cow.unstable[kept++] = store->cow.unstable[i];
		}
	}
	store->cow.unstable_count = kept;
}

static void store_send_update(struct store *store)
{
	Vx__CowTable table = table_of(store), *tables = &table;
	Vx__CowEntry *entry[2 * VX_COW_BATCH_MAX];
	Vx__Cow msg = VX__COW__INIT;

	for (size_t i = 0; i < store->unsent_count; i++) {
		entry[i] = &store->unsent[i];
	}
	/* The header may be that of the next commit already. */
	table.sequence = store->sequence;
	table.is_written = store->cow.is_written;
	msg.table = &tables;
	msg.n_table = 1;
	msg.entry = entry;
	msg.n_entry = store->unsent_count;
	msg.commits = store->unsent_commits;
	if (msg.commits > 0 && members_all(store->instant) != 1) {
		session_send(store->instant, &msg, VX__COW_KIND__COW_UPDATE);
	}
	store->unsent_count = store->unsent_commits = 0;
	store->is_awaited = false;
}

void session_flush(struct instant *instant)
{
	for (struct store *store = LIST_FIRST(&instant->stores); store != NULL;
	     store = LIST_NEXT(store, entry)) {
		store_send_update(store);
	}
}

/*
 * A node that lacks an entry asks for it, so an update can wait unless a node reads or has asked. A
 * message costs more than a commit, so that node also waits for a few commits that follow at once.
 */
void session_announce(struct store *store)
{
	const struct instant *instant = store->instant;

	for (size_t i = 0; i < store->batch_count; i++) {
		PROTO_ADD(store->unsent, store->unsent_count, store->batch[i]);
	}
	store->unsent_commits++;
	store->is_awaited |= instant->remote_requests > 0;

	bool is_followed =
		store->copy_count > store->copying && store->unsent_commits < UPDATE_COMMITS;

	if ((store->is_awaited && !is_followed) || store->unsent_count >= VX_COW_BATCH_MAX ||
	    (instant->session.readers & ~instant->session.self) != 0) {
		store_send_update(store);
	}
	store_stabilize(store);
}

/* An UPDATE also counts between sessions. A node that misses one reloads the table at BEGIN. */
static void on_update(struct instant *instant, uint32_t member, const Vx__Cow *msg)
{
	const struct session *session = &instant->session;
	const Vx__CowTable *table = msg->table[0];
	struct store *store = store_find(instant, table->rid, table->id);
	Vx__Cow ack = VX__COW__INIT;

	if (member == session_member(instant, own_nodeid(instant))) {
		return;
	}
	if (store != NULL && store->cow.table != NULL &&
	    store->sequence + msg->commits == table->sequence) {
		for (size_t i = 0; i < msg->n_entry; i++) {
			store_apply(store, msg->entry[i], table->sequence);
		}
		store->sequence = table->sequence;
		store->cow.is_written = table->is_written;
		store_stabilize(store);
	} else if (store != NULL && !store->is_busy) {
		store_drop_table(store);
	}
	if (msg->round == session->id && (session->readers & session->self) != 0) {
		ack.table = msg->table;
		ack.n_table = 1;
		session_send(instant, &ack, VX__COW_KIND__COW_ACK);
	}
}

static void on_ack(struct instant *instant, uint32_t member, const Vx__CowTable *table)
{
	struct store *store = store_find(instant, table->rid, table->id);

	if (store != NULL) {
		store->acked[__builtin_ctz(member)] = table->sequence;
		store_stabilize(store);
	}
}

/* ---- receiving ---- */

static void on_ranges(struct instant *instant, uint32_t from, const Vx__Cow *msg)
{
	const bool is_want = msg->kind == VX__COW_KIND__COW_WANT;

	instant->is_asking &= !is_want || from != own_nodeid(instant);
	for (size_t i = 0; i < msg->n_range; i++) {
		struct store *head = local_family_of(instant, msg->range[i]->vol_rid);

		if (!is_want) {
			waiters_on_answer(instant, msg->range[i], msg->error);
		} else if (head != NULL && !coordinator_choice_on_request(head, from)) {
			session_flush(instant);
			coordinator_request(instant, msg->range[i], true);
		}
	}
}

static void on_message_of_session(struct instant *instant, uint32_t from, const Vx__Cow *msg)
{
	const uint32_t member = session_member(instant, from);
	struct session *session = &instant->session;
	bool is_present = (session->present & session->self) != 0;

	if (msg->kind == VX__COW_KIND__COW_READY) {
		on_ready(instant, member, msg);
	} else if (msg->kind == VX__COW_KIND__COW_BEGIN && is_present) {
		on_begin(instant, member, msg);
	} else if (msg->kind == VX__COW_KIND__COW_LOADED && is_present) {
		session->loaded |= member;
		session->phase =
			session->loaded == session->present ? SESSION_RUNNING : session->phase;
	} else if (msg->kind == VX__COW_KIND__COW_ACK && msg->n_table == 1) {
		on_ack(instant, member, msg->table[0]);
	} else if (instant_is_running(instant)) {
		on_ranges(instant, from, msg);
	}
}

static void session_receive(struct instant *instant, uint32_t from, const Vx__Cow *msg)
{
	uint32_t member = session_member(instant, from);

	if (member == 0) {
		return;
	}
	if (msg->kind == VX__COW_KIND__COW_RESTART) {
		on_restart(instant, msg);
	} else if (msg->kind == VX__COW_KIND__COW_UPDATE && msg->n_table == 1) {
		on_update(instant, member, msg);
	} else if (msg->round == instant->session.id && instant->session.phase != SESSION_PAUSED) {
		on_message_of_session(instant, from, msg);
	}
	instant_run(instant);
}

void instant_receive(struct iod *iod, uint32_t from, const Vx__Cow *msg)
{
	struct instant *instant = instant_find(iod, msg->dgid);
	Vx__Cow absent = VX__COW__INIT;

	if (instant != NULL && instant->is_shared) {
		session_receive(instant, from, msg);
	} else if (msg->kind == VX__COW_KIND__COW_RESTART) {
		absent.dgid = msg->dgid;
		absent.kind = VX__COW_KIND__COW_READY;
		absent.round = msg->round;
		cow_send(iod, &absent);
	}
}

void session_run_loopback(struct instant *instant)
{
	for (size_t i = 0; i < instant->loopback_count; i++) {
		Vx__Cow *msg = instant->loopback[i];

		session_receive(instant, 0, msg);
		proto_free(msg);
	}
	instant->loopback_count = 0;
}
