// SPDX-License-Identifier: GPL-2.0-or-later
/* The text of a configuration file, without the traces of the editor that saved it. */
#include "base/conf/conf_text.h"

#include <errno.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"

#define KEEP (-1)
#define DROP 0

struct bytes {
	char *data;
	size_t length;
};

/* The ASCII character that stands for each range of Unicode. */
static const struct {
	uint32_t first, last;
	int ascii;
} lookalikes[] = {
	{ 0x0009, 0x0009, ' ' },  { 0x000b, 0x000c, ' ' },  { 0x000d, 0x000d, '\n' },
	{ 0x0085, 0x0085, '\n' }, { 0x00a0, 0x00a0, ' ' },  { 0x00ab, 0x00ab, '"' },
	{ 0x00ad, 0x00ad, DROP }, { 0x00bb, 0x00bb, '"' },  { 0x2000, 0x200a, ' ' },
	{ 0x200b, 0x200f, DROP }, { 0x2010, 0x2015, '-' },  { 0x2018, 0x201b, '\'' },
	{ 0x201c, 0x201f, '"' },  { 0x2028, 0x2029, '\n' }, { 0x202a, 0x202e, DROP },
	{ 0x202f, 0x202f, ' ' },  { 0x205f, 0x205f, ' ' },  { 0x2060, 0x2069, DROP },
	{ 0x2212, 0x2212, '-' },  { 0x3000, 0x3000, ' ' },  { 0x3001, 0x3001, ',' },
	{ 0xfeff, 0xfeff, DROP },
};

static int ascii_for(uint32_t code)
{
	if (code >= 0xff01 && code <= 0xff5e) { /* the full-width forms */
		return (int)(code - 0xff01) + '!';
	}
	for (size_t i = 0; i < VX_COUNT_OF(lookalikes); i++) {
		if (code >= lookalikes[i].first && code <= lookalikes[i].last) {
			return lookalikes[i].ascii;
		}
	}
	return KEEP;
}

/* Of a byte that is not UTF-8, only the blank, quotes and dashes of Windows-1252 are known. */
static uint32_t decode_windows(unsigned char byte)
{
	static const uint32_t from_0x91[] = { 0x2018, 0x2019, 0x201c, 0x201d, 0, 0x2013, 0x2014 };

	if (byte >= 0x91 && byte <= 0x97) {
		return from_0x91[byte - 0x91];
	}
	return byte == 0xa0 ? byte : 0;
}

/* Decodes one character of a string that ends with a NUL, and returns its length in bytes. */
static size_t decode_character(const unsigned char *at, uint32_t *out_code)
{
	size_t length = at[0] >= 0xf0 ? 4 : at[0] >= 0xe0 ? 3 : at[0] >= 0xc2 ? 2 : 1;
	uint32_t code = at[0] & (0xffU >> (length + 1));

	for (size_t i = 1; i < length; i++) {
		if ((at[i] & 0xc0) != 0x80) {
			length = 1;
			break;
		}
		code = code << 6 | (at[i] & 0x3fU);
	}
	*out_code = length > 1 ? code : at[0] < 0x80 ? at[0] : decode_windows(at[0]);
	return length;
}

/* Replaces the lookalikes in place, which works because no character grows. */
static void simplify(struct bytes *text)
{
	char *out = text->data;

	for (size_t i = 0; i < text->length;) {
		const char *at = text->data + i;
		uint32_t code;
		size_t length = decode_character((const unsigned char *)at, &code);
		int ascii = *at == '\0' ? CONF_TEXT_NUL : ascii_for(code);

		if (at[0] == '\r' && at[1] == '\n') {
			ascii = DROP;
		}
		if (ascii == KEEP) {
			memmove(out, at, length);
			out += length;
		} else if (ascii != DROP) {
			*out++ = (char)ascii;
		}
		i += length;
	}
	*out = '\0';
}

/* UTF-16 and UTF-32 begin with a byte order mark, or with a character that has a NUL byte. */
static bool is_wide(const struct bytes *text)
{
	const char *data = text->data;

	return memcmp(data, "\xff\xfe", 2) == 0 || memcmp(data, "\xfe\xff", 2) == 0 ||
	       (text->length >= 4 && (data[0] == '\0' || data[1] == '\0'));
}

int conf_text_read(FILE *file, char **out_text)
{
	struct bytes text = { .data = calloc(1, CONF_TEXT_MAX + 2) };
	int rc = 0;

	if (text.data == NULL) {
		return -ENOMEM;
	}
	text.length = fread(text.data, 1, CONF_TEXT_MAX + 1, file);
	if (ferror(file)) {
		rc = errno > 0 ? -errno : -EIO;
	} else if (text.length > CONF_TEXT_MAX) {
		rc = -EFBIG;
	} else if (is_wide(&text)) {
		rc = -EILSEQ;
	}
	if (rc != 0) {
		free(text.data);
		return rc;
	}
	simplify(&text);
	*out_text = text.data;
	return 0;
}
