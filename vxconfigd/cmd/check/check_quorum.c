// SPDX-License-Identifier: GPL-2.0-or-later
/* The rules on Corosync's configuration and quorum; votequorum(5) explains the options. */
#include "vxconfigd/cmd/check/check_rules.h"

#include <inttypes.h>
#include <string.h>
#include <strings.h>

#include "base/limits.h"

static void check_corosync_basics(struct check *check)
{
	const struct json_object *corosync = check->corosync;
	const char *name = fact_text(corosync, "cluster_name");
	size_t nodes = fact_count(corosync, "nodes");

	if (name[0] == '\0' || strlen(name) > VX_CLUSTERNAME_MAX) {
		check_add(check, CHECK_ERROR, "quorum.config",
			  "The cluster needs a name of 1 to %d bytes for the labels of its disks.",
			  VX_CLUSTERNAME_MAX);
		check_remedy(check, "Set totem.cluster_name in corosync.conf. That needs a restart "
				    "of the cluster, with all services.");
	}
	if (!fact_flag(corosync, "votequorum")) {
		check_add(check, CHECK_ERROR, "quorum.config", "Corosync has no quorum provider.");
		check_remedy(check, "Set quorum.provider to corosync_votequorum in corosync.conf. "
				    "That needs a restart of the cluster, with all services.");
	}
	if (nodes == 0 || nodes > VX_NODES_MAX) {
		check_add(check, CHECK_ERROR, "quorum.config",
			  "corosync.conf lists %zu nodes, and vxha needs 1 to %d.", nodes,
			  VX_NODES_MAX);
		check_remedy(check, "Correct the nodelist in corosync.conf.");
	} else if (nodes == 1) {
		check_add(check, CHECK_WARNING, "quorum.config",
			  "Cluster %s has only one node, so no other can take its services over.",
			  name);
		check_remedy(check,
			     "Add a node: pcs cluster node add, or crm cluster join. If this is "
			     "the example that comes with Corosync, replace it: pcs cluster setup, "
			     "or crm cluster init.");
	}
	check_else_ok(check, "quorum.config", "Cluster %s has %zu nodes.", name, nodes);
}

/* Settings that Corosync refuses, or with which two partitions can both have quorum. */
static void check_votes_safe(struct check *check)
{
	static const char *const rival[] = { "two_node", "last_man_standing", "auto_tie_breaker" };
	const struct json_object *corosync = check->corosync;
	int64_t expected = fact_number(corosync, "expected_votes"), votes = 0;

	FACT_FOR_EACH (node, corosync, "nodes") {
		votes += fact_number(node, "votes");
	}
	for (size_t i = 0; i < VX_COUNT_OF(rival); i++) {
		if (fact_flag(corosync, "qdevice") && fact_flag(corosync, rival[i])) {
			check_add(check, CHECK_ERROR, "quorum.votes",
				  "Corosync does not start with both %s and a quorum device.",
				  rival[i]);
			check_remedy(check, "Remove %s from corosync.conf.", rival[i]);
		}
	}
	if (fact_flag(corosync, "two_node") && fact_count(corosync, "nodes") > 2) {
		check_add(check, CHECK_ERROR, "quorum.votes",
			  "two_node is set with %zu nodes, so a single node can have quorum.",
			  fact_count(corosync, "nodes"));
		check_remedy(check, "Remove two_node from corosync.conf.");
	}
	if (expected > 0 && expected < votes) {
		check_add(check, CHECK_ERROR, "quorum.votes",
			  "expected_votes is %" PRId64 ", but the nodes have %" PRId64
			  " votes, so a minority can have quorum.",
			  expected, votes);
		check_remedy(check, "Remove expected_votes from corosync.conf.");
	}
	if (fact_flag(corosync, "last_man_standing") && !fact_flag(corosync, "wait_for_all")) {
		check_add(
			check, CHECK_ERROR, "quorum.votes",
			"With last_man_standing but no wait_for_all, two partitions can both have "
			"quorum.");
		check_remedy(check, "Set wait_for_all: 1, or remove last_man_standing.");
	}
}

static void check_two_nodes(struct check *check)
{
	const struct json_object *corosync = check->corosync;

	if (fact_flag(corosync, "qdevice")) {
		check_else_ok(check, "quorum.votes",
			      "The quorum device decides between the nodes.");
	} else if (fact_flag(corosync, "auto_tie_breaker")) {
		check_add(check, CHECK_WARNING, "quorum.votes",
			  "With auto_tie_breaker, the loss of the favoured node stops the other "
			  "one.");
		check_remedy(check, "Use a quorum device instead.");
	} else if (!fact_flag(corosync, "two_node")) {
		check_add(check, CHECK_ERROR, "quorum.votes",
			  "The loss of either of the two nodes leaves the other without quorum.");
		check_remedy(check, "Add a quorum device, or set two_node: 1 in corosync.conf.");
	} else if (!fact_flag(corosync, "wait_for_all")) {
		check_add(
			check, CHECK_WARNING, "quorum.votes",
			"With two_node but no wait_for_all, a node that boots while it is cut off "
			"fences the one that runs.");
		check_remedy(check, "Remove wait_for_all: 0 from corosync.conf.");
	}
	check_else_ok(check, "quorum.votes", "With two_node, fencing decides between the nodes.");
}

static void check_quorum_now(struct check *check)
{
	const struct json_object *corosync = check->corosync;

	if (!fact_is(corosync, "state", "running") || !fact_flag(corosync, "votequorum")) {
		return; /* cluster.corosync or quorum.config says why */
	}
	if (fact_get(corosync, "quorate") == NULL) {
		check_add(check, CHECK_SKIPPED, "quorum.state",
			  "Corosync did not report its quorum.");
		check_remedy(check, "Run corosync-quorumtool -s to see why.");
		return;
	}
	if (!fact_flag(corosync, "quorate")) {
		check_add(check, CHECK_ERROR, "quorum.state",
			  "This node has no quorum, so its volumes are frozen.");
		check_remedy(check, "Bring back the missing nodes or the network; "
				    "corosync-quorumtool -s shows the votes.");
	}
	check_else_ok(check, "quorum.state", "This node has quorum.");
	if (!fact_flag(corosync, "qdevice")) {
		return;
	}
	if (fact_number(corosync, "qdevice_votes") == 0) {
		check_add(check, CHECK_WARNING, "quorum.device",
			  "The quorum device gives this node no vote, so the loss of a node can "
			  "freeze the volumes.");
		check_remedy(check, "Check corosync-qdevice here (corosync-qdevice-tool -s), and "
				    "corosync-qnetd on the quorum server.");
	}
	check_else_ok(check, "quorum.device", "The quorum device votes for this node.");
}

static void check_policy(struct check *check)
{
	const char *policy = fact_text(check->pacemaker, "no_quorum_policy");
	bool two_node = fact_flag(check->corosync, "two_node");

	if (strcasecmp(policy, "ignore") == 0 && !two_node) {
		check_add(check, CHECK_ERROR, "quorum.policy",
			  "With no-quorum-policy=ignore, a minority can fence the nodes that have "
			  "quorum.");
		check_remedy(check, "Set the cluster property no-quorum-policy=freeze.");
	} else if ((strcasecmp(policy, "stop") == 0 || strcasecmp(policy, "demote") == 0) &&
		   !two_node) {
		check_add(
			check, CHECK_WARNING, "quorum.policy",
			"With no-quorum-policy=%s, Pacemaker stops applications whose volumes are "
			"frozen. Such a stop can fail, and then the node is fenced.",
			policy);
		check_remedy(check, "Set the cluster property no-quorum-policy=freeze.");
	}
	check_else_ok(check, "quorum.policy", "no-quorum-policy is %s.", policy);
}

void check_quorum(struct check *check)
{
	if (!check_needs_corosync(check, "quorum")) {
		return;
	}
	check_corosync_basics(check);
	check_votes_safe(check);
	if (fact_count(check->corosync, "nodes") == 2) {
		check_two_nodes(check);
	}
	check_else_ok(check, "quorum.votes", "Only one partition can have quorum.");
	check_quorum_now(check);
	if (check_needs_pacemaker(check, "quorum.policy")) {
		check_policy(check);
	}
}
