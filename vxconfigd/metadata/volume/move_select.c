// SPDX-License-Identifier: GPL-2.0-or-later
/* Which subdisks a command is to move. */
#include "vxconfigd/metadata/volume/move_select.h"

#include <string.h>

#include "vxconfigd/metadata/record/record.h"

/* A layered volume has the subdisks of its subvolumes. */
static bool volume_has(const Vx__Config *config, const Vx__Vol *vol, const Vx__Sd *sd)
{
	const Vx__Vol *owner = subdisk_volume(config, sd);

	return owner != NULL && (vol->layered ? owner->upper_rid : owner->rid) == vol->rid;
}

/* vxevac DISK [VOLUME|[!]DISK ...] */
static bool evac_selects(const Vx__Request *request, const Vx__Config *config, const Vx__Sd *sd)
{
	bool names_volumes = false;

	if (strcmp(subdisk_disk(config, sd)->name, request->operand[0]) != 0) {
		return false;
	}
	for (size_t i = 1; i < request->n_operand; i++) {
		const Vx__Vol *vol = config_vol(config, request->operand[i]);

		if (vol != NULL && volume_has(config, vol, sd)) {
			return true;
		}
		names_volumes |= vol != NULL;
	}
	return !names_volumes;
}

/* vxassist move VOLUME !DISK ... [DISK ...] */
static bool assist_selects(const Vx__Request *request, const Vx__Config *config, const Vx__Sd *sd)
{
	const char *disk = subdisk_disk(config, sd)->name;

	for (size_t i = 1; i < request->n_operand; i++) {
		if (request->operand[i][0] == '!' && strcmp(request->operand[i] + 1, disk) == 0) {
			const Vx__Vol *vol = config_vol(config, request->operand[0]);

			return vol != NULL && volume_has(config, vol, sd);
		}
	}
	return false;
}

bool move_selects(const Vx__Request *request, const Vx__Config *config, const Vx__Sd *sd)
{
	if (strcmp(request->tool, "vxevac") == 0) {
		return evac_selects(request, config, sd) && !subdisk_is_reclaimed(config, sd);
	}
	if (strcmp(request->tool, "vxunreloc") == 0) {
		return sd->orig_disk[0] != '\0' && strcmp(sd->orig_disk, request->operand[0]) == 0;
	}
	if (strcmp(request->tool, "vxsd") == 0) {
		return strcmp(sd->name, request->operand[0]) == 0;
	}
	return assist_selects(request, config, sd);
}

/* The first new subdisk begins where the old one does. */
static bool plex_replaces(const Vx__Config *config, const Vx__Plex *temporary, const Vx__Sd *sd)
{
	for_each_subdisk_of (piece, config, temporary) {
		if (piece->column == sd->column && piece->plex_offset == sd->plex_offset) {
			return true;
		}
	}
	return false;
}

Vx__Plex *move_of_subdisk(const Vx__Config *config, const Vx__Sd *sd)
{
	for (size_t i = 0; sd->plex_rid != 0 && i < config->n_plex; i++) {
		Vx__Plex *plex = config->plex[i];

		if (plex->moves_for == sd->plex_rid && plex_replaces(config, plex, sd)) {
			return plex;
		}
	}
	return NULL;
}
