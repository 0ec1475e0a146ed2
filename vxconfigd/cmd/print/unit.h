/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lengths in the unit that -u selects, and dates. */
#ifndef VX_CMD_UNIT_H
#define VX_CMD_UNIT_H

#include <stdint.h>
#include <time.h>

struct unit_text {
	char text[32];
};

/* Reads s, b, k, m, g, t, p, e or h in either case. Sectors and NULL give unit 0. */
bool unit_parse(const char *text, char *out_unit);

/* Returns "40960" for unit 0, "20.00m" for 'm', and for 'h' the largest unit that leaves 1. */
struct unit_text unit_format(uint64_t sectors, char unit);
/* Returns the local time in a format of strftime(), or "" if it is out of range. */
struct unit_text unit_format_time(time_t seconds, const char *format);

#endif
