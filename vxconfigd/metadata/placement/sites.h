/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The sites of a disk group, and what a change means for them (V150 to V152). Pure. */
#ifndef VX_VXCONFIGD_METADATA_PLACEMENT_SITES_H
#define VX_VXCONFIGD_METADATA_PLACEMENT_SITES_H

#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"
#include "base/model/availability.h"
#include "vxha.pb-c.h"

/* A site is its index in Dg.site. A set of sites has a bit for each. */
#define SITES_MAX VX_TAGS_MAX
#define NO_SITE SITES_MAX

/*
 *            a mirror fails                 all its disks are back
 *   ACTIVE -----------------> DETACHED ------------------------------> RECOVER --> ACTIVE
 *      |       detachsite                   reattachsite                  ^
 *      +--------------------> OFFLINE ------------------------------------+
 */
enum site_state { SITE_ACTIVE, SITE_RECOVER, SITE_DETACHED, SITE_OFFLINE };

/* These return NO_SITE for what lies at no registered site, or at several. */
size_t site_find(const Vx__Config *config, const char *name);
size_t site_of_disk(const Vx__Config *config, const Vx__Dm *dm);
size_t site_of_plex(const Vx__Config *config, const Vx__Plex *plex);
/* D54: returns true if the disk's tag names a place that is none of the group's sites. */
bool disk_is_at_third_place(const Vx__Config *config, const Vx__Dm *dm);

enum site_state site_state(const Vx__Config *config, size_t site);
void site_set_state(Vx__Config *config, size_t site, enum site_state state);
const char *site_state_word(enum site_state state);
bool site_is_detached(const Vx__Config *config, size_t site);
/* Returns the detached site whose point in time includes the plex, or NO_SITE. */
size_t plex_detached_site(const Vx__Config *config, const Vx__Plex *plex);

/* The sites of all plexes and volumes, in the order of the configuration's lists. */
struct site_map {
	uint8_t *plex_site;
	struct volume_sites {
		uint32_t mirrors; /* the sites at which the volume has a lasting mirror */
		uint32_t current; /* those at which such a mirror is up to date */
	} *volume;		  /* It has an empty entry at n_vol. */
};

struct site_map site_map(const Vx__Config *config);
struct volume_sites site_map_of(const struct site_map *map, const Vx__Config *config,
				uint64_t vol_rid);
/* Returns the volume of the plex at that index if it is a lasting mirror at the site, or NULL. */
Vx__Vol *site_mirror_volume(const Vx__Config *config, const struct site_map *map, size_t index,
			    size_t site);
void site_map_free(struct site_map *map);
/* V141: returns availability_of_volumes() as it would be with the disks of that site alone. */
struct availability *site_availability(const Vx__Config *config, size_t site);

/* Returns a started site-consistent volume that needs the site for its only copy, or NULL. */
const Vx__Vol *site_sole_user(const Vx__Config *config, const struct site_map *map, size_t site);

/* Sets the states of the sites after a change, and detaches all mirrors of a detached site. */
void sites_follow(const Vx__Config *before, Vx__Config *after);

#endif
