// SPDX-License-Identifier: GPL-2.0-or-later
/* Corosync's votes; votequorum(5) has the rules. */
#include "agent/adm/votes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/facts.h"

static void number_take(const char *line, const char *label, unsigned int *out_number)
{
	if (strncmp(line, label, strlen(label)) == 0) {
		*out_number = (unsigned int)strtoul(line + strlen(label), NULL, 10);
	}
}

/* A member is "NODEID VOTES ...". The quorum device has the id 0. */
static void line_take(struct votes *votes, const char *line)
{
	char *rest = NULL;
	const uint32_t nodeid = (uint32_t)strtoul(line, &rest, 10);

	number_take(line, "Expected votes:", &votes->expected);
	number_take(line, "Total votes:", &votes->total);
	number_take(line, "Quorum:", &votes->quorum);
	votes->has_tie_breaker |= strstr(line, " AutoTieBreaker") != NULL;
	if (nodeid != 0 && votes->count < VX_NODES_MAX) {
		votes->node[votes->count++] =
			(struct voter){ nodeid, (unsigned int)strtoul(rest, NULL, 10) };
	}
}

struct votes votes_parse(const char *text)
{
	struct votes votes = { 0 };

	for (text += strspn(text, "\n"); *text != '\0'; text += strspn(text, "\n")) {
		const size_t length = strcspn(text, "\n");
		char line[VX_REASON_MAX];

		snprintf(line, sizeof(line), "%.*s", (int)length, text);
		line_take(&votes, line);
		text += length;
	}
	return votes;
}

bool votes_need_node(const struct votes *votes, uint32_t nodeid)
{
	unsigned int rest = votes->total;
	bool is_lowest = true;

	for (size_t i = 0; i < votes->count; i++) {
		rest -= votes->node[i].nodeid == nodeid ? votes->node[i].votes : 0;
		is_lowest &= votes->node[i].nodeid >= nodeid;
	}
	/* By default the half with the lowest id wins a tie. */
	const bool wins_tie = votes->has_tie_breaker && 2 * rest == votes->expected && !is_lowest;

	return votes->count > 1 && votes->total >= votes->quorum && rest < votes->quorum &&
	       !wins_tie;
}

void votes_add_facts(const struct votes *votes, struct json_object *facts)
{
	for (size_t i = 0; i < votes->count; i++) {
		if (votes_need_node(votes, votes->node[i].nodeid)) {
			fact_set_number(fact_add_item(facts, "quorum_needs"), "id",
					votes->node[i].nodeid);
		}
	}
	fact_set_flag(facts, "lacks_quorum_device",
		      votes->total < votes->expected && votes->count == fact_count(facts, "nodes"));
}
