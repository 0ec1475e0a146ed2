/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The links and caches of instant snapshots, as the utilities show them. Pure. */
#ifndef VX_CMD_PRINT_LINK_H
#define VX_CMD_PRINT_LINK_H

#include "vxha.pb-c.h"

struct json_object;

/* These two return "" if there is none: the volume with that id, and the cache of a snapshot. */
const char *print_link_volume(const Vx__Config *config, uint64_t rid);
const char *print_link_cache(const Vx__Config *config, const Vx__Vol *vol);

/* Of a volume with a link: "spaceopt", "fullinst" or "restore". */
const char *print_link_kind(const Vx__Vol *vol);
/* Of a volume with a link: "valid", "filling", "paused" or "invalid". */
const char *print_link_state(const Vx__Config *config, const Vx__Vol *vol);

/* Adds the volume's link and its cache to the JSON of its record, if it has them. */
void print_link_json(struct json_object *object, const Vx__Config *config, const Vx__Vol *vol);

#endif
