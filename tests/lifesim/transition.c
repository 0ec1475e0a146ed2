// SPDX-License-Identifier: GPL-2.0-or-later
/* agent/pacemaker/transition.h, for a Pacemaker that runs all its starts and stops side by side. */
#include "agent/pacemaker/transition.h"

#include <string.h>

#include "base/text.h"
#include "tests/lifesim/world.h"

static void nodes_add(char *list, const struct host *host)
{
	text_append(list, TRANSITION_NODES_SIZE, "%s%s", list[0] != '\0' ? " " : "", host->node);
}

bool transition_query(const char *self, struct transition *out_transition)
{
	*out_transition = (struct transition){ .is_busy = true };
	for (const struct host *host = world.host; host < world.host + world.host_count; host++) {
		const bool is_other = host->up && strcmp(host->node, self) != 0;

		if (is_other && host->is_starting) {
			nodes_add(out_transition->starting, host);
		} else if (is_other && host->is_stopping) {
			nodes_add(out_transition->stopping, host);
		}
	}
	return true;
}
