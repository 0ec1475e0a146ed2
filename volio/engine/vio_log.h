/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The dirty region log of a volume in its lane: the pure core (drl.h) joined to log plexes and
 * requests.
 *
 * Made by the main thread with what was read from disk (drl_disk.h), given to the lane by a call.
 */
#ifndef VX_VOLIO_VIO_LOG_H
#define VX_VOLIO_VIO_LOG_H

#include "volio/drl/changes.h"
#include "volio/engine/vio.h"
#include "volio/maps/unsaved.h"

/* What a node's log begins with. All zeroes: an empty one in slot 0, without a limit. */
struct vio_log_start {
	uint32_t slot;
	const uint64_t *active; /* the bits found set in the slot's map, which become stuck (V12); may be NULL */
	bool is_uneven;		/* They are not so on every log plex, and are written before anything relies on them (V10). */
	const struct changes *changes; /* what else it has had (V39); may be NULL */
	uint64_t sequence;	       /* the highest found in it */
	uint64_t limit_bytes;	       /* V51: about so many are marked at most; 0: any number */
};

/* Main thread. 0 or -ENOMEM. */
int vio_log_create(const struct volconf *conf, const struct vio_log_start *start, struct vio_log **out_log);
void vio_log_free(struct vio_log *log);

/* New maps for a held and drained volume; what was there before comes back in the same fields. */
struct vio_maps {
	struct lane_call call;
	struct vio_log *log;
	uint64_t *recover;
	bool keep_log; /* only the recovery map is new */
};
void vio_run_maps(struct lane_call *call);

/* Clears bits call.first..last of the recovery map, or all of it. */
struct vio_clear {
	struct lane_call call;
	uint32_t first, last;
	bool healed;	/* they were made equal after what is not fresh of the stuck ones was told (V12) */
	uint32_t stuck; /* out: that are left */
};
void vio_run_clear(struct lane_call *call);

/* Takes stuck regions to tell them (V12): those that are fresh, or all. -EAGAIN: it has not so many regions. */
struct vio_take {
	struct lane_call call;
	bool all;
	uint64_t *map;
	uint32_t regions, count;
};
void vio_run_take(struct lane_call *call);
/* result: -VX_E_AGAIN if a write left plexes different, and is parked, or what it left is not healed yet (V32). */
void vio_run_even(struct lane_call *call);

/* A new configuration for a held and drained volume; ends with the old one in conf. */
struct vio_apply {
	struct lane_call call;
	const struct volconf *conf;
	bool logs_changed;
	bool renews_log; /* the master has written all of the log, and the node reads its own map again */
	struct stuck stuck; /* empty, of other regions; out: the ones before */
	struct vio **column; /* an empty table, if the volume becomes layered; out: the table that it no longer needs */
	/* out, the caller frees them: the volume has no log, or other regions */
	struct vio_log *dropped_log;
	uint64_t *dropped_recover;
};
void vio_run_apply(struct lane_call *call);

/* Held and drained: flushes the plexes and clears every bit that is not stuck, durably. -EIO: some stay, or without
 * a log the plexes may differ. */
struct vio_clean {
	struct lane_call call;
	struct io_request flush;
};
void vio_run_clean(struct lane_call *call);
/* The same for the point in time of an instant snapshot (V139), which needs no write to the log. */
void vio_run_point(struct lane_call *call);

/*
 * V111: takes a batch of unsaved grains, and ends with -ENOENT if none can be saved. The batch has
 * room for a volume with that configuration; under another one the call ends with -EAGAIN.
 */
struct vio_save {
	struct lane_call call;
	const struct volconf *conf;
	bool is_for_transaction; /* V193: it also takes the grains of recent writes */
	struct map_batch batch;
	uint32_t slot;
};
void vio_run_take_unsaved(struct lane_call *call);
/* The batch is durable. */
void vio_run_saved(struct lane_call *call);

/* V115: lists the unsaved grains of these change maps in [first, end). slots stays 0 if the node keeps none. */
struct vio_unsaved {
	struct lane_call call;
	uint64_t maps;
	uint32_t first, end;
	uint64_t *map;
	uint32_t slots;
};
void vio_run_list_unsaved(struct lane_call *call);

/*
 * The window of a resync (V20): no write is in [start, end) when the call ends, and none goes in
 * until the next window. start == end: none. A window that is still awaited ends with -ECANCELED.
 */
struct vio_window {
	struct lane_call call;
	uint64_t start, end;
};
void vio_run_window(struct lane_call *call);

#endif
