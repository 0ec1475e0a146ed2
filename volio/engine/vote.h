/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V174: where plexes differ, one version wins, and the other plexes get it. The range lies in a
 * window (V20). For the volume's I/O thread only.
 */
#ifndef VX_VOLIO_ENGINE_VOTE_H
#define VX_VOLIO_ENGINE_VOTE_H

#include "volio/engine/vio.h"

#define VOTE_BYTES (VX_IO_BYTES / 2) /* One half of a buffer has a candidate, one another plex. */

struct vote {
	/* Gets 0, -ECANCELED if the vote is to be repeated, or the error of a write. */
	void (*done)(struct vote *vote, int error);
	uint32_t differing; /* a bit set of the blocks in which the plexes differ */
	bool has_winner;    /* afterwards: a plex has matched the checksum */
	bool has_unread;    /* ... and one could not be read for it */

	struct io_request *request; /* It has the range, and the vote uses its "front". */
	uint8_t *memory;	    /* the request's buffer */
	uint32_t *differs;
	uint32_t open; /* a bit set of the blocks that are undecided */
	uint32_t won;  /* ... and of those that are to be written */
	uint32_t candidate, other, crc;
	uint8_t agreeing[VOTE_BYTES / VX_BLOCK];
};

/*
 * differs has, for each block of the request, the plexes that differ from the source or cannot be
 * read. mismatched is a bit set of the blocks of which two versions were read.
 */
void vote_begin(struct vote *vote, struct io_request *request, uint8_t *memory, uint32_t *differs,
		uint32_t mismatched);

/* The caller sets done(), which the next three functions may call at once. */

/* The majority wins. Blocks without one stay as they are, and stay open (V253). */
void vote_by_majority(struct vote *vote);
/* That plex wins. Nothing is written if it cannot be read. */
void vote_for_plex(struct vote *vote, uint32_t plex);
/* V176: the first plex that matches wins, and differs then has the plexes that differ from it. */
void vote_by_checksum(struct vote *vote, uint32_t crc);

#endif
