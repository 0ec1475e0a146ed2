/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Changes to the state of plexes; plans that are made without a request. */
#ifndef VX_VXCONFIGD_PLAN_PLEX_H
#define VX_VXCONFIGD_PLAN_PLEX_H

#include <stdbool.h>

#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/plan/work/plan_change.h"

/*
 * The plex leaves its volume; what the volume says about it goes too. instead: what takes its place in that, or
 * NULL. The volume's I/O must be quiet.
 */
void plex_dissociate(Vx__Config *config, Vx__Plex *plex, const Vx__Plex *instead);
/* A volume that prefers the plex still does so afterwards. */
void plex_rename(Vx__Config *config, Vx__Plex *plex, const char *name);
/* What was to come with the end of its attach (vxplex mv, cp) is not wanted any more. */
void plex_stays(Vx__Plex *plex);
/* A new attach of the plex begins, by this event. */
void plex_attach(Vx__Config *config, Vx__Plex *plex, enum plex_event event);
/* All of the plex was copied, and the volume is quiet. */
void plex_attach_end(Vx__Config *config, Vx__Plex *plex);

/* Nothing is asked for of its next resync (V43). */
void pace_clear(Vx__Vol *vol);
/* Its plexes are not to be compared (V44). */
void verify_clear(Vx__Vol *vol);
/* All of it is in sync: the same, unless more is being attached or compared. Did that change anything? */
bool pace_end(const Vx__Config *config, Vx__Vol *vol);


#endif
