// SPDX-License-Identifier: GPL-2.0-or-later
/* The simulator of the data path: what the copies say of plexes without a log when all nodes have left (V49, D24). */
#include "base/mutant.h"
#include "tests/datasim/dsim.h"
#include "vxconfigd/metadata/volume/equal.h"

static bool equal;

void end_init(void)
{
	equal = false;
}

void end_note(bool said, const Vx__Config *told, const Vx__Config *now)
{
	struct touched since = { 0 };

	touched_add(&since, told, now);
	equal = said && equal_holds(now, &since);
	dsim_trace(0, "all have left%s", equal ? ": the plexes are equal" : "");
}

bool end_was_equal(const Vx__Config *config)
{
	bool was = equal && equal_counts(config, disk_id_is_good, NULL);

	equal = equal && MUTANT(V49_ONCE);
	if (was) {
		check_told_equal();
	}
	return was;
}
