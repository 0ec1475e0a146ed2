/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Read policy SELECT (V50): how long each plex takes for a read, and which ones are too slow to be asked. Pure.
 */
#ifndef VX_VOLIO_LATENCY_H
#define VX_VOLIO_LATENCY_H

#include <stdint.h>

#include "base/limits.h"

#define LATENCY_PROBE 64 /* one of so many reads may go to a slow plex: it may be quick again */

/* Zeroes: nothing is known, none is slow. */
struct latency {
	uint64_t sum_us[VX_PLEXES_MAX]; /* of its last reads; older ones fade */
	uint32_t slow;			/* bit set */
	uint32_t reads;
};

/* A read of that plex (an index) took so long. */
void latency_note(struct latency *latency, uint32_t plex, uint64_t us);
/* ... or it failed. */
void latency_note_error(struct latency *latency, uint32_t plex);
/* Where the next read should go, of so many plexes: a bit set, never empty. */
uint32_t latency_choose(struct latency *latency, uint32_t plexes);

#endif
