/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Planning for sites (V150 to V154). plan/group/plan_site.c has the verbs of vxdg. */
#ifndef VX_VXCONFIGD_PLAN_VOLUME_PLAN_SITE_H
#define VX_VXCONFIGD_PLAN_VOLUME_PLAN_SITE_H

#include "vxconfigd/metadata/placement/sites.h"
#include "vxconfigd/plan/work/plan_work.h"

/* ---- plan_site.c: the flags ---- */

/* Returns the name of a site at which the volume has no mirror, or NULL. */
const char *volume_missing_site(const Vx__Config *config, const struct site_map *map,
				const Vx__Vol *vol);
/* Sets the two flags of the volume and of its subvolumes. */
void volume_set_site_flags(Vx__Config *config, const Vx__Vol *vol, bool allsites,
			   bool siteconsistent);
/* A snapshot that is made again in a refresh loses both flags, with a warning, unless it could get
 * them now. */
void plan_site_check_kept(struct plan_work *work, Vx__Vol *vol);
/* Sets the flags if it has the mirrors. This and the next two return 0 or the error of a message.
 */
[[nodiscard]] int plan_site_bind(struct plan_work *work, Vx__Vol *vol, bool allsites,
				 bool siteconsistent);
/* These apply the attributes of vxvol set and of vxdg set. */
[[nodiscard]] int plan_site_set_volume(struct plan_work *work, Vx__Vol *vol);
[[nodiscard]] int plan_site_set_group(struct plan_work *work);

/* ---- plan_site_guard.c: what sites mean for all other plans ---- */

/* V153: returns true and a reason (VX_REASON_MAX) if the plex's site keeps it detached. */
bool plan_site_holds(const struct plan_work *work, const Vx__Plex *plex, char *out_why);
bool plan_site_is_offline(const struct plan_work *work, const Vx__Plex *plex);
/* Call this before an attach. It begins the recovery of the plex's detached site, or refuses. */
[[nodiscard]] int plan_site_return(struct plan_work *work, const Vx__Plex *plex);
/* V150: refuses a command that takes a mirror from a site. Call it before config_follow(). */
[[nodiscard]] int plan_sites_guard(struct plan_work *work);

#endif
