/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Requests that would fail while all disks are away from all nodes (V55): they wait, and run again.
 *
 * This is outside of the engine. To it such a request has ended with an error, and another one begins.
 * Lane's thread only.
 */
#ifndef VX_VOLIO_STRANDED_H
#define VX_VOLIO_STRANDED_H

#include "volio/engine/vio.h"

/* V200: returns true if the request may wait for a data link, which is down or has just been. */
bool stranded_is_cut_off(const struct io_request *request);
/* It has failed. true: it is kept, and its front end is not to be told. */
bool stranded_keep(struct io_request *request);
/* It is new. true: it is kept, because the disks are known to be away. */
bool stranded_keep_new(struct io_request *request);
/* Every VX_DRL_TICK_MS. */
void stranded_tick(struct vio *vio);
/* Body of a lane call: vxconfigd has just found that no node sees a disk of the group. */
void stranded_run_outage(struct lane_call *call);

#endif
