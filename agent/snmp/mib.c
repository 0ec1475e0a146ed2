// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The readable objects of VXHA-MIB. Managers store these numbers: append to the lists of words and
 * columns, and never reorder them.
 */
#include "agent/snmp/mib.h"

#include <errno.h>
#include <json-c/json.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/proto.h"

#define STATUS_SCHEMA 1
#define INDEX_MAX (2 * (1 + VX_NAME_MAX) + 1) /* two names with their lengths, and a node id */
#define WORDS(...) ((const char *const[]){ __VA_ARGS__, NULL })

/* The scalars are served as two tables with the one row 0. */
enum table_id {
	TABLE_CLUSTER,
	TABLE_AGENT,
	TABLE_NODES,
	TABLE_GROUPS,
	TABLE_VOLUMES,
	TABLE_DISKS,
	TABLE_PATHS,
	TABLE_COUNT
};

struct row {
	struct json_object *source; /* a part of mib.status */
	uint32_t length;
	uint32_t index[INDEX_MAX];
};

struct rows {
	struct row *row;
	size_t count;
};

struct mib {
	const struct mib_agent *agent;
	struct json_object *status;
	struct rows table[TABLE_COUNT];
};

enum { CLUSTER_HEALTH, CLUSTER_PROBLEMS, CLUSTER_PROBLEM, CLUSTER_REMEDY, CLUSTER_LOCAL_NODE };
static const struct field cluster_fields[] = {
	/* of the status and its worst problem */
	[CLUSTER_HEALTH] = { "health", FIELD_WORD, WORDS("ok", "warning", "critical") },
	[CLUSTER_PROBLEMS] = { "problems", FIELD_COUNT, NULL },
	[CLUSTER_PROBLEM] = { "text", FIELD_TEXT, NULL },
	[CLUSTER_REMEDY] = { "remedy", FIELD_TEXT, NULL },
	[CLUSTER_LOCAL_NODE] = { "node", FIELD_TEXT, NULL },
	/* of its member "cluster" */
	{ "name", FIELD_TEXT, NULL },
	{ "state", FIELD_WORD, WORDS("member", "joining", "leaving", "out", "none") },
	{ "quorate", FIELD_TRUTH, NULL },
	{ "master", FIELD_TEXT, NULL },
	{ "frozen", FIELD_TRUTH, NULL },
};

enum agent_scalar { AGENT_STATE, AGENT_AGE, AGENT_EVENTS, AGENT_SENT, AGENT_DROPPED };

static const struct field node_fields[] = {
	{ "name", FIELD_TEXT, NULL },
	{ "state", FIELD_WORD, WORDS("member", "out") },
	{ "role", FIELD_WORD, WORDS("master", "slave", "none") },
	{ "local", FIELD_TRUTH, NULL },
};

static const struct field group_fields[] = {
	{ "name", FIELD_TEXT, NULL },
	{ "id", FIELD_TEXT, NULL },
	{ "state", FIELD_WORD, WORDS("enabled", "disabled") },
	{ "reason", FIELD_TEXT, NULL },
	{ "shared", FIELD_TRUTH, NULL },
	{ "activation", FIELD_TEXT, NULL },
	{ "size_bytes", FIELD_MIB, NULL },
	{ "free_bytes", FIELD_MIB, NULL },
};

static const struct field volume_fields[] = {
	{ "name", FIELD_TEXT, NULL },
	{ "group", FIELD_TEXT, NULL },
	{ "state", FIELD_WORD, WORDS("started", "stopped", "failed") },
	{ "redundancy", FIELD_WORD, WORDS("full", "unmirrored", "rebuilding", "degraded") },
	{ "mirrors", FIELD_COUNT, NULL },
	{ "mirrors_up_to_date", FIELD_COUNT, NULL },
	{ "logs", FIELD_COUNT, NULL },
	{ "logs_attached", FIELD_COUNT, NULL },
	{ "size_bytes", FIELD_MIB, NULL },
	{ "dirty_regions", FIELD_COUNT, NULL },
	{ "parent", FIELD_TEXT, NULL },
	{ "comment", FIELD_TEXT, NULL },
};

static const struct field disk_fields[] = {
	{ "name", FIELD_TEXT, NULL },
	{ "group", FIELD_TEXT, NULL },
	{ "state", FIELD_WORD, WORDS("online", "partial", "failed", "removed") },
	{ "id", FIELD_TEXT, NULL },
	{ "device", FIELD_TEXT, NULL },
	{ "spare", FIELD_TRUTH, NULL },
	{ "size_bytes", FIELD_MIB, NULL },
	{ "free_bytes", FIELD_MIB, NULL },
};

static const struct field path_fields[] = {
	{ "node", FIELD_TEXT, NULL },
	{ "state", FIELD_WORD, WORDS("up", "down", "hung") },
};

static const struct table {
	const struct field *fields;
	size_t field_count;
	uint32_t first_column; /* in a real table, column 1 is an index and cannot be read */
	uint32_t entry_length;
	uint32_t entry[2];
} tables[TABLE_COUNT] = {
	[TABLE_CLUSTER] = { cluster_fields, VX_COUNT_OF(cluster_fields), 1, 1, { 1 } },
	[TABLE_AGENT] = { NULL, AGENT_DROPPED + 1, 1, 1, { 2 } },
	[TABLE_NODES] = { node_fields, VX_COUNT_OF(node_fields), 2, 2, { 3, 1 } },
	[TABLE_GROUPS] = { group_fields, VX_COUNT_OF(group_fields), 2, 2, { 4, 1 } },
	[TABLE_VOLUMES] = { volume_fields, VX_COUNT_OF(volume_fields), 2, 2, { 5, 1 } },
	[TABLE_DISKS] = { disk_fields, VX_COUNT_OF(disk_fields), 2, 2, { 6, 1 } },
	[TABLE_PATHS] = { path_fields, VX_COUNT_OF(path_fields), 2, 2, { 7, 1 } },
};

/* ---- From the status to sorted rows ---- */

static int ids_compare(const uint32_t *a, size_t a_length, const uint32_t *b, size_t b_length)
{
	for (size_t i = 0; i < a_length && i < b_length; i++) {
		if (a[i] != b[i]) {
			return a[i] < b[i] ? -1 : 1;
		}
	}
	return (a_length > b_length) - (a_length < b_length);
}

static int row_compare(const void *left, const void *right)
{
	const struct row *a = left, *b = right;

	return ids_compare(a->index, a->length, b->index, b->length);
}

static struct row *rows_append(struct rows *rows, struct json_object *source)
{
	struct row *row = &rows->row[rows->count++];

	row->source = source;
	return row;
}

static void row_index_number(struct row *row, uint32_t number)
{
	row->index[row->length++] = number;
}

static void row_index_name(struct row *row, struct json_object *object, const char *key)
{
	const char *name = value_string(object, key);
	size_t length = strnlen(name, VX_NAME_MAX);

	row_index_number(row, (uint32_t)length);
	for (size_t i = 0; i < length; i++) {
		row_index_number(row, (unsigned char)name[i]);
	}
}

/* A walk needs indexes that increase strictly, so only one of several equal ones stays. */
static void rows_sort(struct rows *rows)
{
	size_t kept = 0;

	qsort(rows->row, rows->count, sizeof(struct row), row_compare);
	for (size_t i = 0; i < rows->count; i++) {
		if (kept == 0 || row_compare(&rows->row[kept - 1], &rows->row[i]) != 0) {
			rows->row[kept++] = rows->row[i];
		}
	}
	rows->count = kept;
}

static struct json_object *status_list(struct json_object *status, enum table_id id)
{
	static const char *const keys[TABLE_COUNT] = {
		[TABLE_NODES] = "nodes", [TABLE_GROUPS] = "groups", [TABLE_VOLUMES] = "volumes",
		[TABLE_DISKS] = "disks", [TABLE_PATHS] = "disks",
	};

	return keys[id] != NULL ? value_member(status, keys[id]) : NULL;
}

/* Returns 0 on a machine without a cluster, which has no node ids. */
static uint32_t status_node_id(struct json_object *status, const char *name)
{
	struct json_object *nodes = status_list(status, TABLE_NODES);

	for (uint32_t i = 0; i < value_item_count(nodes); i++) {
		if (strcmp(value_string(value_item(nodes, i), "name"), name) == 0) {
			return value_count(value_item(nodes, i), "id");
		}
	}
	return 0;
}

static void rows_add_paths(struct rows *rows, struct json_object *status, struct json_object *disk)
{
	struct json_object *paths = value_member(disk, "paths");

	for (uint32_t i = 0; i < value_item_count(paths); i++) {
		struct row *row = rows_append(rows, value_item(paths, i));

		row_index_name(row, disk, "group");
		row_index_name(row, disk, "name");
		row_index_number(row, status_node_id(status, value_string(row->source, "node")));
	}
}

static int rows_build(struct json_object *status, enum table_id id, struct rows *rows)
{
	struct json_object *list = status_list(status, id);
	uint32_t count = value_item_count(list);
	size_t capacity = 1;

	for (uint32_t i = 0; i < count; i++) {
		struct json_object *item = value_item(list, i);

		capacity += id == TABLE_PATHS ? value_item_count(value_member(item, "paths")) : 1;
	}
	rows->row = calloc(capacity, sizeof(struct row));
	if (rows->row == NULL) {
		return -ENOMEM;
	}
	if (id == TABLE_CLUSTER || id == TABLE_AGENT) {
		row_index_number(rows_append(rows, status), 0);
		return 0;
	}
	for (uint32_t i = 0; i < count; i++) {
		struct json_object *item = value_item(list, i);

		if (id == TABLE_PATHS) {
			rows_add_paths(rows, status, item);
		} else if (id == TABLE_NODES) {
			row_index_number(rows_append(rows, item), value_count(item, "id"));
		} else {
			struct row *row = rows_append(rows, item);

			if (id != TABLE_GROUPS) {
				row_index_name(row, item, "group");
			}
			row_index_name(row, item, "name");
		}
	}
	rows_sort(rows);
	return 0;
}

static void mib_release(struct mib *mib)
{
	for (size_t id = 0; id < TABLE_COUNT; id++) {
		free(mib->table[id].row);
	}
	json_object_put(mib->status);
}

static int mib_replace(struct mib *mib, struct json_object *status)
{
	struct mib fresh = { .agent = mib->agent, .status = json_object_get(status) };

	for (enum table_id id = 0; id < TABLE_COUNT; id++) {
		if (rows_build(status, id, &fresh.table[id]) != 0) {
			mib_release(&fresh);
			return -ENOMEM;
		}
	}
	mib_release(mib);
	*mib = fresh;
	return 0;
}

struct mib *mib_create(const struct mib_agent *agent)
{
	struct mib *mib = record_alloc(1, sizeof(*mib));

	mib->agent = agent;
	if (mib_replace(mib, NULL) != 0) {
		free(mib);
		return NULL;
	}
	return mib;
}

void mib_destroy(struct mib *mib)
{
	if (mib != NULL) {
		mib_release(mib);
		free(mib);
	}
}

int mib_load(struct mib *mib, struct json_object *status)
{
	return value_count(status, "schema") == STATUS_SCHEMA ? mib_replace(mib, status) : -EPROTO;
}

/* ---- Requests ---- */

static void cluster_value(const struct mib *mib, size_t field, struct mib_value *out)
{
	struct json_object *problems = value_member(mib->status, "problems");
	struct json_object *source = mib->status;

	if (field == CLUSTER_PROBLEMS) {
		value_set_number(out, MIB_GAUGE, value_item_count(problems));
		return;
	}
	if (field == CLUSTER_HEALTH && mib->agent->data_state != MIB_DATA_FRESH) {
		source = NULL; /* A manager that polls only the health must not read an old "ok". */
	} else if (field == CLUSTER_PROBLEM || field == CLUSTER_REMEDY) {
		source = value_item(problems, 0);
	} else if (field > CLUSTER_LOCAL_NODE) {
		source = value_member(mib->status, "cluster");
	}
	value_of_field(source, &cluster_fields[field], out);
}

static void agent_value(const struct mib_agent *agent, enum agent_scalar scalar,
			struct mib_value *out)
{
	switch (scalar) {
	case AGENT_STATE:
		value_set_number(out, MIB_INTEGER, agent->data_state);
		break;
	case AGENT_AGE:
		value_set_number(out, MIB_GAUGE, agent->data_age_s);
		break;
	case AGENT_EVENTS:
		value_set_number(out, MIB_INTEGER, agent->events_running ? MIB_TRUE : MIB_FALSE);
		break;
	case AGENT_SENT:
		value_set_number(out, MIB_COUNTER, agent->traps_sent);
		break;
	case AGENT_DROPPED:
		value_set_number(out, MIB_COUNTER, agent->traps_dropped);
		break;
	}
}

struct column {
	enum table_id table;
	size_t field;
	size_t length;
	uint32_t id[3];
};

/* Fills *out with the readable column at that position in the order of a walk, if there is one. */
static bool column_at(size_t position, struct column *out)
{
	for (enum table_id id = 0; id < TABLE_COUNT; id++) {
		const struct table *table = &tables[id];

		if (position < table->field_count) {
			*out = (struct column){ id, position, table->entry_length + 1, { 0 } };
			memcpy(out->id, table->entry, sizeof(table->entry));
			out->id[table->entry_length] = table->first_column + (uint32_t)position;
			return true;
		}
		position -= table->field_count;
	}
	return false;
}

/* Returns 0 if name is in the column, less if it comes before the column, more if after it. */
static int column_locate(const struct column *column, const struct mib_oid *name)
{
	size_t length = name->length < column->length ? name->length : column->length;

	return ids_compare(name->id, length, column->id, column->length);
}

static void column_value(const struct mib *mib, const struct column *column, const struct row *row,
			 struct mib_value *out)
{
	if (column->table == TABLE_CLUSTER) {
		cluster_value(mib, column->field, out);
	} else if (column->table == TABLE_AGENT) {
		agent_value(mib->agent, (enum agent_scalar)column->field, out);
	} else {
		value_of_field(row->source, &tables[column->table].fields[column->field], out);
	}
}

/* Compares a row with the index part of a name that is in the column. */
static int row_locate(const struct row *row, const struct column *column,
		      const struct mib_oid *name)
{
	return ids_compare(row->index, row->length, name->id + column->length,
			   name->length - column->length);
}

/* Returns the position of the first row after a name that is in the column. */
static size_t rows_after(const struct rows *rows, const struct column *column,
			 const struct mib_oid *name)
{
	size_t low = 0, high = rows->count;

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (row_locate(&rows->row[middle], column, name) <= 0) {
			low = middle + 1;
		} else {
			high = middle;
		}
	}
	return low;
}

enum mib_result mib_get(const struct mib *mib, const struct mib_oid *name, struct mib_value *out)
{
	struct column column;

	for (size_t i = 0; column_at(i, &column); i++) {
		const struct rows *rows = &mib->table[column.table];
		size_t after;

		if (column_locate(&column, name) != 0) {
			continue;
		}
		after = rows_after(rows, &column, name);
		if (after == 0 || row_locate(&rows->row[after - 1], &column, name) != 0) {
			return MIB_NO_INSTANCE;
		}
		column_value(mib, &column, &rows->row[after - 1], out);
		return MIB_FOUND;
	}
	return MIB_NO_OBJECT;
}

bool mib_get_next(const struct mib *mib, const struct mib_oid *name, struct mib_oid *out_name,
		  struct mib_value *out)
{
	struct column column;

	for (size_t i = 0; column_at(i, &column); i++) {
		const struct rows *rows = &mib->table[column.table];
		int place = column_locate(&column, name);
		size_t after = place == 0 ? rows_after(rows, &column, name) : 0;
		const struct row *row = &rows->row[after];

		if (place > 0 || after == rows->count) {
			continue;
		}
		memcpy(out_name->id, column.id, column.length * sizeof(uint32_t));
		memcpy(out_name->id + column.length, row->index, row->length * sizeof(uint32_t));
		out_name->length = column.length + row->length;
		column_value(mib, &column, row, out);
		return true;
	}
	return false;
}
