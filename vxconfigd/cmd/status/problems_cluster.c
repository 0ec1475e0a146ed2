// SPDX-License-Identifier: GPL-2.0-or-later
/* The problems of the daemons, the cluster, its nodes and their links. */
#include <string.h>

#include "base/text.h"
#include "vxconfigd/cmd/check/check_rules.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/status/problems.h"

#define LONG_FREEZE_MS 10000
#define NAMED_VOLUMES_MAX 3
#define REGAIN_QUORUM \
	"Start the missing nodes, or repair the network; see corosync-quorumtool. To go on " \
	"without them, switch them off, then: pcs quorum unblock if it shows WaitForAll, else " \
	"pcs quorum expected-votes 1"
#define START_NODE "pcs cluster start, or crm cluster start; after a standby: pcs node unstandby"

static void judge_daemon(struct judge *judge, const struct json_object *daemon)
{
	const char *name = fact_text(daemon, "name");
	bool configd = strcmp(name, "vxconfigd") == 0;

	if (fact_is(daemon, "state", "hung")) {
		problem(judge, configd ? UNKNOWN : CRITICAL, "daemon.hung", daemon,
			"%s does not answer%s.", name,
			configd ? ", so the state of the volumes is not known" : "");
		remedy(judge,
		       configd ? "vxconfigd -k"
			       : "From another node: pcs stonith fence %s; its services then "
				 "restart elsewhere",
		       fact_text(judge->model, "node"));
	} else if (fact_is(daemon, "state", "failed")) {
		problem(judge, UNKNOWN, "daemon.failed", daemon, "%s cannot be asked: %s.", name,
			fact_text(daemon, "reason"));
		remedy(judge, configd ? "vxconfigd -k" : "vxdctl check");
	} else if (fact_is(daemon, "state", "stopped") && strcmp(name, "vxclustd") != 0) {
		problem(judge, configd ? UNKNOWN : CRITICAL, "daemon.stopped", daemon,
			"%s is not running, so %s.", name,
			configd ? "the state of the volumes is not known"
				: "this node has no volumes");
		remedy(judge, configd ? "vxconfigd"
				      : "pcs resource cleanup, or systemctl restart vxha; either "
					"restarts the services on the volumes");
	}
}

bool judge_daemons(struct judge *judge)
{
	const struct json_object *cluster = fact_get(judge->model, "cluster");
	size_t stopped = 0, denied = 0;

	FACT_FOR_EACH (daemon, judge->model, "daemons") {
		stopped += fact_is(daemon, "state", "stopped");
		denied += fact_is(daemon, "state", "denied");
	}
	if (denied > 0) {
		problem(judge, UNKNOWN, "daemon.denied", NULL,
			"Only root and the members of the group vxha may ask the daemons.");
		remedy(judge, "sudo vxstatus, or usermod -aG vxha USER");
		return false;
	}
	if (stopped == STATUS_DAEMON_COUNT && fact_flag(cluster, "votes_only")) {
		return true;
	}
	if (stopped == STATUS_DAEMON_COUNT && fact_flag(cluster, "awaits_quorum")) {
		problem(judge, CRITICAL, "cluster.quorum", NULL,
			"The cluster has no quorum, so Pacemaker does not start vxha.");
		remedy(judge, REGAIN_QUORUM);
		return false;
	}
	if (stopped == STATUS_DAEMON_COUNT) {
		problem(judge, UNKNOWN, "daemon.none", NULL, "vxha is not running on this node.");
		remedy(judge, fact_is(cluster, "state", "none")
				      ? "systemctl start vxha, or set up a cluster"
				      : START_NODE);
		return false;
	}
	FACT_FOR_EACH (daemon, judge->model, "daemons") {
		judge_daemon(judge, daemon);
	}
	return true;
}

/* V206: begins the sentence about a reconfiguration with the volumes that it has not stopped. */
static void describe_freeze(const struct judge *judge, char *out, size_t size)
{
	size_t count = 0;

	out[0] = '\0';
	FACT_FOR_EACH (volume, judge->model, "volumes") {
		if (fact_flag(volume, "goes_on") && fact_is(volume, "parent", "") &&
		    ++count <= NAMED_VOLUMES_MAX) {
			text_append(out, size, "%s%s/%s", count == 1 ? "I/O goes on for " : ", ",
				    fact_text(volume, "group"), fact_text(volume, "name"));
		}
	}
	if (count > NAMED_VOLUMES_MAX) {
		text_append(out, size, " and %zu more", count - NAMED_VOLUMES_MAX);
	}
	FACT_FOR_EACH (cache, judge->model, "caches") {
		if (count > 0 && fact_is(cache, "state", "full")) {
			text_append(out, size,
				    ", except for writes that need room in a full cache");
			break;
		}
	}
	text_append(out, size, count > 0 ? ". All else" : "I/O");
}

void judge_cluster(struct judge *judge)
{
	const struct json_object *cluster = fact_get(judge->model, "cluster");
	size_t count = fact_count(judge->model, "reconfigurations");
	int64_t freeze_ms =
		fact_number(fact_item(judge->model, "reconfigurations", count - 1), "freeze_ms");
	const char *why =
		fact_text(cluster, fact_is(cluster, "state", "out") ? "reason" : "waits_for");
	const char *colon = why[0] != '\0' ? ": " : "";

	if (fact_is(cluster, "state", "none") || fact_is(cluster, "state", "unknown") ||
	    (fact_flag(cluster, "votes_only") && fact_flag(cluster, "quorate"))) {
		return;
	}
	if (fact_is(cluster, "state", "out") && !fact_flag(cluster, "votes_only")) {
		problem(judge, CRITICAL, "cluster.out", NULL,
			"This node is not in the cluster%s%s.", colon, why);
		remedy(judge, "pcs cluster start; pcs node unstandby; pcs resource cleanup");
	} else if (!fact_flag(cluster, "quorate")) {
		problem(judge, CRITICAL, "cluster.quorum", NULL, "%s",
			fact_flag(cluster, "votes_only")
				? "This node only votes, and has no quorum."
				: "The cluster has no quorum, so I/O in shared groups waits.");
		remedy(judge, REGAIN_QUORUM);
	} else if (!fact_is(cluster, "state", "member")) {
		problem(judge, WARNING, "cluster.changing", NULL, "This node is %s%s%s.",
			fact_text(cluster, "state"), colon, why);
		remedy(judge, "If that lasts: vxclustadm -v nodestate");
	} else if (fact_flag(cluster, "frozen")) {
		char subject[VX_REASON_MAX];

		describe_freeze(judge, subject, sizeof(subject));
		problem(judge, freeze_ms >= LONG_FREEZE_MS ? CRITICAL : WARNING, "cluster.frozen",
			NULL, "%s is frozen%s%s.", subject, colon, why);
		remedy(judge, "If that lasts: vxclustadm -v nodestate; pcs stonith history");
	}
	if (fact_flag(cluster, "quorate") && fact_flag(cluster, "lacks_quorum_device")) {
		problem(judge, WARNING, "cluster.quorum_device", NULL,
			"The quorum device gives no vote, so the loss of a node can freeze the "
			"volumes.");
		remedy(judge, "Repair corosync-qnetd or the network to it; on each node: "
			      "corosync-qdevice-tool -s");
	}
}

/* The rules are those of vxdctl check. Without Pacemaker, unsafe-none is the only way to run. */
void judge_settings(struct judge *judge)
{
	const struct json_object *cluster = fact_get(judge->model, "cluster");
	const struct json_object *file = fact_get(judge->model, "conf");
	struct json_object *facts = facts_new();
	struct json_object *conf = json_add_object(facts, "conf");
	struct json_object *pacemaker = json_add_object(facts, "pacemaker");

	json_add_text(conf, "file", fact_text(file, "file"));
	json_add_text(conf, "error", fact_text(file, "error"));
	if (fact_flag(cluster, "managed")) {
		json_add_text(conf, "fencing", fact_text(cluster, "fencing"));
	}
	json_add_bool(pacemaker, "configured", true);
	json_add_bool(pacemaker, "fencing_enabled", !fact_is(cluster, "fencing", "disabled"));

	struct json_object *report = check_judge_settings(facts);

	FACT_FOR_EACH (finding, report, "findings") {
		if (fact_is(finding, "status", "error")) {
			problem(judge, WARNING, fact_text(finding, "id"), NULL, "%s",
				fact_text(finding, "text"));
			remedy(judge, "%s", fact_text(finding, "remedy"));
		}
	}
	json_object_put(report);
	json_object_put(facts);
}

void judge_node(struct judge *judge, const struct json_object *node)
{
	const char *name = fact_text(node, "name");

	if (fact_is(node, "state", "out") && !fact_flag(node, "local") &&
	    !fact_flag(node, "votes_only")) {
		problem(judge, WARNING, "node.out", node, "Node %s is not in the cluster.", name);
		remedy(judge,
		       "On %s: " START_NODE " %s (if you have removed it: vxclustadm reinit)", name,
		       name);
	} else if (fact_flag(node, "silent")) {
		problem(judge, WARNING, "node.silent", node,
			"A daemon on node %s does not answer, so changes wait.", name);
		remedy(judge, "On %s: vxstatus, which names the daemon", name);
	} else if (fact_text(node, "leave_waits_for")[0] != '\0') {
		problem(judge, WARNING, "node.leaving", node, "Node %s waits to leave: %s.", name,
			fact_text(node, "leave_waits_for"));
		remedy(judge,
		       "Leave %s running until it is out; to end a standby: pcs node unstandby %s",
		       name, name);
	}
}

static void judge_unmanaged(struct judge *judge, const struct json_object *resource)
{
	const char *option = fact_text(resource, "option"), *holder = fact_text(resource, "holder");

	problem(judge, WARNING, "resource.unmanaged", resource,
		"Resource %s is %s, so Pacemaker does not recover it.", fact_text(resource, "name"),
		fact_is(resource, "option", "maintenance") ? "in maintenance mode" : "unmanaged");
	if (holder[0] == '\0') {
		remedy(judge, "Afterwards: crm_attribute --type rsc_defaults --name %s --delete",
		       option);
	} else {
		remedy(judge,
		       "Afterwards: crm_resource --resource %s --meta --set-parameter %s "
		       "--parameter-value %s",
		       holder, option,
		       fact_is(resource, "option", "maintenance") ? "false" : "true");
	}
}

void judge_management(struct judge *judge)
{
	if (fact_flag(fact_get(judge->model, "cluster"), "maintenance")) {
		problem(judge, WARNING, "cluster.maintenance", NULL,
			"The cluster is in maintenance mode, so Pacemaker recovers no resource.");
		remedy(judge, "Afterwards: pcs property set maintenance-mode=false, or crm "
			      "maintenance off");
	}
	FACT_FOR_EACH (node, judge->model, "nodes") {
		const char *name = fact_text(node, "name");

		if (fact_flag(node, "maintenance")) {
			problem(judge, WARNING, "node.maintenance", node,
				"Node %s is in maintenance mode, so Pacemaker recovers no resource "
				"there.",
				name);
			remedy(judge, "Afterwards: pcs node unmaintenance %s, or crm node ready %s",
			       name, name);
		}
	}
	FACT_FOR_EACH (resource, judge->model, "unmanaged") {
		judge_unmanaged(judge, resource);
	}
}

void judge_link(struct judge *judge, const struct json_object *link)
{
	if (!fact_is(link, "text", "")) {
		problem(judge, WARNING, "link.down", link, "%s", fact_text(link, "text"));
		remedy(judge, "%s", fact_text(link, "remedy"));
	}
}
