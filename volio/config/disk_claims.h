/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V59: exclusive claims on the block devices that disk groups use. vxiod holds each device open
 * with O_EXCL, so that mkfs, pvcreate and wipefs refuse it. No I/O uses these descriptors.
 *
 * Main thread only. Both open() and close() can wait for a device that hangs, so workers call them.
 */
#ifndef VX_VOLIO_DISK_CLAIMS_H
#define VX_VOLIO_DISK_CLAIMS_H

#include <stddef.h>

#include "base/worker.h"
#include "base/gather.h"

struct disk_claims;

/* The worker must serve nothing else: devices that hang may occupy all of its threads. */
struct disk_claims *disk_claims_create(struct loop *loop, struct worker *worker);

/* Closes all devices. The worker must have no job left. */
void disk_claims_free(struct disk_claims *claims);

/*
 * Replaces the list of paths to claim. The call adds two parts to the caller's gathers:
 * - released ends when the devices that are no longer listed are closed, or after a second;
 * - claimed ends when every path was tried, or after a few seconds, with the first failure.
 * A path that leads to no block device is not a failure.
 */
void disk_claims_set(struct disk_claims *claims, char *const *paths, size_t count,
		     struct gather *released, struct gather *claimed);

/* Removes from the list every path for which keep() returns false. */
void disk_claims_retain(struct disk_claims *claims, bool (*keep)(void *ctx, const char *path),
			void *ctx);

#endif
