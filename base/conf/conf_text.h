/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The text of a configuration file, without the traces of the editor that saved it. */
#ifndef VX_BASE_CONF_CONF_TEXT_H
#define VX_BASE_CONF_CONF_TEXT_H

#include <stddef.h>
#include <stdio.h>

#define CONF_TEXT_MAX (1024 * 1024)

/*
 * Reads the whole file, which is ASCII, UTF-8 or in a one-byte character set. In
 * the result every line ends with a line feed, every kind of blank is a space, typographic quotes
 * and dashes are those of ASCII, and invisible characters are left out. A NUL byte within a line
 * becomes the control character SUB. Bytes that are not UTF-8 stay, because a path may have them.
 *
 * Returns 0 and a string to free(), -EFBIG above CONF_TEXT_MAX, -EILSEQ for UTF-16 or
 * UTF-32, or another -errno.
 */
[[nodiscard]] int conf_text_read(FILE *file, char **out_text);

#define CONF_TEXT_NUL '\x1a'

#endif
