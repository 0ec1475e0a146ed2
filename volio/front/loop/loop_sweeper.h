/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Removes released loop devices (loop_registry.h) in the background, so that no request waits for
 * the removal. A device that is still in use is tried again periodically. Main thread only.
 */
#ifndef VX_VOLIO_FRONT_LOOP_SWEEPER_H
#define VX_VOLIO_FRONT_LOOP_SWEEPER_H

#include "base/loop.h"

struct loop_sweeper;

/* Returns 0 or -errno. The sweeper also takes over the devices that an earlier vxiod has left. */
[[nodiscard]] int loop_sweeper_start(struct loop *loop, struct loop_sweeper **out_sweeper);
/* Schedules a sweep, because a device may have been released. Further kicks postpone it. */
void loop_sweeper_kick(struct loop_sweeper *sweeper);
/* Removes all unused devices, and frees the sweeper. It blocks; call it after the main loop. */
void loop_sweeper_stop(struct loop_sweeper *sweeper);

#endif
