/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How the records of a disk group belong together. Pure.
 *
 *   volume <-- plex <-- subdisk --> disk
 *     ^
 *     +-- subvolume (one for each column of a layered volume)
 *
 * A configuration keeps each kind of record in one list, which is sorted by record id. A record
 * names its owner by that id, and 0 names none.
 */
#ifndef VX_BASE_MODEL_RECORDS_H
#define VX_BASE_MODEL_RECORDS_H

#include "base/model/record_list.h"
#include "vxha.pb-c.h"

/* Returns the place of a record in its list, or the length of the list if it has no such record. */
size_t record_index(const Vx__Config *config, enum record_kind kind, uint64_t rid);

/* Each of these returns NULL if there is no such record. */
void *record_find(const Vx__Config *config, enum record_kind kind, uint64_t rid);
Vx__Vol *plex_volume(const Vx__Config *config, const Vx__Plex *plex);
Vx__Plex *subdisk_plex(const Vx__Config *config, const Vx__Sd *sd);
Vx__Vol *subdisk_volume(const Vx__Config *config, const Vx__Sd *sd);
Vx__Dm *subdisk_disk(const Vx__Config *config, const Vx__Sd *sd);
/* V53: returns the subvolume that is this column of a layered volume. */
Vx__Vol *config_subvolume(const Vx__Config *config, const Vx__Vol *vol, uint32_t column);

/* Returns the layered volume of a subvolume, and else the volume itself. */
Vx__Vol *volume_whole(const Vx__Config *config, const Vx__Vol *vol);
/* Returns the first subvolume of a layered volume, and else the volume itself. */
const Vx__Vol *volume_first_part(const Vx__Config *config, const Vx__Vol *vol);
bool plex_uses_disk(const Vx__Config *config, const Vx__Plex *plex, const Vx__Dm *dm);

/*
 * The loops declare their first argument, which points to const if the configuration does. They
 * go by record id. The body may add records and may use break, but must not remove a record from
 * the list that the loop walks.
 */
#define for_each_disk(name, config) FOR_EACH_RECORD(Vx__Dm, name, config, dm, true)
#define for_each_volume(name, config) FOR_EACH_RECORD(Vx__Vol, name, config, vol, true)
#define for_each_plex(name, config) FOR_EACH_RECORD(Vx__Plex, name, config, plex, true)
#define for_each_subdisk(name, config) FOR_EACH_RECORD(Vx__Sd, name, config, sd, true)
#define for_each_plex_of(name, config, owner) \
	FOR_EACH_RECORD(Vx__Plex, name, config, plex, (name)->vol_rid == (owner)->rid)
#define for_each_subdisk_of(name, config, owner) \
	FOR_EACH_RECORD(Vx__Sd, name, config, sd, (name)->plex_rid == (owner)->rid)
#define for_each_subdisk_on(name, config, disk) \
	FOR_EACH_RECORD(Vx__Sd, name, config, sd, (name)->dm_rid == (disk)->rid)
/* Visits the volume itself and, if it is layered, its subvolumes. */
#define for_each_part(name, config, whole) \
	FOR_EACH_RECORD(Vx__Vol, name, config, vol, \
			(name)->rid == (whole)->rid || (name)->upper_rid == (whole)->rid)

/* The outer loop runs once. It only declares the index, whose type differs from the record's. */
/* NOLINTBEGIN(bugprone-macro-parentheses): type and name are declared, and list is a member. */
#define FOR_EACH_RECORD(type, name, config, list, is_wanted) \
	for (size_t name##_next = 0, name##_once = 1; name##_once; name##_once = 0) \
		for (typeof(_Generic((config), \
				    const Vx__Config *: (const type *)0, \
				    default: (type *)0)) name; \
		     __extension__({ \
			     bool name##_found = false; \
			     while (!name##_found && name##_next < (config)->n_##list) { \
				     name = (config)->list[name##_next++]; \
				     name##_found = (is_wanted); \
			     } \
			     name##_found; \
		     });)
/* NOLINTEND(bugprone-macro-parentheses) */

#endif
