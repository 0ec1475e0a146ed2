// SPDX-License-Identifier: GPL-2.0-or-later
/* Collects the state of the grains of a window from the change maps and from all nodes. */
#include "volio/resync/grain_scan.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "volio/maps/map_disk.h"
#include "volio/volume/map_job.h"
#include "volio/volume/volume.h"

uint64_t grain_scan_window_bytes(const struct volconf *conf)
{
	return MAP_SEGMENT_GRAINS * conf->maps.grain_bytes;
}

void grain_scan_begin(struct grain_scan *scan, const struct volconf *conf, uint64_t serial,
		      uint64_t offset, uint64_t length)
{
	free(scan->unsaved);
	free(scan->history);
	*scan = (struct grain_scan){ 0 };
	if (length > 0) {
		scan->maps = conf->maps.id;
		scan->serial = serial;
		scan->first = (uint32_t)(offset / conf->maps.grain_bytes);
		scan->end = (uint32_t)howmany(offset + length, conf->maps.grain_bytes);
		scan->unsaved = record_alloc(bits_words(scan->end - scan->first), sizeof(uint64_t));
	}
}

void grain_scan_take_ack(struct grain_scan *scan, const Vx__WindowAck *ack)
{
	if (scan->maps == 0 || ack->serial != scan->serial) {
		return;
	}
	scan->slots |= ack->slots;
	for (size_t i = 0; i < ack->unsaved.len && !MUTANT(V115_ACK); i++) {
		for (unsigned int byte = ack->unsaved.data[i]; byte != 0; byte &= byte - 1) {
			uint64_t grain = ack->unsaved_from + 8 * i + (size_t)__builtin_ctz(byte);

			if (grain >= scan->first && grain < scan->end) {
				bits_put(scan->unsaved, (uint32_t)(grain - scan->first), true);
			}
		}
	}
}

bool grain_scan_counts(const struct grain_scan *scan, const struct volconf *conf)
{
	return volconf_has_maps(conf) && scan->maps == conf->maps.id;
}

bool grain_scan_can_read(const struct volume *volume)
{
	return volume->holds == 0 && volume->recovery_writes == 0;
}

struct scan_job {
	struct map_job job;
	struct map_visit visit;
	struct map_history *history;
	uint64_t *coarse; /* the regions that count as written for want of their entries */
	struct grain_scan *scan;
	bool only_reads;
	void (*done)(void *ctx, int result);
	void *ctx;
};

static void scan_visit(void *ctx, uint32_t first, uint32_t end, const struct map_entry *entry)
{
	struct scan_job *read = ctx;
	const struct volconf *conf = read->job.conf;
	uint32_t region_grains = (uint32_t)(conf->region_bytes / conf->maps.grain_bytes);

	for (uint32_t grain = first; grain < end; grain++) {
		map_history_add(&read->history[grain - read->visit.first], entry);
	}
	if (entry->generation == MAP_NOW && entry->kind != MAP_ENTRY_KEPT) {
		bits_put_range(read->coarse, first / region_grains, howmany(end, region_grains),
			       true);
	}
}

/* V116: blank space that is copied instead of zeroed must count as written for good. */
static int scan_run(struct map_job *job)
{
	struct scan_job *read = (struct scan_job *)job;
	const struct volconf *conf = job->conf;

	map_disk_visit(&job->log, &read->visit);
	if (read->only_reads) {
		return job->log.failed == bits_lowest(conf->logs) ? -EIO : 0;
	}
	if (conf->maps.blank == 0 || bits_count(read->coarse, conf->regions) == 0) {
		return 0;
	}
	return job->log.failed == 0 && drl_disk_add_changes(&job->log, read->coarse) == 0 &&
			       job->log.failed == 0
		       ? 0
		       : -EIO;
}

static void scan_on_read(struct map_job *job, int result)
{
	struct scan_job *read = (struct scan_job *)job;

	result = job->conf != job->volume->conf ? -ECANCELED : result;
	/* V112: a log that was lengthened also has coarse bits that no member will save. */
	job->volume->has_departed_changes |=
		job->conf->maps.blank != 0 ||
		(result == 0 && bits_count(read->coarse, job->conf->regions) > 0);
	if (result == 0) {
		free(read->scan->history);
		read->scan->history = read->history;
		read->history = NULL;
	}
	read->done(read->ctx, result);
}

static void scan_job_free(struct map_job *job)
{
	struct scan_job *read = (struct scan_job *)job;

	free(read->history);
	free(read->coarse);
	free(read);
}

void grain_scan_read(struct volume *volume, struct grain_scan *scan,
		     void (*done)(void *ctx, int result), void *ctx)
{
	static const struct map_job_ops ops = { scan_run, scan_on_read, scan_job_free, true };
	struct scan_job *read = record_alloc(1, sizeof(*read));

	read->visit = (struct map_visit){ scan->first, scan->end, scan->slots, scan_visit, read };
	read->history = record_alloc(scan->end - scan->first, sizeof(*read->history));
	read->coarse = record_alloc(bits_words(volume->conf->regions), sizeof(uint64_t));
	read->scan = scan;
	read->only_reads = scan->only_reads;
	read->done = done;
	read->ctx = ctx;
	map_job_submit(volume, &read->job, &ops);
}

uint64_t grain_scan_generation(const struct grain_scan *scan, uint32_t grain)
{
	uint32_t i = grain - scan->first;

	return bits_get(scan->unsaved, i) ? MAP_NOW : scan->history[i].generation;
}

uint64_t grain_scan_last_use(const struct grain_scan *scan, uint32_t grain)
{
	uint32_t i = grain - scan->first;

	return bits_get(scan->unsaved, i) ? MAP_NOW : scan->history[i].used;
}

bool grain_scan_may_differ(const struct grain_scan *scan, uint32_t grain)
{
	return scan->history[grain - scan->first].generation == MAP_NOW;
}

bool grain_scan_is_written(const struct grain_scan *scan, const struct volconf *conf,
			   uint32_t grain)
{
	uint32_t i = grain - scan->first;
	bool held_data = grain * conf->maps.grain_bytes < conf->maps.unwritten_from;

	return bits_get(scan->unsaved, i) ||
	       map_history_holds_data(scan->history[i], held_data && !MUTANT(V114_HELD),
				      conf->maps.written_in);
}
