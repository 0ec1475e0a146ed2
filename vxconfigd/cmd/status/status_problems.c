// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The rules that find in the model what needs attention. A problem is critical if I/O fails or
 * waits or data is being damaged, and otherwise a warning. The ids are stable, and vxstatus(8)
 * lists them.
 */
#include <errno.h>
#include <stdarg.h>
#include <string.h>

#include "base/device/file_systems.h"
#include "base/errors.h"
#include "base/text.h"
#include "vxconfigd/cmd/check/check_rules.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/status/status_model.h"

#define LONG_FREEZE_MS 10000
#define NAMED_VOLUMES_MAX 3
#define BACKUP_OVERDUE_S (INT64_C(2) * 86400) /* as in the alert VxhaBackupOld */
#define BACKUP_LONGEST_S (INT64_C(20) * 3600) /* as in vxha-backup@.service */
#define SHELL_SPECIAL " !\"#$&'()*;<>?[\\]`{|}"
#define START_NODE "pcs cluster start, or crm cluster start; after a standby: pcs node unstandby"

/* From the worst to the best. */
enum severity { CRITICAL, UNKNOWN, WARNING, SEVERITY_COUNT };

static const char *const severity_word[] = { "critical", "unknown", "warning" };

struct judge {
	const struct json_object *model;
	struct json_object *found; /* a list of problems for each severity */
	struct json_object *last;  /* the newest problem */
	/* These have "GROUP/DISK" for each disk that some member, or this node, cannot access. */
	struct json_object *lost, *lost_here;
	struct json_object *failed;   /* the same for those that no member can access, */
	struct json_object *blocking; /* and for such disks of disabled groups */
};

int status_code(const char *health)
{
	static const char *const words[] = { "ok", "warning", "critical" };
	int code = 0;

	while (code < (int)VX_COUNT_OF(words) && strcmp(health, words[code]) != 0) {
		code++;
	}
	return code;
}

static void set_formatted(struct json_object *problem, const char *key, const char *format,
			  va_list arguments)
{
	char text[2 * VX_REASON_MAX];

	vsnprintf(text, sizeof(text), format, arguments);
	json_add_text(problem, key, text);
}

/* object is an item of the model, or NULL. remedy() must follow. */
__attribute__((format(printf, 5, 6))) static void problem(struct judge *judge,
							  enum severity severity, const char *id,
							  const struct json_object *object,
							  const char *format, ...)
{
	const char *group = fact_text(object, "group");
	va_list arguments;

	judge->last = fact_add_item(judge->found, severity_word[severity]);
	json_add_text(judge->last, "id", id);
	json_add_text(judge->last, "severity", severity_word[severity]);
	fact_set_text(judge->last, "object", "%s%s%s", group, group[0] != '\0' ? "/" : "",
		      fact_text(object, "name"));
	va_start(arguments, format);
	set_formatted(judge->last, "text", format, arguments);
	va_end(arguments);
}

__attribute__((format(printf, 2, 3))) static void remedy(struct judge *judge, const char *format,
							 ...)
{
	va_list arguments;

	va_start(arguments, format);
	set_formatted(judge->last, "remedy", format, arguments);
	va_end(arguments);
}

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

/* Returns false if there is nothing more to judge. */
static bool judge_daemons(struct judge *judge)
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

static void judge_cluster(struct judge *judge)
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
				: "The cluster has no quorum, so I/O to shared volumes waits.");
		remedy(judge,
		       "Start the missing nodes, or repair the network: corosync-quorumtool");
	} else if (!fact_is(cluster, "state", "member")) {
		problem(judge, WARNING, "cluster.changing", NULL, "This node is %s%s%s.",
			fact_text(cluster, "state"), colon, why);
		remedy(judge, "If that lasts: vxclustadm -v nodestate");
	} else if (fact_flag(cluster, "frozen")) {
		char subject[VX_REASON_MAX];

		describe_freeze(judge, subject, sizeof(subject));
		problem(judge, freeze_ms >= LONG_FREEZE_MS ? CRITICAL : WARNING, "cluster.frozen",
			NULL, "%s waits for a reconfiguration%s%s.", subject, colon, why);
		remedy(judge, "If that lasts: vxclustadm -v nodestate; pcs stonith history");
	}
}

/* The rules are those of vxdctl check. Without Pacemaker, unsafe-none is the only way to run. */
static void judge_settings(struct judge *judge)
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

static void judge_node(struct judge *judge, const struct json_object *node)
{
	const char *name = fact_text(node, "name");

	if (fact_is(node, "state", "out") && !fact_flag(node, "local") &&
	    !fact_flag(node, "votes_only")) {
		problem(judge, WARNING, "node.out", node, "Node %s is not in the cluster.", name);
		remedy(judge, "On %s: " START_NODE " %s", name, name);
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

static void judge_management(struct judge *judge)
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

static void judge_link(struct judge *judge, const struct json_object *link)
{
	if (!fact_is(link, "text", "")) {
		problem(judge, WARNING, "link.down", link, "%s", fact_text(link, "text"));
		remedy(judge, "%s", fact_text(link, "remedy"));
	}
}

static void judge_group(struct judge *judge, const struct json_object *group)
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
	remedy(judge,
	       fact_is(group, "reason", "") ? "vxdctl enable"
					    : "Bring its disks back, then: vxdg %simport %s",
	       fact_flag(group, "shared") ? "-s " : "", name);
}

static void disk_key(char *key, size_t size, const char *group, const char *disk)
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

static void judge_disk(struct judge *judge, const struct json_object *disk)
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
		remedy(judge, "vxsplitlines -g %s; vxdisk list", group);
		return;
	}
	if (fact_is(disk, "state", "failed")) {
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

/* Returns the name of a disk of the plex that is in the set, or NULL. */
static const char *plex_lost_disk(const struct json_object *set, const struct json_object *volume,
				  const struct json_object *plex)
{
	char key[2 * VX_WORD_MAX];

	FACT_FOR_EACH (subdisk, plex, "subdisks") {
		disk_key(key, sizeof(key), fact_text(volume, "group"), fact_text(subdisk, "disk"));
		if (fact_flag(set, key)) {
			return fact_text(subdisk, "disk");
		}
	}
	return NULL;
}

/*
 * Returns the name of an inaccessible disk that keeps a plex of the volume from use, or NULL. A
 * plex that is still attached serves the volume, unless no member can access its disk.
 */
static const char *volume_lost_disk(const struct judge *judge, const struct json_object *volume)
{
	const char *disk = NULL;

	FACT_FOR_EACH (plex, volume, "plexes") {
		disk = disk
			       ?: plex_lost_disk(fact_is(plex, "state", "active") ? judge->failed
										  : judge->lost,
						 volume, plex);
	}
	return disk;
}

static bool node_is_other_member(const struct judge *judge, const char *name)
{
	FACT_FOR_EACH (node, judge->model, "nodes") {
		if (fact_is(node, "name", name)) {
			return fact_is(node, "state", "member") && !fact_flag(node, "local");
		}
	}
	return false;
}

/* Returns a member to which no data link works, if that explains why the disk is inaccessible. */
static const char *disk_cut_node(const struct judge *judge, const struct json_object *volume,
				 const char *name)
{
	const char *host = "", *node = NULL;

	FACT_FOR_EACH (disk, judge->model, "disks") {
		if (fact_is(disk, "name", name) &&
		    fact_is(disk, "group", fact_text(volume, "group"))) {
			host = fact_text(disk, "host");
		}
	}

	char key[2 * VX_WORD_MAX];

	disk_key(key, sizeof(key), fact_text(volume, "group"), name);

	const bool works_here =
		fact_is(judge->model, "node", host) && !fact_flag(judge->lost_here, key);

	FACT_FOR_EACH (link, judge->model, "data_links") {
		if (fact_is(link, "state", "down") && !fact_flag(link, "node_is_reached") &&
		    node_is_other_member(judge, fact_text(link, "node")) &&
		    (works_here || fact_is(link, "node", host))) {
			node = fact_text(link, "node");
		}
	}
	return node;
}

static void judge_unreadable(struct judge *judge, const struct json_object *volume)
{
	if (fact_number(volume, "unreadable_bytes") > 0) {
		problem(judge, WARNING, "volume.unreadable", volume,
			"Volume %s/%s has lost the data of these sectors: %.200s.",
			fact_text(volume, "group"), fact_text(volume, "name"),
			fact_text(volume, "unreadable_sectors"));
		remedy(judge, "Restore the files that they belong to, or overwrite them");
	}
}

/* Other nodes may use a volume of which this node reaches no up-to-date mirror. */
static void judge_access(struct judge *judge, const struct json_object *volume)
{
	const char *disk = NULL;

	FACT_FOR_EACH (plex, volume, "plexes") {
		if (fact_is(plex, "state", "active") && !fact_flag(plex, "log")) {
			disk = plex_lost_disk(judge->lost_here, volume, plex);
			if (disk == NULL) {
				return;
			}
		}
	}
	if (disk != NULL && fact_is(volume, "state", "started")) {
		problem(judge, CRITICAL, "volume.unreachable", volume,
			"This node can access no up-to-date mirror of volume %s/%s.",
			fact_text(volume, "group"), fact_text(volume, "name"));
		if (disk_cut_node(judge, volume, disk) != NULL) {
			remedy(judge, "Repair the data link to node %s",
			       disk_cut_node(judge, volume, disk));
		} else {
			remedy(judge, "Repair the path to disk %s, then: vxdisk scandisks", disk);
		}
	}
}

/* A write that a plex has missed ends only when the detach is committed. */
static void judge_writes(struct judge *judge, const struct json_object *volume)
{
	const char *disk = NULL;

	FACT_FOR_EACH (plex, volume, "plexes") {
		if (disk == NULL && fact_is(plex, "state", "active")) {
			disk = plex_lost_disk(judge->blocking, volume, plex);
		}
	}
	if (disk != NULL && fact_is(volume, "state", "started")) {
		problem(judge, CRITICAL, "volume.blocked", volume,
			"Writes to volume %s/%s wait: its disabled group cannot detach disk %s.",
			fact_text(volume, "group"), fact_text(volume, "name"), disk);
		remedy(judge, "Bring the disks of the group back");
	}
}

/* Returns a site of the volume's group that a command has detached, or NULL. */
static const char *offline_site(const struct judge *judge, const struct json_object *volume)
{
	FACT_FOR_EACH (site, judge->model, "sites") {
		if (fact_is(site, "state", "offline") &&
		    fact_is(site, "group", fact_text(volume, "group"))) {
			return fact_text(site, "name");
		}
	}
	return NULL;
}

static void remedy_recover(struct judge *judge, const struct json_object *volume)
{
	const char *name = fact_text(volume, "name"), *group = fact_text(volume, "group");
	const char *disk = volume_lost_disk(judge, volume);
	const char *cut_node = disk != NULL ? disk_cut_node(judge, volume, disk) : NULL;
	const char *site = offline_site(judge, volume);

	if (site != NULL && (disk == NULL || fact_text(volume, "absent_host")[0] != '\0')) {
		remedy(judge,
		       "When all nodes and disks of site %s are back: vxdg -g %s reattachsite %s",
		       site, group, site);
	} else if (cut_node != NULL) {
		remedy(judge, "Repair the data link to node %s, then: vxrecover -g %s %s", cut_node,
		       group, name);
	} else if (fact_text(volume, "absent_host")[0] != '\0') {
		remedy(judge, "Bring node %s back; its mirror is then updated by itself",
		       fact_text(volume, "absent_host"));
	} else if (disk != NULL) {
		remedy(judge, "Repair disk %s, then: vxrecover -g %s %s", disk, group, name);
	} else {
		remedy(judge, "vxrecover -g %s %s", group, name);
	}
}

/* V195. A new mirror goes to another domain, and the removal then takes one that shares its own. */
static void judge_placement(struct judge *judge, const struct json_object *volume)
{
	const char *name = fact_text(volume, "name"), *group = fact_text(volume, "group");

	if (fact_is(volume, "common_domain", "") || !fact_is(volume, "parent", "") ||
	    !fact_is(volume, "state", "started")) {
		return;
	}
	problem(judge, WARNING, "volume.colocated", volume,
		"All mirrors of volume %s/%s depend on %s.", group, name,
		fact_text(volume, "common_domain"));
	remedy(judge,
	       "With free space elsewhere: vxassist -g %s mirror %s; when that copy has ended: "
	       "vxassist -g %s remove mirror %s",
	       group, name, group, name);
}

/* vxrecover has no plex to copy from, so the administrator must choose one. */
static void judge_unstartable(struct judge *judge, const struct json_object *volume)
{
	const char *name = fact_text(volume, "name"), *group = fact_text(volume, "group");

	problem(judge, CRITICAL, "volume.failed", volume,
		"Volume %s/%s cannot start, because it has no up-to-date mirror.", group, name);
	if (volume_lost_disk(judge, volume) != NULL) {
		remedy_recover(judge, volume);
		return;
	}
	remedy(judge,
	       "Choose the plex with the newest data (see vxmend(8)), then: vxmend -g %s fix clean "
	       "PLEX; "
	       "vxrecover -g %s -s %s",
	       group, group, name);
}

/* Returns true if the two mounts are of one file system, and damage it or what one of them reads.
 */
static bool mounts_conflict(const struct json_object *one, const struct json_object *other)
{
	return !fact_is(one, "node", fact_text(other, "node")) &&
	       fact_number(one, "offset_bytes") == fact_number(other, "offset_bytes") &&
	       !file_system_is_for_clusters(fact_text(one, "type")) && !fact_flag(one, "read_only");
}

static void judge_mounts(struct judge *judge, const struct json_object *volume)
{
	FACT_FOR_EACH (one, volume, "mounts") {
		FACT_FOR_EACH (other, volume, "mounts") {
			if (!mounts_conflict(one, other)) {
				continue;
			}
			problem(judge, CRITICAL, "volume.mounted_twice", volume,
				"The %s file system of volume %s/%s is for one host, but is "
				"mounted on "
				"%s (%s) and on %s (%s).",
				fact_text(one, "type"), fact_text(volume, "group"),
				fact_text(volume, "name"), fact_text(one, "node"),
				fact_text(one, "path"), fact_text(other, "node"),
				fact_text(other, "path"));
			remedy(judge,
			       "On each node: umount DIRECTORY; check it with fsck -f or "
			       "xfs_repair; "
			       "then prevent a second mount: vxvol -g %s set exclusive=on %s",
			       fact_text(volume, "group"), fact_text(volume, "name"));
			return;
		}
	}
}

static void judge_backup(struct judge *judge, const struct json_object *volume)
{
	const char *name = fact_text(volume, "name"), *group = fact_text(volume, "group");

	if (fact_get(volume, "restoring_backup") != NULL) { /* No backup of it can be made. */
		problem(judge, CRITICAL, "backup.restoring", volume,
			"Volume %s/%s cannot be opened, because the restore of backup %s is "
			"unfinished.",
			group, name, fact_text(volume, "restoring_backup"));
		remedy(judge,
		       "Unless it is still running, repeat the same command: vxbackup restore");
		return;
	}
	if (fact_flag(volume, "backup_failed")) {
		const char *directory = fact_text(volume, "backup_failed_directory");
		const bool is_word =
			directory[0] == '/' && strpbrk(directory, SHELL_SPECIAL) == NULL;

		problem(judge, WARNING, "backup.failed", volume,
			"The last backup of volume %s/%s has failed, or one was found damaged.",
			group, name);
		remedy(judge,
		       "Repeat it, which prints the cause: vxbackup make %s; or, if those "
		       "backups have ended: vxassist -g %s removetag %s %s",
		       is_word ? directory : "DIRECTORY", group, name,
		       fact_text(volume, "backup_failed_tag"));
	} else if (fact_number(volume, "backup_unfinished_s") > BACKUP_LONGEST_S) {
		problem(judge, WARNING, "backup.failed", volume,
			"A backup of volume %s/%s began %lld hours ago, and still has the snapshot "
			"%s.",
			group, name, (long long)fact_number(volume, "backup_unfinished_s") / 3600,
			fact_text(volume, "backup_snapshot"));
		remedy(judge, "Unless it is still running, repeat it: vxbackup make DIRECTORY");
	}
	if (fact_number(volume, "backup_age_s") > BACKUP_OVERDUE_S) {
		problem(judge, WARNING, "backup.overdue", volume,
			"The last backup of volume %s/%s is %lld hours old.", group, name,
			(long long)fact_number(volume, "backup_age_s") / 3600);
		remedy(judge,
		       "vxbackup -g %s make DIRECTORY %s; or, if its backups have ended: "
		       "vxassist -g %s removetag %s vxbackup",
		       group, name, group, name);
	}
}

/* The problems of subvolumes are reported for their layered volume. */
static void judge_volume(struct judge *judge, const struct json_object *volume)
{
	const char *name = fact_text(volume, "name"), *group = fact_text(volume, "group");

	if (fact_text(volume, "undecided")[0] != '\0') {
		problem(judge, CRITICAL, "volume.undecided", volume,
			"Volume %s/%s cannot start: its backup cannot know which of the plexes %s "
			"is current.",
			group, name, fact_text(volume, "undecided"));
		remedy(judge,
		       "vxvol -g %s verify %s; if they differ, look at each (see vxmend(8)), then: "
		       "vxmend -g %s fix clean PLEX; vxrecover -g %s -s",
		       group, name, group, group);
		return;
	}
	if (!fact_is(volume, "parent", "")) {
		return;
	}
	if (fact_text(volume, "awaited_host")[0] != '\0') {
		problem(judge, CRITICAL, "volume.waiting", volume,
			"Volume %s/%s is stopped, because host %s is away with its data.", group,
			name, fact_text(volume, "awaited_host"));
		remedy(judge, "Bring node %s back; the volume then starts by itself",
		       fact_text(volume, "awaited_host"));
	} else if (fact_is(volume, "state", "failed") &&
		   fact_text(volume, "waits_for")[0] != '\0') {
		problem(judge, CRITICAL, "volume.failed", volume,
			"Volume %s/%s cannot be read, because its restore needs volume %s.", group,
			name, fact_text(volume, "waits_for"));
		remedy(judge,
		       "Bring that volume back; or: vxsnap -g %s restore %s source=OTHER-SNAPSHOT",
		       group, name);
	} else if (fact_is(volume, "state", "failed")) {
		problem(judge, CRITICAL, "volume.failed", volume,
			"Volume %s/%s has no up-to-date mirror that can be read.", group, name);
		remedy_recover(judge, volume);
	} else if (fact_is(volume, "redundancy", "degraded") &&
		   fact_number(volume, "mirrors_up_to_date") == 0) {
		judge_unstartable(judge, volume);
	} else if (!fact_is(volume, "device_error", "")) {
		problem(judge, CRITICAL, "volume.device", volume,
			"Volume %s/%s has no device here: %s.", group, name,
			fact_text(volume, "device_error"));
		remedy(judge, "Remove the cause, then: vxvol -g %s stop %s; vxvol -g %s start %s",
		       group, name, group, name);
	} else if (fact_is(volume, "redundancy", "degraded")) {
		bool logs =
			fact_number(volume, "mirrors_up_to_date") == fact_number(volume, "mirrors");

		problem(judge, WARNING, "volume.degraded", volume,
			"Volume %s/%s has only %s of %s %s.", group, name,
			fact_text(volume, logs ? "logs_attached" : "mirrors_up_to_date"),
			fact_text(volume, logs ? "logs" : "mirrors"), logs ? "logs" : "mirrors");
		remedy_recover(judge, volume);
	} else if (fact_is(volume, "redundancy", "rebuilding")) {
		problem(judge, WARNING, "volume.rebuilding", volume,
			"Volume %s/%s is not redundant until its copy is complete.", group, name);
		remedy(judge, "Wait: vxtask monitor");
	} else if (fact_flag(volume, "needs_sync") && fact_is(volume, "state", "started")) {
		problem(judge, WARNING, "volume.unsynced", volume,
			"The mirrors of volume %s/%s may differ, and no resync runs.", group, name);
		remedy_recover(judge, volume);
	} else if (fact_number(volume, "mismatches") > fact_number(volume, "decayed") &&
		   fact_number(volume, "mirrors") > 1) {
		problem(judge, WARNING, "volume.mismatch", volume,
			"The last verification found that the mirrors of volume %s/%s differ.",
			group, name);
		remedy(judge, "See where: vxvol -g %s verify %s", group, name);
	}
	if (fact_number(volume, "decayed") > 0) {
		problem(judge, WARNING, "volume.decayed", volume,
			"Volume %s/%s has data that no longer matches its checksums on any mirror.",
			group, name);
		remedy(judge, "See where, and restore it from a backup: vxvol -g %s verify %s",
		       group, name);
	}
	if (fact_is(volume, "relayout", "stopped") || fact_is(volume, "relayout", "waiting")) {
		const char *obstacle = fact_text(volume, "relayout_obstacle");

		problem(judge, WARNING, "volume.relayout", volume,
			"The relayout of volume %s/%s does not go on%s%s.", group, name,
			obstacle[0] != '\0' ? ": " : "", obstacle);
		remedy(judge, "See why: vxrelayout -g %s status %s", group, name);
	}
}

static void judge_snapshot(struct judge *judge, const struct json_object *snapshot)
{
	const char *name = fact_text(snapshot, "name"), *group = fact_text(snapshot, "group");

	if (fact_is(snapshot, "state", "invalid")) {
		problem(judge, WARNING, "snapshot.invalid", snapshot,
			"Snapshot %s/%s is invalid: %s.", group, name,
			fact_text(snapshot, "reason"));
		remedy(judge, "vxsnap -g %s refresh %s; or: vxedit -g %s -rf rm %s", group, name,
		       group, name);
	} else if (fact_is(snapshot, "state", "unreachable")) {
		problem(judge, WARNING, "snapshot.unreachable", snapshot,
			"Snapshot %s/%s cannot be read: %s.", group, name,
			fact_text(snapshot, "reason"));
		remedy(judge,
		       "Bring the disks back, or start that volume, before the origin is written");
	}
}

static void judge_restore(struct judge *judge, const struct json_object *restore)
{
	const char *name = fact_text(restore, "name"), *group = fact_text(restore, "group");

	if (fact_is(restore, "state", "invalid")) {
		problem(judge, CRITICAL, "restore.invalid", restore,
			"Volume %s/%s cannot be read, because its restore has failed: %s.", group,
			name, fact_text(restore, "reason"));
		remedy(judge,
		       "vxsnap -g %s restore %s source=SNAPSHOT; or keep what its plexes hold: "
		       "vxsnap -g %s -f dis %s",
		       group, name, group, name);
	} else if (fact_is(restore, "state", "stopped")) {
		problem(judge, WARNING, "restore.stopped", restore,
			"Volume %s/%s is stopped before the end of its restore, so writes to %s "
			"fail.",
			group, name, fact_text(restore, "source"));
		remedy(judge, "vxvol -g %s start %s", group, name);
	}
}

static void judge_site(struct judge *judge, const struct json_object *site)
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

static void judge_cache(struct judge *judge, const struct json_object *cache)
{
	const char *name = fact_text(cache, "name"), *group = fact_text(cache, "group");
	const bool grows_later =
		fact_flag(fact_get(judge->model, "cluster"), "frozen") &&
		fact_flag(cache, "autogrow") &&
		fact_number(cache, "limit_bytes") > fact_number(cache, "size_bytes");

	if (fact_is(cache, "state", "full") && grows_later) {
		problem(judge, WARNING, "cache.full", cache,
			"Cache %s/%s is %s%% full, and can grow only after the reconfiguration. "
			"Writes that need room there wait until then.",
			group, name, fact_text(cache, "percent"));
	} else if (fact_is(cache, "state", "full")) {
		problem(judge, WARNING, "cache.full", cache,
			"Cache %s/%s is %s%% full and does not grow, so its oldest snapshot will "
			"become invalid.",
			group, name, fact_text(cache, "percent"));
		remedy(judge, "vxcache -g %s growcacheby %s SIZE; or remove a snapshot", group,
		       name);
	} else if (fact_is(cache, "state", "low")) {
		problem(judge, WARNING, "cache.low", cache,
			"Cache %s/%s has used %d%% of the space to which it can grow.", group, name,
			(int)(100 * fact_number(cache, "used_bytes") /
			      fact_number(cache, "limit_bytes")));
		remedy(judge,
		       "vxcache -g %s set maxautogrow=SIZE %s; or add a disk, or remove a snapshot",
		       group, name);
	}
}

static void judge_task(struct judge *judge, const struct json_object *task)
{
	if (fact_is(task, "state", "paused")) {
		problem(judge, WARNING, "task.paused", NULL, "The copy in volume %s/%s is paused.",
			fact_text(task, "group"), fact_text(task, "volume"));
		remedy(judge, "vxtask resume %s", fact_text(task, "id"));
	}
}

void status_add_problems(struct json_object *model)
{
	static const struct {
		const char *list;
		void (*rule)(struct judge *judge, const struct json_object *item);
	} rules[] = {
		{ "volumes", judge_mounts },	 { "nodes", judge_node },
		{ "groups", judge_group },	 { "data_links", judge_link },
		{ "disks", judge_disk },	 { "volumes", judge_access },
		{ "volumes", judge_writes },	 { "volumes", judge_volume },
		{ "volumes", judge_unreadable }, { "tasks", judge_task },
		{ "snapshots", judge_snapshot }, { "restores", judge_restore },
		{ "caches", judge_cache },	 { "sites", judge_site },
		{ "volumes", judge_placement },	 { "volumes", judge_backup },
	};
	struct judge judge = {
		.model = model,
		.found = facts_new(),
		.lost = facts_new(),
		.lost_here = facts_new(),
		.failed = facts_new(),
		.blocking = facts_new(),
	};
	struct json_object *problems = fact_get(model, "problems");

	if (judge_daemons(&judge)) {
		judge_cluster(&judge);
		for (size_t i = 0; i < VX_COUNT_OF(rules); i++) {
			FACT_FOR_EACH (item, model, rules[i].list) {
				rules[i].rule(&judge, item);
			}
		}
	}
	judge_settings(&judge);
	judge_management(&judge);
	for (enum severity severity = 0; severity < SEVERITY_COUNT; severity++) {
		const char *word = severity_word[severity];

		for (size_t i = 0; i < fact_count(judge.found, word); i++) {
			json_object_array_add(problems,
					      json_object_get(fact_item(judge.found, word, i)));
		}
	}
	if (fact_count(model, "problems") > 0) {
		json_add_text(model, "health",
			      fact_text(fact_item(model, "problems", 0), "severity"));
	}
	json_object_put(judge.found);
	json_object_put(judge.lost);
	json_object_put(judge.lost_here);
	json_object_put(judge.failed);
	json_object_put(judge.blocking);
}
