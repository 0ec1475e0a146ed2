// SPDX-License-Identifier: GPL-2.0-or-later
/* Which subdisks a command is to move. */
#include "vxconfigd/api/move_select.h"

#include <string.h>

static const char *disk_name(const Vx__Config *config, const Vx__Sd *sd)
{
	for (size_t i = 0; i < config->n_dm; i++) {
		if (config->dm[i]->rid == sd->dm_rid) {
			return config->dm[i]->name;
		}
	}
	return "";
}

static const Vx__Vol *volume_named(const Vx__Config *config, const char *name)
{
	for (size_t i = 0; i < config->n_vol; i++) {
		if (strcmp(config->vol[i]->name, name) == 0) {
			return config->vol[i];
		}
	}
	return NULL;
}

/* A layered volume has the subdisks of its subvolumes. */
static bool volume_has(const Vx__Config *config, const Vx__Vol *vol, const Vx__Sd *sd)
{
	uint64_t vol_rid = 0;

	for (size_t i = 0; i < config->n_plex && vol_rid == 0; i++) {
		vol_rid = config->plex[i]->rid == sd->plex_rid ? config->plex[i]->vol_rid : 0;
	}
	for (size_t i = 0; vol->layered && i < config->n_vol; i++) {
		if (config->vol[i]->rid == vol_rid) {
			return config->vol[i]->upper_rid == vol->rid;
		}
	}
	return vol_rid == vol->rid;
}

/* vxevac DISK [VOLUME|[!]DISK ...] */
static bool evac_selects(const Vx__Request *request, const Vx__Config *config, const Vx__Sd *sd)
{
	bool names_volumes = false;

	if (strcmp(disk_name(config, sd), request->operand[0]) != 0) {
		return false;
	}
	for (size_t i = 1; i < request->n_operand; i++) {
		const Vx__Vol *vol = volume_named(config, request->operand[i]);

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
	const char *disk = disk_name(config, sd);

	for (size_t i = 1; i < request->n_operand; i++) {
		if (request->operand[i][0] == '!' && strcmp(request->operand[i] + 1, disk) == 0) {
			const Vx__Vol *vol = volume_named(config, request->operand[0]);

			return vol != NULL && volume_has(config, vol, sd);
		}
	}
	return false;
}

bool move_selects(const Vx__Request *request, const Vx__Config *config, const Vx__Sd *sd)
{
	if (strcmp(request->tool, "vxevac") == 0) {
		return evac_selects(request, config, sd);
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
	for (size_t i = 0; i < config->n_sd; i++) {
		const Vx__Sd *other = config->sd[i];

		if (other->plex_rid == temporary->rid && other->column == sd->column &&
		    other->plex_offset == sd->plex_offset) {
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
