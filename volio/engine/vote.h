/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V174: where a majority of the plexes agrees against the source, the source gets their version.
 * The range lies in a window (V20). For the volume's I/O thread only.
 */
#ifndef VX_VOLIO_ENGINE_VOTE_H
#define VX_VOLIO_ENGINE_VOTE_H

#include "volio/engine/vio.h"

#define VOTE_BYTES (VX_IO_BYTES / 2) /* One half of a buffer has a candidate, one another plex. */

struct vote {
	struct io_request *request; /* It has the range, and the vote uses its "front". */
	uint8_t *memory;	    /* the request's buffer */
	/* Gets 0, -ECANCELED if the vote is to be repeated, or the error of the source. */
	void (*done)(struct vote *vote, int error);

	uint32_t open,
		won; /* bit sets of the blocks that are undecided, and that are to be written */
	uint32_t candidate, other;
	uint8_t agreeing[VOTE_BYTES / VX_BLOCK];
};

/* differs has, for each block, the plexes that differ from the source. This may call done(). */
void vote_run(struct vote *vote, const uint32_t *differs);

#endif
