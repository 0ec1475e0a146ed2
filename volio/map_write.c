// SPDX-License-Identifier: GPL-2.0-or-later
/* Writing the recovery map of a volume. */
#include "volio/map_write.h"

#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "volio/bits.h"
#include "volio/control.h"
#include "volio/drl_disk.h"
#include "volio/volume.h"

struct map_write {
	struct worker_job job;
	struct volume *volume;
	struct volconf *conf;
	struct drl_disk log;
	struct loop_timer timer;
	void (*done)(void *ctx); /* NULL: it was given up */
	void *ctx;
	uint64_t sequence, map[];
};

static void map_write_run(struct worker_job *job)
{
	struct map_write *write = (struct map_write *)job;

	(void)drl_disk_write_recovery(&write->log, write->map, write->sequence);
}

static void map_write_answer(struct map_write *write, uint32_t failed)
{
	if (write->conf == write->volume->conf) {
		control_log_errors(write->volume, failed);
	}
	write->done(write->ctx);
	write->done = NULL;
	volume_map_write_end(write->volume);
}

static void map_write_on_overdue(void *ctx)
{
	struct map_write *write = ctx;
	uint32_t hung = drl_disk_give_up(&write->log);

	if (hung != 0) {
		write->volume->hung_log_rid = write->conf->log[__builtin_ctz(hung)].rid;
	}
	write->volume->maps_overdue++;
	map_write_answer(write, hung);
}

static void map_write_on_done(struct worker_job *job)
{
	struct map_write *write = (struct map_write *)job;
	struct volume *volume = write->volume;
	struct iod *iod = volume->group->iod;

	loop_timer_cancel(&write->timer);
	iod_job_end(iod, volume->group->shared);
	if (write->done != NULL) {
		map_write_answer(write, write->log.failed);
	} else if (--volume->maps_overdue == 0) {
		volume->hung_log_rid = 0;
	}
	volconf_free(&iod->disks, write->conf);
	free(write);
	volume_busy_end(volume);
}

bool map_write_without(struct volume *volume, uint32_t first, uint32_t last, void (*done)(void *ctx), void *ctx)
{
	struct iod *iod = volume->group->iod;
	size_t size = bits_words(volume->conf->regions) * sizeof(uint64_t);
	struct map_write *write;

	if (volume->conf->logs == 0 || bits_next(volume->map, first, last + 1) > last ||
	    volconf_plex(volume->conf, volume->hung_log_rid) != NULL) {
		return false;
	}
	write = malloc(sizeof(*write) + size);
	if (write == NULL) {
		log_bug("out of memory");
	}
	*write = (struct map_write){ .job = { .run = map_write_run, .done = map_write_on_done },
				     .volume = volume,
				     .conf = volconf_get(volume->conf),
				     .log.conf = volume->conf,
				     .done = done,
				     .ctx = ctx,
				     .sequence = ++volume->map_sequence };
	memcpy(write->map, volume->map, size);
	for (uint32_t region = first; region <= last; region++) {
		bits_put(write->map, region, false);
	}
	iod_job_begin(iod, volume->group->shared);
	volume_busy_begin(volume);
	volume_map_write_begin(volume);
	if (iod->io_timeout_s > 0) {
		loop_timer_set(iod->loop, &write->timer, iod->io_timeout_s * 1000, map_write_on_overdue, write);
	}
	worker_submit(iod->worker, "", &write->job);
	return true;
}
