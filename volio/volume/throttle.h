/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V43, V52: how a background copy shares the disks with the applications. A resync, a verification
 * and the fill of a snapshot all copy one window at a time, and may rest. Main thread only.
 */
#ifndef VX_VOLIO_VOLUME_THROTTLE_H
#define VX_VOLIO_VOLUME_THROTTLE_H

#include "volio/volume/volume.h"

/* What the administrator has asked of one background copy. */
struct throttle {
	uint32_t slow_ms;      /* the rest after each window; 0: none was asked for */
	uint64_t window_bytes; /* -o iosize, or the default */
	bool is_set;	       /* The windows keep that size. */
};

/* The resync and the verification of a volume share a throttle. Its fill has another one, so that a
 * slow fill delays no recovery. */
struct throttle throttle_of(const struct volume *volume);
struct throttle throttle_of_fill(const struct volume *volume);
/* Returns the rest of a fill beside applications, after a window that has taken so long. */
uint32_t throttle_rest_ms(uint64_t window_ms);
/* Returns true if applications have just used the I/O thread of the volume on this node. */
bool throttle_sees_load(const struct volume *volume);

#endif
