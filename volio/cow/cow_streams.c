// SPDX-License-Identifier: GPL-2.0-or-later
/* V210: finds the writers that ascend through a volume, among the requests for copies. */
#include "volio/cow/cow_streams.h"

#include <stddef.h>
#include <sys/param.h>

struct cow_stream *cow_streams_note(struct cow_streams *streams, struct cow_regions request)
{
	struct cow_stream *oldest = &streams->stream[0];

	streams->requests++;
	for (size_t i = 0; i < COW_STREAMS; i++) {
		struct cow_stream *stream = &streams->stream[i];

		/* A writer does not ask for the regions that were copied ahead of it. */
		if (stream->volume == request.volume && stream->first <= request.first &&
		    request.first <= stream->end) {
			stream->asked = MAX(stream->asked, request.end);
			stream->cursor = MAX(stream->cursor, stream->asked);
			stream->end = MAX(stream->end, stream->asked);
			stream->last_request = streams->requests;
			return stream;
		}
		oldest = stream->last_request < oldest->last_request ? stream : oldest;
	}
	*oldest = (struct cow_stream){ .volume = request.volume,
				       .first = request.first,
				       .asked = request.end,
				       .cursor = request.end,
				       .end = request.end,
				       .last_request = streams->requests };
	return oldest;
}

uint32_t cow_stream_lead(const struct cow_stream *stream)
{
	const uint32_t length = stream->asked - stream->first;

	return length < COW_STREAM_MIN ? 0 : MIN(length / COW_AHEAD_SHARE, COW_AHEAD_MAX);
}
