// SPDX-License-Identifier: GPL-2.0-or-later
/* How long the windows of a resync are, and the rests between them. */
#include "volio/resync/stride.h"

#include <sys/param.h>

#define STRIDE_MAX (UINT64_C(1) << 40)
/* An array may unmap used space far more slowly than the unused space before it. */
#define STRIDE_HOLE_MAX (UINT64_C(8) << 30)
#define STRIDE_QUICK_MS 25 /* Writes wait for a window, so it should take about 100 ms at most. */
#define STRIDE_SLOW_MS 200
#define STRIDE_GROWTH 4
#define STRIDE_COPY_MAX (UINT64_C(16) * VX_WINDOW_BYTES)
#define STRIDE_COPY_QUICK_MS 50
/* While applications do I/O, the rest after a window is so many times as long as its copy was. */
#define STRIDE_REST_FACTOR 4
#define STRIDE_REST_MAX_MS 100

struct stride stride_first(void)
{
	return (struct stride){ .span = VX_WINDOW_BYTES,
				.hole_bytes = VX_WINDOW_BYTES,
				.copy_bytes = VX_WINDOW_BYTES };
}

void stride_begin_window(struct stride *stride)
{
	stride->is_idle = true;
	stride->is_busy = false;
}

void stride_take_load(struct stride *stride, Vx__NodeLoad load)
{
	stride->is_busy |= load == VX__NODE_LOAD__LOAD_BUSY;
	if (load != VX__NODE_LOAD__LOAD_IDLE) {
		stride->is_idle = false;
		stride->copy_bytes = VX_WINDOW_BYTES;
	}
}

static void stride_adapt_copy(struct stride *stride, const struct copy_plan *plan, uint64_t ms)
{
	stride->rest_ms = stride->is_busy && plan->copy_bytes > 0
				  ? (uint32_t)MIN(ms * STRIDE_REST_FACTOR, STRIDE_REST_MAX_MS)
				  : 0;
	if (stride->is_idle && plan->copy_bytes == stride->copy_bytes &&
	    ms <= STRIDE_COPY_QUICK_MS) {
		stride->copy_bytes = MIN(2 * stride->copy_bytes, STRIDE_COPY_MAX);
	} else if (ms >= STRIDE_SLOW_MS) {
		stride->copy_bytes = MAX(stride->copy_bytes / 2, VX_WINDOW_BYTES);
	}
}

void stride_adapt(struct stride *stride, const struct copy_plan *plan, uint64_t offset,
		  uint64_t end, uint64_t ms)
{
	uint64_t covered = plan->end - offset;

	if (plan->hole_bytes == stride->hole_bytes && ms <= STRIDE_QUICK_MS) {
		stride->hole_bytes = MIN(stride->hole_bytes * STRIDE_GROWTH, STRIDE_HOLE_MAX);
	} else if (ms >= STRIDE_SLOW_MS && plan->hole_bytes > VX_WINDOW_BYTES) {
		stride->hole_bytes = roundup(plan->hole_bytes / STRIDE_GROWTH, VX_WINDOW_BYTES);
	}
	if (plan->end < end) {
		stride->span = roundup(2 * covered, VX_WINDOW_BYTES);
	} else if (2 * covered > stride->span && plan->copy_bytes < stride->copy_bytes) {
		stride->span = MIN(stride->span * STRIDE_GROWTH, STRIDE_MAX);
	}
	stride_adapt_copy(stride, plan, ms);
	stride->span = MAX(stride->span, stride->copy_bytes);
}
