/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V97: when the I/O of a disk shows that it is failing. Pure; times are those of clock_ms(). */
#ifndef VX_VOLIO_CONFIG_HEALTH_POLICY_H
#define VX_VOLIO_CONFIG_HEALTH_POLICY_H

#include <stdint.h>

#define HEALTH_STRIKES 3

/* Zeroes: nothing is known. */
struct health_history {
	uint64_t strike_ms[HEALTH_STRIKES]; /* the newest first */
	uint64_t silent_ms;		    /* when the disk last failed a probe */
	uint32_t slow_rounds, quick_rounds;
};

/* The transfers that a disk has completed in one round of VX_HEALTH_ROUND_MS, and their time. */
struct health_load {
	uint64_t count, us;
};

enum health_speed { SPEED_UNKNOWN, SPEED_SLOW, SPEED_QUICK };

/*
 * Transfers to the disk have failed, and it has then answered a probe, or not. Returns true if the
 * disk is failing. The errors of a disk that is unreachable, or just back, are its path's.
 */
bool health_on_errors(struct health_history *history, bool has_answered, uint64_t now_ms);
/* Compares a disk with a disk of its mirror. */
enum health_speed health_compare(struct health_load disk, struct health_load mirror);
/* Takes the result of a round. Returns SPEED_UNKNOWN unless several rounds have agreed. */
enum health_speed health_on_round(struct health_history *history, enum health_speed speed);

#endif
