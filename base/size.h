/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lengths as an administrator types and reads them. */
#ifndef VX_BASE_SIZE_H
#define VX_BASE_SIZE_H

#include <stdint.h>

/*
 * Reads a number and an optional unit: b or s (sectors), k, m, g, t, p, e (binary); no unit:
 * sectors. The number may be hexadecimal (0x10) or have a fraction (1.5g), and + and - join several
 * of them. Returns 0, -VX_E_SYNTAX, or -ERANGE for less than 0 or more than VX_SECTORS_MAX.
 */
[[nodiscard]] int size_parse(const char *text, uint64_t *out_sectors);

struct size_text {
	char text[56];
};

/* Returns a length for a message, such as "24.19 MiB" or "2 GiB". */
struct size_text size_format(uint64_t sectors);
/* The same where the exact number matters: "49536 sectors (24.19 MiB)". */
struct size_text size_format_exact(uint64_t sectors);

#endif
