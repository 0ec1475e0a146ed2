// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The first half of vxdisk flush and vxdg flush: this node restores lost labels (D34).
 *
 * It needs no transaction, because a group that lacks labels may be unable to run one. The reply
 * lists the groups to flush, and in them the disks whose labels were restored. The utility then
 * sends the transaction that rewrites the labels and configuration copies of each. Before that, it
 * imports a group by force that the reply calls disabled.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/proto.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/disk/disk_restore.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/server/context.h"

#define TEXT_MAX (2 * VX_REASON_MAX)

/* One label to restore. A scan may end at any time, so the device is kept by its name. */
struct relabel_item {
	char path[PATH_MAX];
	struct disk_label label; /* without a dgid: it must come from the device's own checkpoint */
	bool unnamed; /* vxdg flush: the checkpoint may show that the disk is of another group */
};

struct relabel {
	struct ask *ask;
	struct configd *configd;
	Vx__Reply *reply;
	Vx__Reply *paths; /* the disks that each member can access */
	struct relabel_item *item;
	size_t count, next;
	bool group_found;
};

static void relabel_next(struct relabel *job);

__attribute__((format(printf, 3, 4))) static void
relabel_refuse(struct relabel *job, const char *name, const char *format, ...)
{
	char why[TEXT_MAX];
	va_list args;

	va_start(args, format);
	vsnprintf(why, sizeof(why), format, args);
	va_end(args);
	message_add(job->reply, job->ask->request->tool, MSG_LABEL_NOT_RESTORED, name, why);
}

/* Lists a group for the transaction. media is a disk whose label was restored, or "". */
static void relabel_list(struct relabel *job, const struct group *group, const char *media)
{
	if (group != NULL && group->config != NULL) {
		Vx__DiskInfo *info = PROTO_NEW(vx__disk_info, Vx__DiskInfo);

		proto_string_set(&info->group, group->name);
		proto_string_set(&info->disk, media);
		PROTO_ADD(job->reply->disk, job->reply->n_disk, info);
	}
}

static struct relabel_item *relabel_add(struct relabel *job, const struct disk *device)
{
	job->item = proto_grow(job->item, job->count, sizeof(*job->item));

	struct relabel_item *item = &job->item[job->count++];

	memset(item, 0, sizeof(*item));
	snprintf(item->path, sizeof(item->path), "%s", device->path);
	return item;
}

/* Returns the only device that is proven to be the disk, or NULL. */
static const struct disk *relabel_find_device(const struct relabel *job, const char *diskid)
{
	const struct disk_set *disks = job->configd->disks;
	const struct disk *found = NULL;

	for (size_t i = 0; i < disk_count(disks); i++) {
		const struct disk *device = disk_at(disks, i);

		if (device->duplicate ||
		    disk_restore_proof(disks, diskid, device) != RESTORE_PROVEN) {
			continue;
		}
		if (found != NULL && strcmp(found->udid, device->udid) != 0) {
			return NULL;
		}
		found = found ?: device;
	}
	return found;
}

/* device is the one that the administrator has named, or NULL. */
static void relabel_choose(struct relabel *job, const struct group *group, const Vx__Dm *dm,
			   const struct disk *device)
{
	const struct disk_set *disks = job->configd->disks;
	const struct disk *proven = relabel_find_device(job, dm->diskid);
	struct disk_label label;

	if (device != NULL && disk_restore_proof(disks, dm->diskid, device) == RESTORE_OTHER) {
		relabel_refuse(
			job, dm->name,
			"device %s is not that disk, or cannot be read, or has a label; another "
			"device replaces the disk with vxdg -g %s -k adddisk %s=DEVICE",
			device->device, group->name, dm->name);
	} else if (proven == NULL && (device == NULL || !request_flags(job->ask->request).force)) {
		relabel_refuse(
			job, dm->name,
			"nothing on node %s proves which device it is; try another node, or "
			"name the device (vxdisk -g %s -f flush %s=DEVICE), or replace a dead "
			"disk (vxdg -g %s -k adddisk %s=DEVICE)",
			server_node_name(job->configd), group->name, dm->name, group->name,
			dm->name);
	} else if (proven != NULL && device != NULL && strcmp(proven->udid, device->udid) != 0) {
		relabel_refuse(job, dm->name, "it is device %s, not %s", proven->device,
			       device->device);
	} else if (disk_label_of_record(group->config->dg, dm, &label) != 0) {
		relabel_refuse(job, dm->name, "this release cannot write a label of its geometry");
	} else {
		device = device ?: proven;
		/* If more than the label was lost, the disk is stale even without a flush. */
		if (device->salvaged.diskid[0] == '\0') {
			label.stamp.doubt_rid = group->config->next_rid;
		}
		relabel_add(job, device)->label = label;
	}
}

static void relabel_record(struct relabel *job, const struct group *group, const Vx__Dm *dm,
			   const struct disk *device)
{
	const struct disk *present = disk_by_id(job->configd->disks, dm->diskid);

	if (dm->removed) {
		message_add(job->reply, job->ask->request->tool, MSG_DISK_REMOVED, dm->name,
			    group->name, dm->name);
	} else if (present == NULL) {
		relabel_choose(job, group, dm, device);
	} else if (device != NULL && strcmp(device->udid, present->udid) != 0) {
		relabel_refuse(job, dm->name, "it is device %s, not %s", present->device,
			       device->device);
	} else if (group->state == GROUP_ENABLED) {
		relabel_list(job, group, "");
	} else {
		message_add(job->reply, job->ask->request->tool, MSG_STATE_INVALID, group->name,
			    group_state_name(group->state));
	}
}

static bool relabel_selects(const struct relabel *job, const struct group *group)
{
	const char *name = job->ask->request->group;

	return !group->gone && group->config != NULL &&
	       (name[0] == '\0' || strcmp(group->name, name) == 0);
}

/* A surviving checkpoint is used only where no configuration in memory knows better. */
static bool relabel_can_salvage(const struct relabel *job, const struct disk *device)
{
	const struct group *group = group_find_on_node(job->configd, device->salvaged.dgid);

	if (!disk_lacks_label(device) || device->salvaged.diskid[0] == '\0' ||
	    (group != NULL && group->config != NULL) ||
	    disk_by_id(job->configd->disks, device->salvaged.diskid) != NULL) {
		return false;
	}

	const struct disk *proven = relabel_find_device(job, device->salvaged.diskid);

	return proven != NULL && strcmp(proven->udid, device->udid) == 0;
}

static void relabel_device(struct relabel *job, const struct disk *device)
{
	const struct disk_set *disks = job->configd->disks;
	const struct group *group;

	GROUP_FOREACH_ON_NODE(group, job->configd)
	{
		if (!relabel_selects(job, group)) {
			continue;
		}
		for_each_disk (dm, group->config) {
			if (strcmp(dm->diskid, device->label.diskid) == 0 ||
			    disk_restore_proof(disks, dm->diskid, device) == RESTORE_PROVEN) {
				relabel_record(job, group, dm, device);
				return;
			}
		}
	}
	if (relabel_can_salvage(job, device)) {
		relabel_add(job, device);
	} else if (device->error == 0) {
		relabel_refuse(job, device->device,
			       "the label is intact, and the disk is in no imported disk group");
	} else if (!disk_lacks_label(device)) {
		relabel_refuse(job, device->device, "the device %s", device->reason);
	} else {
		relabel_refuse(
			job, device->device,
			"nothing on node %s proves which disk the device was; import its group "
			"(vxdg -s -f import GROUP), and name the disk (vxdisk -g GROUP -f flush "
			"DISK=%s), or see vxconfigrestore(8)",
			server_node_name(job->configd), device->device);
	}
}

/* Returns a group with a disk of that name, or NULL. */
static const struct group *relabel_find_group(struct relabel *job, const char *name,
					      bool *out_twice)
{
	const struct group *found = NULL;
	const struct group *group;

	GROUP_FOREACH_ON_NODE(group, job->configd)
	{
		if (relabel_selects(job, group) && config_dm(group->config, name) != NULL) {
			*out_twice |= found != NULL;
			found = group;
		}
	}
	return found;
}

/* DISK=DEVICE, or a word that is a disk's name under -g, and otherwise first a device's name. */
static void relabel_operand(struct relabel *job, const char *operand)
{
	const Vx__Request *request = job->ask->request;
	const char *equals = strchr(operand, '=');
	const char *device_name = equals != NULL ? equals + 1 : operand;
	const struct disk *device = disk_by_device(job->configd->disks, device_name);
	char name[VX_NAME_MAX + 2];
	bool twice = false;

	snprintf(name, sizeof(name), "%.*s", (int)strcspn(operand, "="), operand);

	const struct group *group = relabel_find_group(job, name, &twice);

	if (device == NULL && (equals != NULL || group == NULL)) {
		message_add(job->reply, request->tool, MSG_DISK_UNKNOWN, device_name,
			    server_node_name(job->configd));
	} else if (equals == NULL && device != NULL &&
		   (group == NULL || request->group[0] == '\0')) {
		relabel_device(job, device);
	} else if (group == NULL) {
		message_add(job->reply, request->tool, MSG_RECORD_UNKNOWN, name);
	} else if (twice) {
		relabel_refuse(job, name, "several disk groups have a disk of that name (use -g)");
	} else {
		relabel_record(job, group, config_dm(group->config, name),
			       equals != NULL ? device : NULL);
	}
}

/* vxdg flush skips a disk for which it finds no device, because the disk may simply be dead. */
static void relabel_groups(struct relabel *job)
{
	const struct disk_set *disks = job->configd->disks;
	const struct group *group;
	char text[TEXT_MAX];

	GROUP_FOREACH_ON_NODE(group, job->configd)
	{
		if (!relabel_selects(job, group)) {
			continue;
		}
		for_each_disk (dm, group->config) {
			if (dm->removed || disk_by_id(disks, dm->diskid) != NULL) {
				continue;
			}
			if (relabel_find_device(job, dm->diskid) != NULL) {
				relabel_choose(job, group, dm, NULL);
				continue;
			}
			snprintf(text, sizeof(text),
				 "warning: disk %s was left out: node %s finds no device of it "
				 "(vxdisk -g %s flush %s says what to do)",
				 dm->name, server_node_name(job->configd), group->name, dm->name);
			PROTO_ADD(job->reply->line, job->reply->n_line, proto_string(text));
		}
		if (group->state == GROUP_ENABLED) {
			relabel_list(job, group, "");
			job->group_found = true;
		}
	}
	for (size_t i = 0; job->ask->request->group[0] != '\0' && i < disk_count(disks); i++) {
		if (!disk_at(disks, i)->duplicate && relabel_can_salvage(job, disk_at(disks, i))) {
			relabel_add(job, disk_at(disks, i))->unnamed = true;
		}
	}
}

static void relabel_on_restored(void *ctx, int error, const char *reason)
{
	struct relabel *job = ctx;
	const struct relabel_item *item = &job->item[job->next++];
	const struct disk_label *label = &item->label;
	const char *device = strrchr(item->path, '/');
	bool dry_run = request_flags(job->ask->request).dry_run;
	char text[TEXT_MAX];

	device = device != NULL ? device + 1 : item->path;
	job->group_found = true;
	if (error == -VX_E_EXISTS) {
		relabel_refuse(
			job, label->media,
			"device %s %s, so the data may be lost; replace the disk (vxdg -g %s -k "
			"adddisk %s=DEVICE), or overwrite that signature (vxdisk -f flush %s)",
			device, reason, label->group, label->media, device);
	} else if (error != 0) {
		relabel_refuse(job, label->media, "device %s %s", device, reason);
	} else {
		snprintf(text, sizeof(text), "%s device %.200s as disk %s of disk group %s",
			 dry_run ? "relabel" : "relabelled", device, label->media, label->group);
		PROTO_ADD(job->reply->line, job->reply->n_line, proto_string(text));
		relabel_list(job, group_find_on_node(job->configd, label->dgid),
			     dry_run ? "" : label->media);
	}
	if (error == 0 && !dry_run) {
		log_notice("dg=%s disk=%s device=%s has its label again", label->group,
			   label->media, device);
	}
	relabel_next(job);
}

/* A member that reads the label on some device has the disk itself, so this device is a clone. */
static void relabel_write(struct relabel *job)
{
	const struct relabel_item *item = &job->item[job->next];
	const struct disk_restore restore = {
		.device = disk_by_device(job->configd->disks, item->path),
		.label = item->label,
		.force = request_flags(job->ask->request).force,
		.dry_run = request_flags(job->ask->request).dry_run,
	};

	if (ask_stops(job->ask, job->reply)) {
		job->next = job->count;
		relabel_next(job);
	} else if (restore.device == NULL ||
		   disk_restore_proof(job->configd->disks, item->label.diskid, restore.device) ==
			   RESTORE_OTHER) {
		relabel_on_restored(job, -VX_E_NODISK, "has changed meanwhile");
	} else if (gone_is_reached(job->paths, item->label.diskid)) {
		relabel_on_restored(
			job, -VX_E_BUSY,
			"is not the disk, whose label another node reads (vxdisk path --nodes)");
	} else {
		disk_label_restore(job->configd->disks, &restore, relabel_on_restored, job);
	}
}

/*
 * The other labels of the group know its name and its owner better than a checkpoint does. Without
 * them, a group that this cluster has closed or deported is left deported.
 */
static void relabel_set_owner(const struct relabel *job, const Vx__Checkpoint *checkpoint,
			      struct disk_label *label)
{
	const struct disk *sibling = disk_of_group(job->configd->disks, label->dgid);

	if (sibling != NULL) {
		memcpy(label->group, sibling->label.group, sizeof(label->group));
		memcpy(label->cluster, sibling->label.cluster, sizeof(label->cluster));
		memcpy(label->host, sibling->label.host, sizeof(label->host));
		label->shared = sibling->label.shared;
		label->host_id = sibling->label.host_id;
		label->temporary = sibling->label.temporary;
	} else if (checkpoint->n_durable == 0 &&
		   group_find_on_node(job->configd, label->dgid) == NULL &&
		   (!label->shared || strcmp(label->cluster, job->configd->cluster.cluster) == 0)) {
		label->cluster[0] = label->host[0] = '\0';
		label->host_id = 0;
		label->shared = label->temporary = false;
	}
}

static void relabel_on_salvaged(void *ctx, const Vx__Checkpoint *checkpoint)
{
	struct relabel *job = ctx;
	struct relabel_item *item = &job->item[job->next];
	const char *wanted = job->ask->request->group;
	bool whole = checkpoint != NULL &&
		     disk_label_of_record(checkpoint->config->dg,
					  config_dm_disk(checkpoint->config, item->label.diskid),
					  &item->label) == 0;

	if (whole) {
		relabel_set_owner(job, checkpoint, &item->label);
	}
	if (whole && (wanted[0] == '\0' || strcmp(wanted, item->label.group) == 0)) {
		relabel_write(job);
		return;
	}
	if (!item->unnamed) {
		relabel_refuse(job, item->path, "%s",
			       whole ? "it is a disk of another disk group"
				     : "its configuration copy is damaged too; import its group "
				       "(vxdg -s -f import GROUP) and try again, or see "
				       "vxconfigrestore(8)");
	}
	job->next++;
	relabel_next(job);
}

static bool group_has_all_copies(const struct group *group)
{
	for_each_disk (dm, group->config) {
		if (dm->nconfig && !disk_is_seen(group->configd->disks, dm->diskid)) {
			return false;
		}
	}
	return true;
}

/* Force is safe for a disabled group if no inaccessible copy can hold something newer. */
static void relabel_judge_disabled(struct relabel *job)
{
	Vx__Reply *reply = job->reply;
	size_t kept = 0;

	for (size_t i = 0; i < reply->n_disk; i++) {
		Vx__DiskInfo *info = reply->disk[i];
		const struct group *group = group_by_name_on_node(job->configd, info->group);

		if (group != NULL && group->config != NULL &&
		    (group->state == GROUP_ENABLED || group_has_all_copies(group))) {
			proto_string_set(&info->status, group_state_name(group->state));
			proto_string_set(&info->host, group->config->dg->host);
			reply->disk[kept++] = info;
		} else {
			proto_free(info);
		}
	}
	reply->n_disk = kept;
}

static void relabel_on_rescanned(void *ctx)
{
	struct relabel *job = ctx;
	const Vx__Request *request = job->ask->request;

	relabel_judge_disabled(job);
	if (request->n_operand == 0 && request->group[0] != '\0' && !job->group_found) {
		const struct group *group = group_by_name_on_node(job->configd, request->group);

		if (group == NULL) {
			message_add(job->reply, request->tool, MSG_GROUP_UNKNOWN, request->group);
		} else {
			message_add(job->reply, request->tool, MSG_STATE_INVALID, group->name,
				    group_state_name(group->state));
		}
	}
	if (job->count > 0 && !request_flags(job->ask->request).dry_run) {
		job->configd->ops->disks_rescanned(job->configd);
	}
	ask_answer(job->ask, job->reply);
	proto_free(job->paths);
	free(job->item);
	free(job);
}

static void relabel_next(struct relabel *job)
{
	if (job->next == job->count) {
		disk_scan(job->configd->disks, relabel_on_rescanned, job);
		return;
	}

	struct relabel_item *item = &job->item[job->next];
	const struct disk *device = disk_by_device(job->configd->disks, item->path);

	if (item->label.dgid[0] == '\0' && device != NULL) {
		memcpy(item->label.diskid, device->salvaged.diskid, DISK_ID_SIZE);
		disk_checkpoint_salvage(job->configd->disks, device, relabel_on_salvaged, job);
	} else {
		relabel_write(job);
	}
}

static void relabel_on_paths(void *ctx, const Vx__Reply *paths)
{
	struct relabel *job = ctx;
	const Vx__Request *request = job->ask->request;

	job->paths = proto_clone(paths);
	for (size_t i = 0; i < request->n_operand; i++) {
		relabel_operand(job, request->operand[i]);
	}
	if (request->n_operand == 0) {
		relabel_groups(job);
	}
	relabel_next(job);
}

void server_relabel(struct ask *ask)
{
	struct relabel *job = record_alloc(1, sizeof(*job));

	job->ask = ask;
	job->configd = ask->configd;
	job->reply = ask_reply_new();
	server_paths_internal(ask->configd, relabel_on_paths, job); /* every member scans */
}
