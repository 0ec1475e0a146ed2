// SPDX-License-Identifier: GPL-2.0-or-later
/* Lengths in the unit that -u selects, and dates. */
#include "vxconfigd/cmd/print/unit.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

static const char units[] = "kmgtpe";

static uint64_t unit_sectors(size_t index)
{
	return UINT64_C(2) << (10 * index);
}

bool unit_parse(const char *text, char *out_unit)
{
	int letter = text != NULL ? tolower((unsigned char)text[0]) : 's';

	if (letter == '\0' || (text != NULL && text[1] != '\0')) {
		return false;
	}
	if (letter == 's' || letter == 'b') {
		*out_unit = 0;
		return true;
	}
	if (letter != 'h' && strchr(units, letter) == NULL) {
		return false;
	}
	*out_unit = (char)letter;
	return true;
}

struct unit_text unit_format(uint64_t sectors, char unit)
{
	struct unit_text out;
	size_t index = 0;

	if (unit == 0) {
		snprintf(out.text, sizeof(out.text), "%" PRIu64, sectors);
		return out;
	}
	while (units[index + 1] != '\0' &&
	       (unit == 'h' ? sectors >= unit_sectors(index + 1) : units[index] != unit)) {
		index++;
	}
	snprintf(out.text, sizeof(out.text), "%.2Lf%c",
		 (long double)sectors / (long double)unit_sectors(index), units[index]);
	return out;
}

struct unit_text unit_format_time(time_t seconds, const char *format)
{
	struct unit_text out = { "" };
	struct tm local;

	if (localtime_r(&seconds, &local) != NULL) {
		strftime(out.text, sizeof(out.text), format, &local);
	}
	return out;
}
