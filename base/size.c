// SPDX-License-Identifier: GPL-2.0-or-later
/* Lengths as an administrator types them. */
#include "base/size.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/limits.h"

#define DIGITS "0123456789"
#define FRACTION_DIGITS_MAX 9

/* Reads the unit, if there is one. Returns by how many bits it shifts a number of sectors. */
static int unit_read(const char **at)
{
	static const char binary[] = "kmgtpe";
	int unit = tolower((unsigned char)**at);
	const char *found = unit != '\0' ? strchr(binary, unit) : NULL;

	*at += found != NULL || unit == 'b' || unit == 's';
	return found != NULL ? 1 + 10 * (int)(found - binary) : 0;
}

/* Returns the sectors in that fraction of a unit, rounded up. */
static uint64_t fraction_sectors(const char *digits, size_t count, int shift)
{
	uint64_t unit = UINT64_C(1) << shift, part = 0, whole = 1;

	for (size_t i = 0; i < count; i++) {
		part = 10 * part + (uint64_t)(digits[i] - '0');
		whole *= 10;
	}
	return unit / whole * part + (unit % whole * part + whole - 1) / whole;
}

/* Reads a number and its unit. One that is too large gives more than VX_SECTORS_MAX. */
static bool term_read(const char **at, uint64_t *out_sectors)
{
	const char *text = *at;
	bool hex = text[0] == '0' && tolower((unsigned char)text[1]) == 'x' &&
		   isxdigit((unsigned char)text[2]);
	char *end = NULL;

	if (!isdigit((unsigned char)text[0])) {
		return false;
	}

	uint64_t number = strtoull(text, &end, hex ? 16 : 10); /* An overflow gives the highest. */
	size_t decimals = !hex && *end == '.' ? strspn(end + 1, DIGITS) : 0;

	*at = decimals > 0 ? end + 1 + decimals : end;

	int shift = unit_read(at);

	if (decimals > FRACTION_DIGITS_MAX || (decimals > 0 && shift == 0)) {
		return false;
	}
	*out_sectors = number > VX_SECTORS_MAX >> shift
			       ? VX_SECTORS_MAX + 1
			       : (number << shift) + fraction_sectors(end + 1, decimals, shift);
	return true;
}

int size_parse(const char *text, uint64_t *out_sectors)
{
	uint64_t added = 0, subtracted = 0;
	bool too_large = false;
	char sign = '+';

	while (sign != '\0') {
		uint64_t term = 0;

		if ((sign != '+' && sign != '-') || !term_read(&text, &term)) {
			return -VX_E_SYNTAX;
		}
		*(sign == '+' ? &added : &subtracted) += term;
		too_large = too_large || added > VX_SECTORS_MAX || subtracted > VX_SECTORS_MAX;
		sign = *text++;
	}
	if (too_large || subtracted > added) {
		return -ERANGE;
	}
	*out_sectors = added - subtracted;
	return 0;
}

struct size_text size_format(uint64_t sectors)
{
	static const char prefix[] = "KMGTPE";
	double value = (double)sectors * VX_SECTOR / 1024;
	struct size_text size;
	size_t unit = 0;

	while (value >= 1024 && prefix[unit + 1] != '\0') {
		value /= 1024;
		unit++;
	}
	snprintf(size.text, sizeof(size.text), "%.*f %ciB", value > (double)(uint64_t)value ? 2 : 0,
		 value, prefix[unit]);
	return size;
}

struct size_text size_format_exact(uint64_t sectors)
{
	struct size_text size;

	snprintf(size.text, sizeof(size.text), "%llu sectors (%.20s)", (unsigned long long)sectors,
		 size_format(sectors).text);
	return size;
}
