/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a utility is: its options and help, as constant tables. Its verbs are in api/verbs.def.
 *
 * From these come the parsing (command.h), --help (usage.h) and the words for shell completion,
 * so that they cannot differ. Pure data.
 */
#ifndef VX_CMD_TOOL_H
#define VX_CMD_TOOL_H

#include <stdbool.h>
#include <stddef.h>

#include "vxconfigd/api/verb.h"

enum option_use {
	OPTION_LOCAL, /* for the utility itself: not sent */
	OPTION_FLAG,  /* sent as its flag of api/flags.def, followed by its argument if it has one */
	OPTION_GROUP, /* -g: the disk group */
	OPTION_EXTRA, /* -o WORD[,WORD]: sent as flags "o:WORD" */
	OPTION_TAG,   /* -t TAG: sent as Request.task_tag */
	OPTION_MANY,  /* as OPTION_LOCAL, but it may be repeated with other arguments */
};

struct tool_option {
	char letter;	      /* 0: only the long name */
	const char *name;     /* long name */
	const char *argument; /* NULL: takes none */
	enum option_use use;
	const char *help;
};

struct tool_example {
	const char *what;
	const char *line;
};

struct tool {
	const char *name;
	const char *purpose;		  /* one line */
	const struct tool_option *option; /* ends with an entry without a name */
	bool verbless;			  /* the only verb is not typed */
	const struct tool_example *example; /* ends with an entry without a line */
	const char *see_also;
	bool has_synonyms; /* tool_main() translates the spellings of VxVM (assist_words.h) */
};

/* Options that several utilities have in the same form. */
#define OPTION_ROW_GROUP { 'g', "group", "GROUP", OPTION_GROUP, "the disk group" }
#define OPTION_ROW_QUIET { 'q', "quiet", NULL, OPTION_LOCAL, "no header lines" }
#define OPTION_ROW_JSON { 0, "json", NULL, OPTION_LOCAL, "print JSON instead of columns" }
#define OPTION_ROW_DRY_RUN(letter) \
	{ letter, "dry-run", NULL, OPTION_FLAG, "check on all nodes, print what would change, change nothing" }
#define OPTION_ROW_FORCE { 'f', "force", NULL, OPTION_FLAG, "force an operation that would be refused as dangerous" }
/* -o, with the words that help names. */
#define OPTION_ROW_WORDS(help) { 'o', "option", "WORD[,WORD]", OPTION_EXTRA, help }
/* Without a letter where -v means something else. */
#define OPTION_ROW_PROGRESS(letter) \
	{ letter, "verbose", NULL, OPTION_LOCAL, "show progress even if stderr is not a terminal" }
#define OPTION_ROW_TASK_TAG { 't', "task-tag", "TAG", OPTION_TAG, "give the copy a tag by which vxtask selects it" }
#define OPTION_ROW_END { 0, NULL, NULL, OPTION_LOCAL, NULL }
#define EXAMPLE_ROW_END { NULL, NULL }

#endif
