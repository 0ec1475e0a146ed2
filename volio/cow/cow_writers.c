// SPDX-License-Identifier: GPL-2.0-or-later
/* Tells when one node alone asks for the copies of a family of stores. */
#include "volio/cow/cow_writers.h"

#include "base/timeouts.h"

bool cow_writers_note(struct cow_writers *writers, uint32_t member, uint64_t now_ms)
{
	if (member != writers->member) {
		*writers = (struct cow_writers){ .member = member, .other_ms = writers->last_ms };
	}
	writers->last_ms = now_ms;
	writers->requests += writers->requests < COW_WRITER_REQUESTS;
	return writers->requests == COW_WRITER_REQUESTS &&
	       (writers->other_ms == 0 || now_ms - writers->other_ms >= VX_COW_ALONE_MS);
}
