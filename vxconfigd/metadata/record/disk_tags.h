/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The tags of disks (vxdisk settag) and of volumes (vxassist settag). Pure. */
#ifndef VX_VXCONFIGD_METADATA_RECORD_DISK_TAGS_H
#define VX_VXCONFIGD_METADATA_RECORD_DISK_TAGS_H

#include "base/model/backup_tags.h"
#include "vxha.pb-c.h"

#define TAG_ENCLOSURE "enclosure" /* the configuration copies are spread over its values */
#define TAG_SITE "site"
#define TAG_HOST "host" /* An exported disk has it without a command. */

/* Returns the value of the tag, which may be "", or NULL if the disk does not have the tag. */
const char *disk_tag_value(const Vx__Dm *dm, const char *name);
/* Returns true if both disks have the tag, with the same value. */
bool disk_tag_is_shared(const Vx__Dm *a, const Vx__Dm *b, const char *name);
/* Returns false, and changes nothing, if the disk has VX_TAGS_MAX other tags. */
bool disk_tag_set(Vx__Dm *dm, const char *name, const char *value);
void disk_tag_remove(Vx__Dm *dm, const char *name);

bool disk_tag_value_is_valid(const char *value);
/* Returns true if the tags are valid, few enough, and in the order of their names. */
bool disk_tags_are_valid(const Vx__Dm *dm);

/* The same for the tags of a volume. */
const char *volume_tag_value(const Vx__Vol *vol, const char *name);
bool volume_tag_set(Vx__Vol *vol, const char *name, const char *value);
void volume_tag_remove(Vx__Vol *vol, const char *name);
bool volume_tags_are_valid(const Vx__Vol *vol);

/* The sites of a group are kept as tags too. Adding one returns false if there are too many. */
bool group_site_add(Vx__Dg *dg, const char *name, const char *state);
void group_site_remove(Vx__Dg *dg, const char *name);
bool group_sites_are_valid(const Vx__Dg *dg);

#endif
