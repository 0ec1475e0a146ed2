// SPDX-License-Identifier: GPL-2.0-or-later
/* Translates VxVM's spellings of the words of vxassist, vxresize, vxevac and vxsnap. */
#include "vxconfigd/cmd/cli/assist_words.h"

#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/limits.h"
#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/cmd/cli/command_scan.h"
#include "vxconfigd/cmd/cli/complain.h"

#define COMMAND_LINE_BYTES 4096

static const struct unsupported {
	const char *words, *what, *instead;
} unsupported_verbs[] = {
	{ "setrule changerule clearrule listrule", "allocation rules",
	  "mirror=TAG keeps mirrors apart (vxedit set mirror=TAG)" },
	{ "commit rollback", "moves that wait for a commit", "vxassist move completes by itself" },
	{ "evacuate", "such operation", "use vxassist move or vxevac" },
};

/* The first word of each row is the one that the tables of the utilities list. */
static const char *const attribute_names[] = {
	"nmirror nmirrors mirrors nmir",
	"ncol ncols ncolumn ncolumns columns nstripe nstripes stripes",
	"stripeunit stripewidth stwidth st_width stwid stripeunitsize stripe_stwid stripe_stwidth",
	"nlog nlogs logs ndcomirror ndcomirrors ndcolog",
	"logtype log_type",
	"usetype use_type",
	"exclusive excl",
	"logdisk logdisks",
	"regionsize regionsz",
};

/* The log of vxha is also its FastResync map, for which VxVM needs a DCO. */
#define WORDS_FOR_A_DCO \
	"logtype=dco fastresync=on fastresync=yes fmr=on fmr=yes dcoversion=0 dcoversion=20 " \
	"dcoversion=30"
#define WORDS_FOR_A_LOG \
	WORDS_FOR_A_DCO " logtype=region logtype=drlseq drl=on drl=yes drl=sequential logtype=drl"

struct translation {
	const char *verb, *log_type;
	bool has_disks, has_tags;
	char **word; /* the new argv; each word is from the heap */
	size_t count;
	char **disk; /* from alloc=; they follow the other operands */
	size_t disk_count;
};

static char *text_join(const char *first, size_t length, const char *between, const char *last)
{
	size_t size = length + strlen(between) + strlen(last) + 1;
	char *text = record_alloc(size, 1);

	snprintf(text, size, "%.*s%s%s", (int)length, first, between, last);
	return text;
}

static void word_add(struct translation *line, const char *word)
{
	PROTO_ADD(line->word, line->count, proto_string(word));
}

/* Drops a word that is repeated, and joins the values of an attribute that takes a list. */
static void attribute_add(struct translation *line, const char *key, size_t length,
			  const char *value)
{
	char *word = text_join(key, length, "=", value);

	for (size_t i = 1; i < line->count; i++) {
		char *old = line->word[i];

		if (strcmp(old, word) == 0) {
			free(word);
			return;
		}
		if (strncmp(old, word, length + 1) == 0 &&
		    text_list_find("layout tag logdisk", key, length) >= 0) {
			line->word[i] = text_join(old, strlen(old), ",", value);
			free(old);
			free(word);
			return;
		}
	}
	PROTO_ADD(line->word, line->count, word);
}

/* An empty list becomes an empty word, which the parser refuses. */
static void disks_add(struct translation *line, const char *list)
{
	do {
		size_t length = strcspn(list, ", ");

		PROTO_ADD(line->disk, line->disk_count, text_join(list, length, "", ""));
		list += length + strspn(list + length, ", ");
	} while (*list != '\0');
}

static void attribute_translate(struct translation *line, const char *word)
{
	size_t length = strcspn(word, "=");
	const char *key = word, *value = word + length + 1;
	bool is_number = value[0] != '\0' && value[strspn(value, "0123456789")] == '\0';
	/* "remove volume" would take any word but !DISK for one more volume. */
	bool takes_disks = line->has_disks || (strcmp(line->verb, "remove") == 0 &&
					       value[0] == '!' && strpbrk(value, ", ") == NULL);

	if (text_list_find(strcmp(line->verb, "addlog") == 0 ? "alloc logdisk logdisks" : "alloc",
			   key, length) >= 0 &&
	    takes_disks) {
		disks_add(line, value);
		return;
	}
	if (text_list_has(WORDS_FOR_A_LOG, word) && text_list_has("make maxsize", line->verb)) {
		attribute_add(line, "logtype", strlen("logtype"), line->log_type);
		return;
	}
	if (text_list_has(WORDS_FOR_A_LOG, word) && text_list_has("addlog remove", line->verb)) {
		return; /* There is only this kind of log. */
	}
	if (is_number && text_list_find("mirror stripe", key, length) >= 0) {
		key = key[0] == 'm' ? "nmirror" : "ncol";
		length = strlen(key);
	}
	for (size_t i = 0; i < VX_COUNT_OF(attribute_names); i++) {
		if (text_list_find(attribute_names[i], key, length) >= 0) {
			key = attribute_names[i];
			length = strcspn(key, " ");
		}
	}
	attribute_add(line, key, length, value);
}

static void word_translate(struct translation *line, const char *word)
{
	const char *equals = strchr(word, '=');

	if (equals == NULL) {
		word_add(line, word);
	} else if (line->has_tags) { /* NAME= means the same as NAME. */
		size_t length = equals[1] == '\0' ? (size_t)(equals - word) : strlen(word);

		PROTO_ADD(line->word, line->count, text_join(word, length, "", ""));
	} else {
		attribute_translate(line, word);
	}
}

/* Returns how many of the words make the verb: VxVM also says "add mirror" and "add log". */
static size_t verb_read(const struct tool *tool, const struct scan *scan, const char **out_verb)
{
	if (tool->verbless || scan->word_count == 0) {
		*out_verb = tool->verbless ? verb_next(tool->name, NULL)->name : "";
		return 0;
	}
	if (scan->word_count > 1 && strcmp(tool->name, "vxassist") == 0 &&
	    strcmp(scan->word[0], "add") == 0 && text_list_has("mirror log", scan->word[1])) {
		*out_verb = scan->word[1][0] == 'm' ? "mirror" : "addlog";
		return 2;
	}
	*out_verb = scan->word[0];
	return 1;
}

/* For a verb that the utility lacks, this returns a row that allows nothing. */
static const struct verb *row_find(const struct tool *tool, const char *name)
{
	static const struct verb none;

	for (const struct verb *verb = NULL; (verb = verb_next(tool->name, verb)) != NULL;) {
		if (strcmp(verb->name, name) == 0) {
			return verb;
		}
	}
	return &none;
}

/* A DCO needs no mirror. */
static const char *log_type_of(const struct scan *scan)
{
	for (size_t i = 0; i < scan->word_count; i++) {
		if (text_list_has(WORDS_FOR_A_DCO, scan->word[i])) {
			return "dco";
		}
	}
	return "drl";
}

static void line_translate(struct translation *line, const struct tool *tool,
			   const struct scan *scan, int argc, char **argv)
{
	size_t verb_words = verb_read(tool, scan, &line->verb), next = 0;
	const char *usetype = NULL;

	line->log_type = log_type_of(scan);
	line->has_disks = row_find(tool, line->verb)->has_disks;
	line->has_tags = row_find(tool, line->verb)->has_pairs;
	if (scan_find(scan, "usetype") != NULL && text_list_has("make maxsize", line->verb)) {
		usetype = scan_find(scan, "usetype")->argument;
	}
	for (int i = 0; i < argc; i++) {
		if (next == scan->word_count || argv[i] != scan->word[next]) {
			word_add(line, argv[i]); /* an option, or its argument */
		} else if (++next > verb_words) {
			word_translate(line, argv[i]);
		} else if (next == verb_words) {
			word_add(line, line->verb);
		}
	}
	if (usetype != NULL) {
		attribute_add(line, "usetype", strlen("usetype"), usetype);
	}
	for (size_t i = 0; i < line->disk_count; i++) {
		PROTO_ADD(line->word, line->count, line->disk[i]);
	}
	free(line->disk);
}

static int unsupported_check(const struct tool *tool, const struct scan *scan, FILE *err)
{
	const char *verb = NULL;

	(void)verb_read(tool, scan, &verb);
	for (size_t i = 0; i < VX_COUNT_OF(unsupported_verbs); i++) {
		const struct unsupported *row = &unsupported_verbs[i];

		if (text_list_find(row->words, verb, strcspn(verb, "=")) >= 0) {
			return complain(err, tool->name, SAY_ASSIST_LACKS, verb, row->what,
					row->instead);
		}
	}
	return 0;
}

static void command_line_restore(Vx__Request *request, int argc, char **argv)
{
	char text[COMMAND_LINE_BYTES] = "";

	for (int i = 0; i < argc; i++) {
		text_append(text, sizeof(text), "%s%s", i > 0 ? " " : "", argv[i]);
	}
	proto_string_set(&request->command_line, text);
}

/* The command keeps pointers to the arguments of its options, so they must be the typed ones. */
static char **argv_make(const struct translation *line, int argc, char **argv)
{
	char **words = record_alloc(line->count + 1, sizeof(*words));

	for (size_t i = 0; i < line->count; i++) {
		words[i] = line->word[i];
		for (int k = 0; k < argc; k++) {
			words[i] = strcmp(argv[k], words[i]) == 0 ? argv[k] : words[i];
		}
	}
	return words;
}

bool assist_words_begin(const struct tool_io *io, const struct tool *tool, int argc, char **argv,
			struct command **out_command, int *out_exit)
{
	struct translation line = { 0 };
	struct scan scan;

	*out_exit = scan_words(tool, argc, argv, io->err, &scan);
	if (*out_exit == 0 && scan_find(&scan, "help") == NULL) {
		*out_exit = unsupported_check(tool, &scan, io->err);
	}
	if (*out_exit != 0) {
		scan_free(&scan);
		return false;
	}
	line_translate(&line, tool, &scan, argc, argv);
	scan_free(&scan);

	char **words = argv_make(&line, argc, argv);
	bool runs = tool_begin(io, tool, (int)line.count, words, out_command, out_exit);

	if (runs) {
		command_line_restore(command_request(*out_command), argc, argv);
	}
	list_free((void **)line.word, line.count);
	free(words);
	return runs;
}
