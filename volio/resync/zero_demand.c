// SPDX-License-Identifier: GPL-2.0-or-later
/* The zeroing of blank space on demand. */
#include "volio/resync/zero_demand.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "volio/engine/zero_wait.h"
#include "volio/resync/copy_plan.h"
#include "volio/resync/grain_scan.h"
#include "volio/resync/sync_own.h"
#include "volio/resync/window_size.h"
#include "volio/volume/volume.h"

#define WANTED_MAX 64				 /* chunks in a message */
#define WINDOW_LEAST_BYTES (UINT64_C(256) << 20) /* of a larger chunk, also on slow disks */
#define DEMAND_QUICK_MS 10

static void blank_send(struct volume *volume, Vx__Blank *blank)
{
	Vx__IodMsg msg = VX__IOD_MSG__INIT;

	blank->dgid = volume->group->dgid;
	blank->vol_rid = volume->conf->rid;
	blank->number = volume->conf->maps.blank;
	msg.body_case = VX__IOD_MSG__BODY_BLANK;
	msg.blank = blank;
	sync_send(volume, &msg);
}

static void lone_begin(struct volume *volume);

void zero_demand_ask(struct volume *volume)
{
	struct blank_chunks *chunks = volume->conf->chunks;

	if (volume_awaits_view(volume)) {
		lone_begin(volume);
		return;
	}
	while (chunks != NULL && !volume_is_leaving(volume) &&
	       blank_chunks_any(chunks, BLANK_UNASKED)) {
		Vx__Blank blank = VX__BLANK__INIT;
		uint64_t wanted[WANTED_MAX];
		uint32_t chunk = 0;

		blank.wanted = wanted;
		while (blank.n_wanted < WANTED_MAX &&
		       (chunk = blank_chunks_take(chunks, BLANK_UNASKED, chunk)) < chunks->count) {
			wanted[blank.n_wanted++] = chunk * chunks->bytes / VX_SECTOR;
		}
		blank_send(volume, &blank);
	}
}

static void zeroed_send(struct volume *volume, uint64_t start, uint64_t end)
{
	Vx__Blank blank = VX__BLANK__INIT;

	blank.zeroed_from = start / VX_SECTOR;
	blank.zeroed_end = MIN(end, volume->conf->length) / VX_SECTOR;
	blank_send(volume, &blank);
}

/* Only whole chunks count. */
static void zeroed_note(const struct volconf *conf, uint64_t start, uint64_t end)
{
	struct blank_chunks *chunks = conf->chunks;
	const uint64_t end_chunk = end >= conf->length ? chunks->count : end / chunks->bytes;

	for (uint64_t chunk = howmany(start, chunks->bytes); chunk < end_chunk; chunk++) {
		blank_chunks_add(chunks, BLANK_ZEROED, (uint32_t)chunk);
	}
}

static void zeroed_take(struct volume *volume, uint64_t start, uint64_t end)
{
	zeroed_note(volume->conf, start, end);
	volume_send_once(volume, record_alloc(1, sizeof(struct lane_call)), zero_wait_run_wake,
			 nullptr);
}

/* A node that has joined later does not know what the owner has told before. */
static void wanted_take(struct volume *volume, const Vx__Blank *blank)
{
	struct blank_chunks *chunks = volume->conf->chunks;

	for (size_t i = 0; i < blank->n_wanted; i++) {
		const uint64_t chunk = blank->wanted[i] / (chunks->bytes / VX_SECTOR);

		if (chunk >= chunks->count) {
			continue;
		}
		if (blank_chunks_have(chunks, BLANK_ZEROED, (uint32_t)chunk)) {
			zeroed_send(volume, chunk * chunks->bytes, (chunk + 1) * chunks->bytes);
		} else {
			blank_chunks_add(chunks, BLANK_WANTED, (uint32_t)chunk);
		}
	}
	if (zero_demand_is_pending(volume)) {
		sync_start_again(volume);
	}
}

void zero_demand_receive(struct iod *iod, const Vx__Blank *blank)
{
	struct volume *volume = iod_volume(iod, blank->dgid, blank->vol_rid);

	if (volume == NULL || volume->conf->chunks == NULL ||
	    volume->conf->maps.blank != blank->number) {
		return;
	}
	if (blank->zeroed_from < blank->zeroed_end && blank->zeroed_end <= VX_SECTORS_MAX) {
		zeroed_take(volume, blank->zeroed_from * VX_SECTOR, blank->zeroed_end * VX_SECTOR);
	}
	if (blank->n_wanted > 0 && cluster_owns(volume)) {
		wanted_take(volume, blank);
	}
}

bool zero_demand_is_pending(const struct volume *volume)
{
	return volume->conf->chunks != NULL && blank_chunks_any(volume->conf->chunks, BLANK_WANTED);
}

/* The chunks take turns upwards. A writer is likely to need those behind its chunk next. */
void zero_demand_feed(struct zero_demand *demand, const struct volume *volume, struct resync *core)
{
	const struct volconf *conf = volume->conf;
	struct blank_chunks *chunks = conf->chunks;

	if (chunks == NULL) {
		core->wanted_end = 0;
		return;
	}
	while (!resync_has_wanted(core) && blank_chunks_any(chunks, BLANK_WANTED)) {
		const uint32_t first = blank_chunks_take(chunks, BLANK_WANTED,
							 (uint32_t)(demand->start / chunks->bytes));
		const uint64_t most = MAX(demand->bytes / chunks->bytes, 1);
		uint32_t end = first;

		while (end < chunks->count && end - first < most &&
		       !blank_chunks_have(chunks, BLANK_ZEROED, end)) {
			end++;
		}
		demand->start = core->wanted_start = first * chunks->bytes;
		core->wanted_end = MIN(end * chunks->bytes, conf->length);
		core->wanted_most =
			MIN(MAX(demand->bytes, WINDOW_LEAST_BYTES), grain_scan_window_bytes(conf));
	}
}

void zero_demand_on_zeroed(struct zero_demand *demand, struct volume *volume,
			   const struct resync *core, uint64_t ms)
{
	const uint64_t next = window_size_next_zeroes(core->window, ms, DEMAND_QUICK_MS);

	demand->bytes = ms <= DEMAND_QUICK_MS ? MAX(demand->bytes, next) : next;
	if (volume->conf->chunks != NULL) {
		zeroed_note(volume->conf, demand->start, core->offset + core->window);
		zeroed_send(volume, demand->start, core->offset + core->window);
	}
}

/* ---- during a fencing, when there is no owner ---- */

/* The only writer zeroes a chunk by itself. It needs no window, because no request is in there. */
struct lone {
	struct copy_job copy;
	struct copy_plan plan;
	struct grain_scan scan;
	struct volume *volume;
	uint64_t start, end;
};

static bool lone_may_run(const struct volume *volume)
{
	return volume->fencing == FENCING_GOES_ON && !volume->has_other_writer &&
	       volume->conf->chunks != NULL && !volume_is_leaving(volume) &&
	       !LIFE_MUTANT(V242_FENCING);
}

static void lone_on_zeroed(struct lane_call *call);

/* After an error, the requests ask again with the next tick. */
static void lone_continue(void *ctx, int result)
{
	struct lone *lone = ctx;
	struct volume *volume = lone->volume;

	if (result == 0 && lone->plan.end < lone->end && lone_may_run(volume)) {
		const struct copy_need need = { .conf = volume->conf,
						.recover = volume->map,
						.fine = &volume->fine,
						.stale = &volume->stale,
						.grain_scan = &lone->scan,
						.offset = lone->plan.end,
						.end = lone->end,
						.hole_bytes = lone->end,
						.only_zeroes = true };

		copy_plan_make(&need, &lone->plan);
		lone->copy = (struct copy_job){ .offset = need.offset,
						.length = lone->plan.end - need.offset,
						.extent = lone->plan.extent,
						.extents = lone->plan.extents };
		volume_send(volume, &lone->copy.call, copy_run, lone_on_zeroed);
		return;
	}
	if (result == 0 && lone_may_run(volume)) {
		zeroed_take(volume, lone->start, lone->end);
	}
	grain_scan_begin(&lone->scan, nullptr, 0, 0, 0);
	free(lone);
	volume->copying = false;
	iod_job_end(volume->group->iod, true);
	volume_busy_end(volume);
}

static void lone_on_zeroed(struct lane_call *call)
{
	lone_continue(call, call->result);
}

static void lone_begin(struct volume *volume)
{
	struct blank_chunks *chunks = volume->conf->chunks;

	if (!lone_may_run(volume) || volume->copying || !grain_scan_can_read(volume) ||
	    !blank_chunks_any(chunks, BLANK_UNASKED)) {
		return;
	}

	const uint32_t chunk = blank_chunks_take(chunks, BLANK_UNASKED, 0);

	/* Requests may be running in a chunk that was asked for twice. */
	if (blank_chunks_have(chunks, BLANK_ZEROED, chunk)) {
		zeroed_take(volume, 0, 0);
		return;
	}

	struct lone *lone = record_alloc(1, sizeof(*lone));

	lone->volume = volume;
	lone->start = lone->plan.end = chunk * chunks->bytes;
	lone->end = MIN(lone->start + chunks->bytes, volume->conf->length);
	volume->copying = true;
	volume_busy_begin(volume);
	iod_job_begin(volume->group->iod, true);
	grain_scan_begin(&lone->scan, volume->conf, 0, lone->start, lone->end - lone->start);
	lone->scan.only_reads = true;
	grain_scan_read(volume, &lone->scan, lone_continue, lone);
}
