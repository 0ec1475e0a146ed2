// SPDX-License-Identifier: GPL-2.0-or-later
/* Which member reaches which disk and which host. */
#include "vxconfigd/group/reach_table.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/array.h"
#include "base/proto.h"
#include "base/timeouts.h"

#define FRESH_MS (2 * VX_PARTITION_REPORT_MS)

struct node_set node_set_of(const uint32_t *nodeid, size_t count)
{
	struct node_set set = { .count = MIN(count, VX_NODES_MAX) };

	for (size_t i = 0; i < set.count; i++) {
		set.nodeid[i] = nodeid[i];
	}
	return set;
}

bool node_set_has(const struct node_set *set, uint32_t nodeid)
{
	return ARRAY_HAS(set->nodeid, set->count, nodeid);
}

static bool node_sets_are_equal(const struct node_set *a, const struct node_set *b)
{
	bool is_equal = a->count == b->count;

	for (size_t i = 0; is_equal && i < a->count; i++) {
		is_equal = node_set_has(b, a->nodeid[i]);
	}
	return is_equal;
}

/* ---- rows ---- */

struct reach_row *reach_row(const struct reach_table *table, uint32_t nodeid)
{
	for (size_t i = 0; i < table->count; i++) {
		if (table->row[i].nodeid == nodeid) {
			return (struct reach_row *)&table->row[i];
		}
	}
	return NULL;
}

void reach_forget_row(struct reach_row *row)
{
	free(row->entry);
	*row = (struct reach_row){ .nodeid = row->nodeid, .unreachable = row->unreachable };
}

void reach_begin_view(struct reach_table *table, const struct node_set *members)
{
	size_t kept = 0;

	for (size_t i = 0; i < table->count; i++) {
		reach_forget_row(&table->row[i]);
		if (node_set_has(members, table->row[i].nodeid)) {
			table->row[kept++] = table->row[i];
		}
	}
	table->count = kept;
	for (size_t i = 0; i < members->count; i++) {
		if (reach_row(table, members->nodeid[i]) == NULL) {
			table->row[table->count++] =
				(struct reach_row){ .nodeid = members->nodeid[i] };
		}
	}
	if (!reach_has_cut(table)) {
		table->partition.count = table->lost_hosts.count = 0;
	}
}

/* ---- disks ---- */

/* Returns the place of the first entry that is not below the id. */
static size_t entry_place(const struct reach_row *row, const char *diskid)
{
	size_t low = 0, high = row->count;

	while (low < high) {
		const size_t middle = (low + high) / 2;

		if (strcmp(row->entry[middle].diskid, diskid) < 0) {
			low = middle + 1;
		} else {
			high = middle;
		}
	}
	return low;
}

const struct reach_entry *reach_entry(const struct reach_row *row, const char *diskid)
{
	const size_t place = entry_place(row, diskid);

	return place < row->count && strcmp(row->entry[place].diskid, diskid) == 0
		       ? &row->entry[place]
		       : NULL;
}

void reach_observe(struct reach_row *row, const char *diskid, bool is_reached, uint64_t observed_ms)
{
	const size_t place = entry_place(row, diskid);

	if (reach_entry(row, diskid) == NULL) {
		row->entry = proto_grow(row->entry, row->count, sizeof(*row->entry));
		memmove(row->entry + place + 1, row->entry + place,
			(row->count++ - place) * sizeof(*row->entry));
		row->entry[place] = (struct reach_entry){ .is_reached = is_reached };
		snprintf(row->entry[place].diskid, DISK_ID_SIZE, "%s", diskid);
	}

	struct reach_entry *entry = &row->entry[place];

	if (observed_ms >= entry->observed_ms) {
		entry->since_ms = entry->is_reached != is_reached ? observed_ms : entry->since_ms;
		entry->is_reached = is_reached;
		entry->observed_ms = observed_ms;
	}
}

void reach_forget_missing(struct reach_row *row, uint64_t since_ms)
{
	size_t kept = 0;

	for (size_t i = 0; i < row->count; i++) {
		if (row->entry[i].is_reached || row->entry[i].observed_ms >= since_ms) {
			row->entry[kept++] = row->entry[i];
		}
	}
	row->count = kept;
}

enum disk_reach reach_of_disk(const struct reach_table *table, const char *diskid)
{
	size_t reaching = 0;

	for (size_t i = 0; i < table->count; i++) {
		const struct reach_entry *entry = reach_entry(&table->row[i], diskid);

		if (entry == NULL || table->row[i].is_silent) {
			return REACH_UNKNOWN;
		}
		reaching += entry->is_reached;
	}
	if (table->count == 0) {
		return REACH_UNKNOWN;
	}
	return reaching == 0 ? REACH_NONE : reaching == table->count ? REACH_ALL : REACH_SOME;
}

uint64_t reach_since_ms(const struct reach_table *table, const char *diskid)
{
	uint64_t since_ms = 0;

	for (size_t i = 0; i < table->count; i++) {
		const struct reach_entry *entry = reach_entry(&table->row[i], diskid);

		since_ms = entry != NULL ? MAX(since_ms, entry->since_ms) : since_ms;
	}
	return since_ms;
}

bool reach_has_any(const struct reach_table *table, const char *diskid)
{
	for (size_t i = 0; i < table->count; i++) {
		const struct reach_entry *entry = reach_entry(&table->row[i], diskid);

		if (entry != NULL && entry->is_reached && !table->row[i].is_silent) {
			return true;
		}
	}
	return false;
}

bool reach_misses_any(const struct reach_table *table)
{
	for (const struct reach_row *row = table->row; row < table->row + table->count; row++) {
		for (size_t i = 0; i < row->count; i++) {
			if (!row->entry[i].is_reached) {
				return true;
			}
		}
	}
	return false;
}

/* ---- links ---- */

void reach_observe_links(struct reach_table *table, struct reach_row *row,
			 const struct node_set *unreachable, uint32_t idle_ms, uint64_t now_ms)
{
	if (!node_sets_are_equal(&row->unreachable, unreachable)) {
		table->links_since_ms = now_ms;
	}
	row->unreachable = *unreachable;
	row->idle_ms = idle_ms;
	row->links_heard_ms = now_ms;
	if (!reach_has_cut(table)) {
		table->partition.count = table->lost_hosts.count = 0;
	}
}

bool reach_has_cut(const struct reach_table *table)
{
	for (const struct reach_row *row = table->row; row < table->row + table->count; row++) {
		for (size_t i = 0; i < row->unreachable.count; i++) {
			if (reach_row(table, row->unreachable.nodeid[i]) != NULL) {
				return true;
			}
		}
	}
	return false;
}

bool reach_links_are_settled(const struct reach_table *table, uint64_t now_ms)
{
	for (size_t i = 0; i < table->count; i++) {
		if (table->row[i].links_heard_ms == 0 ||
		    now_ms - table->row[i].links_heard_ms > FRESH_MS) {
			return false;
		}
	}
	return now_ms - table->links_since_ms >= VX_PARTITION_SETTLE_MS;
}
