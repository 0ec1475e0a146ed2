/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A volume inside its lane: the path of a request from a front end to the disks and back.
 *
 *   io_submit -> gate (holds) -> range lock -> dirty region mark -> legs, one for each plex -> done
 *
 * Used by the lane's thread only, unless a function says otherwise. The rules V4..V24 are in
 * DESIGN.md.
 */
#ifndef VX_VOLIO_VIO_H
#define VX_VOLIO_VIO_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "base/limits.h"
#include "volio/engine/lane.h"
#include "volio/engine/latency.h"
#include "volio/engine/lease.h"
#include "volio/engine/range_lock.h"
#include "volio/drl/stuck.h"
#include "volio/config/volconf.h"

/* Why a volume takes no new I/O; any one is enough (V4). */
enum vio_hold {
	VIO_HOLD_CLUSTER = 1 << 0, /* gate of the shared volumes */
	VIO_HOLD_TXN = 1 << 1,	   /* IodSuspend */
	VIO_HOLD_CONF = 1 << 2,	   /* its configuration changes, or it is being removed */
	VIO_HOLD_MAPS = 1 << 3,	   /* its maps were not read yet */
	VIO_HOLD_LEASE = 1 << 4,   /* R40: the node may be no member any more; only the lane knows this one */
};

/*
 * V9: IO_ZERO gives zeroes that keep their space, IO_HOLE zeroes that may give it up. IO_DISCARD gives
 * a hole where that takes no space, and otherwise leaves the data and sets not_zeroed.
 */
enum io_kind { IO_READ, IO_WRITE, IO_ZERO, IO_HOLE, IO_DISCARD, IO_FLUSH };

enum io_state {
	IO_FREE,
	IO_FRONT,  /* the front end has it */
	IO_GATE,   /* waits for the gate */
	IO_RANGE,  /* waits for its range */
	IO_ACTIVE, /* in flight: drained by a hold */
	IO_BELOW,  /* of a layered volume: its parts are requests of the subvolumes (V53) */
	IO_PARKED, /* failed on a plex or the log, waits for another configuration (V7) */
	IO_STRANDED, /* waits for the disks to come back (V55) */
	IO_ZERO_WAIT, /* waits until new space holds zeroes (V240, V242) */
	IO_DEFERRAL,   /* the main thread has it (V131) */
};

struct vio_transfer;

struct io_buffer {
	uint8_t *memory;  /* IO_BUFFER_BYTES */
	uint32_t overdue; /* transfers that may still use it (V54) */
};

struct io_request {
	struct vio *vio;
	/* Set by the front end. Inside the volume; length > 0 but for a flush. */
	enum io_kind kind;
	bool durable;		 /* FUA */
	bool fail_fast;		 /* it does not wait for disks that are away (V55) */
	bool of_block_device;	 /* of an exclusive volume it needs the lease (V68) */
	const struct vio_transfer *transfer; /* it is one for the plexes themselves, whatever links say (V130) */
	uint64_t offset, length; /* bytes */
	uint8_t *data;		 /* write: where the data is; read: where it was put, for done() */
	void (*done)(struct io_request *request, int error);
	uint32_t read_from; /* a read: 1 + the index of the plex to prefer; 0: by the policy */
	bool has_next_plex; /* for done() of such a read */
	bool not_zeroed; /* for done(): the discard has left some data as it was */
	void *front;	 /* the front end's */
	uint8_t *buffer; /* one of its own; of a subvolume also upper_data */
	/* The engine's. */
	struct io_buffer own[2]; /* the second one is used while the first is overdue */
	bool flush_was_cut_off;	 /* V200: its last attempt has not reached some host, */
	bool flush_has_failed;	 /* ... and a disk has failed some attempt */
	bool pooled;		 /* borrowed from the pool, not of the volume's reserve (V74) */
	bool resident;		 /* of the reserve: used since its buffers were released (V76) */
	const struct io_request *upper_request; /* of a subvolume: the request of which this is a part */
	uint8_t *upper_data; /* of a subvolume: where this part is in the request of the layered one */
	void (*front_done)(struct io_request *request, int error); /* while done is that of the lease */
	enum io_state state;
	uint64_t number; /* in the order of io_submit() */
	TAILQ_ENTRY(io_request) link;
	struct range_lock range;
	struct lane_call deferral;
	uint64_t start, end;			  /* offset and its end, aligned to blocks */
	uint32_t block;				  /* of that length */
	uint64_t cursor;			  /* legs were made up to here */
	uint32_t plexes;			  /* bit set: where the legs go */
	uint32_t legs;				  /* in flight */
	void (*next)(struct io_request *request); /* when the legs are done */
	uint32_t failed; /* bit set of plexes that a write did not reach, that could not be read */
	int error;
	bool marked;	/* counted in the dirty region log */
	bool rewrites;	/* parked until its sectors are no longer listed as unreadable (V98) */
	bool unwritten; /* parked because of the log */
	bool reached;	/* a flush, or a write of which something was sent to the plexes */
	bool synced;	/* durable zeroes: the flush after them is done */
	uint32_t region_first, region_last; /* its marks */
	uint32_t cached_writes; /* of a flush: the volume's count when it began */
	uint64_t began_us, troubled_us; /* ... when it was parked or stranded first; 0: never */
	uint32_t parked_ticks; /* with an open gate */
	const struct iodisk *slow_disk; /* where the last leg went */
};

#define IO_EDGE VX_BLOCK			/* largest block of a disk */
#define IO_EDGES_AT (VX_IO_BYTES + 2 * IO_EDGE) /* two blocks to read edges into */
#define IO_BUFFER_BYTES (IO_EDGES_AT + 2 * IO_EDGE)

/* Who waits for a free request. */
struct vio_waiter {
	TAILQ_ENTRY(vio_waiter) link;
	void (*ready)(struct vio_waiter *waiter);
	bool queued;
};
TAILQ_HEAD(vio_waiter_list, vio_waiter);

/* A front end that holds requests before it has work for them. recall() makes it return them soon. */
struct vio_prefetcher {
	LIST_ENTRY(vio_prefetcher) link;
	void (*recall)(struct vio_prefetcher *prefetcher);
};

enum trouble_kind {
	TROUBLE_READ,
	TROUBLE_WRITE, /* the plex is to be detached */
	TROUBLE_BLOCK, /* what it could not read, another one could (V23) */
	TROUBLE_STRANDED, /* of no plex: are all disks away (V55)? */
	TROUBLE_REWRITTEN, /* a write has reached sectors that are listed as unreadable (V98) */
	TROUBLE_LATE, /* of no plex: the disks are to be probed (V170) */
	TROUBLE_BLANK, /* of no plex: the owner is to be asked for zeroes (V242) */
	TROUBLE_FLUSH, /* of no plex: an application gets an error for its flush (V55) */
	TROUBLE_KINDS,
};

/* A plex or log that failed, told to the main thread; one on its way for each volume and kind. */
struct vio_trouble {
	struct mail mail;
	struct vio *vio;
	uint64_t plex_rid, offset, length;
	int error;
	enum trouble_kind kind;
	atomic_bool posted; /* cleared by the main thread when it has read it */
};

/* Regions are stuck that were not told yet; the same. */
struct vio_stuck {
	struct mail mail;
	struct vio *vio;
	atomic_bool posted;
};

struct vio_log; /* the I/O of the dirty region log: vio_log.c */

struct vio {
	struct lane *lane;
	LIST_ENTRY(vio) link;
	const struct volconf *conf;
	void *owner; /* main thread: the volume */
	uint32_t hold;
	uint64_t held_us; /* since then; 0: it is not, or has never been open */
	int dead;     /* not 0: every request fails with it (V8) */
	uint32_t fail_ticks; /* so long writes fail at once (V37) */
	uint32_t unflushed; /* bit set of plexes on whose disks a flush has failed (V11) */
	uint32_t unflushed_ticks;
	uint32_t unreached; /* V213: of those, the ones that only lacked a connection */
	uint32_t unwritten, unwritten_ticks; /* V212: bit set of plexes on which a write has failed */
	bool has_cached;      /* V211: a write has ended since the last flush began, */
	uint32_t quiet_ticks; /* ... so long ago */
	struct io_request flush;
	bool is_shared; /* of a shared group; set before it is in its lane */
	uint32_t cached_writes; /* V191: counts those that were not durable, */
	uint64_t cached_us;	/* ... of which a flush has covered all before this time; 0: all */
	bool owes_flush_error;	/* ... and some were lost before another plex was attached */
	atomic_bool read_only; /* by the activation of its group; set by the main thread */
	atomic_bool block_writes_through; /* V182: its block device may get no flushes; set by the main thread */
	uint64_t submitted; /* requests until now */
	bool parked_before_view; /* Some requests were parked already when the last view opened the gate. */
	bool awaits_view;  /* V207: the view has closed, and the volume has gone on */
	bool reads_source; /* V206: ... while a lost node may leave its plexes different */
	bool is_passive;   /* V208: ... but only for transfers */
	bool retry;   /* the configuration changed: parked requests run again when the gate opens */
	bool opening; /* the queue at the gate is being let go */
	uint32_t in_flight; /* issued requests, log writes, copies */
	struct io_request_list gate, parked, marking, stranded, zero_waiting;
	uint32_t zero_wait_ticks;	/* since the zeroing that they wait for last made progress */
	bool has_zero_timeout;		/* ... and some of them have failed for that */
	struct vio **column;		/* of a layered one: VX_SUBDISKS_MAX subvolumes, or NULL each */
	struct io_request_list splitting; /* ... whose parts are not all handed down yet */
	bool splits;			/* ... which is just being done */
	struct disk_limits limits; /* of a transfer (V54), set before it is in its lane */
	uint32_t late_plexes;	   /* V171: a bit set, which is valid ... */
	uint64_t late_until_us;	   /* ... until then */
	struct watch_list overdue;
	struct copy_job *parked_copy; /* ... which it waits for */
	uint32_t outage_ms;		/* so long a request waits for the disks (V55); the same */
	bool awaits_space; /* V62: held writes run again at the next tick */
	uint64_t full_since_ms, full_until_ms;
	uint64_t closed_us;		/* when a reconfiguration last held the gate */
	uint64_t outage_us, gave_up_us; /* when they were last known to be away; one waited in vain */
	uint64_t stranded_us;		/* V207: when a request was last queued after an error */
	uint64_t cut_off_us;		/* V200: when a host was last seen to be unreachable */
	bool was_cut_off;		/* ... and whether one was at the last tick */
	bool gave_up_on_outage;		/* ... for the end of an outage */
	struct range_set ranges;
	struct vio_lease lease;
	struct lane_call_list drains;
	struct vio_log *log; /* NULL: none */
	uint64_t *recover;   /* regions that may differ: read from the source only (V22); NULL with
				one plex */
	uint32_t recover_count;
	struct range_lock window;      /* of a resync, here or elsewhere (V20) */
	struct lane_call *window_call; /* waits until no write is in the window */
	uint32_t read_turn;
	struct latency latency;
	struct io_request request[VX_VOLUME_RESERVE + 1]; /* The last one is only for transfers. */
	struct io_request_list free; /* of these */
	TAILQ_HEAD(, vio_transfer) transfers; /* that wait for a request */
	bool starts_transfers;
	void (*deferral)(struct lane_call *call); /* gets io_request.deferral in the main thread */
	struct io_request_list kept; /* free and borrowed, with a timed-out transfer (V75) */
	uint32_t borrowed;	     /* from the pool, the kept ones included */
	LIST_HEAD(, vio_prefetcher) prefetchers;
	struct vio_waiter_list waiters;
	uint32_t waiting; /* of them */
	uint32_t used;	  /* requests that are not free, and overdue transfers */
	uint32_t filling; /* of those: a client is still sending their data (V34) */
	struct lane_call *detach_call;
	uint8_t *memory;
	uint64_t moved; /* bytes through it since the last tick */
	uint64_t submitted_at_tick;
	bool busy, active; /* it had many bytes, or many requests, in the last tick */
	bool recall_when_idle;
	uint32_t idle_ticks, recall_ticks;
	struct vio_trouble trouble[TROUBLE_KINDS];
	struct stuck stuck; /* V12 */
	struct vio_stuck stuck_mail;
	struct vio_stuck unsaved_mail; /* V111: marks were cleared, so there are grains to save */
	struct io_counters counters;
	_Atomic uint32_t shown_in_flight, shown_dirty, shown_recover, shown_overdue;
	atomic_bool shown_stranded; /* some request was, at the last tick */
	_Atomic uint64_t shown_log_writes, shown_freezes, shown_frozen_us;
	_Atomic uint64_t shown_covered_ms; /* V78: the FastResync map covers every write that ended later */
};

/* Main thread. Makes a volume with these holds; it is not in its lane yet. 0 or -ENOMEM. */
int vio_create(struct lane *lane, const struct volconf *conf, uint32_t hold, void *owner,
	       void (*trouble)(struct mail *mail), void (*stuck)(struct mail *mail),
	       struct vio **out_vio);
/* Main thread, after vio_run_detach(). */
void vio_destroy(struct vio *vio);

/* Bodies of lane calls; call->vio is the volume. */
void vio_run_attach(struct lane_call *call);
void vio_run_detach(struct lane_call *call); /* ends when no front end has a request */

/*
 * For front ends. A free request, NULL: none (then vio_wait). Only VX_VOLUME_RESERVE of them are
 * certain (V74), so a front end holds at most one while it has no work.
 */
struct io_request *io_request_get(struct vio *vio);
/* The same, but never from the reserve: for a caller that may keep the request for long. */
struct io_request *io_request_borrow(struct vio *vio);
/* The same for a vio_prefetcher that has no work for it yet. A quiet volume gets none. */
struct io_request *io_request_prefetch(struct vio *vio);
/* The same for a transfer, which the requests that wait for it cannot starve (V131). */
struct io_request *io_request_for_transfer(struct vio *vio);
void io_request_put(struct io_request *request);
/* It is done, and is used once more without being put back: its buffer may be another one. */
void io_request_renew(struct io_request *request);
void vio_wait(struct vio *vio, struct vio_waiter *waiter);
void vio_unwait(struct vio *vio, struct vio_waiter *waiter);
/* Hands a request over; done() is called exactly once, perhaps before this returns. */
void io_submit(struct io_request *request);
/* Is it at the gate, stranded, or waiting for zeroes? Then nothing of it is on its way to a disk. */
bool io_is_waiting(const struct io_request *request);
/* Ends such a request. false: it is none. */
bool io_withdraw(struct io_request *request, int error);
/* How much of [offset, offset + length) fits into one request of that kind. */
uint64_t io_cut(enum io_kind kind, uint64_t offset, uint64_t length);
/* How a range comes to read as zeroes if it may be a hole: IO_HOLE takes only whole blocks (V9). */
enum io_kind io_kind_of_hole(uint64_t offset, uint64_t length);

#endif
