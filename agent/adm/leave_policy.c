// SPDX-License-Identifier: GPL-2.0-or-later
/* How a leave that waits follows what Pacemaker is doing. */
#include "agent/adm/leave_policy.h"

#include <string.h>

#include "base/text.h"
#include "base/timeouts.h"

/* Pacemaker begins no transition until all actions of the last one have ended. */
void leave_watch_update(struct leave_watch *watch, const struct transition *transition,
			uint64_t now_ms)
{
	watch->transition = transition != NULL ? *transition : (struct transition){ 0 };

	const struct transition *now = &watch->transition;
	const bool is_taken_back =
		transition != NULL && watch->had_own_stop && !now->wants_own_stop;
	const bool holds_up = (now->has_work || is_taken_back) && !now->is_busy;

	watch->had_own_stop |= now->wants_own_stop;
	watch->held_since_ms = holds_up && watch->holds_up ? watch->held_since_ms : now_ms;
	watch->holds_up = holds_up;
	watch->seen_ms = now_ms;
}

static bool view_has_first(const Vx__View *view, const char *list)
{
	for (size_t i = 0; i < view->n_member; i++) {
		if (text_list_find(view->member[i]->name, list, strcspn(list, " ")) == 0) {
			return true;
		}
	}
	return false;
}

struct leave_advice leave_watch_advise(const struct leave_watch *watch, const Vx__View *view)
{
	const uint64_t held_ms = watch->seen_ms - watch->held_since_ms;
	const char *starting = watch->transition.starting;
	/* After Pacemaker's end Corosync is usually stopped too, and the disks go with it. */
	const bool may_yield = !watch->transition.shuts_down || watch->transition.has_urgent_work;
	struct leave_advice advice = { .all_stop = view->n_member > 1 && held_ms < VX_LEAVE_HELD_MS,
				       .gives_way = may_yield && held_ms >= VX_LEAVE_YIELD_MS };

	while (starting[0] != '\0' && view_has_first(view, starting)) {
		starting = text_list_next(starting);
	}
	advice.starting = starting[0] != '\0' ? starting : NULL;
	for (size_t i = 0; i < view->n_member; i++) {
		advice.all_stop &= view->member[i]->nodeid == view->self ||
				   text_list_has(watch->transition.stopping, view->member[i]->name);
	}
	return advice;
}
