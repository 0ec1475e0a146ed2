// SPDX-License-Identifier: GPL-2.0-or-later
/* The simulated hosts have no corosync-quorumtool, so vxclustadm maystop learns no votes. */
#include "agent/adm/votes.h"

struct votes votes_ask(unsigned int timeout_ms)
{
	(void)timeout_ms;
	return votes_parse("");
}
