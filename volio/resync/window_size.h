/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V52: how long the windows of a resync are, how much one of them copies and zeroes, and how long
 * the resync rests between two. All follows from the last window. Pure.
 */
#ifndef VX_VOLIO_RESYNC_WINDOW_SIZE_H
#define VX_VOLIO_RESYNC_WINDOW_SIZE_H

#include <stdint.h>

#include "volio/resync/copy_plan.h"

struct window_size {
	uint64_t span, hole_bytes, copy_bytes;
	bool is_idle, is_busy; /* In the current window all nodes are idle, or one is busy. */
	uint32_t rest_ms;
};

struct window_size window_size_first(void);
void window_size_begin_window(struct window_size *size);
void window_size_take_load(struct window_size *size, Vx__NodeLoad load);
/* Adapts the sizes after the window [offset, end) has carried out the plan in that time. */
void window_size_adapt(struct window_size *size, const struct copy_plan *plan, uint64_t offset,
		       uint64_t end, uint64_t ms);

#endif
