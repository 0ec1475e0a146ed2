/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The states of a volume, and the count of its plexes. Includes the rest of the model. Pure. */
#ifndef VX_BASE_MODEL_VOLUME_H
#define VX_BASE_MODEL_VOLUME_H

#include "base/model/plex.h"
#include "base/model/records.h"

/* Returns false for NULL. */
bool volume_is_started(const Vx__Vol *vol);
bool volume_info_is_started(const Vx__VolInfo *info);
bool volume_is_stopped(const Vx__Vol *vol);
/* The volume has never been started, or was made from a description. */
bool volume_is_empty(const Vx__Vol *vol);
/* The volume was stopped with its mirrors in sync. */
bool volume_is_clean(const Vx__Vol *vol);
/* The volume needs no resync, except where the logs show the writes of a lost node. */
bool volume_is_active(const Vx__Vol *vol);
bool volume_is_syncing(const Vx__Vol *vol);
/* The mirrors may differ, and no resync is under way. */
bool volume_needs_sync(const Vx__Vol *vol);

/* The plexes of one volume. Those of a layered volume's subvolumes are not among them. */
struct plex_counts {
	unsigned int data;	/* the data plexes, without the temporary ones of subdisk moves */
	unsigned int current;	/* those that have all the volume's data */
	unsigned int attaching; /* the data plexes of any role that are being attached */
	unsigned int detached;	/* ... and that are detached */
	unsigned int moving;	/* the temporary data plexes of subdisk moves */

	unsigned int mirrors; /* the plexes that stay mirrors of the volume (PLEX_IS_MIRROR) */
	unsigned int mirrors_current, mirrors_attaching;

	unsigned int logs;	    /* in any state */
	unsigned int logs_attached; /* those that are not detached */
	unsigned int logs_moving;   /* the temporary logs of subdisk moves */
	unsigned int logs_valid;    /* those in state LOG, which have the volume's dirty regions */
	unsigned int logs_enabled;  /* the valid logs in which vxiod marks writes now */
};

struct plex_counts volume_plexes(const Vx__Config *config, const Vx__Vol *vol);
/* Adds one plex of the volume, for a caller that counts many volumes or leaves plexes out. */
void plex_counts_add(struct plex_counts *counts, const Vx__Vol *vol, const Vx__Plex *plex);
/* Counts the mirrors of the volume, or of its first subvolume. */
unsigned int volume_mirror_count(const Vx__Config *config, const Vx__Vol *vol);
/* Counts the current plexes of the volume other than this one. */
size_t volume_others(const Vx__Config *config, const Vx__Vol *vol, const Vx__Plex *plex);

/* Returns true if that verification has found differences, and not repaired them. It may be NULL.
 */
static inline bool scrub_has_left_differences(const Vx__Scrub *scrub)
{
	return scrub != NULL && scrub->places > 0 && !scrub->fixed;
}

#endif
