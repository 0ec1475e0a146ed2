// SPDX-License-Identifier: GPL-2.0-or-later
/* Lengths as an administrator types them. */
#include "base/size.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/limits.h"

/* Returns by how many bits a unit shifts a number of sectors, or -1 if there is no such unit. */
static int unit_shift(char unit)
{
	static const char binary[] = "kmgtpe";

	if (unit == '\0' || strchr("bBsS", unit) != NULL) {
		return 0;
	}

	const char *found = strchr(binary, tolower((unsigned char)unit));

	return found != NULL ? 1 + 10 * (int)(found - binary) : -1;
}

int size_parse(const char *text, uint64_t *out_sectors)
{
	size_t digits = strspn(text, "0123456789");
	int shift = unit_shift(text[digits]);

	if (digits == 0 || shift < 0 || strlen(text + digits) > 1) {
		return -VX_E_SYNTAX;
	}

	uint64_t number = strtoull(text, NULL, 10); /* An overflow gives the highest number. */

	if (number > VX_SECTORS_MAX >> shift) {
		return -ERANGE;
	}
	*out_sectors = number << shift;
	return 0;
}
