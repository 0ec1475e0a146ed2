// SPDX-License-Identifier: GPL-2.0-or-later
/* What the lasting damage of disks means for a volume. */
#include "tests/lifesim/damage.h"

#include "tests/lifesim/copies.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/record/record.h"

static bool disk_is_writable(const struct san_disk *disk)
{
	return disk != NULL && !disk->dead && disk->refuses_writes == 0 && disk_has_history(disk);
}

static bool disk_is_sound(const struct san_disk *disk)
{
	return disk_is_writable(disk) && disk->bad_offset == 0;
}

bool damage_spares_plex(const Vx__Config *config, const Vx__Plex *plex)
{
	return plex_is_on(config, plex, disk_is_sound);
}

bool damage_spares_disks(const Vx__Config *config, const Vx__Vol *vol)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		const Vx__Vol *part = config_vol_rid(config, plex->vol_rid);

		if (part != NULL && (part->rid == vol->rid || part->upper_rid == vol->rid) &&
		    !damage_spares_plex(config, plex)) {
			return false;
		}
	}
	return true;
}

bool damage_spares_writes(const Vx__Config *config, const Vx__Vol *vol)
{
	const Vx__Vol *part = NULL;
	bool is_spared = vol->layered;

	for (size_t i = 0; !is_spared && i < config->n_plex; i++) {
		is_spared = plex_has_all_writes(vol, config->plex[i]) &&
			    plex_is_on(config, config->plex[i], disk_is_writable);
	}
	for (uint32_t i = 0; (part = config_subvolume(config, vol, i)) != NULL; i++) {
		is_spared &= damage_spares_writes(config, part);
	}
	return is_spared;
}

bool damage_spares_volume(const Vx__Config *config, const Vx__Vol *vol)
{
	if (volume_is_cached(vol)) {
		return true;
	}
	for (uint32_t i = 0; i < vol->len * VX_SECTOR / VX_BLOCK; i++) {
		if (!copies_have_block(config, vol, i)) {
			return false;
		}
	}
	return damage_spares_writes(config, vol);
}

/* V130: a link shows its source as that was, so a later link of the source does not count. */
static const Vx__Link *link_behind(const Vx__Config *config, const Vx__Link *link)
{
	const Vx__Vol *source = config_vol_rid(config, link->source_rid);

	return source != NULL && source->link != NULL && source->link->id < link->id ? source->link
										     : NULL;
}

bool damage_spares_link(const Vx__Config *config, const Vx__Vol *vol)
{
	for (const Vx__Link *link = vol->link; link != NULL; link = link_behind(config, link)) {
		const Vx__Vol *source = config_vol_rid(config, link->source_rid);
		const Vx__Vol *store = config_vol_rid(config, link->store_rid);

		if ((source != NULL && !damage_spares_volume(config, source)) ||
		    (store != NULL && !damage_spares_volume(config, store))) {
			return false;
		}
	}
	return damage_spares_volume(config, vol);
}

bool damage_spares_target(const Vx__Config *config, const Vx__Vol *vol)
{
	const Vx__Vol *store = config_vol_rid(config, vol->link->store_rid);

	return (store == NULL || damage_spares_volume(config, store)) &&
	       (volume_is_cached(vol) || damage_spares_writes(config, vol));
}

bool damage_spares_fill(const Vx__Config *config, const Vx__Vol *vol)
{
	for (const Vx__Link *link = vol->link; link != NULL; link = link_behind(config, link)) {
		const Vx__Vol *source = config_vol_rid(config, link->source_rid);

		if (source != NULL && !volume_is_cached(source) &&
		    !damage_spares_writes(config, source)) {
			return false;
		}
	}
	return damage_spares_writes(config, vol);
}

bool damage_spares_block(const Vx__Config *config, const Vx__Vol *vol, uint32_t index)
{
	for (const Vx__Link *link = vol->link; link != NULL; link = link_behind(config, link)) {
		const Vx__Vol *source = config_vol_rid(config, link->source_rid);

		if (source != NULL && !volume_is_cached(source) &&
		    !copies_have_block(config, source, index)) {
			return false;
		}
	}
	return volume_is_cached(vol) || copies_have_block(config, vol, index);
}

static bool volume_runs(const Vx__Vol *vol)
{
	return vol != NULL && vol->kstate == VX__KSTATE__KS_ENABLED;
}

bool damage_breaks_link(const Vx__Config *config, const Vx__Vol *vol)
{
	for (const Vx__Link *link = vol->link; link != NULL; link = link_behind(config, link)) {
		const Vx__Vol *store = config_vol_rid(config, link->store_rid);

		if (!volume_runs(config_vol_rid(config, link->source_rid)) || !volume_runs(store) ||
		    !damage_spares_volume(config, store)) {
			return true;
		}
	}
	return vol->link != NULL && !link_is_valid(config, vol->link);
}

bool damage_blocks_restore(const Vx__Config *config, const Vx__Vol *vol)
{
	for (const Vx__Vol *user = NULL; (user = link_next_user(config, vol, user)) != NULL;) {
		if (volume_is_restoring(user) &&
		    (!volume_runs(user) || damage_breaks_link(config, user) ||
		     !damage_spares_link(config, user))) {
			return true;
		}
	}
	return false;
}

/* ---- the loss of some disks ---- */

bool damage_takes_plexes(const Vx__Config *config, const Vx__Vol *vol, unsigned int disks)
{
	const Vx__Vol *part = NULL;
	bool is_taken = !vol->layered && !volume_is_cached(vol);

	for (size_t i = 0; is_taken && i < config->n_plex; i++) {
		const unsigned int own = copies_plex_disks(config, config->plex[i]);

		/* A plex has no disk any more if that was swapped. */
		is_taken = !plex_has_all_writes(vol, config->plex[i]) || own == 0 ||
			   (own & disks) != 0;
	}
	for (uint32_t i = 0; (part = config_subvolume(config, vol, i)) != NULL; i++) {
		is_taken |= damage_takes_plexes(config, part, disks);
	}
	return is_taken;
}

bool damage_takes_store(const Vx__Config *config, const Vx__Vol *vol, unsigned int disks)
{
	for (const Vx__Link *link = vol->link; link != NULL; link = link_behind(config, link)) {
		const Vx__Vol *store = config_vol_rid(config, link->store_rid);

		if (store != NULL && damage_takes_plexes(config, store, disks)) {
			return true;
		}
	}
	return false;
}

bool damage_takes_data(const Vx__Config *config, const Vx__Vol *vol, unsigned int disks)
{
	for (const Vx__Link *link = vol->link; link != NULL; link = link_behind(config, link)) {
		const Vx__Vol *source = config_vol_rid(config, link->source_rid);

		if (source != NULL && damage_takes_plexes(config, source, disks)) {
			return true;
		}
	}
	return damage_takes_plexes(config, vol, disks) || damage_takes_store(config, vol, disks);
}

bool damage_takes_config(const Vx__Config *config, unsigned int disks)
{
	unsigned int taken = 0, copies = 0;

	for (size_t i = 0; i < config->n_dm; i++) {
		const struct san_disk *disk = san_disk_with_id(config->dm[i]->diskid);

		copies += config->dm[i]->nconfig;
		taken += config->dm[i]->nconfig &&
			 (disk == NULL || (disks & 1u << (disk - san.disk)) != 0);
	}
	return 2 * taken >= copies;
}

unsigned int damage_used_disks(const Vx__Config *config, const Vx__Vol *vol)
{
	unsigned int disks = 0;

	for (size_t i = 0; vol != NULL && i < config->n_plex; i++) {
		const Vx__Vol *part = config_vol_rid(config, config->plex[i]->vol_rid);

		if (part != NULL && (part->rid == vol->rid || part->upper_rid == vol->rid)) {
			disks |= copies_plex_disks(config, config->plex[i]);
		}
	}
	return disks;
}

unsigned int damage_family_disks(const Vx__Config *config, const Vx__Vol *vol)
{
	const uint64_t origin = vol->link != NULL ? vol->link->source_rid : vol->rid;
	unsigned int disks = damage_used_disks(config, vol);

	for (size_t i = 0; i < config->n_vol; i++) {
		const Vx__Vol *other = config->vol[i];
		const Vx__Link *link = other->link;

		if (link != NULL && (other->rid == origin || link->source_rid == origin ||
				     link->source_rid == vol->rid)) {
			disks |= damage_used_disks(config, other) |
				 damage_used_disks(config,
						   config_vol_rid(config, link->source_rid)) |
				 damage_used_disks(config, config_vol_rid(config, link->store_rid));
		}
	}
	return disks;
}
