/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a transaction needs of the volumes that it suspends, beside quiet (docs/design/DESIGN.md V32, V35, V46). Pure. */
#ifndef VX_VXCONFIGD_QUIESCE_H
#define VX_VXCONFIGD_QUIESCE_H

#include "vxha.pb-c.h"

/* Fills the lists of suspend from its vol_rid: volumes of before that are otherwise in after. */
void quiesce_needs(const Vx__Config *before, const Vx__Config *after, Vx__IodSuspend *suspend);
/* T28: the same for a deport, after which a node must write nothing. */
void quiesce_needs_for_deport(Vx__IodSuspend *suspend);
/* Frees these lists. */
void quiesce_needs_free(Vx__IodSuspend *suspend);

#endif
