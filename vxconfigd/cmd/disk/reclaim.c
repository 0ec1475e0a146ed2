// SPDX-License-Identifier: GPL-2.0-or-later
/* vxdisk reclaim takes one disk at a time, so that the others keep room for new volumes. */
#include "vxconfigd/cmd/disk/reclaim.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/loop.h"
#include "base/proto.h"
#include "vxconfigd/cmd/catalog/backup_catalog.h"
#include "vxconfigd/cmd/catalog/recent_space.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/default_group.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/disk/device_names.h"
#include "vxconfigd/cmd/disk/disk_hardware.h"
#include "vxconfigd/cmd/disk/thin.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/unit.h"
#include "vxconfigd/metadata/record/freed.h"
#include "vxconfigd/metadata/record/record.h"

#define BLOCK_SECTORS (VX_BLOCK / VX_SECTOR)
#define RANGE_TEXT_SIZE 42

struct reclaim {
	const struct tool_io *io;
	const struct command *command;
	const Vx__Request *typed;
	Vx__Reply *disks;
	struct json_object *json; /* the list of results; NULL: they are printed as text */
	bool takes_all;
};

/* The ranges of one disk that one transaction takes. */
struct batch {
	const Vx__Config *config;
	const Vx__Dm *dm;
	char text[VX_UNREADABLE_MAX][RANGE_TEXT_SIZE];
	size_t count;
	uint64_t sectors; /* of this batch and the earlier ones */
};

/* ---- one disk ---- */

struct reclaim_wait {
	const struct reclaim *reclaim;
	const Vx__Dm *dm;
};

/* Returns the temporary volume that holds the disk's free space during the discard, or NULL. */
static const Vx__Vol *holder_on(const Vx__Config *config, const Vx__Dm *dm)
{
	for_each_subdisk_on (sd, config, dm) {
		const Vx__Vol *vol = subdisk_volume(config, sd);

		if (vol != NULL && volume_reclaims(vol)) {
			return vol;
		}
	}
	return NULL;
}

static int holder_check(void *ctx, struct copy_waiter *waiter, const Vx__Reply *reply)
{
	const struct reclaim_wait *wait = ctx;
	const Vx__GroupInfo *group = reply->n_group > 0 ? reply->group[0] : NULL;
	const Vx__Vol *vol = group != NULL ? holder_on(group->config, wait->dm) : NULL;

	if (vol == NULL) {
		return 0;
	}
	copy_waiter_follow(waiter, vol->name);
	if (volume_is_started(vol) && volume_is_syncing(vol)) {
		return COPY_WAIT_MORE;
	}
	copy_waiter_erase(waiter);
	return complain(wait->reclaim->io->err, "vxdisk", SAY_RECLAIM_STOPPED, wait->dm->name,
			group->config->dg->name, vol->name);
}

[[nodiscard]] static int batch_send(const struct reclaim *reclaim, struct batch *batch)
{
	struct reclaim_wait wait = { reclaim, batch->dm };
	char *operand[1 + VX_UNREADABLE_MAX] = { batch->dm->name };
	Vx__Request request = *reclaim->typed;
	bool changes = command_changes(reclaim->command);

	if (batch->count == 0) {
		return 0;
	}
	for (size_t i = 0; i < batch->count; i++) {
		operand[1 + i] = batch->text[i];
	}
	request.txid = TXID_NEW();
	request.group = batch->config->dg->name;
	request.operand = operand;
	request.n_operand = 1 + batch->count;
	batch->count = 0;

	int exit_code = request_send_and_print(&reclaim->io->client, &request, changes, NULL);

	return exit_code == 0 && changes ? copy_wait(reclaim->io, &request, holder_check, &wait)
					 : exit_code;
}

static int batch_add(const struct reclaim *reclaim, struct batch *batch, uint64_t first,
		     uint64_t end)
{
	first = roundup(first, BLOCK_SECTORS);
	end = MIN(end, batch->dm->pub_len) / BLOCK_SECTORS * BLOCK_SECTORS;
	if (first >= end) {
		return 0;
	}
	snprintf(batch->text[batch->count++], RANGE_TEXT_SIZE, "%" PRIu64 "+%" PRIu64, first,
		 end - first);
	batch->sectors += end - first;
	return batch->count == VX_UNREADABLE_MAX ? batch_send(reclaim, batch) : 0;
}

static void result_print(const struct reclaim *reclaim, const struct batch *batch, uint64_t kept)
{
	FILE *out = reclaim->io->out;

	if (reclaim->json != NULL) {
		struct json_object *entry = json_entry(reclaim->json);

		json_add_text(entry, "group", batch->config->dg->name);
		json_add_text(entry, "disk", batch->dm->name);
		json_add_number(entry, "reclaimed_bytes", batch->sectors * VX_SECTOR);
		json_add_number(entry, "kept_bytes", kept * VX_SECTOR);
		return;
	}
	fprintf(out, "%s: %s %s", batch->dm->name,
		command_changes(reclaim->command) ? "reclaimed" : "would reclaim",
		unit_format(batch->sectors, 'h').text);
	if (kept > 0) {
		fprintf(out, "; kept %s that was in use within the last day (-o all takes it too)",
			unit_format(kept, 'h').text);
	}
	fputc('\n', out);
	fflush(out);
}

static int reclaim_disk(const struct reclaim *reclaim, const Vx__Config *config, const Vx__Dm *dm,
			const struct recent_space *space)
{
	struct batch batch = { .config = config, .dm = dm };
	uint64_t next = 0, kept = 0;
	int exit_code = 0;

	for (size_t i = 0; i < space->count && exit_code == 0; i++) {
		struct sector_range used = space->extent[i].sectors;

		if (space->extent[i].dm_rid == dm->rid && used.end > next) {
			exit_code = batch_add(reclaim, &batch, next, used.first);
			kept += used.end - MAX(next, used.first);
			next = used.end;
		}
	}
	for_each_subdisk_on (sd, config, dm) {
		kept -= sd->len;
	}
	exit_code = exit_code ?: batch_add(reclaim, &batch, next, dm->pub_len);
	exit_code = exit_code ?: batch_send(reclaim, &batch);
	if (exit_code == 0) {
		result_print(reclaim, &batch, kept);
	}
	return exit_code;
}

/* ---- which disks ---- */

static const Vx__DiskInfo *device_of(const struct reclaim *reclaim, const Vx__Dm *dm)
{
	for (size_t i = 0; i < reclaim->disks->n_disk; i++) {
		const Vx__DiskInfo *disk = reclaim->disks->disk[i];

		if (disk->imported && strcmp(disk->diskid, dm->diskid) == 0) {
			return disk;
		}
	}
	return NULL;
}

/* The word may be the disk's name, its device, its enclosure, or its group. */
static bool word_names(const struct reclaim *reclaim, const char *word, const Vx__Config *config,
		       const Vx__Dm *dm)
{
	const Vx__DiskInfo *disk = device_of(reclaim, dm);
	const char *group = reclaim->typed->group;
	struct disk_hardware hardware;

	if (group[0] != '\0' && !catalog_is_group(config->dg, group)) {
		return false;
	}
	if (strcmp(word, dm->name) == 0 || catalog_is_group(config->dg, word)) {
		return true;
	}
	if (disk == NULL) {
		return false;
	}
	disk_hardware_read(disk, &hardware);
	return device_find(reclaim->disks, word) == disk || strcmp(word, hardware.enclosure) == 0;
}

static bool disk_is_named(const struct reclaim *reclaim, const Vx__Config *config, const Vx__Dm *dm)
{
	for (size_t i = 0; i < reclaim->typed->n_operand; i++) {
		if (word_names(reclaim, reclaim->typed->operand[i], config, dm)) {
			return true;
		}
	}
	return false;
}

static bool word_is_known(const struct reclaim *reclaim, const char *word, const Vx__Reply *groups)
{
	for (size_t g = 0; g < groups->n_group; g++) {
		for_each_disk (dm, groups->group[g]->config) {
			if (word_names(reclaim, word, groups->group[g]->config, dm)) {
				return true;
			}
		}
	}
	return false;
}

static int operands_check(const struct reclaim *reclaim, const Vx__Reply *groups)
{
	const char *group = reclaim->typed->group;
	bool has_group = group[0] == '\0';

	for (size_t g = 0; g < groups->n_group; g++) {
		has_group |= catalog_is_group(groups->group[g]->config->dg, group);
	}
	if (!has_group) {
		return complain(reclaim->io->err, "vxdisk", MSG_GROUP_UNKNOWN, group);
	}
	for (size_t i = 0; i < reclaim->typed->n_operand; i++) {
		const char *word = reclaim->typed->operand[i];

		if (!word_is_known(reclaim, word, groups)) {
			return complain(reclaim->io->err, "vxdisk", SAY_RECLAIM_WHAT, word);
		}
	}
	return 0;
}

/* Returns the groups as they are now, and has this node write the backups that are due. */
static int groups_fetch(const struct reclaim *reclaim, Vx__Reply **out_groups)
{
	const struct client *client = &reclaim->io->client;
	Vx__Request request = catalog_flush_request();
	Vx__Reply *flushed = NULL;
	int exit_code = client_list(client, VERB_vxinfo_info, "", out_groups);

	exit_code = exit_code ?: client_query_for(client, "vxdisk", &request, &flushed);
	proto_free(flushed);
	return exit_code;
}

/* The disks before this one may have taken long, so the records and backups are read again. */
static int reclaim_named(const struct reclaim *reclaim, const Vx__Dg *dg, const Vx__Dm *named)
{
	const Vx__DiskInfo *disk = device_of(reclaim, named);
	struct recent_space space = { 0 };
	Vx__Reply *groups = NULL;

	if (disk == NULL || thin_kind_of(disk) != THIN_RECLAIMABLE) {
		complain(reclaim->io->err, "vxdisk", SAY_RECLAIM_THICK, named->name);
		return 0;
	}

	int exit_code = groups_fetch(reclaim, &groups);
	const Vx__Config *config = exit_code == 0 ? default_group_config(groups, dg->name) : NULL;
	const Vx__Dm *dm = config != NULL ? config_dm_rid(config, named->rid) : NULL;

	if (dm != NULL) {
		uint64_t since_ms =
			reclaim->takes_all ? 0 : clock_wall_ms() - (FREED_KEEP_S * 1000);

		exit_code = recent_space_find(config, since_ms, &space)
				    ? reclaim_disk(reclaim, config, dm, &space)
				    : complain(reclaim->io->err, "vxdisk", SAY_RECLAIM_BACKUPS,
					       dm->name, dg->name);
	}
	free(space.extent);
	proto_free(groups);
	return exit_code;
}

static int reclaim_groups(const struct reclaim *reclaim, const Vx__Reply *groups)
{
	int exit_code = 0;

	for (size_t g = 0; g < groups->n_group; g++) {
		const Vx__Config *config = groups->group[g]->config;

		for_each_disk (dm, config) {
			int code = disk_is_named(reclaim, config, dm)
					   ? reclaim_named(reclaim, config->dg, dm)
					   : 0;

			exit_code = exit_code ?: code;
		}
	}
	return exit_code;
}

int reclaim_run(const struct tool_io *io, const struct command *command)
{
	const char *word = command_argument(command, "option");
	struct reclaim reclaim = { .io = io,
				   .command = command,
				   .typed = command_request(command),
				   .takes_all = word != NULL };
	Vx__Reply *groups = NULL;

	if (word != NULL && strcmp(word, "all") != 0) {
		return complain(io->err, "vxdisk", MSG_USAGE, "reclaim: -o takes only all");
	}

	int exit_code = client_list(&io->client, VERB_vxdisk_list, "", &reclaim.disks);

	exit_code = exit_code ?: groups_fetch(&reclaim, &groups);
	exit_code = exit_code ?: operands_check(&reclaim, groups);
	if (exit_code == 0) {
		struct json_object *root =
			command_has(command, "json") ? json_object_new_object() : NULL;

		reclaim.json = root != NULL ? json_list(root, "disks") : NULL;
		exit_code = reclaim_groups(&reclaim, groups);
		if (root != NULL) {
			json_print(root, io->out);
		}
	}
	proto_free(groups);
	proto_free(reclaim.disks);
	return exit_code;
}
