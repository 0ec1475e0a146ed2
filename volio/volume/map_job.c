// SPDX-License-Identifier: GPL-2.0-or-later
/* A worker's job on the change maps of a volume that is in use. */
#include "volio/volume/map_job.h"

#include <errno.h>

#include "base/mutant.h"
#include "volio/volume/events.h"
#include "volio/volume/volume.h"

static void map_job_run(struct worker_job *work)
{
	struct map_job *job = (struct map_job *)work;

	job->result = job->ops->run(job);
}

static void map_job_report(struct map_job *job, uint32_t failed, int result)
{
	struct volume *volume = job->volume;

	volume->recovery_writes -= job->ops->is_shared;
	if (job->conf == volume->conf) {
		control_log_errors(volume, failed, job->has_timed_out ? 0 : job->log.spoilt);
	}
	job->ops->done(job, result);
	volume_map_write_end(volume);
}

static void map_job_on_done(struct worker_job *work)
{
	struct map_job *job = (struct map_job *)work;
	struct volume *volume = job->volume;
	struct iod *iod = volume->group->iod;

	log_watch_end(&job->watch);
	if (!job->has_timed_out) {
		drl_disk_tell_damage(&job->log);
		/* V62: a save is only repeated, because the coarse bits cover its regions. */
		uint32_t waiting = job->ops->is_shared || LIFE_MUTANT(V62_MAPS) ? 0 : job->log.full;

		map_job_report(job, job->log.failed & ~waiting,
			       work->error != 0 ? work->error : job->result);
		iod_job_end(iod, volume->group->shared);
	} else {
		late_write_end(volume, &job->late);
	}
	volconf_free(&iod->disks, job->conf);
	job->ops->free(job);
	volume_busy_end(volume);
}

static void map_job_on_timeout(void *ctx)
{
	struct map_job *job = ctx;
	struct volume *volume = job->volume;
	uint32_t hung = late_write_begin(volume, &job->late, &job->log, job->ops->is_shared);

	job->has_timed_out = true;
	map_job_report(job, hung, -ETIMEDOUT);
	late_writes_follow(volume);
}

void map_job_submit(struct volume *volume, struct map_job *job, const struct map_job_ops *ops)
{
	struct iod *iod = volume->group->iod;

	*job = (struct map_job){ .work = { .run = map_job_run, .done = map_job_on_done },
				 .ops = ops,
				 .volume = volume,
				 .conf = volconf_get(volume->conf),
				 .log.conf = volume->conf };
	volume->recovery_writes += ops->is_shared;
	iod_job_begin(iod, volume->group->shared);
	volume_busy_begin(volume);
	volume_map_write_begin(volume);
	log_watch_begin(&job->watch, volume, &job->log, map_job_on_timeout, job);
	worker_submit(iod->worker, "", &job->work);
}
