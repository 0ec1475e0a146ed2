// SPDX-License-Identifier: GPL-2.0-or-later
/* The tags of disks and volumes. */
#include "vxconfigd/metadata/record/disk_tags.h"

#include <string.h>

#include "base/limits.h"
#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/metadata/record/record.h"

static const char *tags_value(Vx__Tag *const *tags, size_t count, const char *name)
{
	for (size_t i = 0; i < count; i++) {
		if (strcmp(tags[i]->name, name) == 0) {
			return tags[i]->value;
		}
	}
	return NULL;
}

static void tags_remove(Vx__Tag **tags, size_t *count, const char *name)
{
	size_t kept = 0;

	for (size_t i = 0; i < *count; i++) {
		if (strcmp(tags[i]->name, name) == 0) {
			proto_free(tags[i]);
		} else {
			tags[kept++] = tags[i];
		}
	}
	*count = kept;
}

static bool tags_set(Vx__Tag ***tags, size_t *count, const char *name, const char *value)
{
	tags_remove(*tags, count, name);
	if (*count >= VX_TAGS_MAX) {
		return false;
	}

	Vx__Tag *tag = PROTO_NEW(vx__tag, Vx__Tag);
	Vx__Tag **list = *tags;
	size_t at = *count, length = *count;

	proto_string_set(&tag->name, name);
	proto_string_set(&tag->value, value);
	PROTO_ADD(list, length, tag);
	for (; at > 0 && strcmp(list[at - 1]->name, name) > 0; at--) {
		list[at] = list[at - 1];
	}
	list[at] = tag;
	*tags = list;
	*count = length;
	return true;
}

static bool tags_are_valid(Vx__Tag *const *tags, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (!record_name_valid(tags[i]->name) || !disk_tag_value_is_valid(tags[i]->value) ||
		    (i > 0 && strcmp(tags[i - 1]->name, tags[i]->name) >= 0)) {
			return false;
		}
	}
	return count <= VX_TAGS_MAX;
}

const char *disk_tag_value(const Vx__Dm *dm, const char *name)
{
	if (dm->host[0] != '\0' && strcmp(name, TAG_HOST) == 0) {
		return dm->host;
	}
	return tags_value(dm->tag, dm->n_tag, name);
}

bool disk_tag_is_shared(const Vx__Dm *a, const Vx__Dm *b, const char *name)
{
	const char *value = disk_tag_value(a, name), *other = disk_tag_value(b, name);

	return value != NULL && other != NULL && strcmp(value, other) == 0;
}

bool disk_tag_set(Vx__Dm *dm, const char *name, const char *value)
{
	return tags_set(&dm->tag, &dm->n_tag, name, value);
}

void disk_tag_remove(Vx__Dm *dm, const char *name)
{
	tags_remove(dm->tag, &dm->n_tag, name);
}

bool disk_tag_value_is_valid(const char *value)
{
	return strlen(value) <= VX_TAG_VALUE_MAX && text_is_plain(value);
}

bool disk_tags_are_valid(const Vx__Dm *dm)
{
	return tags_are_valid(dm->tag, dm->n_tag);
}

const char *volume_tag_value(const Vx__Vol *vol, const char *name)
{
	return tags_value(vol->tag, vol->n_tag, name);
}

bool volume_tag_set(Vx__Vol *vol, const char *name, const char *value)
{
	return tags_set(&vol->tag, &vol->n_tag, name, value);
}

void volume_tag_remove(Vx__Vol *vol, const char *name)
{
	tags_remove(vol->tag, &vol->n_tag, name);
}

bool volume_tags_are_valid(const Vx__Vol *vol)
{
	return tags_are_valid(vol->tag, vol->n_tag);
}

bool group_site_add(Vx__Dg *dg, const char *name, const char *state)
{
	return tags_set(&dg->site, &dg->n_site, name, state);
}

void group_site_remove(Vx__Dg *dg, const char *name)
{
	tags_remove(dg->site, &dg->n_site, name);
}

bool group_sites_are_valid(const Vx__Dg *dg)
{
	return tags_are_valid(dg->site, dg->n_site);
}
