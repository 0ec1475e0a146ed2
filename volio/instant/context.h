/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The copy-on-write of one disk group on this node.
 *
 *   instant.c      the links of the group, and the calls from outside
 *   round.c        the agreement between the nodes (V133)
 *   waiter.c       the requests of this node's applications (V131, V134)
 *   coordinator.c  the copies for all nodes (V131)
 *   salvage.c      a copy whose source cannot be read in one piece (V144)
 *   trouble.c      what follows from the other errors (V136)
 *   fill.c         the copies in the background (V137)
 *   store.c        the tables on disk (V132)
 *   extents.c      changes and holes, for backups (V140)
 *   instant_io.c   the transfers of all of them
 */
#ifndef VX_VOLIO_INSTANT_CONTEXT_H
#define VX_VOLIO_INSTANT_CONTEXT_H

#include "base/timeouts.h"
#include "volio/cow/cow_format.h"
#include "volio/cow/cow_links.h"
#include "volio/engine/transfer.h"
#include "volio/instant/instant.h"

#define INSTANT_TICK_MS VX_DRL_TICK_MS

/*
 *             RESTART       own writes     all READY,            BEGIN          tables       all
 *                           have ended     one shape                            are read     LOADED
 *   PAUSED -----> DRAINING -----> READY --+--------------------+----> LOADING -----> LOADED ----->
 * RUNNING ^                                  +--> OPENING --------+
 *      +-- from any phase: another shape, an error, a stop      (the coordinator)
 */
enum round_phase {
	PHASE_PAUSED,
	PHASE_DRAINING,
	PHASE_READY,
	PHASE_OPENING,
	PHASE_LOADING,
	PHASE_LOADED,
	PHASE_RUNNING,
};

/* A set of members has a bit for each place in the view. */
struct round {
	uint64_t id;
	enum round_phase phase;
	uint32_t passed, tries;
	uint32_t ready, present, readers, loaded;
	bool shapes_differ;
	uint32_t self, coordinator; /* sets of one member */
	uint64_t *overdue;	    /* stores that must not be used */
	size_t overdue_count;
	uint64_t began_ms;
};

struct instant_io {
	struct vio_transfer transfer;
	LIST_ENTRY(instant_io) link;
	struct instant *instant;
	uint64_t volume;
	uint64_t store; /* for which it works; 0: it never times out */
	bool must_end;	/* Its owner learns of no time-out. */
	bool is_sent, is_overdue;
	uint32_t ticks;
	void (*done)(struct instant_io *io, int error); /* NULL: it was abandoned */
	void *ctx;
	uint32_t number; /* the owner's */
	uint8_t data[];
};

enum copy_state {
	COPY_WRITTEN,
	COPY_RUNNING,
	COPY_WAITING, /* for vxconfigd, which is to list a lost block */
	COPY_FAILED,  /* Its source does not answer, so the writes that need it fail. */
};

/* A range of a volume, as far as it lies in one volume that is not layered. */
struct part_range {
	struct volume *part; /* NULL: it is not loaded, or cannot be used */
	uint64_t offset, length;
};

/* The regions from step.region up to end, on their way into a table. */
struct copy {
	TAILQ_ENTRY(copy) link;
	struct store *store;
	struct cow_step step;
	uint32_t end;
	struct cow_entry entry; /* in a cache */
	uint32_t slot;
	enum copy_state state;
	struct instant_io *io; /* while it runs */
	bool is_background;
	uint64_t length;
	struct {
		uint64_t cursor; /* So many bytes are written, or listed as lost. */
		uint64_t confs;	 /* of both ends, when it last waited */
		uint64_t until_ms;
		uint32_t waits;	  /* with those configurations */
		uint64_t listing; /* So many bytes of the target, from the cursor on, are to be
				     listed. */
	} salvage;
};

struct fill {
	uint32_t first, end, cursor; /* the window, in regions */
	uint32_t queries;	     /* of the change maps, which are under way */
	bool must_repeat;	     /* The maps could not be read just now. */
	bool is_blank;	      /* V116: what the target has never held need not be zeroes yet. */
	bool has_lost_blocks; /* The target lists some (V98). */
	uint64_t *may_differ, *has_data, *holds_data; /* the two volumes; the source; the target */
};

struct store {
	struct cow_store cow; /* first */
	LIST_ENTRY(store) link;
	struct instant *instant;
	struct cow_link *filled; /* the link of a map volume; NULL: it is a cache */
	bool is_needed, is_linked;
	struct cow_header header; /* Only the coordinator knows its intents. */
	uint64_t sequence;	  /* of the table in memory */
	uint64_t acked[VX_NODES_MAX];

	/* One operation at a time: open, load or commit. */
	bool is_busy, is_open;
	struct gather part;
	uint32_t cursor;
	struct cow_table *loading;
	Vx__CowEntry *batch;
	size_t batch_count;

	/* The coordinator's. */
	TAILQ_HEAD(, copy) copies;
	uint32_t copy_count, copying;
	Vx__CowEntry *unsent; /* V134: the other nodes do not know these entries yet. */
	size_t unsent_count;
	uint32_t unsent_commits;
	bool is_awaited; /* Another node has asked for some of them. */
	uint64_t length, epoch, full_since_ms;
	uint64_t reported_ms[VX__INSTANT_NEED__INSTANT_FILLED + 1];
	struct fill fill;
};

enum trouble_phase { TROUBLE_NONE, TROUBLE_PROBING, TROUBLE_RETRYING, TROUBLE_GIVEN_UP };

/* The fields of a Vx__IodInstant. */
struct instant_need {
	uint64_t first, last, source;
};

struct waiter;
struct want;

struct instant {
	LIST_ENTRY(instant) link;
	struct iod *iod;
	char dgid[128];
	bool is_shared;
	struct cow_links links;
	uint64_t shape; /* 0: there are no links */
	LIST_HEAD(, store) stores;
	struct round round;
	LIST_HEAD(, instant_io) ios;
	uint32_t queries;
	struct loop_timer tick, later;
	bool must_follow;
	Vx__Cow **own; /* messages of a private group to itself */
	size_t own_count;

	TAILQ_HEAD(, waiter) waiters;
	uint64_t read_ms; /* the last read through a link; 0: none */
	bool is_asking;	  /* A WANT of this node is on its way. */

	TAILQ_HEAD(, want) wants;
	uint32_t remote_wants;
	uint32_t filling; /* copies in the background */
	bool is_starved;  /* A want waits for the end of another copy. */
	enum trouble_phase trouble;
	struct cow_place probed; /* the region of the origin that was read after the error */
	struct instant_io *probe;
	struct loop_timer retry;
	uint64_t troubled_ms, silence_logged_ms;
};

struct instants {
	LIST_HEAD(, instant) all;
	uint32_t rounds;
};

static inline struct store *store_of(const struct cow_link *link)
{
	return (struct store *)link->store;
}

static inline bool instant_is_running(const struct instant *instant)
{
	return instant->round.phase == PHASE_RUNNING;
}

static inline bool instant_coordinates(const struct instant *instant)
{
	return instant_is_running(instant) && instant->round.coordinator == instant->round.self;
}

/* ---- instant.c ---- */

struct instant *instant_find(const struct iod *iod, const char *dgid);
struct volume *instant_volume(const struct instant *instant, uint64_t rid);
struct part_range instant_part(const struct instant *instant, struct cow_place place,
			       uint64_t length);
/* Returns the store of the volume's link, or the store that it is itself, or NULL. */
const struct store *store_of_volume(const struct volume *volume);
/* Goes on with whatever can go on now. */
void instant_run(struct instant *instant);
/* The same from the event loop. */
void instant_run_later(struct instant *instant);
/* V55: returns true while disks may still be coming back from an outage. */
bool instant_in_outage(const struct instant *instant);

/* ---- round.c ---- */

void round_pause(struct instant *instant);
void round_restart(struct instant *instant);
/* Enters the next phase if its time has come. */
void round_advance(struct instant *instant);
void round_send(struct instant *instant, Vx__Cow *msg, Vx__CowKind kind);
/* V134: returns true if this node may read through the links now. It sees to it that it may soon.
 */
bool round_admits_read(struct instant *instant);
void round_deliver_own(struct instant *instant);
/* The coordinator has committed store->batch. */
void round_announce(struct store *store);
/* Sends the updates that were held back. */
void round_flush(struct instant *instant);

/* ---- waiter.c ---- */

void waiter_add(struct instant *instant, struct io_request *request);
void waiters_run(struct instant *instant);
void waiters_tick(struct instant *instant);
/* The coordinator has forgotten what they have asked for. */
void waiters_on_pause(struct instant *instant);
void waiters_on_answer(struct instant *instant, const Vx__CowRange *range, int error);
void waiters_fail(struct instant *instant, const struct volume *volume);

/* ---- coordinator.c ---- */

void coordinator_want(struct instant *instant, const Vx__CowRange *range, bool is_remote);
void coordinator_run(struct instant *instant);
void coordinator_stop(struct instant *instant);
/*
 * Works on a step of any kind. Returns 0, -EAGAIN if the store takes no more for now, or -EIO if
 * the step will not succeed.
 */
int coordinator_step(struct instant *instant, const struct cow_step *step, uint64_t volume,
		     bool is_background);
/* Fills the regions from the step's up to end without reading: with zeroes, or as they are. */
void coordinator_fill_run(const struct cow_step *step, uint32_t end);
bool store_is_copying(const struct store *store, const struct cow_step *step);
void copy_free(struct copy *copy);
/* Returns false if a table is missing. */
bool copy_locate(const struct copy *copy, struct cow_place *out_from);
struct cow_place copy_target(const struct copy *copy);
/* Ends the transfers of the copy, whose last one has written to that volume. */
void copy_finish(struct copy *copy, uint64_t volume, int error);
/* Tells vxconfigd, unless that was done a moment ago. */
void coordinator_report(struct store *store, Vx__InstantNeed need, struct instant_need about);

/* ---- salvage.c ---- */

/* Goes on with the copy from its cursor. It may free the copy. */
void salvage_run(struct copy *copy);
/* Resumes the copies of the store that have waited, and frees those that failed a while ago. */
void salvage_resume(struct store *store);

/* ---- trouble.c ---- */

/* A copy has failed in this volume. The first one frees all copies of the store. */
void trouble_on_write(struct store *store, uint64_t volume, int error);
void trouble_on_read(struct instant *instant, const struct cow_step *step, uint64_t volume,
		     int error);
/* A write to the volume needs a link that has failed. Returns -EAGAIN, or -EIO if it must fail. */
int trouble_on_step(struct instant *instant, const struct cow_step *step, uint64_t volume);
/* The disks of a source do not answer. Returns true if the next node tries, in a new round. */
bool trouble_on_silence(struct instant *instant, uint64_t volume, int error);
/* V55: a node learns of an outage only while it has a request that waits for the disks. */
void trouble_ask_for_outage(struct instant *instant, const struct cow_link *link);
void trouble_end(struct instant *instant);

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
/* Adds an entry to the table, for which the nodes that read must acknowledge that sequence. */
void store_apply(struct store *store, const Vx__CowEntry *entry, uint64_t sequence);

/* ---- instant_io.c ---- */

/* It is freed when done() returns without having sent it again. */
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
