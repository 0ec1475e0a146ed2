// SPDX-License-Identifier: GPL-2.0-or-later
/* The rules on the resources of vxha in Pacemaker, and on their time-outs. */
#include "vxconfigd/cmd/check/check_rules.h"

#include <inttypes.h>
#include <sys/param.h>

#include "base/timeouts.h"

/* The monitor asks the daemons whether they answer, and then for the state. */
#define MONITOR_LONGEST_S ((VX_IPC_CONNECT_MS + VX_ADM_ANSWER_MS) / 1000)
#define MARGIN_S 20 /* of a time-out that a remedy proposes */

/* The stall S of base/timeouts.h, rounded up. */
static int64_t check_stall_s(const struct check *check)
{
	return (fact_number(check->corosync, "token_ms") +
		fact_number(check->corosync, "consensus_ms") +
		fact_number(check->corosync, "qdevice_sync_timeout_ms") + 999) /
	       1000;
}

/* The longest time from Corosync's report of a loss to the end of one attempt to fence. */
static int64_t fencing_s(const struct check *check)
{
	int64_t standard_s = fact_number(check->pacemaker, "fencing_timeout_s");
	int64_t longest_s = MAX(standard_s, check_watchdog_wait_s(check));

	FACT_FOR_EACH (device, check->pacemaker, "fence_devices") {
		int64_t own_s = fact_number(device, "timeout_s");
		int64_t total_s = (own_s > 0 ? own_s : standard_s) + fact_number(device, "delay_s");

		if (check_device_fences(device)) {
			longest_s = MAX(longest_s, total_s);
		}
	}
	return longest_s + fact_number(check->pacemaker, "priority_delay_s");
}

static void check_monitors(struct check *check, const struct json_object *resource)
{
	const char *id = fact_text(resource, "id");
	bool promotable = fact_flag(resource, "promotable");

	if (fact_number(resource, "monitor_timeout_s") == 0) {
		check_add(check, CHECK_WARNING, "resources.config",
			  "%s has no monitor, so Pacemaker does not notice its failure.", id);
		check_remedy(check, "Add: op monitor interval=10s timeout=30s.");
	} else if (promotable && !fact_flag(resource, "monitors_unpromoted")) {
		check_add(check, CHECK_WARNING, "resources.config",
			  "%s has no monitor for the role Unpromoted, so Pacemaker does not notice "
			  "the failure of such an instance.",
			  id);
		check_remedy(check, "Add: op monitor interval=20s timeout=30s.");
	}
	if (promotable && !fact_flag(resource, "monitors_promoted")) {
		check_add(check, CHECK_WARNING, "resources.config",
			  "%s has no monitor for the role Promoted, so Pacemaker does not notice "
			  "the failure of such an instance.",
			  id);
		check_remedy(check, "Add: op monitor interval=19s timeout=30s role=Promoted.");
	}
}

static void check_clones(struct check *check)
{
	bool has_vxclust = false;

	FACT_FOR_EACH (resource, check->pacemaker, "resources") {
		const char *id = fact_text(resource, "id");
		bool vxclust = fact_is(resource, "agent", "vxclust");

		has_vxclust = has_vxclust || vxclust;
		if (vxclust && !fact_flag(resource, "cloned")) {
			check_add(check, CHECK_ERROR, "resources.config",
				  "%s is not a clone, so only one node becomes a member.", id);
			check_remedy(check, "Clone it, with interleave=true. That can restart the "
					    "services that depend on it.");
		} else if (fact_flag(resource, "cloned") && !fact_flag(resource, "interleave")) {
			check_add(
				check, CHECK_WARNING, "resources.config",
				"The clone of %s is not interleaved, so a restart on one node can "
				"restart resources on all nodes.",
				id);
			check_remedy(check, "Set the meta attribute interleave=true on the clone.");
		}
		check_monitors(check, resource);
	}
	if (!has_vxclust) {
		check_add(
			check, CHECK_WARNING, "resources.config",
			"Pacemaker has no resource ocf:vxha:vxclust, so nothing starts or watches "
			"the daemons.");
		check_remedy(check, "Create it; see ocf_vxha_vxclust(7).");
	}
	check_else_ok(check, "resources.config", "Pacemaker starts and watches vxha on each node.");
}

/* An operation can begin just as a node is lost, and then waits for the whole reconfiguration. */
static void check_outlasts(struct check *check, const struct json_object *resource, const char *key,
			   const char *what)
{
	int64_t timeout_s = fact_number(resource, key), stall_s = check_stall_s(check);
	int64_t loss_s = stall_s + fencing_s(check);

	if (timeout_s < loss_s) {
		check_add(check, timeout_s <= stall_s ? CHECK_ERROR : CHECK_WARNING,
			  "resources.timeouts",
			  "%s of %s is %" PRId64 " s, but the loss of a node can take %" PRId64
			  " s (Corosync %" PRId64 " s, fencing %" PRId64 " s).",
			  what, fact_text(resource, "id"), timeout_s, loss_s, stall_s,
			  loss_s - stall_s);
		check_remedy(check, "Raise it to %" PRId64 " s or more.", loss_s + MARGIN_S);
	}
}

static void check_timeouts(struct check *check, const struct json_object *resource)
{
	int64_t start_s = fact_number(resource, "start_timeout_s");
	int64_t join_s = fact_number(resource, "join_timeout_s");
	int64_t monitor_s = fact_number(resource, "monitor_timeout_s");

	if (join_s > 0) {
		check_outlasts(check, resource, "join_timeout_s", "join_timeout");
	}
	if (start_s <= join_s) {
		check_add(check, CHECK_WARNING, "resources.timeouts",
			  "The start time-out of %s is %" PRId64
			  " s, but its join_timeout is %" PRId64 " s.",
			  fact_text(resource, "id"), start_s, join_s);
		check_remedy(check, "Raise it to %" PRId64 " s or more.", join_s + MARGIN_S);
	}
	check_outlasts(check, resource, "start_timeout_s", "The start time-out");
	check_outlasts(check, resource, "stop_timeout_s", "The stop time-out");
	if (monitor_s > 0 && monitor_s <= MONITOR_LONGEST_S) {
		check_add(check, CHECK_WARNING, "resources.timeouts",
			  "The monitor time-out of %s is %" PRId64
			  " s, but busy daemons may take %d s to answer.",
			  fact_text(resource, "id"), monitor_s, MONITOR_LONGEST_S);
		check_remedy(check, "Raise it to 30 s or more.");
	}
}

void check_resources(struct check *check)
{
	if (!check_needs_pacemaker(check, "resources")) {
		return;
	}
	check_clones(check);
	check_parameters(check);
	check_constraints(check);
	if (fact_count(check->pacemaker, "resources") == 0 ||
	    !check_needs_corosync(check, "resources.timeouts")) {
		return;
	}
	FACT_FOR_EACH (resource, check->pacemaker, "resources") {
		check_timeouts(check, resource);
	}
	check_else_ok(check, "resources.timeouts",
		      "The time-outs outlast the loss of a node (Corosync %" PRId64
		      " s, fencing %" PRId64 " s).",
		      check_stall_s(check), fencing_s(check));
}
