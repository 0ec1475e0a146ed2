/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A command that takes several steps finds its records again after a rename (V88). Pure. */
#ifndef VX_VXCONFIGD_METADATA_RECORD_RENAMES_H
#define VX_VXCONFIGD_METADATA_RECORD_RENAMES_H

#include "vxha.pb-c.h"

/* Returns the present name of the record that had this name before, or else the name itself. */
const char *renames_find(const Vx__Config *before, const Vx__Config *now, const char *name);
/* Does that for each operand, also behind a "!". The request must own its operands. */
void renames_follow(const Vx__Config *before, const Vx__Config *now, Vx__Request *request);

#endif
