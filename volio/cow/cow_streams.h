/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V210: finds the writers that ascend through a volume, among the requests for copies. Pure. */
#ifndef VX_VOLIO_COW_COW_STREAMS_H
#define VX_VOLIO_COW_COW_STREAMS_H

#include <stdint.h>

#define COW_STREAMS 32
#define COW_STREAM_MIN 16 /* regions, before any is copied ahead */
#define COW_AHEAD_SHARE 4 /* At most this fraction of a stream is copied in vain, ... */
#define COW_AHEAD_MAX 64  /* ... and at most so many regions. */

/* The writes have asked for the regions from first up to asked. Those from cursor up to end are
 * still to be copied ahead. */
struct cow_stream {
	uint64_t volume;
	uint32_t first, asked, cursor, end;
	uint64_t last_request;
};

/* All zeroes: there is no stream. */
struct cow_streams {
	struct cow_stream stream[COW_STREAMS];
	uint64_t requests;
};

struct cow_regions {
	uint64_t volume;
	uint32_t first, end;
};

/* Returns the stream that the request continues, or a new one in place of the least recent. */
struct cow_stream *cow_streams_note(struct cow_streams *streams, struct cow_regions request);
/* Returns how many regions beyond its last request are worth a copy. */
uint32_t cow_stream_lead(const struct cow_stream *stream);

#endif
