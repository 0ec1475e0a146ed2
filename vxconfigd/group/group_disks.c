// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Whose a disk is, as the groups of this node say: a disk is taken by one change at a time (T16).
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/format/remote_path.h"
#include "base/model/own_name.h"
#include "base/proto.h"
#include "vxconfigd/disk/disk_exclude.h"
#include "vxconfigd/disk/disk_exports.h"
#include "vxconfigd/disk/disk_restore.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/group/group_move_state.h"
#include "vxconfigd/metadata/group/group_move.h"

static bool group_propose_has(const Vx__Propose *propose, const char *diskid)
{
	for (size_t i = 0; propose != NULL && i < propose->n_need_disk; i++) {
		if (strcmp(propose->need_disk[i], diskid) == 0) {
			return true;
		}
	}
	return false;
}

const struct group *group_with_disk(struct configd *configd, const char *diskid,
				    enum group_claim claim, const struct group *except)
{
	const struct group *group;

	GROUP_FOREACH_ON_NODE(group, configd)
	{
		bool has = group->config != NULL && config_dm_disk(group->config, diskid) != NULL;

		if (claim != GROUP_HAS) {
			has = has || group_propose_has(group->pending.propose, diskid);
		}
		if (claim == GROUP_PLANS) {
			has = has || group_propose_has(group->work.propose, diskid);
		}
		if (has && !group->gone && group != except && diskid[0] != '\0') {
			return group;
		}
	}
	return NULL;
}

bool group_misses_disk(const struct group *group)
{
	const Vx__Config *config = group->config;

	for (size_t i = 0; config != NULL && i < config->n_dm; i++) {
		if (!config->dm[i]->removed && !disk_is_seen(group->configd->disks, config->dm[i]->diskid)) {
			return true;
		}
	}
	return false;
}

/* Only a node that never saw the disk goes by the name that it had when it was added. */
static bool group_disk_was_on(const struct configd *configd, const Vx__Dm *dm, const struct disk *disk)
{
	const Vx__DiskMemory *known = disk_set_known(configd->disks, dm->diskid);

	return known != NULL ? strcmp(known->udid, disk->udid) == 0 : strcmp(dm->device, disk->device) == 0;
}

const struct group *group_misses_device(struct configd *configd, const struct disk *disk, const Vx__Dm **out_dm)
{
	const struct group *group;

	GROUP_FOREACH_ON_NODE(group, configd)
	{
		for (size_t i = 0; group->config != NULL && !group->gone && i < group->config->n_dm; i++) {
			const Vx__Dm *dm = group->config->dm[i];

			if (!dm->removed && disk_by_id(configd->disks, dm->diskid) == NULL &&
			    group_disk_was_on(configd, dm, disk)) {
				*out_dm = dm;
				return group;
			}
		}
	}
	return NULL;
}

const char *group_of_lost_label(struct configd *configd, const struct disk *disk)
{
	struct memory_group known;
	const Vx__Dm *dm;

	if (!disk_lacks_label(disk)) {
		return NULL;
	}

	const struct group *group = group_misses_device(configd, disk, &dm);

	if (group != NULL) {
		return group->name;
	}
	group = group_find_on_node(configd, disk->salvaged.dgid);
	if ((group != NULL && group->config != NULL) || disk->salvaged.dgid[0] == '\0' ||
	    disk_is_seen(configd->disks, disk->salvaged.diskid)) {
		return NULL;
	}
	return memory_get(configd->memory, disk->salvaged.dgid, &known) ? known.name : NULL;
}

int group_may_take(const struct group *group, const char *diskid, const char *name, bool label_read,
		   char *out_reason)
{
	struct configd *configd = group->configd;
	const struct group *other = group_with_disk(configd, diskid, GROUP_HAS, group);
	const struct disk *disk = disk_by_id(configd->disks, diskid);
	const char *from_dgid = group->pending.propose != NULL ? group_move_step_takes_from(group->pending.propose->step) : NULL;

	if (other != NULL) {
		return vx_fail(out_reason, -VX_E_OWNER, "disk %s (%s) is in disk group %s", name, diskid,
			       other->name);
	}
	if (label_read && disk != NULL && disk->label.dgid[0] != '\0' &&
	    strcmp(disk->label.dgid, group->dgid) != 0 && (from_dgid == NULL || strcmp(disk->label.dgid, from_dgid) != 0)) {
		return vx_fail(out_reason, -VX_E_OWNER,
			       "disk %s (device %s) appears to be owned by disk group %s", name,
			       disk->device, disk->label.group);
	}
	if (disk != NULL && disk_is_being_set_up(configd->disks, disk)) {
		return vx_fail(out_reason, -VX_E_BUSY,
			       "disk %s: vxdisk setup of device %s is under way there", name, disk->device);
	}
	return 0;
}

/* ---- the disks of this node ---- */

static const char *request_disk_status(const struct disk *disk)
{
	if (disk->content.type[0] != '\0') {
		return strcmp(disk->content.type, DISK_CONTENT_LVM) == 0 ? "LVM" : "foreign";
	}
	if (disk_is_of_other_history(disk)) {
		return disk->verdict == IDENTITY_DIVERGED ? "online diverged" : "online unproven";
	}
	if (disk->error == -VX_E_COPY) {
		return disk->verdict == IDENTITY_AMBIGUOUS ? "online udid_ambiguous" : "online udid_mismatch clone_disk";
	}
	if (disk->error == DISK_ERROR_OFFLINE) {
		return "offline";
	}
	if (disk->error == -VX_E_NOTFOUND) {
		return "online invalid";
	}
	if (disk->error != 0) {
		return "error";
	}
	return disk->label.shared ? "online shared" : "online";
}

/* What the device is, what else it is called, and why it is not used. */
static void request_disk_device(const struct disk *disk, Vx__DiskInfo *info)
{
	char reason[VX_REASON_MAX];

	proto_string_set(&info->udid, disk->udid);
	proto_string_set(&info->label_udid, disk->read_label.origin.udid);
	proto_string_set(&info->target, disk->target != NULL ? disk->target : "");
	info->sector_bytes = disk->sector_bytes;
	info->reservation = disk->reservation != NULL ? proto_clone(disk->reservation) : NULL;
	for (const struct disk *path = disk->next_path; path != NULL; path = path->next_path) {
		PROTO_ADD(info->alias, info->n_alias, proto_string(path->device));
		PROTO_ADD(info->alias, info->n_alias, proto_string(path->path));
		PROTO_ADD(info->alias, info->n_alias, proto_string(path->target != NULL ? path->target : ""));
	}
	if (disk->content.type[0] != '\0') {
		snprintf(reason, sizeof(reason), "carries %s", disk->content.words);
		proto_string_set(&info->reason, reason);
		proto_string_set(&info->type, disk->content.type);
	} else if (disk->error == -VX_E_COPY) {
		proto_string_set(&info->reason, disk->reason);
		proto_string_set(&info->type, "cdsdisk");
	}
}

static void request_disk_export(const struct disk_set *set, const struct disk *disk, Vx__DiskInfo *info)
{
	const bool is_remote = path_is_remote(disk->path);
	char status[VX_REASON_MAX];

	proto_string_set(&info->exported_by, disk_exporter(set, disk->read_label.diskid));
	if (is_remote || info->exported_by[0] != '\0') {
		snprintf(status, sizeof(status), "%s %s", info->status, disk->is_shipped ? "shipped" : is_remote ? "remote" : "exported");
		proto_string_set(&info->status, status);
	}
}

/* Marks a device whose label is lost, or still names a group that has given the disk up (D32). */
static void request_disk_doubt(struct configd *configd, const struct disk *disk, Vx__DiskInfo *info)
{
	const struct group *group = group_find_on_node(configd, disk->label.dgid);
	const char *loser = group_of_lost_label(configd, disk);
	char text[VX_REASON_MAX];

	if (loser != NULL) {
		snprintf(text, sizeof(text), "%s label_lost", info->status);
		proto_string_set(&info->status, text);
		snprintf(text, sizeof(text), "was a disk of disk group %s, and vxdisk flush restores its label", loser);
		if (info->reason[0] == '\0') {
			proto_string_set(&info->reason, text);
		}
	} else if (group_with_staged_disk(configd, disk->label.diskid) != NULL) {
		snprintf(text, sizeof(text), "%s moving", info->status);
		proto_string_set(&info->status, text);
	} else if (group != NULL && group->state == GROUP_ENABLED && group->config != NULL &&
		   group_with_disk(configd, disk->label.diskid, GROUP_PLANS, NULL) == NULL) {
		snprintf(text, sizeof(text), "was disk %s of disk group %s, which has removed or replaced it",
			 disk->label.media, group->name);
		proto_string_set(&info->reason, text);
		proto_string_set(&info->status, "online obsolete");
		proto_string_set(&info->disk, "");
		proto_string_set(&info->group, "");
	}
}

static void disk_info_add_flags(const struct group *group, Vx__DiskInfo *info)
{
	const Vx__Dm *dm = group != NULL && group->config != NULL ? config_dm_disk(group->config, info->diskid) : NULL;

	if (dm != NULL) {
		info->spare = dm->spare;
		info->nohotuse = dm->nohotuse;
		info->reserve = dm->reserve;
		info->failing = dm->failing;
	}
}

/* D39: tells the side of a disk whose group has two. */
static void disk_info_add_side(const struct disk_set *disks, const struct disk *disk, Vx__DiskInfo *info)
{
	if (disk->copy == NULL) {
		return;
	}

	struct disk_family family = disk_family_find(disks, disk->read_label.dgid);
	const Vx__CopySummary *side = NULL;
	bool is_split = !history_choose(family.member, family.count, &side);

	for (size_t i = 0; side != NULL && i < family.count; i++) {
		is_split |= history_judge(side->history, family.member, family.count, i) == HISTORY_DIVERGED;
	}
	for (size_t i = 0; is_split && i < family.count; i++) {
		if (family.disk[i] == disk) {
			side = history_side(family.member, family.count, i);
			info->side = proto_clone(side != NULL ? side : disk->copy);
			proto_string_set(&info->side_group, disk->read_label.group);
			proto_string_set(&info->side_dgid, disk->read_label.dgid);
			proto_string_set(&info->side_disk, disk->read_label.media);
			proto_string_set(&info->side_diskid, disk->read_label.diskid);
		}
	}
	disk_family_free(&family);
}

/* D55: a label has the group's own name, also while this node uses a temporary one. */
static const char *label_group_name(struct configd *configd, const struct disk_label *label)
{
	const struct group *group = group_find_on_node(configd, label->dgid);

	return group != NULL && group->config != NULL && dg_name_is_temporary(group->config->dg) ? group->name :
												     label->group;
}

size_t request_disks(struct configd *configd, Vx__DiskInfo ***out_disk)
{
	Vx__DiskInfo **list = NULL;
	size_t count = 0;

	for (size_t i = 0; i < disk_count(configd->disks); i++) {
		const struct disk *disk = disk_at(configd->disks, i);
		const struct group *group =
			group_with_disk(configd, disk->label.diskid, GROUP_HAS, NULL);
		Vx__DiskInfo *info;

		if (disk->duplicate) {
			continue;
		}
		info = PROTO_NEW(vx__disk_info, Vx__DiskInfo);
		proto_string_set(&info->device, disk->device);
		proto_string_set(&info->path, disk->path);
		proto_string_set(&info->type, disk->error == 0 ? "cdsdisk" : "none");
		proto_string_set(&info->status, request_disk_status(disk));
		proto_string_set(&info->diskid, disk->label.diskid);
		proto_string_set(&info->disk, disk->label.media);
		if (disk->label.dgid[0] != '\0' || group == NULL) {
			proto_string_set(&info->group, label_group_name(configd, &disk->label));
			proto_string_set(&info->dgid, disk->label.dgid);
		} else {
			proto_string_set(&info->group, group->name);
			proto_string_set(&info->dgid, group->dgid);
		}
		proto_string_set(&info->cluster, disk->label.cluster);
		proto_string_set(&info->host, disk->label.host);
		info->imported = group != NULL || (disk->label.dgid[0] != '\0' && group_find_on_node(configd, disk->label.dgid) != NULL);
		info->temporary = disk->label.temporary;
		info->len = disk->label.len;
		info->pub_offset = disk->label.pub_offset;
		info->pub_len = disk->label.pub_len;
		info->priv_len = disk->label.priv_len;
		info->device_len = disk->len;
		info->no_holes = !disk_gets_holes(configd->disks, disk);
		info->zeroes_slowly = info->no_holes || disk->lacks_holes;
		disk_info_add_flags(group, info);
		disk_info_add_side(configd->disks, disk, info);
		request_disk_device(disk, info);
		request_disk_doubt(configd, disk, info);
		request_disk_export(configd->disks, disk, info);
		PROTO_ADD(list, count, info);
	}
	*out_disk = list;
	return count;
}
