// SPDX-License-Identifier: GPL-2.0-or-later
/* The scan, which finds the devices, has them read, and replaces the list of disks. */
#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "base/conf/conf_patterns.h"
#include "base/device/sysfs.h"
#include "base/errors.h"
#include "base/fnv.h"
#include "base/log.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/disk/disk_exclude.h"
#include "vxconfigd/disk/disk_exports.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/disk/disk_restore.h"
#include "vxconfigd/disk/disk_set.h"

/* The names, found by a worker: a pattern may lead into a file system that hangs. */
struct glob_job {
	struct worker_job job;
	struct disk_set *set;
	glob_t paths;
	dev_t *device; /* as found_device, for each of them */
};

static void glob_run(struct worker_job *base)
{
	struct glob_job *job = (struct glob_job *)base;

	conf_patterns_glob(job->set->patterns, &job->paths);
	job->device = proto_grow(NULL, job->paths.gl_pathc, sizeof(*job->device));
	for (size_t i = 0; i < job->paths.gl_pathc; i++) {
		job->device[i] = sysfs_node_device(AT_FDCWD, job->paths.gl_pathv[i]);
	}
}

static bool patterns_have(const char *rest, const char *one, size_t length)
{
	for (rest += strspn(rest, " \t"); *rest != '\0'; rest += strspn(rest, " \t")) {
		if (conf_pattern_length(rest) == length && strncmp(rest, one, length) == 0) {
			return true;
		}
		rest += conf_pattern_length(rest);
	}
	return false;
}

void disk_set_add_patterns(struct disk_set *set, const char *patterns)
{
	for (const char *rest = patterns; *rest != '\0'; rest += strspn(rest, " \t")) {
		const char *known = set->patterns_next ?: set->patterns;
		const size_t length = conf_pattern_length(rest);
		char *more = NULL;

		if (!patterns_have(known, rest, length)) {
			if (asprintf(&more, "%s %.*s", known, (int)length, rest) < 0) {
				abort();
			}
			log_notice("disks = %.*s is scanned from now on", (int)length, rest);
			free(set->patterns_next);
			set->patterns_next = more;
		}
		rest += length;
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
		const struct disk *before =
			disk != NULL ? disk_set_find(set, disk->label.diskid) : NULL;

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

static void scan_log_copies(const struct disk_set *set, struct disk *const *before,
			    size_t before_count, bool repeats)
{
	for (size_t i = 0; i < set->count; i++) {
		const struct disk *disk = set->disk[i];
		bool is_new = disk->error == -VX_E_COPY && !disk->duplicate &&
			      !(repeats && disk->verdict == IDENTITY_UNPROVEN);

		for (size_t k = 0; k < before_count && is_new; k++) {
			is_new = strcmp(before[k]->path, disk->path) != 0 ||
				 strcmp(before[k]->reason, disk->reason) != 0;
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
		const struct disk *before =
			disk != NULL && disk->is_unread ? disk_by_device(set, disk->path) : NULL;

		if (before != NULL &&
		    disk_is_only_slow(set, before, set->found[scan_first_link(set, i)]->path)) {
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
		memcpy(disk->hung_id, before->error == 0 ? before->label.diskid : before->hung_id,
		       DISK_ID_SIZE);
		memcpy(disk->udid, before->udid, sizeof(disk->udid));
		disk->target = before->target != NULL ? proto_string(before->target) : NULL;
		disk->multipath = before->multipath;
	}
	return disk;
}

static void scan_log_shipping(const struct disk_set *set, struct disk *const *before,
			      size_t before_count)
{
	for (size_t i = 0; set->peers != NULL && i < set->count; i++) {
		const struct disk *disk = set->disk[i];
		bool was_shipped = false;

		for (size_t k = 0; k < before_count; k++) {
			was_shipped |= before[k]->is_shipped &&
				       strcmp(before[k]->label.diskid, disk->label.diskid) == 0;
		}
		if (disk->is_shipped && !was_shipped) {
			log_warning("dg=%s disk %s has no path on this node: its I/O is shipped, "
				    "as device %s",
				    disk->label.group, disk->label.media, disk->device);
		} else if (was_shipped && !disk->is_shipped && !disk->duplicate) {
			log_notice("dg=%s disk %s has a path on this node again", disk->label.group,
				   disk->label.media);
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

	/* D39: the waiters get the next scan, which reads the copies that this one has found to
	 * matter. */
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
		loop_timer_set(worker_loop(set->worker), &set->timer, VX_SILENCE_POLL_MS,
			       scan_timeout, set);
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
		if (set->found[i] != NULL && set->found[i]->error == 0 &&
		    strcmp(set->found[i]->label.diskid, diskid) == 0) {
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

/* Beyond the limit the scan leaves out paths from the end, but none by which it read a label
 * before. */
static void scan_list(struct disk_set *set, char *const *paths, const dev_t *device, size_t count)
{
	size_t skipped = count > VX_DEVICES_MAX ? count - VX_DEVICES_MAX : 0;
	size_t left = skipped;
	size_t index = count - skipped;

	if (skipped > 0 && skipped != set->skipped) {
		log_warning("disks = in vxha.conf matches %zu paths, and a scan reads at most %d: "
			    "%zu are left out; "
			    "name one link for each disk",
			    count, VX_DEVICES_MAX, skipped);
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

	scan_list(set, job->paths.gl_pathv, job->device,
		  base->error == 0 ? job->paths.gl_pathc : 0);
	set->remote_hash = scan_remote(set, true);
	set->missing = 0;
	for (size_t i = 0; i < set->found_count; i++) {
		if (scan_first_link(set, i) == i &&
		    label_read_start(set, set->found[i]->path, i, set->contents, scan_answer,
				     set) != NULL) {
			set->missing++;
		}
	}
	if (base->error == 0) {
		globfree(&job->paths);
	}
	free(job->device);
	free(job);
	set->began_ms = clock_ms();
	loop_timer_set(worker_loop(set->worker), &set->timer,
		       set->missing > 0 ? VX_SILENCE_POLL_MS : 0, scan_timeout, set);
}

void disk_scan(struct disk_set *set, void (*done)(void *ctx), void *ctx)
{
	struct glob_job *job;

	if (done != NULL) {
		struct scan_waiter *waiter = record_alloc(1, sizeof(*waiter));

		waiter->done = done;
		waiter->ctx = ctx;
		if (set->scanning) {
			STAILQ_INSERT_TAIL(&set->waiters_again, waiter, next);
		} else {
			STAILQ_INSERT_TAIL(&set->waiters, waiter, next);
		}
	}
	if (set->scanning) {
		set->again =
			true; /* what runs may have looked already: this one wants to look afresh */
		return;
	}
	if (set->patterns_next != NULL) {
		free(set->patterns);
		set->patterns = set->patterns_next;
		set->patterns_next = NULL;
	}
	set->scanning = true;
	set->contents = set->contents_next;
	set->contents_next = false;
	job = record_alloc(1, sizeof(*job));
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
