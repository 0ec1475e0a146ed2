// SPDX-License-Identifier: GPL-2.0-or-later
/* How long the windows of a resync are, and the rests between them. */
#include "volio/resync/window_size.h"

#include <sys/param.h>

#include "volio/volume/throttle.h"

#define SPAN_MAX (UINT64_C(1) << 40)
/* An array may unmap used space far more slowly than the unused space before it. */
#define HOLE_MAX (UINT64_C(8) << 30)
#define QUICK_MS 25 /* Writes wait for a window, so it should take about 100 ms at most. */
#define SLOW_MS 200
#define GROWTH 4
#define COPY_MAX (UINT64_C(16) * VX_WINDOW_BYTES)
#define COPY_QUICK_MS 50

struct window_size window_size_first(void)
{
	return (struct window_size){ .span = VX_WINDOW_BYTES,
				     .hole_bytes = VX_WINDOW_BYTES,
				     .copy_bytes = VX_WINDOW_BYTES };
}

void window_size_begin_window(struct window_size *size)
{
	size->is_idle = true;
	size->is_busy = false;
}

void window_size_take_load(struct window_size *size, Vx__NodeLoad load)
{
	size->is_busy |= load == VX__NODE_LOAD__LOAD_BUSY;
	if (load != VX__NODE_LOAD__LOAD_IDLE) {
		size->is_idle = false;
		size->copy_bytes = VX_WINDOW_BYTES;
	}
}

static void size_adapt_copy(struct window_size *size, const struct copy_plan *plan, uint64_t ms)
{
	size->rest_ms = size->is_busy && plan->copy_bytes > 0 ? throttle_rest_ms(ms) : 0;
	if (size->is_idle && plan->copy_bytes == size->copy_bytes && ms <= COPY_QUICK_MS) {
		size->copy_bytes = MIN(2 * size->copy_bytes, COPY_MAX);
	} else if (ms >= SLOW_MS) {
		size->copy_bytes = MAX(size->copy_bytes / 2, VX_WINDOW_BYTES);
	}
}

void window_size_adapt(struct window_size *size, const struct copy_plan *plan, uint64_t offset,
		       uint64_t end, uint64_t ms)
{
	uint64_t covered = plan->end - offset;

	if (plan->hole_bytes == size->hole_bytes && ms <= QUICK_MS) {
		size->hole_bytes = MIN(size->hole_bytes * GROWTH, HOLE_MAX);
	} else if (ms >= SLOW_MS && plan->hole_bytes > VX_WINDOW_BYTES) {
		size->hole_bytes = roundup(plan->hole_bytes / GROWTH, VX_WINDOW_BYTES);
	}
	if (plan->end < end) {
		size->span = roundup(2 * covered, VX_WINDOW_BYTES);
	} else if (2 * covered > size->span && plan->copy_bytes < size->copy_bytes) {
		size->span = MIN(size->span * GROWTH, SPAN_MAX);
	}
	size_adapt_copy(size, plan, ms);
	size->span = MAX(size->span, size->copy_bytes);
}
