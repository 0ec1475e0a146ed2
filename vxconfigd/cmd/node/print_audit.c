// SPDX-License-Identifier: GPL-2.0-or-later
/* Who changed what, or wanted to. */
#include "vxconfigd/cmd/node/print_audit.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/id.h"
#include "base/limits.h"
#include "base/proto.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/print_group.h"
#include "vxconfigd/cmd/print/print_table.h"
#include "vxconfigd/cmd/cli/words.h"

#define AUDIT_TEXT_MAX 40

/* An outcome that a group keeps, or an entry that a node does. */
struct audit_row {
	uint64_t time_ms;
	size_t place; /* of two at the same time the first found comes first */
	const char *group, *result, *reason;
	const Vx__Author *author; /* NULL: the master that decided did not know who had asked */
	const Vx__Dg *dg;
	const Vx__Outcome *outcome; /* NULL: of a node */
	char transaction[ID_TEXT];
};

struct audit_list {
	struct audit_row *row;
	size_t count;
};

/* ---- the rows ---- */

static int audit_compare(const void *left, const void *right)
{
	const struct audit_row *a = left, *b = right;

	return a->time_ms != b->time_ms ? (a->time_ms > b->time_ms ? 1 : -1) : (a->place > b->place ? 1 : -1);
}

/* The changes of a group stay in their order, whatever the clocks of its masters said. */
static void audit_add_group(struct audit_list *list, const Vx__Config *config)
{
	uint64_t time_ms = 0;

	for (size_t i = 0; i < config->n_outcome; i++) {
		const Vx__Outcome *outcome = config->outcome[i];
		struct audit_row *row = &list->row[list->count++];

		if (outcome->author != NULL && outcome->author->time_ms > time_ms) {
			time_ms = outcome->author->time_ms;
		}
		*row = (struct audit_row){ .time_ms = time_ms,
					   .group = config->dg->name,
					   .result = outcome->committed ? "committed" : "aborted",
					   .reason = "",
					   .author = outcome->author,
					   .dg = config->dg,
					   .outcome = outcome };
		id_text(outcome->txid.data, outcome->txid.len < ID_BYTES ? outcome->txid.len : ID_BYTES,
			row->transaction);
	}
}

/* What a node did not know at the end, the group may know. */
static bool audit_has(const struct audit_list *list, const char *transaction)
{
	for (size_t i = 0; i < list->count; i++) {
		if (strcmp(list->row[i].transaction, transaction) == 0) {
			return true;
		}
	}
	return false;
}

static void audit_add_node(struct audit_list *list, const Vx__IodReport *report, const char *group)
{
	for (size_t i = 0; report != NULL && i < report->n_audit; i++) {
		const Vx__Audit *entry = report->audit[i];
		struct audit_row *row = &list->row[list->count];

		if (entry->author == NULL || (group[0] != '\0' && strcmp(entry->group, group) != 0) ||
		    (entry->transaction[0] != '\0' && audit_has(list, entry->transaction))) {
			continue;
		}
		*row = (struct audit_row){ .time_ms = entry->author->time_ms,
					   .group = entry->group,
					   .result = entry->outcome,
					   .reason = entry->reason,
					   .author = entry->author };
		snprintf(row->transaction, sizeof(row->transaction), "%s", entry->transaction);
		list->count++;
	}
}

/* The oldest first. Free list->row. */
static void audit_collect(const Vx__Reply *reply, const char *group, struct audit_list *list)
{
	const Vx__GroupInfo **sorted;
	size_t groups = print_group_sort(reply, group, &sorted), room = 0;

	for (size_t i = 0; i < groups; i++) {
		room += sorted[i]->config->n_outcome;
	}
	for (size_t i = 0; i < reply->n_node; i++) {
		room += reply->node[i]->io != NULL ? reply->node[i]->io->n_audit : 0;
	}
	*list = (struct audit_list){ .row = record_alloc(room + 1, sizeof(*list->row)) };
	for (size_t i = 0; i < groups; i++) {
		audit_add_group(list, sorted[i]->config);
	}
	for (size_t i = 0; i < reply->n_node; i++) {
		audit_add_node(list, reply->node[i]->io, group);
	}
	for (size_t i = 0; i < list->count; i++) {
		list->row[i].place = i;
	}
	qsort(list->row, list->count, sizeof(*list->row), audit_compare);
	free(sorted);
}

bool print_audit_any(const Vx__Reply *reply, const char *group)
{
	struct audit_list list;
	bool any = reply->n_group > 0;

	audit_collect(reply, group, &list);
	for (size_t i = 0; i < list.count; i++) {
		any = any || strcmp(list.row[i].result, "committed") == 0;
	}
	free(list.row);
	return any;
}

/* ---- as text ---- */

static const char *audit_time(const Vx__Author *author, char out[AUDIT_TEXT_MAX])
{
	time_t seconds = (time_t)(author->time_ms / 1000u);
	struct tm local;

	if (localtime_r(&seconds, &local) == NULL ||
	    strftime(out, AUDIT_TEXT_MAX, "%Y-%m-%d %H:%M:%S", &local) == 0) {
		return "";
	}
	return out;
}

static void audit_print_row(struct table *table, const struct audit_row *row)
{
	const Vx__Author *author = row->author;
	char text[AUDIT_TEXT_MAX];

	table_cell(table, "%s", author != NULL ? audit_time(author, text) : "");
	table_cell(table, "%s", row->group);
	table_cell(table, "%s", row->result);
	if (author == NULL) {
		for (int i = 0; i < 4; i++) {
			table_cell(table, "%s", "");
		}
	} else {
		table_cell(table, "%s", author->node);
		table_cell(table, "%s", word_user(author->uid, text));
		table_cell(table, "%" PRIu32, author->pid);
		table_cell(table, "%s%s%s", author->command_line, row->reason[0] != '\0' ? "  # " : "",
			   row->reason);
	}
	table_end_row(table);
}

void print_audit(const Vx__Reply *reply, const char *group, FILE *out)
{
	static const struct table_column column[] = { { 19, false }, { 12, false }, { 9, false },
						      { 8, false },  { 8, false },  { 6, true },
						      { 7, false } };
	struct table *table = table_new(column, VX_COUNT_OF(column));
	struct audit_list list;

	audit_collect(reply, group, &list);
	table_words(table, "TIME GROUP RESULT NODE USER PID COMMAND");
	for (size_t i = 0; i < list.count; i++) {
		audit_print_row(table, &list.row[i]);
	}
	table_print(table, out);
	free(list.row);
}

/* ---- as JSON ---- */

static void audit_json(struct json_object *entry, const struct audit_row *row)
{
	const Vx__Author *author = row->author;

	json_add_text(entry, "group", row->group);
	if (row->outcome != NULL) {
		json_add_text(entry, "dgid", row->dg->dgid);
	}
	json_add_text(entry, "transaction", row->transaction);
	json_add_text(entry, "outcome", row->result);
	if (row->outcome != NULL) {
		json_add_number(entry, "epoch", row->outcome->epoch);
		json_add_number(entry, "seq", row->outcome->seq);
	} else {
		json_add_text(entry, "reason", row->reason);
	}
	if (author != NULL) {
		json_add_number(entry, "time_ms", author->time_ms);
		json_add_text(entry, "node", author->node);
		json_add_number(entry, "uid", author->uid);
		json_add_number(entry, "pid", author->pid);
		json_add_text(entry, "command", author->command_line);
	}
}

void print_audit_json(const Vx__Reply *reply, const char *group, FILE *out)
{
	struct json_object *root = json_object_new_object();
	struct json_object *entries = json_list(root, "changes");
	struct audit_list list;

	audit_collect(reply, group, &list);
	for (size_t i = 0; i < list.count; i++) {
		audit_json(json_entry(entries), &list.row[i]);
	}
	json_print(root, out);
	free(list.row);
}
