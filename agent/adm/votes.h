/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Corosync's votes: which nodes the quorum needs now. */
#ifndef VX_AGENT_ADM_VOTES_H
#define VX_AGENT_ADM_VOTES_H

#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"

struct json_object;

struct votes {
	unsigned int expected, total, quorum;
	bool has_tie_breaker;
	size_t count;
	struct voter {
		uint32_t nodeid;
		unsigned int votes;
	} node[VX_NODES_MAX]; /* those in Corosync's ring */
};

/* Reads the output of corosync-quorumtool -s -i. What it lacks is zero. Pure. */
struct votes votes_parse(const char *text);
/* Runs that tool. Without an answer no node counts as needed. */
struct votes votes_ask(unsigned int timeout_ms);

/* Returns true if other nodes stay and have quorum now, but not without this one. Pure. */
bool votes_need_node(const struct votes *votes, uint32_t nodeid);
/*
 * Adds quorum_needs[id] and lacks_quorum_device to the facts of settings_management(). The second
 * holds if votes are missing although every node is there. Pure.
 */
void votes_add_facts(const struct votes *votes, struct json_object *facts);

#endif
