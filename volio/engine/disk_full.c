// SPDX-License-Identifier: GPL-2.0-or-later
/* The wait of a mirror for space in a full thin pool. */
#include "volio/engine/disk_full.h"

#include <errno.h>

#include "volio/config/disk_error.h"
#include "volio/engine/engine.h"

bool disk_error_awaits_space(struct vio *vio, int error)
{
	uint64_t now_ms = vio->lane->now_us / 1000;

	if (error != -ENOSPC) {
		return false;
	}
	if (now_ms >= vio->full_until_ms) { /* the first error of this shortage */
		vio->full_since_ms = now_ms;
	}
	vio->full_until_ms = now_ms + ERROR_RECENT_MS;
	vio->awaits_space = now_ms - vio->full_since_ms < vio_wait_limit_ms(vio, WAIT_SPACE);
	return vio->awaits_space;
}
