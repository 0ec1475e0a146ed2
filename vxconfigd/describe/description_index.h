/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the items of a description by name. The group's own item is not among them. Pure. */
#ifndef VX_VXCONFIGD_DESCRIBE_DESCRIPTION_INDEX_H
#define VX_VXCONFIGD_DESCRIBE_DESCRIPTION_INDEX_H

#include <stddef.h>

#include "vxha.pb-c.h"

struct description_index {
	Vx__Described **item; /* sorted by name; the description owns them */
	size_t count;
};

void description_index_create(const Vx__Description *description,
			      struct description_index *out_index);
void description_index_free(struct description_index *index);

/* Returns NULL if no item has that name and kind. */
Vx__Described *description_find(const struct description_index *index, const char *name,
				Vx__Record__KindCase kind);
/* Returns the place in the index of one of its items. */
size_t description_position(const struct description_index *index, const Vx__Described *item);
/* Returns the item that this one belongs to, or NULL if the description has none. */
Vx__Described *description_owner(const struct description_index *index, const Vx__Described *item);
/* Follows the owners up to the item that has none. */
const Vx__Described *description_top(const struct description_index *index,
				     const Vx__Described *item);

/* Returns true if a description that came in a request has a record in each item. */
bool description_is_well_formed(const Vx__Description *description);
/* Returns the group's record, or NULL. */
const Vx__Dg *description_group(const Vx__Description *description);

#endif
