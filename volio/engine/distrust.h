/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A disk that fails may lose its write cache. This file flushes what would otherwise stay there
 * (V211), and keeps track of the plexes that may lack acknowledged writes (V212). I/O thread only.
 */
#ifndef VX_VOLIO_ENGINE_DISTRUST_H
#define VX_VOLIO_ENGINE_DISTRUST_H

#include "volio/engine/vio.h"

/* Returns the plexes that are not to be read, as a bit set. It never has all active ones. */
uint32_t distrust_plexes(const struct vio *vio);

/* A write or flush has failed with that error on the disk, which has a part of these plexes. */
void distrust_on_write(struct vio *vio, uint32_t plexes, const struct iodisk *disk, int error);
void distrust_on_flush(struct vio *vio, uint32_t plexes, const struct iodisk *disk, int error);
/* A flush that no application waits for has ended. */
void distrust_report_flush(struct vio *vio);

/* V213: the connections may work again, so all that has failed for lack of one runs once more. */
void distrust_forget_connections(struct vio *vio);

void distrust_tick(struct vio *vio);

#endif
