/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V192: the failure domains, such as hosts, over which a volume spreads its mirrors. Pure. */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_FAILURE_DOMAIN_H
#define VX_VXCONFIGD_METADATA_VOLUME_FAILURE_DOMAIN_H

#include "base/model/volume.h"

struct domain_rule {
	const char *tag; /* The disks with one value of this tag are a domain. "": there is none. */
	/*
	 * Nobody has asked for the rule, so a command that cannot meet it breaks it. The disks
	 * without the tag are one more domain.
	 */
	bool is_implied;
};

/* vol may be NULL, for a new volume without attributes. */
struct domain_rule domain_rule_of(const Vx__Config *config, const Vx__Vol *vol);
bool domain_has_both(struct domain_rule rule, const Vx__Dm *one, const Vx__Dm *other);
/* Returns true if the plex has a subdisk in the domain of that disk. */
bool domain_has_plex(const Vx__Config *config, struct domain_rule rule, const Vx__Dm *dm,
		     const Vx__Plex *plex);

/* V196: returns true if the disk is exported by a host that is no member of the cluster now. */
bool disk_is_away(const Vx__Config *config, const Vx__Dm *dm);
/* Returns such a disk of the plex, or NULL. */
const Vx__Dm *plex_away_disk(const Vx__Config *config, const Vx__Plex *plex);

/* V195: a host, or a value of the volume's tag, whose loss would take all of several mirrors. */
struct common_domain {
	const char *tag;   /* NULL: the volume has no such domain. */
	const char *value; /* It points into the configuration. */
	unsigned int mirrors;
};

enum common_domain_of {
	COMMON_TO_PRESENT_MIRRORS,
	COMMON_TO_PLANNED_MIRRORS, /* New mirrors and the targets of moves count too. */
};

/*
 * Returns one entry for each volume in the order of config->vol, and an empty one after them. A
 * layered volume has the entry of one of its subvolumes. The caller frees the list.
 */
struct common_domain *common_domains(const Vx__Config *config, enum common_domain_of which);

#endif
