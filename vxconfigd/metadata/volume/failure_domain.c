// SPDX-License-Identifier: GPL-2.0-or-later
/* The failure domains of a volume. */
#include "vxconfigd/metadata/volume/failure_domain.h"

#include <stdlib.h>

#include "base/mutant.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/moves.h"

static bool group_has_hosts(const Vx__Config *config)
{
	for_each_disk (dm, config) {
		if (dm->host[0] != '\0') {
			return true;
		}
	}
	return false;
}

/* Returns the rule as far as the volume's own record gives one. */
static struct domain_rule rule_of_record(const Vx__Vol *vol)
{
	if (vol != NULL && vol->mirror_across[0] != '\0') {
		return (struct domain_rule){ vol->mirror_across, false };
	}
	if (vol != NULL && vol->allsites) {
		return (struct domain_rule){ TAG_SITE, true };
	}
	return (struct domain_rule){ "", false };
}

struct domain_rule domain_rule_of(const Vx__Config *config, const Vx__Vol *vol)
{
	const struct domain_rule rule = rule_of_record(vol);

	if (rule.tag[0] == '\0' && group_has_hosts(config) && !LIFE_MUTANT(V192_IMPLIED)) {
		return (struct domain_rule){ TAG_HOST, true };
	}
	return rule;
}

bool domain_has_both(struct domain_rule rule, const Vx__Dm *one, const Vx__Dm *other)
{
	if (rule.tag[0] == '\0') {
		return false;
	}
	if (rule.is_implied && disk_tag_value(one, rule.tag) == NULL) {
		return disk_tag_value(other, rule.tag) == NULL;
	}
	return disk_tag_is_shared(one, other, rule.tag);
}

bool domain_has_plex(const Vx__Config *config, struct domain_rule rule, const Vx__Dm *dm,
		     const Vx__Plex *plex)
{
	for_each_subdisk_of (sd, config, plex) {
		if (domain_has_both(rule, dm, subdisk_disk(config, sd))) {
			return true;
		}
	}
	return false;
}

/* ---- hosts that are away (V196) ---- */

/* Only the views of a shared group keep the records of absences up to date (D62). */
bool disk_is_away(const Vx__Config *config, const Vx__Dm *dm)
{
	return config->dg->shared && dm->absence != NULL && dm->absence->end == 0 &&
	       !LIFE_MUTANT(V196_AWAY);
}

const Vx__Dm *plex_away_disk(const Vx__Config *config, const Vx__Plex *plex)
{
	for_each_subdisk_of (sd, config, plex) {
		if (disk_is_away(config, subdisk_disk(config, sd))) {
			return subdisk_disk(config, sd);
		}
	}
	return NULL;
}

/* ---- a domain that has all mirrors (V195) ---- */

/*
 * The mirrors of each volume and the disks of each mirror, as linked lists. Each change is judged,
 * so the time must not grow with the square of the group's size.
 */
struct disk_link {
	const Vx__Dm *dm;
	const struct disk_link *next;
};

struct mirror_link {
	const struct disk_link *disks;
	const struct mirror_link *next;
};

struct mirror_lists {
	struct disk_link *disk;		  /* one for each subdisk */
	struct mirror_link *mirror;	  /* one for each plex */
	const struct mirror_link **first; /* one for each volume */
};

static struct mirror_lists mirror_lists_create(const Vx__Config *config,
					       enum common_domain_of which)
{
	const bool is_planned = which == COMMON_TO_PLANNED_MIRRORS;
	const struct mirror_lists lists = {
		record_alloc(config->n_sd + 1, sizeof(struct disk_link)),
		record_alloc(config->n_plex + 1, sizeof(struct mirror_link)),
		(const struct mirror_link **)record_alloc(config->n_vol + 1,
							  sizeof(struct mirror_link *)),
	};

	for (size_t i = 0; i < config->n_sd; i++) {
		const Vx__Plex *plex = subdisk_plex(config, config->sd[i]);

		if (plex == NULL) {
			continue;
		}
		struct mirror_link *mirror = &lists.mirror[record_index(
			config, RECORD_PLEX, is_planned ? move_owner_rid(plex) : plex->rid)];

		lists.disk[i] =
			(struct disk_link){ subdisk_disk(config, config->sd[i]), mirror->disks };
		mirror->disks = &lists.disk[i];
	}
	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		const size_t owner = record_index(config, RECORD_VOL, plex->vol_rid);

		if (plex_role(plex) == PLEX_IS_MIRROR && (is_planned || !plex_is_new(plex))) {
			lists.mirror[i].next = lists.first[owner];
			lists.first[owner] = &lists.mirror[i];
		}
	}
	return lists;
}

static bool mirror_shares_tag(const struct mirror_link *mirror, const Vx__Dm *dm, const char *tag)
{
	for (const struct disk_link *disk = mirror->disks; disk != NULL; disk = disk->next) {
		if (disk_tag_is_shared(disk->dm, dm, tag)) {
			return true;
		}
	}
	return false;
}

static struct common_domain common_domain_find(const struct mirror_link *first, const char *tag)
{
	if (first == NULL || first->next == NULL || tag[0] == '\0') {
		return (struct common_domain){ 0 };
	}
	for (const struct disk_link *disk = first->disks; disk != NULL; disk = disk->next) {
		const struct mirror_link *other = first->next;
		unsigned int mirrors = 1;

		for (; other != NULL && mirror_shares_tag(other, disk->dm, tag); mirrors++) {
			other = other->next;
		}
		if (other == NULL) {
			return (struct common_domain){ tag, disk_tag_value(disk->dm, tag),
						       mirrors };
		}
	}
	return (struct common_domain){ 0 };
}

struct common_domain *common_domains(const Vx__Config *config, enum common_domain_of which)
{
	struct common_domain *list = record_alloc(config->n_vol + 1, sizeof(*list));
	const char *host_tag = group_has_hosts(config) ? TAG_HOST : "";
	bool has_domains = host_tag[0] != '\0';

	for_each_volume (vol, config) {
		has_domains |= rule_of_record(vol).tag[0] != '\0';
	}
	if (!has_domains) {
		return list;
	}
	const struct mirror_lists lists = mirror_lists_create(config, which);

	for (size_t i = 0; i < config->n_vol; i++) {
		const Vx__Vol *vol = config->vol[i];
		/* A host fails as a whole, whichever tag the volume names. */
		struct common_domain common = common_domain_find(lists.first[i], host_tag);

		if (common.tag == NULL) {
			common = common_domain_find(lists.first[i], rule_of_record(vol).tag);
		}
		if (common.tag != NULL) {
			list[i] = common;
			list[record_index(config, RECORD_VOL, vol->upper_rid ?: vol->rid)] = common;
		}
	}
	free(lists.disk);
	free(lists.mirror);
	free((void *)lists.first);
	return list;
}
