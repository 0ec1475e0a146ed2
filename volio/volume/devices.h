/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The devices of volumes, one at each front end: they follow the configuration. Main thread only.
 *
 * V56: to mount a file and to attach a loop device takes a moment. I/O does not wait for that, but the answer to a
 * load does.
 */
#ifndef VX_VOLIO_DEVICES_H
#define VX_VOLIO_DEVICES_H

#include <stddef.h>
#include <stdint.h>

#include "base/loop.h"

struct gather;
struct iod;
struct volume;

/* Answers that wait. All zeroes: none. */
struct devices_wait {
	struct devices_asked *asked;
	size_t count;
	struct loop_timer timer;
	uint32_t lookups; /* of owners, which are under way (V67) */
};

/* They begin to come or go, as the volume and the activation of its group on this node say. */
void devices_update(struct volume *volume);
/* All go. A part of gather, until no front end has anything of the volume. */
void devices_remove(struct volume *volume, struct gather *gather);
/* Each calls the function of that name in every running front end. */
void devices_leaving(struct iod *iod);
void devices_opens_changed(struct iod *iod);

/* Says "done" to a request as soon as no device is on its way, after VX_DEVICE_WAIT_MS at the latest. */
void devices_answer(struct iod *iod, uint64_t asker, uint64_t cookie);
/* ... now, to all that wait. */
void devices_answer_all(struct iod *iod);
/* For front ends: a device has come, changed, or is in trouble. */
void devices_poke(struct iod *iod);

#endif
