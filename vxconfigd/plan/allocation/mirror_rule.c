// SPDX-License-Identifier: GPL-2.0-or-later
/* V80: which disks the plexes of one volume may not share. */
#include "vxconfigd/plan/allocation/mirror_rule.h"

#include <stdio.h>

#include "base/limits.h"
#include "base/mutant.h"
#include "vxconfigd/metadata/placement/sites.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/moves.h"

/* A plex that will leave the volume adds no redundancy, so it needs no tag value of its own. */
static bool plex_needs_tag(const Vx__Config *config, const Vx__Plex *plex)
{
	const Vx__Plex *real = config_plex_rid(config, plex->moves_for);

	plex = real ?: plex;
	return !plex->leaves && !plex->snapshot;
}

bool mirror_rule_is_one_mirror(const Vx__Plex *plex, const Vx__Plex *other)
{
	return plex != NULL && (plex->relayout_of == other->rid || other->relayout_of == plex->rid);
}

struct mirror_rule mirror_rule_of_plex(const Vx__Config *config, const Vx__Plex *plex,
				       enum mirror_leeway leeway)
{
	const Vx__Plex *real = config_plex_rid(config, plex->moves_for) ?: plex;
	struct mirror_rule rule = { .vol_rid = plex->vol_rid,
				    .plex_rid = plex->rid,
				    .is_log = plex->is_log,
				    .is_snapshot = real->snapshot,
				    .domain = domain_rule_of(config, plex_volume(config, plex)),
				    .leeway = leeway };

	rule.domain.is_implied |= !plex_needs_tag(config, plex);
	return rule;
}

/* Returns true if the plex is the rule's own, or takes its place after a move or a relayout. */
static bool plex_is_own(const Vx__Plex *own, const Vx__Plex *plex)
{
	return own != NULL && (move_owner_rid(plex) == move_owner_rid(own) ||
			       mirror_rule_is_one_mirror(own, plex));
}

static bool plex_is_of_kind(const struct mirror_rule *rule, const Vx__Plex *plex)
{
	return plex != NULL && rule->vol_rid != 0 && plex->vol_rid == rule->vol_rid &&
	       (bool)plex->is_log == rule->is_log;
}

/* Returns true if this other plex of the same kind claims its domains for itself. */
static bool plex_is_rival(const Vx__Config *config, const struct mirror_rule *rule,
			  const Vx__Plex *plex)
{
	const Vx__Plex *real = config_plex_rid(config, plex->moves_for) ?: plex;

	if (rule->is_log && rule->domain.is_implied) {
		return true;
	}
	return !real->leaves && (bool)real->snapshot == rule->is_snapshot;
}

/* Sets the flag of each disk that is in the domain of a flagged one. */
static void flags_spread(const Vx__Config *config, struct domain_rule domain, const bool *on_disk,
			 bool *out_in_domain)
{
	for (size_t i = 0; i < config->n_dm; i++) {
		for (size_t k = 0; on_disk[i] && k < config->n_dm; k++) {
			out_in_domain[k] |= domain_has_both(domain, config->dm[i], config->dm[k]);
		}
	}
}

static enum mirror_bar domain_bar(const struct mirror_rule *rule, const Vx__Dm *dm, bool is_own,
				  bool is_taken)
{
	if (rule->domain.tag[0] == '\0') {
		return MIRROR_FREE;
	}
	if (!rule->domain.is_implied && disk_tag_value(dm, rule->domain.tag) == NULL) {
		return MIRROR_NO_TAG;
	}
	/* A plex that shares a domain already loses nothing by staying there. */
	if (is_taken &&
	    !(rule->domain.is_implied && (is_own || rule->leeway == LEEWAY_ANY_DOMAIN))) {
		return MIRROR_SAME_TAG;
	}
	return rule->leeway == LEEWAY_OWN_DOMAIN && !is_own && !LIFE_MUTANT(V192_STAY)
		       ? MIRROR_OTHER_DOMAIN
		       : MIRROR_FREE;
}

void mirror_rule_bars(const Vx__Config *config, const struct mirror_rule *rule,
		      enum mirror_bar *out_bar)
{
	const Vx__Plex *own = config_plex_rid(config, rule->plex_rid);
	const size_t site =
		own != NULL
			? site_of_plex(config, config_plex_rid(config, move_owner_rid(own)) ?: own)
			: NO_SITE;
	bool has_own[VX_DISKS_MAX] = { false }, is_own[VX_DISKS_MAX] = { false };
	bool has_rival[VX_DISKS_MAX] = { false }, is_taken[VX_DISKS_MAX] = { false };
	bool has_other[VX_DISKS_MAX] = { false };

	for_each_subdisk (sd, config) {
		const Vx__Plex *plex = subdisk_plex(config, sd);

		if (!plex_is_of_kind(rule, plex)) {
			continue;
		}
		const size_t disk = record_index(config, RECORD_DM, sd->dm_rid);

		if (plex_is_own(own, plex)) {
			has_own[disk] = true;
		} else {
			has_other[disk] = true;
			has_rival[disk] |= plex_is_rival(config, rule, plex);
		}
	}
	flags_spread(config, rule->domain, has_own, is_own);
	flags_spread(config, rule->domain, has_rival, is_taken);
	for (size_t i = 0; i < config->n_dm; i++) {
		if (has_other[i]) {
			out_bar[i] = MIRROR_SAME_DISK;
		} else if (site != NO_SITE && site_of_disk(config, config->dm[i]) != site) {
			out_bar[i] = MIRROR_OTHER_SITE;
		} else {
			out_bar[i] = domain_bar(rule, config->dm[i], is_own[i], is_taken[i]);
		}
	}
}

unsigned int mirror_rule_rivals(const Vx__Config *config, const struct mirror_rule *rule,
				const Vx__Dm *dm)
{
	const Vx__Plex *own = config_plex_rid(config, rule->plex_rid);
	unsigned int count = 0;

	for_each_plex (plex, config) {
		count += plex_is_of_kind(rule, plex) && !plex_is_own(own, plex) &&
			 plex_is_rival(config, rule, plex) &&
			 domain_has_plex(config, rule->domain, dm, plex);
	}
	return count;
}

const char *mirror_bar_text(enum mirror_bar bar, bool is_log)
{
	switch (bar) {
	case MIRROR_SAME_DISK:
		return is_log ? "has another log of the volume"
			      : "has another mirror of the volume";
	case MIRROR_SAME_TAG:
		return is_log ? "has the tag value of another log"
			      : "has the tag value of another mirror";
	case MIRROR_NO_TAG:
		return "lacks the tag";
	case MIRROR_OTHER_SITE:
		return "is not at the site of the plex";
	case MIRROR_OTHER_DOMAIN:
		return "has another tag value than the plex";
	case MIRROR_FREE:
		break;
	}
	return "";
}

static bool plex_obeys(const Vx__Config *config, const Vx__Plex *plex, const char *tag,
		       char *out_reason)
{
	const struct mirror_rule rule = { .vol_rid = plex->vol_rid,
					  .plex_rid = plex->rid,
					  .domain = { tag, false },
					  .leeway = LEEWAY_FREE_DOMAINS };
	enum mirror_bar bar[VX_DISKS_MAX];

	mirror_rule_bars(config, &rule, bar);
	for_each_subdisk_of (sd, config, plex) {
		size_t disk = record_index(config, RECORD_DM, sd->dm_rid);

		if (bar[disk] != MIRROR_FREE) {
			snprintf(out_reason, VX_REASON_MAX, "disk %s of plex %s %s",
				 config->dm[disk]->name, plex->name,
				 mirror_bar_text(bar[disk], false));
			return false;
		}
	}
	return true;
}

bool mirror_rule_holds(const Vx__Config *config, const Vx__Vol *vol, const char *tag,
		       char *out_reason)
{
	for_each_plex_of (plex, config, vol) {
		if (!plex->is_log && plex_needs_tag(config, plex) &&
		    !plex_obeys(config, plex, tag, out_reason)) {
			return false;
		}
	}
	return true;
}
