/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lengths in the unit that -u selects. Pure. */
#ifndef VX_CMD_UNIT_H
#define VX_CMD_UNIT_H

#include <stdbool.h>
#include <stdint.h>

struct unit_text {
	char text[32];
};

/* Reads s, b, k, m, g, t, p, e or h in either case. Sectors, and a text of NULL, give unit 0. */
bool unit_parse(const char *text, char *out_unit);

/* Returns "40960" for unit 0 and "20.00m" for 'm'. Unit 'h' is the largest that leaves 1 or more.
 */
struct unit_text unit_format(uint64_t sectors, char unit);

#endif
