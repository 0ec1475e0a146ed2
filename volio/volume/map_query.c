// SPDX-License-Identifier: GPL-2.0-or-later
/* What the change maps on disk say about a range of a volume that is in use. */
#include "volio/volume/map_query.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/bits.h"
#include "base/proto.h"
#include "volio/maps/map_disk.h"
#include "volio/volume/map_job.h"
#include "volio/volume/volume.h"

struct query_job {
	struct map_job job;
	struct map_query query;
	struct map_visit visit;
	struct map_history *history;
	uint64_t *changed, *written;
};

static void query_visit(void *ctx, uint32_t first, uint32_t end, const struct map_entry *entry)
{
	struct query_job *read = ctx;

	for (uint32_t grain = first; grain < end; grain++) {
		map_history_add(&read->history[grain - read->visit.first], entry);
	}
}

static int query_run(struct map_job *job)
{
	struct query_job *read = (struct query_job *)job;
	const struct map_query *query = &read->query;
	const struct volconf_maps *maps = &job->conf->maps;

	map_disk_visit(&job->log, &read->visit);
	for (uint32_t grain = read->visit.first; grain < read->visit.end; grain++) {
		const struct map_history *history = &read->history[grain - read->visit.first];
		uint64_t start = grain * maps->grain_bytes;
		uint32_t first =
			(uint32_t)((MAX(start, query->offset) - query->offset) / query->unit);
		uint32_t end = (uint32_t)MIN(
			howmany(start + maps->grain_bytes - query->offset, query->unit),
			query->count);

		if (history->generation >= query->since) {
			bits_put_range(read->changed, first, end, true);
		}
		if (map_history_holds_data(*history, start < maps->unwritten_from,
					   maps->written_in)) {
			bits_put_range(read->written, first, end, true);
		}
	}
	return 0;
}

static void query_on_read(struct map_job *job, int result)
{
	const struct query_job *read = (struct query_job *)job;

	result = result ?: job->conf != job->volume->conf ? -EAGAIN : 0;
	read->query.done(read->query.ctx, result, result == 0 ? read->changed : NULL,
			 result == 0 ? read->written : NULL);
}

static void query_free(struct map_job *job)
{
	struct query_job *read = (struct query_job *)job;

	free(read->history);
	free(read->changed);
	free(read->written);
	free(read);
}

int map_query_submit(struct volume *volume, const struct map_query *query)
{
	static const struct map_job_ops ops = { query_run, query_on_read, query_free, false };
	const struct volconf *conf = volume->conf;

	if (!volconf_has_maps(conf) || volume->log_lost) {
		return -ENOENT;
	}
	if (volume->holds != 0 || volume->recovery_writes != 0 || volume_is_leaving(volume)) {
		return -EAGAIN;
	}
	struct query_job *read = record_alloc(1, sizeof(*read));
	uint64_t end = MIN(query->offset + query->count * query->unit, conf->length);

	read->query = *query;
	read->visit = (struct map_visit){ (uint32_t)(query->offset / conf->maps.grain_bytes),
					  (uint32_t)howmany(end, conf->maps.grain_bytes), 0,
					  query_visit, read };
	read->history = record_alloc(read->visit.end - read->visit.first, sizeof(*read->history));
	read->changed = record_alloc(bits_words(query->count), sizeof(uint64_t));
	read->written = record_alloc(bits_words(query->count), sizeof(uint64_t));
	map_job_submit(volume, &read->job, &ops);
	return 0;
}
