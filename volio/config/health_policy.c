// SPDX-License-Identifier: GPL-2.0-or-later
/* When a disk is failing. */
#include "volio/config/health_policy.h"

#include <string.h>

#include "base/timeouts.h"

#define SLOW_FACTOR 20
#define SLOW_FLOOR_US 100000
#define SLOW_SAMPLES 5
#define SLOW_ROUNDS 3

bool health_on_errors(struct health_history *history, bool has_answered, uint64_t now_ms)
{
	if (!has_answered) {
		history->silent_ms = now_ms;
	}
	if (history->silent_ms != 0 && now_ms - history->silent_ms < VX_HEALTH_RETURN_MS) {
		return false;
	}
	memmove(history->strike_ms + 1, history->strike_ms,
		(HEALTH_STRIKES - 1) * sizeof(history->strike_ms[0]));
	history->strike_ms[0] = now_ms;

	uint64_t oldest_ms = history->strike_ms[HEALTH_STRIKES - 1];

	return oldest_ms != 0 && now_ms - oldest_ms < VX_HEALTH_STRIKES_MS;
}

enum health_speed health_compare(struct health_load disk, struct health_load mirror)
{
	if (disk.count < SLOW_SAMPLES || mirror.count < SLOW_SAMPLES) {
		return SPEED_UNKNOWN;
	}

	uint64_t mean_us = disk.us / disk.count;

	return mean_us >= SLOW_FLOOR_US && mean_us / SLOW_FACTOR >= mirror.us / mirror.count
		       ? SPEED_SLOW
		       : SPEED_QUICK;
}

enum health_speed health_on_round(struct health_history *history, enum health_speed speed)
{
	if (speed == SPEED_UNKNOWN) {
		return speed;
	}
	history->slow_rounds = speed == SPEED_SLOW ? history->slow_rounds + 1 : 0;
	history->quick_rounds = speed == SPEED_QUICK ? history->quick_rounds + 1 : 0;
	return history->slow_rounds + history->quick_rounds >= SLOW_ROUNDS ? speed : SPEED_UNKNOWN;
}
