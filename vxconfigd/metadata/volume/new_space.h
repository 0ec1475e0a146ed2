/* SPDX-License-Identifier: GPL-2.0-or-later */
/* New space in the records: how it follows changes, views and imports (V241, V244). Pure. */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_NEW_SPACE_H
#define VX_VXCONFIGD_METADATA_VOLUME_NEW_SPACE_H

#include "base/model/new_space.h"

void new_space_end(Vx__Vol *vol);
/* The pass with this number has come to that sector. Returns false if that is no news. */
bool new_space_advance(const Vx__Config *config, Vx__Vol *vol, uint64_t number, uint64_t sector);
void new_space_follow(const Vx__Config *before, Vx__Config *after);
/* The configuration is about to get that epoch. Call this before maps_carry(). */
void new_space_carry(Vx__Config *config, uint64_t epoch, bool is_trusted);

/* V243: returns true if the plex is the last log of a volume with blank space. */
bool new_space_needs_log(const Vx__Config *config, const Vx__Plex *plex);

/* V244: makes the volume undecided from that sector on. */
void new_space_doubt(const Vx__Config *config, Vx__Vol *vol, uint64_t first);
/* Does that for all space that still awaits its zeroes. */
void new_space_distrust(Vx__Config *config);
void new_space_stop_undecided(Vx__Config *config);

enum volume_lack : unsigned int {
	LACKS_IMAGE = 1,      /* V203: the rest of a backup */
	LACKS_ALL = 2,	      /* V91: the zeroes of init=zero */
	LACKS_PASS = 4,	      /* V240: the zeroes of a range */
	LACKS_FIRST_SYNC = 8, /* V116: those of the blank space */
	LACKS_DECISION = 16,  /* V244 */
};

/* Returns what the plexes of the volume and of its subvolumes do not hold yet, or 0. */
enum volume_lack volume_lacks(const Vx__Config *config, const Vx__Vol *vol);

#endif
