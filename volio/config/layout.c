// SPDX-License-Identifier: GPL-2.0-or-later
/* Where the bytes of a plex are. */
#include "volio/config/layout.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>

static const struct layout_sd *layout_find(const struct layout_column *column, uint64_t offset)
{
	uint32_t low = 0, high = column->count;

	while (high - low > 1) {
		uint32_t middle = low + (high - low) / 2;

		if (column->sd[middle].start <= offset) {
			low = middle;
		} else {
			high = middle;
		}
	}
	return &column->sd[low];
}

static uint64_t layout_least(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

struct layout_place layout_place(const struct layout *layout, uint64_t offset, uint64_t length)
{
	uint64_t unit, inside;

	if (layout->columns == 1) {
		return (struct layout_place){ 0, offset, length };
	}
	unit = offset / layout->stripe;
	inside = offset % layout->stripe;
	return (struct layout_place){ (uint32_t)(unit % layout->columns),
				      unit / layout->columns * layout->stripe + inside,
				      layout_least(length, layout->stripe - inside) };
}

static struct layout_extent layout_extent_at(const struct layout *layout, struct layout_place place)
{
	const struct layout_sd *sd = layout_find(&layout->column[place.column], place.offset);
	uint64_t inside = place.offset - sd->start;

	assert(place.offset >= sd->start && inside < sd->length);
	return (struct layout_extent){ sd->disk, sd->subdisk, sd->disk_offset + inside,
				       layout_least(place.length, sd->length - inside) };
}

struct layout_extent layout_map(const struct layout *layout, uint64_t offset, uint64_t length)
{
	assert(offset < layout->length && length > 0);
	return layout_extent_at(layout, layout_place(layout, offset, layout_least(length, layout->length - offset)));
}

/* Returns how many bytes of the column lie below that offset of a stripe. */
static uint64_t layout_column_below(const struct layout *layout, uint32_t column, uint64_t offset)
{
	uint64_t row = layout->stripe * layout->columns, before = layout->stripe * column;

	return offset / row * layout->stripe + layout_least(offset % row - layout_least(offset % row, before), layout->stripe);
}

struct layout_place layout_place_by_column(const struct layout *layout, uint64_t offset, uint64_t length, uint64_t done)
{
	assert(done < length);
	for (uint32_t column = 0; layout->columns > 1 && column < layout->columns; column++) {
		uint64_t first = layout_column_below(layout, column, offset);
		uint64_t part = layout_column_below(layout, column, offset + length) - first;

		if (done < part) {
			return (struct layout_place){ column, first + done, part - done };
		}
		done -= part;
	}
	return layout_place(layout, offset + done, length - done);
}

struct layout_extent layout_map_by_column(const struct layout *layout, uint64_t offset, uint64_t length, uint64_t done)
{
	return layout_extent_at(layout, layout_place_by_column(layout, offset, length, done));
}

static int layout_sd_compare(const void *a, const void *b)
{
	const struct layout_sd *x = a, *y = b;

	return (x->start > y->start) - (x->start < y->start);
}

static int layout_column_add_holes(struct layout_column *column, uint64_t length)
{
	uint32_t count = column->count;
	struct layout_sd *sd = reallocarray(column->sd, (2 * (size_t)count) + 1, sizeof(*sd));
	uint64_t end = 0;

	if (sd == NULL) {
		return -ENOMEM;
	}
	column->sd = sd;
	qsort(sd, count, sizeof(*sd), layout_sd_compare);
	for (uint32_t i = 0; i <= count; i++) {
		uint64_t next = i < count ? sd[i].start : length;

		if (next > end) {
			sd[column->count++] = (struct layout_sd){ end, next - end, 0, LAYOUT_HOLE, LAYOUT_HOLE };
		}
		end = i < count ? next + sd[i].length : end;
	}
	return 0;
}

int layout_add_holes(struct layout *layout)
{
	int rc = 0;

	for (uint32_t i = 0; i < layout->columns && rc == 0; i++) {
		rc = layout_column_add_holes(&layout->column[i], layout->length / layout->columns);
	}
	return rc;
}

uint64_t layout_span(const struct layout *layout, const struct layout_sd *sd, uint64_t *out_start)
{
	uint64_t unit = layout->columns > 1 ? layout->stripe : 1;

	*out_start = sd->start / unit * unit * layout->columns;
	return (sd->start + sd->length + unit - 1) / unit * unit * layout->columns;
}

bool layout_check(struct layout *layout, uint64_t length)
{
	uint64_t need = length;

	if (layout->columns == 0 || layout->length < length ||
	    (layout->columns > 1 && layout->stripe == 0)) {
		return false;
	}
	if (layout->columns > 1) {
		uint64_t row = layout->stripe * layout->columns;

		need = (length / row + (length % row != 0)) * layout->stripe;
	}
	for (uint32_t i = 0; i < layout->columns; i++) {
		struct layout_column *column = &layout->column[i];
		uint64_t end = 0;

		if (column->count == 0) {
			return false;
		}
		qsort(column->sd, column->count, sizeof(column->sd[0]), layout_sd_compare);
		for (uint32_t j = 0; j < column->count; j++) {
			if (column->sd[j].start != end || column->sd[j].length == 0) {
				return false;
			}
			end += column->sd[j].length;
		}
		if (end < need) {
			return false;
		}
	}
	return true;
}

bool layout_uses_disk(const struct layout *layout, uint32_t disk)
{
	for (uint32_t c = 0; c < layout->columns; c++) {
		for (uint32_t s = 0; s < layout->column[c].count; s++) {
			if (layout->column[c].sd[s].disk == disk) {
				return true;
			}
		}
	}
	return false;
}
