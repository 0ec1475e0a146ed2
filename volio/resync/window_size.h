/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V52: how long the windows of a resync are, how much one of them copies and zeroes, and how many
 * pieces it has in flight. All follows from the last window. Pure.
 */
#ifndef VX_VOLIO_RESYNC_WINDOW_SIZE_H
#define VX_VOLIO_RESYNC_WINDOW_SIZE_H

#include <stdint.h>

#include "volio/resync/copy_plan.h"

struct window_size {
	uint64_t span, hole_bytes, copy_bytes;
	bool is_busy;	     /* In the current window applications use the disks on some node. */
	uint64_t busy_bytes; /* the most that a window copies beside applications */
	uint32_t depth;	     /* the pieces in flight beside applications */
	uint64_t least_us;   /* what a piece takes at a lower depth; 0: unknown */
};

struct window_size window_size_first(uint64_t volume_bytes);
void window_size_begin_window(struct window_size *size);
void window_size_take_load(struct window_size *size, Vx__NodeLoad load);
/* Returns the most pieces that the current window may have in flight. */
uint32_t window_size_depth(const struct window_size *size);
/* Adapts that number after a window whose pieces have taken so long on average. */
void window_size_take_latency(struct window_size *size, uint64_t piece_us);
/* Adapts the sizes after the window [offset, end) has carried out the plan in that time. */
void window_size_adapt(struct window_size *size, const struct copy_plan *plan, uint64_t offset,
		       uint64_t end, uint64_t ms);
/* Returns how much to zero at once after so many bytes have taken that long (V240, V242). */
uint64_t window_size_next_zeroes(uint64_t bytes, uint64_t ms, uint64_t quick_ms);

#endif
