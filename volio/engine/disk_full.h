/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V62: a mirror on a full thin pool waits for space before it is detached. */
#ifndef VX_VOLIO_DISK_FULL_H
#define VX_VOLIO_DISK_FULL_H

struct vio;

/*
 * I/O thread: returns true if a plex that failed with this error gets more time to find space.
 * The volume's held writes then run again at its next tick.
 */
bool disk_error_awaits_space(struct vio *vio, int error);

#endif
