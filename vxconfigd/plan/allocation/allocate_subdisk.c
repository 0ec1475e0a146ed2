// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds another place for one subdisk. */
#include "vxconfigd/plan/allocation/allocate_subdisk.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/errors.h"
#include "base/size.h"
#include "base/text.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/volume/moves.h"
#include "vxconfigd/plan/allocation/mirror_rule.h"

struct target {
	bool is_open;
	bool is_crowded;   /* for data: it has another column; for a log: it has data */
	bool has_column;   /* it has a part of the same column, so it adds no way to fail */
	bool has_relative; /* V94: data of the volume's origin or of a snapshot */
	uint64_t free;
};

struct search {
	const Vx__Config *config;
	const struct allocate_subdisk *want;
	const Vx__Plex *plex;
	const Vx__Vol *vol;
	struct mirror_rule rule;
	enum mirror_bar bar[VX_DISKS_MAX];
	struct target target[VX_DISKS_MAX];
	struct allocate_extent *extent;
	size_t extent_count;
};

static struct target *target_of(struct search *search, uint64_t dm_rid)
{
	return &search->target[record_index(search->config, RECORD_DM, dm_rid)];
}

static void search_note_subdisk(struct search *search, const Vx__Sd *sd)
{
	const Vx__Plex *plex = subdisk_plex(search->config, sd);
	const Vx__Vol *vol = subdisk_volume(search->config, sd);

	if (vol == NULL || plex->is_log) {
		return;
	}

	struct target *target = target_of(search, sd->dm_rid);
	bool is_sibling = vol != search->vol && vol->upper_rid != 0 &&
			  vol->upper_rid == search->vol->upper_rid;

	if (search->plex->is_log) {
		target->is_crowded |= vol == search->vol;
	} else if (move_owner_rid(plex) == search->plex->rid) {
		target->is_crowded |= sd->column != search->want->sd->column;
		target->has_column |= sd->column == search->want->sd->column;
	} else {
		target->is_crowded |= is_sibling;
	}
}

static void search_begin(struct search *search)
{
	const Vx__Config *config = search->config;
	bool may_crowd = search->want->columns_may_share || search->plex->is_log;
	const Vx__Vol *relative[VX_DISKS_MAX];

	mirror_rule_bars(config, &search->rule, search->bar);
	snapshot_relatives(config, search->plex->is_log ? NULL : search->vol, relative);
	for_each_subdisk (sd, config) {
		search_note_subdisk(search, sd);
	}
	for (size_t i = 0; i < config->n_dm; i++) {
		search->target[i].has_relative = relative[i] != NULL;
		search->target[i].is_open = search->want->allowed[i] &&
					    search->bar[i] == MIRROR_FREE &&
					    (may_crowd || !search->target[i].is_crowded);
	}
	search->extent = allocate_free_extents(config, &search->extent_count);
	for (size_t i = 0; i < search->extent_count; i++) {
		target_of(search, search->extent[i].dm_rid)->free += search->extent[i].len;
	}
}

static bool extent_is_better(struct search *search, const struct allocate_extent *a,
			     const struct allocate_extent *b, uint64_t len)
{
	const struct target *on_a = target_of(search, a->dm_rid);
	const struct target *on_b = target_of(search, b->dm_rid);

	if (on_a->is_crowded != on_b->is_crowded) {
		return on_b->is_crowded;
	}
	if (on_a->has_relative != on_b->has_relative) {
		return on_b->has_relative;
	}
	if (a->len < len || b->len < len) {
		return a->len > b->len;
	}
	if (on_a->has_column != on_b->has_column) {
		return on_a->has_column;
	}
	return on_a != on_b ? on_a->free > on_b->free : a->len < b->len;
}

static struct allocate_extent *search_best(struct search *search, uint64_t len)
{
	uint64_t least = search->plex->is_log ? len : 1;
	struct allocate_extent *best = NULL;

	for (size_t i = 0; i < search->extent_count; i++) {
		struct allocate_extent *extent = &search->extent[i];

		if (extent->len >= least && target_of(search, extent->dm_rid)->is_open &&
		    (best == NULL || extent_is_better(search, extent, best, len))) {
			best = extent;
		}
	}
	return best;
}

static void search_explain(const struct search *search, char *out_reason)
{
	const char *tag = search->rule.domain.tag;
	size_t listed = 0;
	size_t used = (size_t)snprintf(out_reason, VX_REASON_MAX, "it needs %s%s%s",
				       size_format(search->want->sd->len).text,
				       tag[0] != '\0' ? ", with mirror=" : "", tag);

	for (size_t i = 0; i < search->config->n_dm && used < VX_REASON_MAX / 2; i++) {
		const char *why = mirror_bar_text(search->bar[i], search->plex->is_log);
		char room[48];

		if (!search->want->allowed[i]) {
			continue;
		}
		snprintf(room, sizeof(room), "has %.20s free",
			 size_format(search->target[i].free).text);
		if (why[0] == '\0') {
			why = search->target[i].is_open ? room : "has another column";
		}
		used += (size_t)snprintf(out_reason + used, VX_REASON_MAX - used, "%s %s %s",
					 listed++ > 0 ? "," : ";", search->config->dm[i]->name,
					 why);
	}
	if (listed == 0) {
		snprintf(out_reason + used, VX_REASON_MAX - used, "; no other disk may be used");
	}
}

size_t allocate_subdisk_pieces_max(const Vx__Config *config, const Vx__Sd *sd)
{
	size_t others = 0;

	for_each_subdisk (other, config) {
		const Vx__Plex *plex = subdisk_plex(config, other);

		others += plex != NULL && other != sd &&
			  (plex->rid == sd->plex_rid || plex->moves_for == sd->plex_rid);
	}
	/* One piece for one subdisk never lengthens the list. */
	return others < VX_SUBDISKS_MAX ? VX_SUBDISKS_MAX - others : 1;
}

static int subdisk_place(const Vx__Config *config, const struct allocate_subdisk *want,
			 enum mirror_leeway leeway, struct allocate_column *out_place,
			 char *out_reason)
{
	struct search search = { .config = config, .want = want };
	size_t pieces_max = allocate_subdisk_pieces_max(config, want->sd);
	struct allocate_column place = { record_alloc(pieces_max, sizeof(*place.extent)), 0 };
	uint64_t need = want->sd->len;

	search.plex = subdisk_plex(config, want->sd);
	search.vol = plex_volume(config, search.plex);
	search.rule = mirror_rule_of_plex(config, search.plex, leeway);
	search_begin(&search);
	while (need > 0 && place.extent_count < pieces_max) {
		struct allocate_extent *best = search_best(&search, need);

		if (best == NULL) {
			break;
		}

		uint64_t len = best->len < need ? best->len : need;

		place.extent[place.extent_count++] =
			(struct allocate_extent){ best->dm_rid, best->offset, len };
		best->len = 0;
		need -= len;
	}
	free(search.extent);
	if (need > 0) {
		free(place.extent);
		search_explain(&search, out_reason);
		if (place.extent_count == pieces_max) {
			text_append(out_reason, VX_REASON_MAX, "; a plex has at most %d subdisks",
				    VX_SUBDISKS_MAX);
		}
		return -VX_E_NOSPACE;
	}
	*out_place = place;
	return 0;
}

int allocate_subdisk(const Vx__Config *config, const struct allocate_subdisk *want,
		     struct allocate_column *out_place, char *out_reason)
{
	int error = -VX_E_NOSPACE;

	for (enum mirror_leeway leeway = LEEWAY_OWN_DOMAIN; error != 0 && leeway <= want->leeway;
	     leeway++) {
		error = subdisk_place(config, want, leeway, out_place, out_reason);
	}
	return error;
}
