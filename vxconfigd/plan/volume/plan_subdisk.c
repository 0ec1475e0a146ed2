// SPDX-License-Identifier: GPL-2.0-or-later
/* Planning for subdisks in plexes: vxsd assoc, dis and mv. */
#include <stdio.h>
#include <string.h>

#include "base/errors.h"
#include "vxconfigd/describe/attribute.h"
#include "vxconfigd/plan/volume/plan_build.h"
#include "vxconfigd/plan/volume/plan_move.h"

/* ---- the columns of a plex ---- */

struct columns {
	uint32_t count;
	size_t subdisks;
	uint64_t end[VX_SUBDISKS_MAX], filled[VX_SUBDISKS_MAX]; /* of each column */
};

static void columns_measure(const Vx__Config *config, const Vx__Plex *plex,
			    struct columns *out_columns)
{
	bool striped = plex->layout == VX__LAYOUT__LAYOUT_STRIPE;

	*out_columns = (struct columns){ .count = striped ? plex->columns : 1 };
	for_each_subdisk_of (sd, config, plex) {
		if (sd->column >= VX_SUBDISKS_MAX) {
			continue;
		}
		if (sd->plex_offset + sd->len > out_columns->end[sd->column]) {
			out_columns->end[sd->column] = sd->plex_offset + sd->len;
		}
		out_columns->filled[sd->column] += sd->len;
		out_columns->subdisks++;
	}
}

uint64_t build_plex_len(const Vx__Config *config, const Vx__Plex *plex)
{
	struct columns columns;

	columns_measure(config, plex, &columns);
	for (uint32_t i = 0; i < columns.count; i++) {
		if (columns.end[i] != columns.end[0] || columns.filled[i] != columns.end[0]) {
			return 0;
		}
	}
	if (columns.count > 1 && columns.end[0] % plex->stripe_width != 0) {
		return 0;
	}
	return columns.end[0] * columns.count;
}

static bool place_is_taken(const Vx__Config *config, const Vx__Plex *plex,
			   const struct build_place *place, uint64_t len)
{
	for_each_subdisk_of (sd, config, plex) {
		if (sd->column == place->column && sd->plex_offset < place->offset + len &&
		    place->offset < sd->plex_offset + sd->len) {
			return true;
		}
	}
	return false;
}

const char *build_place_subdisk(const Vx__Config *config, const Vx__Plex *plex, Vx__Sd *sd,
				struct build_place place)
{
	struct columns columns;

	columns_measure(config, plex, &columns);
	if (columns.subdisks >= (plex->is_log ? 1 : VX_SUBDISKS_MAX)) {
		return "the plex cannot have more subdisks";
	}
	if (!place.has_column) {
		place.column = 0;
		for (uint32_t i = 1; i < columns.count; i++) {
			place.column =
				columns.end[i] < columns.end[place.column] ? i : place.column;
		}
	}
	if (place.column >= columns.count) {
		return "the plex has no such column";
	}
	place.offset = place.has_offset ? place.offset : columns.end[place.column];
	if (place.offset % BUILD_ALIGN_SECTORS != 0) {
		return "its offset in the plex is not a multiple of 8 sectors";
	}
	if (place.offset + sd->len > VX_SECTORS_MAX / columns.count) {
		return "the plex would be too long";
	}
	if (place_is_taken(config, plex, &place, sd->len)) {
		return "another subdisk has that place in the plex";
	}
	sd->plex_rid = plex->rid;
	sd->column = place.column;
	sd->plex_offset = place.offset;
	return NULL;
}

/* ---- vxsd assoc, dis ---- */

static int subdisk_find(struct plan_work *work, const char *name, Vx__Sd **out_sd)
{
	*out_sd = config_sd(work->after, name);
	if (*out_sd == NULL) {
		plan_say(work, SUBDISK_UNKNOWN, name, plan_group_name(work));
		return -VX_E_NOTFOUND;
	}
	return 0;
}

static int subdisk_find_dissociated(struct plan_work *work, const char *name, Vx__Sd **out_sd)
{
	int error = subdisk_find(work, name, out_sd);

	if (error == 0 && (*out_sd)->plex_rid != 0) {
		return plan_say(work, RECORD_ASSOCIATED, name, "plex",
				subdisk_plex(work->after, *out_sd)->name,
				"vxsd dis dissociates it");
	}
	return error;
}

static bool plex_is_being_moved(const Vx__Config *config, const Vx__Plex *plex)
{
	for_each_plex (target, config) {
		if (target->moves_for == plex->rid) {
			return true;
		}
	}
	return plex->moves_for != 0;
}

/* The plex of a volume may change only beyond the end of the volume. */
static int plex_resize(struct plan_work *work, Vx__Plex *plex)
{
	const Vx__Vol *vol = plex_volume(work->after, plex);

	plex->len = build_plex_len(work->after, plex);
	if (vol == NULL) {
		return 0;
	}
	if (plex_is_being_moved(work->after, plex)) {
		return plan_say(work, STATE_INVALID, plex->name, "being moved");
	}
	if (vol->layered || plex->is_log || plex->len < vol->len) {
		return plan_say(work, RECORD_ASSOCIATED, plex->name, "volume", vol->name,
				"its subdisks would not cover the volume; first: vxplex dis");
	}
	plan_quiesce(work, vol->rid);
	return 0;
}

/* Reads OFFSET or COLUMN/OFFSET. */
static bool place_read(char *text, struct build_place *out_place)
{
	char *slash = strchr(text, '/');
	uint64_t column = 0;

	if (slash != NULL) {
		*slash = '\0';
		if (!attribute_read_number(text, 10, UINT32_MAX, &column)) {
			return false;
		}
	}
	*out_place = (struct build_place){ slash != NULL, true, (uint32_t)column, 0 };
	return attribute_read_size(slash != NULL ? slash + 1 : text, &out_place->offset);
}

static int subdisk_associate(struct plan_work *work, const Vx__Plex *plex, const char *word)
{
	struct build_place place = { 0 };
	char name[VX_WORD_MAX + 1];
	const char *mismatch;
	Vx__Sd *sd;
	char *colon;
	int error;

	snprintf(name, sizeof(name), "%s", word);
	colon = strchr(name, ':');
	if (colon != NULL) {
		*colon = '\0';
		if (!place_read(colon + 1, &place)) {
			return plan_say(
				work, BUILD_REFUSED, word,
				"SUBDISK, SUBDISK:OFFSET or SUBDISK:COLUMN/OFFSET is needed");
		}
	}
	error = subdisk_find_dissociated(work, name, &sd);
	if (error != 0) {
		return error;
	}
	mismatch = build_place_subdisk(work->after, plex, sd, place);
	if (mismatch != NULL) {
		return plan_say(work, BUILD_REFUSED, name, mismatch);
	}
	if (plex->vol_rid != 0) {
		plan_add_need_disk(work->plan, subdisk_disk(work->after, sd)->diskid);
	}
	return 0;
}

int plan_subdisk_associate(struct plan_work *work)
{
	Vx__Plex *plex = NULL;
	int error = plan_find_plex(work, work->request->operand[0], &plex);

	for (size_t i = 1; i < work->request->n_operand && error == 0; i++) {
		error = subdisk_associate(work, plex, work->request->operand[i]);
	}
	return error ?: plex_resize(work, plex);
}

static int subdisk_dissociate(struct plan_work *work, const char *name, uint64_t *out_plex_rid)
{
	bool remove = work->flags.remove;
	Vx__Sd *sd;
	int error = subdisk_find(work, name, &sd);

	if (error != 0) {
		return error;
	}
	if (sd->plex_rid == 0 && !remove) {
		return plan_say(work, STATE_INVALID, name, "dissociated");
	}
	*out_plex_rid = sd->plex_rid;
	sd->plex_rid = 0;
	sd->column = 0;
	sd->plex_offset = 0;
	if (remove) {
		config_remove(work->after, sd->rid);
	}
	return 0;
}

int plan_subdisk_dissociate(struct plan_work *work)
{
	size_t count = work->request->n_operand;
	uint64_t plex_rid[VX_OPERANDS_MAX] = { 0 };
	int error = plan_check_twice(work, 0);

	for (size_t i = 0; i < count && error == 0; i++) {
		error = subdisk_dissociate(work, work->request->operand[i], &plex_rid[i]);
	}
	for (size_t i = 0; i < count && error == 0; i++) {
		if (plex_rid[i] != 0) {
			error = plex_resize(work, config_plex_rid(work->after, plex_rid[i]));
		}
	}
	return error;
}

/* ---- vxsd mv ---- */

/* The new subdisks give their space and their names to those of the move. */
int plan_subdisk_move(struct plan_work *work)
{
	char *const *name = work->request->operand + 1;
	size_t count = work->request->n_operand - 1;
	struct allocate_extent to[VX_OPERANDS_MAX];
	Vx__Sd *made[VX_OPERANDS_MAX];
	uint64_t len = 0;
	Vx__Sd *old = NULL;
	int error = plan_check_twice(work, 0);

	error = error ?: subdisk_find(work, work->request->operand[0], &old);
	for (size_t i = 0; i < count && error == 0; i++) {
		Vx__Sd *sd;

		error = subdisk_find_dissociated(work, name[i], &sd);
		if (error == 0) {
			to[i] = (struct allocate_extent){ sd->dm_rid, sd->disk_offset, sd->len };
			len += sd->len;
			config_remove(work->after, sd->rid);
		}
	}
	if (error != 0) {
		return error;
	}
	if (old->plex_rid == 0) {
		return plan_say(work, STATE_INVALID, old->name, "dissociated");
	}
	if (len != old->len) {
		return plan_say(work, BUILD_REFUSED, old->name,
				"the new subdisks together must be exactly as long as it");
	}
	error = plan_move_subdisk(work, old, to, count, made);
	for (size_t i = 0; i < count && error == 0; i++) {
		proto_string_set(&made[i]->name, name[i]);
	}
	return error;
}
