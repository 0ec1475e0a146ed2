// SPDX-License-Identifier: GPL-2.0-or-later
/* How a background copy shares the disks with the applications. */
#include "volio/volume/throttle.h"

#include <sys/param.h>

#include "volio/volume/iod.h"

#define REST_FACTOR 4 /* The applications get four fifths of the time. */
#define REST_MAX_MS 100

static struct throttle throttle_make(const struct volume *volume, uint32_t slow_ms, uint64_t bytes)
{
	slow_ms = slow_ms ?: volume->group->iod->resync_slow_ms;
	return (struct throttle){ slow_ms, bytes, slow_ms > 0 || bytes < VX_WINDOW_BYTES };
}

struct throttle throttle_of(const struct volume *volume)
{
	return throttle_make(volume, volume->conf->pace.slow_ms, volume->conf->pace.most);
}

struct throttle throttle_of_fill(const struct volume *volume)
{
	const struct volconf_link *link = &volume->conf->link;

	return throttle_make(volume, link->slow_ms,
			     MIN(link->io_bytes ?: UINT64_MAX, (uint64_t)VX_WINDOW_BYTES));
}

uint32_t throttle_rest_ms(uint64_t window_ms)
{
	return (uint32_t)MIN(window_ms * REST_FACTOR, REST_MAX_MS);
}

bool throttle_sees_load(const struct volume *volume)
{
	return volume->vio->lane->used_until_us > clock_us();
}
