// SPDX-License-Identifier: GPL-2.0-or-later
/* Statistics of objects, added up over nodes. */
#include "vxconfigd/cmd/print/stat_set.h"

#include <ctype.h>
#include <inttypes.h>

#include "base/errors.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/heap.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/print_table.h"

#define STAT_NAME_WIDTH 10 /* as in the original; longer names make the column wider */

static const char *stat_class_text(enum stat_class class)
{
	static const char *const text[] = {
#define STAT_CLASS_TEXT(name, letter, text) [STAT_##name] = text,
		STAT_CLASSES(STAT_CLASS_TEXT)
#undef STAT_CLASS_TEXT
	};

	return text[class];
}

/* The class by the first letter of what the server calls it. false: none of ours. */
static bool stat_find_class(const char *type, enum stat_class *out_class)
{
	static const char letter[] = {
#define STAT_CLASS_LETTER(name, letter, text) [STAT_##name] = letter,
		STAT_CLASSES(STAT_CLASS_LETTER)
#undef STAT_CLASS_LETTER
	};

	for (int class = 0; class < STAT_CLASS_COUNT; class ++) {
		if (tolower((unsigned char)type[0]) == letter[class]) {
			*out_class = (enum stat_class) class;
			return true;
		}
	}
	return false;
}

static bool stat_is_class_chosen(const struct stat_choice *choice, enum stat_class class)
{
	bool any = false;

	for (int i = 0; i < STAT_CLASS_COUNT; i++) {
		any |= choice->class[i];
	}
	return any ? choice->class[class] : class == STAT_VOL;
}

static bool stat_is_chosen(const struct stat_choice *choice, enum stat_class class,
			   const Vx__ObjStat *stat)
{
	if (!stat_is_class_chosen(choice, class)) {
		return false;
	}
	if (choice->group[0] != '\0' && strcmp(choice->group, stat->group) != 0) {
		return false;
	}
	for (size_t i = 0; i < choice->name_count; i++) {
		if (strcmp(choice->name[i], stat->name) == 0) {
			return true;
		}
	}
	return choice->name_count == 0;
}

/* An older vxiod does not tell it. */
static void stat_take_took(uint64_t *value, const uint64_t *took, size_t count)
{
	for (size_t i = 0; i < count && i < VX_TOOK_CLASSES; i++) {
		value[i] = took[i];
	}
}

static void stat_take(struct stat_set *set, const struct stat_choice *choice,
		      const Vx__IodReport *report)
{
	for (size_t i = 0; report != NULL && i < report->n_stat; i++) {
		const Vx__ObjStat *stat = report->stat[i];
		const Vx__Counters *counters = stat->counters;
		struct stat_row *row = &set->row[set->count];

		if (counters == NULL || !stat_find_class(stat->type, &row->class) ||
		    !stat_is_chosen(choice, row->class, stat)) {
			continue;
		}
		snprintf(row->group, sizeof(row->group), "%s", stat->group);
		snprintf(row->name, sizeof(row->name), "%s", stat->name);
#define STAT_TAKE(name) row->value[STAT_##name] = counters->name;
		STAT_COUNTERS(STAT_TAKE)
#undef STAT_TAKE
		stat_take_took(&row->value[STAT_read_took], counters->read_took,
			       counters->n_read_took);
		stat_take_took(&row->value[STAT_write_took], counters->write_took,
			       counters->n_write_took);
		set->count++;
	}
}

static int stat_compare(const void *left, const void *right)
{
	const struct stat_row *a = left, *b = right;
	int order = strcmp(a->group, b->group);

	if (order == 0) {
		order = (int)a->class - (int)b->class;
	}
	return order != 0 ? order : strcmp(a->name, b->name);
}

/* Rows of one object, which come from different nodes, become one. The rows are sorted. */
static void stat_add_up(struct stat_set *set)
{
	size_t count = 0;

	for (size_t i = 0; i < set->count; i++) {
		struct stat_row *row = &set->row[i];

		if (count == 0 || stat_compare(&set->row[count - 1], row) != 0) {
			set->row[count++] = *row;
			continue;
		}
		for (int value = 0; value < STAT_VALUE_COUNT; value++) {
			set->row[count - 1].value[value] += row->value[value];
		}
	}
	set->count = count;
}

/* Is the node one of "a,b"? */
static bool stat_node_listed(const char *nodes, const char *node)
{
	size_t length = strlen(node);

	for (const char *at = nodes; at != NULL; at = strchr(at, ',')) {
		at += *at == ',';
		if (strncmp(at, node, length) == 0 && (at[length] == ',' || at[length] == '\0')) {
			return true;
		}
	}
	return nodes == NULL;
}

/* Every node that is named must be there: a total that silently lacks one would be wrong. */
static int stat_check_nodes(const Vx__Reply *reply, const char *nodes, FILE *err)
{
	for (const char *at = nodes; at != NULL && *at != '\0';) {
		int length = (int)strcspn(at, ",");
		char name[VX_NODENAME_MAX + 1];
		bool found = false;

		snprintf(name, sizeof(name), "%.*s", length, at);
		for (size_t i = 0; i < reply->n_node; i++) {
			found |= strcmp(reply->node[i]->node, name) == 0;
		}
		if (!found) {
			complain(err, "vxstat", SAY_NODE_UNKNOWN, name);
			return -VX_E_NOTFOUND;
		}
		at += length;
		at += *at == ',';
	}
	return 0;
}

/* Does the report have an object of that name, of a class that is chosen (fits), or of another one? */
static void stat_look_for(const struct stat_choice *choice, const Vx__IodReport *report, const char *name,
			  bool *fits, bool *other)
{
	enum stat_class class;

	for (size_t i = 0; report != NULL && i < report->n_stat; i++) {
		const Vx__ObjStat *stat = report->stat[i];

		if (strcmp(stat->name, name) == 0 && stat_find_class(stat->type, &class)) {
			*(stat_is_class_chosen(choice, class) ? fits : other) = true;
		}
	}
}

/* A name of another class than those that are to be shown is a mistake, not an empty table. */
static int stat_check_names(const Vx__Reply *reply, const struct stat_choice *choice, FILE *err)
{
	for (size_t i = 0; i < choice->name_count; i++) {
		const char *name = choice->name[i];
		bool fits = false, other = false;

		stat_look_for(choice, reply->io, name, &fits, &other);
		for (size_t k = 0; k < reply->n_node; k++) {
			stat_look_for(choice, reply->node[k]->io, name, &fits, &other);
		}
		if (other && !fits) {
			complain(err, "vxstat", SAY_CLASS_OTHER, name);
			return -VX_E_NOTFOUND;
		}
	}
	return 0;
}

int stat_set_make(const Vx__Reply *reply, const struct stat_choice *choice, FILE *err,
		  struct stat_set *out_set)
{
	struct stat_set set = { NULL, 0 };
	size_t room = reply->io != NULL ? reply->io->n_stat : 0;
	int rc = stat_check_nodes(reply, choice->nodes, err);

	rc = rc == 0 ? stat_check_names(reply, choice, err) : rc;
	if (rc != 0) {
		return rc;
	}
	for (size_t i = 0; i < reply->n_node; i++) {
		room += reply->node[i]->io != NULL ? reply->node[i]->io->n_stat : 0;
	}
	set.row = heap_zero(room + 1, sizeof(*set.row));
	for (size_t i = 0; i < reply->n_node; i++) {
		const Vx__NodeReport *node = reply->node[i];

		if (!stat_node_listed(choice->nodes, node->node)) {
			continue;
		}
		if (node->error[0] != '\0') {
			complain(err, "vxstat", SAY_NODE_SILENT, node->node, node->error);
		}
		stat_take(&set, choice, node->io);
	}
	if (reply->n_node == 0) {
		stat_take(&set, choice, reply->io);
	}
	qsort(set.row, set.count, sizeof(*set.row), stat_compare);
	stat_add_up(&set);
	*out_set = set;
	return 0;
}

void stat_set_free(struct stat_set *set)
{
	free(set->row);
	set->row = NULL;
	set->count = 0;
}

/* Did nothing go back? */
static bool stat_goes_on(const struct stat_row *before, const struct stat_row *now)
{
	for (int value = STAT_reads; value < STAT_VALUE_COUNT; value++) {
		if (before->value[value] > now->value[value]) {
			return false;
		}
	}
	return true;
}

void stat_set_between(const struct stat_set *before, const struct stat_set *now,
		      struct stat_set *out_set)
{
	out_set->row = heap_zero(now->count, sizeof(*out_set->row));
	out_set->count = now->count;
	for (size_t i = 0; i < now->count; i++) {
		struct stat_row *row = &out_set->row[i];

		*row = now->row[i];

		const struct stat_row *old = before->count > 0
						     ? bsearch(row, before->row, before->count,
							       sizeof(*row), stat_compare)
						     : NULL;

		if (old != NULL && stat_goes_on(old, row)) {
			for (int value = STAT_reads; value < STAT_VALUE_COUNT; value++) {
				row->value[value] -= old->value[value];
			}
		}
	}
}

/* ---- showing ---- */

static double stat_average_ms(uint64_t ns, uint64_t operations)
{
	return operations > 0 ? (double)ns / (double)operations / 1e6 : 0;
}

/* The time within which so many of a thousand ended, to the next power of two. */
static void stat_cell_took(struct table *table, const uint64_t *took, uint64_t permille)
{
	uint64_t all = 0, sum = 0;
	uint32_t class = 0;

	for (uint32_t i = 0; i < VX_TOOK_CLASSES; i++) {
		all += took[i];
	}
	while (class < VX_TOOK_CLASSES && (sum += took[class]) * 1000 < all * permille) {
		class ++;
	}
	if (all == 0) {
		table_cell(table, "-");
	} else if (class == VX_TOOK_CLASSES - 1) {
		table_cell(table, ">%.3f", (double)(UINT64_C(1) << (class - 1)) / 1e3);
	} else {
		table_cell(table, "%.3f", (double)(UINT64_C(1) << class) / 1e3);
	}
}

static void stat_cells_took(struct table *table, const struct stat_row *row)
{
	static const enum stat_value way[] = { STAT_read_took, STAT_write_took };

	for (size_t i = 0; i < VX_COUNT_OF(way); i++) {
		stat_cell_took(table, &row->value[way[i]], 500);
		stat_cell_took(table, &row->value[way[i]], 990);
		stat_cell_took(table, &row->value[way[i]], 1000);
	}
}

static void stat_cells_count(struct table *table, const struct stat_row *row)
{
	table_cell(table, "%" PRIu64, row->value[STAT_reads]);
	table_cell(table, "%" PRIu64, row->value[STAT_writes]);
	table_cell(table, "%" PRIu64, row->value[STAT_read_blocks]);
	table_cell(table, "%" PRIu64, row->value[STAT_write_blocks]);
	table_cell(table, "%.1f", stat_average_ms(row->value[STAT_read_ns], row->value[STAT_reads]));
	table_cell(table, "%.1f", stat_average_ms(row->value[STAT_write_ns], row->value[STAT_writes]));
}

static void stat_cells_events(struct table *table, const struct stat_row *row)
{
	const uint64_t of_volume[] = { row->value[STAT_dirty_regions], row->value[STAT_log_writes],
				       row->value[STAT_freezes], row->value[STAT_frozen_ns] / 1000000 };

	table_cell(table, "%" PRIu64, row->value[STAT_errors]);
	table_cell(table, "%" PRIu64, row->value[STAT_bad_blocks]);
	for (size_t i = 0; i < VX_COUNT_OF(of_volume); i++) {
		if (row->class == STAT_VOL) {
			table_cell(table, "%" PRIu64, of_volume[i]);
		} else {
			table_cell(table, "-");
		}
	}
}

/* A kind of table: six columns after the name of the object. */
struct stat_view {
	const char *title, *columns; /* the title moves with a wider name column */
	unsigned int width[6];
	void (*cells)(struct table *table, const struct stat_row *row);
};

static const struct stat_view stat_views[] = {
	[STAT_TABLE_COUNT] = { "OPERATIONS           BLOCKS        AVG TIME(ms)",
			       "TYP NAME READ WRITE READ WRITE READ WRITE",
			       { 9, 9, 9, 9, 6, 6 },
			       stat_cells_count },
	[STAT_TABLE_TOOK] = { "READS WITHIN(ms)              WRITES WITHIN(ms)",
			      "TYP NAME 50% 99% ALL 50% 99% ALL",
			      { 9, 9, 9, 9, 9, 9 },
			      stat_cells_took },
	[STAT_TABLE_EVENTS] = { "FAILED                LOG               FROZEN",
				"TYP NAME ERRORS BADBLOCKS DIRTY WRITES TIMES ALL(ms)",
				{ 9, 9, 9, 9, 9, 9 },
				stat_cells_events },
};

static void stat_print_title(const struct stat_view *view, const struct stat_row *row, size_t count,
			     FILE *out)
{
	size_t width = STAT_NAME_WIDTH;

	for (size_t i = 0; i < count; i++) {
		width = strlen(row[i].name) > width ? strlen(row[i].name) : width;
	}
	fprintf(out, "%*s%s\n", (int)(22 + width - STAT_NAME_WIDTH), "", view->title);
}

static void stat_print_group(const struct stat_view *view, const struct stat_row *row, size_t count,
			     bool header, FILE *out)
{
	struct table_column column[8] = { { 3, false }, { STAT_NAME_WIDTH, false } };

	for (size_t i = 0; i < VX_COUNT_OF(view->width); i++) {
		column[2 + i] = (struct table_column){ view->width[i], true };
	}

	struct table *table = table_new(column, VX_COUNT_OF(column));

	if (header) {
		stat_print_title(view, row, count, out);
		table_words(table, view->columns);
	}
	for (size_t i = 0; i < count; i++) {
		table_cell(table, "%s", stat_class_text(row[i].class));
		table_cell(table, "%s", row[i].name);
		view->cells(table, &row[i]);
		table_end_row(table);
	}
	table_print(table, out);
}

void stat_set_print(const struct stat_set *set, enum stat_table which, bool header, FILE *out)
{
	const struct stat_view *view = &stat_views[which];
	bool several =
		set->count > 0 && strcmp(set->row[0].group, set->row[set->count - 1].group) != 0;
	size_t first = 0;

	if (set->count == 0) {
		stat_print_group(view, set->row, 0, header, out);
	}
	while (first < set->count) {
		size_t end = first + 1;

		while (end < set->count &&
		       strcmp(set->row[end].group, set->row[first].group) == 0) {
			end++;
		}
		if (several) {
			fprintf(out, "%sDisk group: %s\n", first > 0 ? "\n" : "",
				set->row[first].group);
		}
		stat_print_group(view, &set->row[first], end - first, header, out);
		first = end;
	}
}

/* Without the classes behind the last one that has any. */
static void stat_json_took(struct json_object *entry, const char *key, const uint64_t *took)
{
	struct json_object *list = json_list(entry, key);
	size_t count = VX_TOOK_CLASSES;

	while (count > 0 && took[count - 1] == 0) {
		count--;
	}
	for (size_t i = 0; i < count; i++) {
		json_object_array_add(list, json_object_new_uint64(took[i]));
	}
}

void stat_set_json(const struct stat_set *set, FILE *out)
{
	struct json_object *root = json_object_new_object();
	struct json_object *list = json_list(root, "objects");

	for (size_t i = 0; i < set->count; i++) {
		const struct stat_row *row = &set->row[i];
		struct json_object *entry = json_entry(list);

		json_add_text(entry, "type", stat_class_text(row->class));
		json_add_text(entry, "group", row->group);
		json_add_text(entry, "name", row->name);
#define STAT_JSON(counter) json_add_number(entry, #counter, row->value[STAT_##counter]);
		STAT_COUNTERS(STAT_JSON)
#undef STAT_JSON
		stat_json_took(entry, "read_took", &row->value[STAT_read_took]);
		stat_json_took(entry, "write_took", &row->value[STAT_write_took]);
	}
	json_print(root, out);
}
