/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V240: the owner zeroes the new space of a volume from its first byte to its last. It needs no
 * window, because no node writes there. Main thread only.
 */
#ifndef VX_VOLIO_RESYNC_ZERO_PASS_H
#define VX_VOLIO_RESYNC_ZERO_PASS_H

struct volume;

/* Takes the next step, or reports the end. This node owns the volume, and copies nothing in it. */
void zero_pass_continue(struct volume *volume);
void zero_pass_on_resumed(struct volume *volume);
/* The volume is being removed. */
void zero_pass_stop(struct volume *volume);

#endif
