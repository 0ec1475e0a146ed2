/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which subdisks a command is to move. The planner moves them, and the utility waits until none is
 * left. Pure.
 */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_MOVE_SELECT_H
#define VX_VXCONFIGD_METADATA_VOLUME_MOVE_SELECT_H

#include "vxha.pb-c.h"

/* request is one of vxevac, vxassist move, vxunreloc and vxsd mv, with at least one operand. */
bool move_selects(const Vx__Request *request, const Vx__Config *config, const Vx__Sd *sd);
/* Returns the temporary plex that has subdisks in place of sd, or NULL. */
Vx__Plex *move_of_subdisk(const Vx__Config *config, const Vx__Sd *sd);

#endif
