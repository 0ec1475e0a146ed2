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

#include "vxconfigd/disk_label.h"
#include "vxha.pb-c.h"

/* Zeroes: no plex is in doubt. */
struct setback {
	struct setback_part {
		uint64_t plex_rid, dm_rid;
	} *part; /* owned */
	size_t count;
	uint64_t next_rid; /* of the newest stamp that was on all disks */
};

/* NULL: the disk is not seen. */
typedef const struct disk_stamp *setback_stamp_of(void *ctx, const char *diskid);

/* Logs each plex that it finds. */
void setback_find(const Vx__Config *config, setback_stamp_of *stamp_of, void *ctx, struct setback *out_setback);
void setback_free(struct setback *setback);
bool setback_has_disk(const struct setback *setback, uint64_t dm_rid);

/* Has the volume several complete plexes, and all are in doubt? Then the administrator has to choose. */
bool setback_is_undecided(const struct setback *setback, const Vx__Config *config, const Vx__Vol *vol);
/* For a volume that nobody runs, and that is not undecided: what is in doubt becomes IOFAIL, but its only complete plex. */
void setback_distrust(const struct setback *setback, Vx__Config *config, Vx__Vol *vol);

/*
 * All of that for a group that nobody runs; a volume that is undecided is stopped. protocol: that the cluster runs. True if
 * a plex was in doubt.
 */
bool setback_open(Vx__Config *config, setback_stamp_of *stamp_of, void *ctx, uint32_t protocol);

#endif
