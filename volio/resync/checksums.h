/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V176: the checksums of the part of a volume that a verification has reached. It keeps one block
 * of them in memory. Main thread only.
 */
#ifndef VX_VOLIO_RESYNC_CHECKSUMS_H
#define VX_VOLIO_RESYNC_CHECKSUMS_H

#include "volio/engine/copy.h"
#include "volio/maps/checksum_format.h"
#include "volio/resync/grain_scan.h"

#define CHECKSUMS_NO_BLOCK UINT64_MAX
#define CHECKSUMS_WINDOW_UNITS (VX_WINDOW_BYTES / CHECKSUM_UNIT_BYTES + 1)

struct checksums {
	struct checksum_block block;
	struct checksum_identity identity; /* under which it was read; all zeroes: there is none */
	bool is_changed;
	struct copy_unit unit[CHECKSUMS_WINDOW_UNITS]; /* of the comparison under way */
};

/* Returns true if that block of this volume is in memory. */
bool checksums_have(const struct checksums *checksums, const struct volconf *conf, uint64_t index);

/*
 * Writes the block in memory if it has changed, and reads that one, unless it is
 * CHECKSUMS_NO_BLOCK. grain_scan_can_read() must hold. done gets 0, or -ECANCELED if the volume has
 * changed or a log has hung meanwhile. The checksums must last until then.
 */
void checksums_load(struct checksums *checksums, struct volume *volume, uint64_t index,
		    void (*done)(void *ctx, int result), void *ctx);

/* Gives a comparison within the block in memory the checksums that no write has outdated. */
void checksums_supply(struct checksums *checksums, const struct volconf *conf,
		      const struct grain_scan *scan, struct copy_job *job);
/* Records what the comparison has found. accepts: the administrator has asked for a repair. */
void checksums_record(struct checksums *checksums, uint64_t generation, const struct copy_job *job,
		      bool accepts);

#endif
