/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V120: the owner reports a long operation's resume point to the master. Main thread only. */
#ifndef VX_VOLIO_RESYNC_REACHED_H
#define VX_VOLIO_RESYNC_REACHED_H

#include <stdint.h>

#include "volio/resync/resync.h"

struct volume;

struct reached {
	uint64_t started_ms, reported_ms;
	uint32_t region; /* the last report was complete below this one */
};

struct reached reached_begin(const struct resync *core);
/* Reports the first region that is left, for the operations with these numbers, if that is due. */
void reached_report(struct reached *reached, struct volume *volume, const struct resync *core,
		    const uint64_t *number, uint32_t numbers);

#endif
