// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The simulator of the data path: the volume, and what tests/unit/vxconfigd/vxconfigd_sample.h needs of Check, which is not there.
 */
#include <check.h>
#include <stdio.h>
#include <stdlib.h>

#include "tests/datasim/dsim.h"

/* A mirror with a log or two; one in five has none. */
void configd_make_volume(void)
{
	uint32_t logs = dsim_chance(20) ? 0 : 1 + (uint32_t)dsim_below(2);
	char log[40] = " logtype=none";

	if (logs > 0) {
		snprintf(log, sizeof(log), " logtype=drl nlog=%u", logs);
	}
	configd_command("vxassist -g data make v %us layout=mirror nmirror=%u%s",
			8 * (12 + (uint32_t)dsim_below(60)), 2 + (uint32_t)dsim_below(2), log);
}

void _mark_point(const char *file, int line)
{
	(void)file;
	(void)line;
}

void _ck_assert_failed(const char *file, int line, const char *expression, const char *message, ...)
{
	(void)message;
	fprintf(stderr, "%s:%d: %s\n", file, line, expression);
	abort();
}
