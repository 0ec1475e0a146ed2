/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A worker writes the recovery map of a volume, with fewer bits than it has (V24). A bit too many on disk does no
 * harm, so this never fails, and goes on without a log plex that hangs (V54). Main thread only.
 */
#ifndef VX_VOLIO_MAP_WRITE_H
#define VX_VOLIO_MAP_WRITE_H

#include <stdbool.h>
#include <stdint.h>

struct volume;

/*
 * The map in memory without the regions first to last. done() is called once, later. vxconfigd is told of log plexes
 * that fail or hang. False: nothing of it is on disk, and done() is not called.
 */
bool map_write_without(struct volume *volume, uint32_t first, uint32_t last, void (*done)(void *ctx), void *ctx);

#endif
