/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A worker's job on the change maps of a volume that is in use. A suspension and a STOP wait for it
 * (V36, V17), and it times out as any transfer does (V54). Main thread only.
 */
#ifndef VX_VOLIO_VOLUME_MAP_JOB_H
#define VX_VOLIO_VOLUME_MAP_JOB_H

#include "base/worker.h"
#include "volio/drl/drl_disk.h"
#include "volio/volume/disk_probe.h"
#include "volio/volume/late_write.h"

struct volume;
struct map_job;

struct map_job_ops {
	int (*run)(struct map_job *job); /* in the worker */
	/* After a time-out the result is -ETIMEDOUT, and the worker still uses the job. */
	void (*done)(struct map_job *job, int result);
	void (*free)(struct map_job *job);
	bool is_shared; /* It may write the recovery map. Otherwise it writes this node's area. */
};

struct map_job {
	struct worker_job work;
	const struct map_job_ops *ops;
	struct volume *volume;
	struct volconf *conf;
	struct drl_disk log;
	struct log_watch watch;
	struct late_write late;
	int result;
	bool has_timed_out;
};

void map_job_submit(struct volume *volume, struct map_job *job, const struct map_job_ops *ops);

#endif
