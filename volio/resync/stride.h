/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V52: how long the windows of a resync are that skips or zeroes much, and how much one of them
 * zeroes. Both follow from the last window. Pure.
 */
#ifndef VX_VOLIO_RESYNC_STRIDE_H
#define VX_VOLIO_RESYNC_STRIDE_H

#include <stdint.h>

#include "volio/resync/copy_plan.h"

struct stride {
	uint64_t span, hole_bytes;
};

struct stride stride_first(void);
/* The window [offset, end) has carried out that plan in so many milliseconds. */
void stride_adapt(struct stride *stride, const struct copy_plan *plan, uint64_t offset,
		  uint64_t end, uint64_t ms);

#endif
