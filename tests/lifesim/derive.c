// SPDX-License-Identifier: GPL-2.0-or-later
/* Derives a script from a verb's operands, its words of -o, and the types of its attributes. */
#include "tests/lifesim/derive.h"

#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"

#define OPERANDS "VOLUME SNAPSHOT PLEX SUBDISK DISK SIZE NEW-NAME"
#define LETTERS "VSPUDLN"

#define NUMBER(low, high, hint) .is_number = true, .least = (low)
#define CHOICE(list, hint) .values = (list)
#define SWITCH CHOICE("off on", NULL)
#define YES_OR_ON SWITCH
#define ANY_TEXT CHOICE(NULL, NULL)
#define COMMENT CHOICE("x", NULL)
#define ACCOUNT CHOICE("4711", NULL)
#define FILE_MODE CHOICE("0660", NULL)
#define TAG_NAME CHOICE("disk", NULL)
#define COPY_COUNT CHOICE("default all", NULL)
#define ALIGNED_SIZE(high, hint) CHOICE("64k", NULL)
#define POWER_OF_TWO(low, high, hint) CHOICE("64k", NULL)

static const struct attribute {
	const char *key, *values;
	bool is_number;
	unsigned int least;
} attributes[] = {
#define ATTRIBUTE(name, type) { .key = #name, type },
#define NARROWER(tool, verb, name, type)
#include "vxconfigd/api/attributes.def"
};

static void add_options(const struct verb *verb, char *out, size_t size)
{
	if (text_list_has(verb->options, "background")) {
		text_append(out, size, " {|-b}");
	}
	for (const char *at = verb->words ?: ""; *at != '\0'; at = text_list_next(at)) {
		int length = (int)strcspn(at, "[= ");

		if (at[length] != '=') {
			text_append(out, size, " {||-o %.*s}", length, at);
		}
	}
}

/* The optional operands are left out. */
static bool add_operands(const struct verb *verb, char *out, size_t size)
{
	for (const char *at = verb->operands ?: ""; *at != '\0' && *at != '[' && *at != '.';
	     at = text_list_next(at)) {
		int place = text_list_find(OPERANDS, at, strcspn(at, "[ "));

		if (place < 0) {
			return false;
		}
		text_append(out, size, " %%%c", LETTERS[place]);
	}
	return true;
}

static void add_attribute(const struct attribute *attribute, char *out, size_t size)
{
	text_append(out, size, " {|");
	for (unsigned int i = 0; attribute->is_number && i < 2; i++) {
		text_append(out, size, "|%s=%u", attribute->key, attribute->least + i);
	}
	for (const char *at = attribute->values ?: ""; *at != '\0'; at = text_list_next(at)) {
		text_append(out, size, "|%s=%.*s", attribute->key, (int)strcspn(at, " "), at);
	}
	text_append(out, size, "}");
}

bool derive_script(const struct verb *verb, char *out, size_t size)
{
	snprintf(out, size, "%s", verb->tool);
	add_options(verb, out, size);
	if (!verb_is_only(verb)) {
		text_append(out, size, " %s", verb->name);
	}
	if (!add_operands(verb, out, size)) {
		return false;
	}
	for (size_t i = 0; i < VX_COUNT_OF(attributes); i++) {
		if (text_list_has(verb->attrs, attributes[i].key)) {
			add_attribute(&attributes[i], out, size);
		}
	}
	return true;
}
