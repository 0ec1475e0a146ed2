// SPDX-License-Identifier: GPL-2.0-or-later
/* A value of VXHA-MIB, and how one is made from a member of a JSON object. */
#include "agent/snmp/value.h"

#include <json-c/json.h>
#include <string.h>

#include "base/text.h"

#define MEBIBYTE_SHIFT 20

struct json_object *value_member(struct json_object *object, const char *key)
{
	struct json_object *member = NULL;

	return json_object_object_get_ex(object, key, &member) ? member : NULL;
}

uint32_t value_item_count(struct json_object *array)
{
	if (!json_object_is_type(array, json_type_array)) {
		return 0;
	}
	return (uint32_t)json_object_array_length(array);
}

struct json_object *value_item(struct json_object *array, uint32_t position)
{
	if (position >= value_item_count(array)) {
		return NULL;
	}
	return json_object_array_get_idx(array, position);
}

const char *value_string(struct json_object *object, const char *key)
{
	struct json_object *member = value_member(object, key);

	return json_object_is_type(member, json_type_string) ? json_object_get_string(member) : "";
}

static uint32_t value_gauge(struct json_object *member, unsigned int shift)
{
	int64_t number = json_object_get_int64(member);

	if (!json_object_is_type(member, json_type_int) || number < 0) {
		return 0;
	}
	number >>= shift;
	return number > UINT32_MAX ? UINT32_MAX : (uint32_t)number;
}

uint32_t value_count(struct json_object *object, const char *key)
{
	return value_gauge(value_member(object, key), 0);
}

void value_set_number(struct mib_value *out, enum mib_type type, uint32_t number)
{
	out->type = type;
	out->number = number;
	out->text[0] = '\0';
}

void value_set_text(struct mib_value *out, const char *text)
{
	out->type = MIB_TEXT;
	out->number = 0;
	text_escape(text, out->text, sizeof(out->text));
}

static uint32_t value_word(const char *word, const char *const *words)
{
	for (uint32_t i = 0; words[i] != NULL; i++) {
		if (strcmp(word, words[i]) == 0) {
			return MIB_UNKNOWN + 1 + i;
		}
	}
	return MIB_UNKNOWN;
}

static bool value_is_true(struct json_object *member)
{
	return json_object_is_type(member, json_type_boolean) && json_object_get_boolean(member);
}

void value_of_field(struct json_object *object, const struct field *field, struct mib_value *out)
{
	struct json_object *member = value_member(object, field->key);
	const char *text = value_string(object, field->key);

	switch (field->kind) {
	case FIELD_TEXT:
		value_set_text(out, text);
		break;
	case FIELD_WORD:
		value_set_number(out, MIB_INTEGER, value_word(text, field->words));
		break;
	case FIELD_TRUTH:
		value_set_number(out, MIB_INTEGER, value_is_true(member) ? MIB_TRUE : MIB_FALSE);
		break;
	case FIELD_COUNT:
		value_set_number(out, MIB_GAUGE, value_gauge(member, 0));
		break;
	case FIELD_MIB:
		value_set_number(out, MIB_GAUGE, value_gauge(member, MEBIBYTE_SHIFT));
		break;
	}
}
