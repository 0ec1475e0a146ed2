// SPDX-License-Identifier: GPL-2.0-or-later
/* Cuts the text of a configuration file into settings: comments, keys and continued lines. */
#include "base/conf/conf_syntax.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/conf/conf_patterns.h"
#include "base/conf/conf_text.h"
#include "base/errors.h"
#include "base/limits.h"
#include "base/text.h"

#define KEY_SHOWN_MAX 64

static void cut_comment(char *line)
{
	const char *start = line + strspn(line, " ");
	char *end = line;

	if (start[0] != ';' && strncmp(start, "//", 2) != 0) {
		while (*end != '\0' && *end != '#') {
			const char *quote_end = conf_quote_end(line, end);

			end += quote_end != NULL ? quote_end - end + 1 : 1;
		}
	}
	while (end > line && (end[-1] == ' ' || end[-1] == CONF_TEXT_NUL)) {
		end--;
	}
	*end = '\0';
}

/* Returns the next line that is more than a comment, with its indentation; NULL at the end. */
static char *peek_line(struct conf_syntax *syntax)
{
	while (syntax->next == NULL && syntax->rest != NULL) {
		char *line = strsep(&syntax->rest, "\n");

		syntax->line++;
		cut_comment(line);
		if (*line != '\0') {
			syntax->next = line;
		}
	}
	return syntax->next;
}

/* Returns the length of the key if text begins with it, in any case and with "-" for "_". */
static size_t match_key(const char *text, const char *key)
{
	size_t length = strlen(key), quoted = *text == '"' || *text == '\'';

	for (size_t i = 0; i < length; i++) {
		char c = text[quoted + i];

		if (tolower((unsigned char)c) != key[i] &&
		    !(key[i] == '_' && (c == '-' || c == ' '))) {
			return 0;
		}
	}
	if (quoted && text[length + 1] != *text) {
		return 0;
	}
	return length + 2 * quoted;
}

/* Returns the value if the line begins with a key and "=", ":" or a blank; else NULL. */
static char *split_setting(char *line, enum conf_key *out_key)
{
	line += strspn(line, " ");
	for (int key = 0; key < CONF_COUNT; key++) {
		size_t length = match_key(line, conf_key_name(key));
		char *value = line + length + strspn(line + length, " ");

		if (length == 0) {
			continue;
		}
		if (conf_key_is_list(key) && strncmp(value, "+=", 2) == 0) {
			value += 2;
		} else if (*value == '=' || *value == ':') {
			value++;
		} else if (value == line + length || strchr(value, '=') != NULL) {
			continue; /* The line has another key that begins alike. */
		}
		*out_key = key;
		return value + strspn(value, " ");
	}
	return NULL;
}

static void describe_unknown(char *line, char *out_cause)
{
	char shown[KEY_SHOWN_MAX], *end = strchr(line, '=');

	line += strspn(line, " ");
	if (end != NULL) {
		while (end > line && end[-1] == ' ') {
			end--;
		}
		*end = '\0';
	}
	text_escape(line, shown, sizeof(shown));
	if (end != NULL) {
		snprintf(out_cause, VX_REASON_MAX, "unknown key '%s'", shown);
	} else {
		snprintf(out_cause, VX_REASON_MAX, "not `key = value`: '%s'; %s", shown,
			 *line == '[' ? "this file has no sections" : "a comment begins with #");
	}
}

/* Returns where the patterns begin if this line can only be more of a list; else NULL. */
static char *more_of_list(char *line)
{
	line += strspn(line, " ");
	if (strncmp(line, "- ", 2) == 0) {
		line += 1 + strspn(line + 1, " ");
	}
	if (*line == '[' && isalpha((unsigned char)line[1])) {
		return NULL;
	}
	return *line != '\0' && strchr("/\"',[](){}", *line) != NULL ? line : NULL;
}

/*
 * Appends the lines that continue the value: the line after a backslash, as in the shell, and for a
 * list each line that begins like a path. A line with a key never continues another.
 */
static int join_lines(struct conf_syntax *syntax, char *value, bool is_list, char *out_cause)
{
	char *end = strchr(value, '\0'), *line;
	enum conf_key other;

	for (;;) {
		bool backslash = end > value && end[-1] == '\\';

		if (backslash) {
			*--end = '\0';
		}
		line = peek_line(syntax);
		if (line == NULL || split_setting(line, &other) != NULL) {
			return 0;
		}
		if (!backslash) {
			line = is_list ? more_of_list(line) : NULL;
			if (line == NULL) {
				return 0;
			}
			*end++ = ' ';
		} else if (*line == '/' && end > value && strchr(" ,;\"'", end[-1]) == NULL) {
			snprintf(out_cause, VX_REASON_MAX,
				 "the next line could be the rest of this path or another path; "
				 "join the lines, or put a blank before the backslash");
			return -VX_E_SYNTAX;
		}
		size_t length = strlen(line);

		memmove(end, line, length + 1);
		end += length;
		syntax->next = NULL;
	}
}

int conf_syntax_next(struct conf_syntax *syntax, struct conf_setting *out_setting, char *out_cause)
{
	char *line = peek_line(syntax), *value;
	int rc;

	if (line == NULL) {
		return 0;
	}
	syntax->next = NULL;
	out_setting->line = syntax->line;
	value = split_setting(line, &out_setting->key);
	if (value == NULL) {
		describe_unknown(line, out_cause);
		return -VX_E_SYNTAX;
	}
	rc = join_lines(syntax, value, conf_key_is_list(out_setting->key), out_cause);
	out_setting->value = value + strspn(value, " ");
	return rc != 0 ? rc : 1;
}
