// SPDX-License-Identifier: GPL-2.0-or-later
/* A listing that is either a table or JSON, and other small parts of the utilities' output. */
#include "vxconfigd/cmd/print/output.h"

#include <stdlib.h>

struct output output_begin(bool is_json, const char *key, const struct table_column *column,
			   size_t count, const char *header)
{
	struct output output = { 0 };

	if (is_json) {
		output.root = json_object_new_object();
		output.list = json_list(output.root, key);
		return output;
	}
	output.table = table_new(column, count);
	if (header != NULL) {
		table_words(output.table, header);
	}
	return output;
}

void output_end(const struct output *output, FILE *out)
{
	if (output->root != NULL) {
		json_print(output->root, out);
	} else {
		table_print(output->table, out);
	}
}

void table_add_row(struct table *table, const char *const *cell)
{
	for (; *cell != NULL; cell++) {
		table_cell(table, "%s", *cell);
	}
	table_end_row(table);
}

struct json_object *json_add_object(struct json_object *parent, const char *key)
{
	struct json_object *object = json_object_new_object();

	json_object_object_add(parent, key, object);
	return object;
}

FILE *memory_stream(char **out_text, size_t *out_length)
{
	FILE *stream = open_memstream(out_text, out_length);

	if (stream == NULL) {
		abort();
	}
	return stream;
}
