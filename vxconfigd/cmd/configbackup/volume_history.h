/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Compares a description with what the backups say happened after it was saved (V83): a plex may
 * have been detached or moved since, or its space may have served another volume. Pure.
 */
#ifndef VX_CMD_VOLUME_HISTORY_H
#define VX_CMD_VOLUME_HISTORY_H

#include "base/limits.h"
#include "vxconfigd/describe/description_index.h"

/* What is known about one item of the description. */
struct history_finding {
	bool found;		    /* of a volume: a backup has it */
	bool certain;		    /* ... and shows the state in which it was last removed */
	char reason[VX_REASON_MAX]; /* of a volume or plex: why it is outdated; or "" */
};

struct history {
	struct description_index index;	 /* of the description */
	struct history_finding *finding; /* of each item of the index */
	const Vx__Described **top;	 /* the same: the item at the top of its hierarchy */
	size_t pending;			 /* the volumes that no backup has shown yet */
	Vx__Dm **disk;			 /* as the newest backup has them */
	size_t disk_count;
	/* The newest backup's. In an earlier epoch, another node may have recreated a volume. */
	uint64_t epoch;
};

void history_begin(struct history *history, const Vx__Description *description);
/* The caller adds the backups from the newest on, and may stop once pending is 0. */
void history_add_backup(struct history *history, const Vx__Description *backup);
struct history_finding *history_of(const struct history *history, const Vx__Described *item);
void history_end(struct history *history);

/* Returns true for a data plex that its record shows as ACTIVE or CLEAN. */
bool history_plex_is_up_to_date(const Vx__Described *item);

#endif
