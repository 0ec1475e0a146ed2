/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V170: while a transfer is late, the node reads the labels of the disks around it. That tells
 * which disks answer, and starts the clocks of those that do not. Main thread only.
 */
#ifndef VX_VOLIO_VOLUME_DISK_PROBE_H
#define VX_VOLIO_VOLUME_DISK_PROBE_H

#include <stdint.h>
#include <sys/queue.h>

#include "base/loop.h"

struct drl_disk;
struct volume;
struct worker_job;

/* A transfer of the volume is late. The caller repeats this for as long as that lasts. */
void disk_probe_around(const struct volume *volume);
/* V172: returns true if the volume could work without a disk that has kept the caller waiting. */
bool volume_is_ahead(const struct volume *volume, uint64_t waited_ms);

struct log_wait {
	LIST_ENTRY(log_wait) entry;
	const struct volume *volume;
	struct drl_disk *log;
	struct worker_job *job;
	uint64_t began_ms;
};

/*
 * V178: gives a worker the job when the disk of each log has answered a probe, or has been put
 * into log->hung. The volume must stay busy until the job has ended.
 */
void log_job_submit(struct log_wait *wait, const struct volume *volume, struct drl_disk *log,
		    struct worker_job *job);

/* V54, V172: the time-out of a worker's job on the logs of a volume. */
struct log_watch {
	struct loop_timer timer;
	const struct volume *volume;
	const struct drl_disk *log;
	uint64_t job_ms, transfer_ms; /* how long the job and its current transfer have taken */
	uint32_t transfers;
	void (*timed_out)(void *ctx);
	void *ctx;
};

/* Adds the logs that are known to hang to log->hung. */
void log_watch_begin(struct log_watch *watch, const struct volume *volume, struct drl_disk *log,
		     void (*timed_out)(void *ctx), void *ctx);
void log_watch_end(struct log_watch *watch);

#endif
