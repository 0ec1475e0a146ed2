// SPDX-License-Identifier: GPL-2.0-or-later
/* What corosync-quorumtool tells vxclustadm maystop and vxstatus, while the services run. */
#include "agent/adm/votes.h"

#include "base/facts.h"
#include "tests/lifesim/cluster.h"
#include "tests/lifesim/services.h"
#include "tests/lifesim/wrap.h"

struct votes votes_ask(unsigned int)
{
	return services_run() ? corosync_votes(world.running->host) : votes_parse("");
}

WRAP(struct json_object *, check_gather_management, unsigned int timeout_s)
{
	const struct votes votes = votes_ask(timeout_s);
	struct json_object *facts = facts_new();

	for (unsigned int i = 0; i < world.host_count; i++) {
		if (!world.host[i].is_removed) {
			json_add_text(fact_add_item(facts, "nodes"), "name", world.host[i].node);
		}
	}
	votes_add_facts(&votes, facts);
	return facts;
}
