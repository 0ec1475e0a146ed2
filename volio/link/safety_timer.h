/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * R29: vxiod kills a vxclustd that hangs, so that this node is soon restarted or fenced. It
 * counts its own ticks and reads no clock, so a pause of the whole machine does not set it off.
 */
#ifndef VX_VOLIO_LINK_SAFETY_TIMER_H
#define VX_VOLIO_LINK_SAFETY_TIMER_H

#include "base/loop.h"

struct cluster;

struct safety_timer {
	struct loop *loop;
	struct cluster *cluster;
	struct loop_timer tick;
	uint32_t silent_ms;
	bool is_held_up; /* In this silence, vxclustd may have waited for a CPU or a disk. */
};

void safety_timer_start(struct safety_timer *timer, struct loop *loop, struct cluster *cluster);
/* It may also be called on a timer that is all zeroes. */
void safety_timer_stop(struct safety_timer *timer);

#endif
