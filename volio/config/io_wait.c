// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of the limits for waiting I/O. */
#include "volio/config/io_wait.h"

#include <sys/param.h>

#include "base/mutant.h"
#include "base/timeouts.h"

/* A limit is the sum of these parts. */
static const struct wait_row {
	uint32_t fixed_ms;
	uint32_t stalls;      /* one for each exchange of messages that the help needs */
	uint32_t io_timeouts; /* Each counts as least_io_ms or more. */
	uint32_t least_io_ms;
	bool spans_outage;
	bool needs_view; /* What follows the wait is decided by the cluster. */
} rows[] = {
	[WAIT_TRANSFER] = { .io_timeouts = 1 },
	[WAIT_DETACH] = { .fixed_ms = VX_PARK_MS,
			  .stalls = 2,
			  .spans_outage = true,
			  .needs_view = true },
	[WAIT_ZEROES] = { .fixed_ms = VX_PARK_MS, .stalls = 2, .needs_view = true },
	[WAIT_SPACE] = { .fixed_ms = VX_POOL_WAIT_MS, .needs_view = true },
	[WAIT_CONFIRMATION] = { .fixed_ms = VX_OUTAGE_DOUBT_MS, .stalls = 1, .needs_view = true },
	[WAIT_RETURN] = { .fixed_ms = VX_OUTAGE_AFTER_MS, .stalls = 1 },
	[WAIT_OUTAGE] = { .spans_outage = true, .needs_view = true },
	[WAIT_STORE] = { .io_timeouts = 1, .needs_view = true },
	[WAIT_LAYERED_STORE] = { .io_timeouts = 3, .needs_view = true },
	[WAIT_GROWTH] = { .fixed_ms = VX_COW_GROW_MS, .needs_view = true },
	[WAIT_TABLE] = { .fixed_ms = VX_COW_READ_WAIT_MS, .needs_view = true },
	[WAIT_COPY] = { .io_timeouts = 4,
			.least_io_ms = VX_PARK_MS,
			.spans_outage = true,
			.needs_view = true },
};

uint64_t io_wait_limit_ms(enum io_wait wait, struct wait_terms terms)
{
	const struct wait_row *row = &rows[wait];
	const bool spans_outage =
		row->spans_outage && !(wait == WAIT_DETACH && LIFE_MUTANT(V7_OUTAGE));

	if ((row->io_timeouts > 0 && terms.io_ms == 0) ||
	    (row->needs_view && terms.awaits_view && !LIFE_MUTANT(V207_EXPIRE))) {
		return IO_WAIT_FOREVER;
	}
	return row->fixed_ms + (uint64_t)row->stalls * terms.stall_ms +
	       (uint64_t)row->io_timeouts * MAX(terms.io_ms, row->least_io_ms) +
	       (spans_outage ? terms.outage_ms : 0);
}
