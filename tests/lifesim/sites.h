/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A group with two sites, and the check of their points in time (V151, V152, V154). */
#ifndef VX_TESTS_LIFESIM_SITES_H
#define VX_TESTS_LIFESIM_SITES_H

#include <stdint.h>

#include "tests/lifesim/faults.h"
#include "vxha.pb-c.h"

/* Without the feature "sites", none of these does anything. */
void sites_set_up(struct host *host);
/* The model is about to adopt the configuration. No volume that it touches has I/O in flight. */
void sites_on_change(const Vx__Config *before, const Vx__Config *after);
/* Ends the run if a detached site has got a write that was issued after its detach. */
void sites_check(void);
/* Returns true if a command has kept a site detached at any time since then. */
bool sites_were_offline(uint64_t since_us);
/* Calls model_lose_unflushed() for the points in time of the detached sites. */
void sites_lose_unflushed(void);
/* The next point in time of that disk's site may lack the writes that are not flushed now. */
void sites_lose_cache(unsigned int disk);

#endif
