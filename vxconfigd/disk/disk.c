// SPDX-License-Identifier: GPL-2.0-or-later
/* The disks of this node: the list, and the scan that makes it. */
#include "vxconfigd/disk/disk.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "base/conf/conf_patterns.h"
#include "base/errors.h"
#include "base/fnv.h"
#include "base/format/remote_path.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/disk/disk_exclude.h"
#include "vxconfigd/disk/disk_exports.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/disk/disk_io.h"
#include "vxconfigd/disk/disk_reservation.h"
#include "vxconfigd/disk/disk_restore.h"
#include "vxconfigd/disk/disk_set.h"
#include "vxconfigd/disk/disk_udev.h"

static struct disk *disk_alloc(const char *path)
{
	struct disk *disk = calloc(1, sizeof(*disk));
	const char *slash = strrchr(path, '/'), *device = slash != NULL ? slash + 1 : path;
	char name[REMOTE_PATH_SIZE];
	struct remote_path remote;

	if (remote_path_parse(path, &remote)) {
		snprintf(name, sizeof(name), "%s_%s", remote.node, remote.device);
		device = name;
	}
	if (disk == NULL || (disk->path = strdup(path)) == NULL || (disk->device = strdup(device)) == NULL) {
		abort();
	}
	return disk;
}

static void disk_free(struct disk *disk)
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

static void disks_free(struct disk **disk, size_t count)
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
	free(set);
}

__attribute__((format(printf, 3, 4))) static void disk_fail(struct disk *disk, int error,
							     const char *format, ...)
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
	if (disk != NULL && (error == 0 || error == -VX_E_OWNER || disk_error_is_refusal(error))) {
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
			disk[i]->content = (struct disk_content){ "", "" };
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

/* D27: a path of a multipath map is never opened; the map is opened in its place. */
static void label_read_open(struct disk *disk, struct disk_io **out_io)
{
	char map[PATH_MAX];

	disk->multipath = path_is_remote(disk->path) ? MULTIPATH_NONE : disk_stack_multipath(disk->path, map);
	if (disk->multipath == MULTIPATH_PATH && map[0] == '\0') {
		disk_fail(disk, -EBUSY, "is a partition of a path of a multipath map, which lacks it (use kpartx)");
		return;
	}
	if (disk->multipath == MULTIPATH_PATH) {
		free(disk->target);
		disk->target = proto_string(map);
	}
	disk->error = disk_io_open(disk->target != NULL ? disk->target : disk->path, "", DISK_IO_READ, out_io,
				   disk->reason);
	if (disk->error == 0 && disk->multipath == MULTIPATH_POSSIBLE && disk_stack_multipath_knows((*out_io)->udid)) {
		disk->multipath = MULTIPATH_EXPECTED;
	}
}

/* Returns false if the kernel cannot tell what it calls the device. */
static bool label_read_identify(struct disk *disk, const struct disk_io *io)
{
	struct stat st;

	if (io->remote != NULL) {
		disk->identity[0] = UINT64_MAX;
		disk->identity[1] = fnv_add_text(0, disk->path);
		return true;
	}
	if (fstat(io->fd, &st) != 0) {
		return false;
	}
	disk->identity[0] = S_ISBLK(st.st_mode) ? st.st_rdev : st.st_dev;
	disk->identity[1] = S_ISBLK(st.st_mode) ? UINT64_MAX : st.st_ino;
	return true;
}

/* In a worker thread: fills the disk. */
static void label_read_run(struct worker_job *job)
{
	struct label_read *read = (struct label_read *)job;
	struct disk *disk = read->disk;
	struct disk_label_turn turn;
	struct disk_io *io = NULL;
	const bool is_remote = path_is_remote(disk->path);
	struct remote_path remote;
	uint8_t *blocks;

	disk->target = is_remote ? proto_string(disk->path) : realpath(disk->path, NULL);
	read->own = !is_remote && disk->target != NULL && disk_stack_is_own(disk->target);
	read->contents &= !is_remote;
	if (read->own) {
		disk_fail(disk, -EINVAL, "is a volume of vxha, or lies on one");
		return;
	}
	blocks = aligned_alloc(VX_BLOCK, LABEL_BLOCKS * VX_BLOCK);
	if (blocks == NULL) {
		abort();
	}
	label_read_open(disk, &io);
	if (disk->error == 0 && label_read_identify(disk, io)) {
		disk->len = io->len;
		disk->sector_bytes = io->sector_bytes;
		memcpy(disk->udid, io->udid, sizeof(disk->udid));
		disk->error = disk_excluded_has(read->excluded, disk->udid) ? DISK_ERROR_OFFLINE
									    : disk_io_read(io, 0, LABEL_BLOCKS, blocks);
		if (disk->error == DISK_ERROR_OFFLINE) {
			disk_fail(disk, disk->error, "is offline");
		} else if (disk->error != 0) {
			disk_fail(disk, disk->error, "cannot read the label: %s", vx_strerror(disk->error));
		} else {
			disk->error = disk_label_pick(blocks, &disk->label, &turn, disk->reason);
			disk_udev_refresh(io->fd, &disk->label);
		}
	}
	if (disk->error == 0 && remote_path_parse(disk->path, &remote) && strcmp(remote.diskid, disk->label.diskid) != 0) {
		disk->label = (struct disk_label){ 0 };
		disk_fail(disk, -ENODEV, "has been set up again since node %s exported it", remote.node);
	}
	if (disk->error == 0 && disk->label.pub_offset + disk->label.pub_len > disk->len) {
		disk_fail(disk, -VX_E_CORRUPT, "has %llu sectors, its label says %llu",
			  (unsigned long long)disk->len, (unsigned long long)disk->label.len);
		disk->truncated = true;
	}
	if (disk_lacks_label(disk)) {
		disk_salvage_ids(io, disk);
	}
	disk->read_label = disk->label;
	_Static_assert(HEARTBEAT_BLOCKS <= LABEL_BLOCKS, "the heartbeat is read into the label's buffer");
	if (disk->error == 0 && disk->label.dgid[0] != '\0' &&
	    disk_io_read(io, HEARTBEAT_BLOCK, HEARTBEAT_BLOCKS, blocks) == 0) {
		disk->heartbeat = heartbeat_decode(blocks, disk->label.diskid);
		heartbeat_decode_peers(blocks, disk->label.diskid, &disk->heartbeat_peers);
	}
	if (disk->error == 0 && disk->label.dgid[0] != '\0') {
		(void)disk_io_read_lease(io, disk_label_lease_block(&disk->label.layout), disk->label.diskid,
					 disk->label.dgid, &disk->lease);
		disk_history_read(io, read->splits, disk);
	}
	if (read->contents && io != NULL && disk->label.dgid[0] == '\0' &&
	    (disk->error == 0 || disk->error == -VX_E_NOTFOUND || disk->error == -VX_E_CORRUPT)) {
		(void)disk_content_find(io, &disk->content); /* vxdisk setup reports a failure */
	}
	if (read->contents && io != NULL && (disk->error == 0 || disk->error == -VX_E_NOTFOUND)) {
		disk->reservation = disk_reservation_read(io->fd);
	}
	disk_io_close(io);
	free(blocks);
}

static void label_read_done(struct worker_job *job)
{
	struct label_read *read = (struct label_read *)job;

	LIST_REMOVE(read, next);
	if (job->error != 0) {
		disk_fail(read->disk, job->error, "%s", vx_strerror(job->error));
	}
	if (read->ctx != NULL) {
		read->done(read->ctx, read->index, read);
	}
	disk_free(read->disk);
	free(read->excluded);
	free(read->splits);
	free(read);
}

struct label_read *label_read_start(struct disk_set *set, const char *path, size_t index, bool contents,
				    void (*done)(void *ctx, size_t index, struct label_read *read),
				    void *ctx)
{
	struct label_read *read;

	LIST_FOREACH(read, &set->reads, next) {
		if (read->ctx == NULL && strcmp(read->disk->path, path) == 0) {
			return NULL;
		}
	}
	read = calloc(1, sizeof(*read));
	if (read == NULL) {
		abort();
	}
	read->job.run = label_read_run;
	read->job.done = label_read_done;
	read->set = set;
	read->disk = disk_alloc(path);
	read->done = done;
	read->ctx = ctx;
	read->index = index;
	read->contents = contents;
	read->excluded = disk_excluded_list(set);
	read->splits = ctx == set && set->splits != NULL ? proto_string(set->splits) : NULL;
	LIST_INSERT_HEAD(&set->reads, read, next);
	worker_submit(set->worker, path, &read->job);
	return read;
}

bool label_reads_are_silent(const struct disk_set *set, const void *ctx)
{
	const struct label_read *read;

	LIST_FOREACH(read, &set->reads, next) {
		if (read->ctx == ctx &&
		    (worker_silence_ms(set->worker, read->disk->path) < VX_DISK_ANSWER_MS || LIFE_MUTANT(D57_SCAN))) {
			return false;
		}
	}
	return true;
}

void disk_set_allow_holes(struct disk_set *set, bool is_allowed)
{
	set->forbids_holes = !is_allowed;
}

bool disk_gets_holes(const struct disk_set *set, const struct disk *disk)
{
	return !set->forbids_holes && !disk->label.has_bad_holes;
}

bool disk_is_only_slow(const struct disk_set *set, const struct disk *disk, const char *path)
{
	return disk != NULL && disk->error == 0 && set->is_in_use != NULL && set->is_in_use(set->use_ctx, disk->label.dgid) &&
	       worker_silence_ms(set->worker, path) < VX_DISK_ANSWER_MS && !LIFE_MUTANT(D58_SLOW);
}

void label_reads_give_up(struct disk_set *set, const void *ctx)
{
	struct label_read *read;

	LIST_FOREACH(read, &set->reads, next) {
		if (read->ctx == ctx) {
			read->ctx = NULL;
		}
	}
}

/* The names, found by a worker: a pattern may lead into a file system that hangs. */
struct glob_job {
	struct worker_job job;
	struct disk_set *set;
	glob_t paths;
	dev_t *device; /* as found_device, for each of them */
};

/* AT_STATX_DONT_SYNC: a path that leads to a file on FUSE or NFS does not wait for its server. */
static dev_t glob_device(const char *path)
{
	struct statx st;

	return statx(AT_FDCWD, path, AT_STATX_DONT_SYNC, STATX_TYPE, &st) == 0 && S_ISBLK(st.stx_mode)
		       ? makedev(st.stx_rdev_major, st.stx_rdev_minor) : 0;
}

static void glob_run(struct worker_job *base)
{
	struct glob_job *job = (struct glob_job *)base;
	const char *rest = job->set->patterns;
	int flags = GLOB_BRACE;

	for (rest += strspn(rest, " \t"); *rest != '\0'; rest += strspn(rest, " \t")) {
		char *one = strndup(rest, conf_pattern_length(rest));

		if (one == NULL) {
			abort();
		}
		/* What cannot be looked at holds no disk for us; a pattern without a match is no mistake. */
		glob(one, flags, NULL, &job->paths);
		flags |= GLOB_APPEND;
		rest += strlen(one);
		free(one);
	}
	job->device = proto_grow(NULL, job->paths.gl_pathc, sizeof(*job->device));
	for (size_t i = 0; i < job->paths.gl_pathc; i++) {
		job->device[i] = glob_device(job->paths.gl_pathv[i]);
	}
}

/* Drops the places of the node's own volumes, and notes which devices were in use. */
static void scan_collect(struct disk_set *set)
{
	size_t kept = 0;

	for (size_t i = 0; i < set->found_count; i++) {
		if (set->found[i] != NULL && !disk_scan_keeps(set, i)) {
			disk_free(set->found[i]);
			set->found[i] = NULL;
		}
	}
	for (size_t i = 0; i < set->found_count; i++) {
		struct disk *disk = set->found[i];
		const struct disk *before = disk != NULL ? disk_set_find(set, disk->label.diskid) : NULL;

		if (disk != NULL && disk_is_hidden(set, disk)) {
			disk_free(disk);
		} else if (disk != NULL) {
			disk->was_chosen = before != NULL && disk_is_same_device(before, disk);
			disk->refuses_until_ms = before != NULL ? before->refuses_until_ms : 0;
			disk->is_full = before != NULL && before->is_full;
			set->found[kept++] = disk;
		}
	}
	set->found_count = kept;
}

static void scan_log_copies(const struct disk_set *set, struct disk *const *before, size_t before_count, bool repeats)
{
	for (size_t i = 0; i < set->count; i++) {
		const struct disk *disk = set->disk[i];
		bool is_new = disk->error == -VX_E_COPY && !disk->duplicate && !(repeats && disk->verdict == IDENTITY_UNPROVEN);

		for (size_t k = 0; k < before_count && is_new; k++) {
			is_new = strcmp(before[k]->path, disk->path) != 0 || strcmp(before[k]->reason, disk->reason) != 0;
		}
		if (is_new) {
			log_warning("device=%s is not used: it %s", disk->device, disk->reason);
		}
	}
}

/* The entry keeps its names. */
static void disk_take_over(struct disk *disk, const struct disk *from)
{
	char *device = disk->device, *path = disk->path;

	free(disk->target);
	*disk = *from;
	disk->device = device;
	disk->path = path;
	disk->target = disk->target != NULL ? proto_string(disk->target) : NULL;
	disk->copy = disk->copy != NULL ? proto_clone(disk->copy) : NULL;
	disk->reservation = disk->reservation != NULL ? proto_clone(disk->reservation) : NULL;
}

/* udev gives a LUN up to seven links. The scan reads the device once, by the first of them. */
static size_t scan_first_link(const struct disk_set *set, size_t index)
{
	for (size_t i = 0; i < index && set->found_device[index] != 0; i++) {
		if (set->found_device[i] == set->found_device[index]) {
			return i;
		}
	}
	return index;
}

/* D58. An old heartbeat must prove nothing (V78). */
static void scan_keep_slow(struct disk_set *set)
{
	for (size_t i = 0; i < set->found_count; i++) {
		struct disk *disk = set->found[i];
		const struct disk *before = disk != NULL && disk->is_unread ? disk_by_device(set, disk->path) : NULL;

		if (before != NULL && disk_is_only_slow(set, before, set->found[scan_first_link(set, i)]->path)) {
			disk_take_over(disk, before);
			disk->slow_until_ms = clock_ms() + VX_DISK_SLOW_SHOWN_MS;
			disk->duplicate = false;
			disk->next_path = NULL;
			disk->heartbeat = (struct heartbeat){ 0 };
		}
	}
}

/* What stands for a device until it answers. */
static struct disk *disk_alloc_hung(const struct disk_set *set, const char *path)
{
	const struct disk *before = disk_by_device(set, path);
	struct disk *disk = disk_alloc(path);

	disk_fail(disk, -ETIMEDOUT, "does not answer");
	disk->is_unread = true;
	if (before != NULL) {
		memcpy(disk->hung_id, before->error == 0 ? before->label.diskid : before->hung_id, DISK_ID_SIZE);
		memcpy(disk->udid, before->udid, sizeof(disk->udid));
		disk->target = before->target != NULL ? proto_string(before->target) : NULL;
		disk->multipath = before->multipath;
	}
	return disk;
}

static void scan_log_shipping(const struct disk_set *set, struct disk *const *before, size_t before_count)
{
	for (size_t i = 0; set->peers != NULL && i < set->count; i++) {
		const struct disk *disk = set->disk[i];
		bool was_shipped = false;

		for (size_t k = 0; k < before_count; k++) {
			was_shipped |= before[k]->is_shipped && strcmp(before[k]->label.diskid, disk->label.diskid) == 0;
		}
		if (disk->is_shipped && !was_shipped) {
			log_warning("dg=%s disk %s has no path on this node: its I/O is shipped, as device %s",
				    disk->label.group, disk->label.media, disk->device);
		} else if (was_shipped && !disk->is_shipped && !disk->duplicate) {
			log_notice("dg=%s disk %s has a path on this node again", disk->label.group, disk->label.media);
		}
	}
}

/* Returns a hash of the paths of other nodes. With adds, the running scan reads them. */
static uint64_t scan_remote(struct disk_set *set, bool adds)
{
	size_t count, devices = set->found_count;
	char **path = disk_remote_paths(set, &count);
	uint64_t hash = 0;

	for (size_t i = 0; i < count; i++) {
		if (adds) {
			PROTO_ADD(set->found, set->found_count, disk_alloc_hung(set, path[i]));
			PROTO_ADD(set->found_device, devices, 0);
		}
		hash = fnv_add_text(hash, path[i]);
		free(path[i]);
	}
	free(path);
	return hash;
}

static void scan_finish(struct disk_set *set)
{
	struct scan_waiters waiters = STAILQ_HEAD_INITIALIZER(waiters);
	struct scan_waiter *waiter;
	struct disk **before = set->disk;
	size_t before_count = set->count;
	bool again = set->again;

	loop_timer_cancel(&set->timer);
	label_reads_give_up(set, set);
	scan_keep_slow(set);
	scan_collect(set);
	set->disk = set->found;
	set->count = set->found_count;
	disk_set_choose(set);
	disk_history_remember(set);

	/* D39: the waiters get the next scan, which reads the copies that this one has found to matter. */
	bool repeats = disk_history_find_splits(set);

	repeats |= scan_remote(set, false) != set->remote_hash; /* V194: a path has failed. */
	scan_log_shipping(set, before, before_count);
	scan_log_copies(set, before, before_count, repeats);
	disk_log_lost_labels(set, before, before_count);
	disks_free(before, before_count);
	free(set->found_device);
	set->found = NULL;
	set->found_device = NULL;
	set->found_count = 0;
	set->scanning = false;
	set->again = false;
	if (repeats) {
		set->contents_next |= set->contents;
	} else {
		STAILQ_CONCAT(&waiters, &set->waiters);
	}
	STAILQ_CONCAT(&set->waiters, &set->waiters_again);
	if (again || repeats) {
		disk_scan(set, NULL, NULL);
	}
	while ((waiter = STAILQ_FIRST(&waiters)) != NULL) {
		STAILQ_REMOVE_HEAD(&waiters, next);
		waiter->done(waiter->ctx);
		free(waiter);
	}
}

static void scan_answer_link(struct disk_set *set, size_t index, const struct label_read *read)
{
	if (read->own) {
		disk_free(set->found[index]);
		set->found[index] = NULL;
	} else {
		disk_take_over(set->found[index], read->disk);
	}
}

static void scan_answer(void *ctx, size_t index, struct label_read *read)
{
	struct disk_set *set = ctx;

	assert(set->scanning && index < set->found_count);
	if (clock_ms() >= set->began_ms + VX_DISK_SLOW_MS) {
		read->disk->slow_until_ms = clock_ms() + VX_DISK_SLOW_SHOWN_MS;
	}
	for (size_t i = index + 1; i < set->found_count && set->found_device[index] != 0; i++) {
		if (set->found_device[i] == set->found_device[index]) {
			scan_answer_link(set, i, read);
		}
	}
	disk_free(set->found[index]);
	set->found[index] = NULL;
	if (!read->own) {
		set->found[index] = read->disk;
		read->disk = NULL;
	}
	if (--set->missing == 0) {
		scan_finish(set);
	}
}

static void scan_timeout(void *ctx)
{
	struct disk_set *set = ctx;

	if (clock_ms() < set->began_ms + VX_DISK_ANSWER_MS && !label_reads_are_silent(set, set)) {
		loop_timer_set(worker_loop(set->worker), &set->timer, VX_SILENCE_POLL_MS, scan_timeout, set);
		return;
	}
	scan_finish(set); /* the places of the missing say already that they do not answer */
}

bool disk_scan_misses(const struct disk_set *set, const char *diskid, uint64_t wait_ms)
{
	if (!set->scanning || set->found == NULL || clock_ms() < set->began_ms + wait_ms) {
		return false;
	}
	for (size_t i = 0; i < set->found_count; i++) {
		if (set->found[i] != NULL && set->found[i]->error == 0 && strcmp(set->found[i]->label.diskid, diskid) == 0) {
			return false;
		}
	}
	return true;
}

static bool scan_had_label(const struct disk_set *set, const char *path)
{
	const struct disk *disk = disk_by_device(set, path);

	return disk != NULL && (disk->error == 0 || disk->hung_id[0] != '\0');
}

/* Beyond the limit the scan leaves out paths from the end, but none by which it read a label before. */
static void scan_list(struct disk_set *set, char *const *paths, const dev_t *device, size_t count)
{
	size_t skipped = count > VX_DEVICES_MAX ? count - VX_DEVICES_MAX : 0;
	size_t left = skipped;
	size_t index = count - skipped;

	if (skipped > 0 && skipped != set->skipped) {
		log_warning("disks = in vxha.conf matches %zu paths, and a scan reads at most %d: %zu are left out; "
			    "name one link for each disk", count, VX_DEVICES_MAX, skipped);
	}
	set->skipped = skipped;
	set->found_count = index;
	set->found = proto_grow(NULL, index, sizeof(struct disk *));
	set->found_device = proto_grow(NULL, index, sizeof(dev_t));
	for (size_t i = count; index > 0; i--) {
		if (left > 0 && !scan_had_label(set, paths[i - 1])) {
			left--;
		} else {
			set->found[--index] = disk_alloc_hung(set, paths[i - 1]);
			set->found_device[index] = device[i - 1];
		}
	}
}

static void glob_done(struct worker_job *base)
{
	struct glob_job *job = (struct glob_job *)base;
	struct disk_set *set = job->set;

	scan_list(set, job->paths.gl_pathv, job->device, base->error == 0 ? job->paths.gl_pathc : 0);
	set->remote_hash = scan_remote(set, true);
	set->missing = 0;
	for (size_t i = 0; i < set->found_count; i++) {
		if (scan_first_link(set, i) == i &&
		    label_read_start(set, set->found[i]->path, i, set->contents, scan_answer, set) != NULL) {
			set->missing++;
		}
	}
	if (base->error == 0) {
		globfree(&job->paths);
	}
	free(job->device);
	free(job);
	set->began_ms = clock_ms();
	loop_timer_set(worker_loop(set->worker), &set->timer, set->missing > 0 ? VX_SILENCE_POLL_MS : 0,
		       scan_timeout, set);
}

void disk_scan(struct disk_set *set, void (*done)(void *ctx), void *ctx)
{
	struct glob_job *job;

	if (done != NULL) {
		struct scan_waiter *waiter = calloc(1, sizeof(*waiter));

		if (waiter == NULL) {
			abort();
		}
		waiter->done = done;
		waiter->ctx = ctx;
		if (set->scanning) {
			STAILQ_INSERT_TAIL(&set->waiters_again, waiter, next);
		} else {
			STAILQ_INSERT_TAIL(&set->waiters, waiter, next);
		}
	}
	if (set->scanning) {
		set->again = true; /* what runs may have looked already: this one wants to look afresh */
		return;
	}
	set->scanning = true;
	set->contents = set->contents_next;
	set->contents_next = false;
	job = calloc(1, sizeof(*job));
	if (job == NULL) {
		abort();
	}
	job->job.run = glob_run;
	job->job.done = glob_done;
	job->set = set;
	worker_submit(set->worker, "scan", &job->job);
}

void disk_scan_contents(struct disk_set *set, void (*done)(void *ctx), void *ctx)
{
	set->contents_next = true;
	disk_scan(set, done, ctx);
}
