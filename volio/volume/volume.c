// SPDX-License-Identifier: GPL-2.0-or-later
/* A volume as the main thread sees it. */
#include "volio/volume/volume.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "base/bits.h"
#include "volio/engine/gate.h"
#include "volio/drl/reshape.h"
#include "volio/engine/stranded.h"
#include "volio/engine/vio_log.h"
#include "volio/volume/disk_probe.h"
#include "volio/volume/events.h"

static const struct volume_ops *volume_ops(const struct volume *volume)
{
	return volume->group->iod->volume_ops;
}

static void volume_call_done(struct lane_call *call)
{
	struct gather *gather = call->ctx;
	int result = call->result;

	free(call);
	if (gather != NULL) {
		gather_end(gather, result, NULL);
	}
}

void volume_send(const struct volume *volume, struct lane_call *call, void (*run)(struct lane_call *call),
		 void (*done)(struct lane_call *call))
{
	call->lane = volume->vio->lane;
	call->vio = volume->vio;
	call->run = run;
	call->done = done;
	lane_call_send(call);
}

void volume_send_once(struct volume *volume, struct lane_call *call, void (*run)(struct lane_call *call), struct gather *gather)
{
	call->ctx = gather;
	if (gather != NULL) {
		gather_add(gather);
	}
	volume_send(volume, call, run, volume_call_done);
}

static void volume_call(struct volume *volume, void (*run)(struct lane_call *call), uint32_t bits,
			int result, struct gather *gather)
{
	struct lane_call *call = record_alloc(1, sizeof(*call));

	call->bits = bits;
	call->result = result;
	volume_send_once(volume, call, run, gather);
}

struct volume_clean {
	struct vio_clean clean;
	struct volume *volume;
	struct gather *gather;
	struct gather saved; /* V111 */
	void (*done)(struct lane_call *call);
};

static void volume_cleaned(struct lane_call *call)
{
	struct volume_clean *clean = (struct volume_clean *)call;
	char reason[VX_REASON_MAX];

	snprintf(reason, sizeof(reason), "volume %s: a write failed, or a disk could not be flushed",
		 clean->volume->conf->name);
	gather_end(clean->gather, call->result != 0 ? -VX_E_DIFFERS : 0, reason);
	free(clean);
}

static void volume_clean_end(struct lane_call *call)
{
	struct volume_clean *clean = (struct volume_clean *)call;
	struct volume *volume = clean->volume;

	clean->done(call);
	volume_busy_end(volume);
}

/* The second run writes the active map without the coarse bits of what was saved. */
static void volume_clean_saved(struct gather *saved)
{
	struct volume_clean *clean = saved->ctx;
	struct volume *volume = clean->volume;

	if (clean->clean.call.result != 0 || volume->holds == 0 || !saver_may_write(volume)) {
		volume_clean_end(&clean->clean.call);
		return;
	}
	volume_send(volume, &clean->clean.call, vio_run_clean, volume_clean_end);
}

static void volume_clean_save(struct lane_call *call)
{
	struct volume_clean *clean = (struct volume_clean *)call;

	gather_begin(&clean->saved, volume_clean_saved, clean);
	saver_flush(clean->volume, &clean->saved);
	gather_end(&clean->saved, 0, NULL);
}

static struct volume_clean *volume_clean_new(struct volume *volume, struct gather *gather)
{
	struct volume_clean *clean = record_alloc(1, sizeof(*clean));

	clean->volume = volume;
	clean->gather = gather;
	gather_add(gather);
	return clean;
}

static void volume_clean_by(struct volume *volume, void (*run)(struct lane_call *call),
			    void (*done)(struct lane_call *call), struct gather *gather)
{
	struct volume_clean *clean = volume_clean_new(volume, gather);

	if (run == vio_run_clean && volconf_has_maps(volume->conf)) {
		clean->done = done;
		done = volume_clean_save;
		volume_busy_begin(volume);
	}
	volume_send(volume, &clean->clean.call, run, done);
}

void volume_clean(struct volume *volume, struct gather *gather)
{
	volume_clean_by(volume, vio_run_clean, volume_cleaned, gather);
}

static void volume_saved(struct lane_call *call)
{
	call->result = 0;
	volume_cleaned(call);
}

void volume_save(struct volume *volume, struct gather *gather)
{
	if (volume->conf->logs > 0 && volume->maps_ready && !volume_reads_maps(volume)) {
		volume->is_saved = true;
		volume_clean_by(volume, vio_run_clean, volume_saved, gather);
	} else if (volume->conf->is_fss && volume->conf->logs == 0) { /* V191: it is only flushed. */
		volume_clean_by(volume, vio_run_clean, volume_saved, gather);
	}
}

void volume_clear_marks(struct volume *volume, struct gather *gather)
{
	if (volume->conf->logs > 0 && volume->maps_ready && !volume_reads_maps(volume)) {
		struct volume_clean *clean = volume_clean_new(volume, gather);

		volume_send(volume, &clean->clean.call, vio_run_clean, volume_saved);
	}
}

static void volume_looked(struct lane_call *call)
{
	struct volume_clean *clean = (struct volume_clean *)call;
	char reason[VX_REASON_MAX];

	snprintf(reason, sizeof(reason), "volume %s: a write failed on a plex, which is not detached or made equal yet",
		 clean->volume->conf->name);
	gather_end(clean->gather, call->result, reason);
	free(clean);
}

void volume_is_even(struct volume *volume, struct gather *gather)
{
	volume_clean_by(volume, vio_run_even, volume_looked, gather);
}

static void volume_split_ready(struct lane_call *call)
{
	call->result = call->result != 0 ? -VX_E_AGAIN : 0;
	volume_looked(call);
}

void volume_prepare_split(struct volume *volume, struct gather *gather)
{
	const struct volconf *conf = volume->conf;
	char reason[VX_REASON_MAX];

	if (volume->maps_ready && !volume_reads_maps(volume) && !volume->log_lost &&
	    (volume->map == NULL || bits_count(volume->map, conf->regions) == 0)) {
		volume_clean_by(volume, vio_run_clean, volume_split_ready, gather);
		return;
	}
	snprintf(reason, sizeof(reason), "volume %s: its recovery has not finished", conf->name);
	gather_add(gather);
	gather_end(gather, -VX_E_AGAIN, reason);
}

void volume_prepare_point(struct volume *volume, struct gather *gather)
{
	if (volume->maps_ready && !volume_reads_maps(volume)) {
		volume_clean_by(volume, vio_run_point, volume_split_ready, gather);
	} else {
		volume_prepare_split(volume, gather);
	}
}

/* ---- life ---- */

static void volume_on_trouble(struct mail *mail)
{
	struct vio_trouble *trouble =
		(struct vio_trouble *)((char *)mail - offsetof(struct vio_trouble, mail));
	struct volume *volume = trouble->vio->owner;

	if (trouble->kind == TROUBLE_BLANK) { /* What the lane wants from now on needs another mail. */
		atomic_store(&trouble->posted, false);
		volume_ops(volume)->wants_zeroes(volume);
		return;
	}
	if (trouble->kind == TROUBLE_BLOCK) {
		volume_ops(volume)->bad_block(volume, trouble->plex_rid, trouble->offset,
					      trouble->length);
	} else if (trouble->kind == TROUBLE_REWRITTEN) {
		control_unreadable(volume, trouble->offset, trouble->length, true);
	} else if (trouble->kind == TROUBLE_LATE) {
		disk_probe_around(volume);
	} else if (trouble->kind == TROUBLE_STRANDED) {
		control_stranded(volume);
	} else if (trouble->kind == TROUBLE_FLUSH) {
		log_err("dg=%s vol=%s: a flush has failed, so the writes since the last one may be lost: %s. When the disks "
			"are back, restart what uses the volume",
			volume->conf->group, volume->conf->name, vx_strerror(trouble->error));
	} else {
		control_plex_error(volume, trouble->plex_rid, trouble->offset, trouble->length,
				   trouble->kind == TROUBLE_WRITE, trouble->error);
	}
	atomic_store_explicit(&trouble->posted, false, memory_order_release);
}

/* V53: a layered volume and its subvolumes share a lane, which a converted volume has had before (V163). */
static struct lane *volume_layered_lane(const struct iod_group *group, uint64_t whole_rid)
{
	const struct volume *other;

	LIST_FOREACH(other, &group->volumes, link)
	{
		if (!volume_is_leaving(other) && (other->conf->rid == whole_rid || other->conf->upper_rid == whole_rid)) {
			return other->vio->lane;
		}
	}
	return group->iod->lane[whole_rid % group->iod->lanes];
}

static struct lane *volume_pick_lane(const struct iod_group *group, const struct volconf *conf)
{
	const struct iod *iod = group->iod;
	struct lane *best = iod->lane[0];

	if (conf->layered || conf->upper_rid != 0) {
		return volume_layered_lane(group, conf->layered ? conf->rid : conf->upper_rid);
	}
	for (unsigned int i = 1; i < iod->lanes; i++) {
		best = iod->lane[i]->load < best->load ? iod->lane[i] : best;
	}
	return best;
}

int volume_create(struct iod_group *group, struct volconf *conf, uint32_t holds,
		  struct volume **out_volume)
{
	struct volume *volume = calloc(1, sizeof(*volume));
	struct lane *lane = volume_pick_lane(group, conf);

	if (volume == NULL ||
	    vio_create(lane, conf, holds, volume, volume_on_trouble,
		       group->iod->volume_ops->out_of_sync, &volume->vio) != 0) {
		free(volume);
		return -ENOMEM;
	}
	lane->load++;
	volume->vio->unsaved_mail.mail.fn = saver_on_unsaved;
	volume->vio->deferral = group->iod->volume_ops->deferral;
	block_lease_init(volume);
	holder_init(volume);
	volume->vio->is_shared = group->shared;
	volume->vio->limits = group->iod->limits;
	volume->vio->outage_ms = group->iod->outage_wait_s * 1000;
	volume->group = group;
	volume->conf = conf;
	volume->holds = holds;
	TAILQ_INIT(&volume->openings);
	stale_follow(&volume->stale, conf);
	LIST_INSERT_HEAD(&group->volumes, volume, link);
	LIST_INSERT_HEAD(&group->by_rid[conf->rid % IOD_BUCKETS], volume, rid_link);
	volume_call(volume, vio_run_attach, 0, 0, NULL);
	*out_volume = volume;
	return 0;
}

/* ---- removal: hold -> clean or fail -> devices -> detach -> forget -> free ---- */

struct volume_end {
	struct volume *volume;
	struct iod *iod;
	bool clean;
	int error;
	struct gather part; /* of the present stage */
	struct gather *whole;
};

static void volume_end_free(struct gather *part)
{
	struct volume_end *end = part->ctx;
	struct volume *volume = end->volume;

	volume->vio->lane->load--;
	vio_log_free(volume->vio->log);
	vio_destroy(volume->vio);
	volconf_free(&end->iod->disks, volume->conf);
	permissions_forget(volume);
	block_lease_forget(volume);
	end->iod->volume_ops->freed(volume);
	stale_free(&volume->stale);
	free(volume->differs.told);
	free(volume->map);
	fine_map_free(&volume->fine);
	free(volume);
	gather_end(end->whole, 0, NULL);
	free(end);
}

static void volume_run_nothing(struct lane_call *call)
{
	lane_call_end(call, 0);
}

/* Nobody finds it any more; what its lane was sent until now (STOP holds every volume) comes before
 * this last call. */
static void volume_end_forget(struct gather *part)
{
	struct volume_end *end = part->ctx;

	opens_forget(&end->iod->opens, end->volume);
	LIST_REMOVE(end->volume, link);
	LIST_REMOVE(end->volume, rid_link);
	gather_begin(&end->part, volume_end_free, end);
	volume_call(end->volume, volume_run_nothing, 0, 0, &end->part);
	gather_end(&end->part, 0, NULL);
}

static void volume_end_detach(struct gather *part)
{
	struct volume_end *end = part->ctx;

	gather_begin(&end->part, volume_end_forget, end);
	volume_call(end->volume, vio_run_detach, 0, 0, &end->part);
	gather_end(&end->part, 0, NULL);
}

static void volume_end_devices(struct gather *part)
{
	struct volume_end *end = part->ctx;

	gather_begin(&end->part, volume_end_detach, end);
	devices_remove(end->volume, &end->part);
	gather_end(&end->part, 0, NULL);
}

bool volume_is_equal(const struct volume *volume)
{
	const struct volconf *conf = volume->conf;

	return conf->regions == 0 || conf->logs > 0 ||
	       (volume->maps_ready && volume->map != NULL && bits_count(volume->map, conf->regions) == 0);
}

static void volume_end_fail(struct gather *part)
{
	struct volume_end *end = part->ctx;

	if (part->error != 0 && !MUTANT(V16_CLEAN)) {
		log_warning("dg=%s vol=%s: its dirty regions could not be cleared: they are "
			    "resynchronised later",
			    end->volume->conf->group, end->volume->conf->name);
		end->volume->group->iod->marks_left |= end->volume->group->shared;
	}
	gather_begin(&end->part, volume_end_devices, end);
	volume_call(end->volume, gate_run_fail, 0, end->error, &end->part);
	if (end->volume->busy > 0) { /* V54: the last save may have timed out. */
		gather_add(&end->part);
		end->volume->busy_waiter = &end->part;
	}
	gather_end(&end->part, 0, NULL);
}

static void volume_end_clean(struct gather *part)
{
	struct volume_end *end = part->ctx;

	gather_begin(&end->part, volume_end_fail, end);
	if (end->clean) {
		volume_clean(end->volume, &end->part);
	}
	gather_end(&end->part, 0, NULL);
}

void volume_remove(struct volume *volume, bool clean, int error, struct gather *gather)
{
	struct volume_end *end = record_alloc(1, sizeof(*end));

	assert(!volume_is_leaving(volume));
	volume->removal = clean ? REMOVAL_CLEAN : REMOVAL_FAILS;
	loop_timer_cancel(&volume->saver.timer);
	loop_timer_cancel(&volume->map_timer);
	openings_end(volume, -ENODEV, "");
	holder_follow(volume);
	volume_ops(volume)->removing(volume);
	gather_add(gather);
	*end = (struct volume_end){ .volume = volume,
				    .iod = volume->group->iod,
				    .clean = clean,
				    .error = error,
				    .whole = gather };
	if (clean) {
		gather_begin(&end->part, volume_end_clean, end);
		volume_hold(volume, VIO_HOLD_CONF, &end->part);
	} else { /* what waits fails at once (V8) */
		gather_begin(&end->part, volume_end_fail, end);
		volume_call(volume, gate_run_fail, 0, error, &end->part);
	}
	if (volume->busy > 0) {
		gather_add(&end->part);
		volume->busy_waiter = &end->part;
	}
	gather_end(&end->part, 0, NULL);
}

struct volume_waiter {
	SLIST_ENTRY(volume_waiter) link;
	struct gather *gather;
};

void volume_map_write_begin(struct volume *volume)
{
	volume->map_writes++;
}

void volume_map_write_end(struct volume *volume)
{
	struct volume_waiter *waiter;

	assert(volume->map_writes > 0);
	volume->map_writes--;
	while (volume->map_writes == 0 && (waiter = SLIST_FIRST(&volume->map_waiters)) != NULL) {
		SLIST_REMOVE_HEAD(&volume->map_waiters, link);
		gather_end(waiter->gather, 0, NULL);
		free(waiter);
	}
}

void volume_map_wait(struct volume *volume, struct gather *gather)
{
	if (volume->map_writes > 0) {
		struct volume_waiter *waiter = record_alloc(1, sizeof(*waiter));

		waiter->gather = gather;
		gather_add(gather);
		SLIST_INSERT_HEAD(&volume->map_waiters, waiter, link);
	}
}

void volume_busy_begin(struct volume *volume)
{
	volume->busy++;
}

void volume_busy_end(struct volume *volume)
{
	assert(volume->busy > 0);
	if (volume->busy == 1 && volume_awaits_view(volume) && volume->owns_window && !volume_is_leaving(volume)) {
		volume->owns_window = false;
		volume_set_window(volume, 0, 0, NULL);
	}
	if (--volume->busy == 0 && volume->busy_waiter != NULL) {
		struct gather *waiter = volume->busy_waiter;

		volume->busy_waiter = NULL;
		gather_end(waiter, 0, NULL);
	}
}

/* ---- holds ---- */

void volume_hold(struct volume *volume, enum vio_hold hold, struct gather *gather)
{
	/* V206: only the next view may resume it. */
	const uint32_t holds = hold | (volume_awaits_view(volume) ? VIO_HOLD_CLUSTER : 0);

	volume->fencing = FENCING_WAITS;
	volume->owns_window = false;
	volume->holds |= holds;
	volume_call(volume, gate_run_hold, holds, 0, gather);
}

/* The applications of a layered volume wait at its own gate. */
static bool gate_is_passive(const struct volume *volume)
{
	return volume->fencing == FENCING_PASSIVE && volume->conf->upper_rid == 0;
}

void volume_await_view(struct volume *volume, bool reads_source)
{
	volume->has_other_writer = reads_source;
	volume_call(volume, gate_run_await_view,
		    (reads_source ? AWAIT_READS_SOURCE : 0) | (gate_is_passive(volume) ? AWAIT_PASSIVE : 0), 0, NULL);
}

void volume_release(struct volume *volume, enum vio_hold hold)
{
	if ((volume->holds & hold) != 0) {
		volume->holds &= ~(uint32_t)hold;
		volume->is_saved &= hold != VIO_HOLD_TXN;
		volume_call(volume, gate_run_release, hold, gate_is_passive(volume), NULL);
		if (volume->holds == 0) {
			volume_ops(volume)->resumed(volume);
		}
		openings_reopen(volume);
	}
}

bool volume_is_overdue(const struct volume *volume)
{
	return volume->vio->shown_overdue > 0 || !LIST_EMPTY(&volume->late_writes);
}

void volume_fail_writes(struct volume *volume, bool is_blind)
{
	*(is_blind ? &volume->blind_ms : &volume->fails_writes_ms) = clock_ms() + VX_LOCAL_MS + VX_DRL_TICK_MS;
	volume_call(volume, gate_run_fail_writes, 0, 0, NULL);
}

void volume_outage(struct volume *volume)
{
	volume_call(volume, stranded_run_outage, 0, 0, NULL);
}

struct volume_slow {
	struct gate_slow slow;
	void (*done)(void *ctx, const char *text);
	void *ctx;
};

static void volume_slow_done(struct lane_call *call)
{
	struct volume_slow *ask = (struct volume_slow *)call;

	ask->done(ask->ctx, ask->slow.text);
	free(ask);
}

void volume_slowest(struct volume *volume, void (*done)(void *ctx, const char *text), void *ctx)
{
	struct volume_slow *ask = record_alloc(1, sizeof(*ask));

	ask->done = done;
	ask->ctx = ctx;
	volume_send(volume, &ask->slow.call, gate_run_slowest, volume_slow_done);
}

/* ---- another configuration ---- */

struct volume_change {
	struct vio_apply apply;
	struct volume *volume;
	uint64_t *map;
	struct gather *gather;
};

static void volume_applied(struct lane_call *call)
{
	struct volume_change *change = (struct volume_change *)call;
	struct volume *volume = change->volume;
	struct gather *gather = change->gather;
	struct volconf *old = volume->conf, *conf = (struct volconf *)(uintptr_t)volume->vio->conf;
	bool other_regions = reshape_is_of_regions(old, conf);

	assert(change->apply.conf == old);
	if (volume->verify != NULL) { /* it begins anew, perhaps with other plexes */
		volume_ops(volume)->reconfigured(volume);
	}
	if (other_regions || old->length != conf->length || !volconf_is_usable(conf) ||
	    !volconf_attaches_are_same(old, conf) || old->zeroing != conf->zeroing ||
	    old->pass.number != conf->pass.number) {
		/* another one begins with all that is left: load_done() */
		volume_ops(volume)->reconfigured(volume);
	}
	for (uint32_t i = old->plexes; i < old->written; i++) { /* V78: no map covers what such a plex has got */
		const struct volconf_plex *plex = volconf_plex(conf, old->plex[i].rid);

		volume->window_ms = plex != NULL && !plex->filling ? clock_ms() : volume->window_ms;
	}
	if (conf->maps.generation != old->maps.generation) {
		bool is_due = volume->window == WINDOW_RECOVERS || volume->saver.has_flushed || volume->log_lost ||
			      volume->map == NULL || bits_count(volume->map, old->regions) > 0;

		volume->copied_ms = is_due ? clock_ms() : volume->window_ms ?: 1; /* 0 would mean no generation */
	}
	volume->conf = conf;
	volume->zeroed = 0;
	volume->confs++;
	volume->bad_blocks.is_reported = false;
	if (other_regions || old->length != conf->length) {
		fine_map_free(&volume->fine);
	}
	if (other_regions) {
		free(volume->map); /* made or read anew before the gate opens, with what was told */
		volume->map = NULL;
		free(volume->differs.told);
		volume->differs.told = NULL;
	}
	if (change->map != NULL) {
		volume_set_map(volume, change->map);
	}
	stale_follow(&volume->stale, conf);
	volume->log_lost = volume->log_lost && conf->logs > 0; /* else V26 */
	plex_losses_update(&volume->losses, old, conf, clock_ms());
	free(change->apply.dropped_recover);
	free(change->apply.column);
	stuck_free(&change->apply.stuck);
	vio_log_free(change->apply.dropped_log);
	conf->before = volume_is_overdue(volume) ? volconf_get(old) : NULL;
	volconf_free(&volume->group->iod->disks, old);
	free(change);
	late_writes_follow(volume);
	gather_end(gather, 0, NULL);
}

void volume_apply(struct volume *volume, struct volconf *conf, uint64_t *map,
		  struct gather *gather)
{
	struct volume_change *change = record_alloc(1, sizeof(*change));

	volconf_take_counters(conf, volume->conf);
	change->apply.conf = conf;
	change->apply.logs_changed = !volconf_logs_are_same(volume->conf, conf);
	volume->spoilt_log = volconf_plex(conf, volume->spoilt_log) != NULL ? volume->spoilt_log : 0;
	change->apply.renews_log = reshape_renews_log(volume->conf, conf);
	if (reshape_is_of_regions(volume->conf, conf)) {
		stuck_init(&change->apply.stuck, conf->regions);
	}
	if (conf->layered && !volume->conf->layered) {
		change->apply.column = record_alloc(1, VX_SUBDISKS_MAX * sizeof(struct vio *));
	}
	change->volume = volume;
	change->map = map;
	change->gather = gather;
	gather_add(gather);
	volume_send(volume, &change->apply.call, vio_run_apply, volume_applied);
}

uint32_t volume_block(const struct volume *volume)
{
	uint32_t block = volume->conf->block;
	const struct volume *lower;

	if (!volume->conf->layered || volume->conf->block_is_fixed) {
		return block;
	}
	LIST_FOREACH(lower, &volume->group->volumes, link)
	{
		if (lower->conf->upper_rid == volume->conf->rid && lower->conf->block > block) {
			block = lower->conf->block;
		}
	}
	return block;
}

uint32_t volume_physical_block(const struct volume *volume)
{
	uint32_t block = volume_block(volume);
	const struct volume *lower;

	for (uint32_t i = 0; i < volume->conf->disks; i++) {
		block = MAX(block, volume->conf->disk[i]->physical_block);
	}
	if (!volume->conf->layered) {
		return MIN(block, VX_BLOCK);
	}
	LIST_FOREACH(lower, &volume->group->volumes, link)
	{
		if (lower->conf->upper_rid == volume->conf->rid) {
			block = MAX(block, volume_physical_block(lower));
		}
	}
	return block;
}

bool volume_writes_through(const struct volume *volume)
{
	const struct volconf *conf = volume->conf;
	bool writes_through = !conf->is_cached;
	const struct volume *lower;

	for (uint32_t i = 0; i < conf->disks; i++) {
		writes_through &= conf->disk[i]->writes_through || volconf_plexes_on(conf, i) == 0;
	}
	for (lower = conf->layered ? LIST_FIRST(&volume->group->volumes) : NULL; lower != NULL; lower = LIST_NEXT(lower, link)) {
		writes_through &= lower->conf->upper_rid != conf->rid || volume_writes_through(lower);
	}
	return writes_through;
}
