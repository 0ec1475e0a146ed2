// SPDX-License-Identifier: GPL-2.0-or-later
/* How often something that died is started again, and how soon. */
#include "cpg/node/restart.h"

#include <stdbool.h>

/* What dies rarely must not be left alone one day; what is only delayed must not be forgotten while it goes on. */
static bool restart_is_over(const struct restart *restart, const struct restart_rule *rule, uint64_t now_ms)
{
	uint64_t since_ms = rule->max != 0 ? restart->first_ms : restart->last_ms;

	return restart->count == 0 || now_ms - since_ms >= rule->forget_ms;
}

int64_t restart_wait_ms(const struct restart *restart, const struct restart_rule *rule, uint64_t now_ms)
{
	uint64_t wait_ms = rule->wait_ms, due_ms;

	if (restart_is_over(restart, rule, now_ms) || restart->count <= rule->at_once) {
		return 0;
	}
	if (rule->max != 0 && restart->count >= rule->max) {
		return -1;
	}
	for (unsigned int i = rule->at_once + 1; i < restart->count && wait_ms < rule->wait_max_ms; i++) {
		wait_ms *= 2;
	}
	due_ms = restart->last_ms + (wait_ms < rule->wait_max_ms ? wait_ms : rule->wait_max_ms);
	return due_ms > now_ms ? (int64_t)(due_ms - now_ms) : 0;
}

void restart_note(struct restart *restart, const struct restart_rule *rule, uint64_t now_ms)
{
	if (restart_is_over(restart, rule, now_ms)) {
		restart->count = 0;
		restart->first_ms = now_ms;
	}
	restart->count++;
	restart->last_ms = now_ms;
}
