// SPDX-License-Identifier: GPL-2.0-or-later
/* A volume keeps its logical sector size for life (D29). */
#include "vxconfigd/plan/work/plan_sector.h"

#include <sys/param.h>

#include "vxconfigd/metadata/volume/plex_state.h"

/* Returns 0 if this node cannot access the disk. */
static uint32_t sector_of_disk(const struct plan_work *work, const Vx__Dm *dm)
{
	const Vx__DiskInfo *disk = plan_disk_by_id(work, dm->diskid);

	return disk != NULL ? disk->sector_bytes : 0;
}

/* Returns the volume whose sector size counts: the layered one of a subvolume, or 0 for none. */
static uint64_t sector_volume_rid(const Vx__Config *config, const Vx__Sd *sd)
{
	const Vx__Vol *vol = subdisk_volume(config, sd);

	return vol != NULL ? vol->upper_rid ?: vol->rid : 0;
}

/*
 * A new volume, one that gets its first plex, and one of an older release have the largest sector
 * size of their disks.
 */
static uint32_t sector_of_volume(const struct plan_work *work, uint64_t rid)
{
	const Vx__Vol *old = config_vol_rid(work->before, rid);
	const Vx__Config *config =
		old != NULL && !volume_is_plexless(work->before, old) ? work->before : work->after;
	uint32_t bytes = config_vol_rid(work->after, rid)->sector_bytes;

	if (bytes != 0) {
		return bytes;
	}
	for_each_subdisk (sd, config) {
		if (sector_volume_rid(config, sd) == rid) {
			bytes = MAX(bytes, sector_of_disk(work, subdisk_disk(config, sd)));
		}
	}
	return bytes;
}

bool plan_sector_fits(struct plan_work *work, const Vx__Vol *vol, const Vx__Dm *dm)
{
	if (vol == NULL || sector_of_disk(work, dm) <= VX_SECTOR) {
		return true;
	}

	uint64_t rid = vol->upper_rid ?: vol->rid;
	uint32_t bytes = sector_of_volume(work, rid);

	if (bytes == 0 || sector_of_disk(work, dm) <= bytes) {
		return true;
	}
	work->mismatch.vol_rid = rid;
	work->mismatch.dm_rid = dm->rid;
	return false;
}

static int sector_refuse(struct plan_work *work)
{
	const Vx__Dm *dm = config_dm_rid(work->after, work->mismatch.dm_rid);

	return plan_say(
		work, SECTOR_SIZE, config_vol_rid(work->after, work->mismatch.vol_rid)->name,
		sector_of_volume(work, work->mismatch.vol_rid), dm->name, sector_of_disk(work, dm));
}

void plan_sector_explain(struct plan_work *work)
{
	if (work->mismatch.dm_rid != 0) {
		sector_refuse(work);
	}
}

static void sector_record(struct plan_work *work, uint64_t rid)
{
	const Vx__Vol *whole = config_vol_rid(work->after, rid);

	if (whole == NULL || whole->sector_bytes != 0) {
		return;
	}

	uint32_t bytes = sector_of_volume(work, rid);

	for_each_part (part, work->after, whole) {
		part->sector_bytes = bytes;
	}
}

/* Returns the volume that has the subdisk in config but not in other, or 0. */
static uint64_t sector_changed_volume(const Vx__Config *config, const Vx__Config *other,
				      const Vx__Sd *sd)
{
	const Vx__Sd *twin = record_find(other, RECORD_SD, sd->rid);
	uint64_t rid = sector_volume_rid(config, sd);

	return twin == NULL || sector_volume_rid(other, twin) != rid ? rid : 0;
}

int plan_sector_finish(struct plan_work *work)
{
	for_each_subdisk (sd, work->after) {
		uint64_t rid = sector_changed_volume(work->after, work->before, sd);

		if (rid != 0 && !plan_sector_fits(work, config_vol_rid(work->after, rid),
						  subdisk_disk(work->after, sd))) {
			return sector_refuse(work);
		}
		sector_record(work, rid);
	}
	for_each_subdisk (sd, work->before) {
		sector_record(work, sector_changed_volume(work->before, work->after, sd));
	}
	return 0;
}
