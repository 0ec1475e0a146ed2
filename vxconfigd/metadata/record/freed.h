/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V121: the space that commands have freed lately, in the records of its disks. Pure. */
#ifndef VX_VXCONFIGD_METADATA_RECORD_FREED_H
#define VX_VXCONFIGD_METADATA_RECORD_FREED_H

#include "base/model/record_list.h"
#include "vxha.pb-c.h"

#define FREED_KEEP_S (UINT64_C(24) * 60 * 60)
#define FREED_MAX 8 /* for each disk. Beyond that the oldest two become one that covers both. */

/* Records the space of each subdisk that the change removes, shortens or puts elsewhere. */
void freed_follow(const Vx__Config *before, Vx__Config *after, uint64_t now_s);
/* V247: records that time in each volume that the change shortens; 0 if it cuts off no data. */
void freed_note_cuts(const Vx__Config *before, Vx__Config *after, uint64_t now_s);
/* Returns true if the volume has shrunk lately, and has not grown since. */
bool freed_was_cut(const Vx__Vol *vol, uint64_t now_s);
/* Returns true if a new subdisk that is to get zeroes lies in space that was freed lately. */
bool freed_is_taken(const Vx__Config *before, const Vx__Config *after, uint64_t now_s);

/* Returns true if the two records differ in nothing but their freed space and their host's absence.
 */
bool disks_are_alike(const Vx__Dm *a, const Vx__Dm *b);
/* Compares disks in that way, and records of the other kinds exactly. */
bool records_are_alike(enum record_kind kind, const void *a, const void *b);

#endif
