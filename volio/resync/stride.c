// SPDX-License-Identifier: GPL-2.0-or-later
/* How long the windows of a resync are that skips or zeroes much. */
#include "volio/resync/stride.h"

#include <sys/param.h>

#define STRIDE_MAX (UINT64_C(1) << 40)
/* An array may unmap used space far more slowly than the unused space before it. */
#define STRIDE_HOLE_MAX (UINT64_C(8) << 30)
#define STRIDE_QUICK_MS 25 /* Writes wait for a window, so it should take about 100 ms at most. */
#define STRIDE_SLOW_MS 200
#define STRIDE_GROWTH 4

struct stride stride_first(void)
{
	return (struct stride){ VX_WINDOW_BYTES, VX_WINDOW_BYTES };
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
	} else if (2 * covered > stride->span && plan->copy_bytes < VX_WINDOW_BYTES) {
		stride->span = MIN(stride->span * STRIDE_GROWTH, STRIDE_MAX);
	}
}
