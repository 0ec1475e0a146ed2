// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the items of a description by name. */
#include "vxconfigd/describe/description_index.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "vxconfigd/describe/description.h"

static int item_compare(const void *left, const void *right)
{
	return strcmp(described_name(*(Vx__Described *const *)left),
		      described_name(*(Vx__Described *const *)right));
}

static int name_compare(const void *name, const void *item)
{
	return strcmp(name, described_name(*(Vx__Described *const *)item));
}

void description_index_create(const Vx__Description *description,
			      struct description_index *out_index)
{
	Vx__Described **item = record_alloc(description->n_item, sizeof(Vx__Described *));
	size_t count = 0;

	for (size_t i = 0; i < description->n_item; i++) {
		if (description->item[i]->record->kind_case != VX__RECORD__KIND_DG) {
			item[count++] = description->item[i];
		}
	}
	qsort(item, count, sizeof(Vx__Described *), item_compare);
	*out_index = (struct description_index){ item, count };
}

void description_index_free(struct description_index *index)
{
	free(index->item);
	*index = (struct description_index){ 0 };
}

Vx__Described *description_find(const struct description_index *index, const char *name,
				Vx__Record__KindCase kind)
{
	Vx__Described **found =
		bsearch(name, index->item, index->count, sizeof(Vx__Described *), name_compare);

	return found != NULL && (*found)->record->kind_case == kind ? *found : NULL;
}

size_t description_position(const struct description_index *index, const Vx__Described *item)
{
	Vx__Described **found = bsearch(described_name(item), index->item, index->count,
					sizeof(Vx__Described *), name_compare);

	assert(found != NULL);
	return (size_t)(found - index->item);
}

Vx__Described *description_owner(const struct description_index *index, const Vx__Described *item)
{
	return description_find(index, item->owner,
				item->record->kind_case == VX__RECORD__KIND_SD
					? VX__RECORD__KIND_PLEX
					: VX__RECORD__KIND_VOL);
}

const Vx__Described *description_top(const struct description_index *index,
				     const Vx__Described *item)
{
	/* A subdisk has a plex, a subvolume and a volume above it. The bound ends a cycle. */
	for (int depth = 0; depth < 3 && description_owner(index, item) != NULL; depth++) {
		item = description_owner(index, item);
	}
	return item;
}

const Vx__Dg *description_group(const Vx__Description *description)
{
	for (size_t i = 0; i < description->n_item; i++) {
		if (description->item[i]->record->kind_case == VX__RECORD__KIND_DG) {
			return description->item[i]->record->dg;
		}
	}
	return NULL;
}

bool description_is_well_formed(const Vx__Description *description)
{
	for (size_t i = 0; description != NULL && i < description->n_item; i++) {
		const Vx__Record *record = description->item[i]->record;

		if (record == NULL || record->kind_case == VX__RECORD__KIND__NOT_SET) {
			return false;
		}
	}
	return description != NULL;
}
