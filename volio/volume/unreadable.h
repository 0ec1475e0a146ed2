/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V98: finds and confirms a block that no active plex of a volume can read. Main thread only. */
#ifndef VX_VOLIO_VOLUME_UNREADABLE_H
#define VX_VOLIO_VOLUME_UNREADABLE_H

#include "base/gather.h"
#include "volio/volume/volume.h"

/* Looks for the first such block in these bytes, and asks vxconfigd to record it. */
void unreadable_search(struct volume *volume, uint64_t offset, uint64_t length);
/* The same for a caller that waits. The gather's part is -VX_E_STALE if there is no such block. */
void unreadable_find(struct volume *volume, uint64_t offset, uint64_t length,
		     struct gather *gather);
/*
 * For a suspended and drained volume. The gather's part is -VX_E_STALE unless this node cannot read
 * the block at offset either, although the disks answer.
 */
void unreadable_confirm(struct volume *volume, uint64_t offset, struct gather *gather);

#endif
