// SPDX-License-Identifier: GPL-2.0-or-later
/* The owner of a resync saves the changes that departed nodes have left as coarse bits. */
#include "volio/resync/departed.h"

#include <stdlib.h>

#include "base/proto.h"
#include "volio/maps/map_shared.h"
#include "volio/resync/sync_own.h"
#include "volio/volume/map_job.h"
#include "volio/volume/volume.h"

static int departed_run(struct map_job *job)
{
	return map_save_departed(&job->log);
}

/* After an I/O error the bits stay until the maps are read again. They count all the same. */
static void departed_on_saved(struct map_job *job, int result)
{
	struct volume *volume = job->volume;

	volume->has_departed_changes |= result > 0 || job->has_timed_out;
	volume->copying = false;
	sync_start_soon(volume->group);
}

static void departed_free(struct map_job *job)
{
	if (job->has_timed_out) {
		sync_start_soon(job->volume->group);
	}
	free(job);
}

void departed_save(struct volume *volume)
{
	static const struct map_job_ops ops = { departed_run, departed_on_saved, departed_free,
						true };

	if (!volconf_has_maps(volume->conf)) {
		volume->has_departed_changes = false;
	} else if (volume->holds == 0 && volume->recovery_writes == 0 &&
		   LIST_EMPTY(&volume->late_writes)) {
		volume->has_departed_changes = false;
		volume->copying = true;
		map_job_submit(volume, record_alloc(1, sizeof(struct map_job)), &ops);
	}
}
