/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * FastResync: what a map of the dirty region log has had since a generation began (V38). Pure.
 *
 * Nothing leaves it before the next generation. A bit may stand for several neighbouring regions: as
 * many as drl_changes_unit() says.
 */
#ifndef VX_VOLIO_CHANGES_H
#define VX_VOLIO_CHANGES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct changes {
	uint64_t since; /* the generation; 0: none, nothing is kept */
	uint32_t regions, unit;
	uint64_t *map; /* a bit for each unit */
	/* V112: the volume has change maps, and these bits stand for what those lack. Bits of the recovery map do not count. */
	bool lists_unsaved;
};

/* No generation. */
void changes_init(struct changes *changes, uint32_t regions);
void changes_free(struct changes *changes);
/* If it is another generation: it begins with what is marked now, which may be NULL. */
void changes_follow(struct changes *changes, uint64_t since, const uint64_t *marked);

/* Length of its map. */
size_t changes_words(const struct changes *changes);

void changes_add(struct changes *changes, uint32_t region);
/* A bit for each region. */
void changes_add_map(struct changes *changes, const uint64_t *map);
/* Those of the same volume and generation. */
void changes_add_other(struct changes *changes, const struct changes *other);
bool changes_any(const struct changes *changes);
void changes_add_all(struct changes *changes);
/* Sets the regions in map that may have changed. */
void changes_put(const struct changes *changes, uint64_t *map);

#endif
