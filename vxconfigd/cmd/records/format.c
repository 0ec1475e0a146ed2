// SPDX-License-Identifier: GPL-2.0-or-later
/* The formats of vxprint -F. */
#include "vxconfigd/cmd/records/format.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/print/unit.h"

/* Literal text, or the first of some fields that has a value. */
struct piece {
	const char *literal;
	int literal_length;
	struct field *field;
	size_t field_count;
	size_t width;
	bool left;
	bool blank; /* a field without a value prints nothing instead of a dash */
};

struct format {
	unsigned int classes;
	struct piece *piece;
	size_t piece_count;
};

struct parser {
	const char *text, *at;
	struct syntax_error *error;
};

static unsigned int class_of_word(const char *word, size_t length)
{
	static const struct {
		const char *word;
		enum listing_class class;
	} types[] = {
		{ "dg", LISTING_DG }, { "dm", LISTING_DM },	{ "vol", LISTING_VOL },
		{ "v", LISTING_VOL }, { "plex", LISTING_PLEX }, { "pl", LISTING_PLEX },
		{ "sd", LISTING_SD },
	};

	for (size_t i = 0; i < VX_COUNT_OF(types); i++) {
		if (strlen(types[i].word) == length && strncmp(types[i].word, word, length) == 0) {
			return LISTING_BIT(types[i].class);
		}
	}
	return 0;
}

/* Takes "TYPE,...:" if the format begins with it. Anything else before a colon is text. */
static unsigned int parse_classes(struct parser *parser)
{
	unsigned int classes = 0;

	if (*parser->at == ':') {
		parser->at++;
		return LISTING_ALL;
	}
	for (const char *at = parser->at;; at++) {
		size_t length = strcspn(at, ",:");

		if (class_of_word(at, length) == 0 || at[length] == '\0') {
			return LISTING_ALL;
		}
		classes |= class_of_word(at, length);
		at += length;
		if (*at == ':') {
			parser->at = at + 1;
			return classes;
		}
	}
}

/* With an asterisk, a field that vxha does not know is one without a value, as in VxVM. */
static int parse_field(struct parser *parser, struct piece *piece, const char *characters)
{
	size_t length = strspn(parser->at, characters);
	struct field field;
	int error = field_parse(parser->text, parser->at, length, &field, parser->error);

	parser->at += length;
	if (error != 0) {
		return piece->blank && length > 0 ? 0 : error;
	}
	PROTO_ADD(piece->field, piece->field_count, field);
	return 0;
}

static int parse_width(struct parser *parser, struct piece *piece)
{
	const char *start = parser->at;

	piece->left = *parser->at == '-';
	for (parser->at += piece->left; isdigit((unsigned char)*parser->at); parser->at++) {
		piece->width = piece->width * 10 + (size_t)(*parser->at - '0');
		if (piece->width > FORMAT_WIDTH_MAX) {
			return syntax_fail(parser->error, parser->text, start,
					   "a width is at most %d", FORMAT_WIDTH_MAX);
		}
	}
	parser->at += *parser->at == '*';
	return 0;
}

static int parse_braces(struct parser *parser, struct piece *piece)
{
	const char *end = strchr(parser->at, '}');
	int error;

	if (end == NULL) {
		return syntax_fail(parser->error, parser->text, parser->at, "this { has no }");
	}
	piece->blank = end[-1] == '*';
	do {
		parser->at++;
		error = parse_field(parser, piece, FIELD_NAME_CHARACTERS ".");
	} while (error == 0 && *parser->at == '|');
	if (error == 0 && *parser->at == ':') {
		parser->at++;
		error = parse_width(parser, piece);
	}
	if (error == 0 && parser->at != end) {
		return syntax_fail(parser->error, parser->text, parser->at,
				   "expected }, as in %%{FIELD|FIELD:-WIDTH*}");
	}
	parser->at = end + 1;
	return error;
}

static int parse_piece(struct parser *parser, struct piece *piece)
{
	if (parser->at[0] != '%') {
		piece->literal = parser->at;
		piece->literal_length = (int)strcspn(parser->at, "%");
		parser->at += piece->literal_length;
		return 0;
	}
	parser->at++;
	if (*parser->at == '%') {
		piece->literal = parser->at++;
		piece->literal_length = 1;
		return 0;
	}
	if (*parser->at == '{') {
		return parse_braces(parser, piece);
	}
	if (!isalpha((unsigned char)*parser->at)) {
		return syntax_fail(parser->error, parser->text, parser->at - 1,
				   "expected %%FIELD, %%{FIELD:WIDTH}, or %%%% for a percent sign");
	}
	return parse_field(parser, piece, FIELD_NAME_CHARACTERS);
}

int format_parse(const char *text, struct format **out_format, struct syntax_error *error)
{
	struct parser parser = { text, text, error };
	struct format *format;

	if (strlen(text) > FORMAT_BYTES_MAX) {
		return syntax_fail(error, text, text + FORMAT_BYTES_MAX,
				   "a format has at most %d bytes", FORMAT_BYTES_MAX);
	}
	format = record_alloc(1, sizeof(*format));
	format->piece = record_alloc(strlen(text), sizeof(*format->piece));
	format->classes = parse_classes(&parser);
	while (*parser.at != '\0') {
		if (parse_piece(&parser, &format->piece[format->piece_count++]) != 0) {
			format_free(format);
			return -VX_E_SYNTAX;
		}
	}
	*out_format = format;
	return 0;
}

void format_free(struct format *format)
{
	if (format == NULL) {
		return;
	}
	for (size_t i = 0; i < format->piece_count; i++) {
		free(format->piece[i].field);
	}
	free(format->piece);
	free(format);
}

unsigned int format_classes(const struct format *format)
{
	return format->classes;
}

static void value_print(const struct field_value *value, char unit, FILE *out)
{
	switch (value->kind) {
	case FIELD_TEXT:
	case FIELD_WORD:
		print_text(value->text, out);
		break;
	case FIELD_NUMBER:
		fprintf(out, "%" PRIu64, value->number);
		break;
	case FIELD_SECTORS:
		fputs(unit_format(value->number, unit).text, out);
		break;
	case FIELD_OCTAL:
		fprintf(out, "%04" PRIo64, value->number);
		break;
	case FIELD_SWITCH:
		fputs(value->number != 0 ? "on" : "off", out);
		break;
	}
}

/* Returns the values of the first field that has any, separated by commas. The caller frees it. */
static char *piece_text(const struct piece *piece, const struct listing *list,
			const struct listing_item *item)
{
	char *text;
	size_t length;
	FILE *out = memory_stream(&text, &length);

	for (size_t i = 0; i < piece->field_count && ftell(out) == 0; i++) {
		struct field_values values = { NULL, 0 };

		field_get(&piece->field[i], list, item, &values);
		for (size_t k = 0; k < values.count; k++) {
			fputs(k > 0 ? "," : "", out);
			value_print(&values.value[k], list->unit, out);
		}
		field_values_free(&values);
	}
	if (ftell(out) == 0 && !piece->blank) {
		fputc('-', out);
	}
	fclose(out);
	return text;
}

void format_print(const struct format *format, const struct listing *list,
		  const struct listing_item *item, FILE *out)
{
	for (size_t i = 0; i < format->piece_count; i++) {
		const struct piece *piece = &format->piece[i];

		if (piece->literal != NULL) {
			fprintf(out, "%.*s", piece->literal_length, piece->literal);
			continue;
		}

		char *text = piece_text(piece, list, item);
		size_t width = syntax_characters(text, strlen(text));
		int padding = width < piece->width ? (int)(piece->width - width) : 0;

		fprintf(out, "%*s%s%*s", piece->left ? 0 : padding, "", text,
			piece->left ? padding : 0, "");
		free(text);
	}
	fputc('\n', out);
}
