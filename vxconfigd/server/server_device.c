// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vxdisk online, offline, rm, export, unexport and clearimport: one device after the other, until
 * one is refused.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/format/remote_path.h"
#include "base/log.h"
#include "base/proto.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/disk/disk_exclude.h"
#include "vxconfigd/disk/disk_exports.h"
#include "vxconfigd/disk/disk_watch.h"
#include "vxconfigd/group/disk_access.h"
#include "vxconfigd/group/exports.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/group/group_lease.h"
#include "vxconfigd/group/shelf.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/server/context.h"

struct device_job {
	struct ask *ask;
	struct configd *configd;
	Vx__Reply *reply;
	size_t index;
	struct disk_relabel release;	 /* clearimport: the label as the scan found it */
	char watched_dgid[DISK_ID_SIZE]; /* ... and the group whose owner was silent */
	char excluded_diskid[DISK_ID_SIZE];
};

static void device_next(struct device_job *job);

static const char *device_name(const struct device_job *job)
{
	return job->ask->request->operand[job->index];
}

static bool device_verb_is(const struct device_job *job, const char *verb)
{
	return strcmp(job->ask->request->verb, verb) == 0;
}

static void device_on_rescanned(void *ctx)
{
	struct device_job *job = ctx;

	if (device_verb_is(job, "online") && !request_flags(job->ask->request).dry_run) {
		job->configd->ops->disks_rescanned(job->configd);
	}
	ask_answer(job->ask, job->reply);
	free(job);
}

static void device_end(struct device_job *job)
{
	disk_scan(job->configd->disks, device_on_rescanned, job);
}

#define device_refuse(job, name, ...) \
	do { \
		message_add((job)->reply, (job)->ask->request->tool, MSG_##name, __VA_ARGS__); \
		device_end(job); \
	} while (0)

static void device_on_done(void *ctx, int error, const char *reason)
{
	struct device_job *job = ctx;

	if (error != 0) {
		device_refuse(job, IO_FAILED, reason, server_node_name(job->configd));
		return;
	}
	log_notice("device=%s vxdisk %s", device_name(job), job->ask->request->verb);
	job->index++;
	device_next(job);
}

static void device_on_stored(void *ctx, int error)
{
	char reason[VX_REASON_MAX];

	snprintf(reason, sizeof(reason), "Device %.200s: its state was not stored: %s",
		 device_name(ctx), vx_strerror(error));
	device_on_done(ctx, error, reason);
}

/* In a dry run, reports what the command would do, starts the next device, and returns true. */
static bool device_dry_run(struct device_job *job)
{
	char text[VX_REASON_MAX];

	if (!request_flags(job->ask->request).dry_run) {
		return false;
	}
	snprintf(text, sizeof(text), "%-7s device %.200s", job->ask->request->verb,
		 device_name(job));
	PROTO_ADD(job->reply->line, job->reply->n_line, proto_string(text));
	if (++job->index == job->ask->request->n_operand) {
		PROTO_ADD(job->reply->line, job->reply->n_line,
			  proto_string("dry run: nothing was changed"));
	}
	device_next(job);
	return true;
}

/*
 * Returns the name of the group that uses the device, or NULL. A node outside the cluster has only
 * the label to go by, and one that has not reached vxclustd does not know which cluster it is in.
 */
static const char *device_user(struct configd *configd, const struct disk *device)
{
	const struct disk_label *label = &device->label;
	const struct group *group = group_with_disk(configd, label->diskid, GROUP_PLANS, NULL);
	const char *cluster = configd->cluster.cluster;
	const Vx__Dm *dm = NULL;

	if (group == NULL && device->error != 0 && device->error != DISK_ERROR_OFFLINE) {
		group = group_misses_device(configd, device, &dm);
	}
	if (group != NULL) {
		return group->name;
	}
	group = group_find_on_node(configd, label->dgid);
	if (group != NULL) {
		return group->state == GROUP_ENABLED ? NULL : group->name;
	}
	if (label->cluster[0] != '\0' &&
	    (cluster[0] == '\0' || strcmp(label->cluster, cluster) == 0)) {
		return label->group;
	}
	return NULL;
}

/* T23: nothing can stop the owner from here, so -f does not help. */
static void clear_on_watched(void *ctx, bool is_alive)
{
	struct device_job *job = ctx;
	const struct disk_label *label = &job->release.label;
	char why[2 * VX_REASON_MAX];

	if (ask_stops(job->ask, job->reply)) {
		device_end(job);
	} else if (is_alive) {
		snprintf(why, sizeof(why),
			 "its owner is alive and uses disk group %s; deport the group there",
			 label->group);
		device_refuse(job, OWNER_NOT_CLEARED, device_name(job), why);
	} else if (group_find_on_node(job->configd, label->dgid) != NULL) {
		device_refuse(job, DEVICE_IN_GROUP, device_name(job), label->group);
	} else if (!device_dry_run(job)) {
		disk_label_write(job->configd->disks, &job->release, 1, device_on_done, job);
	}
}

/* Only a clean close or a deport leaves a checkpoint without members (R12). */
static void clear_on_read(void *ctx, struct copies_found *found)
{
	struct device_job *job = ctx;
	const struct disk_label *label = &job->release.label;
	const Vx__Member *member = found->durable_count > 0    ? found->durable[0]
				   : found->claimant_count > 0 ? found->claimant[0]
							       : NULL;
	char why[2 * VX_REASON_MAX];

	if (label->cluster[0] != '\0' && (member != NULL || found->error != 0) &&
	    !request_flags(job->ask->request).force) {
		snprintf(why, sizeof(why),
			 "cluster %s may still use disk group %s: %s%.64s (use -f if all its nodes "
			 "are off or cut off from the disks)",
			 label->cluster, label->group,
			 member != NULL ? "the disks record the member "
					: "too few configuration copies are readable",
			 member != NULL ? member->name : "");
		device_refuse(job, OWNER_NOT_CLEARED, device_name(job), why);
	} else if (label->host[0] != '\0' && strcmp(job->watched_dgid, label->dgid) != 0) {
		memcpy(job->watched_dgid, label->dgid, sizeof(job->watched_dgid));
		disk_watch(job->configd->disks, label->dgid,
			   job->configd->group_leases->identity.holder, clear_on_watched, job);
	} else {
		clear_on_watched(job, false);
	}
}

static void device_clear(struct device_job *job, const struct disk *device)
{
	if (device->error != 0) {
		char why[2 * VX_REASON_MAX];

		snprintf(why, sizeof(why), "the device %s", device->reason);
		device_refuse(job, OWNER_NOT_CLEARED, device_name(job), why);
		return;
	}
	if (device->label.cluster[0] == '\0' && device->label.host[0] == '\0') {
		job->index++;
		device_next(job);
		return;
	}
	if (group_find_on_node(job->configd, device->label.dgid) != NULL) {
		device_refuse(job, DEVICE_IN_GROUP, device_name(job), device->label.group);
		return;
	}

	struct copies *copies = shelf_open(job->configd->shelf, device->label.dgid, NULL);

	job->release = (struct disk_relabel){ .kind = DISK_RELEASE, .label = device->label };
	if (copies == NULL) {
		device_refuse(job, OWNER_NOT_CLEARED, device_name(job),
			      "too many disks carry the id of its group");
		return;
	}
	copies_read(copies, UINT64_MAX, clear_on_read, job);
}

static void exclude_on_stored(void *ctx, int error)
{
	struct device_job *job = ctx;

	shelf_close_disk(job->configd->shelf, job->excluded_diskid);
	if (job->configd->sibling != NULL) {
		shelf_close_disk(job->configd->sibling->shelf, job->excluded_diskid);
	}
	device_on_stored(job, error);
}

static void device_exclude(struct device_job *job, const struct disk *device)
{
	bool offline = device_verb_is(job, "offline");

	if (offline && device->udid[0] == '\0') {
		device_refuse(job, DISK_FAILING, device_name(job), server_node_name(job->configd),
			      "error");
		return;
	}
	if (device_dry_run(job)) {
		return;
	}
	if (device_verb_is(job, "rm")) {
		disk_set_hide(job->configd->disks, device);
	}
	memcpy(job->excluded_diskid, device->read_label.diskid, sizeof(job->excluded_diskid));
	disk_set_offline(
		job->configd->disks, device, offline,
		offline || device_verb_is(job, "rm") ? exclude_on_stored : device_on_stored, job);
}

static void export_on_stored(void *ctx, int error)
{
	struct device_job *job = ctx;

	if (error == -VX_E_FULL) {
		device_refuse(job, EXPORT_LIMIT, device_name(job), server_node_name(job->configd),
			      VX_EXPORTS_MAX);
	} else if (error != 0) {
		device_on_stored(job, error);
	} else {
		exports_send(job->configd, device_on_done, job);
	}
}

/*
 * Returns another member that uses the disk of an imported group by a path of its own, or NULL.
 * After an export the group would record the disk as local to this node (T29), and keep it so.
 */
static const char *device_sharer(struct configd *configd, const struct disk *device)
{
	const char *diskid = device->label.diskid;
	const struct group *group = group_with_disk(configd, diskid, GROUP_PLANS, NULL);
	const Vx__Dm *dm = group != NULL && group->config != NULL
				   ? config_dm_disk(group->config, diskid)
				   : NULL;
	struct cview *cluster = &configd->cluster;

	if (dm == NULL || !group->config->dg->shared || group->config->dg->ioship ||
	    dm->host[0] != '\0' || disk_exporter(configd->disks, diskid)[0] != '\0') {
		return NULL;
	}
	for (size_t i = 0; i < cluster->peer_count; i++) {
		const struct peer *peer = &cluster->peer[i];

		if (peer->nodeid != cluster->self &&
		    disk_access_of_peer(configd, peer, diskid) == VX__PATH_STATE__PATH_UP) {
			return cview_name(cluster, peer->nodeid);
		}
	}
	return NULL;
}

static void device_export(struct device_job *job, const struct disk *device)
{
	struct configd *configd = job->configd;
	const bool exports = device_verb_is(job, "export");
	const char *host = disk_exporter(configd->disks, device->read_label.diskid);
	const char *name = device_name(job), *node = server_node_name(configd);

	if (path_is_remote(device->path) ||
	    (exports && host[0] != '\0' && strcmp(host, node) != 0)) {
		struct remote_path remote;

		device_refuse(job, EXPORT_ELSEWHERE, name,
			      remote_path_parse(device->path, &remote) ? remote.node : host);
	} else if (device->error == -VX_E_NOTFOUND) {
		device_refuse(job, DISK_NOT_SETUP, name, name);
	} else if (device->error != 0) {
		device_refuse(job, DISK_FAILING, name, node, "error");
	} else if (exports && !configd->cluster.member) {
		device_refuse(job, NOT_CLUSTER, node,
			      "only a member of a cluster can export a disk");
	} else if (exports && device_sharer(configd, device) != NULL) {
		device_refuse(job, EXPORT_SHARED, name, device_sharer(configd, device),
			      device->label.group);
	} else if (exports && !configd->cluster.has_key) {
		device_refuse(job, EXPORT_NO_KEY, "Device", name);
	} else if (!device_dry_run(job)) {
		disk_set_exported(configd->disks, device->label.diskid, exports, export_on_stored,
				  job);
	}
}

static void device_next(struct device_job *job)
{
	if (job->index == job->ask->request->n_operand || ask_stops(job->ask, job->reply)) {
		device_end(job);
		return;
	}

	const struct disk *device = disk_by_device(job->configd->disks, device_name(job));

	if (device == NULL) {
		device_refuse(job, DISK_UNKNOWN, device_name(job), server_node_name(job->configd));
		return;
	}

	const bool adds = device_verb_is(job, "online") || device_verb_is(job, "export");
	const char *user = adds ? NULL : device_user(job->configd, device);

	if (user != NULL) {
		device_refuse(job, DEVICE_IN_GROUP, device_name(job), user);
	} else if (device_verb_is(job, "clearimport")) {
		device_clear(job, device);
	} else if (device_verb_is(job, "export") || device_verb_is(job, "unexport")) {
		device_export(job, device);
	} else {
		device_exclude(job, device);
	}
}

static void device_on_scanned(void *ctx)
{
	device_next(ctx);
}

void server_device(struct ask *ask)
{
	struct device_job *job = record_alloc(1, sizeof(*job));

	job->ask = ask;
	job->configd = ask->configd;
	job->reply = ask_reply_new();
	disk_scan(ask->configd->disks, device_on_scanned, job);
}
