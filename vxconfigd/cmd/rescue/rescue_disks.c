// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the disk groups on a list of devices, and reads their configurations. */
#include "vxconfigd/cmd/rescue/rescue_disks.h"

#include <blkid.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/conf/conf.h"
#include "base/conf/conf_patterns.h"
#include "base/errors.h"
#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/disk/disk_io.h"
#include "vxconfigd/format/history.h"
#include "vxconfigd/format/salvage.h"
#include "vxconfigd/store/copies_decide.h"

#define TOOL "vxrescue"

/* ---- one device ---- */

/* Reads the label, the heartbeat and the lease. Returns 0, or an error with its reason. */
static int head_read(struct disk_io *io, struct rescue_disk *disk)
{
	alignas(VX_BLOCK) uint8_t blocks[LABEL_BLOCKS * VX_BLOCK];
	struct disk_label_turn turn;
	int error = io->len * VX_SECTOR < sizeof(blocks)
			    ? -VX_E_NOTFOUND
			    : disk_io_read(io, 0, LABEL_BLOCKS, blocks);

	if (error != 0) {
		snprintf(disk->reason, sizeof(disk->reason), "cannot read the label: %s",
			 vx_strerror(error));
		return error;
	}
	error = disk_label_pick(blocks, &disk->label, &turn, disk->reason);
	if (error != 0) {
		return error;
	}
	static_assert(HEARTBEAT_BLOCKS <= LABEL_BLOCKS, "one buffer serves both");
	if (disk_io_read(io, HEARTBEAT_BLOCK, HEARTBEAT_BLOCKS, blocks) == 0) {
		disk->heartbeat = heartbeat_decode(blocks, disk->label.diskid);
	}
	(void)disk_io_read_lease(io, disk_label_lease_block(&disk->label.layout),
				 disk->label.diskid, disk->label.dgid, &disk->lease);
	return 0;
}

static int head_read_path(const char *path, struct rescue_disk *out_disk)
{
	struct disk_io *io = NULL;
	const int error = disk_io_open(path, "", DISK_IO_READ, &io, out_disk->reason)
				  ?: head_read(io, out_disk);

	disk_io_close(io);
	return error;
}

static bool is_label(int error)
{
	return error == 0 || error == -VX_E_CORRUPT || error == -VX_E_VERSION;
}

static bool partition_has_label(int fd, blkid_partition partition, struct rescue_disk *disk)
{
	alignas(VX_BLOCK) uint8_t blocks[LABEL_BLOCKS * VX_BLOCK];
	const off_t start = blkid_partition_get_start(partition) * VX_SECTOR;
	struct disk_label_turn turn;

	return pread(fd, blocks, sizeof(blocks), start) == sizeof(blocks) &&
	       is_label(disk_label_pick(blocks, &disk->label, &turn, disk->reason));
}

bool rescue_has_label(const char *path)
{
	struct rescue_disk disk = { 0 };
	bool has_label = is_label(head_read_path(path, &disk));
	blkid_probe probe = blkid_new_probe_from_filename(path);
	blkid_partlist list = probe != NULL ? blkid_probe_get_partitions(probe) : NULL;
	const int count = list != NULL ? blkid_partlist_numof_partitions(list) : 0;

	for (int i = 0; i < count && !has_label; i++) {
		has_label = partition_has_label(blkid_probe_get_fd(probe),
						blkid_partlist_get_partition(list, i), &disk);
	}
	blkid_free_probe(probe);
	return has_label;
}

/* Returns -VX_E_NOTFOUND for a device that has nothing of a disk group. */
static int disk_read(struct disk_io *io, struct rescue_disk *disk)
{
	const struct copy_reader reader = { disk_io_read_blocks, io };
	struct salvaged_ids ids = { 0 };
	const int error = head_read(io, disk);

	if (error == -VX_E_NOTFOUND && salvage_ids(&reader, &ids) == 0 && ids.dgid[0] != '\0') {
		snprintf(disk->reason, sizeof(disk->reason),
			 "it was in the disk group %s, but its label has been overwritten (see "
			 "vxconfigrestore(8))",
			 ids.dgid);
		return -VX_E_CORRUPT;
	}
	if (error != 0 || disk->label.dgid[0] == '\0') {
		return error ?: -VX_E_NOTFOUND;
	}
	memcpy(disk->udid, io->udid, sizeof(disk->udid));
	disk->error = copy_image_read(&reader, disk->label.dgid, disk->label.diskid, &disk->image,
				      disk->reason);
	return 0;
}

static void disk_free(struct rescue_disk *disk)
{
	if (disk->image != NULL) {
		copy_image_free(disk->image);
	}
	free(disk->path);
	free(disk);
}

/* ---- sorting the devices into groups ---- */

static struct rescue_group *group_of(struct rescue_groups *groups, const struct disk_label *label)
{
	for (size_t i = 0; i < groups->count; i++) {
		if (strcmp(groups->group[i]->dgid, label->dgid) == 0) {
			return groups->group[i];
		}
	}

	struct rescue_group *group = record_alloc(1, sizeof(*group));

	group->name = label->group;
	group->dgid = label->dgid;
	vx__group_info__init(&group->info);
	PROTO_ADD(groups->group, groups->count, group);
	return group;
}

/* Takes the disk over. A further path to a disk of the group is dropped. */
static void group_add(struct rescue_group *group, struct rescue_disk *disk)
{
	for (size_t i = 0; i < group->disk_count; i++) {
		if (strcmp(group->disk[i]->label.diskid, disk->label.diskid) == 0 &&
		    strcmp(group->disk[i]->udid, disk->udid) == 0) {
			disk_free(disk);
			return;
		}
	}
	PROTO_ADD(group->disk, group->disk_count, disk);
}

static void device_add(struct rescue_groups *groups, const char *path, bool is_named, FILE *err)
{
	struct rescue_disk *disk = record_alloc(1, sizeof(*disk));
	struct disk_io *io = NULL;
	const int error =
		disk_io_open(path, "", DISK_IO_READ, &io, disk->reason) ?: disk_read(io, disk);
	/* A pattern also matches directories, empty drives and stale links. */
	const bool is_no_disk = io == NULL && !is_named && error != -EACCES;

	disk_io_close(io);
	disk->path = proto_string(path);
	if (error == 0) {
		group_add(group_of(groups, &disk->label), disk);
		return;
	}
	if (error != -VX_E_NOTFOUND && !is_no_disk) {
		(void)complain(err, TOOL, SAY_RESCUE_DEVICE, path, disk->reason);
	}
	disk_free(disk);
}

int rescue_groups_find(char *const *device, size_t count, FILE *err,
		       struct rescue_groups *out_groups)
{
	const bool is_named = count > 0;
	char reason[VX_REASON_MAX] = "out of memory";
	struct conf *conf = NULL;
	glob_t paths = { 0 };

	*out_groups = (struct rescue_groups){ 0 };
	if (!is_named) {
		if (conf_read(NULL, &conf, reason) != 0) {
			return complain(err, TOOL, SAY_RESCUE_NO_CONF, reason);
		}
		conf_patterns_glob(conf_get(conf, CONF_disks), &paths);
		conf_free(conf);
		device = paths.gl_pathv;
		count = paths.gl_pathc;
	}
	for (size_t i = 0; i < count; i++) {
		device_add(out_groups, device[i], is_named, err);
	}
	globfree(&paths);
	return out_groups->count > 0 ? 0 : complain(err, TOOL, SAY_RESCUE_NO_DISKS, count);
}

void rescue_groups_free(struct rescue_groups *groups)
{
	for (size_t i = 0; i < groups->count; i++) {
		struct rescue_group *group = groups->group[i];

		for (size_t k = 0; k < group->disk_count; k++) {
			disk_free(group->disk[k]);
		}
		for (size_t k = 0; k < group->info.n_path; k++) {
			proto_free(group->info.path[k]);
		}
		proto_free(group->info.config);
		setback_free(&group->stale);
		free((void *)group->info.path);
		free((void *)group->disk);
		free(group);
	}
	free((void *)groups->group);
}

/* ---- the configuration of a group ---- */

/* The disks of a group that are used. */
struct members {
	const struct rescue_disk *disk[VX_DISKS_MAX];
	size_t count;
};

static bool is_original(const struct rescue_disk *disk)
{
	return strcmp(disk->label.origin.udid, disk->udid) == 0;
}

/* D26: of two devices with one label, only the one for which the label was written is the disk. */
static bool members_choose(const struct rescue_group *group, FILE *err, struct members *out_members,
			   char *out_reason)
{
	for (size_t i = 0; i < group->disk_count; i++) {
		const struct rescue_disk *disk = group->disk[i], *twin = NULL;

		for (size_t k = 0; k < group->disk_count; k++) {
			const struct rescue_disk *other = group->disk[k];

			if (k != i && strcmp(other->label.diskid, disk->label.diskid) == 0 &&
			    (twin == NULL || is_original(other))) {
				twin = other;
			}
		}
		if (twin != NULL && is_original(twin) == is_original(disk)) {
			snprintf(out_reason, VX_REASON_MAX,
				 "%s and %s are copies of one disk; name only one of them",
				 disk->path, twin->path);
			return false;
		}
		if (twin != NULL && is_original(twin)) {
			(void)complain(err, TOOL, SAY_RESCUE_DEVICE, disk->path,
				       "it is a copy of another disk");
		} else if (out_members->count < VX_DISKS_MAX) {
			out_members->disk[out_members->count++] = disk;
		}
	}
	return true;
}

static bool has_config(const struct rescue_disk *disk)
{
	return disk->image != NULL && disk->image->body != NULL;
}

/* D39: drops the disks that may have been used apart from the others. */
static bool members_share_history(struct members *members, FILE *err, char *out_reason)
{
	struct history_disk side[VX_DISKS_MAX];
	Vx__CopySummary summary[VX_DISKS_MAX];
	const Vx__CopySummary *chosen = NULL;
	const size_t count = members->count;

	for (size_t i = 0; i < count; i++) {
		const struct rescue_disk *disk = members->disk[i];

		vx__copy_summary__init(&summary[i]);
		if (has_config(disk) && disk->image->body->config->dg != NULL) {
			summary[i].epoch = disk->image->place.epoch;
			summary[i].seq = disk->image->place.seq;
			summary[i].history = disk->image->body->config->dg->history;
		}
		side[i] = (struct history_disk){ disk->label.diskid, disk->label.history,
						 disk->image != NULL ? &summary[i] : NULL };
	}
	if (!history_choose(side, count, &chosen)) {
		snprintf(out_reason, VX_REASON_MAX,
			 "its disks have diverged; name the devices of only one side:");
		for (size_t i = 0; i < count; i++) {
			text_append(out_reason, VX_REASON_MAX, " %s (%s)", members->disk[i]->path,
				    side[i].history_id == side[0].history_id ? "this side"
									     : "another side");
		}
		return false;
	}
	members->count = 0;
	for (size_t i = 0; i < count; i++) {
		if (chosen == NULL ||
		    history_judge(chosen->history, side, count, i) == HISTORY_SHARED) {
			members->disk[members->count++] = members->disk[i];
		} else {
			(void)complain(err, TOOL, SAY_RESCUE_DEVICE, members->disk[i]->path,
				       "it may have been used apart from the other disks");
		}
	}
	return true;
}

/* D8: a damaged copy may show an older configuration than the one that it held. */
static size_t members_decide(const struct members *members, FILE *err,
			     struct copies_found *out_found)
{
	struct decide_copy copy[VX_DISKS_MAX];
	size_t usable = 0;

	for (size_t i = 0; i < members->count; i++) {
		const struct rescue_disk *disk = members->disk[i];
		const char *damage = disk->image != NULL ? disk->image->damage : disk->reason;

		copy[i] = (struct decide_copy){ disk->label.diskid, disk->path,
						damage == NULL ? disk->image : NULL,
						disk->error ?: -VX_E_CORRUPT, damage };
		if (damage != NULL) {
			(void)complain(err, TOOL, SAY_RESCUE_DAMAGED, disk->path, damage);
		}
	}
	copies_decide(copy, members->count, UINT64_MAX, true, out_found);
	for (size_t i = 0; i < out_found->enabled_count; i++) {
		for (size_t k = 0; k < members->count; k++) {
			usable += copy[k].image != NULL && has_config(members->disk[k]) &&
				  strcmp(copy[k].diskid, out_found->enabled[i]) == 0;
		}
	}
	return usable;
}

static const struct disk_stamp *member_stamp(void *ctx, const char *diskid)
{
	const struct members *members = ctx;

	for (size_t i = 0; i < members->count; i++) {
		if (strcmp(members->disk[i]->label.diskid, diskid) == 0) {
			return &members->disk[i]->label.stamp;
		}
	}
	return NULL;
}

static void user_add(struct rescue_group *group, const char *host)
{
	if (!text_list_has(group->users, host)) {
		text_append(group->users, sizeof(group->users), "%s%s",
			    group->users[0] != '\0' ? " " : "", host);
	}
}

/* A shared group names its members until the last one has left. A private one has leases. */
static void group_take(struct rescue_group *group, struct members *members,
		       struct copies_found *found)
{
	group->info.config = found->config;
	found->config = NULL;
	group->is_newest = found->has_majority;
	for (size_t i = 0; i < found->durable_count; i++) {
		user_add(group, found->durable[i]->name);
	}
	for (size_t i = 0; i < members->count; i++) {
		const struct rescue_disk *disk = members->disk[i];
		Vx__DiskPath *path = PROTO_NEW(vx__disk_path, Vx__DiskPath);

		proto_string_set(&path->diskid, disk->label.diskid);
		proto_string_set(&path->path, disk->path);
		PROTO_ADD(group->info.path, group->info.n_path, path);
		if (lease_is_occupied(&disk->lease, 0)) {
			user_add(group, lease_newest(&disk->lease)->host);
		}
	}
	setback_find(group->info.config, member_stamp, members, &group->stale);
}

static void group_warn(const struct rescue_group *group, size_t usable, size_t copies, FILE *err)
{
	const Vx__Config *staged = group->info.config->staged;

	if (group->users[0] != '\0') {
		(void)complain(err, TOOL, SAY_RESCUE_IN_USE, group->name, group->users);
	}
	if (!group->is_newest) {
		(void)complain(err, TOOL, SAY_RESCUE_MINORITY, group->name, usable, copies);
	}
	for (size_t i = 0; staged != NULL && i < staged->n_vol; i++) {
		(void)complain(err, TOOL, SAY_RESCUE_STAGED, group->name, staged->vol[i]->name);
	}
}

int rescue_group_read(struct rescue_group *group, FILE *err)
{
	struct members members = { .count = 0 };
	char reason[VX_REASON_MAX];

	if (!members_choose(group, err, &members, reason) ||
	    !members_share_history(&members, err, reason)) {
		return complain(err, TOOL, SAY_RESCUE_UNREADABLE, group->name, reason);
	}

	struct copies_found *found = record_alloc(1, sizeof(*found));
	const size_t usable = members_decide(&members, err, found);
	int exit_code = 0;

	if (found->config == NULL) {
		exit_code = complain(
			err, TOOL, SAY_RESCUE_UNREADABLE, group->name,
			found->error != 0 ? found->reason
					  : "none of these disks has an intact configuration "
					    "copy; add its other disks, or see vxconfigrestore(8)");
	} else {
		group_take(group, &members, found);
		group_warn(group, usable, found->enabled_count, err);
	}
	copies_found_clear(found);
	free(found);
	return exit_code;
}

const char *rescue_disk_path(const struct rescue_group *group, const Vx__Dm *dm)
{
	for (size_t i = 0; i < group->info.n_path && !dm->removed; i++) {
		if (strcmp(group->info.path[i]->diskid, dm->diskid) == 0) {
			return group->info.path[i]->path;
		}
	}
	return NULL;
}

bool rescue_group_has_advanced(const struct rescue_group *group)
{
	for (size_t i = 0; i < group->disk_count; i++) {
		const struct rescue_disk *before = group->disk[i];
		struct rescue_disk now = { 0 };

		if (head_read_path(before->path, &now) == 0 &&
		    (now.heartbeat.count > before->heartbeat.count ||
		     lease_has_advanced(&before->lease, &now.lease, 0))) {
			return true;
		}
	}
	return false;
}
