// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the ends of a volume or a plex on the disks, and searches them (V251). */
#include "vxconfigd/group/record_search.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/model/new_space.h"
#include "base/proto.h"
#include "vxconfigd/group/configd.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/locate.h"

/* The first superblock of each format lies this near an end. */
#define EDGE_SECTORS DISK_PIECE_SECTORS_MAX

struct search {
	const struct group *group;
	uint64_t rid;
	struct disk_piece *piece;
	size_t count;
};

/* Returns an up-to-date plex whose disks this node sees, or NULL. */
static const Vx__Plex *plex_to_read(const struct group *group, const Vx__Vol *vol)
{
	const Vx__Config *config = group->config;

	for_each_plex_of (plex, config, vol) {
		bool is_readable = plex_is_current(vol, plex);

		for_each_subdisk_of (sd, config, plex) {
			is_readable &= disk_by_id(group->configd->disks,
						  subdisk_disk(config, sd)->diskid) != NULL;
		}
		if (is_readable) {
			return plex;
		}
	}
	return NULL;
}

static struct subdisk_range volume_locate(const struct group *group, const Vx__Vol *vol,
					  uint64_t sector)
{
	const Vx__Config *config = group->config;
	const Vx__Plex *plex = plex_to_read(group, vol);
	struct plex_position position = { 0, sector, UINT64_MAX };

	if (plex != NULL && vol->layered) {
		position = plex_position_of(plex, sector);
		plex = plex_to_read(group, config_subvolume(config, vol, position.column));
	}

	struct subdisk_range range = plex != NULL
					     ? plex_locate(config, plex, position.offset_sectors)
					     : (struct subdisk_range){ 0 };

	range.length_sectors = MIN(range.length_sectors, position.length_sectors);
	return range;
}

/*
 * The disks may still have old data where the volume reads as zeroes: in the range of a pass
 * (V240), and in blank space. The first resync zeroes that upwards at once, so only its end is left
 * out.
 */
static bool subdisk_awaits_zeroes(const Vx__Config *config, const struct subdisk_range *range,
				  bool is_end)
{
	const Vx__Plex *plex = subdisk_plex(config, range->sd);
	const Vx__Vol *part = plex_volume(config, plex);

	if (part == NULL) {
		return false;
	}
	if (volume_awaits_pass(config, part)) {
		return is_end ? part->new_space->end >= part->len : part->new_space->first == 0;
	}
	return is_end && part->blank != 0;
}

/* Returns false if a part of the range lies on no disk that this node sees. */
static bool search_add_range(struct search *search, uint64_t sector, uint64_t end)
{
	const Vx__Config *config = search->group->config;
	const Vx__Vol *vol = config_vol_rid(config, search->rid);

	while (sector < end) {
		const struct subdisk_range range =
			vol != NULL
				? volume_locate(search->group, vol, sector)
				: plex_locate(config, config_plex_rid(config, search->rid), sector);

		if (range.sd == NULL) {
			return false;
		}

		const Vx__Dm *dm = subdisk_disk(config, range.sd);
		struct disk_piece piece = { .disk_sector = dm->pub_offset + range.sd->disk_offset +
							   range.offset_sectors,
					    .data_sector = sector,
					    .length_sectors =
						    MIN(range.length_sectors, end - sector) };

		snprintf(piece.diskid, sizeof(piece.diskid), "%s", dm->diskid);
		if (!subdisk_awaits_zeroes(config, &range, sector >= EDGE_SECTORS)) {
			PROTO_ADD(search->piece, search->count, piece);
		}
		sector += piece.length_sectors;
	}
	return true;
}

void record_search(const struct group *group, uint64_t rid, disk_search_done *done, void *ctx)
{
	const Vx__Vol *vol = config_vol_rid(group->config, rid);
	const uint64_t len = vol != NULL ? vol->len : config_plex_rid(group->config, rid)->len;
	const uint64_t edge = MIN(len, EDGE_SECTORS);
	struct search search = { .group = group, .rid = rid };

	if (!search_add_range(&search, 0, edge) ||
	    !search_add_range(&search, MAX(edge, len - edge), len)) {
		done(ctx, -ENODEV, NULL);
	} else if (search.count == 0) {
		done(ctx, 0, &(struct disk_content){ 0 });
	} else {
		disk_search(group->configd->disks, search.piece, search.count, len, done, ctx);
	}
	free(search.piece);
}
