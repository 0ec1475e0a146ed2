/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A lane: one I/O thread with its own ring, and the volumes and connections that belong to it.
 *
 * Everything of a volume that I/O touches is used by its lane only: no lock anywhere. The main
 * thread reaches a lane by calls (lane_call_send); a lane reaches the main thread by mails. V2:
 * lanes never block but in the ring, never log, and allocate nothing for a request.
 */
#ifndef VX_VOLIO_LANE_H
#define VX_VOLIO_LANE_H

#include <pthread.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

#include "volio/engine/pool.h"
#include "volio/os/mailbox.h"
#include "volio/os/ring.h"

struct vio;
struct io_request;
struct io_leg;
struct hole;
struct copy_engine;
struct ring_team;
struct watch;

/* Something that is done once at the end of a round, whatever happened in it. */
struct lane_end {
	TAILQ_ENTRY(lane_end) link;
	void (*run)(struct lane_end *end);
	bool queued;
};

TAILQ_HEAD(lane_end_list, lane_end);
TAILQ_HEAD(io_request_list, io_request);
SLIST_HEAD(io_leg_list, io_leg);
LIST_HEAD(vio_list, vio);
LIST_HEAD(watch_list, watch);

struct lane {
	struct ring *ring;
	enum ring_kind ring_kind;
	struct ring_team *team;
	struct mailbox in;
	struct mailbox *main; /* of the main thread */
	struct ring_op tick_op;
	uint64_t now_us; /* read once a round */
	_Atomic uint64_t used_until_us; /* so long it counts as used by applications */
	_Atomic uint32_t stall_ms; /* V61; set by the main thread */
	_Atomic uint64_t lease_until_us; /* R40; set by the main thread */
	bool lacks_lease;		 /* ... that time has passed */
	_Atomic bool is_cut_off; /* V200: the node cannot reach some host; set by the main thread */
	_Atomic uint64_t fss_written_us; /* T35: of an application's last write to a volume on exported disks */
	struct lane_end_list ends; /* of this round */
	struct vio_list volumes;
	struct io_leg *leg_memory;
	struct io_leg_list legs; /* free ones */
	uint32_t legs_free;
	uint32_t most_legs; /* in flight at one time since the last tick */
	bool was_deep;	    /* they were many before that */
	bool has_streams;   /* it serves a socket of net/, whose completions cannot be counted in advance */
	uint32_t lone_ticks; /* since two requests last had transfers in flight together */
	struct io_request_list leg_waiters;
	struct watch *watch_memory;
	struct watch_list watches, watched; /* free ones, and those in flight (overdue.h) */
	struct ring_op scan_op;
	bool scans; /* scan_op is under way */
	TAILQ_HEAD(, hole) holes; /* that wait for their turn (holes.h) */
	struct ring_op holes_op;
	bool polls_holes;
	_Atomic int mount_table; /* V234: for poll(); 0: none. Set by the main thread. */
	uint32_t mount_changes;
	struct copy_engine *copy;
	struct pool_budget *budget;
	struct pool *pool;
	const uint8_t *zeroes; /* VX_IO_BYTES of them */
	int error;	       /* of the start, or of the ring */
	bool stop;
	pthread_t thread;
	pthread_barrier_t started;
	uint32_t load; /* main thread: volumes that were given to it */
};

/* Starts a lane, the next one of the team. 0 or -errno. */
int lane_start(struct mailbox *main_box, enum ring_kind kind, struct ring_team *team,
	       struct pool_budget *budget, struct lane **out_lane);
/* Ends it; no volume may be left. */
void lane_stop(struct lane *lane);

/* What its thread does (lane_thread.c), for who turns a lane otherwise. 0 or -errno. */
int lane_create(struct mailbox *main_box, struct pool_budget *budget, struct lane **out_lane);
int lane_begin(struct lane *lane);
/* Deals with all completions that are there. */
void lane_round(struct lane *lane);
/* Is little under way at one time? */
bool lane_is_shallow(const struct lane *lane);
/* Returns the transfers in flight if they are of one request, and requests have come one at a time for a while. Else 0. */
uint32_t lane_lone_legs(const struct lane *lane);
void lane_finish(struct lane *lane);
void lane_free(struct lane *lane);

/* Lane's thread: run() is called when all completions of this round were dealt with. */
void lane_at_end(struct lane *lane, struct lane_end *end);
void lane_not_at_end(struct lane *lane, struct lane_end *end);
/* The round is over: what lane_main() does after each. */
void lane_end_round(struct lane *lane);

/*
 * A call to a lane: run() is called in the lane; it, or something in the lane later, calls
 * lane_call_end(), upon which done() is called in the main thread. The caller owns the memory.
 */
struct lane_call {
	struct mail mail;
	struct lane *lane;
	struct vio *vio;
	uint32_t bits; /* argument of some calls */
	void (*run)(struct lane_call *call);
	void (*done)(struct lane_call *call);
	void *ctx; /* the caller's */
	int result;
	LIST_ENTRY(lane_call) link; /* for who keeps it waiting */
};

LIST_HEAD(lane_call_list, lane_call);

void lane_call_send(struct lane_call *call);
void lane_call_end(struct lane_call *call, int result);

#endif
