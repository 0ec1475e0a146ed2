/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A listing that is either a table or JSON, and other small parts of the utilities' output. */
#ifndef VX_CMD_OUTPUT_H
#define VX_CMD_OUTPUT_H

#include "base/limits.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/print_table.h"

struct output {
	struct table *table;		 /* NULL for JSON */
	struct json_object *root, *list; /* NULL for a table */
};

/* Begins the JSON object { key: [] }, or a table with these columns. header may be NULL. */
struct output output_begin(bool is_json, const char *key, const struct table_column *column,
			   size_t count, const char *header);
/* Prints the listing and frees it. */
void output_end(const struct output *output, FILE *out);

/* Adds a whole row of texts, none of which may be NULL. */
#define TABLE_ROW(table, ...) table_add_row(table, (const char *const[]){ __VA_ARGS__, NULL })
void table_add_row(struct table *table, const char *const *cell);

/* Returns a new object, which is the member key of parent. */
struct json_object *json_add_object(struct json_object *parent, const char *key);

/* As open_memstream(), but it aborts if memory is short. */
FILE *memory_stream(char **out_text, size_t *out_length);

#endif
