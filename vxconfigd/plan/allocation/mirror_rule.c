// SPDX-License-Identifier: GPL-2.0-or-later
/* V80: which disks the plexes of one volume may not share. */
#include "vxconfigd/plan/allocation/mirror_rule.h"

#include <stdio.h>

#include "base/limits.h"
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

void mirror_rule_bars(const Vx__Config *config, const struct mirror_rule *rule,
		      enum mirror_bar *out_bar)
{
	const Vx__Plex *own = config_plex_rid(config, rule->plex_rid);
	bool by_tag = rule->tag != NULL && rule->tag[0] != '\0' &&
		      (own == NULL || plex_needs_tag(config, own));
	uint64_t own_rid = own != NULL ? move_owner_rid(own) : 0;
	bool takes_tag[VX_DISKS_MAX] = { false };
	size_t site = own != NULL ? site_of_plex(config, config_plex_rid(config, own_rid) ?: own)
				  : NO_SITE;

	for (size_t i = 0; i < config->n_dm; i++) {
		bool lacks = by_tag && disk_tag_value(config->dm[i], rule->tag) == NULL;

		out_bar[i] = lacks ? MIRROR_NO_TAG : MIRROR_FREE;
		if (site != NO_SITE && site_of_disk(config, config->dm[i]) != site) {
			out_bar[i] = MIRROR_OTHER_SITE;
		}
	}
	for (size_t i = 0; rule->vol_rid != 0 && i < config->n_sd; i++) {
		const Vx__Plex *plex = subdisk_plex(config, config->sd[i]);

		if (plex != NULL && plex->vol_rid == rule->vol_rid &&
		    (bool)plex->is_log == rule->is_log && move_owner_rid(plex) != own_rid &&
		    !mirror_rule_is_one_mirror(own, plex)) {
			size_t disk = record_index(config, RECORD_DM, config->sd[i]->dm_rid);

			out_bar[disk] = MIRROR_SAME_DISK;
			takes_tag[disk] |= by_tag && plex_needs_tag(config, plex);
		}
	}
	for (size_t i = 0; i < config->n_dm; i++) {
		for (size_t k = 0; takes_tag[i] && k < config->n_dm; k++) {
			if (out_bar[k] == MIRROR_FREE &&
			    disk_tag_is_shared(config->dm[i], config->dm[k], rule->tag)) {
				out_bar[k] = MIRROR_SAME_TAG;
			}
		}
	}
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
	case MIRROR_FREE:
		break;
	}
	return "";
}

static bool plex_obeys(const Vx__Config *config, const Vx__Plex *plex, const char *tag,
		       char *out_reason)
{
	const struct mirror_rule rule = { plex->vol_rid, plex->rid, false, tag };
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
