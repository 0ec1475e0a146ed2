/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V162: which plexes of the subvolumes of a layered volume can be the columns of one mirror, so
 * that no two mirrors share a disk or a failure domain (V80, V192). Pure.
 */
#ifndef VX_VXCONFIGD_PLAN_MIRROR_PAIRING_H
#define VX_VXCONFIGD_PLAN_MIRROR_PAIRING_H

#include <stddef.h>

#include "vxha.pb-c.h"

struct mirror_pairing {
	size_t mirrors, columns;
	Vx__Plex **plex; /* the columns of the first mirror, then those of the second, and so on */
};

/*
 * Returns false, with a reason of at most VX_REASON_MAX bytes, if it finds none. The caller frees
 * out_pairing->plex in both cases.
 */
bool mirror_pairing_find(const Vx__Config *config, const Vx__Vol *vol,
			 struct mirror_pairing *out_pairing, char *out_reason);

#endif
