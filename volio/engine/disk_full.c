// SPDX-License-Identifier: GPL-2.0-or-later
/* The wait of a mirror for space in a full thin pool. */
#include "volio/engine/disk_full.h"

#include <errno.h>

#include "volio/config/disk_error.h"
#include "volio/engine/vio.h"

bool disk_error_awaits_space(struct vio *vio, int error)
{
	uint64_t now_ms = vio->lane->now_us / 1000;

	if (error != -ENOSPC) {
		return false;
	}
	if (now_ms >= vio->full_until_ms) { /* the first error of this shortage */
		vio->space_deadline_ms = now_ms + DISK_FULL_WAIT_MS;
	}
	vio->full_until_ms = now_ms + ERROR_RECENT_MS;
	vio->awaits_space = now_ms < vio->space_deadline_ms;
	return vio->awaits_space;
}
