// SPDX-License-Identifier: GPL-2.0-or-later
/* Whether another node is a better place for a volume than this one. */
#include "agent/adm/volume_access.h"

#include <string.h>

#include "base/model/availability.h"
#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/proto.h"

/* Returns 0 if this node can access the disk. */
static uint8_t disk_access(const Vx__Reply *reply, const Vx__Dm *dm)
{
	bool missing = false;
	uint8_t access = ACCESS_UNKNOWN;

	for (size_t i = 0; i < reply->n_disk && !dm->removed; i++) {
		missing |= strcmp(reply->disk[i]->diskid, dm->diskid) == 0 &&
			   reply->disk[i]->device[0] == '\0';
	}
	for (size_t i = 0; missing && i < reply->n_node; i++) {
		const Vx__IodReport *report = reply->node[i]->io;

		for (size_t k = 0; report != NULL && k < report->n_path; k++) {
			if (strcmp(report->path[k]->diskid, dm->diskid) == 0) {
				return ACCESS_OTHER_NODE;
			}
		}
		access = report != NULL ? ACCESS_NO_NODE : access;
	}
	return missing ? access : 0;
}

static bool is_stale(const Vx__Plex *plex)
{
	return !plex_is_empty(plex) && !plex_is_up_to_date(plex) && !plex_is_valid_log(plex);
}

/* Adds the access to a subdisk's disk to its top volume. No node can read a stale plex (V79). */
static void access_add(const Vx__Config *config, const Vx__Sd *sd, uint8_t of_disk, uint8_t *access)
{
	const Vx__Plex *plex = subdisk_plex(config, sd);

	if (plex != NULL && (of_disk != ACCESS_OTHER_NODE || !is_stale(plex))) {
		const Vx__Vol *vol = plex_volume(config, plex);
		uint64_t rid = vol != NULL && vol->upper_rid != 0 ? vol->upper_rid : plex->vol_rid;

		access[record_index(config, RECORD_VOL, rid)] |= of_disk;
	}
}

uint8_t volume_access_of(const Vx__Config *config, const Vx__Vol *vol, const uint8_t *access)
{
	const struct dependencies dependencies = volume_dependencies(config, vol);
	uint8_t sum = 0;

	for (size_t i = 0; i < dependencies.count; i++) {
		sum |= access[dependencies.index[i]];
	}
	return sum;
}

/* T35: only the master's choice of a side moves a service because of the data links. */
static bool host_is_unreachable(const Vx__GroupInfo *group, const Vx__Dm *dm)
{
	for (size_t i = 0; i < group->n_unreachable_host; i++) {
		if (strcmp(group->unreachable_host[i], dm->host) == 0) {
			return !LIFE_MUTANT(V201_WINNER);
		}
	}
	return false;
}

uint8_t *volume_access_collect(const Vx__Reply *paths, const Vx__GroupInfo *group)
{
	const Vx__Config *config = group->config;
	uint8_t *access = record_alloc(config->n_vol + 1, sizeof(*access));

	for_each_disk (dm, config) {
		const uint8_t of_disk =
			host_is_unreachable(group, dm) ? ACCESS_NO_NODE : disk_access(paths, dm);

		if (of_disk == 0) {
			continue;
		}
		for_each_subdisk_on (sd, config, dm) {
			access_add(config, sd, of_disk, access);
		}
	}
	return access;
}
