// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Cuts the text of a description into words.
 *
 * A line that begins with a type and a name begins a record, however it is indented. All other
 * words are ATTRIBUTE=VALUE. A value in double quotes ends at the closing quote, or with its line
 * as in the output of VxVM. A list that ends with a comma continues, also on the next line.
 */
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/proto.h"
#include "vxconfigd/describe/description.h"
#include "vxconfigd/describe/description_reader.h"

#define WORD_BYTES_MAX 32768 /* the sd= of a plex with VX_SUBDISKS_MAX subdisks fits */

struct scanner {
	struct description_reader reader;
	const char *at, *end;
	uint32_t line;
	char key[WORD_BYTES_MAX], value[WORD_BYTES_MAX];
};

static bool scanner_sees(const struct scanner *scanner, const char *text)
{
	size_t length = strlen(text);

	return (size_t)(scanner->end - scanner->at) >= length &&
	       memcmp(scanner->at, text, length) == 0;
}

/* The no-break space counts as a blank, and so does the byte order mark of a joined file. */
static size_t scanner_blank_length(const struct scanner *scanner)
{
	if (scanner->at == scanner->end) {
		return 0;
	}
	if (*scanner->at == ' ' || *scanner->at == '\t' || *scanner->at == '\f') {
		return 1;
	}
	if ((unsigned char)*scanner->at < 0x80) {
		return 0;
	}
	if (scanner_sees(scanner, "\xef\xbb\xbf")) {
		return 3;
	}
	return scanner_sees(scanner, "\xc2\xa0") ? 2 : 0;
}

static bool scanner_at_line_end(const struct scanner *scanner)
{
	return scanner->at == scanner->end || *scanner->at == '\n' || *scanner->at == '\r';
}

/* Skips blanks and a comment. Returns true if another word follows in this line. */
static bool scanner_skip_blanks(struct scanner *scanner)
{
	size_t length;

	while ((length = scanner_blank_length(scanner)) > 0) {
		scanner->at += length;
	}
	if (scanner->at < scanner->end && *scanner->at == '#') {
		while (!scanner_at_line_end(scanner)) {
			scanner->at++;
		}
	}
	return !scanner_at_line_end(scanner);
}

/* Skips to the next word in any line. Returns false at the end of the text. */
static bool scanner_skip_lines(struct scanner *scanner)
{
	while (!scanner_skip_blanks(scanner)) {
		if (scanner->at == scanner->end) {
			return false;
		}
		scanner->at += scanner_sees(scanner, "\r\n") ? 2 : 1;
		scanner->line++;
	}
	return true;
}

static int scanner_put(struct scanner *scanner, char *word, size_t *used, char byte)
{
	if (*used + 1 == WORD_BYTES_MAX) {
		return reader_fail(&scanner->reader, "a word is longer than %d bytes",
				   WORD_BYTES_MAX - 1);
	}
	word[(*used)++] = byte;
	word[*used] = '\0';
	return 0;
}

/* Appends the bytes up to a blank, the end of the line or stop to word. */
static int scanner_take_bare(struct scanner *scanner, char stop, char *word, size_t *used)
{
	int error = 0;

	word[*used] = '\0';
	while (error == 0 && !scanner_at_line_end(scanner) && scanner_blank_length(scanner) == 0 &&
	       *scanner->at != stop) {
		error = scanner_put(scanner, word, used, *scanner->at++);
	}
	return error;
}

/* Takes one byte of a quoted value. A backslash that begins no escape stands for itself. */
static char scanner_take_escaped(struct scanner *scanner)
{
	const char *at = scanner->at;

	if (scanner_sees(scanner, "\\\"") || scanner_sees(scanner, "\\\\")) {
		scanner->at += 2;
		return at[1];
	}
	if (scanner_sees(scanner, "\\x") && scanner->end - at >= 4 &&
	    isxdigit((unsigned char)at[2]) && isxdigit((unsigned char)at[3]) &&
	    !scanner_sees(scanner, "\\x00")) {
		char digits[] = { at[2], at[3], '\0' };

		scanner->at += 4;
		return (char)strtoul(digits, NULL, 16);
	}
	return *scanner->at++;
}

static int scanner_take_quoted(struct scanner *scanner)
{
	size_t used = 0;
	int error = 0;

	scanner->at++;
	while (error == 0 && !scanner_at_line_end(scanner) && *scanner->at != '"') {
		error = scanner_put(scanner, scanner->value, &used, scanner_take_escaped(scanner));
	}
	if (!scanner_at_line_end(scanner)) {
		scanner->at++;
		return error;
	}
	while (used > 0 && isblank((unsigned char)scanner->value[used - 1])) {
		scanner->value[--used] = '\0';
	}
	return error;
}

/* Returns true if the next word is a key, which an equals sign follows. */
static bool scanner_sees_key(const struct scanner *scanner)
{
	const char *at = scanner->at;

	while (at < scanner->end && (isalnum((unsigned char)*at) || *at == '_')) {
		at++;
	}
	while (at < scanner->end && isblank((unsigned char)*at)) {
		at++;
	}
	return at < scanner->end && *at == '=';
}

static int scanner_take_value(struct scanner *scanner)
{
	const char *start = scanner->at;
	size_t used = 0;
	int error;

	scanner->value[0] = '\0';
	if (!scanner_skip_blanks(scanner) || (scanner->at != start && scanner_sees_key(scanner))) {
		return 0;
	}
	if (*scanner->at == '"') {
		return scanner_take_quoted(scanner);
	}
	if (scanner_sees(scanner, "\xe2\x80\x9c") || scanner_sees(scanner, "\xe2\x80\x9d") ||
	    *scanner->at == '\'') {
		return reader_fail(&scanner->reader, "%.64s: only \" can quote a value",
				   scanner->key);
	}
	do {
		error = scanner_take_bare(scanner, '\0', scanner->value, &used);
	} while (error == 0 && used > 0 && scanner->value[used - 1] == ',' &&
		 scanner_skip_lines(scanner) && !scanner_sees_key(scanner));
	return error;
}

/* Takes ATTRIBUTE=VALUE, or at the start of a line TYPE NAME. */
static int scanner_take_word(struct scanner *scanner, bool first_of_line)
{
	struct description_reader *reader = &scanner->reader;
	size_t used = 0;
	int error;

	reader->line = scanner->line;
	error = scanner_take_bare(scanner, '=', scanner->key, &used);
	if (error != 0) {
		return error;
	}
	if (scanner_skip_blanks(scanner) && *scanner->at == '=') {
		scanner->at++;
		return scanner_take_value(scanner)
			       ?: reader_attribute(reader, scanner->key, scanner->value);
	}
	if (!first_of_line || !reader_is_type(scanner->key)) {
		return reader_word(reader, scanner->key);
	}
	used = 0;
	error = scanner_take_bare(scanner, '\0', scanner->value, &used);
	if (error == 0 && used == 0) {
		return reader_fail(reader, "%s has no name", scanner->key);
	}
	return error ?: reader_begin(reader, scanner->key, scanner->value);
}

static int scanner_check_text(struct scanner *scanner)
{
	size_t length = (size_t)(scanner->end - scanner->at);
	const char *zero;

	if (length > VX_DESCRIPTION_MAX) {
		return reader_fail(&scanner->reader, "is larger than %d MiB",
				   VX_DESCRIPTION_MAX >> 20);
	}
	scanner->reader.line = 1;
	if (scanner_sees(scanner, "\xff\xfe") || scanner_sees(scanner, "\xfe\xff")) {
		return reader_fail(&scanner->reader, "the text is UTF-16; save it as UTF-8");
	}
	zero = memchr(scanner->at, '\0', length);
	if (zero == NULL) {
		return 0;
	}
	for (const char *at = scanner->at; at < zero; at++) {
		scanner->reader.line += *at == '\n';
	}
	return reader_fail(&scanner->reader, "a NUL byte; a description is text in UTF-8");
}

int description_parse(const char *text, size_t length, Vx__Description **out_description,
		      char *out_reason)
{
	struct scanner *scanner = record_alloc(1, sizeof(*scanner));
	uint32_t last_line = 0;
	int error;

	scanner->reader.reason = out_reason;
	scanner->at = text;
	scanner->end = text + length;
	scanner->line = 1;
	error = scanner_check_text(scanner);
	while (error == 0 && scanner_skip_lines(scanner)) {
		bool first_of_line = scanner->line != last_line;

		last_line = scanner->line;
		error = scanner_take_word(scanner, first_of_line);
	}
	error = reader_end(&scanner->reader, error, out_description);
	free(scanner);
	return error;
}

int description_parse_head(const char *text, size_t length, Vx__Description **out_description,
			   char *out_reason)
{
	const char *first_disk = memmem(text, length, "\ndm ", 4);

	return description_parse(text, first_disk != NULL ? (size_t)(first_disk - text) : length,
				 out_description, out_reason);
}

int description_parse_words(char *const *word, size_t count, Vx__Description **out_description,
			    char *out_reason)
{
	struct description_reader reader = { 0 };
	int error;

	reader.reason = out_reason;
	error = reader_begin(&reader, count > 0 ? word[0] : "", count > 1 ? word[1] : "");
	for (size_t i = 2; i < count && error == 0; i++) {
		char *key = proto_string(word[i]);
		char *equals = strchr(key, '=');

		if (equals != NULL) {
			*equals = '\0';
			error = reader_attribute(&reader, key, equals + 1);
		} else {
			error = reader_word(&reader, key);
		}
		free(key);
	}
	return reader_end(&reader, error, out_description);
}
