// SPDX-License-Identifier: GPL-2.0-or-later
/* The owner of a resync reports the point from which a long operation can resume. */
#include "volio/resync/reached.h"

#include <sys/param.h>

#include "base/bits.h"
#include "base/mutant.h"
#include "base/timeouts.h"
#include "volio/resync/context.h"
#include "volio/volume/events.h"
#include "volio/volume/volume.h"

/* A restart repeats at most this fraction of the work, within the limits of timeouts.h. */
#define REPEATED_FRACTION 16

struct reached reached_begin(const struct resync *core)
{
	uint64_t now = clock_ms();

	return (struct reached){ now, now, bits_next(core->map, 0, core->regions) };
}

static bool report_is_due(const struct reached *reached, const struct resyncs *resyncs,
			  uint64_t now)
{
	uint64_t interval = (now - reached->started_ms) / REPEATED_FRACTION;

	interval = MIN(MAX(interval, VX_RESUME_POINT_MIN_MS), VX_RESUME_POINT_MAX_MS);
	return now - reached->reported_ms >= interval && now - resyncs->reached_ms >= VX_TASK_MS;
}

void reached_report(struct reached *reached, struct volume *volume, const struct resync *core,
		    const uint64_t *number, uint32_t numbers)
{
	struct resyncs *resyncs = volume->group->iod->resyncs;
	bool is_paused = volume->conf->pace.paused && core->state == RESYNC_RESTING;
	uint64_t now = clock_ms();

	if (numbers == 0 || !(is_paused || report_is_due(reached, resyncs, now))) {
		return;
	}

	uint32_t region = bits_next(core->map, 0, core->regions);

	if (region > reached->region && region < core->regions) {
		reached->region = region;
		reached->reported_ms = resyncs->reached_ms = now;
		control_reached(volume, (region + MUTANT(V120_AHEAD)) * core->region_bytes, number,
				numbers);
	}
}
