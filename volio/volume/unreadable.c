// SPDX-License-Identifier: GPL-2.0-or-later
/* Blocks that no active plex can read. */
#include "volio/volume/unreadable.h"

#include <stdlib.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/proto.h"
#include "volio/config/disk_transfer.h"
#include "volio/volume/disk_health.h"
#include "volio/volume/events.h"

/* It may outlive its volume, so that a disk that hangs holds nothing up. */
struct search {
	struct worker_job job;
	struct iod *iod;
	struct volconf *conf;
	struct gather *gather; /* may be NULL */
	bool reports;	       /* The result goes to vxconfigd. */
	uint64_t offset, end;
	bool is_found; /* at offset */
	uint8_t *buffer;
};

enum outcome { READABLE, UNREADABLE, DISK_SILENT };

/* ---- in a worker thread ---- */

static bool disk_reads(const struct iodisk *disk, uint8_t *buffer, uint64_t offset, uint64_t length)
{
	return disk_pread(disk, disk->fd, buffer, length, offset) == (ssize_t)length;
}

/* The block must fail both before and after a read that succeeds, or its path may be at fault. */
static enum outcome plex_read(const struct search *search, const struct volconf_plex *plex,
			      uint64_t offset, uint64_t length)
{
	for (uint64_t end = offset + length; offset < end;) {
		struct layout_extent extent = layout_map(&plex->layout, offset, end - offset);
		const struct iodisk *disk = search->conf->disk[extent.disk];

		if (!disk_reads(disk, search->buffer, extent.offset, extent.length)) {
			if (!disk_reads(disk, search->buffer, 0, VX_BLOCK)) {
				return DISK_SILENT;
			}
			if (length > search->conf->block ||
			    !disk_reads(disk, search->buffer, extent.offset, extent.length)) {
				return UNREADABLE;
			}
		}
		offset += extent.length;
	}
	return READABLE;
}

static enum outcome volume_read(const struct search *search, uint64_t length)
{
	enum outcome worst = UNREADABLE;

	for (uint32_t i = 0; i < search->conf->plexes; i++) {
		enum outcome outcome =
			plex_read(search, &search->conf->plex[i], search->offset, length);

		if (outcome == READABLE) {
			return READABLE;
		}
		worst = outcome == DISK_SILENT ? outcome : worst;
	}
	return worst;
}

/* Each failed read costs a worn disk seconds, so a piece that fails is read block by block. */
static void search_run(struct worker_job *job)
{
	struct search *search = (struct search *)job;
	const struct volconf *conf = search->conf;
	uint64_t fine_until = 0;

	while (search->offset < search->end && !search->is_found) {
		uint64_t length = search->offset < fine_until ? conf->block : VX_IO_BYTES;
		struct volconf_run run = volconf_next_run(conf, search->offset, search->end);

		length = run.is_unreadable || run.length < length ? run.length : length;

		enum outcome outcome = run.is_unreadable ? READABLE : volume_read(search, length);

		if (outcome == DISK_SILENT) {
			return;
		}
		if (outcome == READABLE) {
			search->offset += length;
		} else {
			search->is_found = length <= conf->block;
			fine_until = search->offset + length;
		}
	}
}

/* ---- in the main thread ---- */

static void search_report(const struct search *search, struct volume *volume)
{
	const struct volconf *conf = search->conf;

	for (uint32_t i = 0; i < conf->plexes; i++) {
		struct layout_extent extent =
			layout_map(&conf->plex[i].layout, search->offset, conf->block);

		log_err("dg=%s vol=%s plex=%s: sector %llu cannot be read from disk %s, nor from "
			"any other up-to-date plex",
			conf->group, conf->name, conf->plex[i].name,
			(unsigned long long)(search->offset / VX_SECTOR),
			conf->disk[extent.disk]->path);
		disk_health_report_loss(search->iod, conf->disk[extent.disk]);
	}
	control_unreadable(volume, search->offset, conf->block, false);
	volume->bad_blocks.is_reported = true;
}

static void search_done(struct worker_job *job)
{
	struct search *search = (struct search *)job;
	struct volume *volume = iod_volume(search->iod, search->conf->dgid, search->conf->rid);
	struct gather *gather = search->gather;
	bool is_found = search->is_found;

	if (gather == NULL && volume != NULL) {
		volume->bad_blocks.is_searching = false;
	}
	if (search->reports && is_found && volume != NULL && volume->conf == search->conf) {
		search_report(search, volume);
	}
	volconf_free(&search->iod->disks, search->conf);
	free(search->buffer);
	free(search);
	if (gather != NULL) {
		gather_end(gather, is_found ? 0 : -VX_E_STALE,
			   "the sector can be read here, or its disk does not answer");
	}
}

static void search_begin(struct volume *volume, uint64_t offset, uint64_t length,
			 struct gather *gather, bool reports)
{
	struct search *search = record_alloc(1, sizeof(*search));
	uint64_t end = offset + length;

	*search = (struct search){ .job = { .run = search_run, .done = search_done },
				   .iod = volume->group->iod,
				   .conf = volconf_get(volume->conf),
				   .gather = gather,
				   .reports = reports,
				   .offset = offset,
				   .end = end < volume->conf->length ? end : volume->conf->length,
				   .buffer = block_alloc(VX_IO_BYTES) };
	worker_submit(search->iod->worker, "", &search->job);
}

void unreadable_search(struct volume *volume, uint64_t offset, uint64_t length)
{
	if (!volume->bad_blocks.is_searching) {
		volume->bad_blocks.is_searching = true;
		search_begin(volume, offset, length, NULL, true);
	}
}

void unreadable_find(struct volume *volume, uint64_t offset, uint64_t length, struct gather *gather)
{
	gather_add(gather);
	search_begin(volume, offset, volconf_is_usable(volume->conf) ? length : 0, gather, true);
}

void unreadable_confirm(struct volume *volume, uint64_t offset, struct gather *gather)
{
	gather_add(gather);
	search_begin(volume, offset, volconf_is_usable(volume->conf) ? volume->conf->block : 0,
		     gather, false);
}
