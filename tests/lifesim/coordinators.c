// SPDX-License-Identifier: GPL-2.0-or-later
/* V183: the volumes of a run are too small for many changes of coordinator, so a feature forces
 * them. */
#include "tests/lifesim/world.h"
#include "tests/lifesim/wrap.h"
#include "volio/cow/cow_writers.h"

WRAP(bool, cow_writers_note, struct cow_writers *writers, uint32_t member, uint64_t now_ms)
{
	return __real_cow_writers_note(writers, member, now_ms) ||
	       (world.changes_coordinator_early && writers->requests >= 2);
}
