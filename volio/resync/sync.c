// SPDX-License-Identifier: GPL-2.0-or-later
/* Resyncs that this node owns. */
#include "volio/resync/sync.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/fault.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "base/bits.h"
#include "volio/link/cluster.h"
#include "volio/engine/copy.h"
#include "volio/resync/context.h"
#include "volio/resync/map_write.h"
#include "volio/resync/reached.h"
#include "volio/resync/repair_record.h"
#include "volio/resync/resync.h"
#include "volio/resync/window_size.h"
#include "volio/resync/sync_own.h"
#include "volio/resync/task.h"
#include "volio/resync/zero_demand.h"
#include "volio/volume/unreadable.h"
#include "volio/resync/verify.h"
#include "volio/volume/events.h"
#include "volio/volume/volume.h"
#include "volio/volume/throttle.h"

#define SYNC_TRIES 3 /* to copy a window */
#define SYNC_TRIES_REPORTED 10 /* ... while vxconfigd is to record an unreadable block in it */

struct sync {
	struct volume *volume;
	struct resync core;
	struct copy_job copy;
	struct copy_plan plan;
	struct grain_scan grain_scan;
	struct window_size window_size;
	struct reached reached;
	struct zero_demand demand;
	bool is_no_task; /* V242: the recovery was given up, and this only zeroes what is wanted */
	uint64_t planned_ms;
	struct throttle throttle; /* V43 */
	bool is_planned; /* the plan is that of the present window */
	bool copying, clearing; /* the lane, a worker has its part */
	bool failed;		/* the last copy met an error of a disk */
	uint64_t bad_offset;	/* of a window that cannot be read, */
	uint32_t bad_times;	/* so many times */
	uint64_t bad_serial;	/* under that configuration */
	uint32_t failures;	/* since something was copied */
	uint64_t attach[VX_PLEXES_MAX + 1]; /* what is copied becomes clean for these */
	uint32_t attaches;
	bool has_blank;
	bool is_recorded;		/* V220: the log has the regions that were reported as out of sync, ... */
	uint64_t recorded_generation;	/* ... in this generation */
	char plex[VX_NAME_MAX + 1]; /* the only work is to fill this one and perhaps others */
	struct further_plexes further;
	struct pass turn;	    /* for a window (V52) */
	struct loop_timer timer, retry_timer, cancel_timer;
	uint64_t started_ms, told_ms, asked_ms; /* asked: for the window */
	uint64_t copied; /* bytes */
	struct rate rate;
};

static void sync_event(struct sync *sync, enum resync_event_kind kind, uint32_t nodeid,
		       uint64_t serial, int result);

/* V115. A recovery alone copies whole regions, whatever the change maps say. */
static bool sync_needs_scan(const struct volume *volume)
{
	const struct volconf *conf = volume->conf;

	return volconf_has_maps(conf) && conf->zeroing == 0 && (conf->maps.blank != 0 || stale_any(&volume->stale));
}

static void sync_send_window(struct sync *sync, const struct resync_effects *effects)
{
	Vx__Window window = VX__WINDOW__INIT;
	Vx__IodMsg msg = VX__IOD_MSG__INIT;

	window.dgid = sync->volume->group->dgid;
	window.vol_rid = sync->volume->conf->rid;
	window.serial = effects->serial;
	window.offset = effects->offset / VX_SECTOR;
	window.len = effects->length / VX_SECTOR;
	window.clean_from = effects->clean_from / VX_SECTOR;
	window.clean_len = effects->clean_length / VX_SECTOR;
	window.attach = sync->attach;
	window.n_attach = sync->attaches;
	window.differs = sync->volume->differs.heard;
	grain_scan_begin(&sync->grain_scan, sync->volume->conf, effects->serial, effects->offset,
		     effects->window && sync_needs_scan(sync->volume) ? effects->length : 0);
	window.maps = sync->grain_scan.maps;
	sync->volume->sync_serial = effects->serial;
	sync->asked_ms = clock_ms();
	window_size_begin_window(&sync->window_size);
	msg.body_case = VX__IOD_MSG__BODY_WINDOW;
	msg.window = &window;
	sync_send(sync->volume, &msg);
}

/* At most one a second; the first, and the last before it is paused, at once. */
static void sync_send_progress(struct sync *sync)
{
	uint64_t now = clock_ms();
	Vx__Progress progress = VX__PROGRESS__INIT;
	Vx__IodMsg msg = VX__IOD_MSG__INIT;

	if (sync->is_no_task) {
		return;
	}
	if (sync->told_ms != 0 && now - sync->told_ms < VX_TASK_MS &&
	    (sync->core.state != RESYNC_RESTING || sync->turn.state == PASS_WAITS)) {
		return;
	}
	sync->told_ms = now;
	progress.dgid = sync->volume->group->dgid;
	progress.vol_rid = sync->volume->conf->rid;
	progress.done = sync->core.cleaned;
	progress.total = progress.regions = sync->core.total;
	progress.all_regions = sync->core.regions;
	progress.elapsed_ms = now - sync->started_ms;
	progress.plex = sync->plex;
	progress.id = task_number(sync->volume);
	progress.rate = rate_take(&sync->rate, now, sync->copied);
	msg.body_case = VX__IOD_MSG__BODY_PROGRESS;
	msg.progress = &progress;
	sync_send(sync->volume, &msg);
}

/* ---- the effects of the core ---- */

static void sync_free_if_over(struct sync *sync)
{
	bool over = sync->core.state == RESYNC_STOPPED || sync->core.state == RESYNC_DONE;

	if (over && !sync->copying && !sync->clearing) {
		struct volume *volume = sync->volume;

		loop_timer_cancel(&sync->timer);
		loop_timer_cancel(&sync->retry_timer);
		resync_free(&sync->core);
		grain_scan_begin(&sync->grain_scan, NULL, 0, 0, 0);
		free(sync);
		volume_busy_end(volume);
	}
}

/* An attach onto what cannot be read would go on for ever: it ends as after a write error. */
static void sync_give_up(struct sync *sync, int error)
{
	struct volume *volume = sync->volume;
	const struct volconf *conf = volume->conf;

	for (uint32_t i = conf->plexes; i < conf->written; i++) {
		log_err("dg=%s vol=%s plex=%s: the attach failed: no up-to-date plex can be read at %llu: %s; "
			"restore or overwrite the data at that offset, then attach again",
			conf->group, conf->name, conf->plex[i].name,
			(unsigned long long)sync->copy.failed_offset, strerror(-error));
		control_plex_error(volume, conf->plex[i].rid, sync->copy.failed_offset, sync->copy.failed_length,
				   true, error);
	}
}

static void sync_count_unreadable(struct sync *sync, int result)
{
	struct volume *volume = sync->volume;

	if (sync->bad_offset - sync->copy.offset >= sync->copy.length && sync->bad_times > 0) {
		return;
	}
	if (!sync->failed) {
		sync->bad_times = 0;
	} else if (sync->copy.unreadable && !volume->bad_blocks.is_searching) {
		sync->bad_times = volume->confs == sync->bad_serial ? sync->bad_times + 1 : 1;
		sync->bad_serial = volume->confs;
		sync->bad_offset = sync->copy.failed_offset;
		if (sync->bad_times < (volume->bad_blocks.is_reported ? SYNC_TRIES_REPORTED : SYNC_TRIES)) {
			unreadable_search(volume, sync->copy.failed_offset, sync->copy.failed_length); /* V98 */
			return;
		}
		sync->bad_times = 0;
		sync_give_up(sync, result);
	}
}

/* What cannot be written is detached, or another node writes it. */
static bool sync_is_helpless(const struct sync *sync)
{
	return sync->failed && (sync->copy.unreadable || sync->failures >= SYNC_TRIES) &&
	       cluster_may_pass(sync->volume);
}

/* V25: another node may reach what this one does not. It goes on from the map that all know. */
void sync_pass(struct volume *volume)
{
	log_warning("dg=%s vol=%s: this node cannot continue the resync: another node takes it over",
		    volume->conf->group, volume->conf->name);
	sync_stop(volume);
	volume->passed++;
	sync_send_range(volume, ++volume->sync_serial, 0, 0);
}

static void sync_copy_end(struct sync *sync, int result)
{
	struct iod_group *group = sync->volume->group;

	iod_job_end(group->iod, group->shared);
	sync->copying = sync->volume->copying = false;
	if (sync->core.state == RESYNC_STOPPED) {
		sync_start_soon(group); /* what the end of a load could not begin */
		sync_free_if_over(sync);
		return;
	}
	sync->failed = result != 0 && result != -ECANCELED;
	sync->failures = sync->failed ? sync->failures + 1 : result == 0 ? 0 : sync->failures;
	if (sync_is_helpless(sync)) {
		sync_pass(sync->volume);
		return;
	}
	if (result != -ECANCELED && sync->is_planned && !sync->core.is_wanted) {
		sync_count_unreadable(sync, result);
	}
	FAULT(C1_WINDOW);
	if (result == 0 && !sync->core.is_wanted) {
		sync->copied += sync->copy.length;
		window_size_take_latency(&sync->window_size, sync->copy.timed_us / MAX(sync->copy.timed, 1));
		window_size_adapt(&sync->window_size, &sync->plan, sync->core.offset, sync->core.offset + sync->core.window,
			     clock_ms() - sync->planned_ms);
	}
	sync_event(sync, RESYNC_COPIED, 0, 0, result);
}

static void sync_copied(struct lane_call *call)
{
	sync_copy_end((struct sync *)((char *)call - offsetof(struct sync, copy)), call->result);
}

static void sync_on_retry(void *ctx)
{
	struct sync *sync = ctx;

	sync_event(sync, RESYNC_RETRY, 0, 0, 0);
}

static uint64_t sync_copy_bytes(const struct sync *sync)
{
	return sync->throttle.is_set ? sync->throttle.window_bytes : sync->window_size.copy_bytes;
}

static void sync_copy_planned(struct sync *sync, const struct grain_scan *grain_scan)
{
	const struct volume *volume = sync->volume;
	const struct copy_need need = {
		.conf = volume->conf,
		.recover = volume->map,
		.fine = &volume->fine,
		.stale = &volume->stale,
		.grain_scan = grain_scan,
		.offset = sync->core.offset,
		.end = sync->core.offset + sync->core.window,
		.copy_bytes = sync_copy_bytes(sync),
		.hole_bytes = sync->core.is_wanted ? sync->core.window : sync->throttle.is_set ? 0 : sync->window_size.hole_bytes,
		.only_zeroes = sync->core.is_wanted,
	};

	copy_plan_make(&need, &sync->plan);
	sync->is_planned = true;
	sync->planned_ms = clock_ms();
	sync->copy.offset = need.offset;
	sync->copy.length = sync->plan.end - need.offset;
	sync->copy.extent = sync->plan.extent;
	sync->copy.extents = sync->plan.extents;
	sync->copy.depth = window_size_depth(&sync->window_size);
	sync->copy.source_only = cluster_may_pass(volume);
	volume_send(volume, &sync->copy.call, copy_run, sync_copied);
}

static void sync_on_scanned(void *ctx, int result)
{
	struct sync *sync = ctx;

	if (result == 0 && sync->core.state != RESYNC_STOPPED) {
		sync_copy_planned(sync, &sync->grain_scan);
	} else {
		sync_copy_end(sync, result);
	}
}

static void sync_on_cancelled(void *ctx)
{
	sync_copy_end(ctx, -ECANCELED);
}

static void sync_cancel_soon(struct sync *sync)
{
	loop_timer_set(sync->volume->group->iod->loop, &sync->cancel_timer, 0, sync_on_cancelled, sync);
}

static void sync_scan(struct sync *sync)
{
	struct volume *volume = sync->volume;

	if (!grain_scan_counts(&sync->grain_scan, volume->conf)) {
		sync_copy_planned(sync, NULL);
	} else if (!grain_scan_can_read(volume)) {
		sync_cancel_soon(sync);
	} else {
		grain_scan_read(volume, &sync->grain_scan, sync_on_scanned, sync);
	}
}

static void sync_record(void *ctx, int result);

static void sync_copy(struct sync *sync)
{
	struct volume *volume = sync->volume;

	sync->copying = volume->copying = true;
	sync->is_planned = sync->copy.unreadable = false;
	iod_job_begin(volume->group->iod, volume->group->shared); /* also while it is parked */
	sync_record(sync, 0);
}

/* V220: the regions that were reported as out of sync count as changed before they are copied, and again in each generation. */
static void sync_record(void *ctx, int result)
{
	struct sync *sync = ctx;
	struct volume *volume = sync->volume;
	const struct volconf *conf = volume->conf;
	const uint64_t *reported = volume->differs.told;
	const uint64_t generation = volconf_has_maps(conf) ? conf->maps.generation : conf->since;
	struct map_ranges ranges = { 0 };

	if (result != 0 || sync->core.state == RESYNC_STOPPED) {
		sync->is_recorded = false;
		sync_copy_end(sync, result != 0 ? result : -ECANCELED);
		return;
	}
	if ((sync->is_recorded && sync->recorded_generation == generation) || reported == NULL ||
	    bits_next(reported, 0, conf->regions) == conf->regions || !repair_record_is_needed(volume) || LIFE_MUTANT(V220_RECOVERY)) {
		sync_scan(sync);
		return;
	}
	if (!grain_scan_can_read(volume)) {
		sync_cancel_soon(sync);
		return;
	}
	for (uint32_t i = 0; (i = bits_next(reported, i, conf->regions)) < conf->regions; i++) {
		map_ranges_add(&ranges, i * conf->region_bytes, (i + 1) * conf->region_bytes);
	}
	sync->is_recorded = true;
	sync->recorded_generation = generation;
	repair_record(volume, &ranges, MAP_REPAIRED, sync_record, sync);
}

static void sync_cleared(void *ctx)
{
	struct sync *sync = ctx;

	sync->clearing = false;
	if (sync->core.state == RESYNC_STOPPED) {
		sync_free_if_over(sync);
		return;
	}
	if (resync_is_clean(&sync->core)) { /* else it was told meanwhile that they differ (V12) */
		volume_clear_map(sync->volume, sync->core.first, sync->core.last, true);
		stale_clear(&sync->volume->stale, sync->attach, sync->attaches, sync->core.first,
			    sync->core.last);
	}
	sync_event(sync, RESYNC_CLEARED, 0, 0, 0);
}

/* V24: the bits go from the disk first, from this node's memory then, from the others' with the
 * next window. */
static void sync_clear(struct sync *sync, const struct resync_effects *effects)
{
	sync->clearing = map_write_without(sync->volume, effects->first, effects->last, sync_cleared, sync);
	if (!sync->clearing) {
		sync_cleared(sync);
	}
}

static void sync_on_timer(void *ctx)
{
	sync_event(ctx, RESYNC_TIMER, 0, 0, 0);
}

static void sync_finish(struct sync *sync)
{
	struct volume *volume = sync->volume;
	uint64_t ms = clock_ms() - sync->started_ms, regions = sync->core.total;

	FAULT(C2_DONE);
	volume->sync = NULL;
	volume->zeroed = volume->conf->zeroing;
	sync_send_done(volume, regions, ms, sync->attach, sync->attaches, &sync->further);
	sync_free_if_over(sync);
}

/* V43: what the configuration says now counts from the next window on. A recovery that was given up rests, then ends. */
static uint32_t sync_pace(struct sync *sync, bool *out_ends)
{
	const struct volume *volume = sync->volume;
	const struct pace *pace = &volume->conf->pace;

	sync->throttle = throttle_of(volume);

	uint32_t slow_ms = sync->throttle.slow_ms;

	*out_ends = volconf_is_given_up(volume->conf);
	sync->core.paused = pace->paused || *out_ends;
	/* one plex: nothing is copied */
	sync->core.most = volume->conf->written == 1 && volume->conf->zeroing == 0 ? UINT64_MAX : sync_copy_bytes(sync);
	sync->core.slow = slow_ms > 0;
	sync->core.span = volume->conf->zeroing != 0 || volume->fine.parts != NULL ? sync->window_size.span : 0;
	if (sync_needs_scan(volume)) {
		sync->core.span = MIN(sync->window_size.span, grain_scan_window_bytes(volume->conf));
	}
	sync->core.jumps = sync->core.span != 0 && !sync->throttle.is_set;
	return slow_ms;
}

static void sync_on_turn(void *ctx)
{
	sync_event(ctx, RESYNC_GO, 0, 0, 0);
}

/* V52: until it is its turn it rests, as if it were paused. */
static void sync_take_turn(struct sync *sync)
{
	if (!sync->core.paused) {
		sync->core.paused =
			!turnstile_enter(&sync->volume->group->iod->resyncs->windows, &sync->turn, VX_WINDOWS_MAX);
	}
}

/* It keeps its turn while it works in a window, and its place while it rests. */
static void sync_give_turn(struct sync *sync)
{
	struct iod *iod = sync->volume->group->iod;
	enum resync_state state = sync->core.state;
	struct pass *turn;

	if (sync->turn.state == PASS_WAITS ? state == RESYNC_RESTING :
					     state == RESYNC_ASKING || state == RESYNC_COPYING) {
		return;
	}
	turn = turnstile_leave(&iod->resyncs->windows, &sync->turn);
	if (turn != NULL) {
		struct sync *next = (struct sync *)((char *)turn - offsetof(struct sync, turn));

		loop_timer_set(iod->loop, &next->timer, 0, sync_on_turn, next);
	}
}

static void sync_event(struct sync *sync, enum resync_event_kind kind, uint32_t nodeid,
		       uint64_t serial, int result)
{
	const struct resync_event event = { kind, nodeid, serial, result, sync->is_planned ? sync->plan.end : 0 };
	struct resync_effects effects;
	struct iod *iod = sync->volume->group->iod;
	bool ends;
	uint32_t slow_ms = sync_pace(sync, &ends);

	if (kind == RESYNC_TIMER && sync->core.state == RESYNC_PAUSING && sync->core.cleaned == sync->core.total &&
	    sync->volume->conf->zeroing == 0) {
		/* A log that was added meanwhile may have bits of regions that this node had copied already. */
		resync_differs(&sync->core, sync->volume->map);
	}
	sync->is_no_task &= ends;
	zero_demand_feed(&sync->demand, sync->volume, &sync->core);
	sync_take_turn(sync);
	resync_step(&sync->core, &event, &effects);
	if (effects.zeroed) {
		zero_demand_on_zeroed(&sync->demand, sync->volume, &sync->core, clock_ms() - sync->planned_ms);
	}
	zero_demand_feed(&sync->demand, sync->volume, &sync->core);
	slow_ms = resync_has_wanted(&sync->core) ? 0 : slow_ms;
	sync_give_turn(sync);
	sync_send_progress(sync);
	/* Blank space comes last. Its progress is in the log. */
	reached_report(&sync->reached, sync->volume, &sync->core, sync->attach, sync->attaches - sync->has_blank);
	if (sync->core.state == RESYNC_HELD && kind == RESYNC_COPIED &&
	    (sync->failed || sync->volume->holds == 0)) {
		/* A disk failed: vxconfigd detaches the plex, or it was passing. Or the hold is
		 * over already. */
		loop_timer_set(iod->loop, &sync->retry_timer, sync->failed ? VX_TASK_MS : 1,
			       sync_on_retry, sync);
	}
	if (effects.window || effects.release) { /* of no length: given back */
		sync_send_window(sync, &effects);
	}
	if (effects.copy) {
		sync_copy(sync);
	}
	if (effects.clear) {
		sync_clear(sync, &effects);
	}
	if (effects.pause) {
		loop_timer_set(iod->loop, &sync->timer, slow_ms, sync_on_timer, sync);
	}
	if (effects.done) {
		sync_finish(sync);
	} else if (ends && sync->core.state == RESYNC_RESTING) {
		sync_stop(sync->volume);
	}
}

/* ---- from outside ---- */

int resyncs_create(struct resyncs **out_resyncs)
{
	struct resyncs *resyncs = record_alloc(1, sizeof(*resyncs));

	if (resyncs == NULL || notes_create(&resyncs->notes) != 0) {
		free(resyncs);
		return -ENOMEM;
	}
	*out_resyncs = resyncs;
	return 0;
}

void resyncs_free(struct resyncs *resyncs)
{
	if (resyncs != NULL) {
		notes_free(resyncs->notes);
		task_history_free(&resyncs->history);
		free(resyncs);
	}
}

static void sync_take_attaches(struct sync *sync)
{
	struct volume *volume = sync->volume;
	const struct volconf *conf = volume->conf;

	for (uint32_t i = conf->plexes; i < conf->written; i++) {
		sync->attach[sync->attaches++] = conf->plex[i].attach;
		if (sync->plex[0] != '\0') {
			further_plexes_add(&sync->further, conf->plex[i].name, stale_count(&volume->stale, conf->plex[i].attach));
		} else if (bits_next(volume->map, 0, conf->regions) == conf->regions) {
			snprintf(sync->plex, sizeof(sync->plex), "%s", conf->plex[i].name);
		}
	}
}

void sync_start(struct volume *volume)
{
	const struct volconf *conf = volume->conf;
	size_t size = bits_words(conf->regions) * sizeof(uint64_t);
	struct sync *sync = record_alloc(1, sizeof(*sync));
	uint64_t *map = record_alloc(1, size);
	uint32_t member[VX_NODES_MAX], members = cluster_members(volume->group, member);

	assert(volume->sync == NULL && volume->map != NULL);
	memcpy(map, volume->map, size);
	if (conf->zeroing != 0) { /* V91: no map says what is zeroed, so a pass covers all from the resume point on. */
		bits_put_all(map, conf->regions, true);
		bits_put_range(map, 0, volconf_region(conf, conf->pace.zeroed), false);
	}
	stale_or(&volume->stale, map);
	if (!volume->group->shared) {
		member[0] = 0; /* itself, by way of sync_send() */
		members = 1;
	}
	sync->volume = volume;
	sync->started_ms = clock_ms();
	sync->window_size = window_size_first(conf->length);
	sync_take_attaches(sync);
	if (conf->zeroing != 0) {
		sync->attach[sync->attaches++] = conf->zeroing;
	}
	if (conf->maps.blank != 0) {
		sync->attach[sync->attaches++] = conf->maps.blank;
		sync->has_blank = true;
	}
	resync_init(&sync->core, conf->length, conf->region_bytes, conf->regions, map, member,
		    members, volume->sync_serial);
	sync->reached = reached_begin(&sync->core);
	volume->sync = sync;
	volume_busy_begin(volume);
	volume->sync_cut = false;
	sync->is_no_task = volconf_is_given_up(conf);
	if (!sync->is_no_task) {
		log_notice("dg=%s vol=%s: %s%s of %u of %u regions begins", conf->group, conf->name,
			   sync->plex[0] != '\0' ? "attach of " : "resync", sync->plex, sync->core.total,
			   conf->regions);
	}
	sync_send_start(volume);
	sync_event(sync, RESYNC_START, 0, 0, 0);
}

void sync_stop(struct volume *volume)
{
	struct sync *sync = volume->sync;
	const struct resync_event stop = { .kind = RESYNC_STOP };
	struct resync_effects effects;

	verify_stop(volume);
	if (sync == NULL) {
		return;
	}
	volume->sync = NULL;
	log_info("dg=%s vol=%s: resync stops after %u of %u regions", volume->conf->group,
		 volume->conf->name, sync->core.cleaned, sync->core.total);
	resync_step(&sync->core, &stop, &effects);
	sync_give_turn(sync);
	loop_timer_cancel(&sync->timer);
	loop_timer_cancel(&sync->retry_timer);
	sync_free_if_over(sync);
}

void sync_differs(struct volume *volume, const uint64_t *map)
{
	struct sync *sync = volume->sync;

	if (sync != NULL) {
		uint32_t end = volconf_region(volume->conf, MAX(sync->plan.end, 1) - 1) + 1;

		sync->is_recorded = false;
		/* A copy that is under way for an attach leaves the other plexes as they are. */
		if (sync->copying && sync->is_planned && !sync->plan.is_recovery &&
		    bits_next(map, volconf_region(volume->conf, sync->copy.offset), end) < end) {
			sync->core.again = true;
		}
		resync_differs(&sync->core, map);
	} else {
		sync_start_in(volume->group);
	}
}

void sync_cut(struct volume *volume)
{
	volume->sync_cut = volume->sync_cut || volume->sync != NULL || volume->verify != NULL;
	sync_stop(volume);
}

void sync_go(struct volume *volume)
{
	sync_event(volume->sync, RESYNC_GO, 0, 0, 0);
}

void sync_retry(struct volume *volume)
{
	if (volume->sync != NULL) {
		sync_event(volume->sync, RESYNC_RETRY, 0, 0, 0);
	}
	verify_retry(volume);
}

void sync_ack(struct volume *volume, uint32_t from, const Vx__WindowAck *ack)
{
	if (volume->sync != NULL) {
		grain_scan_take_ack(&volume->sync->grain_scan, ack);
		window_size_take_load(&volume->sync->window_size, ack->load);
		sync_event(volume->sync, RESYNC_ACK, from, ack->serial, 0);
	}
	verify_ack(volume, from, ack);
}

void sync_waits_for(const struct volume *volume, char *out, size_t size)
{
	const struct sync *sync = volume->sync;
	size_t used = 0;

	out[0] = '\0';
	if (sync == NULL || sync->core.state != RESYNC_ASKING ||
	    clock_ms() - sync->asked_ms < VX_TASK_MS) { /* an answer takes its time */
		return;
	}
	for (uint32_t i = 0; i < sync->core.members && used < size; i++) {
		if (!sync->core.acked[i]) {
			used += (size_t)snprintf(out + used, size - used, "%snode %s",
						 used > 0 ? ", " : "",
						 cluster_name(volume->group->iod->cluster, sync->core.member[i]));
		}
	}
}
