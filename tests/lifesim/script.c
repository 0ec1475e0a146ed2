// SPDX-License-Identifier: GPL-2.0-or-later
/* Parses and prints scripts. */
#include "tests/lifesim/script.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/proto.h"
#include "base/text.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/san.h"
#include "tests/lifesim/script_value.h"

#define RING_STALL_MAX_MS 120000
#define HEAD_WORDS "hosts disks conf features delays applications ring-stall"
#define BLANKS " \t"
#define KEY_SIZE 32

static const struct step_form {
	const char *verb;
	void (*play)(const struct step *step);
	const char *required, *optional;
} forms[] = {
#define STEP(verb, play, required, optional) { verb, play, required, optional },
#include "tests/lifesim/steps.def"
#undef STEP
};

struct parser {
	char *rest;	 /* of the line */
	bool at_command; /* The last word has ended with a colon. */
	bool has_open_quote;
	char given[SCRIPT_LINE_SIZE]; /* the keys so far */
	char error[SCRIPT_ERROR_SIZE];
};

#define refuse(parser, ...) (snprintf((parser)->error, SCRIPT_ERROR_SIZE, __VA_ARGS__), false)

/* Returns the next word without its quotes, or NULL at the end, at a comment or at the command. */
static char *word_next(struct parser *parser)
{
	char *const word = parser->rest + strspn(parser->rest, BLANKS);
	char *from = word, *to = word, quote = '\0';

	if (*word == '\0' || *word == '#' || parser->at_command) {
		return NULL;
	}
	for (; *from != '\0' && (quote != '\0' || strchr(BLANKS ":", *from) == NULL); from++) {
		if (*from == quote) {
			quote = '\0';
		} else if (quote == '\0' && (*from == '"' || *from == '\'')) {
			quote = *from;
		} else {
			*to++ = *from;
		}
	}
	parser->has_open_quote = quote != '\0';
	parser->at_command = *from == ':';
	parser->rest = from + (*from != '\0');
	*to = '\0';
	return from > word ? word : NULL;
}

/* Returns the rest of the line up to a comment. */
static const char *rest_take(struct parser *parser)
{
	parser->rest[strcspn(parser->rest, "#")] = '\0';
	return parser->rest + strspn(parser->rest, BLANKS);
}

/* ---- the head ---- */

static bool count_parse(struct parser *parser, const char *text, int least, int most,
			uint64_t *out_count)
{
	return (value_number(text, out_count) && *out_count >= (uint64_t)least &&
		*out_count <= (uint64_t)most) ||
	       refuse(parser, "\"%s\" is not a number from %d to %d", text, least, most);
}

static bool head_parse(struct parser *parser, struct script_head *head, const char *verb)
{
	if (strcmp(verb, "conf") == 0) {
		const char *setting = rest_take(parser);

		text_append(head->conf, sizeof(head->conf), "%s\n", setting);
		return strchr(setting, '=') != NULL || refuse(parser, "conf needs KEY = VALUE");
	}

	char *value = word_next(parser);

	if (value == NULL || word_next(parser) != NULL || parser->at_command) {
		return refuse(parser, "%s takes one value", verb);
	}
	if (strcmp(verb, "hosts") == 0) {
		return count_parse(parser, value, 1, HOSTS_MAX, &head->hosts);
	}
	if (strcmp(verb, "disks") == 0) {
		return count_parse(parser, value, 1, DISKS_MAX, &head->disks);
	}
	if (strcmp(verb, "ring-stall") == 0) {
		return count_parse(parser, value, 1, RING_STALL_MAX_MS, &head->ring_stall_ms);
	}
	if (strcmp(verb, "features") == 0) {
		return value_mask(FEATURE_WORDS, value, &head->features) ||
		       refuse(parser, "features takes a list with commas of: " FEATURE_WORDS);
	}
	if (strcmp(verb, "applications") == 0) {
		return value_number(value, &head->applications) ||
		       refuse(parser, "applications takes a seed");
	}

	const char *first = strsep(&value, "-");

	return (value_number(first, &head->first_delays) &&
		value_number(value ?: first, &head->last_delays) &&
		head->first_delays <= head->last_delays) ||
	       refuse(parser, "delays takes a seed, or a range such as 1-20");
}

/* ---- steps ---- */

/* Finds the first of the keys that is in neither list. */
static bool key_find_other(const char *keys, const char *one, const char *two, char *out_key)
{
	for (; *keys != '\0'; keys = text_list_next(keys)) {
		snprintf(out_key, KEY_SIZE, "%.*s", (int)strcspn(keys, " "), keys);
		if (!text_list_has(one, out_key) && !text_list_has(two, out_key)) {
			return true;
		}
	}
	return false;
}

static bool key_take(struct parser *parser, const struct step_form *form, const char *key)
{
	if (!text_list_has(form->required, key) && !text_list_has(form->optional, key)) {
		return refuse(parser, "%s takes no %s; its keys are: %s %s", form->verb, key,
			      form->required, form->optional);
	}
	if (text_list_has(parser->given, key)) {
		return refuse(parser, "%s is given twice", key);
	}
	text_append(parser->given, sizeof(parser->given), "%s%s",
		    parser->given[0] != '\0' ? " " : "", key);
	return true;
}

static bool fault_check(struct parser *parser, const struct step *step)
{
	const struct fault_form *form = &fault_forms[step->kind];
	char key[KEY_SIZE], allowed[64];

	if (form->required == NULL) {
		return refuse(parser, "%s is not a single fault: a script has its steps instead",
			      form->name);
	}
	if (key_find_other(form->required, parser->given, "", key)) {
		return refuse(parser, "fault %s needs %s=", form->name, key);
	}
	if ((step->kind == FAULT_sector || step->kind == FAULT_decay) &&
	    (step->offset == 0 || step->offset >= DISK_BYTES)) {
		return refuse(parser, "the offset must be from 1 to %" PRIu64, DISK_BYTES - 1);
	}
	snprintf(allowed, sizeof(allowed), "kind after on times%s%s", form->lasts ? " for" : "",
		 step->kind == FAULT_link || step->kind == FAULT_cable ? " peers way" : "");
	return !key_find_other(parser->given, form->required, allowed, key) ||
	       refuse(parser, "fault %s takes no %s", form->name, key);
}

static bool step_check(struct parser *parser, const struct step_form *form, const struct step *step)
{
	char key[KEY_SIZE];

	if (key_find_other(form->required, parser->given, "", key)) {
		return refuse(parser, "%s lacks its %s", form->verb, key);
	}
	if (step->command != NULL && !text_list_has("run try", form->verb) &&
	    (step->command[0] == '-' || strchr(step->command, ';') != NULL)) {
		return refuse(parser, "%s takes one plain command", form->verb);
	}
	if (step->play == expect_play_log && step->output == NULL && step->lacks == NULL) {
		return refuse(parser, "expect-log needs output= or lacks=");
	}
	if (step->result == RESULT_WAITS && step->throughout_us == 0) {
		return refuse(parser, "result=waits needs throughout=");
	}
	return step->play != faults_play_fault || fault_check(parser, step);
}

static bool step_parse(struct parser *parser, const struct script_head *head,
		       const struct step_form *form, struct step *step)
{
	for (char *word = NULL; (word = word_next(parser)) != NULL;) {
		char key[KEY_SIZE];

		if (parser->has_open_quote) {
			return refuse(parser, "a quote is not closed");
		}
		if (strchr(word, '=') != NULL) {
			snprintf(key, sizeof(key), "%s", strsep(&word, "="));
		} else if (!key_find_other(form->required, parser->given, "command", key)) {
			return refuse(parser, "\"%s\" needs a key, or a colon if it is a command",
				      word);
		}
		if (!key_take(parser, form, key) ||
		    !value_store(step, head, key, word, parser->error)) {
			return false;
		}
	}
	if (parser->at_command &&
	    (!key_take(parser, form, "command") ||
	     !value_store(step, head, "command", rest_take(parser), parser->error))) {
		return false;
	}
	return step_check(parser, form, step);
}

static bool line_parse(struct parser *parser, struct script *script, const char *text)
{
	const char *verb = word_next(parser);

	if (verb == NULL) {
		return !parser->at_command || refuse(parser, "the line begins with a colon");
	}
	if (strlen(text) >= SCRIPT_LINE_SIZE) {
		return refuse(parser, "the line is too long");
	}
	if (text_list_has(HEAD_WORDS, verb)) {
		return script->step_count == 0
			       ? head_parse(parser, &script->head, verb)
			       : refuse(parser, "%s must come before the first step", verb);
	}
	for (size_t i = 0; i < VX_COUNT_OF(forms); i++) {
		if (strcmp(forms[i].verb, verb) == 0) {
			struct step *step = world_alloc(sizeof(*step));

			*step = (struct step){ .play = forms[i].play,
					       .text = proto_string(text),
					       .line = script->line_count,
					       .kind = FAULT_KIND_COUNT,
					       .for_us = FOREVER };
			PROTO_ADD(script->step, script->step_count, step);
			return step_parse(parser, &script->head, &forms[i], step);
		}
	}
	return refuse(parser, "there is no step \"%s\"", verb);
}

/* ---- whole scripts ---- */

void script_init(struct script *script, const char *file)
{
	*script = (struct script){
		.file = file,
		.head = { .hosts = 2, .disks = 3, .first_delays = 1, .last_delays = 1 }
	};
}

bool script_add_line(struct script *script, const char *text, char *out_error)
{
	struct parser parser = { .rest = proto_string(text) };

	script->line_count++;
	if (!line_parse(&parser, script, text)) {
		memcpy(out_error, parser.error, SCRIPT_ERROR_SIZE);
		return false;
	}
	return true;
}

bool script_parse(struct script *script, const char *file, const char *text)
{
	char error[SCRIPT_ERROR_SIZE] = "the script has no step";
	char *rest = proto_string(text);
	bool is_valid = true;

	script_init(script, file);
	while (is_valid && rest != NULL && *rest != '\0') {
		is_valid = script_add_line(script, strsep(&rest, "\n"), error);
	}
	if (!is_valid || script->step_count == 0) {
		fprintf(stderr, "%s:%u: %s\n", file, script->line_count, error);
		return false;
	}
	return true;
}

bool script_read(struct script *script, const char *file)
{
	FILE *in = fopen(file, "re");
	char *text = NULL;
	size_t size = 0;

	if (in == NULL) {
		fprintf(stderr, "%s: %s\n", file, strerror(errno));
		return false;
	}

	const bool is_valid =
		script_parse(script, file, getdelim(&text, &size, '\0', in) > 0 ? text : "");

	free(text);
	fclose(in);
	return is_valid;
}

void script_print(const struct script *script, FILE *out)
{
	const struct script_head *head = &script->head;

	fprintf(out, "hosts %" PRIu64 "\ndisks %" PRIu64 "\n", head->hosts, head->disks);
	for (const char *at = head->conf, *end = NULL; (end = strchr(at, '\n')) != NULL;
	     at = end + 1) {
		fprintf(out, "conf %.*s\n", (int)(end - at), at);
	}
	if (head->ring_stall_ms != 0) {
		fprintf(out, "ring-stall %" PRIu64 "\n", head->ring_stall_ms);
	}
	if (head->features != 0) {
		fprintf(out, "features %s\n", script_words(FEATURE_WORDS, head->features));
	}
	fprintf(out, "delays %" PRIu64, head->first_delays);
	if (head->last_delays != head->first_delays) {
		fprintf(out, "-%" PRIu64, head->last_delays);
	}
	fprintf(out, "\napplications %" PRIu64 "\n\n", head->applications);
	for (size_t i = 0; i < script->step_count; i++) {
		fprintf(out, "%s\n", script->step[i]->text);
	}
}

const char *script_words(const char *words, uint64_t mask)
{
	const size_t size = strlen(words) + 1;
	char *list = world_alloc(size);

	for (; *words != '\0'; words = text_list_next(words), mask >>= 1) {
		if ((mask & 1) != 0) {
			text_append(list, size, "%s%.*s", list[0] != '\0' ? "," : "",
				    (int)strcspn(words, " "), words);
		}
	}
	return list;
}
