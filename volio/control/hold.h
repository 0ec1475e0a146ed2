/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Holds (vxvol hold): opens that belong to no process. A hold keeps an exclusive volume for this
 * node (V46). It does no I/O, so a leave or a deactivation ends it instead of waiting for it.
 * Main thread only.
 */
#ifndef VX_VOLIO_CONTROL_HOLD_H
#define VX_VOLIO_CONTROL_HOLD_H

#include <stdint.h>

#include "vxha.pb-c.h"

struct iod;

/*
 * Serves an IodSet with the name "hold" or "release" and the value GROUP/VOLUME, and returns false
 * for any other name. Both requests are idempotent. A hold is answered with -VX_E_OPEN if another
 * node has the exclusive volume, and with -VX_E_NOTSTARTED if this node has no device of it.
 */
bool hold_serve(struct iod *iod, uint64_t client_id, const Vx__Ipc *request);

#endif
