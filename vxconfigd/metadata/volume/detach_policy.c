// SPDX-License-Identifier: GPL-2.0-or-later
/* diskdetpolicy=local. */
#include "vxconfigd/metadata/volume/detach_policy.h"

#include <string.h>

#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/timeouts.h"
#include "vxconfigd/api/failing_reason.h"
#include "vxconfigd/metadata/record/record.h"

/* Who still cannot write it tells of it again within that time. */
#define DETACH_POLICY_LATELY_MS (2 * VX_LOCAL_MS)

void detach_policy_note(struct detach_policy_lost *lost, uint64_t plex_rid, uint64_t now_ms)
{
	for (size_t i = 0; i < VX_COUNT_OF(lost->entry); i++) {
		if (lost->entry[i].plex_rid == plex_rid) {
			lost->entry[i].ms = now_ms;
			return;
		}
	}
	lost->entry[lost->next].plex_rid = plex_rid;
	lost->entry[lost->next].ms = now_ms;
	lost->next = (lost->next + 1) % VX_COUNT_OF(lost->entry);
}

bool detach_policy_failed_here(const struct detach_policy_lost *lost, uint64_t plex_rid,
			       uint64_t now_ms)
{
	for (size_t i = 0; i < VX_COUNT_OF(lost->entry); i++) {
		if (lost->entry[i].plex_rid == plex_rid &&
		    now_ms - lost->entry[i].ms < DETACH_POLICY_LATELY_MS) {
			return true;
		}
	}
	return false;
}

/* The other nodes only read a disk before they vote, so they would keep it for ever. */
static bool plex_is_on_unwritable_disk(const Vx__Config *config, uint64_t plex_rid)
{
	for (size_t i = 0; i < config->n_sd; i++) {
		const Vx__Dm *dm = config->sd[i]->plex_rid == plex_rid ? config_dm_rid(config, config->sd[i]->dm_rid) : NULL;

		if (dm != NULL && failing_reason_of(dm) == VX__FAILING_REASON__FAILING_WRITES) {
			return true;
		}
	}
	return false;
}

bool detach_policy_asks(const Vx__Config *config, uint64_t plex_rid)
{
	return config->dg->detach_policy == VX__DETACH_POLICY__DETACH_LOCAL &&
	       config_plex_rid(config, plex_rid) != NULL &&
	       (!plex_is_on_unwritable_disk(config, plex_rid) || LIFE_MUTANT(V37_REFUSAL));
}

/* vol_rid 0: only that plex counts. */
static size_t plexes_disks(const Vx__Config *config, uint64_t plex_rid, uint64_t vol_rid,
			   const char *out_diskid[VX_DISKS_MAX])
{
	size_t count = 0;

	for (size_t i = 0; i < config->n_sd; i++) {
		const Vx__Plex *plex = subdisk_plex(config, config->sd[i]);
		const bool counts = plex != NULL && (plex->rid == plex_rid || (vol_rid != 0 && plex->vol_rid == vol_rid &&
									       plex->kstate == VX__KSTATE__KS_ENABLED));
		const Vx__Dm *dm = counts ? config_dm_rid(config, config->sd[i]->dm_rid) : NULL;
		size_t k = 0;

		while (dm != NULL && k < count && strcmp(out_diskid[k], dm->diskid) != 0) {
			k++;
		}
		if (dm != NULL && k == count && count < VX_DISKS_MAX) {
			out_diskid[count++] = dm->diskid;
		}
	}
	return count;
}

size_t detach_policy_disks(const Vx__Config *config, uint64_t plex_rid,
			   const char *out_diskid[VX_DISKS_MAX])
{
	return plexes_disks(config, plex_rid, 0, out_diskid);
}

/* V214: the copies for a snapshot need a node that can write all plexes. */
size_t detach_policy_voting_disks(const Vx__Config *config, uint64_t plex_rid,
				  const char *out_diskid[VX_DISKS_MAX])
{
	const Vx__Plex *plex = config_plex_rid(config, plex_rid);
	const Vx__Vol *vol = plex != NULL ? plex_volume(config, plex) : NULL;
	const Vx__Vol *whole = vol != NULL ? volume_whole(config, vol) : NULL;
	const bool takes_copies = whole != NULL && (whole->store != NULL || whole->link != NULL) && !LIFE_MUTANT(V214_VOTE);

	return plexes_disks(config, plex_rid, takes_copies ? vol->rid : 0, out_diskid);
}
