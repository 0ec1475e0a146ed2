/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How the resync of a volume is to go (V43), and how quickly it does. Pure.
 *
 * What was asked for is in the volume's record, so every node knows it, and whoever owns the resync next.
 */
#ifndef VX_VOLIO_PACE_H
#define VX_VOLIO_PACE_H

#include <stdbool.h>
#include <stdint.h>

#include "vxha.pb-c.h"

struct pace {
	bool paused;
	bool given_up;	  /* nothing is copied for the recovery map alone: its bits stay */
	uint32_t slow_ms; /* between two windows; 0: as vxha.conf says */
	uint64_t most;	  /* bytes of a window */
	uint64_t verify;  /* number of a comparison that is asked for (V44), 0: none */
	bool verify_fix;
	bool has_differences; /* V221: the last verification has left some */
	bool verify_takes_all;	/* V177 */
	uint64_t verify_source; /* V174: the record id of the plex that a repair copies; 0: none */
	uint64_t zeroed, verified; /* V120: the bytes that are done */
	bool is_set; /* any of them but a comparison, so that the end of the resync is to be told */
};

struct pace pace_of(const Vx__Config *config, const Vx__Vol *vol);

/* Bytes a second, over the last seconds. */
struct rate {
	uint64_t bytes, at_ms; /* when it was taken last */
	uint64_t per_s;
};

/* bytes: since the start. Not more often than once a second. */
uint64_t rate_take(struct rate *rate, uint64_t now_ms, uint64_t bytes);
/* How long it takes for so many more; 0: nobody knows. */
uint64_t rate_left_ms(uint64_t per_s, uint64_t bytes);

#endif
