// SPDX-License-Identifier: GPL-2.0-or-later
/* How a background copy shares the disks with the applications. */
#include "volio/volume/throttle.h"

#include <sys/param.h>

#include "volio/volume/iod.h"

#define REST_FACTOR 4 /* The applications get four fifths of the time. */
#define REST_MAX_MS 100

struct throttle throttle_of(const struct volume *volume)
{
	const struct pace *pace = &volume->conf->pace;
	const uint32_t slow_ms = pace->slow_ms ?: volume->group->iod->resync_slow_ms;

	return (struct throttle){ slow_ms, pace->most,
				  slow_ms > 0 || pace->most < VX_WINDOW_BYTES };
}

uint32_t throttle_rest_ms(uint64_t window_ms)
{
	return (uint32_t)MIN(window_ms * REST_FACTOR, REST_MAX_MS);
}

bool throttle_sees_load(const struct volume *volume)
{
	return volume->vio->lane->used_until_us > clock_us();
}
