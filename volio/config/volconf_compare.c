// SPDX-License-Identifier: GPL-2.0-or-later
/* Whether a new configuration of a volume differs from the one in use. */
#include <string.h>

#include "volio/config/volconf.h"

static bool volconf_layout_is_same(const struct volconf *a, const struct layout *x,
				   const struct volconf *b, const struct layout *y)
{
	if (x->columns != y->columns || x->stripe != y->stripe || x->length != y->length) {
		return false;
	}
	for (uint32_t i = 0; i < x->columns; i++) {
		const struct layout_column *p = &x->column[i], *q = &y->column[i];

		if (p->count != q->count) {
			return false;
		}
		for (uint32_t j = 0; j < p->count; j++) {
			const struct layout_sd *s = &p->sd[j], *t = &q->sd[j];

			if (s->disk == LAYOUT_HOLE || t->disk == LAYOUT_HOLE) {
				if (s->disk != t->disk) {
					return false;
				}
				continue; /* The subdisks around them say where they are. */
			}
			if (s->start != t->start || s->length != t->length ||
			    s->disk_offset != t->disk_offset ||
			    a->subdisk[s->subdisk].rid != b->subdisk[t->subdisk].rid ||
			    strcmp(a->subdisk[s->subdisk].name, b->subdisk[t->subdisk].name) != 0 ||
			    a->disk[s->disk] != b->disk[t->disk]) {
				return false;
			}
		}
	}
	return true;
}

static bool volconf_plexes_are_same(const struct volconf *a, const struct volconf_plex *x,
				    uint32_t count, const struct volconf *b,
				    const struct volconf_plex *y, uint32_t other)
{
	if (count != other) {
		return false;
	}
	for (uint32_t i = 0; i < count; i++) {
		if (x[i].rid != y[i].rid || x[i].attach != y[i].attach ||
		    (x[i].filling && x[i].since != y[i].since) ||
		    strcmp(x[i].name, y[i].name) != 0 ||
		    !volconf_layout_is_same(a, &x[i].layout, b, &y[i].layout)) {
			return false;
		}
	}
	return true;
}

bool volconf_logs_are_same(const struct volconf *a, const struct volconf *b)
{
	return volconf_plexes_are_same(a, a->log, a->logs, b, b->log, b->logs);
}

bool volconf_attaches_are_same(const struct volconf *a, const struct volconf *b)
{
	if (a->written - a->plexes != b->written - b->plexes) {
		return false;
	}
	for (uint32_t i = 0; i < a->written - a->plexes; i++) {
		if (a->plex[a->plexes + i].attach != b->plex[b->plexes + i].attach) {
			return false;
		}
	}
	return true;
}

static bool volconf_unreadable_is_same(const struct sector_ranges *a, const struct sector_ranges *b)
{
	return a == NULL || b == NULL ? a == b
				      : sector_ranges_include(a, b) && sector_ranges_include(b, a);
}

bool volconf_is_same(const struct volconf *a, const struct volconf *b)
{
	return volconf_unreadable_is_same(a->unreadable, b->unreadable) &&
	       memcmp(&a->maps, &b->maps, sizeof(a->maps)) == 0 &&
	       memcmp(&a->pass, &b->pass, sizeof(a->pass)) == 0 &&
	       (a->chunks != NULL) == (b->chunks != NULL) &&
	       a->undecided_bytes == b->undecided_bytes &&
	       memcmp(&a->checksums, &b->checksums, sizeof(a->checksums)) == 0 &&
	       a->length == b->length && a->enabled == b->enabled && a->since == b->since &&
	       a->region_bytes == b->region_bytes && a->read_policy == b->read_policy &&
	       a->prefer == b->prefer && a->near == b->near && a->is_fss == b->is_fss &&
	       a->has_exported_disk == b->has_exported_disk && a->minor == b->minor &&
	       strcmp(a->name, b->name) == 0 && strcmp(a->group, b->group) == 0 &&
	       a->block == b->block && a->block_is_fixed == b->block_is_fixed &&
	       a->layered == b->layered && a->plexes == b->plexes && a->moves_log == b->moves_log &&
	       a->linked == b->linked && a->link.id == b->link.id && a->withheld == b->withheld &&
	       a->zeroing == b->zeroing &&
	       volconf_plexes_are_same(a, a->plex, a->written, b, b->plex, b->written) &&
	       volconf_logs_are_same(a, b);
}
