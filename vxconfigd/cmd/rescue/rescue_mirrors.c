// SPDX-License-Identifier: GPL-2.0-or-later
/* Decides whether a volume can be read from its plexes alone, and from which. */
#include "vxconfigd/cmd/rescue/rescue_mirrors.h"

#include <string.h>

#include "base/format/cow_size.h"
#include "base/text.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/new_space.h"

const char *mirror_state(const struct rescue_group *group, const Vx__Plex *plex)
{
	const Vx__Config *config = group->info.config;

	for_each_subdisk_of (sd, config, plex) {
		if (rescue_disk_path(group, subdisk_disk(config, sd)) == NULL) {
			return "on a missing disk";
		}
	}
	switch (plex_content(plex_volume(config, plex), plex)) {
	case PLEX_HOLDS_NOTHING:
		return "empty";
	case PLEX_HOLDS_MIXTURE:
		return "partly copied";
	case PLEX_HOLDS_OLDER:
		return plex->undecided ? "undecided" : "out of date";
	case PLEX_HOLDS_CURRENT:
		break;
	}
	return setback_doubts(&group->stale, plex) ? "on a stale disk" : MIRROR_UP_TO_DATE;
}

bool mirror_is_of(const Vx__Config *config, const Vx__Plex *plex, const Vx__Vol *whole)
{
	const Vx__Vol *part = plex_volume(config, plex);

	return part != NULL && !part->layered && volume_whole(config, part) == whole &&
	       !plex->is_log && plex->moves_for == 0;
}

struct mirror_choice mirrors_choose(const struct rescue_group *group, const Vx__Vol *part,
				    const char *named)
{
	struct mirror_choice wanted = { .count = 0 }, current = { .count = 0 };

	for_each_plex_of (plex, group->info.config, part) {
		if (plex->is_log || plex->moves_for != 0) {
			continue;
		}
		if (text_list_has(named, plex->name)) {
			wanted.plex[wanted.count++] = plex;
		}
		if (strcmp(mirror_state(group, plex), MIRROR_UP_TO_DATE) == 0) {
			current.plex[current.count++] = plex;
		}
	}
	return wanted.count > 0 ? wanted : current;
}

static const char *volume_obstacle(const Vx__Vol *vol, enum volume_lack lacks)
{
	if (volume_is_cached(vol)) {
		return "it is a space-optimized snapshot, whose data lies in its origin and its "
		       "cache";
	}
	if (vol->link != NULL) {
		return vol->link->kind == VX__LINK_KIND__LINK_RESTORE
			       ? "it is being restored, so some of its data lies only in the "
				 "snapshot"
			       : "it is a snapshot that is not filled yet, so some of its data "
				 "lies "
				 "only in its origin";
	}
	if ((lacks & LACKS_IMAGE) != 0) {
		return "a restore by vxbackup has not ended, so it has only a part of that backup";
	}
	if (vol->store != NULL) {
		return "it holds the tables and old data of snapshots";
	}
	if (vol->upper_rid != 0) {
		return "it is only one column of a layered volume";
	}
	if ((lacks & LACKS_ALL) != 0) {
		return "it was being filled with zeroes, and has no data";
	}
	return lacks != 0 ? "its new space was still being zeroed; with init=active the copy has "
			    "the disks' old bytes there"
			  : NULL;
}

const char *mirrors_obstacle(const struct rescue_group *group, const Vx__Vol *vol,
			     const char *named, bool takes_old_bytes,
			     char out_reason[VX_REASON_MAX])
{
	const Vx__Config *config = group->info.config;
	/* The copy gets the zeroes of a pass, unless a newer configuration may have ended that
	 * (V244). */
	const enum volume_lack harmless = takes_old_bytes
						  ? LACKS_PASS | LACKS_FIRST_SYNC | LACKS_DECISION
					  : group->is_newest ? LACKS_PASS
							     : 0;
	const char *obstacle = volume_obstacle(vol, volume_lacks(config, vol) & ~harmless);

	if (obstacle != NULL) {
		return obstacle;
	}
	for (const char *rest = named; *rest != '\0'; rest = text_list_next(rest)) {
		char name[VX_WORD_MAX + 1];

		snprintf(name, sizeof(name), "%.*s", (int)strcspn(rest, " "), rest);

		const Vx__Plex *plex = config_plex(config, name);

		if (plex == NULL || !mirror_is_of(config, plex, vol)) {
			snprintf(out_reason, VX_REASON_MAX,
				 "%.*s is none of its mirrors (vxrescue list shows them)",
				 VX_NAME_MAX, name);
			return out_reason;
		}
	}
	for_each_part (part, config, vol) {
		if (!part->layered && mirrors_choose(group, part, named).count == 0) {
			snprintf(
				out_reason, VX_REASON_MAX,
				"these disks have no whole, up-to-date mirror of %s; add its other "
				"disks, or take what is there with plex=NAME",
				part->name);
			return out_reason;
		}
	}
	return NULL;
}
