/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The simulator of the data path: up to four nodes in one process, each of them the real main thread and lane of
 * vxiod (volio/). Around them a clock, disks, workers, connections; vxclustd and vxconfigd are played.
 *
 * One seed is one run. What is of a node ends with its life: events of an earlier life never happen, but what it had
 * sent to the disks may still land there until it was fenced.
 */
#ifndef VX_TESTS_DATASIM_DSIM_H
#define VX_TESTS_DATASIM_DSIM_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

#include "base/ipc/ipc.h"
#include "tests/sim/turns.h"
#include "volio/config/volconf.h"
#include "volio/volume/iod.h"
#include "vxha.pb-c.h"

#define DSIM_NODES_MAX 4
#define DSIM_DISKS_MAX 5
#define DSIM_REGIONS_MAX 64 /* a volume has less */
#define DSIM_FAULTS_MAX 16

#define DSIM_MS UINT64_C(1000) /* the clock counts microseconds */
#define DSIM_S (1000 * DSIM_MS)
#define DSIM_HANG_MAX (4 * DSIM_S)
#define DSIM_START (1000 * DSIM_S)

#define BIT(index) (1u << (index))

/* X(name): what may go wrong, or is done, before the n-th event */
#define DSIM_FAULTS(X) \
	X(CRASH) X(CRASH_ALL) X(POWER_LOSS) X(PAUSE) X(LEAVE) X(LEAVE_ALL) X(ABORT) X(MASTER) X(DISK_WRITES) X(DISK_READS) X(DISK_FLUSH) \
	X(DETACH) X(ATTACH) X(GROW) X(SHRINK) X(LOG) X(RESTING) X(VERIFY) X(STOP_VOLUME) X(DISK_HANGS) \
	X(MIRROR) X(UPGRADE)

enum dsim_fault_kind {
#define DSIM_FAULT_ENUM(name) FAULT_##name,
	DSIM_FAULTS(DSIM_FAULT_ENUM)
#undef DSIM_FAULT_ENUM
		FAULT_COUNT
};

struct dsim_fault {
	uint64_t at; /* before this event */
	enum dsim_fault_kind kind;
	uint32_t node, how;
};

#define MANY_FAULTS 12 /* for a rule that matters only after several */

struct dsim_options {
	uint64_t seed;
	uint32_t nodes;	 /* 0: from the seed */
	uint32_t faults; /* how many */
	uint32_t kinds;	 /* of faults, one bit each; 0: from the seed */
	bool trace;
	const struct dsim_fault *fault; /* NULL: made from the seed */
	size_t fault_count;
};

typedef void dsim_fn(void *ctx, uint64_t arg);

struct dsim_event {
	uint64_t at, order;
	dsim_fn *fn; /* NULL: it was called off */
	void *ctx;
	uint64_t arg;
	uint32_t node; /* 0: of nobody */
	uint64_t life;
	struct dsim_event *next; /* of those that are not used */
};

struct dsim_io;
LIST_HEAD(dsim_io_list, dsim_io);

struct dsim_node {
	uint32_t id;
	bool up;
	uint64_t life;
	uint64_t paused_until;
	uint64_t hang_us;	  /* its next transfer to a disk takes so long (V54) */
	bool hangs_in_copy;	  /* ... the next write while it copies */
	bool hangs_in_merge;	  /* ... the next transfer while its gate is closed */
	struct dsim_start *start; /* what vxiod.c has on its stack: of this life */
	struct dsim_io_list ios;  /* on their way to the disks */
	uint64_t link_at[4];	  /* what is said between vxiod and its partners keeps its order */
};

struct dsim {
	struct dsim_options options;
	uint64_t rng, now, events, order;
	struct turns turns;
	struct dsim_event *spare;
	uint32_t nodes;
	struct dsim_node node[DSIM_NODES_MAX + 1]; /* by node id */
	uint32_t self;				    /* whose code runs now */
	struct dsim_fault fault[DSIM_FAULTS_MAX];
	size_t fault_count, fault_next;
	uint64_t hangs_until; /* the last transfer that hangs */
	bool over, healing, disks_failed;
	char failure[300];
	uint64_t coverage[FAULT_COUNT];
	uint64_t writes, reads, views, changes, resyncs; /* how much happened */
};

extern struct dsim dsim;

/* ---- dsim_world.c ---- */

/* One run. False: dsim.failure says what is wrong. */
bool dsim_run(const struct dsim_options *options);
uint64_t dsim_below(uint64_t limit);
bool dsim_chance(uint32_t percent);
/* Mostly near low. */
uint64_t dsim_delay(uint64_t low, uint64_t high);
struct dsim_event *dsim_later(uint64_t delay, uint32_t node, dsim_fn *fn, void *ctx, uint64_t arg);
void dsim_fail(const char *format, ...) __attribute__((format(printf, 1, 2)));
void dsim_say(uint32_t node, const char *format, ...) __attribute__((format(printf, 2, 3)));
#define dsim_trace(...) \
	do { \
		if (dsim.options.trace) { \
			dsim_say(__VA_ARGS__); \
		} \
	} while (0)

/* ---- dsim_pool.c: the other users of a node's request pool ---- */

void rivals_start(uint32_t node);
/* The rivals move, and then a client asks for a request: io_request_get(), with checks. */
struct io_request *rivals_request_get(struct vio *vio);

/* ---- dsim_node.c: vxiod of a node, its life ---- */

void node_start(uint32_t node);
/* It is gone from one moment to the next. */
void node_crash(uint32_t node);
struct iod *node_iod(uint32_t node);
/* The volume as the node has it, in its lane; NULL: it has none that can be used. */
struct vio *node_vio(uint32_t node);
/* dsim_ring.c: completions are there; mail for the main thread. */
void node_lane_wake(uint32_t node);
void node_main_wake(uint32_t node);
/* Has its main thread a mailbox already? */
bool node_has_box(uint32_t node);

/* ---- dsim_disk.c, dsim_ring.c ---- */

enum dsim_io_kind { DSIM_READ, DSIM_WRITE, DSIM_ZERO, DSIM_FLUSH };

struct dsim_io {
	LIST_ENTRY(dsim_io) link;
	enum dsim_io_kind kind;
	uint32_t disk, node;
	uint64_t life, offset, length, issued;
	uint8_t *data; /* of a write: as it is when it lands */
	bool durable;
	bool may_be_refused; /* with EAGAIN or EINTR; the pause of a worker would be real time */
	enum { DSIM_SENT, DSIM_HELD, DSIM_SETTLED } state; /* HELD: its node was lost, and is not fenced yet */
	bool moved;					   /* its moment has come */
	int result;
	void (*done)(struct dsim_io *io, int result); /* of a node that lives */
	void *ctx;
};

void disk_init(void);
void disk_submit(const struct dsim_io *io);
/* The node was lost: a part of what it had sent may take as long as its fencing. */
void disk_hold(uint32_t node);
/* The node is off: what it had sent lands whole, torn or not at all. */
void disk_settle(uint32_t node);
/* The disks lose what was not flushed. */
void disk_power_loss(void);
/* stable: what a loss of power leaves. */
const uint8_t *disk_bytes(uint32_t disk, uint64_t offset, bool stable);
/* Are there sectors that a loss of power may change? */
bool disk_is_unsettled(uint32_t disk, uint64_t offset, uint64_t length);
/* Writes, reads, flushes of these nodes (bit set; bit 0: of all) fail. */
void disk_break(uint32_t disk, enum dsim_io_kind kind, uint32_t nodes);
void disk_mend_all(void);
bool disk_is_good(uint32_t disk);
bool disk_id_is_good(void *ctx, const char *diskid);
/* Does that work for the node? */
bool disk_can(uint32_t disk, enum dsim_io_kind kind, uint32_t node);

/* ---- dsim_worker.c ---- */

void worker_drop(uint32_t node);

/* ---- dsim_pages.c: memory of mmap(), given back when its node was fenced ---- */

void pages_drop(uint32_t node);

/* ---- dsim_link.c: what is said between vxiod and its partners ---- */

/* vxconfigd of that node has a new connection; the number of it. */
void link_again(uint32_t node);
uint64_t link_number(uint32_t node);
/* To vxiod: as vxconfigd, as vxclustd. */
void link_configd(uint32_t node, const Vx__Ipc *msg);
void link_clustd(uint32_t node, const Vx__Ipc *msg);

/* ---- dsim_clustd.c: views, steps, port v ---- */

void clustd_init(void);
void clustd_on_message(uint32_t node, const Vx__Ipc *msg); /* of vxiod */
void clustd_lost(uint32_t node);
/* The same, but in half of the runs the node writes on until it is fenced. */
void clustd_cut_off(uint32_t node);
void clustd_joins(uint32_t node); /* it is up, and wants to be a member */
void clustd_leave(uint32_t nodes, bool abort); /* a bit set */
void clustd_switch(uint32_t node);
/* The configuration is loaded everywhere (step 4). */
void clustd_configured(void);
bool clustd_is_settled(void);
bool clustd_is_member(uint32_t node);
bool clustd_is_leaving(uint32_t node);
bool clustd_misses_some(void); /* who went since the view began */
uint32_t clustd_members(void); /* a bit set, also while the view is being made */
uint32_t clustd_master(void);
uint32_t clustd_slots(void); /* of the members, and of who went since the view began: a bit set */

/* ---- dsim_configd.c: the configuration, its transactions ---- */

void configd_init(void);
void configd_on_message(uint32_t node, const Vx__Ipc *msg); /* of vxiod */
/* Step 4 of a view. */
void configd_take_over(uint64_t epoch, uint32_t members, uint32_t joiners, uint32_t master);
/* The disks are looked at again: who runs without one that is seen now is told of it (V48). */
void configd_look(void);
void configd_forget(uint32_t node); /* its vxiod has nothing any more */
void configd_closed(void);	    /* the view */
bool configd_may_stop(void);	    /* nothing is being committed (R9) */
void configd_make_volume(void);
void configd_upgrade(void); /* a log without change maps is converted */
void configd_command(const char *format, ...) __attribute__((format(printf, 1, 2)));
bool configd_is_idle(void);
/* Is there a log of a change that was given up? It counts as all dirty (V33), until somebody folds it. */
bool configd_left_half(void);
/* Was one written after the first? It may have bits that the owner of a resync had cleared, and nobody else knew of; and
 * all of them, if the others could not be read. */
bool configd_wrote_log(void);
/* What the copies hold. */
const Vx__Config *configd_config(void);
void configd_kick(void);

/* ---- dsim_call.c ---- */

typedef void call_fn(uint32_t node, int error, const char *reason);

void call_init(void);
/* To vxiod, as vxconfigd. done: with its answer; may be NULL. */
void call_send(uint32_t node, Vx__Ipc *msg, call_fn *done);
void call_resume(uint32_t node, uint64_t txid);
void call_answered(const Vx__Ipc *msg);
void call_forget(uint32_t node); /* nobody waits for the answers any more */
/* Is there no answer yet, or has it let go of its volumes before it was asked? */
bool call_is_behind(uint32_t node);

/* ---- dsim_detach.c ---- */

void detach_init(void);
void detach_note(uint32_t node, uint64_t plex); /* it could not write there */
/* Does the plex stay, because another member reaches its disks? */
bool detach_is_local(uint32_t by, uint64_t plex);
/* ... and writes of the node fail for a while. */
void detach_stays(uint32_t node, uint64_t volume);

/* ---- dsim_app.c: reads and writes, and what they must find ---- */

void app_init(void);
void app_start(uint32_t node);
void app_settled(uint32_t node); /* it is fenced: what it had under way came about or not */
void app_power_loss(void);
void app_plex_lost(void); /* one that was read */
void app_reads_fail(bool fail); /* of some disk */
void app_stop(void);		 /* nothing new begins, */
void app_close(bool closed);	 /* ... or for a while */
bool app_is_quiet(void);
void app_resized(uint64_t sectors);
/* All that can be read is read once more. */
void app_check_all(void);

/* ---- dsim_check.c: the promises ---- */

void check_init(void);
void check_config(void);				 /* it changed */
void check_landed(uint32_t disk, uint64_t offset, uint64_t length); /* bytes changed there, or were flushed */
void check_seen(void);	/* ... in a view with joiners */
void check_plex_failed(uint64_t rid); /* A node has reported a write error. */
/* V243: a damaged log of blank space counts as one that cannot be written (V15). */
void check_log_is_spoilt(void);
void check_event(void);
void check_end(void);
/* Is there a map of a log? */
bool check_is_map(uint32_t disk, uint64_t offset);
/* Are the plexes that are read equal, and nothing marked? */
bool check_is_equal(void);
/* What a plex has in a sector of the volume. */
const uint8_t *check_sector(uint64_t sector);

/* ---- dsim_maps.c ---- */

void maps_init(void);
void maps_config(const Vx__Config *stored, volconf_disk_fn *find); /* it changed */
void maps_check(void);
/* Is nothing blank, and nothing left to save? */
bool maps_are_settled(void);

/* ---- dsim_main.c ---- */

/* dsim_run(), of which an assertion that fails, or a crash, is a failure as any other. */
bool dsim_try(const struct dsim_options *options);

/* ---- dsim_mutant.c ---- */

struct runner;
/* Is each mutation noticed, or the one with this name? *kinds: of faults, of the runs. */
bool mutants_run(const struct runner *runner, const char *only, struct dsim_options *options);

/* ---- dsim_fault.c ---- */

void fault_make(void);
void fault_look(void);
const char *fault_name(enum dsim_fault_kind kind);

#endif
