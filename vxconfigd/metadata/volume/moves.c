// SPDX-License-Identifier: GPL-2.0-or-later
/* A move of subdisks in the records (V82). */
#include "vxconfigd/metadata/volume/moves.h"

#include <stdio.h>
#include <sys/param.h>

#include "base/limits.h"
#include "vxconfigd/metadata/record/record.h"

uint64_t move_owner_rid(const Vx__Plex *plex)
{
	return plex->moves_for != 0 ? plex->moves_for : plex->replaces ?: plex->rid;
}

/* Returns how many sectors of sd the plex has subdisks for. */
static uint64_t covered_len(const Vx__Config *config, const Vx__Plex *plex, const Vx__Sd *sd)
{
	uint64_t len = 0;

	for_each_subdisk_of (piece, config, plex) {
		const uint64_t start = MAX(piece->plex_offset, sd->plex_offset);
		const uint64_t end =
			MIN(piece->plex_offset + piece->len, sd->plex_offset + sd->len);

		len += piece->column == sd->column && end > start ? end - start : 0;
	}
	return len;
}

static void replace_log(Vx__Config *config, Vx__Plex *temporary, const Vx__Plex *old)
{
	char name[VX_NAME_MAX + 1];

	snprintf(name, sizeof(name), "%s", old->name);
	config_plex_remove(config, old->rid);
	proto_string_set(&temporary->name, name);
	temporary->moves_for = 0;
}

/* Changes nothing unless the new subdisks stand for whole old ones. */
static void replace_subdisks(Vx__Config *config, const Vx__Plex *temporary, const Vx__Plex *plex)
{
	uint64_t old_rid[VX_SUBDISKS_MAX], old_len = 0, new_len = 0;
	size_t old_count = 0, count = 0;

	for_each_subdisk (sd, config) {
		if (sd->plex_rid == temporary->rid) {
			new_len += sd->len;
			count++;
		} else if (sd->plex_rid == plex->rid &&
			   covered_len(config, temporary, sd) == sd->len) {
			old_rid[old_count++] = sd->rid;
			old_len += sd->len;
		} else if (sd->plex_rid == plex->rid) {
			count++;
		}
	}
	if (old_len != new_len || count > VX_SUBDISKS_MAX || plex->columns != temporary->columns ||
	    plex->stripe_width != temporary->stripe_width) {
		return;
	}
	for (size_t i = 0; i < old_count; i++) {
		config_remove(config, old_rid[i]);
	}
	for_each_subdisk_of (piece, config, temporary) {
		piece->plex_rid = plex->rid;
	}
}

static const Vx__Plex *move_real_plex(const Vx__Config *config, const Vx__Plex *temporary)
{
	const Vx__Plex *plex = config_plex_rid(config, temporary->moves_for);

	return plex != NULL && plex->vol_rid != 0 && plex->vol_rid == temporary->vol_rid ? plex
											 : NULL;
}

static bool move_is_copied(const Vx__Plex *temporary, const uint64_t *attach, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (plex_is_attaching(temporary) && temporary->attach == attach[i]) {
			return true;
		}
	}
	return temporary->is_log && plex_is_enabled(temporary);
}

bool moves_finish(Vx__Config *config, uint64_t vol_rid, const uint64_t *attach, size_t count)
{
	bool finished = false;

	/* A real plex comes before its temporary one, so no removal makes the loop skip a plex. */
	for (size_t i = config->n_plex; i > 0; i--) {
		Vx__Plex *temporary = config->plex[i - 1];
		const Vx__Plex *plex = move_real_plex(config, temporary);

		if (plex == NULL || plex->vol_rid != vol_rid ||
		    !move_is_copied(temporary, attach, count)) {
			continue;
		}
		if (temporary->is_log) {
			replace_log(config, temporary, plex);
		} else {
			replace_subdisks(config, temporary, plex);
			config_plex_remove(config, temporary->rid);
		}
		finished = true;
	}
	return finished;
}

void moves_follow(Vx__Config *config)
{
	for (size_t i = config->n_plex; i > 0; i--) {
		Vx__Plex *temporary = config->plex[i - 1];

		if (temporary->moves_for == 0) {
			continue;
		}

		const Vx__Plex *plex = move_real_plex(config, temporary);

		if (plex == NULL && temporary->is_log) {
			temporary->moves_for = 0; /* It is a whole log, and may be the only one. */
		} else if (plex == NULL || plex_is_detached_stale(plex) ||
			   plex_is_detached(temporary)) {
			config_plex_remove(config, temporary->rid);
		}
	}
}
