/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Planning for vxmend, and for the option of vxplex that names a plex's volume. */
#ifndef VX_VXCONFIGD_PLAN_MEND_H
#define VX_VXCONFIGD_PLAN_MEND_H

#include "vxconfigd/plan/work/plan_work.h"

/* Refuses a plex that does not belong to the volume of --volume, if the request has that option. */
[[nodiscard]] int plan_check_plex_volume(struct plan_work *work, const Vx__Plex *plex);

#endif
