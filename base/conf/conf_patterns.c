// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A list of shell patterns, from what the administrator typed.
 *
 * Blanks separate patterns. So do a comma and a semicolon, unless they stand in the middle of a
 * name. Within quotes they separate only before a slash: "/a /b" is two paths, "/a b" is one.
 */
#include "base/conf/conf_patterns.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/conf/conf_value.h"
#include "base/limits.h"

#define SEPARATORS " ,;"

struct scanner {
	const char *text, *at, *end;
	const char *quote_end; /* NULL outside quotes */
	const char *pattern;   /* where the current pattern began; NULL between two */
	int braces;	       /* how many are open */
	FILE *out;
};

static bool is_quote(char c)
{
	return c == '"' || c == '\'';
}

const char *conf_quote_end(const char *text, const char *at)
{
	if (!is_quote(*at) || (at > text && strchr(SEPARATORS "=:[({/", at[-1]) == NULL)) {
		return NULL;
	}
	return strchr(at + 1, *at);
}

size_t conf_pattern_length(const char *list)
{
	size_t length = 0;

	while (list[length] != '\0' && list[length] != ' ') {
		length += list[length] == '\\' && list[length + 1] != '\0' ? 2 : 1;
	}
	return length;
}

void conf_patterns_glob(const char *list, glob_t *paths)
{
	int flags = GLOB_BRACE;

	for (list += strspn(list, " \t"); *list != '\0'; list += strspn(list, " \t")) {
		char *one = strndup(list, conf_pattern_length(list));

		if (one == NULL) {
			abort();
		}
		/* What cannot be looked at holds no disk for us; a pattern without a match is no
		 * mistake. */
		glob(one, flags, NULL, paths);
		flags |= GLOB_APPEND;
		list += strlen(one);
		free(one);
	}
}

static void put(struct scanner *scan, const char *bytes, size_t length)
{
	if (scan->pattern == NULL) {
		scan->pattern = scan->at;
		fputc(' ', scan->out);
	}
	fwrite(bytes, 1, length, scan->out);
}

static void take(struct scanner *scan, size_t length)
{
	put(scan, scan->at, length);
	scan->at += length;
}

/* Reads a number or a letter that is the end of a range; returns its length, 0 if it is none. */
static size_t range_bound(const char *at, long *out_value)
{
	size_t digits = strspn(at, "0123456789");

	if (digits > 0) {
		*out_value = strtol(at, NULL, 10);
		return digits <= 9 ? digits : 0;
	}
	*out_value = (unsigned char)*at;
	return isalpha((unsigned char)*at) ? 1 : 0;
}

/* The shell knows {1..4} and {b..e}, glob() does not: they become lists. */
static const char *take_range(struct scanner *scan)
{
	const char *from = scan->at + 1, *to;
	long first = 0, last = 0;
	size_t from_length = range_bound(from, &first), to_length;
	bool numbers = isdigit((unsigned char)*from);
	int width = 1;

	to = from + from_length + 2;
	to_length = range_bound(to, &last);
	if (from_length == 0 || to_length == 0 || to[to_length] != '}' ||
	    numbers != (isdigit((unsigned char)*to) != 0) || labs(last - first) >= VX_DEVICES_MAX ||
	    (!numbers && !isupper((unsigned char)*from) != !isupper((unsigned char)*to))) {
		return "this range is not understood; write it like {1..4} or {b..e}";
	}
	if ((*from == '0' && from_length > 1) || (*to == '0' && to_length > 1)) {
		width = (int)(from_length > to_length ? from_length : to_length);
	}
	put(scan, "{", 1);
	for (long i = first < last ? first : last, left = labs(last - first); left >= 0; left--) {
		if (numbers) {
			fprintf(scan->out, "%0*ld", width, i++);
		} else {
			fputc((int)i++, scan->out);
		}
		fputc(left > 0 ? ',' : '}', scan->out);
	}
	scan->at = to + to_length + 1;
	return NULL;
}

static bool is_range(const char *at)
{
	for (at++; isalnum((unsigned char)*at); at++) {
	}
	return at[0] == '.' && at[1] == '.' && at[2] != '/';
}

/* Blanks beside the commas of {a, b} mean nothing. */
static const char *take_blanks_in_braces(struct scanner *scan)
{
	const char *next = scan->at + strspn(scan->at, " ");

	if (strchr("{,", scan->at[-1]) == NULL && strchr(",}", *next) == NULL) {
		return strchr(next, '}') != NULL
			       ? "a blank stands within braces; separate the names there by commas"
			       : "a brace is not closed";
	}
	scan->at = next;
	return NULL;
}

/* Some people comment with ";" or "//", and others separate paths with ";". */
static const char *take_comment(struct scanner *scan)
{
	const char *slash = scan->at + (*scan->at == ';' ? 1 : 2);

	if (strchr(slash, '=') != NULL) {
		scan->pattern = NULL;
		return CONF_COMMENT_OR_SETTING;
	}
	while ((slash = strchr(slash, '/')) != NULL) {
		if (strchr(SEPARATORS "\"'", slash[-1]) != NULL) {
			scan->pattern = NULL;
			return "this could be a comment or more disks; begin a comment with #, and "
			       "separate patterns by blanks";
		}
		slash++;
	}
	scan->at = scan->end;
	return NULL;
}

static bool is_comment(const struct scanner *scan)
{
	const char *at = scan->at, *next = at + strspn(at, SEPARATORS);
	bool after_blank = at == scan->text || at[-1] == ' ';

	if (at[0] == '/') {
		return after_blank && at[1] == '/' && (at[2] == ' ' || at[2] == '\0');
	}
	if (at[0] != ';' || (!after_blank && at[1] != ' ')) {
		return false;
	}
	return (after_blank && at[1] != ' ') || (*next != '/' && !is_quote(*next));
}

static void take_separator(struct scanner *scan)
{
	const char *at = scan->at, *next = at + strspn(at, SEPARATORS);
	bool separates = scan->pattern == NULL || *next == '/' || next >= scan->end;

	if (scan->quote_end != NULL) {
		separates = separates || (next == scan->quote_end && next[1] != '/');
	} else {
		separates = separates || *at == ' ' || next > at + 1 || is_quote(*next) ||
			    is_quote(at[-1]) || *next == '{';
	}
	if (separates) {
		scan->pattern = NULL;
	} else if (*at == ' ') {
		put(scan, "\\ ", 2);
	} else {
		put(scan, at, 1);
	}
	scan->at++;
}

/* A class such as [a,b] is copied as it is. Returns its length, or 1 for a plain bracket. */
static size_t class_length(const char *at)
{
	size_t length = 1 + strcspn(at + 1, "] /\"'");

	return at[length] == ']' ? length + 1 : 1;
}

static const char *take_next(struct scanner *scan)
{
	const char *at = scan->at;
	bool quoted = scan->quote_end != NULL;

	if (at == scan->quote_end) {
		scan->quote_end = NULL;
		scan->at++;
	} else if (!quoted && (scan->quote_end = conf_quote_end(scan->text, at)) != NULL) {
		scan->at++;
	} else if (!quoted && (*at == '"' || (*at == '\'' && scan->pattern == NULL))) {
		return "a quote has no partner";
	} else if ((unsigned char)*at < ' ') {
		return "a control character stands in a pattern; type the line again";
	} else if (*at == '\\' && (at + 1 == scan->end || at + 1 == scan->quote_end)) {
		scan->at++;
	} else if (*at == '\\' && at[1] == ' ' && scan->pattern == NULL) {
		scan->at++; /* the rest of a continued line that was joined by hand */
	} else if (*at == '\\') {
		take(scan, 2);
	} else if (*at == '[') {
		take(scan, class_length(at));
	} else if (*at == '{' && is_range(at)) {
		return take_range(scan);
	} else if (*at == '{' || (*at == '}' && scan->braces > 0)) {
		scan->braces += *at == '{' ? 1 : -1;
		take(scan, 1);
	} else if (scan->braces > 0 && *at == ' ' && quoted && strchr("{,", at[-1]) == NULL) {
		put(scan, "\\ ", 2);
		scan->at++;
	} else if (scan->braces > 0 && *at == ' ') {
		return take_blanks_in_braces(scan);
	} else if (scan->braces == 0 && !quoted && is_comment(scan)) {
		return take_comment(scan);
	} else if (scan->braces == 0 && strchr(SEPARATORS, *at) != NULL) {
		take_separator(scan);
	} else {
		take(scan, 1);
	}
	return NULL;
}

/* Leaves out the brackets around a whole list, as lvm.conf and the shell's arrays have them. */
static const char *unwrap(struct scanner *scan)
{
	const char *close = scan->end;

	if (*scan->at != '[' && *scan->at != '(') {
		return NULL;
	}
	while (close > scan->at + 1 && strchr(SEPARATORS, close[-1]) != NULL) {
		close--;
	}
	if (close[-1] != (*scan->at == '[' ? ']' : ')')) {
		return "the bracket around the list is not closed";
	}
	scan->at++;
	scan->end = close - 1;
	return NULL;
}

const char *conf_patterns_parse(const char *typed, FILE *out, const char **out_at)
{
	struct scanner scan = { .text = typed, .at = typed, .end = strchr(typed, 0), .out = out };
	const char *fault = unwrap(&scan);

	while (fault == NULL && scan.at < scan.end) {
		fault = take_next(&scan);
	}
	if (fault == NULL && scan.braces > 0) {
		fault = "a brace is not closed";
	}
	*out_at = scan.pattern != NULL ? scan.pattern : scan.at;
	return fault;
}
