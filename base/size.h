/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lengths as an administrator types them. */
#ifndef VX_BASE_SIZE_H
#define VX_BASE_SIZE_H

#include <stdint.h>

/*
 * Reads a number and an optional unit: b or s (sectors), k, m, g, t, p, e (binary); no unit:
 * sectors. The number may be hexadecimal (0x10) or have a fraction (1.5g), and + and - join several
 * of them. Returns 0, -VX_E_SYNTAX, or -ERANGE for less than 0 or more than VX_SECTORS_MAX.
 */
int size_parse(const char *text, uint64_t *out_sectors);

#endif
