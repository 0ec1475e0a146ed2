// SPDX-License-Identifier: GPL-2.0-or-later
/* What must hold while layouts change. */
#include "tests/lifesim/relayouts.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits.h"
#include "base/model/plex.h"
#include "base/text.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/damage.h"
#include "tests/lifesim/tally.h"
#include "tests/lifesim/world.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/relayout.h"

static bool plex_lacks_disk(const Vx__Config *config, const Vx__Plex *plex, uint64_t dm_rid)
{
	for (size_t i = 0; i < config->n_sd; i++) {
		if (config->sd[i]->plex_rid == plex->rid && config->sd[i]->dm_rid == dm_rid) {
			return false;
		}
	}
	return true;
}

/* Returns the most mirrors that the loss of that disk takes from a part of the volume. */
static unsigned int mirrors_on_disk(const Vx__Config *config, const Vx__Vol *vol, uint64_t dm_rid)
{
	const Vx__Vol *part = NULL;
	unsigned int count = 0;

	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];

		count += plex->vol_rid == vol->rid && plex_role(plex) == PLEX_IS_MIRROR &&
			 !plex_lacks_disk(config, plex, dm_rid);
	}
	for (uint32_t i = 0; (part = config_subvolume(config, vol, i)) != NULL; i++) {
		const unsigned int own = mirrors_on_disk(config, part, dm_rid);

		count = MAX(count, own);
	}
	return count;
}

static unsigned int worst_loss(const Vx__Config *config, const Vx__Vol *vol)
{
	unsigned int worst = 0;

	for (size_t i = 0; i < config->n_dm; i++) {
		const unsigned int loss = mirrors_on_disk(config, vol, config->dm[i]->rid);

		worst = MAX(worst, loss);
	}
	return worst;
}

static bool step_has_ended(const Vx__Config *before, const Vx__Config *after, const Vx__Vol *old,
			   const Vx__Vol *vol)
{
	const Vx__Plex *target = relayout_target(before, old);
	const Vx__Plex *plex = target != NULL ? config_plex_rid(after, target->rid) : NULL;

	return old->layered != vol->layered ||
	       (plex != NULL && plex_serves_reads(plex) &&
		config_plex_rid(after, target->relayout_of) == NULL);
}

/* V162: the volume is suspended, and each block that was ever written is equal on its mirrors. */
static void check_equal(const Vx__Config *config, const Vx__Vol *vol)
{
	const struct model_volume *volume = model_find(vol->rid);

	for (uint32_t index = 0; volume != NULL && index < volume->blocks; index++) {
		const uint8_t *first = NULL;

		for (size_t i = 0; volume->block[index].known && i < config->n_plex; i++) {
			const Vx__Plex *plex = config->plex[i];
			const uint8_t *bytes = plex->vol_rid == vol->rid && plex_serves_reads(plex)
						       ? copies_plex_block(config, plex, index)
						       : NULL;

			if (first != NULL && bytes != NULL && memcmp(first, bytes, VX_BLOCK) != 0) {
				world_fail("RELAYOUT %s is converted while its mirrors differ in "
					   "block %u",
					   vol->name, index);
			}
			first = first ?: bytes;
		}
	}
}

/* Requests are to be in flight when a conversion comes. */
static void conversions_load(const Vx__Config *before, const Vx__Config *after)
{
	for (size_t i = 0; i < after->n_vol; i++) {
		const Vx__Vol *vol = after->vol[i], *old = config_vol_rid(before, vol->rid);

		if (old != NULL && model_find(vol->rid) != NULL && relayout_is_due(after, vol) &&
		    !relayout_is_due(before, old) &&
		    (vol->layered || volume_mismatch(after, vol, vol->relayout->to) == NULL)) {
			world_later(0, NULL, applications_burst, model_find(vol->rid));
		}
	}
}

/* V161, V162: no step costs a mirror, or lets one disk take more mirrors with it than before. */
void relayouts_on_change(const Vx__Config *before, const Vx__Config *after)
{
	if (before == NULL || before->epoch != after->epoch || before->seq + 1 != after->seq ||
	    strcmp(before->dg->dgid, after->dg->dgid) != 0) {
		return;
	}
	conversions_load(before, after);
	for (size_t i = 0; i < before->n_vol; i++) {
		const Vx__Vol *old = before->vol[i], *vol = config_vol_rid(after, old->rid);

		if (old->relayout == NULL || vol == NULL ||
		    !step_has_ended(before, after, old, vol)) {
			continue;
		}
		evaluates(RELAYOUT, true);
		if (vol->layered && !old->layered) {
			check_equal(before, old);
		}
		if (volume_mirror_count(after, vol) != volume_mirror_count(before, old)) {
			world_fail("RELAYOUT a step changes the number of mirrors of %s",
				   vol->name);
		}
		if (worst_loss(after, vol) > worst_loss(before, old)) {
			world_fail("RELAYOUT a step puts more mirrors of %s on one disk",
				   vol->name);
		}
	}
}

static bool plex_shares_disk(const Vx__Config *config, const Vx__Vol *vol, const Vx__Plex *plex)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *other = config->plex[i];
		const Vx__Vol *part = config_vol_rid(config, other->vol_rid);

		if (other != plex && !other->is_log && part != NULL &&
		    part->upper_rid == vol->rid &&
		    (copies_plex_disks(config, other) & copies_plex_disks(config, plex)) != 0) {
			return true;
		}
	}
	return false;
}

static bool obstacle_names(const char *obstacle, const char *name)
{
	char before_remedy[VX_NAME_MAX + 3];

	snprintf(before_remedy, sizeof(before_remedy), " %s;", name);
	return text_list_has(obstacle, name) || strstr(obstacle, before_remedy) != NULL;
}

static bool volume_has_aborted_sync(const Vx__Config *config, const Vx__Vol *vol)
{
	for_each_part (part, config, vol) {
		if (volume_needs_sync(part)) {
			return true;
		}
	}
	return false;
}

/* Returns true if the records confirm the obstacle that the relayout names. */
static bool obstacle_exists(const Vx__Config *config, const Vx__Vol *vol)
{
	const char *obstacle = vol->relayout->obstacle;

	for (size_t i = 0; strstr(obstacle, "snapshot") != NULL && i < config->n_vol; i++) {
		if (vol->snapshot_of != 0 || vol->linked != 0 ||
		    config->vol[i]->snapshot_of == vol->rid) {
			return true;
		}
	}
	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		const bool is_in_way =
			plex->kstate != VX__KSTATE__KS_ENABLED ||
			(!plex->is_log && plex_role(plex) != PLEX_IS_MIRROR) ||
			plex->unreadable[0] != '\0' ||
			(strstr(obstacle, "cannot access") != NULL &&
			 !damage_spares_plex(config, plex)) ||
			(strstr(obstacle, "share a disk") != NULL &&
			 plex_shares_disk(config, vol, plex)) ||
			(strstr(obstacle, "another length") != NULL && plex->vol_rid != 0 &&
			 plex->len != config_vol_rid(config, plex->vol_rid)->len);

		if (plex->vol_rid != 0 && is_in_way && obstacle_names(obstacle, plex->name)) {
			return true;
		}
	}
	for (uint32_t i = 1; strstr(obstacle, "number of mirrors") != NULL &&
			     config_subvolume(config, vol, i) != NULL;
	     i++) {
		if (volume_mirror_count(config, config_subvolume(config, vol, i)) !=
		    volume_mirror_count(config, config_subvolume(config, vol, 0))) {
			return true;
		}
	}
	if (strstr(obstacle, "may differ") != NULL) { /* Their resync was aborted. */
		return volume_has_aborted_sync(config, vol);
	}
	return strstr(obstacle, "needs two mirrors") != NULL &&
	       volume_mirror_count(config, vol) < 2;
}

/* V160. A copy that cannot end is the concern of healing_find_due(). */
const Vx__Vol *relayouts_find_unfinished(const Vx__Config *config)
{
	for (size_t i = 0; i < config->n_vol; i++) {
		const Vx__Vol *vol = config->vol[i];

		if (relayout_is_due(config, vol) &&
		    !exempts(RELAYOUT_SPACE,
			     strstr(vol->relayout->obstacle, "needs a successor") != NULL ||
				     strstr(vol->relayout->obstacle, "no room for its new logs") !=
					     NULL) &&
		    !exempts(RELAYOUT_RECORD, obstacle_exists(config, vol))) {
			return vol;
		}
	}
	return NULL;
}
