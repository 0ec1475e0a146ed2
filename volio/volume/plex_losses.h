/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * When this node lost the plexes of a volume: at the first write error, or else at the detach. The
 * master needs that to choose the heartbeat of a proof (V78). Pure.
 */
#ifndef VX_VOLIO_VOLUME_PLEX_LOSSES_H
#define VX_VOLIO_VOLUME_PLEX_LOSSES_H

#include <stdint.h>

#include "base/limits.h"
#include "volio/config/volconf.h"

struct plex_losses {
	struct plex_loss {
		uint64_t plex_rid; /* 0: the entry is free */
		uint64_t time_ms;
	} entry[VX_PLEXES_MAX];
};

/* A write to a plex of conf has failed. Logs are ignored. */
void plex_losses_add(struct plex_losses *losses, const struct volconf *conf, uint64_t plex_rid,
		     uint64_t now_ms);
/* Adds the plexes that conf has detached, and removes those that it attaches. */
void plex_losses_update(struct plex_losses *losses, const struct volconf *old,
			const struct volconf *conf, uint64_t now_ms);

#endif
