// SPDX-License-Identifier: GPL-2.0-or-later
/* V183: the volumes of a run are too small for many changes of coordinator, so a feature forces
 * them. */
#include "tests/lifesim/world.h"
#include "tests/lifesim/wrap.h"
#include "volio/cow/cow_writers.h"

/* A change sends all waiting requests again. Without VX_COW_ALONE_MS, those of two nodes to a lost
 * origin would pass the role back and forth for ever. */
#define FORCED_MAX 1000

WRAP(bool, cow_writers_note, struct cow_writers *writers, uint32_t member, uint64_t now_ms)
{
	static uint64_t forced;

	return __real_cow_writers_note(writers, member, now_ms) ||
	       (world.changes_coordinator_early && writers->requests >= 2 && forced++ < FORCED_MAX);
}
