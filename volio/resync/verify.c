// SPDX-License-Identifier: GPL-2.0-or-later
/* The plexes of a volume are compared while it is used. */
#include "volio/resync/verify.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/log.h"
#include "base/timeouts.h"
#include "base/bits.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "volio/engine/copy.h"
#include "volio/resync/checksums.h"
#include "volio/resync/differs.h"
#include "volio/resync/places.h"
#include "volio/resync/reached.h"
#include "volio/resync/repair_record.h"
#include "volio/resync/resync.h"
#include "volio/resync/window_size.h"
#include "volio/resync/sync_own.h"
#include "volio/resync/task.h"
#include "volio/volume/events.h"
#include "volio/volume/volume.h"
#include "volio/volume/throttle.h"

#define CHECKSUM_PLACES_MAX (VX_PLACES_MAX / 4) /* The result must fit into one message. */
#define WINDOW_UNITS (VX_WINDOW_BYTES / CHECKSUM_UNIT_BYTES + 2)

struct verify {
	struct volume *volume;
	struct resync core; /* of all regions; none of them becomes clean by it */
	struct copy_job compare;
	struct copy_plan plan;
	struct grain_scan grain_scan;
	struct window_size window_size;
	struct reached reached;
	bool comparing; /* the lane has its part */
	uint64_t number;
	struct places places;
	struct checksums checksums;
	struct places repaired, decayed; /* V176 */
	uint64_t generation; /* of the checksums that the comparison takes */
	uint64_t skipped_bytes, checked_bytes;
	bool has_checksums;
	bool has_tie; /* V253 */
	uint64_t *regions; /* with any of them */
	uint64_t *mismatched; /* those in which plexes that could be read have different data */
	uint32_t differs[VX_WINDOW_BYTES / VX_BLOCK];
	uint64_t recorded[howmany(WINDOW_UNITS, 64)]; /* V220: the units of this window that the log has as different */
	uint64_t differs_until;	 /* the end of the last difference that has stayed */
	bool has_scan;		 /* grain_scan is that of this window */
	struct loop_timer timer, retry_timer, cancel_timer;
	uint64_t started_ms, told_ms, compared;
	struct rate rate;
};

static void verify_event(struct verify *verify, enum resync_event_kind kind, uint32_t nodeid,
			 uint64_t serial, int result);

bool verify_is_wanted(const struct volume *volume)
{
	uint64_t number = volume->conf->pace.verify;

	return number != 0 && number != volume->verified.number;
}

/* V174: returns a bit for the plex that the administrator has chosen, or 0. */
static uint32_t verify_chosen(const struct volconf *conf)
{
	for (uint32_t i = 0; i < conf->plexes; i++) {
		if (conf->plex[i].rid == conf->pace.verify_source) {
			return 1u << i;
		}
	}
	return 0;
}

/* No other plex takes the place of a chosen one that was detached. */
static bool verify_fixes(const struct volconf *conf)
{
	return conf->pace.verify_fix && (conf->pace.verify_source == 0 || verify_chosen(conf) != 0);
}

/* Something is to be copied, which comes first, or nobody wants it any more. */
static bool verify_ends(const struct verify *verify)
{
	const struct volume *volume = verify->volume;
	const struct volconf *conf = volume->conf;

	return verify->number != conf->pace.verify || conf->written > conf->plexes ||
	       bits_next(volume->map, 0, conf->regions) < conf->regions;
}

static void verify_send_progress(struct verify *verify)
{
	uint64_t now = clock_ms();
	Vx__Progress progress = VX__PROGRESS__INIT;
	Vx__IodMsg msg = VX__IOD_MSG__INIT;

	if (verify->told_ms != 0 && now - verify->told_ms < VX_TASK_MS &&
	    verify->core.state != RESYNC_RESTING) {
		return;
	}
	verify->told_ms = now;
	progress.dgid = verify->volume->group->dgid;
	progress.vol_rid = verify->volume->conf->rid;
	progress.done = verify->core.cleaned;
	progress.total = progress.regions = progress.all_regions = verify->core.total;
	progress.elapsed_ms = now - verify->started_ms;
	progress.id = task_number(verify->volume);
	progress.rate = rate_take(&verify->rate, now, verify->compared);
	progress.verify = true;
	msg.body_case = VX__IOD_MSG__BODY_PROGRESS;
	msg.progress = &progress;
	sync_send(verify->volume, &msg);
}

/* ---- the end ---- */

static void verify_free_if_over(struct verify *verify)
{
	bool over = verify->core.state == RESYNC_STOPPED || verify->core.state == RESYNC_DONE;

	if (over && !verify->comparing) {
		struct volume *volume = verify->volume;

		loop_timer_cancel(&verify->timer);
		loop_timer_cancel(&verify->retry_timer);
		resync_free(&verify->core);
		grain_scan_begin(&verify->grain_scan, NULL, 0, 0, 0);
		free(verify->regions);
		free(verify->mismatched);
		free(verify);
		volume_busy_end(volume);
	}
}

/* The caller frees the result. */
static Vx__Places *places_message(const struct places *places, uint64_t most)
{
	Vx__Places *message = PROTO_NEW(vx__places, Vx__Places);

	for (size_t i = 0; i < MIN(places->count, most); i++) {
		Vx__Place *place = PROTO_NEW(vx__place, Vx__Place);

		place->offset = places->place[i].offset / VX_SECTOR;
		place->len = places->place[i].length / VX_SECTOR;
		place->plexes = places->place[i].plexes;
		PROTO_ADD(message->place, message->n_place, place);
	}
	message->count = places->count;
	message->len = places->bytes / VX_SECTOR;
	return message;
}

/* verified has what the verification has found besides these places. */
static void verify_send_result(struct volume *volume, const struct places *places, Vx__Verified verified)
{
	const struct volconf *conf = volume->conf;
	Vx__Places *differences = places_message(places, VX_PLACES_MAX);
	Vx__IodMsg msg = VX__IOD_MSG__INIT;
	char *plex[VX_PLEXES_MAX];

	for (uint32_t i = 0; i < conf->plexes; i++) {
		plex[i] = conf->plex[i].name;
	}
	verified.dgid = volume->group->dgid;
	verified.vol_rid = conf->rid;
	verified.number = conf->pace.verify;
	verified.plex = plex;
	verified.n_plex = conf->plexes;
	verified.place = differences->place;
	verified.n_place = differences->n_place;
	verified.places = differences->count;
	verified.len = differences->len;
	msg.body_case = VX__IOD_MSG__BODY_VERIFIED;
	msg.verified = &verified;
	sync_send(volume, &msg);
	proto_free(differences);
}

/* What differs is told as what failed writes left (V12): from there on it is read from the source, and made equal
 * as always. Who hears the result has heard that. */
static void verify_finish(struct verify *verify)
{
	struct volume *volume = verify->volume;
	uint32_t regions = verify->core.regions;
	bool fixes = verify_fixes(volume->conf) && (!verify->has_tie || LIFE_MUTANT(V253_TIE));
	Vx__Verified verified = VX__VERIFIED__INIT;

	volume->verify = NULL;
	sync_send_range(volume, ++volume->sync_serial, 0, 0);
	/* V44: unreadable sectors are rewritten in any case, but the source is copied only if it has each winner. */
	for (size_t i = 0; !fixes && i < bits_words(regions); i++) {
		verify->regions[i] &= ~verify->mismatched[i];
	}

	bool repairs = bits_count(verify->regions, regions) > 0 && volume->conf->plexes > 1;

	if (repairs) {
		differs_found(volume, verify->regions);
	}
	verified.ms = clock_ms() - verify->started_ms;
	verified.fix = fixes && verify->places.count > 0 && volume->conf->plexes > 1;
	verified.rewrites = repairs && !fixes;
	verified.only_unreadable = repairs && bits_count(verify->mismatched, regions) == 0;
	verified.skipped_len = verify->skipped_bytes / VX_SECTOR;
	if (verify->has_checksums) {
		verified.checked_len = verify->checked_bytes / VX_SECTOR;
		verified.repaired = places_message(&verify->repaired, CHECKSUM_PLACES_MAX);
		verified.decayed = places_message(&verify->decayed, CHECKSUM_PLACES_MAX);
		verified.accepts_decay = verify_fixes(volume->conf);
	}
	verify_send_result(volume, &verify->places, verified);
	proto_free(verified.repaired);
	proto_free(verified.decayed);
	verify_free_if_over(verify);
}

/* ---- the effects of the core ---- */

/* V176: what a checksum has decided is no difference any more. */
static void verify_take_units(struct verify *verify)
{
	const struct copy_job *job = &verify->compare;
	const struct volconf *conf = verify->volume->conf;

	for (uint64_t at = roundup(job->offset, CHECKSUM_UNIT_BYTES); at < job->offset + job->length; at += CHECKSUM_UNIT_BYTES) {
		const struct copy_unit *unit = &job->unit[at / CHECKSUM_UNIT_BYTES - job->offset / CHECKSUM_UNIT_BYTES];
		const uint64_t length = MIN(CHECKSUM_UNIT_BYTES, job->offset + job->length - at);
		uint32_t *differs = verify->differs + (at - job->offset) / VX_BLOCK;
		const bool is_decayed = unit->verdict == COPY_DECAYED || (unit->verdict == COPY_DIFFERS && unit->all_contradict);
		uint32_t all_plexes[CHECKSUM_UNIT_BYTES / VX_BLOCK];

		verify->checked_bytes += unit->has_checksum && unit->verdict != COPY_UNSEEN ? length : 0;
		if (unit->verdict != COPY_REPAIRED && !is_decayed) {
			continue;
		}
		struct places *places = unit->verdict == COPY_REPAIRED ? &verify->repaired : &verify->decayed;

		if (places->count == 0) {
			log_warning("dg=%s vol=%s: data near %llu has changed without a write, and %s", conf->group, conf->name,
				    (unsigned long long)at, unit->verdict == COPY_REPAIRED ? "was repaired" : "no plex matches its checksum");
		}
		for (uint64_t i = 0; i < howmany(length, VX_BLOCK); i++) {
			all_plexes[i] = bits_lowest(conf->plexes);
		}
		places_add(places, at, length, is_decayed ? all_plexes : differs);
		if (!is_decayed) {
			memset(differs, 0, howmany(length, VX_BLOCK) * sizeof(*differs));
		}
	}
}

static void verify_take(struct verify *verify)
{
	const struct copy_job *job = &verify->compare;
	uint64_t before = verify->places.count, bytes = verify->places.bytes;

	if (job->unit != NULL) {
		verify_take_units(verify);
	}
	verify->has_tie |= job->has_tie;
	places_add(&verify->places, job->offset, job->length, verify->differs);
	verify->skipped_bytes += verify->plan.end - verify->core.offset - verify->plan.copy_bytes;
	verify->compared += verify->plan.end - verify->core.offset;
	window_size_adapt(&verify->window_size, &verify->plan, verify->core.offset, verify->core.offset + verify->core.window, 0);
	for (uint64_t at = 0; at < job->length && verify->places.bytes > bytes; at += VX_BLOCK) {
		if (verify->differs[at / VX_BLOCK] != 0) {
			uint32_t region = (uint32_t)((job->offset + at) / verify->core.region_bytes);

			bits_put(verify->regions, region, true);
			bits_put(verify->mismatched, region, job->has_mismatch || bits_get(verify->mismatched, region));
		}
	}
	if (before == 0 && verify->places.count > 0) {
		log_warning("dg=%s vol=%s: its plexes differ at %llu", verify->volume->conf->group,
			    verify->volume->conf->name,
			    (unsigned long long)verify->places.place[0].offset);
	}
}

static void verify_compare_end(struct verify *verify, int result)
{
	verify->comparing = false;
	if (verify->core.state == RESYNC_STOPPED) {
		verify_free_if_over(verify);
		return;
	}
	if (result == 0) {
		verify_take(verify);
	}
	verify_event(verify, RESYNC_COPIED, 0, 0, result);
}

static void verify_on_stored(void *ctx, int result)
{
	(void)result; /* The next verification records what this one could not. */
	verify_compare_end(ctx, 0);
}

static void verify_compare_planned(struct verify *verify, const struct grain_scan *grain_scan);
static void verify_on_scanned(void *ctx, int result);

static void verify_store(void *ctx, int result)
{
	struct verify *verify = ctx;
	struct volume *volume = verify->volume;

	(void)result; /* Grains that still count as different only cost copies. */
	if (verify->compare.unit != NULL) {
		checksums_record(&verify->checksums, verify->generation, &verify->compare, verify->compare.votes);
	}
	if (verify->core.state != RESYNC_STOPPED && verify->checksums.is_changed &&
	    verify->plan.end == volume->conf->length && grain_scan_can_read(volume)) {
		checksums_load(&verify->checksums, volume, CHECKSUMS_NO_BLOCK, verify_on_stored, verify);
	} else {
		verify_compare_end(verify, 0);
	}
}

static uint32_t verify_unit_index(const struct verify *verify, uint64_t offset)
{
	return (uint32_t)(offset / CHECKSUM_UNIT_BYTES - verify->compare.offset / CHECKSUM_UNIT_BYTES);
}

static bool verify_block_differs(const struct verify *verify, uint64_t offset)
{
	return verify->differs[(offset - verify->compare.offset) / VX_BLOCK] != 0;
}

/* V220: the grains that were compared to their end, and have no difference left, stop counting as different. */
static void verify_settle(struct verify *verify)
{
	struct volume *volume = verify->volume;
	const struct copy_job *job = &verify->compare;
	const uint64_t grain_bytes = volume->conf->maps.grain_bytes;
	struct map_ranges equal = { 0 };
	bool was_recorded = false;

	for (uint32_t i = 0; i < job->extents && verify->has_scan && grain_scan_counts(&verify->grain_scan, volume->conf); i++) {
		for (uint64_t at = job->extent[i].offset; at < job->extent[i].end; at += VX_BLOCK) {
			const uint32_t unit = verify_unit_index(verify, at);
			const uint64_t start = at - at % grain_bytes, end = at + VX_BLOCK;

			if (verify_block_differs(verify, at) && (job->unit == NULL || job->unit[unit].verdict != COPY_REPAIRED)) {
				verify->differs_until = MAX(verify->differs_until, end);
			}
			was_recorded |= bits_get(verify->recorded, unit) && verify_block_differs(verify, at);
			if (end % grain_bytes != 0 && end < volume->conf->length) {
				continue;
			}
			if ((was_recorded || grain_scan_may_differ(&verify->grain_scan, (uint32_t)(at / grain_bytes))) &&
			    (verify->differs_until <= start || LIFE_MUTANT(V220_LASTS)) && !LIFE_MUTANT(V220_EQUAL)) {
				map_ranges_add(&equal, start, end);
			}
			was_recorded = false;
		}
	}
	if (equal.count > 0 && verify->core.state != RESYNC_STOPPED && grain_scan_can_read(volume)) {
		repair_record(volume, &equal, MAP_REPAIRED, verify_store, verify);
	} else {
		free(equal.range);
		verify_store(verify, 0);
	}
}

/* The window is compared again only if a vote may repair something. */
static void verify_on_recorded(void *ctx, int result)
{
	struct verify *verify = ctx;

	if (result != 0 || verify->core.state == RESYNC_STOPPED) {
		verify_compare_end(verify, -ECANCELED);
	} else if (verify->compare.votes || verify->compare.unit != NULL) {
		verify_compare_planned(verify, verify->has_scan ? &verify->grain_scan : NULL);
	} else {
		verify_settle(verify);
	}
}

/* V220: a difference is in the log before a vote changes a plex. */
static void verify_compared(struct lane_call *call)
{
	struct verify *verify = (struct verify *)((char *)call - offsetof(struct verify, compare));
	const struct copy_job *job = &verify->compare;
	struct map_ranges found = { 0 };

	if (call->result != 0) {
		verify_compare_end(verify, call->result);
		return;
	}
	for (uint64_t at = job->offset; job->recorded != NULL && at < job->offset + job->length; at += VX_BLOCK) {
		if (verify_block_differs(verify, at) && !bits_get(job->recorded, verify_unit_index(verify, at))) {
			map_ranges_add(&found, at, at + VX_BLOCK);
		}
	}
	for (size_t i = 0; i < found.count; i++) {
		bits_put_range(verify->recorded, verify_unit_index(verify, found.range[i].offset),
			       verify_unit_index(verify, found.range[i].end - 1) + 1, true);
	}
	if (found.count == 0) {
		verify_settle(verify);
	} else if (verify->core.state != RESYNC_STOPPED && grain_scan_can_read(verify->volume) && repair_record_is_needed(verify->volume)) {
		repair_record(verify->volume, &found, MAP_DIFFERS, verify_on_recorded, verify);
	} else {
		free(found.range);
		verify_compare_end(verify, -ECANCELED);
	}
}

/* A verification with checksums (V176) reads whole units of them. */
static uint64_t verify_window_bytes(const struct volconf *conf)
{
	return conf->checksums.generation != 0 ? roundup(conf->pace.most, CHECKSUM_UNIT_BYTES) : conf->pace.most;
}

static void verify_on_cancelled(void *ctx);

static void verify_compare_planned(struct verify *verify, const struct grain_scan *grain_scan)
{
	struct volume *volume = verify->volume;
	const struct volconf *conf = volume->conf;
	const struct copy_need need = { .conf = conf,
					.grain_scan = grain_scan,
					.offset = verify->core.offset,
					.end = verify->core.offset + verify->core.window,
					.copy_bytes = verify_window_bytes(conf) };
	const struct copy_plan *plan = &verify->plan;

	copy_plan_compare(&need, &verify->plan);
	verify->compare.offset = plan->extents > 0 ? plan->extent[0].offset : plan->end;
	verify->compare.length = plan->end - verify->compare.offset;
	verify->compare.unit = NULL;
	verify->compare.recorded = repair_record_is_needed(volume) && !LIFE_MUTANT(V220_FOUND) ? verify->recorded : NULL;
	verify->has_scan = grain_scan != NULL;
	verify->has_checksums |= conf->checksums.generation != 0;
	if (grain_scan != NULL && conf->checksums.generation != 0 && plan->extents > 0) {
		const uint64_t block = verify->compare.offset / CHECKSUM_BLOCK_COVERS_BYTES;

		if (checksums_have(&verify->checksums, conf, block)) {
			verify->generation = conf->checksums.generation;
			checksums_supply(&verify->checksums, conf, grain_scan, &verify->compare);
		} else if (grain_scan_can_read(volume)) {
			checksums_load(&verify->checksums, volume, block, verify_on_scanned, verify);
			return;
		} else {
			loop_timer_set(volume->group->iod->loop, &verify->cancel_timer, 0, verify_on_cancelled, verify);
			return;
		}
	}
	verify->compare.extent = plan->extent;
	verify->compare.extents = plan->extents;
	verify->compare.differs = verify->differs;
	verify->compare.votes = verify_fixes(conf);
	verify->compare.chosen = verify_chosen(conf);
	volume_send(volume, &verify->compare.call, copy_run, verify_compared);
}

static void verify_on_scanned(void *ctx, int result)
{
	struct verify *verify = ctx;

	if (result == 0 && verify->core.state != RESYNC_STOPPED) {
		verify_compare_planned(verify, &verify->grain_scan);
	} else {
		verify_compare_end(verify, -ECANCELED);
	}
}

static void verify_on_cancelled(void *ctx)
{
	verify_compare_end(ctx, -ECANCELED);
}

static void verify_compare(struct verify *verify)
{
	struct volume *volume = verify->volume;

	verify->comparing = true;
	memset(verify->recorded, 0, sizeof(verify->recorded));
	if (!grain_scan_counts(&verify->grain_scan, volume->conf)) {
		verify_compare_planned(verify, NULL);
	} else if (!grain_scan_can_read(volume)) {
		loop_timer_set(volume->group->iod->loop, &verify->cancel_timer, 0, verify_on_cancelled, verify);
	} else {
		grain_scan_read(volume, &verify->grain_scan, verify_on_scanned, verify);
	}
}

static void verify_on_timer(void *ctx)
{
	verify_event(ctx, RESYNC_TIMER, 0, 0, 0);
}

static void verify_on_retry(void *ctx)
{
	verify_event(ctx, RESYNC_RETRY, 0, 0, 0);
}

/* V43 holds for it as well. */
static uint32_t verify_pace(struct verify *verify, bool *out_ends)
{
	const struct volconf *conf = verify->volume->conf;
	const struct pace *pace = &conf->pace;
	const struct throttle throttle = throttle_of(verify->volume);

	*out_ends = verify_ends(verify);
	verify->core.paused = pace->paused || *out_ends;
	verify->core.most = verify_window_bytes(conf);
	verify->core.slow = throttle.slow_ms > 0;
	verify->core.span = !volconf_has_maps(conf)			     ? 0 :
			    throttle.is_set ? verify->core.most :
									  MIN(verify->window_size.span, grain_scan_window_bytes(conf));
	return throttle.slow_ms;
}

static void verify_event(struct verify *verify, enum resync_event_kind kind, uint32_t nodeid,
			 uint64_t serial, int result)
{
	const struct resync_event event = { kind, nodeid, serial, result, verify->plan.end };
	struct volume *volume = verify->volume;
	struct loop *loop = volume->group->iod->loop;
	struct resync_effects effects;
	bool ends;
	uint32_t slow_ms = verify_pace(verify, &ends);

	resync_step(&verify->core, &event, &effects);
	verify_send_progress(verify);
	if (verify->places.count == 0 && verify->decayed.count == 0) { /* V120: the next owner is to find the differences again. */
		reached_report(&verify->reached, volume, &verify->core, &verify->number, 1);
	}
	if (verify->core.state == RESYNC_HELD && kind == RESYNC_COPIED && volume->holds == 0) {
		loop_timer_set(loop, &verify->retry_timer, 1, verify_on_retry, verify);
	}
	if (effects.window || effects.release) {
		volume->sync_serial = effects.serial;
		grain_scan_begin(&verify->grain_scan, volume->conf, effects.serial, effects.offset, verify->core.span != 0 ? effects.length : 0);
		sync_send_scan_range(volume, effects.serial, effects.offset, effects.length, verify->grain_scan.maps);
	}
	if (effects.copy) {
		verify_compare(verify);
	}
	if (effects.pause) {
		loop_timer_set(loop, &verify->timer, slow_ms, verify_on_timer, verify);
	}
	if (effects.clear) {
		verify_event(verify, RESYNC_CLEARED, 0, 0, 0);
	} else if (effects.done) {
		verify_finish(verify);
	} else if (ends && verify->core.state == RESYNC_RESTING) {
		verify_stop(volume);
		volume->task_id = 0;
		sync_start_in(volume->group);
	}
}

/* ---- from outside ---- */

void verify_start(struct volume *volume)
{
	const struct volconf *conf = volume->conf;
	uint32_t member[VX_NODES_MAX], members = cluster_members(volume->group, member);
	struct verify *verify;
	uint64_t *map;

	if (conf->plexes < (conf->checksums.generation != 0 && conf->regions > 0 ? 1 : 2)) { /* they were detached meanwhile */
		static const struct places none;

		verify_send_result(volume, &none, (Vx__Verified)VX__VERIFIED__INIT);
		return;
	}
	verify = record_alloc(1, sizeof(*verify));
	map = bits_new(conf->regions);
	verify->regions = bits_new(conf->regions);
	verify->mismatched = bits_new(conf->regions);
	bits_put_range(map, volconf_region(conf, conf->pace.verified), conf->regions, true);
	if (!volume->group->shared) {
		member[0] = 0; /* itself, by way of sync_send() */
		members = 1;
	}
	verify->volume = volume;
	verify->number = conf->pace.verify;
	verify->started_ms = clock_ms();
	verify->window_size = window_size_first(0); /* Only its span counts. */
	resync_init(&verify->core, conf->length, conf->region_bytes, conf->regions, map, member,
		    members, volume->sync_serial);
	verify->reached = reached_begin(&verify->core);
	volume->verify = verify;
	volume_busy_begin(volume);
	log_notice("dg=%s vol=%s: its %u plexes are compared", conf->group, conf->name,
		   conf->plexes);
	verify_event(verify, RESYNC_START, 0, 0, 0);
}

void verify_stop(struct volume *volume)
{
	struct verify *verify = volume->verify;
	const struct resync_event stop = { .kind = RESYNC_STOP };
	struct resync_effects effects;

	if (verify == NULL) {
		return;
	}
	volume->verify = NULL;
	log_info("dg=%s vol=%s: the comparison of its plexes stops after %u of %u regions",
		 volume->conf->group, volume->conf->name, verify->core.cleaned, verify->core.total);
	resync_step(&verify->core, &stop, &effects);
	loop_timer_cancel(&verify->timer);
	loop_timer_cancel(&verify->retry_timer);
	verify_free_if_over(verify);
}

void verify_go(struct volume *volume)
{
	verify_event(volume->verify, RESYNC_GO, 0, 0, 0);
}

void verify_retry(struct volume *volume)
{
	if (volume->verify != NULL) {
		verify_event(volume->verify, RESYNC_RETRY, 0, 0, 0);
	}
}

void verify_ack(struct volume *volume, uint32_t from, const Vx__WindowAck *ack)
{
	if (volume->verify != NULL) {
		grain_scan_take_ack(&volume->verify->grain_scan, ack);
		verify_event(volume->verify, RESYNC_ACK, from, ack->serial, 0);
	}
}

void verify_receive(struct iod *iod, const Vx__Verified *verified)
{
	struct volume *volume = iod_volume(iod, verified->dgid, verified->vol_rid);

	if (volume == NULL) {
		return;
	}
	log_notice("dg=%s vol=%s: its plexes were compared in %llu ms: they differ at %llu places%s",
		   volume->conf->group, volume->conf->name, (unsigned long long)verified->ms,
		   (unsigned long long)verified->places, verified->fix ? " and will be resynchronized" : "");
	volume->verified.number = verified->number;
	volume->verified.places = verified->places + (verified->repaired != NULL ? verified->repaired->count : 0);
	volume->verified.is_fixed = verified->fix || verified->only_unreadable || (verified->places == 0 && volume->verified.places > 0);
	volume->verified.decayed = verified->decayed != NULL && !verified->accepts_decay ? verified->decayed->count : 0;
	task_verified(volume, verified);
	control_verified(volume, verified->number);
}
