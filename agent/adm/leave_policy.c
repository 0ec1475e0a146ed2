// SPDX-License-Identifier: GPL-2.0-or-later
/* What a leave waits for on its own node, and how it follows Pacemaker. */
#include "agent/adm/leave_policy.h"

#include <string.h>

#include "base/model/volume.h"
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

	watch->is_known = transition != NULL;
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

static bool watch_needs_end(const struct leave_watch *watch)
{
	/* After Pacemaker's end Corosync is usually stopped too, and the disks go with it. */
	const bool may_yield = !watch->transition.shuts_down || watch->transition.has_urgent_work;

	return may_yield && watch->seen_ms - watch->held_since_ms >= VX_LEAVE_YIELD_MS;
}

struct leave_advice leave_watch_advise(const struct leave_watch *watch, const Vx__View *view)
{
	const uint64_t held_ms = watch->seen_ms - watch->held_since_ms;
	const char *starting = watch->transition.starting;
	struct leave_advice advice = { .all_stop = view->n_member > 1 && held_ms < VX_LEAVE_HELD_MS,
				       .gives_way = watch_needs_end(watch) };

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

bool leave_has_unlogged_mirrors(const Vx__IodReport *report)
{
	for (size_t i = 0; i < report->n_vol; i++) {
		const Vx__VolInfo *volume = report->vol[i];

		/* The master may be starting a stopped volume (T32). */
		if (!volume->is_private &&
		    (!volume_info_is_started(volume) ||
		     (volume->mirrors_up_to_date > 1 && volume->logs == 0))) {
			return true;
		}
	}
	return false;
}

/* ---- timed-out transfers (V54) ---- */

static bool group_is_shared(const Vx__IodReport *report, const char *group)
{
	for (size_t i = 0; i < report->n_vol; i++) {
		if (strcmp(report->vol[i]->group, group) == 0) {
			return !report->vol[i]->is_private;
		}
	}
	return false;
}

bool leave_open_is_hang(const Vx__IodReport *report, const Vx__OpenBy *open)
{
	return strcmp(open->how, "overdue") == 0 && group_is_shared(report, open->group);
}

enum leave_hang leave_hang_of(const Vx__IodReport *report)
{
	bool hangs = false, is_used = false;

	for (size_t i = 0; i < report->n_open; i++) {
		const Vx__OpenBy *open = report->open[i];

		if (leave_open_is_hang(report, open)) {
			hangs = true;
		} else if (!open->yields &&
			   strcmp(open->how, "hold") != 0) { /* A leave ends those. */
			is_used |= group_is_shared(report, open->group);
		}
	}
	if (!hangs) {
		return LEAVE_HANG_NONE;
	}
	return is_used ? LEAVE_HANG_IN_USE : LEAVE_HANG_UNUSED;
}

/*
 * A disk may hang for any time, and a stop that times out gets the node fenced. So the stop gives
 * way although Pacemaker has no other work. But Pacemaker must not take the node for stopped while
 * an application uses it; only a node that exports disks gives way then, as in any wait of R32.
 */
bool leave_hang_gives_way(enum leave_hang hang, const struct leave_watch *watch, bool exports)
{
	switch (hang) {
	case LEAVE_HANG_NONE:
		break;
	case LEAVE_HANG_IN_USE:
		return exports && watch_needs_end(watch);
	case LEAVE_HANG_UNUSED:
		return (watch->is_known && !watch->transition.shuts_down) || watch_needs_end(watch);
	}
	return false;
}
