// SPDX-License-Identifier: GPL-2.0-or-later
/* Writing the recovery map of a volume. */
#include "volio/resync/map_write.h"

#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "base/bits.h"
#include "base/proto.h"
#include "volio/drl/drl_disk.h"
#include "volio/volume/disk_probe.h"
#include "volio/volume/events.h"
#include "volio/volume/volume.h"

struct map_write {
	struct worker_job job;
	struct volume *volume;
	struct volconf *conf;
	struct drl_disk log;
	struct log_watch watch;
	struct late_write late;
	void (*done)(void *ctx); /* NULL: it was given up */
	void *ctx;
	uint64_t sequence, fine_hash, map[];
};

static void map_write_run(struct worker_job *job)
{
	struct map_write *write = (struct map_write *)job;

	(void)drl_disk_write_recovery(&write->log, write->map, write->sequence, write->fine_hash);
}

static void map_write_on_done(struct worker_job *job)
{
	struct map_write *write = (struct map_write *)job;
	struct volume *volume = write->volume;
	struct iod *iod = volume->group->iod;

	log_watch_end(&write->watch);
	if (write->done != NULL) {
		iod_job_end(iod, volume->group->shared);
		if (write->conf == volume->conf) {
			control_log_errors(volume, write->log.failed, write->log.spoilt);
		}
		volume->recovery_writes--;
		write->done(write->ctx);
		volume_map_write_end(volume);
	} else {
		late_write_end(volume, &write->late);
	}
	volconf_free(&iod->disks, write->conf);
	free(write);
	volume_busy_end(volume);
}

static void map_write_on_overdue(void *ctx);

static struct map_write *map_write_new(struct volume *volume, struct volconf *conf, const uint64_t *map)
{
	size_t size = bits_words(conf->regions) * sizeof(uint64_t);
	struct map_write *write = record_alloc(1, sizeof(*write) + size);

	*write = (struct map_write){ .job = { .run = map_write_run, .done = map_write_on_done },
				     .volume = volume,
				     .conf = volconf_get(conf),
				     .log.conf = conf,
				     .sequence = ++volume->map_sequence,
				     .fine_hash = volume->fine.hash };
	memcpy(write->map, map, size);
	return write;
}

static void map_write_submit(struct map_write *write, void (*done)(void *ctx), void *ctx)
{
	struct iod_group *group = write->volume->group;
	struct iod *iod = group->iod;

	write->done = done;
	write->ctx = ctx;
	iod_job_begin(iod, group->shared);
	volume_busy_begin(write->volume);
	log_watch_begin(&write->watch, write->volume, &write->log, map_write_on_overdue, write);
	worker_submit(iod->worker, "", &write->job);
}

/* Another worker writes it to the other log plexes. */
static void map_write_on_overdue(void *ctx)
{
	struct map_write *write = ctx, *again = map_write_new(write->volume, write->conf, write->map);
	uint32_t hung = late_write_begin(write->volume, &write->late, &write->log, true);

	again->fine_hash = write->fine_hash;
	again->log.hung = write->log.hung | hung;
	map_write_submit(again, write->done, write->ctx);
	write->done = NULL;
	late_writes_follow(write->volume);
}

bool map_write_without(struct volume *volume, uint32_t first, uint32_t last, void (*done)(void *ctx), void *ctx)
{
	struct volconf *conf = volume->conf;
	struct map_write *write;

	if (conf->logs == 0 || bits_next(volume->map, first, last + 1) > last) {
		return false;
	}
	write = map_write_new(volume, conf, volume->map);
	for (uint32_t region = first; region <= last; region++) {
		bits_put(write->map, region, false);
	}
	volume_map_write_begin(volume);
	volume->recovery_writes++;
	map_write_submit(write, done, ctx);
	return true;
}
