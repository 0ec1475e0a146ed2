/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V80: which disks the plexes of one volume may not share. Two mirrors share no disk, and no
 * failure domain (V192). The same holds for two logs. Pure.
 */
#ifndef VX_VXCONFIGD_PLAN_MIRROR_RULE_H
#define VX_VXCONFIGD_PLAN_MIRROR_RULE_H

#include <stdint.h>

#include "vxconfigd/metadata/volume/failure_domain.h"

enum mirror_bar {
	MIRROR_FREE,
	MIRROR_SAME_DISK, /* another plex has a subdisk on the disk */
	MIRROR_SAME_TAG,  /* ... or on a disk with the same value of the tag */
	MIRROR_NO_TAG,
	MIRROR_OTHER_SITE,   /* V150: the plex lies at a site, and the disk does not */
	MIRROR_OTHER_DOMAIN, /* only with LEEWAY_OWN_DOMAIN */
};

/* V192: how far a plex may go for space. A caller tries these in their order. */
enum mirror_leeway {
	LEEWAY_OWN_DOMAIN,
	LEEWAY_FREE_DOMAINS, /* also the domains that have no other plex of its kind */
	LEEWAY_ANY_DOMAIN,   /* also the others, if the rule is only implied */
};

struct mirror_rule {
	uint64_t vol_rid;  /* 0: a new volume */
	uint64_t plex_rid; /* the plex that needs space; 0: a new one */
	bool is_log;
	bool is_snapshot; /* A snapshot mirror keeps apart from the other snapshot mirrors only. */
	struct domain_rule domain;
	enum mirror_leeway leeway;
};

/* Returns the rule for more space, or other space, of a plex that belongs to a volume. */
struct mirror_rule mirror_rule_of_plex(const Vx__Config *config, const Vx__Plex *plex,
				       enum mirror_leeway leeway);
/* Sets out_bar[i] for each disk config->dm[i]. */
void mirror_rule_bars(const Vx__Config *config, const struct mirror_rule *rule,
		      enum mirror_bar *out_bar);
/* Counts the plexes in the domain of the disk that the rule's plex should keep apart from. */
unsigned int mirror_rule_rivals(const Vx__Config *config, const struct mirror_rule *rule,
				const Vx__Dm *dm);
/* Returns words that follow the name of a barred disk. */
const char *mirror_bar_text(enum mirror_bar bar, bool is_log);
/*
 * Returns true if the mirrors of the volume lie on disks with different values of the tag. Else
 * out_reason (VX_REASON_MAX) names a disk.
 */
bool mirror_rule_holds(const Vx__Config *config, const Vx__Vol *vol, const char *tag,
		       char *out_reason);
/* Returns true if a relayout replaces one with the other, so that they may share disks. */
bool mirror_rule_is_one_mirror(const Vx__Plex *plex, const Vx__Plex *other);

#endif
