// SPDX-License-Identifier: GPL-2.0-or-later
/* Records in the log where the data of a volume changes without an application's write. */
#include "volio/resync/repair_record.h"

#include <errno.h>
#include <stdlib.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "volio/volume/map_job.h"
#include "volio/volume/volume.h"

struct record_job {
	struct map_job job;
	struct map_ranges ranges;
	enum map_change change;
	void (*done)(void *ctx, int result);
	void *ctx;
};

bool repair_record_is_needed(const struct volume *volume)
{
	const struct volconf *conf = volume->conf;

	return conf->logs > 0 && !volume->log_lost &&
	       (volconf_has_maps(conf) || (conf->since != 0 && !LIFE_MUTANT(V220_REGIONS)));
}

static int record_run(struct map_job *job)
{
	const struct record_job *record = (struct record_job *)job;

	return map_save_ranges(&job->log, &record->ranges, record->change);
}

static void record_on_done(struct map_job *job, int result)
{
	const struct record_job *record = (struct record_job *)job;

	record->done(record->ctx, job->conf != job->volume->conf ? -ECANCELED : result);
}

static void record_free(struct map_job *job)
{
	free(((struct record_job *)job)->ranges.range);
	free(job);
}

void repair_record(struct volume *volume, struct map_ranges *ranges, enum map_change change,
		   void (*done)(void *ctx, int result), void *ctx)
{
	static const struct map_job_ops ops = { record_run, record_on_done, record_free, true };
	struct record_job *record = record_alloc(1, sizeof(*record));

	record->ranges = *ranges;
	*ranges = (struct map_ranges){ 0 };
	record->change = change;
	record->done = done;
	record->ctx = ctx;
	map_job_submit(volume, &record->job, &ops);
}
