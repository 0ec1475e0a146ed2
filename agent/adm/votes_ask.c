// SPDX-License-Identifier: GPL-2.0-or-later
/* Asks Corosync for its votes, through a tool that is killed if it hangs. */
#include "agent/adm/votes.h"

#include "base/process/capture.h"

struct votes votes_ask(unsigned int timeout_ms)
{
	struct capture tool = { .argv = (const char *const[]){ "corosync-quorumtool", "-s", "-i",
							       NULL } };

	capture_run(&tool, 1, timeout_ms);

	const struct votes votes = votes_parse(tool.out);

	capture_free(&tool, 1);
	return votes;
}
