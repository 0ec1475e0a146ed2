// SPDX-License-Identifier: GPL-2.0-or-later
/* How long the windows of a resync are, and the rests between them. */
#include "volio/resync/window_size.h"

#include <sys/param.h>

#define WINDOW_SIZE_MAX (UINT64_C(1) << 40)
/* An array may unmap used space far more slowly than the unused space before it. */
#define WINDOW_SIZE_HOLE_MAX (UINT64_C(8) << 30)
#define WINDOW_SIZE_QUICK_MS \
	25 /* Writes wait for a window, so it should take about 100 ms at most. */
#define WINDOW_SIZE_SLOW_MS 200
#define WINDOW_SIZE_GROWTH 4
#define WINDOW_SIZE_COPY_MAX (UINT64_C(16) * VX_WINDOW_BYTES)
#define WINDOW_SIZE_COPY_QUICK_MS 50
/* While applications do I/O, the rest after a window is so many times as long as its copy was. */
#define WINDOW_SIZE_REST_FACTOR 4
#define WINDOW_SIZE_REST_MAX_MS 100

struct window_size window_size_first(void)
{
	return (struct window_size){ .span = VX_WINDOW_BYTES,
				     .hole_bytes = VX_WINDOW_BYTES,
				     .copy_bytes = VX_WINDOW_BYTES };
}

void window_size_begin_window(struct window_size *window_size)
{
	window_size->is_idle = true;
	window_size->is_busy = false;
}

void window_size_take_load(struct window_size *window_size, Vx__NodeLoad load)
{
	window_size->is_busy |= load == VX__NODE_LOAD__LOAD_BUSY;
	if (load != VX__NODE_LOAD__LOAD_IDLE) {
		window_size->is_idle = false;
		window_size->copy_bytes = VX_WINDOW_BYTES;
	}
}

static void window_size_adapt_copy(struct window_size *window_size, const struct copy_plan *plan,
				   uint64_t ms)
{
	window_size->rest_ms =
		window_size->is_busy && plan->copy_bytes > 0
			? (uint32_t)MIN(ms * WINDOW_SIZE_REST_FACTOR, WINDOW_SIZE_REST_MAX_MS)
			: 0;
	if (window_size->is_idle && plan->copy_bytes == window_size->copy_bytes &&
	    ms <= WINDOW_SIZE_COPY_QUICK_MS) {
		window_size->copy_bytes = MIN(2 * window_size->copy_bytes, WINDOW_SIZE_COPY_MAX);
	} else if (ms >= WINDOW_SIZE_SLOW_MS) {
		window_size->copy_bytes = MAX(window_size->copy_bytes / 2, VX_WINDOW_BYTES);
	}
}

void window_size_adapt(struct window_size *window_size, const struct copy_plan *plan,
		       uint64_t offset, uint64_t end, uint64_t ms)
{
	uint64_t covered = plan->end - offset;

	if (plan->hole_bytes == window_size->hole_bytes && ms <= WINDOW_SIZE_QUICK_MS) {
		window_size->hole_bytes =
			MIN(window_size->hole_bytes * WINDOW_SIZE_GROWTH, WINDOW_SIZE_HOLE_MAX);
	} else if (ms >= WINDOW_SIZE_SLOW_MS && plan->hole_bytes > VX_WINDOW_BYTES) {
		window_size->hole_bytes =
			roundup(plan->hole_bytes / WINDOW_SIZE_GROWTH, VX_WINDOW_BYTES);
	}
	if (plan->end < end) {
		window_size->span = roundup(2 * covered, VX_WINDOW_BYTES);
	} else if (2 * covered > window_size->span && plan->copy_bytes < window_size->copy_bytes) {
		window_size->span = MIN(window_size->span * WINDOW_SIZE_GROWTH, WINDOW_SIZE_MAX);
	}
	window_size_adapt_copy(window_size, plan, ms);
	window_size->span = MAX(window_size->span, window_size->copy_bytes);
}
