/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Plexes on disks that have missed the last stop of their group: they were away then, or have been set back since
 * (DISK-FORMAT.md D25). Pure, but that it logs.
 */
#ifndef VX_VXCONFIGD_SETBACK_H
#define VX_VXCONFIGD_SETBACK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "vxconfigd/format/disk_label.h"
#include "vxha.pb-c.h"

/* The plexes in doubt. Zeroes: none. */
struct setback {
	uint64_t *plex_rid; /* owned */
	size_t count;
	uint64_t *proven_rid; /* owned: the plexes whose disks show their handover (T30) */
	size_t proven_count;
	struct disk_stamp last; /* the newest that was on all disks */
};

/* NULL: the disk is not seen. */
typedef const struct disk_stamp *setback_stamp_of(void *ctx, const char *diskid);

/* Logs each plex that it finds. */
void setback_find(const Vx__Config *config, setback_stamp_of *stamp_of, void *ctx, struct setback *out_setback);
void setback_free(struct setback *setback);
bool setback_doubts(const struct setback *setback, const Vx__Plex *plex);
/* Returns true if the disk has a plex that would be in doubt with that number. */
bool setback_concerns(const Vx__Config *config, const Vx__Dm *dm, uint64_t doubt_rid);
/* Returns the newest close generation that was on all disks; zeroes if there is none. */
struct disk_stamp setback_last(const Vx__Config *config, setback_stamp_of *stamp_of, void *ctx);
/* T30: returns true if the plex has all that it had when its host handed over. */
bool setback_proves(const struct setback *setback, const Vx__Plex *plex);
/* On the disk with that stamp, what was made and filled under a lower number is in doubt. */
uint64_t setback_doubt_rid(const struct setback *setback, const Vx__Dm *dm, const struct disk_stamp *stamp);

/* What is in doubt and takes no I/O becomes IOFAIL, unless it is the only data plex. config: the one it was found in. */
void setback_distrust(const struct setback *setback, Vx__Config *config);

/*
 * That for all of a group that nobody runs; a volume that has no complete plex left is stopped. True if a plex was in doubt.
 */
bool setback_open(Vx__Config *config, setback_stamp_of *stamp_of, void *ctx);

#endif
