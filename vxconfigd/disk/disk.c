// SPDX-License-Identifier: GPL-2.0-or-later
/* The list of the disks of this node. */
#include "vxconfigd/disk/disk.h"

#include <assert.h>
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/format/remote_path.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/disk/disk_exclude.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/disk/disk_set.h"

struct disk *disk_alloc(const char *path)
{
	struct disk *disk = record_alloc(1, sizeof(*disk));
	const char *slash = strrchr(path, '/'), *device = slash != NULL ? slash + 1 : path;
	char name[REMOTE_PATH_SIZE];
	struct remote_path remote;

	if (remote_path_parse(path, &remote)) {
		snprintf(name, sizeof(name), "%s_%s", remote.node, remote.device);
		device = name;
	}
	disk->path = proto_string(path);
	disk->device = proto_string(device);
	return disk;
}

void disk_free(struct disk *disk)
{
	if (disk != NULL) {
		free(disk->device);
		free(disk->path);
		free(disk->target);
		proto_free(disk->reservation);
		proto_free(disk->copy);
		free(disk);
	}
}

int disk_set_create(struct worker *worker, const char *patterns, struct disk_set **out_set)
{
	struct disk_set *set = calloc(1, sizeof(*set));

	if (set == NULL || (set->patterns = strdup(patterns)) == NULL) {
		free(set);
		return -ENOMEM;
	}
	set->worker = worker;
	set->use_wwid = true;
	LIST_INIT(&set->reads);
	STAILQ_INIT(&set->waiters);
	STAILQ_INIT(&set->waiters_again);
	*out_set = set;
	return 0;
}

void disk_set_identify_by(struct disk_set *set, struct memory *memory, bool use_wwid)
{
	set->memory = memory;
	set->use_wwid = use_wwid;
}

void disk_set_use_by(struct disk_set *set, bool (*is_in_use)(void *ctx, const char *dgid), void *ctx)
{
	set->is_in_use = is_in_use;
	set->use_ctx = ctx;
}

void disk_set_cluster(struct disk_set *set, const char *cluster)
{
	snprintf(set->cluster, sizeof(set->cluster), "%s", cluster);
}

struct identity_policy disk_set_policy(const struct disk_set *set)
{
	return (struct identity_policy){ .cluster = set->cluster, .use_wwid = set->use_wwid };
}

const Vx__DiskMemory *disk_set_known_at(const struct disk_set *set, size_t index)
{
	return set->memory != NULL ? memory_disk_at(set->memory, index) : NULL;
}

const Vx__DiskMemory *disk_set_known(const struct disk_set *set, const char *diskid)
{
	return set->memory != NULL ? memory_disk(set->memory, diskid) : NULL;
}

size_t disk_set_skipped(const struct disk_set *set)
{
	return set->skipped;
}

void disks_free(struct disk **disk, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		disk_free(disk[i]);
	}
	free(disk);
}

void disk_set_free(struct disk_set *set)
{
	if (set == NULL) {
		return;
	}
	assert(!set->scanning && LIST_EMPTY(&set->reads));
	disks_free(set->disk, set->count);
	disk_set_unhide(set);
	disk_history_free(set);
	proto_free(set->peers);
	free(set->patterns);
	free(set->patterns_next);
	free(set);
}

void disk_fail(struct disk *disk, int error, const char *format, ...)
{
	va_list args;

	disk->error = error;
	memset(&disk->label, 0, sizeof(disk->label));
	disk->read_label = disk->label;
	va_start(args, format);
	vsnprintf(disk->reason, sizeof(disk->reason), format, args);
	va_end(args);
}

const struct disk *disk_by_device(const struct disk_set *set, const char *device)
{
	for (size_t i = 0; i < set->count; i++) {
		if (strcmp(set->disk[i]->device, device) == 0 || strcmp(set->disk[i]->path, device) == 0) {
			return set->disk[i];
		}
	}
	return NULL;
}

struct disk *disk_set_find(const struct disk_set *set, const char *diskid)
{
	for (size_t i = 0; i < set->count && diskid[0] != '\0'; i++) {
		struct disk *disk = set->disk[i];

		if (disk->error == 0 && !disk->duplicate && strcmp(disk->label.diskid, diskid) == 0) {
			return disk;
		}
	}
	return NULL;
}

const struct disk *disk_by_id(const struct disk_set *set, const char *diskid)
{
	return disk_set_find(set, diskid);
}

bool disk_is_seen(void *ctx, const char *diskid)
{
	return disk_by_id(ctx, diskid) != NULL;
}

bool disk_is_writable(void *ctx, const char *diskid)
{
	const struct disk *disk = disk_by_id(ctx, diskid);

	return disk != NULL && (disk->refuses_until_ms <= clock_ms() || LIFE_MUTANT(D48_REFUSAL));
}

bool disk_is_full(const struct disk_set *set, const char *diskid)
{
	const struct disk *disk = disk_by_id(set, diskid);

	return disk != NULL && disk->is_full;
}

bool disk_is_worth_a_write(void *ctx, const char *diskid)
{
	const struct disk *disk = disk_by_id(ctx, diskid);

	return disk_is_writable(ctx, diskid) ||
	       (disk != NULL && disk->refuses_until_ms + VX_REFUSAL_RETRY_MS <= clock_ms() + VX_REFUSAL_MS &&
		!LIFE_MUTANT(D48_MOVE));
}

bool disk_error_is_refusal(int error)
{
	return error == -EROFS || error == -EIO || error == -EREMOTEIO || error == -EPERM;
}

void disk_note_write(struct disk_set *set, const char *diskid, int error)
{
	struct disk *disk = disk_set_find(set, diskid);

	if (disk != NULL) {
		disk->is_full = error == -ENOSPC;
	}
	if (disk != NULL && (error == 0 || error == -VX_E_OWNER || disk_error_is_refusal(error) ||
			     (error == -ENOSPC && !LIFE_MUTANT(D48_FULL)))) {
		disk->refuses_until_ms = error == 0 ? 0 : clock_ms() + VX_REFUSAL_MS;
	}
}

const struct disk_stamp *disk_stamp_of(void *ctx, const char *diskid)
{
	const struct disk *disk = disk_by_id(ctx, diskid);

	return disk != NULL ? &disk->label.stamp : NULL;
}

const struct heartbeat_peers *disk_heartbeat_peers_of(void *ctx, const char *diskid)
{
	const struct disk *disk = disk_by_id(ctx, diskid);

	return disk != NULL && disk->heartbeat.series != 0 ? &disk->heartbeat_peers : NULL;
}

struct heartbeat disk_heartbeat_listed(const struct disk_set *set, const struct disk *disk, uint64_t dm_rid)
{
	struct heartbeat latest = disk->heartbeat;

	for (size_t i = 0; i < disk_count(set); i++) {
		const struct disk *other = disk_at(set, i);
		const struct heartbeat_peers *peers = &other->heartbeat_peers;

		if (other->error != 0 || other->duplicate || other->heartbeat.series == 0 ||
		    strcmp(other->label.dgid, disk->label.dgid) != 0) {
			continue;
		}
		for (size_t k = 0; k < peers->count; k++) {
			if (peers->peer[k].dm_rid == dm_rid && heartbeat_is_behind(latest, peers->peer[k].beat)) {
				latest = peers->peer[k].beat;
			}
		}
	}
	return latest;
}

struct heartbeat disk_heartbeat_of(void *ctx, const char *diskid)
{
	const struct disk *disk = disk_by_id(ctx, diskid);

	return disk != NULL ? disk->heartbeat : (struct heartbeat){ 0 };
}

bool disk_is_seen_or_hangs(void *ctx, const char *diskid)
{
	const struct disk_set *set = ctx;

	for (size_t i = 0; i < set->count && diskid[0] != '\0'; i++) {
		if (strcmp(set->disk[i]->hung_id, diskid) == 0) {
			return true;
		}
	}
	return disk_is_seen(ctx, diskid);
}

const struct disk *disk_copy_of(const struct disk_set *set, const char *diskid)
{
	for (size_t i = 0; i < set->count; i++) {
		const struct disk *disk = set->disk[i];

		if (disk->error == -VX_E_COPY && !disk->duplicate && strcmp(disk->read_label.diskid, diskid) == 0) {
			return disk;
		}
	}
	return NULL;
}

bool disk_lacks_udid(const struct disk_set *set, const struct disk *disk)
{
	const struct identity_policy policy = disk_set_policy(set);

	return disk->label.origin.udid[0] == '\0' && identity_recordable(&policy, disk->udid)[0] != '\0';
}

const struct disk *disk_of_group(const struct disk_set *set, const char *dgid)
{
	for (size_t i = 0; i < set->count; i++) {
		const struct disk *disk = disk_at(set, i);

		if (disk->error == 0 && strcmp(disk->label.dgid, dgid) == 0) {
			return disk;
		}
	}
	return NULL;
}

size_t disk_count(const struct disk_set *set)
{
	return set->count;
}

const struct disk *disk_at(const struct disk_set *set, size_t index)
{
	assert(index < set->count);
	return set->disk[index];
}

static bool label_has_same_origin(const struct disk_label *a, const struct disk_label *b)
{
	return strcmp(a->diskid, b->diskid) == 0 && strcmp(a->origin.udid, b->origin.udid) == 0 &&
	       a->origin.generation == b->origin.generation && a->history == b->history;
}

/* Returns true if the devices must be chosen again. */
static bool disks_show(struct disk **disk, size_t count, const char *path,
		       const struct disk_label *label)
{
	const struct disk *at = NULL;
	bool changed = false;

	for (size_t i = 0; i < count && at == NULL; i++) {
		at = disk[i] != NULL && strcmp(disk[i]->path, path) == 0 ? disk[i] : NULL;
	}

	int at_error = at != NULL ? at->error : 0;

	for (size_t i = 0; at != NULL && i < count; i++) {
		if (disk[i] == at ||
		    (disk[i] != NULL && (disk_is_same_device(disk[i], at) ||
					 (disk[i]->error == at_error && udid_is_global(at->udid) &&
					  strcmp(disk[i]->udid, at->udid) == 0)))) {
			changed |= disk[i]->error != 0 || !label_has_same_origin(&disk[i]->read_label, label);
			disk[i]->label = disk[i]->read_label = *label;
			disk[i]->content = (struct disk_content){ 0 };
			disk[i]->error = 0;
			disk[i]->reason[0] = '\0';
		}
	}
	return changed;
}

void disk_set_show(struct disk_set *set, const char *path, const struct disk_label *label)
{
	if (disks_show(set->disk, set->count, path, label)) {
		disk_set_choose(set);
	}
	disks_show(set->found, set->found_count, path, label);
}

void disk_set_measured(struct disk_set *set, const struct disk *now)
{
	for (size_t i = 0; i < set->count; i++) {
		if (disk_is_same_device(set->disk[i], now)) {
			set->disk[i]->len = now->len;
		}
	}
}

void disk_set_allow_holes(struct disk_set *set, bool is_allowed)
{
	set->forbids_holes = !is_allowed;
}

bool disk_gets_holes(const struct disk_set *set, const struct disk *disk)
{
	return !set->forbids_holes && !disk->label.has_bad_holes;
}
