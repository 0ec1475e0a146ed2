/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Copying a window of a volume from its source plex to others, in the volume's lane.
 *
 * VX_COPY_SLOTS pieces of VX_IO_BYTES at a time, shared by all volumes of the lane. The copy counts
 * as in flight; a hold on the volume ends it early (-ECANCELED). At the end the plexes are flushed
 * (V24).
 *
 * The same for a comparison: only a vote writes, and what cannot be read is a difference, no error.
 */
#ifndef VX_VOLIO_COPY_H
#define VX_VOLIO_COPY_H

#include "volio/engine/vio.h"

/* A range that some plexes get. */
struct copy_extent {
	uint64_t offset, end;
	uint32_t targets; /* a bit for each plex */
	bool is_hole;	  /* They get zeroes, and nothing is read. */
};

/* V176: what a comparison has found in the unit of a checksum. */
enum copy_verdict {
	COPY_UNSEEN,   /* It has not read the unit as a whole. */
	COPY_EQUAL,    /* The plexes are equal, and match the checksum if there is one. */
	COPY_DIFFERS,  /* They differ, and no checksum has decided. */
	COPY_REPAIRED, /* One matched the checksum, and the others have got its data. */
	COPY_DECAYED,  /* They are equal, but do not match it. */
};

struct copy_unit {
	bool has_checksum;
	uint32_t crc; /* afterwards that of the data, if the plexes are equal */
	enum copy_verdict verdict;
	bool all_contradict; /* with COPY_DIFFERS: each plex was read, and none matches the checksum */
};

struct copy_job {
	struct lane_call call;	 /* ends with 0, -ECANCELED, or the error of a disk */
	uint64_t offset, length; /* aligned to blocks; the window is held (V20) */
	const struct copy_extent *extent; /* the work in that range, in its order */
	uint32_t extents, at;
	uint64_t failed_offset, failed_length; /* of the piece that could not be read */
	uint64_t cursor;
	uint32_t pieces; /* in flight */
	uint32_t depth;	 /* V52: the most of them; 0: as the applications of this lane allow */
	uint32_t timed;	 /* out: the pieces of full length that it has copied, ... */
	uint64_t timed_us; /* ... and the sum of their times */
	uint32_t parked_ticks;
	int error;
	bool source_only; /* what the source does not give another plex does not, either (V23) */
	bool unreadable;  /* nothing could be read somewhere */
	/* NULL: it copies. Else for each VX_BLOCK of the window the plexes (a bit set) that differ from the source there. */
	uint32_t *differs;
	struct copy_unit *unit; /* NULL, or one for each unit of a checksum from the offset on */
	const uint64_t *recorded; /* V220: NULL, or a bit for each such unit in which a vote may write */
	uint32_t chosen;   /* V174: a bit for the plex whose data a vote takes; 0: the majority's */
	bool votes;	   /* V174: differences are repaired. */
	bool has_mismatch; /* Not all of those differences are sectors that could not be read. */
	bool has_tie;	   /* V253: the vote has left two versions of a block. */
	TAILQ_ENTRY(copy_job) link;
};

void copy_run(struct lane_call *call);

#endif
