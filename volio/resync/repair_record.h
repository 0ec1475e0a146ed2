/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V220: the owner of a resync records in the log where the data of a volume changes without an
 * application's write. Main thread only.
 */
#ifndef VX_VOLIO_RESYNC_REPAIR_RECORD_H
#define VX_VOLIO_RESYNC_REPAIR_RECORD_H

#include "volio/maps/map_shared.h"

struct volume;

/* Returns true if the volume has change maps or a FastResync map. */
bool repair_record_is_needed(const struct volume *volume);

/*
 * Makes the ranges durable with MAP_DIFFERS or MAP_REPAIRED, and takes them out of *ranges. It
 * calls done with 0, -ECANCELED if the volume has changed meanwhile, or the error of a disk.
 * grain_scan_can_read() must hold.
 */
void repair_record(struct volume *volume, struct map_ranges *ranges, enum map_change change,
		   void (*done)(void *ctx, int result), void *ctx);

#endif
