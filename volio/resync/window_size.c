// SPDX-License-Identifier: GPL-2.0-or-later
/* How long the windows of a resync are, and how many of their pieces are in flight. */
#include "volio/resync/window_size.h"

#include <sys/param.h>

#define SPAN_MAX (UINT64_C(1) << 40)
/* An array may unmap used space far more slowly than the unused space before it. */
#define HOLE_MAX (UINT64_C(8) << 30)
#define QUICK_MS 25 /* Writes wait for a window, so it should take about 100 ms at most. */
#define SLOW_MS 200
#define GROWTH 4
#define COPY_MAX (UINT64_C(16) * VX_WINDOW_BYTES)
#define COPY_QUICK_MS 50
/* Of scattered writes, fewer than one in a hundred are to meet a window. */
#define BUSY_FRACTION 256
/* The latency of a piece, in per cent of the least one, below which a further piece is added, and
 * above which one is taken away. */
#define DEEPER_PERCENT 140
#define SHALLOWER_PERCENT 170

struct window_size window_size_first(uint64_t volume_bytes)
{
	const uint64_t busy_windows = MAX(volume_bytes / BUSY_FRACTION / VX_WINDOW_BYTES, 1);

	return (struct window_size){ .span = VX_WINDOW_BYTES,
				     .hole_bytes = VX_WINDOW_BYTES,
				     .copy_bytes = VX_WINDOW_BYTES,
				     .busy_bytes = MIN(busy_windows * VX_WINDOW_BYTES, COPY_MAX),
				     .depth = 1 };
}

void window_size_begin_window(struct window_size *size)
{
	size->is_busy = false;
}

void window_size_take_load(struct window_size *size, Vx__NodeLoad load)
{
	if (load != VX__NODE_LOAD__LOAD_IDLE) {
		size->is_busy = true;
		size->copy_bytes = MIN(size->copy_bytes, size->busy_bytes);
	}
}

uint32_t window_size_depth(const struct window_size *size)
{
	return size->is_busy ? size->depth : VX_COPY_SLOTS;
}

/*
 * Pieces that wait for each other at a disk make the applications wait as long. A piece that is
 * alone shows what the disks do now, also after the applications' own load has changed.
 */
void window_size_take_latency(struct window_size *size, uint64_t piece_us)
{
	if (!size->is_busy || piece_us == 0) {
		return;
	}
	size->least_us = size->depth == 1 ? piece_us : MIN(size->least_us, piece_us);
	if (piece_us * 100 <= size->least_us * DEEPER_PERCENT) {
		size->depth = MIN(size->depth + 1, VX_COPY_SLOTS);
	} else if (piece_us * 100 > size->least_us * SHALLOWER_PERCENT) {
		size->depth -= MAX(size->depth / 4, 1);
	}
}

static void size_adapt_copy(struct window_size *size, const struct copy_plan *plan, uint64_t ms)
{
	if (plan->copy_bytes == size->copy_bytes && ms <= COPY_QUICK_MS) {
		size->copy_bytes =
			MIN(2 * size->copy_bytes, size->is_busy ? size->busy_bytes : COPY_MAX);
	} else if (ms >= (size->is_busy ? 2 * COPY_QUICK_MS : SLOW_MS)) {
		size->copy_bytes = roundup(size->copy_bytes / 2, VX_WINDOW_BYTES);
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

uint64_t window_size_next_zeroes(uint64_t bytes, uint64_t ms, uint64_t quick_ms)
{
	if (ms <= quick_ms) {
		bytes = MIN(bytes * GROWTH, HOLE_MAX);
	} else if (ms >= quick_ms * 2 * GROWTH) {
		bytes /= GROWTH;
	}
	return roundup(MAX(bytes, 1), VX_WINDOW_BYTES);
}
