/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A relayout in the records (docs/design/RELAYOUT.md). Pure. */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_RELAYOUT_H
#define VX_VXCONFIGD_METADATA_VOLUME_RELAYOUT_H

#include <stddef.h>

#include "vxha.pb-c.h"

#define GEOMETRY_TEXT_SIZE 80

/* Returns the geometry of the volume's first mirror, or of its stripe of subvolumes. */
Vx__Geometry volume_geometry(const Vx__Config *config, const Vx__Vol *vol);
/* Returns the first mirror with other columns or another stripe unit, or NULL. */
Vx__Plex *volume_mismatch(const Vx__Config *config, const Vx__Vol *vol,
			  const Vx__Geometry *geometry);
bool volume_has_geometry(const Vx__Config *config, const Vx__Vol *vol,
			 const Vx__Geometry *geometry);
bool plex_has_geometry(const Vx__Plex *plex, const Vx__Geometry *geometry);

/* Returns the word of layout= for a volume with that geometry and so many mirrors. */
const char *geometry_word(const Vx__Geometry *geometry, unsigned int mirrors);
/* Writes that word, and the columns and the unit of a stripe. out has GEOMETRY_TEXT_SIZE bytes. */
const char *geometry_text(const Vx__Geometry *geometry, unsigned int mirrors, char *out);

/* Returns the new mirror that the volume's relayout has made and not yet completed, or NULL. */
Vx__Plex *relayout_target(const Vx__Config *config, const Vx__Vol *vol);
/* Returns true if the relayout has a next step, and the volume has nothing to copy before it. */
bool relayout_is_due(const Vx__Config *config, const Vx__Vol *vol);
/* Returns "running", "paused", "waiting" or "stopped" for a volume that has a relayout. */
const char *relayout_state(const Vx__Vol *vol);
void relayout_end(Vx__Vol *vol);

/* Detaches new mirrors whose old plex can no longer be replaced, and ends complete relayouts. */
void relayout_follow(const Vx__Config *before, Vx__Config *after);

#endif
