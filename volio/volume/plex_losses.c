// SPDX-License-Identifier: GPL-2.0-or-later
/* When this node lost the plexes of a volume. */
#include "volio/volume/plex_losses.h"

#include <stddef.h>

static bool conf_writes(const struct volconf *conf, uint64_t plex_rid)
{
	for (uint32_t i = 0; i < conf->written; i++) {
		if (conf->plex[i].rid == plex_rid) {
			return true;
		}
	}
	return false;
}

void plex_losses_add(struct plex_losses *losses, const struct volconf *conf, uint64_t plex_rid,
		     uint64_t now_ms)
{
	struct plex_loss *oldest = NULL;

	if (!conf_writes(conf, plex_rid)) {
		return;
	}
	for (size_t i = 0; i < VX_COUNT_OF(losses->entry); i++) {
		struct plex_loss *loss = &losses->entry[i];

		if (loss->plex_rid == plex_rid) {
			return;
		}
		/* An attached plex keeps its entry, or it would be added with a later time. */
		if (!conf_writes(conf, loss->plex_rid) &&
		    (oldest == NULL || loss->time_ms < oldest->time_ms)) {
			oldest = loss;
		}
	}
	if (oldest != NULL) {
		*oldest = (struct plex_loss){ .plex_rid = plex_rid, .time_ms = now_ms };
	}
}

void plex_losses_update(struct plex_losses *losses, const struct volconf *old,
			const struct volconf *conf, uint64_t now_ms)
{
	for (size_t i = 0; i < VX_COUNT_OF(losses->entry); i++) {
		struct plex_loss *loss = &losses->entry[i];

		if (conf_writes(conf, loss->plex_rid) && !conf_writes(old, loss->plex_rid)) {
			*loss = (struct plex_loss){ 0 };
		}
	}
	for (uint32_t i = 0; i < old->written; i++) {
		if (!conf_writes(conf, old->plex[i].rid)) {
			plex_losses_add(losses, old, old->plex[i].rid, now_ms);
		}
	}
}
