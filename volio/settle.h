/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * After a killed vxiod: wait until none of its I/O can still be in flight, remove its dead mounts.
 *
 * V29: the locks of io_lock.h are the proof. A file lists the open disks, for those that have no lock.
 */
#ifndef VX_VOLIO_SETTLE_H
#define VX_VOLIO_SETTLE_H

#include <stdbool.h>

/*
 * Blocks until the I/O of a killed vxiod has ended, for limit_ms at most (0: for ever). 0, or an error
 * with a text in out_reason (VX_REASON_MAX): I/O may be in flight. Removes loop devices on volumes (V47),
 * mounts below the device folder whose server is dead, and what is below them.
 *
 * starts: the caller is the next vxiod, and has its pid file. For others it is -VX_E_BUSY if a vxiod runs.
 * Callers take turns, so nobody removes what the next vxiod has made.
 */
int settle_run(bool starts, unsigned int limit_ms, char *out_reason);

#endif
