/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V115: a grain scan finds out when each grain of a window has changed, and whether it holds data.
 * It joins the change maps with the unsaved grains that the nodes report. Main thread only.
 */
#ifndef VX_VOLIO_RESYNC_GRAIN_SCAN_H
#define VX_VOLIO_RESYNC_GRAIN_SCAN_H

#include <stdint.h>

#include "volio/config/volconf.h"
#include "volio/maps/map_format.h"

struct volume;

struct grain_scan {
	uint64_t maps; /* their id; 0: the window has no scan */
	uint64_t serial;
	uint32_t first, end; /* grains */
	uint32_t slots;	     /* a bit for each slot whose node has reported its unsaved grains */
	bool only_reads;     /* No copy follows, so the scan records nothing (V116). */
	uint64_t *unsaved;   /* a bit for each grain from first on */
	struct map_history *history; /* the same; NULL until the maps are read */
};

/* Returns the most bytes of a window with a scan. */
uint64_t grain_scan_window_bytes(const struct volconf *conf);

/* The owner asks for a window. With a length of 0 this only frees the last scan. */
void grain_scan_begin(struct grain_scan *scan, const struct volconf *conf, uint64_t serial,
		      uint64_t offset, uint64_t length);
void grain_scan_take_ack(struct grain_scan *scan, const Vx__WindowAck *ack);
/* Returns true if the window has a scan of the maps that the volume has now. */
bool grain_scan_counts(const struct grain_scan *scan, const struct volconf *conf);
/* V36: returns false while the volume is suspended, or another job writes its recovery map. */
bool grain_scan_can_read(const struct volume *volume);
/*
 * All nodes have acknowledged the window. This reads the maps, and calls done with 0, -ECANCELED
 * if the volume has changed meanwhile, or the error of a disk. The scan must last until then.
 */
void grain_scan_read(struct volume *volume, struct grain_scan *scan,
		     void (*done)(void *ctx, int result), void *ctx);

/* These are for a grain of a scan that was read. */
uint64_t grain_scan_generation(const struct grain_scan *scan, uint32_t grain);
/* The same without the repairs (V220). */
uint64_t grain_scan_last_use(const struct grain_scan *scan, uint32_t grain);
/* Returns true if the maps may have MAP_DIFFERS for it. */
bool grain_scan_may_differ(const struct grain_scan *scan, uint32_t grain);
bool grain_scan_is_written(const struct grain_scan *scan, const struct volconf *conf,
			   uint32_t grain);

#endif
