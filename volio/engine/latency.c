// SPDX-License-Identifier: GPL-2.0-or-later
/* Read policy SELECT. */
#include "volio/engine/latency.h"

#include "base/bits.h"

#define LATENCY_READS 8	       /* that make an average */
#define LATENCY_NOISE_US 200   /* slow is what takes twice as long as the best, and so much more */
#define LATENCY_ERROR_US 100000

void latency_note(struct latency *latency, uint32_t plex, uint64_t us)
{
	latency->sum_us[plex] += us - latency->sum_us[plex] / LATENCY_READS;
}

void latency_note_error(struct latency *latency, uint32_t plex)
{
	latency_note(latency, plex, LATENCY_ERROR_US);
}

static uint32_t latency_slow(const struct latency *latency, uint32_t plexes)
{
	uint64_t best = UINT64_MAX;
	uint32_t slow = 0;

	for (uint32_t i = 0; i < plexes; i++) {
		best = latency->sum_us[i] < best ? latency->sum_us[i] : best;
	}
	for (uint32_t i = 0; i < plexes; i++) {
		if (latency->sum_us[i] > 2 * best + LATENCY_READS * LATENCY_NOISE_US) {
			slow |= 1u << i;
		}
	}
	return slow;
}

uint32_t latency_choose(struct latency *latency, uint32_t plexes)
{
	if (++latency->reads % LATENCY_PROBE == 0) {
		uint32_t turn = 1u << latency->reads / LATENCY_PROBE % plexes;

		latency->slow = latency_slow(latency, plexes);
		if ((latency->slow & turn) != 0) {
			return turn;
		}
	}
	return bits_lowest(plexes) & ~latency->slow;
}
