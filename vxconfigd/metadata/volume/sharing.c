// SPDX-License-Identifier: GPL-2.0-or-later
/* Decides whether a volume is exclusive or shared (V235). */
#include "vxconfigd/metadata/volume/sharing.h"

#include "base/mutant.h"

/* Subvolumes and stores have no devices. */
bool sharing_is_undeclared(const Vx__Vol *vol)
{
	return !vol->exclusive && !vol->declared_shared && vol->upper_rid == 0 &&
	       vol->store == nullptr && vol->reclaims == 0;
}

void sharing_declare(Vx__Vol *vol, bool is_exclusive)
{
	vol->exclusive = is_exclusive;
	vol->declared_shared = !is_exclusive;
}

void sharing_begin(const Vx__Dg *dg, Vx__Vol *vol)
{
	if (sharing_is_undeclared(vol) && !LIFE_MUTANT(V235_NEW)) {
		sharing_declare(vol, !dg->shares_new_volumes);
	}
}
