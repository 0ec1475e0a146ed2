/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V176: vxconfigd and vxiod place a volume's checksums in its logs, behind the maps. Pure. */
#ifndef VX_BASE_FORMAT_CHECKSUM_SIZE_H
#define VX_BASE_FORMAT_CHECKSUM_SIZE_H

#include <sys/param.h>

#include "base/format/map_size.h"

#ifndef VX_SMALL_DATA
#define CHECKSUM_UNIT_BYTES (UINT64_C(128) * 1024) /* the data that one checksum covers */
#define CHECKSUM_BLOCK_UNITS 500
#else /* the simulator of the data path */
#define CHECKSUM_UNIT_BYTES (UINT64_C(8) * 1024)
#define CHECKSUM_BLOCK_UNITS 6
#endif
#define CHECKSUM_BLOCK_COVERS_BYTES (CHECKSUM_BLOCK_UNITS * CHECKSUM_UNIT_BYTES)

/* A command that changes data without an entry in the change maps also changes one of these. */
struct checksum_identity {
	uint64_t group_hash, volume_rid;
	uint64_t maps, len, shrinks, restored, snapshot_time_s, written_in; /* as in its record */
};

/* Returns true if the volume is to have checksums, and its change maps can vouch for them. */
static inline bool volume_can_have_checksums(const Vx__Config *config, const Vx__Vol *vol)
{
	return vol->checksums && volume_has_maps(config, vol) && vol->link == NULL;
}

/* Returns the sector of a log plex at which the checksums begin. The volume has change maps. */
static inline uint64_t checksum_log_offset(const Vx__Vol *vol)
{
	return map_log_len(vol->len, vol->region_len, vol->grain_len) +
	       map_fine_len(vol->region_len);
}

/* Returns the sectors of a log plex that has room for them. */
static inline uint64_t checksum_log_len(const Vx__Vol *vol)
{
	return checksum_log_offset(vol) +
	       howmany(vol->len, CHECKSUM_BLOCK_COVERS_BYTES / VX_SECTOR) * (VX_BLOCK / VX_SECTOR);
}

#endif
