/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Prints the flags and tags of disks. */
#ifndef VX_CMD_PRINT_POLICY_H
#define VX_CMD_PRINT_POLICY_H

#include <stdio.h>

#include "vxconfigd/cmd/print/json.h"

/* Returns words that each begin with a blank, such as " spare", or "". */
const char *print_policy_words(bool spare, bool nohotuse, bool reserve);
/* Returns the STATE of a disk in vxprint. */
const char *print_policy_state(const Vx__Dm *dm);
/* Returns the FLAGS of vxdg free, or "". */
const char *print_policy_letters(const Vx__FreeExtent *extent);
void json_policy(struct json_object *object, bool spare, bool nohotuse, bool reserve);

/* Prints a line of vxprint -l for each tag. */
void print_policy_tags(Vx__Tag *const *tag, size_t count, FILE *out);
void json_policy_tag_list(struct json_object *object, Vx__Tag *const *tag, size_t count);

/* Returns the name of the plex with this record id, or "-". */
const char *print_policy_plex_name(const Vx__Config *config, uint64_t rid);

#endif
