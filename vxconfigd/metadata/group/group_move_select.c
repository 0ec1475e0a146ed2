// SPDX-License-Identifier: GPL-2.0-or-later
/* What must move to another disk group together, and what cannot move. */
#include "vxconfigd/metadata/group/group_move_select.h"

#include <stdlib.h>

#include "base/model/new_space.h"
#include "base/proto.h"
#include "vxconfigd/metadata/record/record.h"

enum direction { TO_DISKS = 1 << 0, FROM_DISKS = 1 << 1 };

static size_t count_of(const struct selection *selection, enum record_kind kind)
{
	return *record_list(selection->config, kind).count;
}

/* Each list has one more entry, which stands for the records that do not exist. */
struct selection selection_create(const Vx__Config *config)
{
	struct selection selection = { .config = config };

	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		selection.has[kind] = record_alloc(count_of(&selection, kind) + 1, sizeof(bool));
	}
	return selection;
}

void selection_free(struct selection *selection)
{
	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		free(selection->has[kind]);
	}
}

bool selection_has(const struct selection *selection, enum record_kind kind, uint64_t rid)
{
	return selection->has[kind][record_index(selection->config, kind, rid)];
}

/* Returns true if the record exists and was not selected. */
static bool selection_gain(struct selection *selection, enum record_kind kind, uint64_t rid)
{
	size_t index = record_index(selection->config, kind, rid);

	if (index == count_of(selection, kind) || selection->has[kind][index]) {
		return false;
	}
	selection->has[kind][index] = true;
	return true;
}

void selection_add(struct selection *selection, enum record_kind kind, uint64_t rid)
{
	(void)selection_gain(selection, kind, rid);
}

void selection_add_all(struct selection *selection)
{
	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		for (size_t i = 0; i < count_of(selection, kind); i++) {
			selection->has[kind][i] = true;
		}
	}
}

/* Selects either record if the other is selected. Returns true if the selection has grown. */
static bool select_pair(struct selection *selection, enum record_kind kind, uint64_t rid,
			enum record_kind other_kind, uint64_t other_rid)
{
	return (selection_has(selection, kind, rid) &&
		selection_gain(selection, other_kind, other_rid)) ||
	       (selection_has(selection, other_kind, other_rid) &&
		selection_gain(selection, kind, rid));
}

/*
 * A subvolume moves with its layered volume, but a break-off snapshot does not need its origin.
 * record_renumber() in staged_records.c must know each field that this function follows.
 */
static void selection_spread(struct selection *selection, unsigned int directions)
{
	const Vx__Config *config = selection->config;

	for (bool grows = true; grows;) {
		grows = false;
		for_each_volume (vol, config) {
			grows |= select_pair(selection, RECORD_VOL, vol->rid, RECORD_VOL,
					     vol->upper_rid);
		}
		for_each_plex (plex, config) {
			grows |= select_pair(selection, RECORD_PLEX, plex->rid, RECORD_VOL,
					     plex->vol_rid);
		}
		for (size_t i = 0; i < config->n_sd; i++) {
			const Vx__Sd *sd = config->sd[i];

			grows |= select_pair(selection, RECORD_SD, sd->rid, RECORD_PLEX,
					     sd->plex_rid);
			if ((directions & TO_DISKS) != 0 && selection->has[RECORD_SD][i]) {
				grows |= selection_gain(selection, RECORD_DM, sd->dm_rid);
			}
			if ((directions & FROM_DISKS) != 0 &&
			    selection_has(selection, RECORD_DM, sd->dm_rid)) {
				grows |= selection_gain(selection, RECORD_SD, sd->rid);
			}
		}
	}
}

/* Returns what the selected records of one kind bring along directly. */
static struct selection selection_implied(const struct selection *named, enum record_kind kind,
					  enum direction direction)
{
	struct selection implied = selection_create(named->config);

	for (size_t i = 0; i < count_of(named, kind); i++) {
		implied.has[kind][i] = named->has[kind][i];
	}
	selection_spread(&implied, direction);
	return implied;
}

const struct record_head *selection_expand(struct selection *selection, enum record_kind *out_kind)
{
	static const enum record_kind order[] = { RECORD_VOL, RECORD_PLEX, RECORD_SD, RECORD_DM };
	struct selection of_volumes = selection_implied(selection, RECORD_VOL, TO_DISKS);
	struct selection of_disks = selection_implied(selection, RECORD_DM, FROM_DISKS);
	const struct record_head *extra = NULL;

	selection_spread(selection, TO_DISKS | FROM_DISKS);
	for (size_t k = 0; k < RECORD_KINDS; k++) {
		enum record_kind kind = order[k];

		for (size_t i = 0; extra == NULL && i < count_of(selection, kind); i++) {
			if (selection->has[kind][i] && !of_volumes.has[kind][i] &&
			    !of_disks.has[kind][i]) {
				extra = (*record_list(selection->config, kind).item)[i];
				*out_kind = kind;
			}
		}
	}
	selection_free(&of_volumes);
	selection_free(&of_disks);
	return extra;
}

const char *volume_group_move_obstacle(const Vx__Config *config, const Vx__Vol *vol)
{
	if (vol->link != NULL || vol->store != NULL || vol->linked != 0) {
		return "it has or serves an instant snapshot that copies on write. Wait until that "
		       "is filled, or remove it";
	}
	if (vol->zeroing != 0) {
		return "it is being zeroed; wait until that has ended (vxtask list)";
	}
	if (volume_is_started(vol) && volume_is_syncing(vol)) {
		return "it is being synchronized; wait until that has ended (vxtask list)";
	}
	if (volume_new_space(config, vol) != NULL) {
		return "its new space is not zeroed yet; let that end (vxrecover -s)";
	}
	for_each_plex_of (plex, config, vol) {
		if (plex_is_attaching(plex)) {
			return "a plex is being attached; wait until that has ended (vxtask list)";
		}
		if (plex->returned != NULL) {
			return "a refresh or restore of its snapshot has not ended (vxsnap print)";
		}
	}
	return NULL;
}
