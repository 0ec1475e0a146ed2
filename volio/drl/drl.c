// SPDX-License-Identifier: GPL-2.0-or-later
/* The dirty region log of one volume on this node. */
#include "volio/drl/drl.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/format/drl_size.h"
#include "base/limits.h"
#include "base/mutant.h"
#include "base/bits.h"

#define DRL_AHEAD_STEP 8 /* V181: so many regions are marked ahead at a time */
#define DRL_MISS_FRACTION 16 /* V122: of the writes, one in so many may wait for a mark */
#define DRL_MISS_MS 3	     /* A wait counts once more for each such time, ... */
#define DRL_MISS_WEIGHT_MAX 8 /* ... up to this. */

int drl_init(struct drl *drl, uint32_t volume_regions, uint32_t shift, uint32_t age_ticks)
{
	const uint32_t regions = volume_regions << shift;
	struct drl_list *const list[] = { &drl->pending, &drl->marking, &drl->flushing,
					  &drl->clear_wait, &drl->clearing };
	bool failed = false;

	assert(regions > 0 && regions <= DRL_REGIONS_MAX);
	*drl = (struct drl){ .regions = regions,
			     .blocks = drl_map_blocks(volume_regions),
			     .shift = shift,
			     .most = regions,
			     .span = 1,
			     .span_max = 1,
			     .age_ticks = age_ticks };
	drl->state = calloc(regions, sizeof(*drl->state));
	drl->in_flight = calloc(regions, sizeof(*drl->in_flight));
	drl->used = calloc(regions, sizeof(*drl->used));
	drl->stuck = bits_new(regions);
	drl->bits = bits_new(regions);
	changes_init(&drl->changes, volume_regions);
	for (size_t i = 0; i < sizeof(list) / sizeof(list[0]); i++) {
		list[i]->region = calloc(regions, sizeof(uint32_t));
		failed = failed || list[i]->region == NULL;
	}
	if (failed || drl->state == NULL || drl->in_flight == NULL || drl->used == NULL) {
		drl_free(drl);
		return -ENOMEM;
	}
	return 0;
}

void drl_free(struct drl *drl)
{
	free(drl->state);
	free(drl->in_flight);
	free(drl->used);
	free(drl->stuck);
	free(drl->bits);
	changes_free(&drl->changes);
	free(drl->pending.region);
	free(drl->marking.region);
	free(drl->flushing.region);
	free(drl->clear_wait.region);
	free(drl->clearing.region);
	*drl = (struct drl){ 0 };
}

uint32_t drl_fine_shift(uint64_t region_bytes, uint64_t limit_bytes)
{
	uint32_t shift = 0;

	while (limit_bytes > 0 && shift < DRL_PART_SHIFT && limit_bytes / (region_bytes >> (shift + 1)) <= DRL_LIST_MARKS) {
		shift++;
	}
	return shift;
}

bool drl_has_marks(const struct drl *drl, uint32_t first, uint32_t end)
{
	return bits_next(drl->bits, first << drl->shift, end << drl->shift) < end << drl->shift;
}

static void drl_list_add(struct drl *drl, struct drl_list *list, uint32_t region)
{
	assert(list->count < drl->regions);
	list->region[list->count++] = region;
}

static void drl_list_swap(struct drl_list *from, struct drl_list *to)
{
	struct drl_list swap = *to;

	assert(to->count == 0);
	*to = *from;
	*from = swap;
}

static void drl_bit(struct drl *drl, uint32_t region, bool set)
{
	const uint32_t whole = region >> drl->shift;

	assert(bits_get(drl->bits, region) != set);
	drl->volume_marked -= drl_has_marks(drl, whole, whole + 1);
	bits_put(drl->bits, region, set);
	drl->volume_marked += drl_has_marks(drl, whole, whole + 1);
	drl->marked = set ? drl->marked + 1 : drl->marked - 1;
	drl->changed |= 1u << (whole / DRL_BLOCK_BITS);
	if (set && !MUTANT(V38_KEEP)) {
		changes_add(&drl->changes, whole);
	}
}

/* ---- the hot path ---- */

/* The region is to be marked; true: it is, on disk. */
static bool drl_mark(struct drl *drl, uint32_t region)
{
	switch ((enum drl_state)drl->state[region]) {
	case DRL_CLEAN:
	case DRL_CLEARING: /* the log write in flight lacks the bit: the next one brings it back */
		drl->state[region] = DRL_WAITING;
		drl_bit(drl, region, true);
		drl_list_add(drl, &drl->pending, region);
		return false;
	case DRL_WAITING:
	case DRL_MARKING:
		return false;
	case DRL_CLEARWAIT: /* no log write without the bit has begun: it is still on disk */
		drl_bit(drl, region, true);
		drl->state[region] = DRL_DIRTY;
		return true;
	case DRL_FLUSHING:
	case DRL_DIRTY:
		drl->state[region] = DRL_DIRTY;
		return true;
	}
	return false;
}

static void drl_raise_span_max(struct drl *drl, uint32_t regions)
{
	while (2 * drl->span_max <= regions) {
		drl->span_max *= 2;
	}
}

void drl_allow_span(struct drl *drl, uint32_t regions)
{
	drl_raise_span_max(drl, regions);
	drl->ahead_step = MIN(DRL_AHEAD_STEP, drl->span_max / 2);
}

void drl_allow_more(struct drl *drl, uint32_t regions, uint32_t keep_ticks)
{
	drl_raise_span_max(drl, regions);
	drl->keep_ticks_max = keep_ticks;
}

/* Above half of the limit (V51) the writes are spread too widely for larger marks to help. */
static bool drl_has_room(const struct drl *drl)
{
	return drl->most == drl->regions || drl->marked <= drl->most / 2;
}

static void drl_narrow(struct drl *drl)
{
	drl->span = 1;
	drl->keep_ticks = 0;
}

void drl_widen(struct drl *drl, uint32_t *first, uint32_t *last)
{
	drl->writes++;
	if (drl->state[*first] == DRL_CLEAN || drl->state[*last] == DRL_CLEAN) {
		drl->misses += MIN(1 + drl->log_ms / DRL_MISS_MS, DRL_MISS_WEIGHT_MAX);
	}
	if (drl->misses >= VX_DRL_MISSES_MANY) {
		bool are_many = drl->misses > drl->writes / DRL_MISS_FRACTION;

		if (!drl_has_room(drl)) {
			drl_narrow(drl);
		} else if (are_many && drl->span < drl->span_max) {
			drl->span *= 2;
		} else if (are_many) {
			drl->keep_ticks = MIN(2 * MAX(drl->keep_ticks, drl->age_ticks), drl->keep_ticks_max);
		}
		drl->writes = drl->misses = 0;
	}
	*first -= *first % drl->span;
	*last = MIN(*last | (drl->span - 1), drl->regions - 1);
}

/* The marks end at a multiple of the step, so that one log write serves a whole step. */
bool drl_mark_ahead(struct drl *drl, uint32_t region)
{
	const uint32_t step = drl->ahead_step, pending = drl->pending.count;

	if (step == 0 || region == 0 || drl->state[region - 1] == DRL_CLEAN || drl->broken || !drl_has_room(drl)) {
		return false;
	}
	for (uint32_t ahead = region + 1; ahead < MIN((region / step + 2) * step, drl->regions); ahead++) {
		drl->used[ahead] = drl->tick;
		(void)drl_mark(drl, ahead);
	}
	return drl->pending.count > pending;
}

bool drl_begin(struct drl *drl, uint32_t first, uint32_t last)
{
	bool ready = true;

	assert(first <= last && last < drl->regions);
	for (uint32_t region = first; region <= last; region++) {
		assert(drl->in_flight[region] < UINT16_MAX);
		drl->in_flight[region]++;
		drl->used[region] = drl->tick;
		ready = drl_mark(drl, region) && ready;
	}
	return ready;
}

bool drl_ready(const struct drl *drl, uint32_t first, uint32_t last)
{
	for (uint32_t region = first; region <= last; region++) {
		if (drl->state[region] != DRL_DIRTY) {
			return false;
		}
	}
	return true;
}

void drl_end(struct drl *drl, uint32_t first, uint32_t last)
{
	for (uint32_t region = first; region <= last; region++) {
		assert(drl->in_flight[region] > 0);
		drl->in_flight[region]--;
		drl->used[region] = drl->tick;
	}
}

/* ---- events ---- */

/* V11: only regions without a write, and not stuck ones (V12), are chosen to be cleared. */
static bool drl_choose(struct drl *drl, uint32_t age, uint32_t most)
{
	for (uint32_t i = 0; i < drl->regions && drl->flushing.count < most; i++) {
		uint32_t region = drl->cursor, unmarked = 64 - region % 64;

		if (drl->bits[region / 64] >> region % 64 == 0 && region + unmarked < drl->regions && i + unmarked < drl->regions) {
			drl->cursor += unmarked;
			i += unmarked - 1;
			continue;
		}
		drl->cursor = region + 1 == drl->regions ? 0 : region + 1;
		if (drl->state[region] == DRL_DIRTY && (drl->in_flight[region] == 0 || MUTANT(V11_BUSY)) &&
		    drl->tick - drl->used[region] >= age && !bits_get(drl->stuck, region)) {
			drl->state[region] = DRL_FLUSHING;
			drl_list_add(drl, &drl->flushing, region);
		}
	}
	return drl->flushing.count > 0;
}

static void drl_choose_by_age(struct drl *drl, struct drl_effects *effects)
{
	if (drl->flush_busy || drl->broken || drl->marked == 0) {
		return;
	}
	drl->flush_busy = effects->flush = drl_choose(drl, MAX(drl->age_ticks, drl->keep_ticks), drl->regions);
}

/* V51: near the limit regions are cleared without waiting for a tick, those first that were not written since the last. */
static void drl_choose_for_room(struct drl *drl, struct drl_effects *effects)
{
	uint32_t near = drl->most - drl->most / 8, low = drl->most - drl->most / 4;

	if (drl->most < drl->regions && drl->marked > near && drl->pending.count > 0 &&
	    !drl->flush_busy && !drl->broken) {
		drl_choose(drl, 1, drl->marked - low);
		drl->flush_busy = effects->flush = drl_choose(drl, 0, drl->marked - low);
	}
}

static void drl_flush_end(struct drl *drl, bool done, struct drl_effects *effects)
{
	uint32_t kept = 0;

	assert(drl->flush_busy);
	drl->flush_busy = false;
	for (uint32_t i = 0; i < drl->clear_wait.count;
	     i++) { /* those written meanwhile may come again */
		uint32_t region = drl->clear_wait.region[i];

		if (drl->state[region] == DRL_CLEARWAIT) {
			drl->clear_wait.region[kept++] = region;
		}
	}
	drl->clear_wait.count = kept;
	for (uint32_t i = 0; i < drl->flushing.count; i++) {
		uint32_t region = drl->flushing.region[i];

		if (drl->state[region] != DRL_FLUSHING) {
			continue; /* written meanwhile */
		}
		if (done) {
			uint32_t idle_ticks = drl->tick - drl->used[region];

			if (!effects->cleared || idle_ticks < effects->idle_ticks) {
				effects->idle_ticks = idle_ticks;
			}
			effects->cleared = true;
			drl->state[region] = DRL_CLEARWAIT;
			drl_bit(drl, region, false);
			drl_list_add(drl, &drl->clear_wait, region);
		} else {
			drl->state[region] = DRL_DIRTY;
		}
	}
	drl->flushing.count = 0;
}

static void drl_log_end(struct drl *drl, bool done)
{
	assert(drl->writing_blocks != 0);
	for (uint32_t i = 0; i < drl->marking.count; i++) {
		uint32_t region = drl->marking.region[i];

		assert(drl->state[region] == DRL_MARKING);
		if (done) {
			drl->state[region] = DRL_DIRTY;
		} else {
			drl->state[region] = DRL_WAITING;
			drl_list_add(drl, &drl->pending, region);
		}
	}
	for (uint32_t i = 0; i < drl->clearing.count; i++) {
		uint32_t region = drl->clearing.region[i];

		if (drl->state[region] == DRL_CLEARING) {
			drl->state[region] = DRL_CLEAN; /* a bit too many on disk does no harm */
		}
	}
	drl->marking.count = drl->clearing.count = 0;
	drl->writing_blocks = 0;
	drl->broken = !done; /* DRL_RESTART writes every block again */
}

static void drl_log_begin(struct drl *drl, struct drl_effects *effects)
{
	if (drl->writing_blocks != 0 || drl->broken || drl->changed == 0) {
		return;
	}
	if (drl->marked > drl->most && drl->flush_busy) {
		return; /* V51: new marks go with the write that clears others */
	}
	drl_list_swap(&drl->pending, &drl->marking);
	for (uint32_t i = 0; i < drl->marking.count; i++) {
		assert(drl->state[drl->marking.region[i]] == DRL_WAITING);
		drl->state[drl->marking.region[i]] = DRL_MARKING;
	}
	for (uint32_t i = 0; i < drl->clear_wait.count; i++) {
		uint32_t region = drl->clear_wait.region[i];

		if (drl->state[region] == DRL_CLEARWAIT) {
			drl->state[region] = DRL_CLEARING;
			drl_list_add(drl, &drl->clearing, region);
		}
	}
	drl->clear_wait.count = 0;
	drl->writing_blocks = drl->changed;
	drl->changed = 0;
	effects->write_blocks = drl->writing_blocks;
}

void drl_step(struct drl *drl, enum drl_event event, struct drl_effects *out_effects)
{
	*out_effects = (struct drl_effects){ 0 };
	switch (event) {
	case DRL_POLL:
		drl_choose_for_room(drl, out_effects);
		break;
	case DRL_TICK:
		drl->tick++;
		drl->writes = drl->misses = 0;
		if (drl->marked == 0) {
			drl_narrow(drl);
		}
		drl_choose_by_age(drl, out_effects);
		break;
	case DRL_LOG_DONE:
	case DRL_LOG_FAILED:
		drl_log_end(drl, event == DRL_LOG_DONE);
		drl_choose_for_room(drl, out_effects);
		break;
	case DRL_FLUSH_DONE:
	case DRL_FLUSH_FAILED:
		drl_flush_end(drl, event == DRL_FLUSH_DONE, out_effects);
		break;
	case DRL_RESTART:
		drl->broken = false;
		drl->changed = (1u << drl->blocks) - 1;
		break;
	case DRL_CLEAR_ALL:
		if (!drl->flush_busy) {
			drl->flush_busy = out_effects->flush = drl_choose(drl, 0, drl->regions);
		}
		break;
	}
	drl_log_begin(drl, out_effects);
}

void drl_stick(struct drl *drl, uint32_t region)
{
	if (MUTANT(V10_STUCK) && drl->state[region] == DRL_CLEAN) {
		drl_stick_found(drl, region);
		return;
	}
	bits_put(drl->stuck, region, true);
	(void)drl_mark(drl, region);
}

void drl_stick_found(struct drl *drl, uint32_t region)
{
	assert(drl->state[region] == DRL_CLEAN);
	bits_put(drl->stuck, region, true);
	drl->state[region] = DRL_DIRTY;
	drl_bit(drl, region, true);
}

void drl_unstick(struct drl *drl, uint32_t region)
{
	bits_put(drl->stuck, region, false);
}

void drl_since(struct drl *drl, uint64_t since)
{
	assert(drl->writing_blocks == 0);
	if (drl->changes.since == since) {
		return;
	}
	changes_follow(&drl->changes, since, NULL);
	for (uint32_t region = 0; (region = bits_next(drl->bits, region, drl->regions)) < drl->regions; region++) {
		changes_add(&drl->changes, region >> drl->shift);
	}
}

void drl_forget_change(struct drl *drl, uint32_t bit)
{
	bits_put(drl->changes.map, bit, false);
	drl->changed |= 1u;
}

bool drl_is_idle(const struct drl *drl)
{
	return drl->writing_blocks == 0 && !drl->flush_busy;
}

bool drl_is_clean(const struct drl *drl)
{
	return drl_is_idle(drl) && !drl->broken && drl->marked == 0;
}
