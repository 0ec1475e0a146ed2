// SPDX-License-Identifier: GPL-2.0-or-later
/* The problems of disk groups, their disks and their sites. */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/errors.h"
#include "vxconfigd/cmd/status/problems.h"

void judge_group(struct judge *judge, const struct json_object *group)
{
	const char *name = fact_text(group, "name");

	if (fact_text(group, "moving_to")[0] != '\0') {
		problem(judge, WARNING, "group.moving", group,
			"Disk group %s has a pending move from %s to %s, whose volumes are "
			"stopped.",
			name, fact_text(group, "moving_from"), fact_text(group, "moving_to"));
		remedy(judge, "vxdg recover %s", name);
	}
	if (!fact_is(group, "cut_off", "")) {
		problem(judge, CRITICAL, "group.cut_off", group,
			"The I/O of this node to disk group %s waits: %s.", name,
			fact_text(group, "cut_off"));
		remedy(judge, "Repair the data link. Pacemaker moves the services meanwhile");
	}
	if (!fact_is(group, "state", "disabled")) {
		return;
	}
	problem(judge, CRITICAL, "group.disabled", group, "Disk group %s is disabled: %s.", name,
		fact_is(group, "reason", "") ? "vxconfigd is disabled"
					     : fact_text(group, "reason"));
	if (strstr(fact_text(group, "reason"), vx_strerror(-ENOSPC)) != NULL) { /* D59 */
		remedy(judge,
		       "Add space to the thin pool of its disks; the group then returns by itself");
		return;
	}

	const char *reason = fact_text(group, "reason");
	const char *kind = fact_flag(group, "shared") ? "-s " : "";

	if (strstr(reason, "selectcp") != NULL) { /* The reason has the other way. */
		remedy(judge, "Bring the missing disks back, or choose a side as that says");
		return;
	}
	remedy(judge,
	       reason[0] == '\0' ? "vxdctl enable" : "Bring its disks back, then: vxdg %simport %s",
	       kind, name);
	if (strstr(reason, "configuration copies") != NULL) {
		remedy(judge,
		       "%s. If they cannot return and no other host uses them, give up any writes "
		       "that only they have: vxdg %s-f import %s; pcs resource cleanup",
		       fact_text(judge->last, "remedy"), kind, name);
	}
}

void disk_key(char *key, size_t size, const char *group, const char *disk)
{
	snprintf(key, size, "%s/%s", group, disk);
}

static void judge_paths(struct judge *judge, const struct json_object *disk)
{
	const char *name = fact_text(disk, "name"), *group = fact_text(disk, "group");

	FACT_FOR_EACH (path, disk, "paths") {
		const char *node = fact_text(path, "node");

		if (fact_is(path, "state", "hung")) {
			problem(judge, CRITICAL, "path.hung", disk,
				"Disk %s/%s does not answer on node %s, so I/O to it waits.", group,
				name, node);
			remedy(judge, "Repair the path, or make it fail: multipath -ll");
		} else if (fact_is(path, "state", "down") && fact_is(disk, "state", "partial")) {
			problem(judge, WARNING, "path.down", disk,
				"Node %s cannot access disk %s/%s.", node, group, name);
			remedy(judge, "Repair the path, then on %s: vxdisk scandisks", node);
		}
	}
	if (fact_flag(disk, "slow")) {
		problem(judge, WARNING, "path.slow", disk,
			"Disk %s/%s is slow on this node: each transfer takes seconds.", group,
			name);
		remedy(judge, "Check the load of the array and of its paths: vxstat -g %s -d -i 5",
		       group);
	}
	if (fact_number(disk, "multipath_up") < fact_number(disk, "multipath")) {
		problem(judge, WARNING, "path.multipath", disk,
			"Disk %s/%s has only %s of %s paths on this node.", group, name,
			fact_text(disk, "multipath_up"), fact_text(disk, "multipath"));
		remedy(judge,
		       "Repair the path that multipath -ll or nvme list-subsys shows as failed");
	}
}

static bool is_down_here(const struct judge *judge, const struct json_object *disk)
{
	FACT_FOR_EACH (path, disk, "paths") {
		if (fact_is(path, "node", fact_text(judge->model, "node"))) {
			return fact_is(path, "state", "down");
		}
	}
	return false;
}

static bool group_is_disabled(const struct judge *judge, const char *name)
{
	FACT_FOR_EACH (group, judge->model, "groups") {
		if (fact_is(group, "name", name)) {
			return fact_is(group, "state", "disabled");
		}
	}
	return false;
}

static void judge_failing(struct judge *judge, const struct json_object *disk)
{
	const char *name = fact_text(disk, "name"), *group = fact_text(disk, "group");

	if (!fact_flag(disk, "failing") || fact_is(disk, "state", "failed")) {
		return;
	}
	problem(judge, WARNING, "disk.failing", disk, "Disk %s/%s is failing: it %s.", group, name,
		fact_text(disk, "failing_text"));
	if (fact_is(disk, "failing_reason", "full")) {
		remedy(judge,
		       "Add space to the pool on the array; or remove volumes, and then: vxdisk -g "
		       "%s -o all reclaim %s",
		       group, name);
	} else if (fact_is(disk, "failing_reason", "writes")) {
		remedy(judge, "Make the disk writable again; or: vxevac -g %s %s", group, name);
	} else {
		remedy(judge,
		       "vxevac -g %s %s; or, once it is repaired: vxedit -g %s set failing=off %s",
		       group, name, group, name);
	}
}

void judge_disk(struct judge *judge, const struct json_object *disk)
{
	const char *name = fact_text(disk, "name"), *group = fact_text(disk, "group");
	const bool is_local = fact_text(disk, "host")[0] != '\0';
	const char *export = is_local ? "vxdisk export DEVICE; " : "";
	char key[2 * VX_WORD_MAX];

	if (!fact_is(disk, "state", "online")) {
		disk_key(key, sizeof(key), group, name);
		fact_set_flag(judge->lost, key, true);
		fact_set_flag(judge->failed, key, !fact_is(disk, "state", "partial"));
		fact_set_flag(judge->lost_here, key, is_down_here(judge, disk));
		fact_set_flag(judge->blocking, key,
			      fact_is(disk, "state", "failed") && group_is_disabled(judge, group));
	}
	if (fact_is(disk, "state", "removed")) {
		problem(judge, WARNING, "disk.removed", disk,
			"Disk %s/%s waits for its replacement.", group, name);
		remedy(judge,
		       "vxdisk setup DEVICE; %svxdg -g %s -k adddisk %s=DEVICE; vxrecover -g %s",
		       export, group, name, group);
		return;
	}
	if (fact_is(disk, "history", "diverged")) {
		problem(judge, WARNING, "disk.diverged", disk,
			"Disk %s/%s is not used, because it may have been written apart from the "
			"others.",
			group, name);
		remedy(judge,
		       "To go on with that disk's data, see vxsplitlines -g %s. To give up the "
		       "writes that only it has: vxdg -g %s -k rmdisk %s; vxdisk -f setup DEVICE; "
		       "%svxdg -g %s -k adddisk %s=DEVICE; vxrecover -g %s",
		       group, group, name, export, group, name, group);
		return;
	}
	const struct json_object *host = status_node(judge->model, fact_text(disk, "host"));

	if (fact_is(disk, "state", "failed") && fact_flag(host, "standby") &&
	    fact_is(host, "state", "out")) {
		problem(judge, WARNING, "disk.failed", disk,
			"Disk %s/%s is away, because node %s is in standby.", group, name,
			fact_text(host, "name"));
		remedy(judge, "Bring the node back: pcs node unstandby %s",
		       fact_text(host, "name"));
	} else if (fact_is(disk, "state", "failed")) {
		/* With one path, as in a private group, the fault may be in this node alone. */
		problem(judge, WARNING, "disk.failed", disk, "%s access disk %s/%s.",
			fact_count(disk, "paths") > 1 ? "No node can" : "This node cannot", group,
			name);
		remedy(judge,
		       "Bring %s back, or replace it: vxdisk setup DEVICE; %svxdg -g %s -k rmdisk "
		       "%s; vxdg -g %s -k adddisk %s=DEVICE",
		       is_local ? "the disk or its host" : "it", export, group, name, group, name);
	}
	if (fact_flag(disk, "shipped")) {
		problem(judge, WARNING, "disk.shipped", disk,
			"This node has no path to disk %s/%s, so its I/O is shipped through "
			"another.",
			group, name);
		remedy(judge, "Repair the path. The node uses it again by itself.");
	}
	judge_failing(judge, disk);
	judge_paths(judge, disk);
}

void judge_site(struct judge *judge, const struct json_object *site)
{
	const char *name = fact_text(site, "name"), *group = fact_text(site, "group");

	if (!fact_is(site, "alone", "no")) {
		return;
	}
	problem(judge, WARNING, "site.incomplete", site,
		"Site %s could not carry disk group %s alone: %s.", name, group,
		fact_text(site, "reason"));
	if (fact_is(site, "state", "offline")) {
		remedy(judge, "vxdg -g %s reattachsite %s", group, name);
	} else {
		remedy(judge, "Repair the disks of the site, then: vxrecover -g %s", group);
	}
}
