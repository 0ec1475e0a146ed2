// SPDX-License-Identifier: GPL-2.0-or-later
/* vxconfigrestore: finds the devices of a backup's disks, and has them written (D37). */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/text.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/describe/description_index.h"
#include "vxconfigd/disk/disk_restore.h"
#include "vxconfigd/disk/disk_watch.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/group/group_lease.h"
#include "vxconfigd/group/group_move_state.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/recreate.h"
#include "vxconfigd/plan/group/restore_config.h"
#include "vxconfigd/server/server.h"
#include "vxconfigd/store/restore_devices.h"
#include "vxconfigd/store/restore_write.h"

struct restore {
	struct worker_job job;
	struct ask *ask;
	Vx__Reply *reply;
	struct restore_write write;
	struct disk_setup_mark *mark; /* of each target: no change may take it meanwhile (T16) */
	bool force, dry_run;
	bool lacks_disk;
	bool is_remembered; /* The backup has the last version that this node has seen. */
	bool writing;	    /* the worker has begun to write */
	int error;
};

#define restore_say(restore, id, ...) \
	message_add((restore)->reply, (restore)->ask->request->tool, MSG_##id, \
		    (restore)->write.config->dg->name, __VA_ARGS__)

static void restore_end(void *ctx)
{
	struct restore *restore = ctx;

	ask_answer(restore->ask, restore->reply);
	proto_free(restore->write.config);
	free(restore->write.target);
	free(restore->mark);
	free(restore);
}

/* ---- in the worker thread ---- */

/* Keeps the config copies only on the disks that are restored, and at least on one. */
static void restore_place_copies(const struct restore_write *write)
{
	bool wanted[VX_DISKS_MAX] = { false };
	bool any = false;

	for (size_t i = 0; i < write->count; i++) {
		wanted[i] = write->target[i].dm->nconfig;
		any |= wanted[i];
	}
	for_each_disk (dm, write->config) {
		dm->nconfig = false;
	}
	for (size_t i = 0; i < write->count; i++) {
		config_dm_rid(write->config, write->target[i].dm->rid)->nconfig =
			wanted[i] || (!any && i == 0);
	}
}

/*
 * The restored configuration keeps the version of the backup, so that a node which remembers a
 * newer one refuses the import (T12). A forced one must supersede what is known instead.
 */
static void restore_set_version(struct restore *restore)
{
	struct restore_write *write = &restore->write;

	if (write->newer_epoch != 0) {
		write->config->epoch = write->newer_epoch;
		write->config->seq = write->newer_seq;
	}
	write->config->seq += write->newer_epoch != 0 || restore->lacks_disk ? 1 : 0;
}

static void restore_run(struct worker_job *job)
{
	struct restore *restore = (struct restore *)job;
	struct restore_write *write = &restore->write;

	restore->error = restore_examine(write);

	/* V146: under a later configuration an origin may have been written without its copies. */
	const bool is_last =
		restore->is_remembered && write->newer_epoch == 0 && !restore->lacks_disk;

	restore->reply->keeps_links =
		is_last || restore_is_newest(write) || LIFE_MUTANT(V146_RESTORE);
	if (restore->error == 0 && !restore->dry_run &&
	    (write->newer_epoch == 0 || restore->force)) {
		restore_config_recreate(write->config, restore_is_newest(write));
		if (!restore->reply->keeps_links) {
			recreate_links(write->config, 0);
		}
		restore_place_copies(write);
		restore_set_version(restore);
		restore->writing = true;
		restore->error = restore_commit(write);
	}
	restore_close(write);
}

/* ---- in the main thread ---- */

static void restore_report_newer(struct restore *restore)
{
	char text[VX_REASON_MAX];

	snprintf(text, sizeof(text),
		 "the backup is outdated: this node or a disk knows version %#" PRIx64 ".%" PRIu64
		 "; look for a newer backup on the other nodes (-f restores this one anyway)",
		 restore->write.newer_epoch, restore->write.newer_seq);
	if (restore->force) {
		PROTO_ADD(restore->reply->line, restore->reply->n_line,
			  proto_string("The backup is outdated: later changes are lost."));
	} else {
		restore_say(restore, RESTORE_REFUSED, text);
	}
}

static void restore_done(struct worker_job *job)
{
	struct restore *restore = (struct restore *)job;
	const struct restore_write *write = &restore->write;
	char text[2 * VX_REASON_MAX];

	for (size_t i = 0; i < write->count; i++) {
		disk_setup_mark_remove(&restore->mark[i]);
	}
	if (job->error != 0) {
		restore_say(restore, RESTORE_REFUSED, vx_strerror(job->error));
	} else if (restore->error != 0) {
		snprintf(text, sizeof(text), "device %.200s %s", write->failed->path,
			 write->reason);
		if (restore->writing) {
			text_append(text, sizeof(text),
				    "; if it stays so, take it away from this node and use -f");
			restore_say(restore, RESTORE_FAILED, text);
		} else {
			restore_say(restore, RESTORE_DISK, write->failed->dm->name, text);
		}
	} else if (write->newer_epoch != 0) {
		restore_report_newer(restore);
	}
	if (restore->writing) {
		log_warning("dg=%s %s from a backup on %zu disks", write->config->dg->name,
			    restore->error == 0 ? "was restored" : "was not fully restored",
			    write->count);
	}
	disk_scan(restore->ask->configd->disks, restore_end, restore);
}

static const struct disk *device_find(const struct disk_set *disks,
				      const struct restore_wanted *wanted)
{
	const struct disk *device = disk_by_id(disks, wanted->diskid);
	const char *udid = restore_identifying_udid(wanted);

	for (size_t i = 0; device == NULL && udid[0] != '\0' && i < disk_count(disks); i++) {
		if (!disk_at(disks, i)->duplicate && strcmp(disk_at(disks, i)->udid, udid) == 0) {
			device = disk_at(disks, i);
		}
	}
	return device;
}

static bool device_is_in_use(struct restore *restore, const Vx__Dm *dm, const struct disk *device,
			     char *out_text)
{
	struct configd *configd = restore->ask->configd;
	const struct group *user = group_with_disk(configd, dm->diskid, GROUP_PLANS, NULL);
	const Vx__Dm *lost;

	user = user ?: group_with_disk(configd, device->label.diskid, GROUP_PLANS, NULL);
	user = user ?: group_with_staged_disk(configd, dm->diskid);
	user = user ?: group_misses_device(configd, device, &lost);
	if (user != NULL) {
		snprintf(out_text, VX_REASON_MAX, "is in use by disk group %s", user->name);
		return true;
	}
	for (size_t i = 0; i < restore->write.count; i++) {
		if (strcmp(restore->write.target[i].udid, device->udid) == 0) {
			snprintf(out_text, VX_REASON_MAX, "is taken for disk %s too",
				 restore->write.target[i].dm->name);
			return true;
		}
	}
	if (disk_is_being_set_up(configd->disks, device)) {
		snprintf(out_text, VX_REASON_MAX, "is being written by another command");
		return true;
	}
	return false;
}

static void restore_add_target(struct restore *restore, const Vx__Dm *dm, const struct disk *device)
{
	struct restore_target *target = &restore->write.target[restore->write.count];

	disk_setup_mark_add(restore->ask->configd->disks, &restore->mark[restore->write.count++],
			    device);
	target->dm = dm;
	snprintf(target->path, sizeof(target->path), "%s", device->target ?: device->path);
	memcpy(target->udid, device->udid, sizeof(target->udid));
	memcpy(target->found_id, device->label.diskid, sizeof(target->found_id));
	memcpy(target->found_dgid, device->label.dgid, sizeof(target->found_dgid));
	memcpy(target->found_cluster, device->label.cluster, sizeof(target->found_cluster));
}

/* With -f the restore goes on without a disk that is missing or refused, and leaves it alone. */
static void restore_match(struct restore *restore, const Vx__Dm *dm, const char *backup_udid)
{
	const struct configd *configd = restore->ask->configd;
	const Vx__DiskMemory *known = disk_set_known(configd->disks, dm->diskid);
	const struct restore_wanted wanted = { restore->write.config->dg->dgid, dm->diskid,
					       configd->cluster.cluster,
					       known != NULL ? known->udid : "", backup_udid };
	const struct disk *device = device_find(configd->disks, &wanted);
	Vx__DiskInfo *info = PROTO_NEW(vx__disk_info, Vx__DiskInfo);
	char state[VX_REASON_MAX] = "no device can be shown to be this disk";
	char text[2 * VX_REASON_MAX];
	bool usable = device != NULL &&
		      restore_may_write(&wanted, device,
					disk_last_id_on(configd->disks, device->udid), state) &&
		      !device_is_in_use(restore, dm, device, state);
	/* A cluster that has one disk of the group may have the group imported. */
	bool owned = device != NULL && !usable && strcmp(device->label.dgid, wanted.dgid) == 0;

	proto_string_set(&info->disk, dm->name);
	proto_string_set(&info->device, device != NULL ? device->device : "");
	proto_string_set(&info->udid, device != NULL ? device->udid : "");
	proto_string_set(&info->status, usable ? "restore" : "skip");
	proto_string_set(&info->reason, state);
	PROTO_ADD(restore->reply->disk, restore->reply->n_disk, info);
	if (usable) {
		restore_add_target(restore, dm, device);
		return;
	}
	restore->lacks_disk = true;
	if (!restore->force || owned) {
		snprintf(text, sizeof(text), "%s%.200s%s%s%s", device != NULL ? "device " : "",
			 info->device, device != NULL ? " " : "", state,
			 owned ? "" : " (-f restores the group without it)");
		restore_say(restore, RESTORE_DISK, dm->name, text);
	}
}

static int restore_check_node(struct restore *restore)
{
	struct configd *configd = restore->ask->configd;
	const Vx__Dg *dg = restore->write.config->dg;
	const struct group *group = group_find_on_node(configd, dg->dgid);
	char text[VX_REASON_MAX];

	if (!configd->enabled || !configd->cluster.member || !cview_is_settled(&configd->cluster)) {
		return restore_say(restore, RESTORE_REFUSED,
				   "this node is not a member of a running cluster, so it cannot "
				   "tell whether the group is in use");
	}
	if (group == NULL) {
		return 0;
	}
	snprintf(text, sizeof(text),
		 "it is imported; vxdg flush %s rewrites its labels and copies, and vxmake "
		 "--from-backup makes a removed volume again; to restore all of it, first: "
		 "vxdg %sdeport %s",
		 dg->name, group->state == GROUP_DISABLED ? "-f " : "", dg->name);
	return restore_say(restore, RESTORE_REFUSED, text);
}

static void restore_match_all(struct restore *restore)
{
	const Vx__Config *config = restore->write.config;
	struct description_index index;

	restore->write.target = record_alloc(config->n_dm, sizeof(*restore->write.target));
	restore->mark = record_alloc(config->n_dm, sizeof(*restore->mark));
	description_index_create(restore->ask->request->description, &index);
	for_each_disk (dm, config) {
		if (!dm->removed) {
			restore_match(
				restore, dm,
				description_find(&index, dm->name, VX__RECORD__KIND_DM)->disk);
		}
	}
	description_index_free(&index);
	if (restore->write.count == 0 && restore->reply->exit_code == 0) {
		restore_say(restore, RESTORE_REFUSED, "none of its disks can be written");
	}
}

static void restore_begin(void *ctx, bool owner_is_alive)
{
	struct restore *restore = ctx;
	struct configd *configd = restore->ask->configd;
	struct memory_group known;

	if (!ask_stops(restore->ask, restore->reply) && restore_check_node(restore) == 0) {
		restore_match_all(restore);
	}
	if (owner_is_alive && restore->reply->exit_code == 0) {
		restore_say(
			restore, RESTORE_REFUSED,
			"its disks show that another host or cluster is using it; deport it there");
	}
	if (restore->reply->exit_code != 0) {
		for (size_t i = 0; i < restore->write.count; i++) {
			disk_setup_mark_remove(&restore->mark[i]);
		}
		restore_end(restore);
		return;
	}
	if (memory_get(configd->memory, restore->write.config->dg->dgid, &known)) {
		restore_note_version(&restore->write, known.epoch, known.seq);
		restore->is_remembered = known.epoch == restore->write.config->epoch &&
					 known.seq == restore->write.config->seq;
	}
	restore->job.run = restore_run;
	restore->job.done = restore_done;
	worker_submit(configd->worker, "", &restore->job);
}

/* T23: the lock may be stale, or name another cluster of this one's name. */
static void restore_on_scanned(void *ctx)
{
	struct restore *restore = ctx;
	struct configd *configd = restore->ask->configd;
	const char *dgid = restore->write.config->dg->dgid;
	const struct owner_intent intent = { .action = OWNER_RESTORES, .clears_lock = true };
	struct owner_decision decision;

	group_lease_check_owner(configd, dgid, NULL, &intent, false, &decision);
	if (decision.verdict == OWNER_MUST_WATCH && disk_of_group(configd->disks, dgid) != NULL &&
	    group_find_on_node(configd, dgid) == NULL) {
		disk_watch(configd->disks, dgid, configd->group_leases->identity.holder,
			   restore_begin, restore);
	} else {
		restore_begin(restore, decision.verdict == OWNER_IS_ALIVE);
	}
}

/* Restores the private regions of a group that is not imported. The reply lists the disks. */
void server_restore(struct ask *ask)
{
	struct restore *restore = record_alloc(1, sizeof(*restore));
	const Vx__Request *request = ask->request;
	char reason[VX_REASON_MAX];

	restore->ask = ask;
	restore->reply = ask_reply_new();
	restore->force = request_flags(request).force;
	restore->dry_run = request_flags(request).dry_run;
	if (restore_config_read(request->description, &restore->write.config, reason) != 0) {
		message_add(restore->reply, request->tool, MSG_RESTORE_REFUSED,
			    request->n_operand > 0 ? request->operand[0] : "", reason);
		restore_end(restore);
		return;
	}
	disk_scan(ask->configd->disks, restore_on_scanned, restore);
}
