// SPDX-License-Identifier: GPL-2.0-or-later
/* Sorted lists of ranges of sectors. */
#include "base/format/sector_ranges.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static bool ranges_append(struct sector_ranges *ranges, struct sector_range range)
{
	if (range.first >= range.end) {
		return true;
	}
	if (ranges->count == VX_UNREADABLE_MAX) {
		return false;
	}
	ranges->range[ranges->count++] = range;
	return true;
}

/* Returns what follows the number, or NULL. */
static const char *number_parse(const char *text, uint64_t *out_number)
{
	char *end = NULL;

	if (!isdigit((unsigned char)*text)) {
		return NULL;
	}
	*out_number = strtoull(text, &end, 10);
	return *out_number <= VX_SECTORS_MAX ? end : NULL;
}

bool sector_ranges_parse(const char *text, struct sector_ranges *out_ranges)
{
	out_ranges->count = 0;
	while (*text != '\0') {
		uint64_t first = 0, length = 0;
		bool is_first = out_ranges->count == 0;

		text = is_first || *text == ',' ? number_parse(text + !is_first, &first) : NULL;
		text = text != NULL && *text == '+' ? number_parse(text + 1, &length) : NULL;
		if (text == NULL || length == 0 ||
		    (!is_first && first <= out_ranges->range[out_ranges->count - 1].end) ||
		    !ranges_append(out_ranges, (struct sector_range){ first, first + length })) {
			return false;
		}
	}
	return true;
}

void sector_ranges_format(const struct sector_ranges *ranges, char out[SECTOR_RANGES_TEXT_SIZE])
{
	size_t used = 0;

	out[0] = '\0';
	for (size_t i = 0; i < ranges->count; i++) {
		const struct sector_range *range = &ranges->range[i];

		used += (size_t)snprintf(out + used, SECTOR_RANGES_TEXT_SIZE - used,
					 "%s%" PRIu64 "+%" PRIu64, i > 0 ? "," : "", range->first,
					 range->end - range->first);
	}
}

bool sector_ranges_add(struct sector_ranges *ranges, struct sector_range range)
{
	struct sector_ranges result = { 0 };
	bool fits = true;
	size_t i = 0;

	for (; i < ranges->count && ranges->range[i].end < range.first; i++) {
		fits &= ranges_append(&result, ranges->range[i]);
	}
	for (; i < ranges->count && ranges->range[i].first <= range.end; i++) {
		const struct sector_range *near = &ranges->range[i];

		range.first = near->first < range.first ? near->first : range.first;
		range.end = near->end > range.end ? near->end : range.end;
	}
	fits &= ranges_append(&result, range);
	for (; i < ranges->count; i++) {
		fits &= ranges_append(&result, ranges->range[i]);
	}
	if (fits) {
		*ranges = result;
	}
	return fits;
}

bool sector_ranges_remove(struct sector_ranges *ranges, struct sector_range range)
{
	struct sector_ranges result = { 0 };
	bool fits = true;

	for (size_t i = 0; i < ranges->count && range.first < range.end; i++) {
		struct sector_range before = ranges->range[i], after = ranges->range[i];

		before.end = range.first < before.end ? range.first : before.end;
		after.first = range.end > after.first ? range.end : after.first;
		fits &= ranges_append(&result, before);
		fits &= ranges_append(&result, after);
	}
	if (fits && range.first < range.end) {
		*ranges = result;
	}
	return fits;
}

const struct sector_range *sector_ranges_find(const struct sector_ranges *ranges,
					      struct sector_range range)
{
	for (size_t i = 0; i < ranges->count && ranges->range[i].first < range.end; i++) {
		if (ranges->range[i].end > range.first) {
			return &ranges->range[i];
		}
	}
	return NULL;
}

bool sector_ranges_include(const struct sector_ranges *whole, const struct sector_ranges *part)
{
	for (size_t i = 0; i < part->count; i++) {
		const struct sector_range *around = sector_ranges_find(whole, part->range[i]);

		if (around == NULL || around->first > part->range[i].first ||
		    around->end < part->range[i].end) {
			return false;
		}
	}
	return true;
}
