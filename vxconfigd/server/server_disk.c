// SPDX-License-Identifier: GPL-2.0-or-later
/* What is asked about this node's disks, and their preparation: vxdisk. */
#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/disk/disk_exclude.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/group/group_lease.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/request/request_queue.h"
#include "vxconfigd/server/context.h"
#include "vxconfigd/server/server.h"
#include "vxconfigd/group/group_move_state.h"

/* A disk of an imported group that no device of this node is: as the original shows it. */
static void disk_add_failed(Vx__Reply *reply, const struct group *group, const Vx__Dm *dm)
{
	Vx__DiskInfo *info = PROTO_NEW(vx__disk_info, Vx__DiskInfo);
	char status[VX_REASON_MAX];

	snprintf(status, sizeof(status), "%s was:%s", dm->removed ? "removed" : "failed", dm->device);
	proto_string_set(&info->disk, dm->name);
	proto_string_set(&info->diskid, dm->diskid);
	proto_string_set(&info->group, group->name);
	proto_string_set(&info->dgid, group->dgid);
	proto_string_set(&info->status, status);
	PROTO_ADD(reply->disk, reply->n_disk, info);
}

/* Devices, then what is missing. */
static void disk_add_all(struct ask *ask, Vx__Reply *reply)
{
	const struct configd *configd = ask->configd;
	const struct group *group;

	reply->n_disk = request_disks(ask->configd, &reply->disk);
	GROUP_FOREACH_ON_NODE(group, configd)
	{
		for (size_t i = 0; !group->gone && group->config != NULL && i < group->config->n_dm;
		     i++) {
			const Vx__Dm *dm = group->config->dm[i];

			if (disk_by_id(configd->disks, dm->diskid) == NULL) {
				disk_add_failed(reply, group, dm);
			}
		}
	}
}

static void disk_warn_skipped(struct ask *ask, Vx__Reply *reply)
{
	size_t skipped = disk_set_skipped(ask->configd->disks);

	if (skipped > 0) {
		message_add(reply, ask->request->tool, MSG_SCAN_LIMIT, ask->configd->host, skipped, VX_DEVICES_MAX);
		reply->message[reply->n_message - 1]->severity = VX__SEVERITY__SEV_WARNING;
		reply->exit_code = 0;
	}
}

static void disk_on_scanned(void *ctx)
{
	struct ask *ask = ctx;
	Vx__Reply *reply = ask_reply_new();

	disk_add_all(ask, reply);
	disk_warn_skipped(ask, reply);
	ask_answer(ask, reply);
}

static void disk_scan_for(struct ask *ask, bool contents, void (*scanned)(void *ctx))
{
	Vx__Reply *reply = ask_reply_new();

	if (server_group_known(ask, reply)) {
		proto_free(reply);
		(contents ? disk_scan_contents : disk_scan)(ask->configd->disks, scanned, ask);
	} else {
		ask_answer(ask, reply);
	}
}

void server_disk_list(struct ask *ask)
{
	disk_scan_for(ask, ask->request->group[0] == '\0' || ask->request->n_operand > 0, disk_on_scanned);
}

static void disk_on_scanned_path(void *ctx)
{
	struct ask *ask = ctx;
	Vx__Reply *reply = ask_reply_new();

	disk_add_all(ask, reply); /* their names */
	server_io_ask(ask, reply);
}

/* Names and groups as this node knows them, paths from every node. */
void server_disk_path(struct ask *ask)
{
	disk_scan_for(ask, false, disk_on_scanned_path);
}

/* ---- vxdisk setup: one device after the other; the first mistake ends it ---- */

struct disk_setup_job {
	TAILQ_ENTRY(disk_setup_job) next; /* while a disk is waited for */
	struct disk_setup_mark mark;	  /* while a disk is being written */
	struct ask *ask;
	Vx__Reply *reply;
	size_t index;
	uint64_t priv_len;
};

static void disk_setup_next(struct disk_setup_job *job);

static void disk_setup_answer(void *ctx)
{
	struct disk_setup_job *job = ctx;

	ask_answer(job->ask, job->reply);
	free(job);
}

static void disk_setup_end(struct disk_setup_job *job)
{
	if (job->priv_len == DISK_UNSETUP && job->index > 0) {
		disk_scan(job->ask->configd->disks, disk_setup_answer, job);
	} else {
		disk_setup_answer(job);
	}
}

static void disk_setup_refuse(struct disk_setup_job *job, const char *device, int error,
			      const char *reason)
{
	struct configd *configd = job->ask->configd;
	const struct disk *disk = disk_by_device(configd->disks, device);
	const char *tool = job->ask->request->tool;
	const char *node = configd->cluster.node[0] != '\0' ? configd->cluster.node : configd->host;

	if (disk == NULL) {
		message_add(job->reply, tool, MSG_DISK_UNKNOWN, device, node);
	} else if (error == -VX_E_BUSY && disk->error == -VX_E_COPY) {
		message_add(job->reply, tool, MSG_DISK_UNFIT, device, disk->reason, device);
		job->reply->exit_code = vx_exit_code(error);
	} else if (error == -VX_E_BUSY && disk->label.group[0] != '\0') {
		message_add(job->reply, tool, MSG_DISK_IN_USE, device, disk->label.group);
	} else {
		message_add(job->reply, tool, MSG_IO_FAILED, reason, node);
		job->reply->exit_code = vx_exit_code(error);
	}
}

static bool disk_setup_is_dry(const struct disk_setup_job *job)
{
	return request_flags(job->ask->request).dry_run;
}

/* Only vxdiskunsetup has -C, which includes -f. */
static bool disk_setup_is_forced(const struct disk_setup_job *job)
{
	return request_flags(job->ask->request).force || request_flags(job->ask->request).clear;
}

static void disk_setup_tell(struct disk_setup_job *job, const char *device)
{
	const struct disk *disk = disk_by_device(job->ask->configd->disks, device);
	char text[VX_REASON_MAX];

	snprintf(text, sizeof(text), "setup   device %.200s: private region of %" PRIu64
		 " sectors; what is on it is lost%s%s",
		 device, job->priv_len,
		 disk != NULL && disk->label.group[0] != '\0' ? ", also its part of disk group " : "",
		 disk != NULL ? disk->label.group : "");
	if (job->priv_len == DISK_UNSETUP) {
		snprintf(text, sizeof(text), "erase   the label of device %.200s", device);
	}
	PROTO_ADD(job->reply->line, job->reply->n_line, proto_string(text));
}

static void disk_setup_on_done(void *ctx, int error, const char *reason)
{
	struct disk_setup_job *job = ctx;

	disk_setup_mark_remove(&job->mark);
	if (error != 0) {
		disk_setup_refuse(job, job->ask->request->operand[job->index], error, reason);
		disk_setup_end(job);
		return;
	}
	if (disk_setup_is_dry(job)) {
		disk_setup_tell(job, job->ask->request->operand[job->index]);
	}
	job->index++;
	disk_setup_next(job);
}

/* Returns the label that counts for a device: one that is marked as a copy may be the disk itself. */
static const struct disk_label *disk_label_at_risk(struct configd *configd, const struct disk *disk)
{
	bool in_doubt = disk->verdict != IDENTITY_MISMATCH && !disk_is_seen(configd->disks, disk->read_label.diskid);

	return in_doubt ? &disk->read_label : &disk->label;
}

/*
 * A disk of a group that is in use here, or that a change under way takes, is never prepared anew, not even by force;
 * nor is a device that may be such a disk. A label that names an enabled group which lacks the disk is left over.
 */
static const struct group *disk_user(struct configd *configd, const struct disk *disk)
{
	const struct disk_label *label = disk_label_at_risk(configd, disk);
	const struct group *group = group_with_disk(configd, label->diskid, GROUP_PLANS, NULL);

	group = group ?: group_with_staged_disk(configd, label->diskid);
	if (group == NULL && label->dgid[0] != '\0') {
		group = group_find_on_node(configd, label->dgid);
		return group != NULL && (group->state != GROUP_ENABLED || group->pending.propose != NULL) ? group : NULL;
	}
	return group;
}

/*
 * A change is in force on this node a moment after it is on the one where it was answered. So what a
 * change under way may take, or may give up, is waited for (T16).
 */
static bool disk_setup_waits(struct disk_setup_job *job, const char *device)
{
	struct configd *configd = job->ask->configd;
	const struct disk *disk = disk_by_device(configd->disks, device);
	const struct group *user = disk != NULL ? disk_user(configd, disk) : NULL;

	if (user == NULL || user->pending.propose == NULL) {
		return false;
	}
	TAILQ_INSERT_TAIL(&configd->server->disk_waits, job, next);
	return true;
}

/* This node cannot tell whether another host uses its private group, so -f does not override that host's lock. */
static bool disk_setup_is_locked_out(const struct disk_setup_job *job, const struct disk *disk)
{
	struct configd *configd = job->ask->configd;
	const struct disk_label *label = disk_label_at_risk(configd, disk);
	bool is_own = owner_label_is_of_host(label, configd->host, group_host_id(configd)) &&
		      !lease_is_occupied(&disk->lease, configd->group_leases->identity.holder);

	return label->host[0] != '\0' && !is_own && !request_flags(job->ask->request).clear;
}

/* Every name is looked at before the first disk loses what is on it, and each again before its turn. */
static bool disk_setup_may(struct disk_setup_job *job, const char *device)
{
	struct configd *configd = job->ask->configd;
	const struct disk *disk = disk_by_device(configd->disks, device);
	const struct group *user = disk != NULL ? disk_user(configd, disk) : NULL;
	const struct group *loser = NULL;
	const Vx__Dm *lost = NULL;

	if (disk != NULL && disk->error != 0) { /* its label was overwritten: the group has it all the same */
		loser = group_misses_device(configd, disk, &lost);
	}
	if (disk == NULL) {
		disk_setup_refuse(job, device, -VX_E_NOTFOUND, "");
	} else if (loser != NULL) {
		message_add(job->reply, job->ask->request->tool, MSG_DISK_LOST, device, loser->name, lost->name,
			    loser->name, loser->name, lost->name);
	} else if (disk->error == DISK_ERROR_OFFLINE) {
		message_add(job->reply, job->ask->request->tool, MSG_DEVICE_OFFLINE, device, configd->host, device);
	} else if (group_of_lost_label(configd, disk) != NULL && !disk_setup_is_forced(job)) {
		message_add(job->reply, job->ask->request->tool, MSG_LABEL_LOST, device,
			    group_of_lost_label(configd, disk), device);
	} else if (user != NULL) {
		const char *tool = job->ask->request->tool;

		if (user->state == GROUP_DISABLED) {
			message_add(job->reply, tool, MSG_DISK_DISABLED, device, user->name,
				    user->reason, user->name);
		} else {
			message_add(job->reply, tool, MSG_DISK_IN_USE, device, user->name);
		}
	} else if (disk_setup_is_locked_out(job, disk)) {
		const struct disk_label *label = disk_label_at_risk(configd, disk);

		message_add(job->reply, job->ask->request->tool, MSG_DISK_LOCKED, device, label->group, label->host, device);
	} else if (disk_is_being_set_up(configd->disks, disk)) {
		message_add(job->reply, job->ask->request->tool, MSG_DISK_SET_UP, device);
	} else {
		return true;
	}
	return false;
}

static void disk_setup_next(struct disk_setup_job *job)
{
	const Vx__Request *request = job->ask->request;
	struct configd *configd = job->ask->configd;
	const struct disk *disk;

	if (job->index == request->n_operand) {
		if (disk_setup_is_dry(job)) {
			PROTO_ADD(job->reply->line, job->reply->n_line,
				  proto_string("dry run: nothing was changed"));
		}
		disk_setup_end(job);
		return;
	}
	if (ask_stops(job->ask, job->reply)) {
		disk_setup_end(job);
		return;
	}
	if (disk_setup_waits(job, request->operand[job->index])) {
		return;
	}
	if (!disk_setup_may(job, request->operand[job->index])) {
		disk_setup_end(job);
		return;
	}
	disk = disk_by_device(configd->disks, request->operand[job->index]);
	disk_setup_mark_add(configd->disks, &job->mark, disk);
	disk_setup(configd->disks, request->operand[job->index], job->priv_len,
		   disk_setup_is_forced(job), disk_setup_is_dry(job), disk_setup_on_done, job);
}

static void disk_setup_on_scanned(void *ctx)
{
	struct disk_setup_job *job = ctx;
	const Vx__Request *request = job->ask->request;
	struct configd *configd = job->ask->configd;

	for (size_t i = job->index; i < request->n_operand; i++) {
		const struct disk *disk = disk_by_device(configd->disks, request->operand[i]);

		if (disk_setup_waits(job, request->operand[i])) {
			return;
		}
		if (!disk_setup_may(job, request->operand[i])) {
			disk_setup_end(job);
			return;
		}
		for (size_t k = 0; k < i; k++) {
			const struct disk *other = disk_by_device(configd->disks, request->operand[k]);

			if (disk == other || (other != NULL && disk_is_same_device(disk, other))) {
				message_add(job->reply, request->tool, MSG_TWICE,
					    request->operand[i]);
				disk_setup_end(job);
				return;
			}
		}
	}
	disk_setup_next(job);
}

static void disk_on_look_again(void *ctx)
{
	struct configd *configd = ctx;
	struct disk_setup_job *job;

	while ((job = TAILQ_FIRST(&configd->server->disk_waits)) != NULL) {
		TAILQ_REMOVE(&configd->server->disk_waits, job, next);
		disk_scan(configd->disks, disk_setup_on_scanned, job);
	}
}

void server_disk_look_again(struct configd *configd)
{
	if (!TAILQ_EMPTY(&configd->server->disk_waits)) {
		loop_timer_set(configd->loop, &configd->server->disk_timer, 0, disk_on_look_again, configd);
	}
}

static int disk_setup_length(struct disk_setup_job *job, const char *text)
{
	int rc = record_size_parse(text, &job->priv_len);

	if (rc == -ERANGE) {
		return message_add(job->reply, job->ask->request->tool, MSG_SIZE_RANGE, text);
	}
	return rc == 0 ? 0
		       : message_add(job->reply, job->ask->request->tool, MSG_SIZE_INVALID, text);
}

void server_disk_setup(struct ask *ask)
{
	struct disk_setup_job *job = proto_grow(NULL, 0, sizeof(*job));
	const char *privlen = request_attr(ask->request, "privlen");

	*job = (struct disk_setup_job){ .ask = ask,
					.reply = ask_reply_new(),
					.priv_len = strcmp(ask->request->verb, "unsetup") == 0 ? DISK_UNSETUP : VX_PRIV_LEN };
	if (privlen != NULL && disk_setup_length(job, privlen) != 0) {
		disk_setup_end(job);
		return;
	}
	if (ask->request->n_operand == 0) {
		message_add(job->reply, ask->request->tool, MSG_USAGE, "vxdisk setup DEVICE ...");
		disk_setup_end(job);
		return;
	}
	disk_scan(ask->configd->disks, disk_setup_on_scanned, job);
}
