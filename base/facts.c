// SPDX-License-Identifier: GPL-2.0-or-later
/* Facts about a node as a tree of JSON. */
#include "base/facts.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <json-c/json_object.h>

#include "base/proto.h"
#include "base/text.h"

static struct json_object *fact_must(struct json_object *object)
{
	if (object == NULL) {
		abort();
	}
	return object;
}

struct json_object *facts_new(void)
{
	return fact_must(json_object_new_object());
}

void fact_set_text(struct json_object *object, const char *key, const char *format, ...)
{
	va_list arguments;
	char *text;

	va_start(arguments, format);
	if (vasprintf(&text, format, arguments) < 0) {
		abort();
	}
	va_end(arguments);
	json_object_object_add(object, key, fact_must(json_object_new_string(text)));
	free(text);
}

void fact_set_number(struct json_object *object, const char *key, int64_t number)
{
	json_object_object_add(object, key, fact_must(json_object_new_int64(number)));
}

void fact_set_flag(struct json_object *object, const char *key, bool flag)
{
	json_object_object_add(object, key, fact_must(json_object_new_boolean(flag)));
}

void json_add_text(struct json_object *object, const char *key, const char *value)
{
	size_t size = strlen(value) * strlen("\\xNN") + 1;
	char *shown = record_alloc(size, 1);

	text_escape(value, shown, size); /* JSON is UTF-8 */
	json_object_object_add(object, key, fact_must(json_object_new_string(shown)));
	free(shown);
}

void json_add_number(struct json_object *object, const char *key, uint64_t value)
{
	json_object_object_add(object, key, fact_must(json_object_new_uint64(value)));
}

struct json_object *json_list(struct json_object *object, const char *key)
{
	struct json_object *list = fact_must(json_object_new_array());

	json_object_object_add(object, key, list);
	return list;
}

struct json_object *json_entry(struct json_object *list)
{
	struct json_object *object = fact_must(json_object_new_object());

	json_object_array_add(list, object);
	return object;
}

static struct json_object *fact_append(struct json_object *object, const char *key,
				       struct json_object *value)
{
	if (fact_get(object, key) == NULL) {
		json_list(object, key);
	}
	json_object_array_add(fact_get(object, key), fact_must(value));
	return value;
}

struct json_object *fact_add_item(struct json_object *object, const char *key)
{
	return fact_append(object, key, json_object_new_object());
}

void fact_add_word(struct json_object *object, const char *key, const char *word)
{
	fact_append(object, key, json_object_new_string(word));
}

struct json_object *fact_get(const struct json_object *object, const char *key)
{
	return json_object_object_get(object, key);
}

const char *fact_text(const struct json_object *object, const char *key)
{
	struct json_object *value = fact_get(object, key);

	return value != NULL ? json_object_get_string(value) : "";
}

bool fact_is(const struct json_object *object, const char *key, const char *text)
{
	return strcmp(fact_text(object, key), text) == 0;
}

int64_t fact_number(const struct json_object *object, const char *key)
{
	return json_object_get_int64(fact_get(object, key));
}

bool fact_flag(const struct json_object *object, const char *key)
{
	return json_object_get_boolean(fact_get(object, key));
}

size_t fact_count(const struct json_object *object, const char *key)
{
	const struct json_object *list = fact_get(object, key);

	return json_object_is_type(list, json_type_array) ? json_object_array_length(list) : 0;
}

struct json_object *fact_item(const struct json_object *object, const char *key, size_t index)
{
	return index < fact_count(object, key)
		       ? json_object_array_get_idx(fact_get(object, key), index)
		       : NULL;
}

const char *fact_word(const struct json_object *object, const char *key, size_t index)
{
	struct json_object *word = fact_item(object, key, index);

	return word != NULL ? json_object_get_string(word) : NULL;
}
