// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of verbs, and what follows from a row. */
#include "vxconfigd/api/verb.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "vxconfigd/api/request.h"

/* Every change takes these. They do not concern a verb's usage. */
#define COMMON_FLAGS "dry-run f b q v"

#define VERB_TABLE
#define ROW(utility, verb, ...) \
	{ .id = VERB_##utility##_##verb, .tool = #utility, .name = #verb, __VA_ARGS__ },
#define ROW_HARMLESS { HARM_NONE, NULL }
#define ROW_OVERWRITES(target) { HARM_OVERWRITE, target }
#define ROW_CUTS(target) { HARM_CUT, target }
#define ROW_REPLACES(target) { HARM_REPLACE, target }
#define ROW_REMOVES(target) { HARM_REMOVE, target }
#define VERB(utility, verb, effect, ...) \
	ROW(utility, verb, .harm = ROW_##effect, .group = __VA_ARGS__)
#define PLANNED(utility, verb, planner, effect, ...) \
	ROW(utility, verb, .changes = true, .on_master = true, .harm = ROW_##effect, \
	    .group = __VA_ARGS__)

const struct verb verb_table[VERB_COUNT] = {
#include "vxconfigd/api/verbs.def"
};

static const struct {
	const char *option, *word;
} flag_table[] = {
#define FLAG(member, option, word) { option, word },
#define FLAG_VALUE FLAG
#include "vxconfigd/api/flags.def"
};

const struct verb *verb_next(const char *tool, const struct verb *verb)
{
	for (size_t i = verb != NULL ? verb->id + 1 : 0; i < VERB_COUNT; i++) {
		if (verb_table[i].help != NULL && strcmp(verb_table[i].tool, tool) == 0) {
			return &verb_table[i];
		}
	}
	return NULL;
}

bool verb_is_only(const struct verb *verb)
{
	return verb_next(verb->tool, verb_next(verb->tool, NULL)) == NULL;
}

bool request_is(const Vx__Request *request, enum verb_id id)
{
	return strcmp(request->verb, verb_table[id].name) == 0 &&
	       strcmp(request->tool, verb_table[id].tool) == 0;
}

void request_set_verb(Vx__Request *request, enum verb_id id)
{
	request->tool = (char *)verb_table[id].tool;
	request->verb = (char *)verb_table[id].name;
}

Vx__Request request_of_verb(enum verb_id id)
{
	Vx__Request request = VX__REQUEST__INIT;

	request_set_verb(&request, id);
	return request;
}

const struct verb *request_verb(const Vx__Request *request)
{
	const struct verb *found = NULL;

	for (const struct verb *verb = verb_table; verb < verb_table + VERB_COUNT; verb++) {
		if (request_is(request, verb->id)) {
			return verb;
		}
		found = verb->any_verb && strcmp(request->tool, verb->tool) == 0 ? verb : found;
	}
	return found;
}

const char *flag_of_option(const char *option)
{
	for (size_t i = 0; i < VX_COUNT_OF(flag_table); i++) {
		if (strcmp(flag_table[i].option, option) == 0) {
			return flag_table[i].word;
		}
	}
	return NULL;
}

/* The form is what follows a key in verb->words: "", "=ANY", "[=ANY]" or "=this|that". */
static bool form_takes(const char *form, const char *value)
{
	if (value[0] == '\0') {
		return form[0] != '=';
	}
	if (form[0] != '=' || isupper((unsigned char)form[1])) {
		return form[0] == '=' || form[0] == '[';
	}
	while (*form == '=' || *form == '|') {
		size_t length = strcspn(++form, "| ");

		if (strlen(value + 1) == length && strncmp(form, value + 1, length) == 0) {
			return true;
		}
		form += length;
	}
	return false;
}

static bool verb_takes_flag(const struct verb *verb, const char *flag)
{
	size_t key = strcspn(flag, "=");

	for (const char *at = verb->words ?: ""; strncmp(flag, "o:", 2) == 0 && *at != '\0';
	     at = text_list_next(at)) {
		if (strcspn(at, "[= ") == key - 2 && strncmp(at, flag + 2, key - 2) == 0) {
			return form_takes(at + key - 2, flag + key);
		}
	}
	for (size_t i = 0; i < VX_COUNT_OF(flag_table); i++) {
		if (strncmp(flag, flag_table[i].word, key + 1) == 0 &&
		    text_list_has(verb->options, flag_table[i].option)) {
			return true;
		}
	}
	return text_list_has(COMMON_FLAGS, flag);
}

const char *verb_unknown_flag(const struct verb *verb, const Vx__Request *request)
{
	for (size_t i = 0; i < request->n_flag; i++) {
		if (!verb_takes_flag(verb, request->flag[i])) {
			return request->flag[i];
		}
	}
	return NULL;
}

static void usage_add_options(const struct verb *verb, char *out, size_t size)
{
	for (size_t i = 0; i < VX_COUNT_OF(flag_table); i++) {
		const char *word = flag_table[i].word;
		int key = (int)strcspn(word, "=");

		if (text_list_has(verb->options, flag_table[i].option) &&
		    !text_list_has(COMMON_FLAGS, word)) {
			text_append(out, size, " [%s%.*s%s]", key > 1 ? "--" : "-", key, word,
				    word[key] == '=' ? " NAME" : "");
		}
	}
	for (const char *at = verb->words ?: ""; *at != '\0'; at = text_list_next(at)) {
		text_append(out, size, "%s%.*s%s", at == verb->words ? " [-o " : ",",
			    (int)strcspn(at, " "), at, *text_list_next(at) == '\0' ? "]" : "");
	}
}

const char *verb_usage(const struct verb *verb, bool with_options, char *out, size_t size)
{
	snprintf(out, size, "%s%s", verb->tool, verb->group == GROUP_NEEDED ? " -g GROUP" : "");
	if (with_options) {
		usage_add_options(verb, out, size);
	}
	if (!verb_is_only(verb)) {
		text_append(out, size, " %s", verb->name);
	}
	if (verb->operands != NULL) {
		text_append(out, size, " %s", verb->operands);
	}
	return out;
}

const char *verb_typed_attrs(const struct verb *verb, char *out, size_t size)
{
	snprintf(out, size, "%s%s%s", verb->attrs ?: "",
		 verb->attrs != NULL && verb->typed_attrs != NULL ? " " : "",
		 verb->typed_attrs ?: "");
	return out;
}
