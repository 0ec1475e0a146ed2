/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The requests that wait until new space holds zeroes (V240, V242). They hold no range, and do not
 * count as in flight. I/O thread only.
 */
#ifndef VX_VOLIO_ENGINE_ZERO_WAIT_H
#define VX_VOLIO_ENGINE_ZERO_WAIT_H

#include "volio/engine/vio.h"

/* Returns true if some blank space in [start, end) is not known to be zeroed. */
bool zero_wait_has_blank(const struct vio *vio, uint64_t start, uint64_t end);
/* Returns true if the request, whose start and end are set, must wait, or fail (V244). */
bool zero_wait_is_due(const struct io_request *request);
void zero_wait_begin(struct io_request *request);
/* V240: gives a read that has succeeded the zeroes that its disks are still to get. */
void zero_wait_mask_read(struct io_request *request);

/* The requests that wait begin again at the gate. */
void zero_wait_retry(struct vio *vio);
void zero_wait_tick(struct vio *vio);
void zero_wait_note_progress(struct vio *vio);
/* The body of a lane call: the owner has zeroed more chunks. */
void zero_wait_run_wake(struct lane_call *call);

#endif
