// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The dirty region log of a volume in its lane.
 *
 * One log write at a time (V13), to every log plex, durable. If one of them fails, no mark can be
 * made until the configuration has another set of log plexes: requests that need one are parked as
 * those with a failed plex.
 */
#include "volio/engine/vio_log.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/mutant.h"
#include "base/timeouts.h"
#include "base/bits.h"
#include "volio/config/disk_error.h"
#include "volio/drl/drl.h"
#include "volio/drl/drl_format.h"
#include "volio/engine/disk_full.h"
#include "volio/engine/distrust.h"
#include "volio/engine/engine.h"
#include "volio/engine/overdue.h"
#include "volio/drl/reshape.h"
#include "volio/engine/zero_wait.h"

/* V122: one mark covers at most this fraction of a volume, and so many bytes. */
#define SPAN_FRACTION 64
#define SPAN_FRACTION_SHARED 8
#define SPAN_BYTES_MAX (UINT64_C(64) << 20)

struct log_op {
	struct ring_op op;
	struct vio *vio;
	uint32_t plex; /* of a flush: index of the disk */
	struct iodisk *disk;
	const uint8_t *block; /* NULL: a flush */
	uint64_t offset;
	struct disk_retry retry;
};

struct vio_log {
	struct drl drl;
	struct drl_block_id id;
	uint64_t sequence;
	uint64_t mark_bytes;
	uint8_t *block;		 /* one for each block of the map, aligned */
	struct log_op *op;	 /* VX_PLEXES_MAX for each block: log writes */
	struct log_op *flush_op; /* one for each disk */
	uint32_t flush_ops;
	uint32_t writes, flushes; /* in flight */
	uint64_t write_began_us;
	bool write_failed;
	uint32_t failed_plex; /* log plex that failed last */
	int failed_error;
	uint32_t failed_ticks;
	bool stays; /* its plexes, though one cannot be written here (V37) */
	struct lane_call_list cleans;
	struct unsaved unsaved;
	bool is_on_disk; /* V116: every log plex has the coarse bits of its unsaved grains */
	uint64_t cleared_ms; /* V78: every write that ended later still has its bit */
};

static void log_do(struct vio *vio, enum drl_event event);

/* Marks all of the volume's region, until it is healed (V12). is_found: its bit is on every log plex. */
static void log_stick_region(struct drl *drl, uint32_t region, bool is_found)
{
	for (uint32_t mark = region << drl->shift; mark >> drl->shift == region; mark++) {
		if (is_found) {
			drl_stick_found(drl, mark);
		} else {
			drl_stick(drl, mark);
		}
	}
}

int vio_log_create(const struct volconf *conf, const struct vio_log_start *start, struct vio_log **out_log)
{
	struct vio_log *log = calloc(1, sizeof(*log));
	uint32_t blocks = drl_map_blocks(conf->regions);
	uint32_t shift = volconf_has_fine_map(conf) ?
				 drl_fine_shift(conf->region_bytes, start->limit_bytes) : 0;

	if (log == NULL || drl_init(&log->drl, conf->regions, shift, VX_DRL_AGE_TICKS) != 0) {
		free(log);
		return -ENOMEM;
	}
	log->mark_bytes = conf->region_bytes >> shift;
	if (start->limit_bytes > 0 && start->limit_bytes / log->mark_bytes < log->drl.regions) {
		log->drl.most = MAX((uint32_t)(start->limit_bytes / log->mark_bytes), VX_DIRTY_REGIONS_MIN);
	}
	log->id = (struct drl_block_id){
		.group_hash = drl_group_hash(conf->log_dgid),
		.volume_rid = conf->log_rid,
		.region_len = conf->region_bytes / VX_SECTOR,
		.regions = conf->regions,
		.kind = DRL_KIND_ACTIVE,
		.slot = start->slot,
	};
	log->sequence = start->sequence;
	log->is_on_disk = !start->is_uneven;
	log->block = aligned_alloc(VX_BLOCK, (size_t)blocks * VX_BLOCK);
	log->op = calloc((size_t)blocks * VX_PLEXES_MAX, sizeof(*log->op));
	log->flush_ops = VX_DISKS_MAX;
	log->flush_op = calloc(log->flush_ops, sizeof(*log->flush_op));
	if (log->block == NULL || log->op == NULL || log->flush_op == NULL) {
		vio_log_free(log);
		return -ENOMEM;
	}
	drl_since(&log->drl, conf->since);
	if (start->changes != NULL) {
		changes_add_other(&log->drl.changes, start->changes);
	}
	for (uint32_t region = 0; start->active != NULL && region < conf->regions; region++) {
		if (bits_get(start->active, region)) { /* other nodes may read on an uneven log that it is clean */
			log_stick_region(&log->drl, region, !start->is_uneven || MUTANT(V10_READ));
		}
	}
	if (conf->maps.id != 0 &&
	    unsaved_init(&log->unsaved, (uint32_t)(conf->region_bytes / conf->maps.grain_bytes), &log->drl) != 0) {
		vio_log_free(log);
		return -ENOMEM;
	}
	if (conf->maps.id != 0) { /* Otherwise a mark would count as a change for FastResync. */
		drl_allow_span(&log->drl, (uint32_t)MIN(MAX(conf->regions / SPAN_FRACTION, 2), SPAN_BYTES_MAX / conf->region_bytes));
	}
	if (conf->maps.id != 0 && !conf->is_fss) { /* The mirror of a crashed host gets all that it had marked. */
		drl_allow_more(&log->drl, (uint32_t)MIN(conf->regions / SPAN_FRACTION_SHARED, SPAN_BYTES_MAX / conf->region_bytes),
			       VX_DRL_KEEP_TICKS);
	}
	*out_log = log;
	return 0;
}

void vio_log_free(struct vio_log *log)
{
	if (log != NULL) {
		drl_free(&log->drl);
		unsaved_free(&log->unsaved);
		free(log->block);
		free(log->op);
		free(log->flush_op);
		free(log);
	}
}

/* ---- log writes ---- */

static void log_marking_go(struct vio *vio)
{
	struct io_request *request, *next;

	for (request = TAILQ_FIRST(&vio->marking); request != NULL; request = next) {
		next = TAILQ_NEXT(request, link);
		if (drl_ready(&vio->log->drl, request->region_first, request->region_last)) {
			TAILQ_REMOVE(&vio->marking, request, link);
			io_write(request);
		}
	}
}

static void log_park(struct io_request *request)
{
	request->unwritten = true;
	request->failed = 0;
	request->error = -EIO;
	io_park(request);
}

/* V243: no transaction detaches the last log of blank space, so writes wait until it works again. */
static bool log_is_needed(const struct vio *vio)
{
	return vio->conf->chunks != NULL && vio->conf->logs == 1;
}

static void log_write_ended(struct vio *vio)
{
	struct vio_log *log = vio->log;
	bool failed = log->write_failed;
	struct io_request *request;

	log->write_failed = false;
	atomic_fetch_add_explicit(&vio->shown_log_writes, 1, memory_order_relaxed);
	if (failed) {
		log_do(vio, DRL_LOG_FAILED);
		while ((request = TAILQ_FIRST(&vio->marking)) != NULL) {
			TAILQ_REMOVE(&vio->marking, request, link);
			log_park(request);
		}
	} else {
		log->is_on_disk = true;
		vio->awaits_space |= log_is_needed(vio) && !TAILQ_EMPTY(&vio->parked);
		log->drl.log_ms = (uint32_t)((vio->lane->now_us - log->write_began_us) / 1000);
		log_do(vio, DRL_LOG_DONE);
		log_marking_go(vio);
	}
	gate_leave(vio);
}

static void log_issue(struct log_op *op)
{
	struct ring *ring = op->vio->lane->ring;
	struct watched to = overdue_watch(op->vio, &op->op, op->disk, NULL, NULL);

	if (op->block != NULL) {
		disk_submit(ring, to.op, op->disk, to.fd,
			    (struct disk_transfer){ TRANSFER_WRITE, (void *)(uintptr_t)op->block, op->offset, VX_BLOCK, true });
	} else {
		disk_submit(ring, to.op, op->disk, to.fd, (struct disk_transfer){ .kind = TRANSFER_FLUSH });
	}
}

/* V62. Returns true if the transfer is tried again. */
static bool log_retry(struct log_op *op, int *result)
{
	enum disk_verdict verdict =
		disk_error_judge(op->vio->lane->ring, &op->op, op->disk, &op->retry, result);

	if (verdict == DISK_RETRY_NOW) {
		log_issue(op);
	}
	return verdict != DISK_RESULT_FINAL;
}

static void log_on_written(struct ring_op *op, int result)
{
	struct log_op *write = (struct log_op *)op;
	struct vio *vio = write->vio;
	struct vio_log *log = vio->log;

	if (log_retry(write, &result)) {
		return;
	}
	if (result != VX_BLOCK) {
		log->write_failed = true;
		log->failed_plex = write->plex;
		log->failed_error = result < 0 && result != -EBADF ? result : -EIO;
		log->stays |= disk_error_awaits_space(vio, result);
		vio_log_tell(vio);
	}
	if (--log->writes == 0) {
		log_write_ended(vio);
	}
}

static void log_write(struct vio *vio, uint32_t blocks)
{
	struct vio_log *log = vio->log;
	const struct volconf *conf = vio->conf;
	uint32_t used = 0;

	gate_enter(vio);
	log->sequence++;
	log->write_began_us = vio->lane->now_us;
	for (; blocks != 0; blocks &= blocks - 1) {
		uint32_t index = (uint32_t)__builtin_ctz(blocks);
		uint8_t *block = log->block + (size_t)index * VX_BLOCK;

		log->id.index = index;
		drl_block_encode_marks(block, &log->id, log->sequence, log->drl.bits, log->drl.shift, &log->drl.changes);
		for (uint32_t i = 0; i < conf->logs; i++) {
			struct log_op *op = &log->op[used++];
			struct layout_extent extent = layout_map(
				&conf->log[i].layout, drl_block_offset(&log->id), VX_BLOCK);

			*op = (struct log_op){ .op.done = log_on_written, .vio = vio, .plex = i,
					       .disk = conf->disk[extent.disk], .block = block,
					       .offset = extent.offset };
			log->writes++;
			log_issue(op);
		}
	}
	assert(log->writes > 0);
}

void vio_log_tell(struct vio *vio)
{
	if (vio->log != NULL && vio->log->failed_plex < vio->conf->logs) {
		io_trouble(vio, TROUBLE_WRITE, &vio->conf->log[vio->log->failed_plex], 0, VX_BLOCK,
			   vio->log->failed_error != 0 ? vio->log->failed_error : -EIO);
	}
}

/* ---- flush of the plexes before bits are cleared (V11) ---- */

void vio_log_fail_local(struct vio *vio)
{
	if (vio->log != NULL) {
		vio->log->stays = true;
	}
}

/* A write that is under way may still fail, so log_try_again() does it. */
void vio_log_restart(struct vio *vio)
{
	if (vio->log != NULL && (vio->log->drl.broken || vio->log->write_failed)) {
		vio->log->stays = true;
	}
}

static void log_flush_ended(struct vio *vio)
{
	log_do(vio, vio->unflushed != 0 ? DRL_FLUSH_FAILED : DRL_FLUSH_DONE);
	distrust_report_flush(vio);
	gate_leave(vio);
}

static void log_on_flushed(struct ring_op *op, int result)
{
	struct log_op *flush = (struct log_op *)op;
	struct vio *vio = flush->vio;
	struct vio_log *log = vio->log;

	if (log_retry(flush, &result)) {
		return;
	}
	if (result < 0) {
		distrust_on_flush(vio, volconf_plexes_on(vio->conf, flush->plex), flush->disk, result);
		if (LIFE_MUTANT(V11_ALL_PATHS)) {
			io_tell_failed(vio, vio->unflushed, 0, 0, -EIO);
		}
	}
	if (--log->flushes == 0) {
		log_flush_ended(vio);
	}
}

static void log_flush(struct vio *vio)
{
	struct vio_log *log = vio->log;
	const struct volconf *conf = vio->conf;

	gate_enter(vio);
	assert(conf->disks <= log->flush_ops);
	vio->has_cached = false;
	for (uint32_t i = 0; i < conf->disks; i++) {
		if (volconf_plexes_on(conf, i) != 0 && !MUTANT(V11_FLUSH)) {
			struct log_op *op = &log->flush_op[i];

			*op = (struct log_op){ .op.done = log_on_flushed, .vio = vio, .plex = i,
					       .disk = conf->disk[i] };
			log->flushes++;
			log_issue(op);
		}
	}
	if (log->flushes == 0) {
		log_flush_ended(vio);
	}
}

/* V78. The first of the ticks may have come right after the write, so it does not count. */
static void log_note_cleared(struct vio *vio, uint32_t idle_ticks)
{
	uint64_t now_ms = vio->lane->now_us / 1000;
	uint64_t idle_ms = idle_ticks > 0 ? (uint64_t)(idle_ticks - 1) * VX_DRL_TICK_MS : 0;

	if (now_ms > vio->log->cleared_ms + idle_ms) {
		vio->log->cleared_ms = now_ms - idle_ms;
	}
}

/* Between a new configuration and its maps, the log is still that of the old one. */
static bool log_has_maps(const struct vio *vio)
{
	const struct vio_log *log = vio->log;

	return log != NULL && log->unsaved.grains > 0 && vio->conf->maps.id != 0 &&
	       log->drl.changes.since == vio->conf->maps.id &&
	       log->id.regions == vio->conf->regions && log->id.region_len * VX_SECTOR == vio->conf->region_bytes;
}

static void log_tell_unsaved(struct vio *vio)
{
	if (log_has_maps(vio) && vio->dead == 0 &&
	    !atomic_exchange_explicit(&vio->unsaved_mail.posted, true, memory_order_acquire)) {
		mailbox_post(vio->lane->main, &vio->unsaved_mail.mail);
	}
}

static void log_do(struct vio *vio, enum drl_event event)
{
	struct vio_log *log = vio->log;
	struct drl_effects effects;

	drl_step(&log->drl, event, &effects);
	if (effects.cleared) {
		log_note_cleared(vio, effects.idle_ticks);
		log_tell_unsaved(vio);
	}
	atomic_store_explicit(&vio->shown_dirty, log->drl.volume_marked, memory_order_relaxed);
	if (effects.write_blocks != 0) {
		log_write(vio, effects.write_blocks);
	}
	if (effects.flush) {
		log_flush(vio);
	}
	while (!LIST_EMPTY(&log->cleans) && drl_is_idle(&log->drl)) {
		struct lane_call *call = LIST_FIRST(&log->cleans);
		const bool is_clean = drl_is_clean(&log->drl) && vio->stuck.count == 0;

		LIST_REMOVE(call, link);
		if (is_clean) {
			vio_note_durable(vio);
		}
		lane_call_end(call, is_clean ? 0 : -EIO);
	}
}

/* V37: no transaction brings other log plexes: these ones are written again. */
static void log_try_again(struct vio *vio)
{
	struct vio_log *log = vio->log;

	/* The log counts as broken only when its slowest plex has answered. */
	if (log->stays && vio->fail_ticks == 0 && (log->writes == 0 || LIFE_MUTANT(V62_LOG))) {
		log->stays = false;
		if (log->drl.broken) {
			log_do(vio, DRL_RESTART);
		}
	}
}

/* ---- for requests ---- */

/* V11: this also serves a volume without a log, whose flush a transaction has issued. */
static void unflushed_tick(struct vio *vio)
{
	if (++vio->unflushed_ticks % IO_TELL_TICKS == 0 && (vio->log != NULL || !LIFE_MUTANT(V11_NO_LOG))) {
		io_tell_failed(vio, vio->unflushed, 0, 0, -EIO);
		if (vio->conf->written == 1) { /* The only plex is never detached, so the flush is tried again. */
			unflushed_stay(vio);
		}
	}
}

/* V193: returns how long the log must show a write after its end. */
static uint32_t log_hold_ms(const struct vio *vio)
{
	return vio->conf->is_fss && !LIFE_MUTANT(V193_HOLD) ? VX_FSS_HOLD_MS + vio->lane->stall_ms : 0;
}

void vio_log_tick(struct vio *vio)
{
	struct vio_log *log = vio->log;

	if (vio->hold != 0 || vio->dead != 0) {
		return;
	}
	if (log != NULL) {
		log->drl.age_ticks = MAX(VX_DRL_AGE_TICKS, log_hold_ms(vio) / VX_DRL_TICK_MS + 2);
		log_try_again(vio);
	}
	if (vio->unflushed != 0) {
		unflushed_tick(vio);
	} else if (log != NULL && distrust_plexes(vio) == 0) {
		/* Nobody else would tell of it again, and no mark would ever be taken back. */
		bool forgotten = log->drl.broken && !log->stays && (TAILQ_EMPTY(&vio->parked) || log_is_needed(vio)) &&
				 ++log->failed_ticks % IO_TELL_TICKS == 0;

		log_do(vio, forgotten ? DRL_RESTART : DRL_TICK);
	}
}

static bool request_makes_hole(const struct io_request *request)
{
	return request->kind == IO_HOLE || request->kind == IO_DISCARD;
}

void vio_log_note(const struct io_request *request)
{
	struct vio *vio = request->vio;

	if (!request->marked || !log_has_maps(vio)) {
		return;
	}

	uint64_t grain = vio->conf->maps.grain_bytes;

	unsaved_note(&vio->log->unsaved, (uint32_t)(request->start / grain), (uint32_t)((request->end + grain - 1) / grain),
		     request_makes_hole(request) ? MAP_TOUCHED : MAP_WRITTEN);
}

void vio_log_succeeded(const struct io_request *request)
{
	struct vio *vio = request->vio;

	if (request_makes_hole(request) && !request->not_zeroed && log_has_maps(vio)) {
		uint64_t grain = vio->conf->maps.grain_bytes;
		uint64_t first = (request->start + grain - 1) / grain, end = request->end / grain;

		if (first < end) {
			unsaved_note(&vio->log->unsaved, (uint32_t)first, (uint32_t)end, MAP_DISCARDED);
		}
	}
}

/* V243: after a crash, blank space under these marks would count as written, and keep its old bytes. */
static bool marks_cover_blank(const struct vio *vio, uint64_t first, uint64_t end)
{
	return zero_wait_has_blank(vio, first * vio->log->mark_bytes, end * vio->log->mark_bytes) && !LIFE_MUTANT(V243_MARKS);
}

bool vio_log_begin(struct io_request *request)
{
	struct vio *vio = request->vio;

	if (vio->log == NULL) {
		return true;
	}

	struct drl *drl = &vio->log->drl;
	const uint64_t mark_bytes = vio->log->mark_bytes;
	const uint32_t last = (uint32_t)((request->end - 1) / mark_bytes);

	request->region_first = (uint32_t)(request->start / mark_bytes);
	request->region_last = last;
	request->marked = true;
	drl_widen(drl, &request->region_first, &request->region_last);
	if (marks_cover_blank(vio, request->region_first, request->region_last + 1)) {
		request->region_first = (uint32_t)(request->start / mark_bytes);
		request->region_last = last;
	}

	bool is_ready = drl_begin(drl, request->region_first, request->region_last) || MUTANT(V10_MARK);
	bool is_ahead = request->kind == IO_WRITE && last * mark_bytes >= request->start &&
			!marks_cover_blank(vio, last, last + 2 * drl->ahead_step) && drl_mark_ahead(drl, last);

	if (is_ready) {
		if (is_ahead) {
			log_do(vio, DRL_POLL);
		}
		return true;
	}
	log_try_again(vio);
	if (vio->log->drl.broken) {
		log_park(request);
		return false;
	}
	TAILQ_INSERT_TAIL(&vio->marking, request, link);
	log_do(vio, DRL_POLL);
	return false;
}

void vio_log_again(struct io_request *request)
{
	struct vio *vio = request->vio;

	request->unwritten = false;
	if (request->marked) {
		log_try_again(vio);
	}
	if (!request->marked ||
	    drl_ready(&vio->log->drl, request->region_first, request->region_last)) {
		io_write(request);
	} else if (vio->log->drl.broken) {
		log_park(request);
	} else {
		TAILQ_INSERT_TAIL(&vio->marking, request, link);
	}
}

void vio_log_end(struct io_request *request)
{
	if (request->vio->log != NULL) {
		drl_end(&request->vio->log->drl, request->region_first, request->region_last);
	}
	request->marked = false;
}

void vio_log_stick(struct vio *vio, uint32_t first, uint32_t last)
{
	for (uint32_t region = first; vio->log != NULL && region <= last; region++) {
		log_stick_region(&vio->log->drl, region, false);
	}
}

void vio_log_unstick(struct vio *vio, uint32_t region)
{
	for (uint32_t i = 0; vio->log != NULL && i >> vio->log->drl.shift == 0; i++) {
		drl_unstick(&vio->log->drl, region << vio->log->drl.shift | i);
	}
}

void vio_log_stick_marked(struct vio *vio)
{
	struct drl *drl = &vio->log->drl;

	if (vio->log->id.regions != vio->stuck.regions) {
		return; /* of another length: what was marked is to be recovered anyway (V33) */
	}
	for (uint32_t mark = 0; (mark = bits_next(drl->bits, mark, drl->regions)) < drl->regions; mark++) {
		const uint32_t region = mark >> drl->shift;

		stuck_add(&vio->stuck, region, region);
		drl_stick(drl, mark);
		if (log_has_maps(vio)) { /* V114: a disk may have lost a discard there. */
			uint32_t grains = (uint32_t)(vio->conf->region_bytes / vio->conf->maps.grain_bytes);

			unsaved_cancel_discards(&vio->log->unsaved, region * grains, (region + 1) * grains);
		}
	}
}

/* ---- calls ---- */

void vio_recover_show(struct vio *vio)
{
	vio->recover_count =
		vio->recover != NULL ? bits_count(vio->recover, vio->conf->regions) : 0;
	atomic_store_explicit(&vio->shown_recover, vio->recover_count, memory_order_relaxed);
}

/* A new log: what is marked there belongs to nobody, what is stuck is not marked there yet. */
static void log_take_stuck(struct vio *vio)
{
	if (vio->log != NULL) {
		vio_log_stick_marked(vio);
		for (uint32_t region = 0; region < vio->stuck.regions; region++) {
			if (bits_get(vio->stuck.map, region)) {
				log_stick_region(&vio->log->drl, region, false);
			}
		}
		vio_stuck_show(vio);
	}
}

void vio_run_maps(struct lane_call *call)
{
	struct vio_maps *maps = (struct vio_maps *)call;
	struct vio *vio = call->vio;
	uint64_t *recover = vio->recover;

	vio->recover = maps->recover;
	maps->recover = recover;
	if (!maps->keep_log) {
		struct vio_log *log = vio->log;

		struct io_request *request;

		assert(TAILQ_EMPTY(&vio->marking));
		TAILQ_FOREACH(request, &vio->parked, link)
		{
			request->marked = false; /* in no log, or in that of other regions */
		}
		vio->log = maps->log;
		maps->log = log;
		if (vio->log != NULL) { /* V78: a new log knows nothing of earlier writes */
			vio->log->cleared_ms = vio->lane->now_us / 1000;
			vio->shown_covered_ms = vio->log->cleared_ms;
		}
		log_take_stuck(vio);
		if (vio->log != NULL && changes_any(&vio->log->drl.changes)) {
			log_tell_unsaved(vio);
		}
		atomic_store_explicit(&vio->shown_dirty,
				      vio->log != NULL ? vio->log->drl.volume_marked : 0,
				      memory_order_relaxed);
	}
	vio_recover_show(vio);
	lane_call_end(call, 0);
}

/* They go on as regions of the other length, and are told again. */
static void log_reshape_stuck(struct vio *vio, const struct volconf *old, struct stuck *other)
{
	struct stuck before = vio->stuck;

	if (before.count > 0 && other->regions > 0) {
		reshape_bits(before.map, before.regions, old->region_bytes, vio->conf, other->map);
		memcpy(other->fresh, other->map, bits_words(other->regions) * sizeof(uint64_t));
		other->count = bits_count(other->map, other->regions);
	}
	vio->stuck = *other;
	*other = before;
	vio_stuck_show(vio);
}

void vio_run_apply(struct lane_call *call)
{
	struct vio_apply *apply = (struct vio_apply *)call;
	struct vio *vio = call->vio;
	const struct volconf *old = vio->conf;

	assert(vio->hold != 0 && vio->in_flight == 0);
	vio_set_conf(vio, apply->conf);
	apply->conf = old;
	vio->latency = (struct latency){ 0 }; /* plexes have other indexes */
	vio->retry = true;
	vio->fail_ticks = 0;
	apply->dropped_log = NULL;
	apply->dropped_recover = NULL;
	if (reshape_is_of_regions(old, vio->conf)) {
		log_reshape_stuck(vio, old, &apply->stuck);
	}
	unflushed_carry(vio, old);
	if (vio->log != NULL && (vio->conf->since != old->since || vio->conf->maps.generation != old->maps.generation)) {
		vio->shown_covered_ms = vio->log->cleared_ms;
	}
	if (log_has_maps(vio) && vio->conf->maps.generation != old->maps.generation) {
		unsaved_begin_generation(&vio->log->unsaved, &vio->log->drl);
	}
	if (vio->log != NULL && vio->log->id.regions == vio->conf->regions) {
		drl_since(&vio->log->drl, vio->conf->since); /* else it is made anew, with its maps */
	}
	if (old->regions != vio->conf->regions) {
		apply->dropped_recover = vio->recover;
		vio->recover = NULL;
		vio_recover_show(vio);
	}
	if (vio->log != NULL && vio->conf->logs == 0) {
		struct io_request *request;

		apply->dropped_log = vio->log;
		vio->log = NULL;
		TAILQ_FOREACH(request, &vio->parked, link)
		{
			request->marked = false;
		}
	} else if (vio->log != NULL && apply->logs_changed && !apply->renews_log) {
		log_do(vio,
		       DRL_RESTART); /* new log plexes get the whole map before the gate opens */
	}
	if (old->layered != vio->conf->layered) {
		apply->column = layered_convert(vio, apply->column);
	}
	lane_call_end(call, 0);
}

static void clean_flushed(struct io_request *request)
{
	struct vio_clean *clean = (struct vio_clean *)((char *)request -
						       offsetof(struct vio_clean, flush));
	struct vio *vio = request->vio;
	bool differs = vio->unflushed != 0 || vio->stuck.count > 0 || !TAILQ_EMPTY(&vio->parked);

	if (!differs && request->failed == 0 && vio->in_flight == 1) {
		vio_note_durable(vio);
	}
	lane_call_end(&clean->call, differs && vio->conf->regions > 0 ? -EIO : 0);
	gate_leave(vio);
}

static void clean_flush(struct vio_clean *clean)
{
	struct vio *vio = clean->call.vio;

	clean->flush = (struct io_request){ .vio = vio, .kind = IO_FLUSH, .next = clean_flushed };
	gate_enter(vio);
	legs_flush(&clean->flush);
}

void vio_run_clean(struct lane_call *call)
{
	struct vio *vio = call->vio;

	if (vio->log == NULL) {
		clean_flush((struct vio_clean *)call);
		return;
	}
	if (vio->unflushed != 0) {
		lane_call_end(call, -EIO);
		return;
	}
	LIST_INSERT_HEAD(&vio->log->cleans, call, link);
	log_do(vio, DRL_CLEAR_ALL);
}

/* T35: a mark is cleared only after a flush, so a node without marks has nothing to make durable. */
void vio_run_point(struct lane_call *call)
{
	const struct vio *vio = call->vio;

	if (vio->lane->is_cut_off && vio->log != NULL && vio->log->drl.marked == 0 && vio->unflushed == 0 &&
	    vio->stuck.count == 0 && TAILQ_EMPTY(&vio->parked)) {
		lane_call_end(call, 0);
	} else {
		vio_run_clean(call);
	}
}

void vio_run_take_unsaved(struct lane_call *call)
{
	struct vio_save *save = (struct vio_save *)call;
	struct vio *vio = call->vio;

	if (save->conf != vio->conf ||
	    (!save->is_for_transaction && vio->log != NULL &&
	     vio->lane->now_us / 1000 < vio->log->cleared_ms + log_hold_ms(vio))) {
		lane_call_end(call, -EAGAIN);
	} else if (!log_has_maps(vio) || !unsaved_take(&vio->log->unsaved, &vio->log->drl, &save->batch)) {
		lane_call_end(call, -ENOENT);
	} else {
		save->batch.generation = vio->conf->maps.generation;
		save->slot = vio->log->id.slot;
		lane_call_end(call, 0);
	}
}

void vio_run_saved(struct lane_call *call)
{
	const struct vio_save *save = (struct vio_save *)call;
	struct vio *vio = call->vio;

	if (log_has_maps(vio)) {
		unsaved_forget(&vio->log->unsaved, &vio->log->drl, &save->batch);
	}
	lane_call_end(call, 0);
}

void vio_run_list_unsaved(struct lane_call *call)
{
	struct vio_unsaved *list = (struct vio_unsaved *)call;
	struct vio *vio = call->vio;

	if (log_has_maps(vio) && vio->conf->maps.id == list->maps && vio->log->is_on_disk) {
		unsaved_list(&vio->log->unsaved, list->first, list->end, list->map);
		list->slots = 1u << vio->log->id.slot;
	}
	lane_call_end(call, 0);
}

void vio_run_window(struct lane_call *call)
{
	struct vio_window *window = (struct vio_window *)call;
	struct vio *vio = call->vio;

	if (vio->window_call != NULL) {
		struct lane_call *awaited = vio->window_call;

		vio->window_call = NULL;
		lane_call_end(awaited, -ECANCELED);
	}
	if (vio->window.queued) {
		io_range_leave(vio, &vio->window);
	}
	if (window->start == window->end || MUTANT(V20_WRITE)) {
		lane_call_end(call, 0);
		return;
	}
	vio->window_call = call;
	if (range_ask(&vio->ranges, &vio->window, window->start, window->end)) {
		io_window_check(vio);
	}
}
