/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * FastResync in the records (T19): since when the log of a volume keeps what was written, and which
 * plexes lack only that. Pure.
 */
#ifndef VX_VXCONFIGD_SINCE_H
#define VX_VXCONFIGD_SINCE_H

#include <stdbool.h>
#include <stdint.h>

#include "vxha.pb-c.h"

/* Generations begin and end as it follows from the change that made before into after. */
void since_follow(const Vx__Config *before, Vx__Config *after);

/* T30: begins a generation for a plex that was up to date until now, while its volume was stopped and CLEAN. */
void since_begin_equal(Vx__Config *config, Vx__Vol *vol, Vx__Plex *plex);

/* V41: the content goes on in the view of that epoch. With end_all, all generations end. */
void since_carry(Vx__Config *config, uint64_t epoch, bool end_all);

#endif
