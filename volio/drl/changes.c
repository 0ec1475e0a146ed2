// SPDX-License-Identifier: GPL-2.0-or-later
/* What a map of the dirty region log has had since a generation began. */
#include "volio/drl/changes.h"

#include <assert.h>
#include <string.h>

#include "base/format/drl_size.h"
#include "base/bits.h"

static uint32_t changes_bits(const struct changes *changes)
{
	return changes->unit == 0 ? 0 : (changes->regions + changes->unit - 1) / changes->unit;
}

size_t changes_words(const struct changes *changes)
{
	return bits_words(changes_bits(changes));
}

void changes_init(struct changes *changes, uint32_t regions)
{
	*changes = (struct changes){ .regions = regions, .unit = drl_changes_unit(regions) };
	changes->map = bits_new(changes_bits(changes) + 1);
}

void changes_free(struct changes *changes)
{
	free(changes->map);
	*changes = (struct changes){ 0 };
}

void changes_follow(struct changes *changes, uint64_t since, const uint64_t *marked)
{
	assert(since == 0 || changes->unit != 0);
	if (changes->since == since) {
		return;
	}
	changes->since = since;
	bits_put_all(changes->map, changes_bits(changes), false);
	if (marked != NULL) {
		changes_add_map(changes, marked);
	}
}

void changes_add(struct changes *changes, uint32_t region)
{
	if (changes->since != 0) {
		bits_put(changes->map, region / changes->unit, true);
	}
}

void changes_add_map(struct changes *changes, const uint64_t *map)
{
	for (uint32_t region = bits_next(map, 0, changes->regions); region < changes->regions;
	     region = bits_next(map, region + 1, changes->regions)) {
		changes_add(changes, region);
	}
}

void changes_add_other(struct changes *changes, const struct changes *other)
{
	assert(changes->since == other->since && changes->regions == other->regions);
	bits_or(changes->map, other->map, changes_bits(changes));
}

bool changes_any(const struct changes *changes)
{
	return bits_next(changes->map, 0, changes_bits(changes)) < changes_bits(changes);
}

void changes_add_all(struct changes *changes)
{
	if (changes->since != 0) {
		bits_put_all(changes->map, changes_bits(changes), true);
	}
}

void changes_put(const struct changes *changes, uint64_t *map)
{
	for (uint32_t region = 0; changes->since != 0 && region < changes->regions; region++) {
		if (bits_get(changes->map, region / changes->unit)) {
			bits_put(map, region, true);
		}
	}
}
