// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * R55: aborts a member without quorum on which Pacemaker waits for a stop. The frozen I/O then
 * fails, so that the stop can end.
 */
#include "cpg/node/node_inner.h"

#include "base/mutant.h"

#define QUERY_MS 2000	 /* between two queries of Pacemaker */
#define PATIENCE_MS 6000 /* far below Pacemaker's default time-out of a stop, which is 20 s */

static bool no_quorum_is_frozen(const struct node *node)
{
	enum view_state state = view_state(node->core);

	return (state == VS_MEMBER || state == VS_LEAVING) && !view_is_quorate(node->core);
}

static void no_quorum_on_answer(void *ctx, enum pacemaker_answer answer)
{
	struct node *node = ctx;
	struct node_no_quorum *watch = &node->no_quorum;

	watch->is_asking = false;
	if (answer == PACEMAKER_NO || !no_quorum_is_frozen(node)) {
		watch->stop_seen_ms = 0;
	} else if (answer != PACEMAKER_YES) {
		return;
	} else if (watch->stop_seen_ms == 0) {
		watch->stop_seen_ms = clock_ms();
	} else if (clock_ms() - watch->stop_seen_ms >= PATIENCE_MS && !LIFE_MUTANT(R55_STOP)) {
		node->abort_meant = true;
		node_abort(node, "quorum is lost, and no-quorum-policy is not freeze");
	}
}

static void no_quorum_on_timer(void *ctx)
{
	struct node *node = ctx;
	struct node_no_quorum *watch = &node->no_quorum;

	if (!no_quorum_is_frozen(node)) {
		return;
	}
	if (!watch->is_asking) {
		watch->is_asking =
			pacemaker_stops_without_quorum(node->pacemaker, node_self_name(node),
						       no_quorum_on_answer, node) == 0;
	}
	loop_timer_set(node->loop, &watch->timer, QUERY_MS, no_quorum_on_timer, node);
}

void node_no_quorum_update(struct node *node)
{
	struct node_no_quorum *watch = &node->no_quorum;

	if (!no_quorum_is_frozen(node)) {
		watch->stop_seen_ms = 0;
		loop_timer_cancel(&watch->timer);
	} else if (!watch->timer.armed) {
		loop_timer_set(node->loop, &watch->timer, QUERY_MS, no_quorum_on_timer, node);
	}
}
