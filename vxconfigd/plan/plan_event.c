// SPDX-License-Identifier: GPL-2.0-or-later
/* The changes that vxiod's copy-on-write asks for. */
#include "vxconfigd/plan/plan_event.h"

#include <inttypes.h>
#include <stdio.h>
#include <sys/param.h>

#include "base/errors.h"
#include "vxconfigd/metadata/record/touched.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/plan/plan.h"
#include "vxconfigd/plan/snapshot/plan_link.h"
#include "vxconfigd/plan/work/plan_end.h"

#define GROWTH_MIN_SECTORS (2 * COW_REGION_SECTORS)

/* The cache grows as vxassist would grow it, by less if there is no room for the whole step. */
static int cache_grow(const Vx__Config *config, const struct plan_env *env, const Vx__Vol *vol,
		      struct plan **out_plan)
{
	const Vx__Store *store = vol->store;
	uint64_t room =
		store->autogrow && store->max_len > vol->len ? store->max_len - vol->len : 0;
	uint64_t step = MIN(room, MAX(store->grow_len ?: vol->len / 5, GROWTH_MIN_SECTORS));
	Vx__Request request = request_of_verb(VERB_vxassist_growby);
	char length[24], *operand[] = { vol->name, length };
	int error = -VX_E_STALE;

	request.group = config->dg->name;
	request.operand = operand;
	request.n_operand = VX_COUNT_OF(operand);
	for (; error != 0 && step >= COW_REGION_SECTORS; step /= 2) {
		Vx__Reply *reply = PROTO_NEW(vx__reply, Vx__Reply);

		snprintf(length, sizeof(length), "%" PRIu64, step - step % COW_REGION_SECTORS);
		error = plan_make(config, &request, env, out_plan, reply);
		proto_free(reply);
	}
	return error;
}

/* This suspends no volume, because the one that has failed may hang. V133 orders the change. */
static void links_invalidate(struct plan_work *work, const Vx__Vol *store,
			     const Vx__IodInstant *event)
{
	bool has_failed = event->need == VX__INSTANT_NEED__INSTANT_FAILED;

	for (Vx__Vol *vol = NULL; (vol = link_next_user(work->after, store, vol)) != NULL;) {
		Vx__Link *link = vol->link;
		bool is_meant = has_failed ? link->source_rid == event->source_rid &&
						     event->first <= link->id &&
						     link->id <= event->last
					   : link->id == event->last;

		if (is_meant && link_is_valid(work->after, link) && !volume_is_restoring(vol)) {
			link->fault = has_failed ? VX__LINK_FAULT__LINK_FAILED
						 : VX__LINK_FAULT__LINK_OVERFLOWED;
		}
	}
}

/* V137: a new generation leaves the fill's own writes out of the next refresh. */
static void fill_end(struct plan_work *work, const Vx__Vol *store, const Vx__IodInstant *event)
{
	Vx__Vol *vol = link_next_user(work->after, store, NULL);

	if (vol == NULL || vol->link->id != event->first ||
	    !link_is_valid(work->after, vol->link)) {
		return;
	}
	if (event->last == 0 && !volume_is_restoring(vol) && volume_is_started(vol) &&
	    snapshot_is_tracked(work->after, vol) && volume_has_maps(work->after, vol)) {
		vol->snapshot_since = maps_next_generation(work->after, vol);
	}
	plan_link_remove(work, vol);
	(void)plan_links_finish(work); /* It refuses only what a command can ask for. */
}

static void event_apply(struct plan_work *work, const Vx__IodInstant *event)
{
	Vx__Vol *vol = config_vol_rid(work->after, event->vol_rid);

	if (event->need == VX__INSTANT_NEED__INSTANT_FORMATTED) {
		vol->store->is_formatted |= vol->store->id == event->first;
	} else if (event->need == VX__INSTANT_NEED__INSTANT_FILLED) {
		fill_end(work, vol, event);
	} else if (event->need != VX__INSTANT_NEED__INSTANT_GROW) {
		links_invalidate(work, vol, event);
	}
}

int plan_instant_event(const Vx__Config *config, const struct plan_env *env,
		       const Vx__IodInstant *event, struct plan **out_plan)
{
	const Vx__Vol *vol = config_vol_rid(config, event->vol_rid);
	bool may_grow = event->need == VX__INSTANT_NEED__INSTANT_GROW ||
			event->need == VX__INSTANT_NEED__INSTANT_FULL;
	bool is_of_length = may_grow || event->need == VX__INSTANT_NEED__INSTANT_OVERFLOW;

	if (vol == NULL || vol->store == NULL || (is_of_length && vol->len != event->first)) {
		return -VX_E_STALE;
	}
	if (may_grow && cache_grow(config, env, vol, out_plan) == 0) {
		return 0;
	}
	Vx__Config excerpt = VX__CONFIG__INIT;
	struct plan_work work =
		plan_automatic_begin(plan_records_of(config, env, vol->rid, &excerpt), env);
	struct plan *plan = NULL;

	event_apply(&work, event);

	const int error = plan_automatic_end(&work, true, &plan);

	touched_free(&excerpt);
	if (error != 0 || delta_is_empty(plan->delta)) {
		plan_free(plan);
		return -VX_E_STALE;
	}
	*out_plan = plan;
	return 0;
}
