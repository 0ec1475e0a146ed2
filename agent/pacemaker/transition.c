// SPDX-License-Identifier: GPL-2.0-or-later
/* Asks Pacemaker for its running actions, and its scheduler for the next ones. */
#include "agent/pacemaker/transition.h"

#include "agent/pacemaker/transition_parse.h"
#include "base/process/capture.h"
#include "base/timeouts.h"

bool transition_query(const char *self, struct transition *out_transition)
{
	static const char *const status[] = { "cibadmin", "--query", "--scope", "status", NULL };
	static const char *const graph[] = { "crm_simulate", "--quiet",	    "--live-check",
					     "--save-graph", "/dev/stdout", NULL };
	struct capture job[] = { { .argv = status }, { .argv = graph } };

	capture_run(job, VX_COUNT_OF(job), VX_CIB_LOAD_MS);

	const bool is_known = job[0].status == 0 &&
			      transition_parse(job[0].out, job[1].out, self, out_transition);

	capture_free(job, VX_COUNT_OF(job));
	return is_known;
}
