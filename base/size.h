/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lengths as an administrator types them. */
#ifndef VX_BASE_SIZE_H
#define VX_BASE_SIZE_H

#include <stdint.h>

/*
 * Reads digits and an optional unit: b or s (sectors), k, m, g, t, p, e (binary); no unit: sectors.
 * Returns 0, -VX_E_SYNTAX, or -ERANGE for more than VX_SECTORS_MAX.
 */
int size_parse(const char *text, uint64_t *out_sectors);

#endif
