// SPDX-License-Identifier: GPL-2.0-or-later
/* A stream with one JSON object on each line. */
#include "agent/snmp/lines.h"

#include <errno.h>
#include <json-c/json.h>
#include <string.h>

int lines_init(struct lines *lines, void (*deliver)(void *ctx, struct json_object *object),
	       void *ctx)
{
	*lines = (struct lines){ .deliver = deliver, .ctx = ctx, .tokener = json_tokener_new() };
	return lines->tokener != NULL ? 0 : -ENOMEM;
}

void lines_release(struct lines *lines)
{
	if (lines->tokener != NULL) {
		json_tokener_free(lines->tokener);
		lines->tokener = NULL;
	}
}

void lines_reset(struct lines *lines)
{
	json_tokener_reset(lines->tokener);
	lines->length = 0;
	lines->delivered = false;
}

static void lines_parse(struct lines *lines, const char *piece, size_t length)
{
	struct json_object *object = NULL;

	lines->length += length;
	if (lines->length <= LINES_LENGTH_MAX) {
		object = json_tokener_parse_ex(lines->tokener, piece, (int)length);
		if (json_tokener_get_error(lines->tokener) == json_tokener_continue) {
			return;
		}
	}
	lines->delivered = true;
	lines->deliver(lines->ctx, json_object_is_type(object, json_type_object) ? object : NULL);
	json_object_put(object);
}

void lines_feed(struct lines *lines, const char *data, size_t length)
{
	while (length > 0) {
		const char *end = memchr(data, '\n', length);
		size_t piece = end != NULL ? (size_t)(end - data) : length;

		if (piece > 0 && !lines->delivered) {
			lines_parse(lines, data, piece);
		}
		if (end == NULL) {
			return;
		}
		if (lines->length > 0 && !lines->delivered) {
			lines->deliver(lines->ctx, NULL);
		}
		lines_reset(lines);
		data += piece + 1;
		length -= piece + 1;
	}
}
