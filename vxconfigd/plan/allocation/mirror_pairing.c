// SPDX-License-Identifier: GPL-2.0-or-later
/* Plexes that would fail together form a family, and each family goes to one mirror. */
#include "vxconfigd/plan/allocation/mirror_pairing.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/limits.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/failure_domain.h"
#include "vxconfigd/metadata/volume/relayout.h"

struct member {
	Vx__Plex *plex;
	size_t column, subdisks;
	size_t family; /* the index of one of its members */
};

struct search {
	const Vx__Config *config;
	struct mirror_pairing *pairing;
	struct member *member;
	size_t count;
	char *reason;
};

static bool members_collect(struct search *search, const Vx__Vol *vol)
{
	const Vx__Config *config = search->config;
	const struct mirror_pairing *pairing = search->pairing;

	for (uint32_t column = 0; column < pairing->columns; column++) {
		const Vx__Vol *part = config_subvolume(config, vol, column);

		if (volume_mirror_count(config, part) != pairing->mirrors) {
			snprintf(search->reason, VX_REASON_MAX,
				 "subvolume %s has another number of mirrors than the first one",
				 part->name);
			return false;
		}
		for_each_plex_of (plex, config, part) {
			if (!plex->is_log) {
				search->member[search->count] =
					(struct member){ .plex = (Vx__Plex *)plex,
							 .column = column,
							 .family = search->count };
				search->count++;
			}
		}
	}
	return true;
}

static void families_join(struct search *search, size_t one, size_t other)
{
	const size_t kept = search->member[one].family, lost = search->member[other].family;

	for (size_t i = 0; kept != lost && i < search->count; i++) {
		if (search->member[i].family == lost) {
			search->member[i].family = kept;
		}
	}
}

/* Returns the index of the first disk that fails together with this one. */
static size_t disk_domain(const Vx__Config *config, uint64_t dm_rid, const char *tag)
{
	const size_t own = record_index(config, RECORD_DM, dm_rid);

	for (size_t i = 0; tag[0] != '\0' && i < own; i++) {
		if (disk_tag_is_shared(config->dm[i], config->dm[own], tag)) {
			return i;
		}
	}
	return own;
}

static void families_find(struct search *search, const char *tag)
{
	const Vx__Config *config = search->config;
	size_t user[VX_DISKS_MAX] = { 0 }; /* 1 + the index of a member in that domain */

	for (size_t i = 0; i < search->count; i++) {
		for_each_subdisk_of (sd, config, search->member[i].plex) {
			size_t *first = &user[disk_domain(config, sd->dm_rid, tag)];

			*first = *first ?: i + 1;
			families_join(search, *first - 1, i);
			search->member[i].subdisks++;
		}
	}
}

/* Puts the family into that mirror. Returns false, and changes nothing, if a column is taken. */
static bool family_put(const struct search *search, size_t family, size_t mirror)
{
	Vx__Plex **column = &search->pairing->plex[mirror * search->pairing->columns];
	bool is_taken[VX_SUBDISKS_MAX] = { false };

	for (size_t i = 0; i < search->count; i++) {
		const struct member *member = &search->member[i];

		if (member->family == family) {
			if (column[member->column] != NULL || is_taken[member->column]) {
				return false;
			}
			is_taken[member->column] = true;
		}
	}
	for (size_t i = 0; i < search->count; i++) {
		if (search->member[i].family == family) {
			column[search->member[i].column] = search->member[i].plex;
		}
	}
	return true;
}

static size_t family_size(const struct search *search, size_t family)
{
	size_t size = 0;

	for (size_t i = 0; i < search->count; i++) {
		size += search->member[i].family == family;
	}
	return size;
}

/* A family of one fits wherever its column has room, so those come last. */
static bool families_put(const struct search *search, bool puts_singles)
{
	for (size_t family = 0; family < search->count; family++) {
		const size_t size = family_size(search, family);
		bool is_done = size == 0 || (size == 1) != puts_singles;

		for (size_t mirror = 0; !is_done && mirror < search->pairing->mirrors; mirror++) {
			is_done = family_put(search, family, mirror);
		}
		if (!is_done) {
			snprintf(search->reason, VX_REASON_MAX,
				 "two mirrors would share a disk or a tag value with plex %s; move "
				 "that plex (vxassist move)",
				 search->member[family].plex->name);
			return false;
		}
	}
	return true;
}

static size_t plex_subdisks(const struct search *search, const Vx__Plex *plex)
{
	size_t index = 0;

	while (search->member[index].plex != plex) {
		index++;
	}
	return search->member[index].subdisks;
}

static bool mirror_is_possible(const struct search *search, size_t mirror, uint64_t stripe_width)
{
	Vx__Plex *const *column = &search->pairing->plex[mirror * search->pairing->columns];
	size_t subdisks = 0;

	for (size_t i = 0; i < search->pairing->columns; i++) {
		const char *fault = NULL;

		subdisks += plex_subdisks(search, column[i]);
		if (column[i]->layout == VX__LAYOUT__LAYOUT_STRIPE) {
			fault = "is striped itself";
		} else if (column[i]->len != column[0]->len ||
			   (stripe_width != 0 && column[i]->len % stripe_width != 0)) {
			fault = "is of another length than a column needs";
		} else if (subdisks > VX_SUBDISKS_MAX) {
			fault = "has too many subdisks";
		}
		if (fault != NULL) {
			snprintf(search->reason, VX_REASON_MAX,
				 "plex %s %s; replace it with a new mirror", column[i]->name,
				 fault);
			return false;
		}
	}
	return true;
}

static bool pairing_find(const Vx__Config *config, const Vx__Vol *vol, const char *tag,
			 struct mirror_pairing *out_pairing, char *out_reason)
{
	const Vx__Geometry geometry = volume_geometry(config, vol);
	const size_t mirrors = volume_mirror_count(config, vol), total = mirrors * geometry.columns;
	struct search search = { .config = config,
				 .pairing = out_pairing,
				 .member = record_alloc(total + 1, sizeof(struct member)),
				 .reason = out_reason };

	*out_pairing =
		(struct mirror_pairing){ mirrors, geometry.columns,
					 (Vx__Plex **)record_alloc(total + 1, sizeof(Vx__Plex *)) };
	out_reason[0] = '\0';

	bool is_found = members_collect(&search, vol);

	if (is_found) {
		families_find(&search, tag);
		is_found = families_put(&search, false) && families_put(&search, true);
	}
	for (size_t i = 0; is_found && i < mirrors; i++) {
		is_found = mirror_is_possible(&search, i, geometry.stripe_width);
	}
	free(search.member);
	return is_found;
}

bool mirror_pairing_find(const Vx__Config *config, const Vx__Vol *vol,
			 struct mirror_pairing *out_pairing, char *out_reason)
{
	const struct domain_rule rule = domain_rule_of(config, config_subvolume(config, vol, 0));
	const bool is_found = pairing_find(config, vol, rule.tag, out_pairing, out_reason);

	if (is_found || !rule.is_implied) {
		return is_found;
	}
	free((void *)out_pairing->plex);
	return pairing_find(config, vol, "", out_pairing, out_reason);
}
