// SPDX-License-Identifier: GPL-2.0-or-later
/* What was typed: the words of a command line, understood by the tool's table. */
#include "vxconfigd/cmd/cli/command.h"

#include <assert.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/id.h"
#include "base/limits.h"
#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/cmd/cli/command_scan.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/qualified_name.h"
#include "vxconfigd/cmd/cli/suggest.h"
#include "vxconfigd/cmd/cli/vxvm_options.h"

#define COMMAND_LINE_MAX 4096 /* of what is kept for the audit trail */

struct command {
	const struct tool *tool;
	const struct verb *verb;
	enum command_want want;
	Vx__Request *request;
	bool has_group; /* by -g or by an operand, and not by default */
	size_t bare_operands; /* those before the one that has named the group */
	bool has_bg; /* -o bg, which is not sent */
	size_t extra_words, extra_dropped; /* the words of -o, and those that vxvm_options.c has taken */
	struct scan scan; /* options and words, pointing into argv */
};

static const struct verb *command_find_verb(const struct tool *tool, const char *name)
{
	const struct verb *verb = verb_next(tool->name, NULL);

	while (verb != NULL && strcmp(verb->name, name) != 0) {
		verb = verb_next(tool->name, verb);
	}
	return verb;
}

static const char *command_verb_list(const struct tool *tool, char *out, size_t size)
{
	out[0] = '\0';
	for (const struct verb *verb = NULL; (verb = verb_next(tool->name, verb)) != NULL;) {
		text_append(out, size, "%s%s", out[0] != '\0' ? ", " : "", verb->name);
	}
	return out;
}

/* Length of KEY in "KEY=VALUE", 0 if the word is an operand. */
static size_t command_key_length(const struct verb *verb, const char *word)
{
	size_t length = strcspn(word, "=");

	if (word[length] != '=' || !isalpha((unsigned char)word[0])) {
		return 0;
	}
	for (size_t i = 0; i < length; i++) {
		if (!isalnum((unsigned char)word[i]) && word[i] != '_' && word[i] != '-') {
			return 0;
		}
	}
	return verb->has_pairs && text_list_find(verb->attrs, word, length) < 0 ? 0 : length;
}

static void command_add_attr(Vx__Request *request, const char *key, size_t key_length,
			     const char *value)
{
	Vx__Attr *attr = PROTO_NEW(vx__attr, Vx__Attr);

	attr->key = record_alloc(key_length + 1, 1);
	memcpy(attr->key, key, key_length);
	attr->value = proto_string(value);
	request->attr[request->n_attr++] = attr;
}

static void command_add_flag(Vx__Request *request, const char *prefix, const char *word,
			     size_t length)
{
	char *flag = record_alloc(strlen(prefix) + length + 1, 1);

	strcpy(flag, prefix);
	strncat(flag, word, length);
	request->flag[request->n_flag++] = flag;
}

/* The option is added to those that the caller is still going through. */
static void command_add_option(struct command *command, const char *name)
{
	struct scan *scan = &command->scan;

	for (const struct tool_option *option = command->tool->option; option->name != NULL; option++) {
		if (strcmp(option->name, name) == 0 && scan_find(scan, name) == NULL &&
		    scan->option_count < SCAN_OPTIONS_MAX) {
			scan->option[scan->option_count++] = (struct scan_option){ option, NULL };
		}
	}
}

/* "-o rm,fmr" -> "o:rm", "o:fmr". The scan bounds the number of options, not of these words. */
static int command_add_extra(struct command *command, const char *words, FILE *err)
{
	Vx__Request *request = command->request;

	while (*words != '\0' && request->n_flag < SCAN_OPTIONS_MAX) {
		size_t length = strcspn(words, ",");
		char meant[VXVM_OPTION_SIZE];

		snprintf(meant, sizeof(meant), "-o %.*s", (int)length, words);

		int exit_code = vxvm_option_translate(command->tool->name, command->verb, meant, err);

		if (exit_code != 0) {
			return exit_code;
		}
		command->extra_words++;
		if (strncmp(meant, "--", 2) == 0) {
			command_add_option(command, meant + 2);
			command->extra_dropped++;
		} else if (meant[0] == '\0') {
			command->extra_dropped++;
		} else if (text_list_find("bg", words, length) == 0 && text_list_has(command->verb->words, "bg")) {
			command->has_bg = true;
		} else if (text_list_find("bg", words, length) == 0) {
			command_add_option(command, "background");
			command->extra_dropped++;
		} else if (length > 0) {
			command_add_flag(request, "o:", words, length);
		}
		words += length;
		words += strspn(words, ",");
	}
	return 0;
}

/* Scripts for VxVM give -b to every verb of a utility. Returns true if it has taken the option away. */
static bool command_drop_background(struct command *command, size_t index, FILE *err)
{
	struct scan *scan = &command->scan;

	if (command->tool->verbless || strcmp(scan->option[index].option->name, "background") != 0 ||
	    text_list_has(command->verb->options, "background")) {
		return false;
	}
	(void)complain(err, command->tool->name, SAY_NO_EFFECT, "-b",
		       "this operation leaves nothing to the background");
	memmove(&scan->option[index], &scan->option[index + 1],
		(--scan->option_count - index) * sizeof(scan->option[0]));
	return true;
}

static int command_take_options(struct command *command, FILE *err)
{
	Vx__Request *request = command->request;
	int exit_code = 0;

	for (size_t i = 0; exit_code == 0 && i < command->scan.option_count; i++) {
		if (command_drop_background(command, i, err)) {
			i--;
			continue;
		}

		const struct scan_option *given = &command->scan.option[i];
		const struct tool_option *option = given->option;

		switch (option->use) {
		case OPTION_LOCAL:
		case OPTION_MANY:
			break;
		case OPTION_FLAG:
			if (request->n_flag < SCAN_OPTIONS_MAX) {
				const char *value = given->argument != NULL ? given->argument : "";

				command_add_flag(request, flag_of_option(option->name), value, strlen(value));
			}
			break;
		case OPTION_GROUP:
			request->group = proto_string(given->argument);
			command->has_group = true;
			break;
		case OPTION_TAG:
			request->task_tag = proto_string(given->argument);
			break;
		case OPTION_EXTRA:
			exit_code = command_add_extra(command, given->argument, err);
			break;
		}
	}
	return exit_code;
}

static int command_take_words(struct command *command, size_t first, FILE *err)
{
	Vx__Request *request = command->request;

	for (size_t i = first; i < command->scan.word_count; i++) {
		char word[VXVM_OPTION_SIZE];

		snprintf(word, sizeof(word), "%s", command->scan.word[i]);
		qualified_name_split(command->verb, request, word);
		if (!command->has_group && request->group[0] != '\0') {
			command->has_group = true;
			command->bare_operands = request->n_operand;
		}

		/* After "--" an operand may look like a word of -o. */
		int exit_code = word[0] != '-' ? vxvm_option_translate(command->tool->name, command->verb, word, err) : 0;
		size_t key_length = command_key_length(command->verb, word);

		if (exit_code != 0) {
			return exit_code;
		}
		if (key_length > 0) {
			command_add_attr(request, word, key_length, word + key_length + 1);
		} else if (word[0] != '\0' || command->scan.word[i][0] == '\0') {
			request->operand[request->n_operand++] = proto_string(word);
		}
	}
	return 0;
}

/* Each attribute is one of the verb's, and given once: which of two was meant nobody knows. */
static int command_check_attrs(const struct command *command, FILE *err)
{
	const char *tool = command->tool->name;
	const Vx__Request *request = command->request;
	char known[VX_REASON_MAX];

	verb_typed_attrs(command->verb, known, sizeof(known));
	for (size_t i = 0; i < request->n_attr; i++) {
		const Vx__Attr *attr = request->attr[i];

		if (!text_list_has(known, attr->key)) {
			return complain(err, tool, MSG_ATTR_UNKNOWN, attr->key,
					known[0] != '\0' ? known : "none");
		}
		for (size_t k = 0; k < i; k++) {
			if (strcmp(request->attr[k]->key, attr->key) == 0) {
				return complain(err, tool, SAY_ATTR_TWICE, attr->key, attr->value,
						attr->key);
			}
		}
	}
	return 0;
}

static int command_check_options(const struct command *command, FILE *err)
{
	for (size_t i = 0; i < command->scan.option_count; i++) {
		const struct tool_option *option = command->scan.option[i].option;

		if (!command->tool->verbless && !text_list_has("group verbose", option->name) &&
		    !text_list_has(command->verb->options, option->name) &&
		    (option->use != OPTION_EXTRA ||
		     (command->verb->words == NULL && command->extra_dropped < command->extra_words))) {
			return complain(err, command->tool->name, SAY_OPTION_NOT_HERE,
					command->verb->name, option->use == OPTION_EXTRA ? "option (-o)" : option->name);
		}
	}
	return 0;
}

/* Who only asks names what is to be shown, nothing twice. The words of a change have meanings. */
static int command_check_twice(const struct command *command, FILE *err)
{
	const Vx__Request *request = command->request;

	for (size_t i = 0; !command->verb->changes && i < request->n_operand; i++) {
		for (size_t k = 0; k < i; k++) {
			if (strcmp(request->operand[k], request->operand[i]) == 0) {
				return complain(err, command->tool->name, MSG_TWICE,
						request->operand[i]);
			}
		}
	}
	return 0;
}

static int command_check_operands(const struct command *command, FILE *err)
{
	const Vx__Request *request = command->request;

	for (size_t i = 0; i < request->n_operand; i++) {
		const char *word = request->operand[i], *equals = strchr(word, '=');

		if (word[0] == '\0') {
			return complain(err, command->tool->name, SAY_WORD_EMPTY);
		}
		if (command->verb->has_pairs && equals != NULL &&
		    (equals == word || equals[1] == '\0')) {
			return complain(err, command->tool->name, SAY_MEDIA_WORD, word);
		}
	}
	return 0;
}

/* Who asks, for the audit trail and for vxconfigd's own check (which trusts only the socket). */
static void command_take_caller(Vx__Request *request, int argc, char **argv)
{
	size_t used = 0;
	char *line = record_alloc(COMMAND_LINE_MAX, 1);

	for (int i = 0; i < argc && used < COMMAND_LINE_MAX - 1; i++) {
		int length = snprintf(line + used, COMMAND_LINE_MAX - used, "%s%s",
				      i > 0 ? " " : "", argv[i]);

		used += length > 0 ? (size_t)length : 0;
	}
	request->command_line = line;
	request->compat = 2; /* A master of release 0.6.0 would take 0 for a utility of level 1. */
	request->uid = getuid();
	request->pid = (uint32_t)getpid();
	request->txid.data = record_alloc(1, ID_BYTES);
	request->txid.len = ID_BYTES;
	id_make_txn(request->txid.data);
}

static int command_check(const struct command *command, FILE *err)
{
	const struct tool *tool = command->tool;
	const struct verb *verb = command->verb;
	const Vx__Request *request = command->request;
	char usage[512];
	int exit_code = command_check_options(command, err);

	exit_code = exit_code == 0 ? command_check_attrs(command, err) : exit_code;
	exit_code = exit_code == 0 ? command_check_operands(command, err) : exit_code;
	if (exit_code != 0) {
		return exit_code;
	}
	verb_usage(verb, false, usage, sizeof(usage));
	if (verb->group == GROUP_UNUSED && request->group[0] != '\0') {
		return complain(err, tool->name, SAY_GROUP_NOT_USED, verb->name);
	}
	if (request->n_operand < verb->min) {
		return complain(err, tool->name, SAY_OPERAND_MISSING, verb->name, usage);
	}
	if (request->n_operand > verb->max) {
		return complain(err, tool->name, SAY_OPERAND_TOO_MANY, verb->name,
				request->operand[verb->max], usage);
	}
	return command_check_twice(command, err);
}

static int command_refuse_verb(const struct tool *tool, const char *name, FILE *err)
{
	char meant[80], list[512], text[640] = "";

	suggest_verb(tool->name, name, meant, sizeof(meant));
	if (meant[0] != '\0') {
		text_append(text, sizeof(text), "did you mean %s? All operations: ", meant);
	}
	text_append(text, sizeof(text), "%s", command_verb_list(tool, list, sizeof(list)));
	return complain(err, tool->name, MSG_VERB_UNKNOWN, name, text);
}

/* Finds the verb; *out_first is the first word after it. 0 or an exit code. */
static int command_take_verb(struct command *command, FILE *err, size_t *out_first)
{
	const struct tool *tool = command->tool;
	const char *name;
	char list[512];

	*out_first = 0;
	if (tool->verbless) {
		command->verb = verb_next(tool->name, NULL);
		name = command->verb->name;
	} else if (command->scan.word_count == 0) {
		return complain(err, tool->name, SAY_VERB_NONE,
				command_verb_list(tool, list, sizeof(list)));
	} else {
		name = command->scan.word[0];
		command->verb = command_find_verb(tool, name);
		*out_first = 1;
	}
	if (command->verb == NULL) {
		return command_refuse_verb(tool, name, err);
	}
	command->request->tool = proto_string(tool->name);
	command->request->verb = proto_string(name);
	return 0;
}

static int command_build(struct command *command, int argc, char **argv, FILE *err)
{
	Vx__Request *request = PROTO_NEW(vx__request, Vx__Request);
	size_t words = command->scan.word_count + SCAN_OPTIONS_MAX;
	size_t first;

	command->request = request;
	request->operand = record_alloc(words, sizeof(*request->operand));
	request->attr = record_alloc(words, sizeof(*request->attr));
	request->flag = record_alloc(SCAN_OPTIONS_MAX, sizeof(*request->flag));

	int exit_code = command_take_verb(command, err, &first);

	if (exit_code != 0) {
		return exit_code;
	}
	command_take_caller(request, argc, argv);
	return command_take_options(command, err) ?: command_take_words(command, first, err) ?: command_check(command, err);
}

static enum command_want command_find_want(const struct command *command)
{
	if (command_has(command, "help")) {
		return COMMAND_HELP;
	}
	if (command_has(command, "version")) {
		return COMMAND_VERSION;
	}
	return command_has(command, "list-words") ? COMMAND_WORDS : COMMAND_RUN;
}

int command_parse(const struct tool *tool, int argc, char **argv, FILE *err,
		  struct command **out_command, int *out_exit)
{
	struct command *command = record_alloc(1, sizeof(*command));
	int exit_code;

	command->tool = tool;
	exit_code = scan_words(tool, argc, argv, err, &command->scan);
	if (exit_code == 0) {
		command->want = command_find_want(command);
		if (command->want == COMMAND_RUN) {
			exit_code = command_build(command, argc, argv, err);
		}
	}
	if (exit_code != 0) {
		command_free(command);
		*out_exit = exit_code;
		return exit_code == vx_exit_code(-VX_E_SYNTAX) ? -VX_E_SYNTAX : -VX_E_USAGE;
	}
	*out_command = command;
	return 0;
}

void command_free(struct command *command)
{
	if (command == NULL) {
		return;
	}
	proto_free(command->request);
	scan_free(&command->scan);
	free(command);
}

enum command_want command_want(const struct command *command)
{
	return command->want;
}

const struct tool *command_tool(const struct command *command)
{
	return command->tool;
}

const struct verb *command_verb(const struct command *command)
{
	return command->verb;
}

int command_complain_no_group(const struct command *command, FILE *err)
{
	char usage[512];

	return complain(err, command->tool->name, SAY_GROUP_WHICH, command->verb->name,
			verb_usage(command->verb, false, usage, sizeof(usage)));
}

Vx__Request *command_request(const struct command *command)
{
	assert(command->request != NULL);
	return command->request;
}

void command_verb_set(const struct command *command, const char *verb)
{
	free(command->request->verb);
	command->request->verb = proto_string(verb);
}

bool command_is(const struct command *command, enum verb_id id)
{
	return command->verb->id == id;
}

bool command_changes(const struct command *command)
{
	return command->verb->changes && !command_has(command, "dry-run");
}

bool command_is_background(const struct command *command)
{
	return command->has_bg || command_has(command, "background");
}

bool command_has(const struct command *command, const char *option)
{
	return scan_find(&command->scan, option) != NULL;
}

bool command_names_group(const struct command *command)
{
	return command->has_group;
}

size_t command_bare_operands(const struct command *command)
{
	return command->bare_operands;
}

const char *command_argument(const struct command *command, const char *option)
{
	const struct scan_option *given = scan_find(&command->scan, option);

	return given != NULL ? given->argument : NULL;
}

const char *command_argument_at(const struct command *command, const char *option, size_t index)
{
	for (size_t i = 0; i < command->scan.option_count; i++) {
		if (strcmp(command->scan.option[i].option->name, option) == 0 && index-- == 0) {
			return command->scan.option[i].argument;
		}
	}
	return NULL;
}

int command_number(const struct command *command, const char *option, uint32_t min, uint32_t max,
		   uint32_t fallback, FILE *err, uint32_t *out_number)
{
	const char *text = command_argument(command, option);

	if (text == NULL) {
		*out_number = fallback;
		return 0;
	}

	char *end;
	unsigned long long value = strtoull(text, &end, 10);

	if (!isdigit((unsigned char)text[0]) || *end != '\0' || value < min || value > max) {
		complain(err, command->tool->name, SAY_NUMBER_INVALID, option, text, min, max);
		return -VX_E_SYNTAX;
	}
	*out_number = (uint32_t)value;
	return 0;
}
