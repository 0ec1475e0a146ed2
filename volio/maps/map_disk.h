/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reads and writes the change maps of a log. The calls block, so they are for worker threads.
 *
 * V113: each log plex is complete by itself, and what cannot be read counts as written now.
 * log->failed names the log plexes with I/O errors.
 */
#ifndef VX_VOLIO_MAPS_MAP_DISK_H
#define VX_VOLIO_MAPS_MAP_DISK_H

#include "volio/drl/drl_disk.h"
#include "volio/maps/unsaved.h"

/* Gets an entry that holds for grains [first, end). A grain can get several. */
typedef void map_visit_fn(void *ctx, uint32_t first, uint32_t end, const struct map_entry *entry);

struct map_visit {
	uint32_t first, end; /* grains */
	uint32_t known;	     /* a bit for each slot whose unsaved grains the caller knows itself */
	map_visit_fn *fn;
	void *ctx;
};

void map_disk_visit(struct drl_disk *log, const struct map_visit *visit);

/* Returns false only if the maps show that no grain has changed in that generation or later. */
bool map_disk_has_changes(struct drl_disk *log, uint64_t since);

/*
 * Makes a batch durable in an area of all log plexes. Only one node may write an area at a time.
 * Returns the number of blocks that one log plex got, or -EIO if any of them has failed.
 */
[[nodiscard]] int map_disk_save(struct drl_disk *log, uint32_t area, const struct map_batch *batch);

/*
 * V117: prepares the log plexes of a suspended volume that are new, or are to cover more space.
 * Unless from is NULL, they get the maps that it has. Returns 0 or -EIO.
 */
[[nodiscard]] int map_disk_format(struct drl_disk *log, struct drl_disk *from);

#endif
