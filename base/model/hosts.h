/* SPDX-License-Identifier: GPL-2.0-or-later */
/* R32: what a disk group would lose if a node left with the disks that it exports. Pure. */
#ifndef VX_BASE_MODEL_HOSTS_H
#define VX_BASE_MODEL_HOSTS_H

#include "base/model/availability.h"

/* Returns true if that entry of config->dm is the first disk of its host. */
bool host_begins_at(const Vx__Config *config, size_t index);

/*
 * In each of the next functions is_missing has an entry for each disk of config->dm.
 *
 * Returns a flag for each entry of config->vol: the volume can be read now, but not without the
 * host. The caller frees the list.
 */
bool *host_needed_volumes(const Vx__Config *config, const bool *is_missing, const char *host);
/* Returns true if the disks without the host have less than half of the configuration copies. */
bool host_has_quorum_copies(const Vx__Config *config, const bool *is_missing, const char *host);
/* Returns true if a mirror that the volume needs is being brought up to date on other disks, or
 * if the master reattaches failed plexes and is about to do that. */
bool host_is_being_relieved(const Vx__Config *config, const bool *is_missing, const char *host,
			    const Vx__Vol *vol, bool reattaches);
/* Returns true if the plex is such a mirror of a started volume, and only logs on the host record
 * what it lacks. */
bool host_has_last_log_for(const Vx__Config *config, const bool *is_missing, const char *host,
			   const Vx__Plex *plex, bool reattaches);

#endif
