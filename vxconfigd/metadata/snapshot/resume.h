/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How far an attach, a zeroing or a verification has come, in the records (V120). Pure. */
#ifndef VX_VXCONFIGD_METADATA_SNAPSHOT_RESUME_H
#define VX_VXCONFIGD_METADATA_SNAPSHOT_RESUME_H

#include "vxha.pb-c.h"

/*
 * Records that the volume's operation with that number is complete below the sector. Returns false
 * if there is no such operation, or if it is known to have come that far.
 */
bool resume_advance(Vx__Config *config, Vx__Vol *vol, uint64_t number, uint64_t sector);
/* Makes all operations of the volume start over, because its data has changed without a write. */
void resume_forget(Vx__Config *config, Vx__Vol *vol);
void resume_point_clear(Vx__ResumePoint **point);
/* Removes the resume points that the change makes invalid. */
void resume_follow(const Vx__Config *before, Vx__Config *after);

#endif
