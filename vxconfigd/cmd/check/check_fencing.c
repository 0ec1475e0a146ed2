// SPDX-License-Identifier: GPL-2.0-or-later
/* The rules on fencing: it is enabled, and it covers every node and every disk. */
#include "vxconfigd/cmd/check/check_rules.h"

#include <string.h>
#include <strings.h>

/* fence_kdump only confirms a crash, and fence_heuristics_ping only vetoes another device. */
bool check_device_fences(const struct json_object *device)
{
	return !fact_flag(device, "disabled") && !fact_is(device, "agent", "fence_kdump") &&
	       !fact_is(device, "agent", "fence_heuristics_ping");
}

static bool device_reserves(const struct json_object *device)
{
	return fact_is(device, "agent", "fence_scsi") || fact_is(device, "agent", "fence_mpath");
}

/* A device without a list of hosts leaves it to its agent which nodes it can fence. */
static bool device_covers(const struct json_object *device, const char *node)
{
	for (size_t i = 0; fact_word(device, "hosts", i) != NULL; i++) {
		if (strcasecmp(fact_word(device, "hosts", i), node) == 0) {
			return true;
		}
	}
	return fact_count(device, "hosts") == 0;
}

/* A fence_watchdog resource limits watchdog fencing to its hosts, and does nothing by itself. */
static bool node_is_covered(const struct check *check, const char *node)
{
	bool watchdog = check_trusts_watchdog(check);

	FACT_FOR_EACH (device, check->pacemaker, "fence_devices") {
		if (fact_is(device, "agent", "fence_watchdog")) {
			watchdog = watchdog && device_covers(device, node);
		} else if (check_device_fences(device) && device_covers(device, node)) {
			return true;
		}
	}
	return watchdog;
}

/* R24: the fencer knows a node by its name in the CIB. */
static const char *node_name(const struct check *check, const struct json_object *node)
{
	FACT_FOR_EACH (known, check->pacemaker, "nodes") {
		if (fact_number(known, "id") == fact_number(node, "id")) {
			return fact_text(known, "name");
		}
	}
	return fact_text(node, "name");
}

void check_fencing_enabled(struct check *check)
{
	if (fact_is(check->conf, "fencing", "unsafe-none")) {
		check_add(check, CHECK_ERROR, "fencing.enabled",
			  "With `fencing = unsafe-none`, a node that is only cut off damages the "
			  "volumes.");
		check_remedy(check,
			     "Remove that line from %s, then put this node in standby and bring it "
			     "back. The standby moves or stops the node's services.",
			     fact_text(check->conf, "file"));
	}
	if (!fact_flag(check->pacemaker, "configured")) {
		return;
	}
	if (!fact_flag(check->pacemaker, "fencing_enabled")) {
		check_add(check, CHECK_ERROR, "fencing.enabled",
			  "Fencing is disabled in Pacemaker, so no node can join, and the loss of "
			  "one freezes the volumes.");
		check_remedy(check, "Run pcs property set stonith-enabled=true, or crm configure "
				    "property stonith-enabled=true. If fencing-enabled is set, "
				    "set that property instead.");
	}
	check_else_ok(check, "fencing.enabled", "Fencing is enabled.");
}

static void check_devices(struct check *check)
{
	bool listed = fact_count(check->corosync, "nodes") > 0;
	struct check_names uncovered = { 0 }, methods = { 0 }, unlisted = { 0 };

	FACT_FOR_EACH (node, listed ? check->corosync : check->pacemaker, "nodes") {
		if (!node_is_covered(check, node_name(check, node))) {
			check_names_add(&uncovered, node_name(check, node));
		}
	}
	if (uncovered.count > 0) {
		check_add(check, CHECK_ERROR, "fencing.devices",
			  "No fence device covers %s. After the loss of such a node, the volumes "
			  "stay frozen on all others.",
			  uncovered.text);
		check_remedy(check, "Create or enable a fence device, or add the node to its "
				    "pcmk_host_list or pcmk_host_map. With fence_scsi or "
				    "fence_mpath, that can restart all services.");
	}
	FACT_FOR_EACH (device, check->pacemaker, "fence_devices") {
		if (!check_device_fences(device) || fact_is(device, "agent", "fence_watchdog")) {
			continue;
		}
		check_names_add(&methods, fact_text(device, "id"));
		if (fact_count(device, "hosts") == 0) {
			check_names_add(&unlisted, fact_text(device, "id"));
		}
		if (!fact_is(device, "failed_on", "")) {
			check_add(check, CHECK_WARNING, "fencing.devices",
				  "Fence device %s has failed on %s.", fact_text(device, "id"),
				  fact_text(device, "failed_on"));
			check_remedy(
				check,
				"crm_mon -1 says why. Mend it, then run crm_resource --cleanup "
				"--resource %s.",
				fact_text(device, "id"));
		}
	}
	if (check_trusts_watchdog(check)) {
		check_names_add(&methods, "the watchdog");
	}
	if (unlisted.count > 0) {
		check_else_ok(
			check, "fencing.devices",
			"Nodes are fenced by %s. The agent of %s decides which nodes it covers.",
			methods.text, unlisted.text);
	}
	check_else_ok(check, "fencing.devices", "Every node can be fenced, by %s.", methods.text);
}

/* With two_node both sides of a cut have quorum, and each fences the other. */
static void check_race(struct check *check)
{
	bool delayed = fact_number(check->pacemaker, "priority_delay_s") > 0;
	bool registers_again = false;

	if (!fact_flag(check->corosync, "two_node") ||
	    fact_count(check->pacemaker, "fence_devices") == 0) {
		return;
	}
	FACT_FOR_EACH (device, check->pacemaker, "fence_devices") {
		if (!check_device_fences(device)) {
			continue;
		}
		/* With fence_mpath, a node whose key was removed cannot remove the other one's. */
		delayed = delayed || fact_number(device, "delay_s") > 0 ||
			  fact_is(device, "agent", "fence_mpath");
		registers_again = registers_again || fact_is(device, "agent", "fence_scsi");
	}
	/* No delay helps here, because the fenced node keeps running. */
	if (registers_again &&
	    fact_flag(fact_get(check->facts, "coverage"), "reservation_fencing")) {
		check_add(check, CHECK_ERROR, "fencing.race",
			  "After a cut, both nodes can win: from fence-agents 4.13 on, fence_scsi "
			  "registers a fenced node again when that node fences the other one.");
		check_remedy(check, "Add a quorum device, or use fence_mpath or fencing that ends "
				    "the node.");
	} else if (!delayed) {
		check_add(check, CHECK_WARNING, "fencing.race",
			  "After a cut, both nodes can fence each other at the same moment.");
		check_remedy(check, "Give the fence device pcmk_delay_base for one node, or "
				    "pcmk_delay_max; or add a quorum device. A new parameter of "
				    "fence_scsi or fence_mpath can restart all services.");
	}
	check_else_ok(check, "fencing.race", "After a cut, only one node wins the race to fence.");
}

/* A node that was fenced by reservations lives on, and can still write to every other disk. */
static void check_coverage(struct check *check)
{
	const struct json_object *coverage = fact_get(check->facts, "coverage");
	bool reserves = false;

	FACT_FOR_EACH (device, check->pacemaker, "fence_devices") {
		reserves = reserves || (check_device_fences(device) && device_reserves(device));
	}
	if (reserves && !fact_is(coverage, "failure", "")) {
		check_add(check, CHECK_SKIPPED, "fencing.disks",
			  "It is not known which disks the reservations cover: %s.",
			  fact_text(coverage, "failure"));
		check_remedy(check, "Run vxclustadm coverage when vxconfigd runs.");
		return;
	}
	FACT_FOR_EACH (disk, coverage, "disks") {
		const char *reason = fact_text(disk, "reason"); /* "WHAT; REMEDY" */
		size_t length = strcspn(reason, ";");

		if (!fact_flag(disk, "covered")) {
			check_add(check, CHECK_ERROR, "fencing.disks",
				  "Device %s of group %s %.*s.", fact_text(disk, "device"),
				  fact_text(disk, "group"), (int)length, reason);
			check_remedy(check, "So that fencing protects it,%s.",
				     reason[length] != '\0' ? reason + length + 1
							    : " see vxclustadm coverage");
		}
	}
	if (fact_flag(coverage, "reservation_fencing")) {
		check_else_ok(check, "fencing.disks",
			      "The reservations cover every disk of the cluster (%zu).",
			      fact_count(coverage, "disks"));
	}
	check_else_ok(check, "fencing.disks",
		      "No fencing relies on reservations for single disks.");
}

static void check_keys(struct check *check)
{
	FACT_FOR_EACH (device, check->pacemaker, "fence_devices") {
		if (check_device_fences(device) && fact_flag(device, "keys_by_position")) {
			check_add(check, CHECK_WARNING, "fencing.keys",
				  "Fence device %s makes each key from the node's place in "
				  "Corosync's list. After the removal of a node it removes the "
				  "wrong key.",
				  fact_text(device, "id"));
			check_remedy(check, "Set key_value=hash on the device. Pacemaker then "
					    "unfences each node and restarts the resources.");
		}
	}
}

/* R27: a queued write of a fenced node can land when that node is unfenced. */
static void check_queues(struct check *check)
{
	struct check_names disks = { 0 };

	FACT_FOR_EACH (disk, check->storage, "disks") {
		if (fact_flag(disk, "queues") && !fact_is(disk, "group", "")) {
			check_names_add(&disks, fact_text(disk, "name"));
		}
	}
	if (disks.count > 0 &&
	    fact_flag(fact_get(check->facts, "coverage"), "reservation_fencing")) {
		check_add(check, CHECK_WARNING, "fencing.queues",
			  "Multipath queues the writes to %s while no path is up. After a fencing "
			  "by reservations, such a write can land late.",
			  disks.text);
		check_remedy(check, "Set `no_path_retry fail` in the section `overrides` of "
				    "/etc/multipath.conf, and run multipathd reconfigure.");
	}
}

void check_fencing(struct check *check)
{
	check_fencing_enabled(check);
	if (check_needs_pacemaker(check, "fencing")) {
		check_devices(check);
		check_coverage(check);
		check_keys(check);
		check_queues(check);
		check_race(check);
	}
}
