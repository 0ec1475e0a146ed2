/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A volume as the main thread sees it: its holds, its devices, its recovery map, its end.
 *
 * The I/O of the volume is in its lane (vio.h); what is here sends calls there and hears of their
 * ends. Every done() comes from the loop, exactly once, never from inside the call that asked for
 * it.
 */
#ifndef VX_VOLIO_VOLUME_H
#define VX_VOLIO_VOLUME_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

#include "volio/volume/block_lease.h"
#include "volio/volume/exclusive.h"
#include "volio/volume/holder.h"
#include "volio/volume/front.h"
#include "base/gather.h"
#include "volio/volume/iod.h"
#include "volio/volume/late_write.h"
#include "volio/volume/opening.h"
#include "volio/drl/fine_map.h"
#include "volio/drl/stale.h"
#include "volio/engine/vio.h"
#include "volio/volume/permissions.h"
#include "volio/volume/plex_losses.h"
#include "volio/volume/saver.h"

struct sync;
struct verify;

/* The calls from volume/ into resync/, instant/ and control/. All are synchronous, and none may be NULL. */
struct volume_ops {
	/* The removal of the volume begins. */
	void (*removing)(struct volume *volume);
	/* The volume takes a configuration under which its resync or verification cannot continue. */
	void (*reconfigured)(struct volume *volume);
	/* Nothing suspends the volume's I/O any longer. */
	void (*resumed)(struct volume *volume);
	/* The volume is about to be freed. Its conf and vio are already gone. */
	void (*freed)(struct volume *volume);
	/* V23: one plex could not read these bytes of the volume, and another plex could. */
	void (*bad_block)(struct volume *volume, uint64_t plex_rid, uint64_t offset, uint64_t length);
	/* V242: requests wait for chunks of blank space. */
	void (*wants_zeroes)(struct volume *volume);
	/* V243: a volume has tried again to read its maps. */
	void (*maps_read)(struct iod *iod);
	/* V12: a failed write has left regions out of sync. The mail is that of a struct vio_stuck. */
	void (*out_of_sync)(struct mail *mail);
	/* V131: the I/O thread hands over a request of a linked volume (engine/deferral.h). */
	void (*deferral)(struct lane_call *call);
	/* The last queued operation of the disk group has ended. */
	void (*group_idle)(struct iod *iod, const char *dgid);
};

/* Of a volume. */
struct differs {
	bool stuck;	     /* the lane has regions that its writes left different */
	uint32_t taking;     /* calls that take them from there */
	uint32_t telling;    /* messages of this node that it has not heard itself */
	uint64_t heard;	     /* messages of this view, of all nodes */
	uint64_t *told;	     /* regions: told by anybody, and not made equal since; NULL: none */
};

/* V240: how far this node has come with the pass over new space (resync/zero_pass.h). */
struct zero_pass {
	uint64_t confs; /* The rest counts under this configuration of the volume. */
	uint64_t reached, step_bytes;
	uint64_t reported_ms;
	uint32_t failures; /* in a row */
	struct loop_timer timer;
};

/* The window of a resync or verification, as it is set in the lane (V20). */
enum window_state {
	WINDOW_CLOSED,
	WINDOW_OPEN,
	WINDOW_RECOVERS, /* It is open, and its copy may write to plexes that are up to date. */
};

/* What the volume does while the view is closed, and a lost node is being fenced. */
enum fencing_state {
	FENCING_WAITS,	 /* Its I/O waits for the next view. This is also the state in an open view. */
	FENCING_GOES_ON, /* V206: its I/O goes on. */
	FENCING_PASSIVE, /* V208: only the transfers of copy-on-write go on. */
};

/* A volume that is being removed takes no new opens, and never returns to the first state. */
enum removal_state {
	REMOVAL_NONE,
	REMOVAL_CLEAN, /* It is flushed first (V16). */
	REMOVAL_FAILS, /* Its requests fail at once (V8). */
};

enum map_read_state {
	MAP_READ_NONE,
	MAP_READ_RUNS,
	MAP_READ_OUTDATED, /* The resync has ended meanwhile, so the recovery map that is read is old. */
};

/* The two searches can run at the same time. */
struct bad_blocks {
	bool is_probing;   /* V23: for whether the disk of a bad block answers */
	bool is_searching; /* V98: for a block that no plex can read, */
	bool is_reported;  /* ... which was found under the present conf */
};

/* The last verification that has ended. */
struct verified {
	uint64_t number;
	uint64_t places;  /* the differences that it found */
	uint64_t decayed; /* V176: the places where no plex matched its checksum */
	bool is_fixed;	  /* All differences are being repaired. */
};

#define VOLUME_OF(member, pointer) \
	((struct volume *)((char *)(pointer) - offsetof(struct volume, member)))

struct volume {
	LIST_ENTRY(volume) link, rid_link;
	struct iod_group *group;
	struct volconf *conf;
	struct vio *vio;
	uint64_t spoilt_log;	  /* V243: the log that has lost its content, or 0 */
	uint64_t blind_ms;	  /* the same as the next, because this node reaches no plex */
	uint64_t fails_writes_ms; /* V37: until then it may fail this node's writes without trying them */
	uint32_t holds;	       /* enum vio_hold: sent to the lane */
	uint64_t *map;	       /* recovery map as this node knows it; NULL: one plex, or not read */
	uint64_t map_sequence; /* of the map on disk */
	struct fine_map fine;  /* V180: of that map */
	bool maps_ready;       /* the maps were read or made since the volume was loaded */
	struct stale stale;    /* what the plexes that are being attached lack (V31) */
	struct differs differs;
	enum window_state window;
	uint64_t window_ms;    /* V78: when the last window that recovers was released, or an attach has ended */
	uint64_t copied_ms;    /* V193: the same when the generation began, or that time if a recovery was due */
	struct saver saver;
	struct zero_pass zero_pass;
	bool has_departed_changes; /* V112: the recovery map may have coarse bits to save */
	struct plex_losses losses;
	struct sync *sync;     /* this node owns the resync */
	struct verify *verify; /* ... or compares the plexes, when there is none */
	uint64_t confs;	       /* counts the changes of conf */
	struct verified verified;
	uint64_t zeroed;       /* V91: number of the zeroing that this node completed under the present conf */
	uint64_t sync_serial;  /* of its last window, over all resyncs */
	uint32_t passed;       /* so many owners could not copy it in this view (V25) */
	bool copying;	       /* the lane has a copy, perhaps of a resync that was cut: its window stays (V54) */
	bool sync_cut;	       /* it was stopped in the middle: its window is still set everywhere */
	Vx__Task *task;	       /* a resync as its owner told it last; of any node */
	uint64_t task_seen_ms;
	uint64_t task_id; /* its number; 0: no resync is known */
	void *device[FRONT_COUNT]; /* NULL: not there */
	uint32_t devices_going;	   /* others, which a front end still has */
	struct gather *devices_waiter;
	char device_name[VX_NAME_MAX + 1]; /* the volume's name when its devices were made */
	bool renaming;			   /* V88: its new devices wait until the old ones are gone */
	struct permissions permissions;
	struct block_lease lease;
	struct holder holder;
	uint32_t block_opens; /* its entries in opens that are of a block device */
	uint64_t refusal_logged_ms; /* of an open (V46) */
	struct opening_list openings; /* that wait */
	struct exclusive exclusive;   /* what for, unless it is closed */
	enum fencing_state fencing;
	bool has_other_writer; /* V206: another node may write it meanwhile */
	bool owns_window; /* V206: its I/O goes on, and its window is that of a resync or verification of this node */
	bool closed;	  /* a transaction makes it exclusive: opens wait until that is over (V46) */
	bool is_kept;	  /* ... and this node is its only user (V236) */
	enum removal_state removal;
	bool is_saved;	  /* volume_save() has run since the volume was suspended (T28) */
	struct bad_blocks bad_blocks;
	enum map_read_state map_read;
	struct loop_timer map_timer; /* V243: for the next try */
	uint32_t map_tries;
	bool log_lost;	  /* its log lacks marks of a leaver: all of it is to be recovered (V15) */
	uint32_t busy;	  /* jobs and copies that use it */
	struct gather *busy_waiter;
	uint32_t map_writes; /* jobs that write its maps */
	uint32_t recovery_writes; /* those of them that may write its recovery map */
	LIST_HEAD(, late_write) late_writes; /* others, which were given up (V54) */
	SLIST_HEAD(volume_waiters, volume_waiter) map_waiters;
};

static inline bool volume_is_leaving(const struct volume *volume)
{
	return volume->removal != REMOVAL_NONE;
}

/* V206: returns true if the view has closed, and some of the volume's I/O goes on. */
static inline bool volume_awaits_view(const struct volume *volume)
{
	return volume->fencing != FENCING_WAITS;
}

static inline bool volume_reads_maps(const struct volume *volume)
{
	return volume->map_read != MAP_READ_NONE;
}

/* Makes a volume with these holds in the lane with the fewest; takes conf over. 0 or -ENOMEM. */
int volume_create(struct iod_group *group, struct volconf *conf, uint32_t holds,
		  struct volume **out_volume);
/*
 * Ends a volume: hold, drain, then either clean (flush, clear the active map) or fail with error;
 * devices vanish; memory is freed before gather's part ends. V16: clean only after everything
 * drained.
 */
void volume_remove(struct volume *volume, bool clean, int error, struct gather *gather);

/* Puts a hold; gather's part ends when nothing is in flight (-ECANCELED: released before). */
void volume_hold(struct volume *volume, enum vio_hold hold, struct gather *gather);
void volume_release(struct volume *volume, enum vio_hold hold);
/* V206: tells the lane that the view has closed. That lasts until VIO_HOLD_CLUSTER is released. */
void volume_await_view(struct volume *volume, bool reads_source);
/*
 * Held and drained: flushes it and clears the active map. gather's part: -VX_E_DIFFERS with the reason if regions
 * of it may differ since writes of this node.
 */
void volume_clean(struct volume *volume, struct gather *gather);
/* V117: the same as far as it goes, so that the change maps lack nothing. This part never fails. */
void volume_save(struct volume *volume, struct gather *gather);
/* V143: flushes a suspended volume and clears its marks, which leaves coarse bits. It never fails. */
void volume_clear_marks(struct volume *volume, struct gather *gather);
/* Held and drained, without a log: gather's part is -VX_E_AGAIN while writes of this node have left plexes different. */
void volume_is_even(struct volume *volume, struct gather *gather);
/*
 * V84: flushes a suspended and drained volume, and clears its active map. gather's part is -VX_E_AGAIN while its plexes
 * may differ anywhere.
 */
void volume_prepare_split(struct volume *volume, struct gather *gather);
/* V139: the same, but only a write that has failed on a plex is in the way, and nothing is saved. */
void volume_prepare_point(struct volume *volume, struct gather *gather);
/* Has it a log, or nothing to recover as far as this node knows? */
bool volume_is_equal(const struct volume *volume);
/* V54: may a transfer that was given up still happen? */
bool volume_is_overdue(const struct volume *volume);
/* V37: what is parked fails, and writes for VX_LOCAL_MS. is_blind: because this node reaches no plex. */
void volume_fail_writes(struct volume *volume, bool is_blind);
/* No node sees a disk of its group just now (V55). */
void volume_outage(struct volume *volume);
/* Text on the slowest request in flight, or "": from what the lane said last; asks it again. */
void volume_slowest(struct volume *volume, void (*done)(void *ctx, const char *text), void *ctx);

/* Something in a worker or lane uses the volume: it cannot end before. Paired. */
void volume_busy_begin(struct volume *volume);
void volume_busy_end(struct volume *volume);
/* Has the volume's I/O thread run the call (lane.h). The caller sets its arguments. */
void volume_send(const struct volume *volume, struct lane_call *call, void (*run)(struct lane_call *call),
		 void (*done)(struct lane_call *call));
/* The same for a call from record_alloc(), which is then freed. Its result goes to the gather, if there is one. */
void volume_send_once(struct volume *volume, struct lane_call *call, void (*run)(struct lane_call *call), struct gather *gather);

/* A worker writes its recovery map on disk. Paired. Who changes the log otherwise waits for the end, of a volume that
 * is held and drained (V36). */
void volume_map_write_begin(struct volume *volume);
void volume_map_write_end(struct volume *volume);
void volume_map_wait(struct volume *volume, struct gather *gather);

/*
 * Gives a held and drained volume another configuration (takes it over), with all that hangs on it at the
 * same moment: the recovery map of a volume without a log (taken over; NULL: as it is), what new
 * attaches lack, the end of a resync that cannot go on with it.
 */
void volume_apply(struct volume *volume, struct volconf *conf, uint64_t *map,
		  struct gather *gather);

/*
 * Reads the maps from the log (or makes them: full, for a volume without a log), gives them to the
 * lane and takes VIO_HOLD_MAPS away. The volume must be held and drained.
 */
void volume_read_maps(struct volume *volume, bool full, struct gather *gather);
/* Clears regions of the recovery map here and in the lane. healed: they are equal, whatever was told of
 * them until now (V12). */
void volume_clear_map(struct volume *volume, uint32_t first, uint32_t last, bool healed);
/* Adds regions to it. */
void volume_or_map(struct volume *volume, const uint64_t *map);
/* Takes map over as the recovery map of a volume whose log does not have it. */
void volume_set_map(struct volume *volume, uint64_t *map);
/* The same with all regions. */
void volume_set_map_full(struct volume *volume);
/* V20: no write of this node in [offset, offset + length); length 0: none. gather may be NULL. */
void volume_set_window(struct volume *volume, uint64_t offset, uint64_t length,
		       struct gather *gather);

/* The largest block of its disks, in bytes, or of those of its subvolumes. */
uint32_t volume_block(const struct volume *volume);
/* The same for physical blocks, up to a page: the unit that its disks write without reading first. */
uint32_t volume_physical_block(const struct volume *volume);
/* V182: returns true if no disk with its data has a volatile cache. */
bool volume_writes_through(const struct volume *volume);

#endif
