/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The formats of vxprint -F. Pure.
 *
 *	[TYPE,...:] text with %field, %{field|field...:-WIDTH*} and %%
 */
#ifndef VX_CMD_FORMAT_H
#define VX_CMD_FORMAT_H

#include <stdio.h>

#include "base/limits.h"
#include "vxconfigd/cmd/records/field.h"

#define FORMAT_BYTES_MAX VX_WORD_MAX
#define FORMAT_WIDTH_MAX 255

struct format;

/* Returns 0 or -VX_E_SYNTAX. The text must outlive the format; free that with format_free(). */
[[nodiscard]] int format_parse(const char *text, struct format **out_format,
			       struct syntax_error *error);
void format_free(struct format *format);

/* Returns the LISTING_BIT()s of the classes that the format is for. */
unsigned int format_classes(const struct format *format);
/* Prints the record's line. Values are escaped; the format's own text is printed as it is. */
void format_print(const struct format *format, const struct listing *list,
		  const struct listing_item *item, FILE *out);

#endif
