// SPDX-License-Identifier: GPL-2.0-or-later
/* The checksums of the part of a volume that a verification has reached. */
#include "volio/resync/checksums.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "volio/volume/map_job.h"
#include "volio/volume/volume.h"

static bool identity_holds(const struct checksums *checksums, const struct volconf *conf)
{
	return memcmp(&checksums->identity, &conf->checksums.identity,
		      sizeof(checksums->identity)) == 0;
}

bool checksums_have(const struct checksums *checksums, const struct volconf *conf, uint64_t index)
{
	return identity_holds(checksums, conf) && checksums->block.index == index;
}

/* ---- the log ---- */

struct load_job {
	struct map_job job;
	struct checksum_block old, next;
	struct checksums *checksums;
	void (*done)(void *ctx, int result);
	void *ctx;
};

/* A log plex that was added after the verification began may have no room. */
static bool block_transfer(struct drl_disk *log, uint32_t plex, uint64_t index, uint8_t *bytes,
			   bool writes)
{
	const struct volconf *conf = log->conf;
	uint64_t offset = conf->checksums.log_offset + index * VX_BLOCK;

	return offset + VX_BLOCK <= conf->log[plex].layout.length &&
	       drl_disk_transfer(log, plex, offset, bytes, VX_BLOCK, writes);
}

/* A checksum that gets lost does no harm, so nothing is flushed, and a bad sector fails no log. */
static int load_run(struct map_job *job)
{
	struct load_job *load = (struct load_job *)job;
	struct checksum_identity identity = job->conf->checksums.identity;
	uint8_t *bytes = block_alloc(VX_BLOCK);

	identity.group_hash = drl_group_hash(job->conf->log_dgid);
	job->log.rewrites_unreadable = true;
	for (uint32_t plex = 0; plex < job->conf->logs; plex++) {
		if (load->old.index != CHECKSUMS_NO_BLOCK) {
			checksum_block_encode(bytes, &identity, &load->old);
			(void)block_transfer(&job->log, plex, load->old.index, bytes, true);
		}
		if (load->next.index != CHECKSUMS_NO_BLOCK &&
		    block_transfer(&job->log, plex, load->next.index, bytes, false)) {
			checksum_block_merge(&load->next, &identity, bytes);
		}
	}
	free(bytes);
	return 0;
}

static void load_on_done(struct map_job *job, int result)
{
	struct load_job *load = (struct load_job *)job;
	struct checksums *checksums = load->checksums;
	bool counts = result == 0 && job->conf == job->volume->conf;

	if (counts) {
		checksums->block = load->next;
		checksums->identity = job->conf->checksums.identity;
		checksums->is_changed = false;
	}
	load->done(load->ctx, counts ? 0 : -ECANCELED);
}

static void load_free(struct map_job *job)
{
	free(job);
}

void checksums_load(struct checksums *checksums, struct volume *volume, uint64_t index,
		    void (*done)(void *ctx, int result), void *ctx)
{
	static const struct map_job_ops ops = { load_run, load_on_done, load_free, false };
	struct load_job *load = record_alloc(1, sizeof(*load));

	load->old = checksums->block;
	if (!checksums->is_changed || !identity_holds(checksums, volume->conf)) {
		load->old.index = CHECKSUMS_NO_BLOCK;
	}
	load->next.index = index;
	load->checksums = checksums;
	load->done = done;
	load->ctx = ctx;
	map_job_submit(volume, &load->job, &ops);
}

/* ---- a comparison ---- */

static bool unit_is_unchanged(const struct volconf *conf, const struct grain_scan *scan,
			      uint64_t unit, uint64_t generation)
{
	uint64_t start = unit * CHECKSUM_UNIT_BYTES;
	uint64_t end = MIN(start + CHECKSUM_UNIT_BYTES, conf->length);

	for (uint64_t grain = start / conf->maps.grain_bytes; grain * conf->maps.grain_bytes < end;
	     grain++) {
		if (grain < scan->first || grain >= scan->end ||
		    (grain_scan_last_use(scan, (uint32_t)grain) >= generation &&
		     !LIFE_MUTANT(V176_WRITE))) {
			return false;
		}
	}
	return generation != 0;
}

static uint64_t job_units(const struct copy_job *job)
{
	return howmany(job->offset + job->length, CHECKSUM_UNIT_BYTES) -
	       job->offset / CHECKSUM_UNIT_BYTES;
}

void checksums_supply(struct checksums *checksums, const struct volconf *conf,
		      const struct grain_scan *scan, struct copy_job *job)
{
	for (uint64_t i = 0; i < job_units(job); i++) {
		uint64_t unit = job->offset / CHECKSUM_UNIT_BYTES + i;
		const struct checksum *known = &checksums->block.unit[unit % CHECKSUM_BLOCK_UNITS];

		checksums->unit[i] = (struct copy_unit){
			.has_checksum = unit_is_unchanged(conf, scan, unit, known->generation),
			.crc = known->crc,
		};
	}
	job->unit = checksums->unit;
}

void checksums_record(struct checksums *checksums, uint64_t generation, const struct copy_job *job,
		      bool accepts)
{
	for (uint64_t i = 0; i < job_units(job); i++) {
		uint64_t unit = job->offset / CHECKSUM_UNIT_BYTES + i;
		struct checksum *known = &checksums->block.unit[unit % CHECKSUM_BLOCK_UNITS];
		enum copy_verdict verdict = job->unit[i].verdict;

		if (verdict == COPY_EQUAL || verdict == COPY_REPAIRED ||
		    (verdict == COPY_DECAYED && accepts)) {
			*known = (struct checksum){ generation, job->unit[i].crc };
			checksums->is_changed = true;
		} else if (verdict == COPY_DIFFERS && accepts) {
			/* The repair may choose other data than the checksum was taken of. */
			*known = (struct checksum){ 0 };
			checksums->is_changed = true;
		}
	}
}
