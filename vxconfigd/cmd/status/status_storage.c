// SPDX-License-Identifier: GPL-2.0-or-later
/* The groups, disks and volumes of the model. */
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/format/remote_path.h"
#include "base/format/sector_ranges.h"
#include "base/model/volume.h"
#include "base/proto.h"
#include "vxconfigd/api/failing_reason.h"
#include "vxconfigd/cmd/cli/words.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/print_group.h"
#include "vxconfigd/cmd/status/status_model.h"
#include "vxconfigd/metadata/group/missing_hosts.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/volume/failure_domain.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/metadata/volume/relayout.h"
#include "vxconfigd/metadata/volume/undecided.h"

/* The records of a group are sorted by rid, and each of these arrays is parallel to one list. */
struct storage {
	const Vx__GroupInfo *info;
	const Vx__Config *config;
	uint64_t time_s;
	struct disk_sum {
		uint64_t used;
		bool failed;
		bool lost; /* No member that has reported can access it. */
	} *disk;
	struct json_object **volume;
	struct plex_sum {
		struct json_object *subdisks;
		bool on_lost_disk;
	} *plex;
};

static const char *path_word(Vx__PathState state)
{
	static const char *const words[] = { "unknown", "up", "down", "hung" };

	return (size_t)state < VX_COUNT_OF(words) ? words[state] : words[0];
}

/* A disk has failed only if every member says so. */
static const char *disk_state(const Vx__Dm *dm, const Vx__DiskHealth *health)
{
	size_t lost = 0;

	for (size_t i = 0; i < health->n_path; i++) {
		lost += health->path[i]->state == VX__PATH_STATE__PATH_DOWN ||
			health->path[i]->state == VX__PATH_STATE__PATH_HUNG;
	}
	if (dm->removed) {
		return "removed";
	}
	if (lost == 0) {
		return "online";
	}
	return lost == health->n_path ? "failed" : "partial";
}

static bool disk_is_lost(const Vx__DiskHealth *health)
{
	bool lost = false;

	for (size_t i = 0; i < health->n_path; i++) {
		if (health->path[i]->state == VX__PATH_STATE__PATH_UP) {
			return false;
		}
		lost = lost || health->path[i]->state != VX__PATH_STATE__PATH_UNKNOWN;
	}
	return lost;
}

static int compare_path(const void *left, const void *right)
{
	return strverscmp(fact_text(*(struct json_object *const *)left, "node"),
			  fact_text(*(struct json_object *const *)right, "node"));
}

static void add_disk(struct json_object *list, const struct storage *storage, size_t index)
{
	const Vx__Dm *dm = storage->config->dm[index];
	const Vx__DiskHealth *health = storage->info->health[index];
	struct json_object *disk = json_entry(list);

	json_add_text(disk, "group", storage->config->dg->name);
	json_add_text(disk, "name", dm->name);
	json_add_text(disk, "id", dm->diskid);
	json_add_text(disk, "device", health->device);
	if (dm->host[0] != '\0') {
		json_add_text(disk, "host", dm->host);
	} else if (path_is_remote(health->target)) {
		json_add_bool(disk, "shipped", true);
	}
	json_add_text(disk, "state", disk_state(dm, health));
	if (health->has_other_history) {
		json_add_text(disk, "history", "diverged");
	}
	if (dm->failing) {
		json_add_text(disk, "failing_reason", failing_reason_word(failing_reason_of(dm)));
		json_add_text(disk, "failing_text", failing_reason_text(failing_reason_of(dm)));
	}
	json_add_bool(disk, "failing", dm->failing);
	json_add_bool(disk, "slow", health->is_slow);
	json_add_bool(disk, "spare", dm->spare);
	json_add_number(disk, "size_bytes", dm->pub_len * VX_SECTOR);
	json_add_number(disk, "free_bytes", (dm->pub_len - storage->disk[index].used) * VX_SECTOR);
	json_add_number(disk, "multipath", health->multipath);
	json_add_number(disk, "multipath_up", health->multipath_up);

	struct json_object *paths = json_list(disk, "paths");

	for (size_t i = 0; i < health->n_path; i++) {
		struct json_object *path = json_entry(paths);

		json_add_text(path, "node", health->path[i]->node);
		/* A removed disk has no device, so the reports of the nodes mean nothing. */
		json_add_text(path, "state",
			      dm->removed ? "unknown" : path_word(health->path[i]->state));
	}
	json_object_array_sort(paths, compare_path);
}

static void add_group(struct json_object *list, const struct storage *storage)
{
	const Vx__Config *config = storage->config;
	struct json_object *group = json_entry(list);
	uint64_t size = 0, unused = 0;

	for (size_t i = 0; i < config->n_dm; i++) {
		size += config->dm[i]->pub_len;
		unused += storage->disk[i].failed ? 0
						  : config->dm[i]->pub_len - storage->disk[i].used;
	}
	json_add_text(group, "name", config->dg->name);
	json_add_text(group, "id", config->dg->dgid);
	json_add_bool(group, "shared", config->dg->shared);
	json_add_text(group, "state",
		      strcmp(storage->info->state, "disabled") == 0 ? "disabled" : "enabled");
	json_add_text(group, "reason", storage->info->reason);
	json_add_text(group, "cut_off", storage->info->cut_off);
	if (config->dg->transit != NULL) {
		json_add_text(group, "moving_from", config->dg->transit->source);
		json_add_text(group, "moving_to", config->dg->transit->target);
	}
	json_add_text(group, "activation", word_activation(storage->info->activation));
	json_add_number(group, "size_bytes", size * VX_SECTOR);
	json_add_number(group, "free_bytes", unused * VX_SECTOR);
}

static void add_volume(struct json_object *list, struct storage *storage, size_t index)
{
	const Vx__Config *config = storage->config;
	const Vx__Vol *vol = config->vol[index];
	const Vx__VolInfo *info = storage->info->vol[index];
	const Vx__Vol *parent = record_find(config, RECORD_VOL, vol->upper_rid);
	struct json_object *volume = storage->volume[index] = json_entry(list);

	json_add_text(volume, "group", config->dg->name);
	json_add_text(volume, "name", vol->name);
	json_add_text(volume, "parent", parent != NULL ? parent->name : "");
	json_add_text(volume, "state", volume_is_stopped(vol) ? "stopped" : "started");
	json_add_text(volume, "redundancy", info->redundancy);
	json_add_number(volume, "mirrors", info->mirrors);
	json_add_number(volume, "mirrors_up_to_date", info->mirrors_up_to_date);
	json_add_number(volume, "logs", info->logs);
	json_add_number(volume, "logs_attached", info->logs_attached);
	json_add_bool(volume, "needs_sync", volume_needs_sync(vol));
	json_add_number(volume, "size_bytes", vol->len * VX_SECTOR);
	json_add_text(volume, "comment", vol->comment);
	status_add_backup(volume, vol, storage->time_s);
	json_add_number(volume, "dirty_regions", 0);
	json_add_bool(volume, "frozen", false);
	json_add_bool(volume, "goes_on", false);
	json_add_number(volume, "unreadable_bytes", 0);
	json_add_text(volume, "device_error", "");
	json_add_bool(volume, "discards_lost", false);
	if (volume_is_undecided(config, vol)) {
		char names[UNDECIDED_NAMES_SIZE];

		json_add_text(volume, "undecided", undecided_names(config, vol, names));
	}
	if (vol->undecided_len != 0) {
		json_add_number(volume, "undecided_bytes", vol->undecided_len * VX_SECTOR);
	}
	if (vol->relayout != NULL) {
		json_add_text(volume, "relayout", relayout_state(vol));
		json_add_text(volume, "relayout_obstacle", vol->relayout->obstacle);
	}
	json_list(volume, "mounts");
	json_list(volume, "plexes");
}

struct verification {
	uint64_t time_s; /* UINT64_MAX before the first volume is added */
	uint64_t found, unrepaired, decayed;
};

static void verification_add(struct verification *sum, const Vx__Scrub *scrub)
{
	if (scrub == NULL) {
		sum->time_s = 0;
		return;
	}
	sum->time_s = MIN(sum->time_s, scrub->time_s);
	sum->found += scrub->places;
	sum->unrepaired += scrub->fixed ? 0 : scrub->places;
	sum->decayed += scrub->decayed;
}

/* A layered volume has the oldest date of its subvolumes, and the sum of their mismatches. */
static void add_verification(struct json_object *volume, const Vx__Config *config,
			     const Vx__Vol *vol)
{
	struct verification sum = { .time_s = UINT64_MAX };

	if (vol->layered) {
		for_each_part (part, config, vol) {
			if (part != vol) {
				verification_add(&sum, part->scrub);
			}
		}
	} else {
		verification_add(&sum, vol->scrub);
	}
	const uint64_t time_s = sum.time_s == UINT64_MAX ? 0 : sum.time_s;
	const uint64_t mismatches = sum.unrepaired + sum.decayed;

	json_add_number(volume, "verified_ms", time_s * 1000);
	json_add_number(volume, "mismatches", mismatches);
	json_add_text(volume, "verify_result",
		      mismatches > 0  ? "differs"
		      : time_s == 0   ? "none"
		      : sum.found > 0 ? "repaired"
				      : "equal");
	if (sum.decayed > 0) {
		json_add_number(volume, "decayed", sum.decayed);
	}
}

static const char *plex_state(const Vx__Plex *plex)
{
	if (plex_is_enabled(plex)) {
		return plex->is_log || plex_is_up_to_date(plex) ? "active" : "attaching";
	}
	return plex_is_detached(plex) ? "detached" : "stopped";
}

/* Returns the stripe of a layered volume, or NULL. */
static const Vx__Plex *stripe_of(const Vx__Config *config, uint64_t vol_rid)
{
	for (size_t i = 0; vol_rid != 0 && i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];

		if (plex->vol_rid == vol_rid && plex->layout == VX__LAYOUT__LAYOUT_STRIPE) {
			return plex;
		}
	}
	return NULL;
}

/* Adds a range of a column to the list, at its offsets in the stripe, until the list is full. */
static void ranges_add_column(struct sector_ranges *ranges, const Vx__Plex *stripe, uint32_t column,
			      struct sector_range range)
{
	if (stripe == NULL) {
		sector_ranges_add(ranges, range);
		return;
	}
	for (bool has_room = true; has_room && range.first < range.end;) {
		uint64_t width = stripe->stripe_width, within = range.first % width;
		uint64_t first = (range.first / width * stripe->columns + column) * width + within;
		uint64_t count = MIN(range.end - range.first, width - within);

		has_room = sector_ranges_add(ranges, (struct sector_range){ first, first + count });
		range.first += count;
	}
}

/*
 * V98: all up-to-date plexes of a volume have the same list. A subvolume has no device, so its
 * sectors count for the layered volume.
 */
static void add_unreadable(const struct storage *storage, size_t owner, const Vx__Plex *plex)
{
	const Vx__Config *config = storage->config;
	const Vx__Vol *vol = config->vol[owner];
	size_t parent = record_index(config, RECORD_VOL, vol->upper_rid);
	struct json_object *volume = storage->volume[parent < config->n_vol ? parent : owner];
	struct sector_ranges own, all;
	char text[SECTOR_RANGES_TEXT_SIZE];
	uint64_t sectors = 0;

	if (!plex_is_up_to_date(plex) || !sector_ranges_parse(plex->unreadable, &own) ||
	    own.count == 0 || !sector_ranges_parse(fact_text(volume, "unreadable_sectors"), &all)) {
		return;
	}
	for (size_t i = 0; i < own.count; i++) {
		ranges_add_column(&all, stripe_of(config, vol->upper_rid), vol->column,
				  own.range[i]);
	}
	for (size_t i = 0; i < all.count; i++) {
		sectors += all.range[i].end - all.range[i].first;
	}
	sector_ranges_format(&all, text);
	json_add_number(volume, "unreadable_bytes", sectors * VX_SECTOR);
	json_add_text(volume, "unreadable_sectors", text);
}

static void add_plex(struct storage *storage, size_t index)
{
	const Vx__Plex *record = storage->config->plex[index];
	size_t owner = record_index(storage->config, RECORD_VOL, record->vol_rid);

	if (owner == storage->config->n_vol) {
		return;
	}

	struct json_object *plex = fact_add_item(storage->volume[owner], "plexes");

	json_add_text(plex, "name", record->name);
	json_add_bool(plex, "log", record->is_log);
	json_add_text(plex, "state", plex_state(record));
	json_add_text(plex, "layout",
		      record->layout == VX__LAYOUT__LAYOUT_STRIPE ? "stripe" : "concat");
	add_unreadable(storage, owner, record);
	storage->plex[index].subdisks = json_list(plex, "subdisks");
}

static void add_subdisk(struct storage *storage, const Vx__Sd *sd)
{
	const Vx__Config *config = storage->config;
	size_t plex = record_index(config, RECORD_PLEX, sd->plex_rid),
	       disk = record_index(config, RECORD_DM, sd->dm_rid);

	if (disk == config->n_dm) {
		return;
	}
	storage->disk[disk].used += sd->len;
	if (plex == config->n_plex || storage->plex[plex].subdisks == NULL) {
		return;
	}

	struct json_object *subdisk = json_entry(storage->plex[plex].subdisks);

	storage->plex[plex].on_lost_disk |= storage->disk[disk].lost;
	json_add_text(subdisk, "name", sd->name);
	json_add_text(subdisk, "disk", config->dm[disk]->name);
	json_add_number(subdisk, "offset_bytes", sd->disk_offset * VX_SECTOR);
	json_add_number(subdisk, "size_bytes", sd->len * VX_SECTOR);
}

static bool disk_has_failed(const Vx__GroupInfo *info, size_t index)
{
	const Vx__Dm *dm = info->config->dm[index];

	return dm->removed || strcmp(disk_state(dm, info->health[index]), "failed") == 0;
}

bool *status_failed_disks(const Vx__GroupInfo *info)
{
	bool *has_failed = record_alloc(info->config->n_dm, sizeof(*has_failed));

	for (size_t i = 0; i < info->config->n_dm; i++) {
		has_failed[i] = disk_has_failed(info, i);
	}
	return has_failed;
}

struct availability *status_availability(const Vx__GroupInfo *info)
{
	bool *has_failed = status_failed_disks(info);
	struct availability *list = availability_of_volumes(info->config, has_failed);

	free(has_failed);
	return list;
}

/* The list of snapshots reports a snapshot whose origin or store has failed. */
static void add_availability(const struct storage *storage)
{
	struct availability *list = status_availability(storage->info);
	struct availability *recorded = availability_of_volumes(storage->config, NULL);

	for (size_t i = 0; i < storage->config->n_vol; i++) {
		const Vx__Vol *vol = storage->config->vol[i];
		const enum volume_condition condition = list[i].condition;
		const bool waits = list[i].cause != vol;
		struct json_object *volume = storage->volume[i];

		json_add_bool(volume, "readable",
			      condition == VOLUME_READABLE &&
				      (volume_lacks(storage->config, vol) & LACKS_DECISION) == 0);
		json_add_number(volume, "failures_tolerated",
				availability_failures_tolerated(&list[i]));
		json_add_text(volume, "waits_for", waits ? list[i].cause->name : "");
		if (!volume_is_stopped(vol) &&
		    (waits ? volume_is_restoring(vol) : condition == VOLUME_NO_MIRROR)) {
			json_add_text(volume, "state", "failed");
		}
		if (volume_is_stopped(vol) &&
		    availability_lacks_disks(vol, &list[i], &recorded[i])) {
			json_add_text(volume, "redundancy", "degraded");
			json_add_number(volume, "mirrors_up_to_date", 0);
		}
	}
	free(recorded);
	free(list);
}

/* V195 */
static void add_common_domains(const struct storage *storage)
{
	struct common_domain *list = common_domains(storage->config, COMMON_TO_PRESENT_MIRRORS);

	for (size_t i = 0; i < storage->config->n_vol; i++) {
		if (list[i].tag != NULL) {
			fact_set_text(storage->volume[i], "common_domain", "%s %s", list[i].tag,
				      list[i].value);
		}
	}
	free(list);
}

/* Names a host that is away with a plex of the volume, and one that the volume waits for (T32). */
static void add_absent_hosts(const struct storage *storage)
{
	const Vx__Config *config = storage->config;

	for_each_plex (plex, config) {
		const Vx__Vol *part = config->dg->fss ? plex_volume(config, plex) : NULL;
		const Vx__Dm *dm = part != NULL ? plex_away_disk(config, plex) : NULL;

		if (dm == NULL || plex->detached_by_command) {
			continue;
		}

		const Vx__Vol *vol = volume_whole(config, part);
		struct json_object *volume =
			storage->volume[record_index(config, RECORD_VOL, vol->rid)];

		json_add_text(volume, "absent_host", dm->host);
		if (vol->host_wait != NULL && plex_is_current(part, plex)) {
			json_add_text(volume, "awaited_host", dm->host);
		}
	}
}

struct sight {
	const Vx__Config *config;
	bool *is_failed;
};

static bool disk_has_not_failed(void *ctx, const char *diskid)
{
	const struct sight *sight = ctx;
	const Vx__Dm *dm = config_dm_disk(sight->config, diskid);

	return dm != NULL && !dm->removed &&
	       !sight->is_failed[record_index(sight->config, RECORD_DM, dm->rid)];
}

/* D72: names the mirror to which a volume could go back if its last up-to-date one is lost. */
static void add_outdated(const struct storage *storage)
{
	struct sight sight = { storage->config, status_failed_disks(storage->info) };

	for (size_t i = 0; i < sight.config->n_vol; i++) {
		const struct outdated found = volume_find_outdated(
			sight.config, sight.config->vol[i], disk_has_not_failed, &sight);

		if (found.plex != NULL && sight.config->vol[i]->store == NULL) {
			const bool is_local = found.newer_disk->host[0] != '\0';

			json_add_text(storage->volume[i], "outdated_plex", found.plex->name);
			fact_set_text(storage->volume[i], "newer_data", "%s %s",
				      is_local ? "node" : "disk",
				      is_local ? found.newer_disk->host : found.newer_disk->name);
		}
	}
	free(sight.is_failed);
}

static void count_down(struct json_object *volume, const char *key)
{
	int64_t count = fact_number(volume, key);

	fact_set_number(volume, key, count > 0 ? count - 1 : 0);
	json_add_text(volume, "redundancy", "degraded");
}

/* The records count a plex on a failed disk until its detach is committed, which may take long. */
static void discount_undetached(const struct storage *storage)
{
	const Vx__Config *config = storage->config;

	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		size_t owner = record_index(config, RECORD_VOL, plex->vol_rid);

		if (owner == config->n_vol || !storage->plex[i].on_lost_disk ||
		    plex_role(plex) == PLEX_IS_SNAPSHOT_MIRROR ||
		    strcmp(plex_state(plex), "active") != 0 ||
		    storage->info->vol[owner]->mirrors < 2) {
			continue;
		}

		const char *key = plex->is_log ? "logs_attached" : "mirrors_up_to_date";
		struct json_object *volume = storage->volume[owner];
		size_t parent = record_index(config, RECORD_VOL, config->vol[owner]->upper_rid);

		count_down(volume, key);
		if (parent < config->n_vol &&
		    fact_number(storage->volume[parent], key) > fact_number(volume, key)) {
			count_down(storage->volume[parent], key);
		}
	}
}

static void add_local_state(const struct storage *storage, const Vx__IodReport *io)
{
	const Vx__Config *config = storage->config;

	for (size_t i = 0; io != NULL && i < io->n_vol; i++) {
		const Vx__VolInfo *info = io->vol[i];
		size_t index = strcmp(info->dgid, config->dg->dgid) == 0
				       ? record_index(config, RECORD_VOL, info->rid)
				       : config->n_vol;

		if (index < config->n_vol) {
			json_add_number(storage->volume[index], "dirty_regions",
					info->dirty_regions);
			json_add_bool(storage->volume[index], "frozen",
				      io->gate == VX__GATE__GATE_CLOSED && !info->is_private &&
					      info->suspended);
			json_add_bool(storage->volume[index], "goes_on", info->awaits_view);
			json_add_bool(storage->volume[index], "discards_lost",
				      info->block_lost_discards);
			json_add_text(storage->volume[index], "device_error",
				      volume_awaits_image(config->vol[index]) ? "" : info->trouble);
		}
	}
}

static void add_mounts(const struct storage *storage, const char *node, const Vx__IodReport *io)
{
	const Vx__Config *config = storage->config;

	for (size_t i = 0; io != NULL && i < io->n_mount; i++) {
		const Vx__VolumeMount *info = io->mount[i];
		const size_t index = record_index(config, RECORD_VOL, info->vol_rid);

		if (index == config->n_vol || strcmp(info->dgid, config->dg->dgid) != 0) {
			continue;
		}

		struct json_object *mount = fact_add_item(storage->volume[index], "mounts");

		json_add_text(mount, "node", node);
		json_add_text(mount, "type", info->type);
		json_add_text(mount, "path", info->point);
		json_add_bool(mount, "read_only", info->read_only);
		json_add_number(mount, "offset_bytes", info->start * VX_SECTOR);
	}
}

static void add_group_objects(struct json_object *model, const Vx__GroupInfo *info,
			      const struct status_replies *replies)
{
	const Vx__Config *config = info->config;
	struct storage storage = {
		.info = info,
		.config = config,
		.time_s = (uint64_t)fact_number(model, "time_ms") / 1000,
		.disk = record_alloc(config->n_dm, sizeof(*storage.disk)),
		.volume = record_alloc(config->n_vol, sizeof(struct json_object *)),
		.plex = record_alloc(config->n_plex, sizeof(*storage.plex)),
	};

	for (size_t i = 0; i < config->n_dm; i++) {
		storage.disk[i].failed = disk_has_failed(info, i);
		storage.disk[i].lost = storage.disk[i].failed || disk_is_lost(info->health[i]);
	}
	for (size_t i = 0; i < config->n_vol; i++) {
		add_volume(fact_get(model, "volumes"), &storage, i);
		add_verification(storage.volume[i], config, config->vol[i]);
	}
	for (size_t i = 0; i < config->n_plex; i++) {
		add_plex(&storage, i);
	}
	for_each_subdisk (sd, config) {
		add_subdisk(&storage, sd);
	}
	status_add_unfinished_backups(storage.volume, config, storage.time_s);
	add_availability(&storage);
	add_common_domains(&storage);
	add_absent_hosts(&storage);
	add_outdated(&storage);
	discount_undetached(&storage);
	add_local_state(&storage, replies->io);
	add_mounts(&storage, fact_text(model, "node"), replies->io);
	for (size_t i = 0; i < replies->storage->n_node; i++) {
		add_mounts(&storage, replies->storage->node[i]->node,
			   replies->storage->node[i]->io);
	}
	for (size_t i = 0; i < config->n_dm; i++) {
		add_disk(fact_get(model, "disks"), &storage, i);
	}
	add_group(fact_get(model, "groups"), &storage);
	free(storage.disk);
	free(storage.volume);
	free(storage.plex);
}

void status_add_storage(struct json_object *model, const struct status_replies *replies)
{
	const Vx__GroupInfo **group = NULL;
	size_t count =
		replies->storage != NULL ? print_group_sort(replies->storage, "", &group) : 0;

	json_list(model, "groups");
	json_list(model, "volumes");
	json_list(model, "disks");
	for (size_t i = 0; i < count; i++) {
		add_group_objects(model, group[i], replies);
	}
	free((void *)group);
}
