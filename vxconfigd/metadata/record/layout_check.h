/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What config_check() asks of a subdisk move (V82) and of a relayout (V160). Pure. */
#ifndef VX_VXCONFIGD_METADATA_RECORD_LAYOUT_CHECK_H
#define VX_VXCONFIGD_METADATA_RECORD_LAYOUT_CHECK_H

#include "vxha.pb-c.h"

/* Returns true if the subdisks, sorted by column and offset, and the state fit a temporary plex. */
bool move_is_valid(const Vx__Plex *temporary, Vx__Sd *const *sd, size_t count);
bool relayout_is_valid(const Vx__Vol *vol);

#endif
