/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Planning for the plexes and the length of a stopped volume (V156 to V159). Each function returns
 * 0, or the error of the message that it has added.
 */
#ifndef VX_VXCONFIGD_PLAN_VOLUME_PLAN_STOPPED_H
#define VX_VXCONFIGD_PLAN_VOLUME_PLAN_STOPPED_H

#include "vxconfigd/plan/work/plan_work.h"

/* Refuses a volume that has no data plex. */
[[nodiscard]] int plan_check_has_plex(struct plan_work *work, const Vx__Vol *vol);

/* Returns true if vxplex att only associates plexes with the volume. */
bool volume_only_associates(const Vx__Vol *vol);
/* V157: the plex is dissociated, or a detached one of the volume. Nothing is copied. */
[[nodiscard]] int plan_stopped_associate(struct plan_work *work, Vx__Vol *vol, Vx__Plex *plex);

/* V158: dissociates a data plex although no other plex of its volume is up to date. */
[[nodiscard]] int plan_stopped_dissociate_last(struct plan_work *work, Vx__Vol *vol,
					       Vx__Plex *plex);

/* V159: changes the length in the volume's record, and leaves the plexes as they are. */
[[nodiscard]] int plan_stopped_set_length(struct plan_work *work, Vx__Vol *vol, const char *text);

#endif
