/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Large mirrors without a dirty region log, and what the crash of a node costs them. Pure. */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_UNLOGGED_H
#define VX_VXCONFIGD_METADATA_VOLUME_UNLOGGED_H

#include "vxha.pb-c.h"

#define UNLOGGED_TEXT_SIZE 160

/* Returns true if the volume is such a mirror, and then describes the cost in out_text. */
bool volume_lacks_log(const Vx__Config *config, const Vx__Vol *vol, char *out_text);

#endif
