/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The set of disks from inside: for vxconfigd/disk/ only. */
#ifndef VX_VXCONFIGD_DISK_SET_H
#define VX_VXCONFIGD_DISK_SET_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>
#include <sys/types.h>

#include "base/loop.h"
#include "base/worker.h"
#include "vxconfigd/disk/disk.h"

/* One label being read. Lives until it was answered; the one who waits may give up before. */
struct label_read {
	struct worker_job job;
	struct disk_set *set;
	struct disk *disk; /* filled by the worker; the answer's receiver takes it (sets NULL) */
	void (*done)(void *ctx, size_t index, struct label_read *read);
	void *ctx; /* NULL: nobody waits any longer */
	size_t index;
	bool contents; /* as for disk_scan_contents() */
	char *excluded; /* disk_excluded_list() */
	char *splits; /* those of the set */
	bool own; /* the result: the path is a volume of this node, or lies on one */
	LIST_ENTRY(label_read) next;
};

struct scan_waiter {
	STAILQ_ENTRY(scan_waiter) next;
	void (*done)(void *ctx);
	void *ctx;
};
STAILQ_HEAD(scan_waiters, scan_waiter);

struct disk_set {
	struct worker *worker;
	char *patterns;
	char *patterns_next; /* for the next scan, because a worker may be reading those; or NULL */
	struct disk **disk; /* in the order of the patterns, then of names */
	size_t count;
	size_t skipped; /* paths beyond VX_DEVICES_MAX */
	struct memory *memory; /* NULL: the set remembers no devices */
	int memory_error; /* of the last write of that file */
	bool use_wwid;
	bool forbids_holes;
	bool (*is_in_use)(void *ctx, const char *dgid);
	void *use_ctx;
	uint64_t remote_hash; /* of the paths of other nodes that the last scan has tried */
	Vx__Peers *peers; /* disk_exports.h; NULL: none */
	char **hidden; /* disk_exclude.h */
	size_t hidden_count;
	char cluster[VX_CLUSTERNAME_MAX + 1];
	LIST_HEAD(, label_read) reads; /* all that are under way, given up or not */
	LIST_HEAD(, disk_setup_mark) setups;
	LIST_HEAD(, history_pin) pins; /* disk_history.h */
	char *splits; /* the groups whose copies a scan reads, one id in a line; NULL: none */

	/* the scan that runs */
	bool scanning, again;
	bool contents, contents_next; /* this scan, the next one examines contents */
	struct scan_waiters waiters, waiters_again;
	struct disk **found;
	dev_t *found_device; /* the block device to which each path leads; 0: none */
	size_t found_count, missing;
	uint64_t began_ms; /* its reads */
	struct loop_timer timer;
};

struct disk *disk_alloc(const char *path);
void disk_free(struct disk *disk);
void disks_free(struct disk **disk, size_t count);
/* Clears the label, and records why the disk cannot be used. */
__attribute__((format(printf, 3, 4))) void disk_fail(struct disk *disk, int error, const char *format, ...);

struct disk *disk_set_find(const struct disk_set *set, const char *diskid);
/* The label at path is known to be this: from now on the set shows it, and what a scan that is under
 * way found before does not. */
void disk_set_show(struct disk_set *set, const char *path, const struct disk_label *label);
/* The same for the size of the device that a read has just found. */
void disk_set_measured(struct disk_set *set, const struct disk *now);
/* Sets copies aside, and marks further paths to one disk. */
void disk_set_choose(struct disk_set *set);
struct identity_policy disk_set_policy(const struct disk_set *set);

/*
 * Reads the label at path; done(ctx, index, read) from the loop. Not for a path whose last read did not
 * come back yet: then NULL, and it counts as not answering.
 */
struct label_read *label_read_start(struct disk_set *set, const char *path, size_t index, bool contents,
				    void (*done)(void *ctx, size_t index, struct label_read *read),
				    void *ctx);
/* D57: returns true if all disks that ctx still waits for have been silent for VX_DISK_ANSWER_MS. */
bool label_reads_are_silent(const struct disk_set *set, const void *ctx);
/* D58: for a disk (or NULL) whose read by that path has not ended. Returns true if its last label still counts. */
bool disk_is_only_slow(const struct disk_set *set, const struct disk *disk, const char *path);
/* Nobody waits for the reads of ctx any longer. */
void label_reads_give_up(struct disk_set *set, const void *ctx);

#endif
