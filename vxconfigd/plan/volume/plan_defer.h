/* SPDX-License-Identifier: GPL-2.0-or-later */
/* New space in a failure domain that is missing: at a site (V143), or on a host (V196). */
#ifndef VX_VXCONFIGD_PLAN_VOLUME_PLAN_DEFER_H
#define VX_VXCONFIGD_PLAN_VOLUME_PLAN_DEFER_H

#include "vxconfigd/plan/work/plan_work.h"

/*
 * Detaches the new plexes in missing domains, as after a failure, so that the master attaches them
 * when their disks are back. Returns 0, or the error of a message if a volume has no other data.
 */
[[nodiscard]] int plan_defer_missing(struct plan_work *work);
/* Warns that the new space of this detached plex has no data yet, if its site or host is why. */
void plan_defer_warn(struct plan_work *work, const Vx__Plex *plex);

#endif
