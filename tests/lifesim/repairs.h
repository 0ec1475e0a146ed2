/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The story with repairs of stopped volumes (--repairs): V156 to V159. */
#ifndef VX_TESTS_LIFESIM_REPAIRS_H
#define VX_TESTS_LIFESIM_REPAIRS_H

#include "tests/lifesim/world.h"
#include "vxha.pb-c.h"

extern bool repairs_are_played;

/*
 * Sometimes takes the last up-to-date plex from a volume, gives it back, and reads the data. The
 * configuration supplies a dissociated plex. Without --repairs it does nothing.
 */
void repairs_step(struct host *host, const Vx__Config *config);

#endif
