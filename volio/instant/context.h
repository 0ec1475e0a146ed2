/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The state of copy-on-write for one disk group on this node. Main thread only.
 *
 * A link ties a volume to the source from which it reads the regions that it does not hold. The
 * link's store, a cache or a map volume, has a table of the regions that were copied. One node,
 * the store's coordinator, makes its copies and writes its table. The others send it requests.
 *
 *   instant.c      keeps the links of the group, and takes the calls from outside
 *   session.c      makes the nodes agree on links, tables and coordinators (V133)
 *   coordinator_choice.c chooses the coordinators, which follow the writers (V183)
 *   waiter.c       holds this node's application I/O until it can go on (V131, V134)
 *   coordinator.c  copies old data for the writes of all nodes (V131)
 *   ahead.c        copies ahead of an ascending writer (V210)
 *   salvage.c      copies a region that has unreadable blocks (V144)
 *   failure.c      handles the other errors (V136)
 *   fill.c         copies in the background (V137)
 *   store.c        reads and writes the tables (V132)
 *   extents.c      lists changes and holes, for backups (V140)
 *   instant_io.c   does the disk I/O of all of them
 */
#ifndef VX_VOLIO_INSTANT_CONTEXT_H
#define VX_VOLIO_INSTANT_CONTEXT_H

#include "base/timeouts.h"
#include "volio/config/io_wait.h"
#include "volio/cow/cow_format.h"
#include "volio/cow/cow_links.h"
#include "volio/cow/cow_streams.h"
#include "volio/cow/cow_writers.h"
#include "volio/engine/transfer.h"
#include "volio/instant/instant.h"

#define INSTANT_TICK_MS VX_DRL_TICK_MS

/*
 * The phases of a session on one node. The words above the arrows are messages. Changed links, an
 * error or the end of the view lead from any phase back to PAUSED.
 *
 *          RESTART                     all BEGIN                     all LOADED
 *   PAUSED ------> DRAINING ---> READY --------> LOADING ---> LOADED ---------> RUNNING
 *                     all READY,  | ^
 *                     same links  v |
 *                               OPENING (only a coordinator)
 */
enum session_phase {
	SESSION_PAUSED,
	SESSION_DRAINING,
	SESSION_READY,
	SESSION_OPENING,
	SESSION_LOADING,
	SESSION_LOADED,
	SESSION_RUNNING,
};

/* In the sets of members, bit i stands for member i of the view. */
#define TRIES_OF_HANG \
	(2 * VX_NODES_MAX) /* V136: a store that has timed out is not tried again. \
			    */

struct session {
	uint64_t id;
	enum session_phase phase;
	uint32_t passed;	   /* how often the role of coordinator has moved on */
	uint32_t tries;		   /* the sessions in a row that an error has ended */
	uint64_t failing_ms;	   /* when the second of them began; 0: there is none */
	uint32_t ready, loaded;	   /* the members that have sent READY and LOADED */
	uint32_t present, readers; /* those that have links, and that read through them */
	bool link_sets_differ;
	uint32_t self;	       /* a set of one member */
	uint32_t opening;      /* the coordinators whose BEGIN is still to come */
	Vx__CowChoice *choice; /* V183 */
	size_t choice_count;
	uint64_t *overdue; /* the stores on which a transfer has timed out */
	size_t overdue_count;
	uint64_t began_ms;
};

struct instant_io {
	struct vio_transfer transfer;
	LIST_ENTRY(instant_io) entry;
	struct instant *instant;
	uint64_t volume;
	uint64_t store; /* the store that it serves; 0: it never times out */
	bool must_end;	/* After a time-out, done() still waits for the real end. */
	bool is_sent, is_overdue;
	bool is_trial; /* V183: a read timed out as the store was handed over, perhaps only on this
			  node */
	uint32_t ticks;
	void (*done)(struct instant_io *io, int error); /* NULL: it was abandoned */
	void *ctx;
	uint32_t number; /* for the caller's use */
	uint8_t data[];
};

enum copy_state {
	COPY_WRITTEN,
	COPY_RUNNING,
	COPY_WAITING, /* vxconfigd has yet to list an unreadable block. */
	COPY_FAILED,  /* Its source does not answer, so the writes that need it fail. */
};

/* The first piece of a range, in a plain volume or in one subvolume of a layered volume. */
struct part_range {
	struct volume *part; /* NULL: it is not loaded, or cannot be used */
	uint64_t offset, length;
};

/* A copy of the regions from step.region up to end. It lasts until a commit takes it. */
struct copy {
	TAILQ_ENTRY(copy) entry;
	struct store *store;
	struct cow_step step;
	uint32_t end;
	struct cow_entry table_entry; /* only in a cache */
	uint32_t slot;
	enum copy_state state;
	struct instant_io *io; /* while it runs */
	bool is_background;
	bool is_ahead; /* V210: no write has asked for it yet. */
	uint64_t length;
	struct {
		uint64_t cursor; /* So many bytes are written, or listed as lost. */
		uint64_t confs;	 /* the configuration counts of both ends at the last wait */
		uint64_t until_ms;
		uint32_t waits;	  /* how often it has waited with those counts */
		uint64_t listing; /* the bytes from the cursor on that the target is to list */
	} salvage;
};

struct fill {
	uint32_t first, end, cursor; /* the window, in regions */
	uint32_t queries;	     /* of the change maps, still under way */
	bool must_repeat;	     /* The maps could not be read just now. */
	bool is_blank;	      /* V116: the unused space of the target may not be zeroed yet. */
	bool has_lost_blocks; /* The target lists unreadable blocks (V98). */
	uint64_t *may_differ, *source_data, *target_data; /* a bit for each region of the window */
};

struct store {
	struct cow_store cow; /* comes first, for store_of() */
	LIST_ENTRY(store) entry;
	struct instant *instant;
	struct cow_link *filled; /* the link of a map volume; NULL: it is a cache */
	bool is_needed, is_linked;
	uint32_t coordinator;	    /* a set of one member; valid once all are READY */
	struct cow_writers writers; /* of the family that it heads */
	bool is_claimed;	    /* V208: this node has made itself that family's coordinator. */
	struct cow_header header;   /* Only the coordinator knows its intents. */
	uint64_t sequence;	    /* of the table in memory */
	uint64_t acked[VX_NODES_MAX];
	uint64_t pool_full_since_ms,
		pool_full_until_ms; /* V62: its writes have failed with ENOSPC. */

	/* A store runs one operation at a time: open, load or commit. */
	bool is_busy, is_open;
	struct gather stage;
	uint32_t cursor;
	struct cow_table *loading;
	Vx__CowEntry *batch;
	size_t batch_count;

	/* Only the coordinator uses the rest. */
	TAILQ_HEAD(, copy) copies;
	uint32_t copy_count, copying;
	Vx__CowEntry *unsent; /* V134: the other nodes do not know these entries yet. */
	size_t unsent_count;
	uint32_t unsent_commits;
	bool is_awaited; /* Another node has asked for some of them. */
	uint64_t length, epoch, full_since_ms;
	uint64_t reported_ms[VX__INSTANT_NEED__INSTANT_FILLED + 1];
	struct fill fill;
	uint64_t batch_bytes, batch_began_ms; /* what the fill has copied since its last rest */
	struct loop_timer rest;
};

enum failure_phase { FAILURE_NONE, FAILURE_PROBING, FAILURE_RETRYING, FAILURE_GIVEN_UP };

/* The fields of a Vx__IodInstant. */
struct instant_need {
	uint64_t first, last, source;
};

struct waiter;
struct copy_request;

struct instant {
	LIST_ENTRY(instant) entry;
	struct iod *iod;
	char dgid[128];
	bool is_shared;
	struct cow_links links;
	uint64_t link_set; /* a hash of the links; 0: there are none */
	LIST_HEAD(, store) stores;
	struct session session;
	LIST_HEAD(, instant_io) ios;
	uint32_t queries;
	struct loop_timer tick, later;
	bool links_changed;
	Vx__Cow **loopback; /* the messages that a private group has sent to itself */
	size_t loopback_count;

	TAILQ_HEAD(, waiter) waiters;
	uint64_t read_ms; /* the last read through a link; 0: none */
	bool is_asking;	  /* A WANT of this node is on its way. */

	TAILQ_HEAD(, copy_request) requests;
	struct cow_streams streams;
	uint32_t remote_requests;
	uint64_t requested_ms; /* when a write of any node last asked for a copy */
	uint32_t filling;      /* copies in the background */
	bool is_starved;       /* A request waits for the end of another copy. */
	enum failure_phase failure;
	struct cow_place probed; /* the region of the origin that was read after the error */
	struct instant_io *probe;
	struct loop_timer retry;
	uint64_t last_error_ms, down_logged_ms, first_probe_ms, last_probe_ms;
	bool awaits_disks; /* V214: the last try has failed for disks that another node reaches. */
	bool awaits_view;  /* V208: the session has outlived its view. */
};

struct instants {
	LIST_HEAD(, instant) all;
	uint32_t sessions;
};

static inline struct store *store_of(const struct cow_link *link)
{
	return (struct store *)link->store;
}

static inline uint64_t link_origin(const struct cow_link *link)
{
	return link->conf.kind == VX__LINK_KIND__LINK_RESTORE ? link->volume : link->conf.source;
}

static inline bool instant_is_running(const struct instant *instant)
{
	return instant->session.phase == SESSION_RUNNING;
}

/* Returns true if this node is the store's coordinator in a running session. */
static inline bool store_is_local(const struct store *store)
{
	return instant_is_running(store->instant) &&
	       store->coordinator == store->instant->session.self;
}

/* Returns the store that heads the family of the volume's links if that is local, or NULL. */
static inline struct store *local_family_of(const struct instant *instant, uint64_t volume)
{
	struct store *head = (struct store *)cow_family_of(&instant->links, volume);

	return head != NULL && store_is_local(head) ? head : NULL;
}

/* ---- instant.c ---- */

struct instant *instant_find(const struct iod *iod, const char *dgid);
struct volume *instant_volume(const struct instant *instant, uint64_t rid);
struct part_range instant_part(const struct instant *instant, struct cow_place place,
			       uint64_t length);
/* Returns the store of the volume's link, or the store that it is itself, or NULL. */
const struct store *store_of_volume(const struct volume *volume);
/* Advances the session, the waiting I/O and the copies as far as they can go now. */
void instant_run(struct instant *instant);
/* Schedules instant_run() in the event loop. */
void instant_run_later(struct instant *instant);
/* V55: returns true while disks may still be coming back from an outage. */
bool instant_in_outage(const struct instant *instant);
/* V62: returns true while the pool of a store is full, and may still get space in time. */
bool instant_awaits_space(const struct instant *instant);
uint64_t instant_wait_limit_ms(const struct instant *instant, enum io_wait wait);

/* ---- session.c ---- */

/* Returns the member with that node id as a set, which is empty if the view has none. */
uint32_t session_member(const struct instant *instant, uint32_t nodeid);
void session_pause(struct instant *instant);
void session_restart(struct instant *instant);
/* Enters the next phase if the work of the current one has ended. */
void session_advance(struct instant *instant);
void session_send(struct instant *instant, Vx__Cow *msg, Vx__CowKind kind);
/* V134: returns true if this node may read through the links. If not, it arranges for that. */
bool session_admits_read(struct instant *instant);
/* This node has not read for long. The next session does not wait for its acknowledgements. */
void session_end_reading(struct instant *instant);
void session_run_loopback(struct instant *instant);
/* Tells the other nodes of store->batch, which the coordinator has committed. */
void session_announce(struct store *store);
/* Sends the updates that were held back. */
void session_flush(struct instant *instant);

/* ---- coordinator_choice.c ---- */

/* Gives each store its coordinator, when all members are READY. Returns the set of them. */
uint32_t coordinators_choose(struct instant *instant);
/* Returns true while new coordinators are opening their stores. */
bool session_changes_coordinator(const struct session *session);
/*
 * A node has asked for a copy in the family that this local store heads. Returns true if that node
 * is to be the coordinator now, for which a new session has begun.
 */
bool coordinator_choice_on_request(struct store *head, uint32_t nodeid);
/* V208: makes this node the coordinator for the origins that only it can write. */
void coordinator_choice_claim(struct instant *instant);

/* ---- waiter.c ---- */

void waiter_add(struct instant *instant, struct io_request *request);
void waiters_run(struct instant *instant);
void waiters_tick(struct instant *instant);
/* The coordinator has dropped all requests, so each waiter will ask again. */
void waiters_on_pause(struct instant *instant);
void waiters_on_answer(struct instant *instant, const Vx__CowRange *range, int error);
void waiters_fail(struct instant *instant, const struct volume *volume);

/* ---- coordinator.c ---- */

void coordinator_request(struct instant *instant, const Vx__CowRange *range, bool is_remote);
void coordinator_run(struct instant *instant);
void coordinator_stop(struct instant *instant);
/*
 * Starts the copy that a step needs, unless it is under way. Returns 0, -EAGAIN if the store takes
 * no more copies for now, or -EIO if the step will not succeed.
 */
[[nodiscard]] int coordinator_step(struct instant *instant, const struct cow_step *step,
				   uint64_t volume, bool is_background);
/* Starts a copy to a shared slot that no write needs yet, unless it is under way. */
void coordinator_copy_ahead(const struct cow_step *step);
/* Fills the regions up to end without a read: it zeroes them, or only marks them as filled. */
void coordinator_fill_range(const struct cow_step *step, uint32_t end);
bool store_is_copying(const struct store *store, const struct cow_step *step);
void copy_free(struct copy *copy);
/* Finds the data that the copy reads. Returns false if a table is missing. */
bool copy_locate(const struct copy *copy, struct cow_place *out_from);
struct cow_place copy_target(const struct copy *copy);
/* Takes the result of the last write of a copy, which went to that volume. */
void copy_finish(struct copy *copy, uint64_t volume, int error);
/* Sends vxconfigd an event, unless the store has just sent one of that kind. */
void coordinator_report(struct store *store, Vx__InstantNeed need, struct instant_need about);

/* ---- ahead.c ---- */

void ahead_on_request(struct instant *instant, const Vx__CowRange *range);
/* Starts the copies ahead of the writers, as far as the stores have room for them. */
void ahead_run(struct instant *instant);

/* ---- salvage.c ---- */

/* Continues the copy at its cursor. The copy may be freed when this returns. */
void salvage_run(struct copy *copy);
/* Resumes the copies of the store that have waited, and frees those that failed a while ago. */
void salvage_resume(struct store *store);

/* ---- failure.c ---- */

/* The write or read of a copy has failed. A failed write frees all copies of the store. */
void failure_on_write(struct store *store, uint64_t volume, int error);
void failure_on_read(struct instant *instant, const struct cow_step *step, uint64_t volume,
		     int error);
/* A write to the volume needs a link that has failed. Returns -EAGAIN, or -EIO if it must fail. */
[[nodiscard]] int failure_on_step(struct instant *instant, const struct cow_step *step,
				  uint64_t volume);
/* A source's disks do not answer. Returns true if the next node tries, in a new session. */
bool failure_on_source_down(struct instant *instant, uint64_t volume, int error);
/* V55: reads from the origin, because a node notices an outage only while a request waits. */
void failure_probe_for_outage(struct instant *instant, const struct cow_link *link);
void failure_end(struct instant *instant);

/* ---- fill.c ---- */

void fill_run(struct store *store);
void fill_free(struct fill *fill);

/* ---- store.c ---- */

struct store *store_get(struct instant *instant, uint64_t rid, uint64_t id);
struct store *store_find(const struct instant *instant, uint64_t rid, uint64_t id);
void store_free(struct store *store);
void store_drop_copies(struct store *store);
void store_drop_table(struct store *store);
/* Each of these clears store->is_busy when it ends, and calls instant_run(). */
void store_open(struct store *store);
void store_load(struct store *store, const Vx__CowTable *table);
void store_commit(struct store *store);
/* Adds an entry to the table. Writes rely on it once all readers have acknowledged the sequence. */
void store_apply(struct store *store, const Vx__CowEntry *entry, uint64_t sequence);

/* ---- instant_io.c ---- */

/* The transfer is freed when its done() returns without having sent it again. */
struct instant_io *instant_io_new(struct instant *instant, const struct store *store, size_t size,
				  void *ctx);
void instant_io_send(struct instant_io *io, enum io_kind kind, struct cow_place place,
		     uint64_t length, void (*done)(struct instant_io *io, int error));
/* Runs unreadable_find() in place of a transfer. done() gets 0 if that has found a block. */
void instant_io_search(struct instant_io *io, struct part_range range,
		       void (*done)(struct instant_io *io, int error));
void instant_ios_tick(struct instant *instant);
/* Returns true while a write of this node is under way that has not timed out. */
bool instant_is_writing(const struct instant *instant);

#endif
