// SPDX-License-Identifier: GPL-2.0-or-later
/* The tags of disks. */
#include "vxconfigd/metadata/disk_tags.h"

#include <string.h>

#include "base/limits.h"
#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/metadata/record.h"

const char *disk_tag_value(const Vx__Dm *dm, const char *name)
{
	for (size_t i = 0; i < dm->n_tag; i++) {
		if (strcmp(dm->tag[i]->name, name) == 0) {
			return dm->tag[i]->value;
		}
	}
	return NULL;
}

bool disk_tag_is_shared(const Vx__Dm *a, const Vx__Dm *b, const char *name)
{
	const char *value = disk_tag_value(a, name), *other = disk_tag_value(b, name);

	return value != NULL && other != NULL && strcmp(value, other) == 0;
}

bool disk_tag_set(Vx__Dm *dm, const char *name, const char *value)
{
	disk_tag_remove(dm, name);
	if (dm->n_tag >= VX_TAGS_MAX) {
		return false;
	}

	Vx__Tag *tag = PROTO_NEW(vx__tag, Vx__Tag);
	size_t at = dm->n_tag;

	proto_string_set(&tag->name, name);
	proto_string_set(&tag->value, value);
	PROTO_ADD(dm->tag, dm->n_tag, tag);
	for (; at > 0 && strcmp(dm->tag[at - 1]->name, name) > 0; at--) {
		dm->tag[at] = dm->tag[at - 1];
	}
	dm->tag[at] = tag;
	return true;
}

void disk_tag_remove(Vx__Dm *dm, const char *name)
{
	size_t kept = 0;

	for (size_t i = 0; i < dm->n_tag; i++) {
		if (strcmp(dm->tag[i]->name, name) == 0) {
			proto_free(dm->tag[i]);
		} else {
			dm->tag[kept++] = dm->tag[i];
		}
	}
	dm->n_tag = kept;
}

bool disk_tag_value_is_valid(const char *value)
{
	return strlen(value) <= VX_TAG_VALUE_MAX && text_is_plain(value);
}

bool disk_tags_are_valid(const Vx__Dm *dm)
{
	for (size_t i = 0; i < dm->n_tag; i++) {
		const Vx__Tag *tag = dm->tag[i];

		if (!record_name_valid(tag->name) || !disk_tag_value_is_valid(tag->value) ||
		    (i > 0 && strcmp(dm->tag[i - 1]->name, tag->name) >= 0)) {
			return false;
		}
	}
	return dm->n_tag <= VX_TAGS_MAX;
}
