// SPDX-License-Identifier: GPL-2.0-or-later
/* V210: the volumes of a run are too small for a stream, so a feature copies ahead of each write.
 */
#include "tests/lifesim/world.h"
#include "tests/lifesim/wrap.h"
#include "volio/cow/cow_streams.h"

WRAP(uint32_t, cow_stream_lead, const struct cow_stream *stream)
{
	return __real_cow_stream_lead(stream) + (world.copies_ahead_early ? 2 : 0);
}
