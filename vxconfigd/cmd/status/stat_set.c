// SPDX-License-Identifier: GPL-2.0-or-later
/* Statistics of objects, added up over nodes. */
#include "vxconfigd/cmd/status/stat_set.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/metadata/stat_select.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/print_table.h"
#include "vxconfigd/cmd/print/unit.h"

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

void stat_choice_types(const struct stat_choice *choice, char out[STAT_CLASS_COUNT + 1])
{
#define STAT_CLASS_TYPE(name, letter, text) \
	if (choice->class[STAT_##name]) { \
		*out++ = letter; \
	}
	STAT_CLASSES(STAT_CLASS_TYPE)
#undef STAT_CLASS_TYPE
	*out = '\0';
}

/* The objects that belong to the names, as "GROUP/NAME", sorted. */
struct stat_related {
	const char *group; /* that is being searched */
	char **key;
	size_t count;
};

#define STAT_KEY_SIZE (2 * VX_NAME_MAX + 2)

static void stat_related_add(void *ctx, char type, const char *name)
{
	struct stat_related *related = ctx;
	char key[STAT_KEY_SIZE];

	(void)type;
	snprintf(key, sizeof(key), "%s/%s", related->group, name);
	PROTO_ADD(related->key, related->count, proto_string(key));
}

static int stat_compare_keys(const void *left, const void *right)
{
	return strcmp(*(char *const *)left, *(char *const *)right);
}

static struct stat_related stat_related_find(const Vx__Reply *reply, const struct stat_choice *choice)
{
	struct stat_related related = { NULL, NULL, 0 };
	char types[STAT_CLASS_COUNT + 1];

	stat_choice_types(choice, types);
	for (size_t i = 0; i < reply->n_group; i++) {
		const Vx__Config *config = reply->group[i]->config;

		related.group = config->dg->name;
		for (size_t k = 0; k < choice->name_count; k++) {
			stat_select(config, choice->name[k], types, stat_related_add, &related);
		}
	}
	if (related.count > 0) {
		qsort(related.key, related.count, sizeof(char *), stat_compare_keys);
	}
	return related;
}

static void stat_related_free(struct stat_related *related)
{
	list_free((void **)related->key, related->count);
}

/* Without a choice of classes: the named objects, or else all volumes. */
static bool stat_is_class_chosen(const struct stat_choice *choice, enum stat_class class)
{
	bool any = false;

	for (int i = 0; i < STAT_CLASS_COUNT; i++) {
		any |= choice->class[i];
	}
	return any ? choice->class[class] : class == STAT_VOL || choice->name_count > 0;
}

static bool stat_is_chosen(const struct stat_choice *choice, const struct stat_related *related,
			   enum stat_class class, const Vx__ObjStat *stat)
{
	char text[STAT_KEY_SIZE];
	const char *key = text;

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
	snprintf(text, sizeof(text), "%s/%s", stat->group, stat->name);
	return choice->name_count == 0 ||
	       (related->count > 0 && bsearch(&key, related->key, related->count, sizeof(char *), stat_compare_keys) != NULL);
}

static void stat_take_took(uint64_t *value, const uint64_t *took, size_t count)
{
	for (size_t i = 0; i < count && i < VX_TOOK_CLASSES; i++) {
		value[i] = took[i];
	}
}

static void stat_take(struct stat_set *set, const struct stat_choice *choice,
		      const struct stat_related *related, const Vx__IodReport *report)
{
	for (size_t i = 0; report != NULL && i < report->n_stat; i++) {
		const Vx__ObjStat *stat = report->stat[i];
		const Vx__Counters *counters = stat->counters;
		struct stat_row *row = &set->row[set->count];

		if (counters == NULL || !stat_find_class(stat->type, &row->class) ||
		    !stat_is_chosen(choice, related, row->class, stat)) {
			continue;
		}
		snprintf(row->group, sizeof(row->group), "%s", stat->group);
		snprintf(row->name, sizeof(row->name), "%s", stat->name);
#define STAT_TAKE(name) row->value[STAT_##name] = counters->name;
		STAT_COUNTERS(STAT_TAKE)
#undef STAT_TAKE
		row->value[STAT_read_errors] = counters->read_errors;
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

static struct stat_set stat_set_of(const struct stat_choice *choice, const struct stat_related *related,
				   const Vx__IodReport *report)
{
	struct stat_set set = { record_alloc(report->n_stat + 1, sizeof(*set.row)), 0 };

	stat_take(&set, choice, related, report);
	qsort(set.row, set.count, sizeof(*set.row), stat_compare);
	stat_add_up(&set);
	return set;
}

static const Vx__IodReport *stat_report_of(const Vx__Reply *reply, const char *node)
{
	for (size_t i = 0; i < reply->n_node; i++) {
		if (strcmp(reply->node[i]->node, node) == 0) {
			return reply->node[i]->io;
		}
	}
	return reply->io;
}

/* Subtracts node by node, because the sum over the nodes jumps when one of them comes or goes. */
static void stat_take_since(struct stat_set *set, const struct stat_choice *choice, const struct stat_related *related,
			    const Vx__Reply *before, const char *node, const Vx__IodReport *report)
{
	if (before == NULL || report == NULL) {
		stat_take(set, choice, related, report);
		return;
	}

	struct stat_set then = stat_set_of(choice, related, stat_report_of(before, node) ?: report);
	struct stat_set now = stat_set_of(choice, related, report), between;

	stat_set_between(&then, &now, &between);
	memcpy(set->row + set->count, between.row, between.count * sizeof(*set->row));
	set->count += between.count;
	stat_set_free(&then);
	stat_set_free(&now);
	stat_set_free(&between);
}

int stat_set_make(const Vx__Reply *before, const Vx__Reply *reply, const struct stat_choice *choice, FILE *err,
		  struct stat_set *out_set)
{
	struct stat_set set = { NULL, 0 };
	size_t room = reply->io != NULL ? reply->io->n_stat : 0;
	int rc = stat_check_nodes(reply, choice->nodes, err);
	struct stat_related related;

	if (rc != 0) {
		return rc;
	}
	related = stat_related_find(reply, choice);
	for (size_t i = 0; i < reply->n_node; i++) {
		room += reply->node[i]->io != NULL ? reply->node[i]->io->n_stat : 0;
	}
	set.row = record_alloc(room + 1, sizeof(*set.row));
	for (size_t i = 0; i < reply->n_node; i++) {
		const Vx__NodeReport *node = reply->node[i];

		if (!stat_node_listed(choice->nodes, node->node)) {
			continue;
		}
		if (node->error[0] != '\0') {
			complain(err, "vxstat", SAY_NODE_SILENT, node->node, node->error);
		}
		stat_take_since(&set, choice, &related, before, node->node, node->io);
	}
	if (reply->n_node == 0) {
		stat_take_since(&set, choice, &related, before, "", reply->io);
	}
	stat_related_free(&related);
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
	out_set->row = record_alloc(now->count, sizeof(*out_set->row));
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

static void stat_cells_took(struct table *table, const struct stat_style *style, const struct stat_row *row)
{
	static const enum stat_value way[] = { STAT_read_took, STAT_write_took };

	(void)style;
	for (size_t i = 0; i < VX_COUNT_OF(way); i++) {
		stat_cell_took(table, &row->value[way[i]], 500);
		stat_cell_took(table, &row->value[way[i]], 990);
		stat_cell_took(table, &row->value[way[i]], 1000);
	}
}

/* Programs that read VxVM's output expect whole kilobytes. */
static void stat_cell_blocks(struct table *table, const struct stat_style *style, uint64_t blocks)
{
	if (style->unit == 'k') {
		table_cell(table, "%" PRIu64 "k", blocks / style->seconds / 2);
	} else {
		table_cell(table, "%s", unit_format(blocks / style->seconds, style->unit).text);
	}
}

static void stat_cells_count(struct table *table, const struct stat_style *style, const struct stat_row *row)
{
	table_cell(table, "%" PRIu64, row->value[STAT_reads] / style->seconds);
	table_cell(table, "%" PRIu64, row->value[STAT_writes] / style->seconds);
	stat_cell_blocks(table, style, row->value[STAT_read_blocks]);
	stat_cell_blocks(table, style, row->value[STAT_write_blocks]);
	table_cell(table, "%.2f", stat_average_ms(row->value[STAT_read_ns], row->value[STAT_reads]));
	table_cell(table, "%.2f", stat_average_ms(row->value[STAT_write_ns], row->value[STAT_writes]));
}

/* vxiod reads the two counters one after the other, so the part can be ahead of the whole. */
static void stat_cells_failed(struct table *table, const struct stat_style *style, const struct stat_row *row)
{
	uint64_t reads = row->value[STAT_read_errors], all = row->value[STAT_errors];

	(void)style;
	table_cell(table, "%" PRIu64, reads);
	table_cell(table, "%" PRIu64, all > reads ? all - reads : 0);
}

/* As in VxVM, only reads are ever corrected. */
static void stat_cells_corrected(struct table *table, const struct stat_style *style, const struct stat_row *row)
{
	(void)style;
	table_cell(table, "%" PRIu64, row->value[STAT_bad_blocks]);
	table_cell(table, "0");
}

static void stat_cells_events(struct table *table, const struct stat_style *style, const struct stat_row *row)
{
	const uint64_t of_volume[] = { row->value[STAT_dirty_regions], row->value[STAT_log_writes],
				       row->value[STAT_freezes], row->value[STAT_frozen_ns] / 1000000 };

	(void)style;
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

#define STAT_VIEW_COLUMNS 6

/* A kind of table: the columns after the name of the object. */
struct stat_view {
	const char *title, *heading[STAT_VIEW_COLUMNS]; /* the title moves with a wider name column */
	unsigned int width[STAT_VIEW_COLUMNS];
	void (*cells)(struct table *table, const struct stat_style *style, const struct stat_row *row);
};

static const struct stat_view stat_views[] = {
	[STAT_TABLE_COUNT] = { "OPERATIONS           BLOCKS        AVG TIME(ms)",
			       { "READ", "WRITE", "READ", "WRITE", "READ", "WRITE" },
			       { 9, 9, 9, 9, 6, 6 },
			       stat_cells_count },
	[STAT_TABLE_TOOK] = { "READS WITHIN(ms)              WRITES WITHIN(ms)",
			      { "50%", "99%", "ALL", "50%", "99%", "ALL" },
			      { 9, 9, 9, 9, 9, 9 },
			      stat_cells_took },
	[STAT_TABLE_EVENTS] = { "FAILED                LOG               FROZEN",
				{ "ERRORS", "BADBLOCKS", "DIRTY", "WRITES", "TIMES", "ALL(ms)" },
				{ 9, 9, 9, 9, 9, 9 },
				stat_cells_events },
	[STAT_TABLE_FAILED] = { "FAILED", { "READS", "WRITES" }, { 9, 9 }, stat_cells_failed },
	[STAT_TABLE_CORRECTED] = { "CORRECTED", { "READS", "WRITES" }, { 9, 9 }, stat_cells_corrected },
};

static void stat_print_header(struct table *table, const struct stat_style *style, const struct stat_row *row,
			      size_t count, FILE *out)
{
	size_t width = STAT_NAME_WIDTH;
	int indent;

	for (size_t i = 0; i < count; i++) {
		width = strlen(row[i].name) > width ? strlen(row[i].name) : width;
	}
	indent = (int)(22 + width - STAT_NAME_WIDTH);
	table_cell(table, "TYP");
	table_cell(table, "NAME");
	for (size_t i = 0; i < style->table_count; i++) {
		const struct stat_view *view = &stat_views[style->table[i]];

		fprintf(out, "%*s%s", indent, "", view->title);
		indent = -(int)strlen(view->title);
		for (size_t k = 0; k < STAT_VIEW_COLUMNS && view->heading[k] != NULL; k++) {
			table_cell(table, "%s", view->heading[k]);
			indent += (int)view->width[k] + 1;
		}
	}
	fputc('\n', out);
	table_end_row(table);
}

static struct table *stat_table_new(const struct stat_style *style)
{
	struct table_column column[2 + STAT_TABLES_MAX * STAT_VIEW_COLUMNS] = { { 3, false }, { STAT_NAME_WIDTH, false } };
	size_t count = 2;

	for (size_t i = 0; i < style->table_count; i++) {
		const struct stat_view *view = &stat_views[style->table[i]];

		for (size_t k = 0; k < STAT_VIEW_COLUMNS && view->heading[k] != NULL; k++) {
			column[count++] = (struct table_column){ view->width[k], true };
		}
	}
	return table_new(column, count);
}

static void stat_print_group(const struct stat_style *style, const struct stat_row *row, size_t count, FILE *out)
{
	struct table *table = stat_table_new(style);

	if (style->header) {
		stat_print_header(table, style, row, count, out);
	}
	for (size_t i = 0; i < count; i++) {
		table_cell(table, "%s", stat_class_text(row[i].class));
		table_cell(table, "%s", row[i].name);
		for (size_t k = 0; k < style->table_count; k++) {
			stat_views[style->table[k]].cells(table, style, &row[i]);
		}
		table_end_row(table);
	}
	table_print(table, out);
}

void stat_set_print(const struct stat_set *set, const struct stat_style *style, FILE *out)
{
	bool several =
		set->count > 0 && strcmp(set->row[0].group, set->row[set->count - 1].group) != 0;
	size_t first = 0;

	if (set->count == 0) {
		stat_print_group(style, set->row, 0, out);
	}
	while (first < set->count) {
		size_t end = first + 1;

		while (end < set->count &&
		       strcmp(set->row[end].group, set->row[first].group) == 0) {
			end++;
		}
		if (several || style->group_lines) {
			fprintf(out, "%s%s %s\n", first > 0 ? "\n" : "", style->group_lines ? "DG" : "Disk group:",
				set->row[first].group);
		}
		stat_print_group(style, &set->row[first], end - first, out);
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

void stat_set_json(const struct stat_set *set, const struct stat_style *style, FILE *out)
{
	struct json_object *root = json_object_new_object();
	struct json_object *list = json_list(root, "objects");

	if (style->interval_ms > 0) {
		json_add_number(root, "interval_ms", style->interval_ms);
	}
	for (size_t i = 0; i < set->count; i++) {
		const struct stat_row *row = &set->row[i];
		struct json_object *entry = json_entry(list);

		json_add_text(entry, "type", stat_class_text(row->class));
		json_add_text(entry, "group", row->group);
		json_add_text(entry, "name", row->name);
#define STAT_JSON(counter) json_add_number(entry, #counter, row->value[STAT_##counter]);
		STAT_COUNTERS(STAT_JSON)
#undef STAT_JSON
		if (row->value[STAT_errors] > 0) {
			json_add_number(entry, "read_errors", row->value[STAT_read_errors]);
		}
		stat_json_took(entry, "read_took", &row->value[STAT_read_took]);
		stat_json_took(entry, "write_took", &row->value[STAT_write_took]);
	}
	json_print(root, out);
}
