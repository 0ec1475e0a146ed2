// SPDX-License-Identifier: GPL-2.0-or-later
/* The rules on this node itself: its kernel, vxha.conf, and the daemons that must run on it. */
#include "vxconfigd/cmd/check/check_rules.h"

#include "base/limits.h"

/* vxclustd comes first, because a machine without a cluster does not run it. */
static const char *const daemon_name[] = { "vxclustd", "vxconfigd", "vxiod" };

/* V209: a running vxiod tells its back end. Otherwise this names the one that it would choose. */
static void check_back_end(struct check *check, const char *refusal)
{
	const struct json_object *conf = fact_get(check->facts, "conf");
	const struct json_object *vxiod = fact_get(check->facts, "vxiod");
	const bool has_told = !fact_is(vxiod, "io_backend", "");
	const char *error = has_told ? fact_text(vxiod, "io_uring_error") : refusal;

	if (refusal[0] != '\0' && fact_is(conf, "io_backend", "io_uring")) {
		check_add(check, CHECK_ERROR, "kernel.io_uring",
			  "io_uring cannot be used (%s), and vxha.conf demands it, so vxiod does "
			  "not start.",
			  refusal);
		check_remedy(check, "Set io_backend = auto in vxha.conf.");
	} else if (error[0] != '\0') {
		check_add(check, CHECK_OK, "kernel.io_uring",
			  "The I/O back end is threads, because io_uring cannot be used (%s).",
			  error);
	} else if (fact_is(has_told ? vxiod : conf, "io_backend", "threads")) {
		check_add(check, CHECK_OK, "kernel.io_uring",
			  "The I/O back end is threads, as set in vxha.conf.");
	} else {
		check_add(check, CHECK_OK, "kernel.io_uring",
			  "io_uring is available, and is the I/O back end.");
	}
}

static void check_kernel(struct check *check)
{
	const struct json_object *kernel = fact_get(check->facts, "kernel");

	if (!fact_is(kernel, "failure", "")) {
		check_add(check, CHECK_SKIPPED, "kernel", "The kernel could not be probed: %s.",
			  fact_text(kernel, "failure"));
		check_remedy(check, "Look for hung tasks with dmesg.");
		return;
	}
	check_back_end(check, fact_text(kernel, "io_uring"));
	if (!fact_is(kernel, "fuse", "")) {
		check_add(check, CHECK_ERROR, "kernel.fuse",
			  "/dev/fuse cannot be opened (%s), so volumes get no devices in /dev/vx.",
			  fact_text(kernel, "fuse"));
		check_remedy(check, "Run modprobe fuse, and list fuse in /etc/modules-load.d.");
	}
	check_else_ok(check, "kernel.fuse", "FUSE is available.");
	if (!fact_is(kernel, "loop", "")) {
		check_add(check, CHECK_WARNING, "kernel.loop",
			  "/dev/loop-control cannot be opened (%s), so volumes get no "
			  "block devices.",
			  fact_text(kernel, "loop"));
		check_remedy(check, "Run modprobe loop, and list loop in /etc/modules-load.d.");
	}
	check_else_ok(check, "kernel.loop", "Loop devices are available.");
}

static void check_block_driver(struct check *check)
{
	const struct json_object *vxiod = fact_get(check->facts, "vxiod");
	const char *driver = fact_text(vxiod, "block_driver");
	const char *reason = fact_text(vxiod, "block_driver_reason");

	if (driver[0] != '\0') {
		check_add(check, CHECK_OK, "kernel.block_driver",
			  "Block devices are made by %s%s%s.", driver,
			  reason[0] != '\0' ? ", because " : "", reason);
	} else if (reason[0] != '\0') {
		check_add(check, CHECK_ERROR, "kernel.block_driver",
			  "Volumes get no block devices: %s.", reason);
		check_remedy(check, "Set block_driver = auto in vxha.conf, and restart vxiod. That "
				    "moves or stops the node's services.");
	}
}

static void check_conf_age(struct check *check)
{
	struct check_names older = { 0 };

	for (size_t i = 0; i < VX_COUNT_OF(daemon_name); i++) {
		int64_t started_s =
			fact_number(fact_get(check->facts, daemon_name[i]), "started_s");

		if (started_s > 0 && started_s < fact_number(check->conf, "changed_s")) {
			check_names_add(&older, daemon_name[i]);
		}
	}
	if (older.count > 0) {
		check_add(check, CHECK_WARNING, "conf.file", "%s was changed after %s read it.",
			  fact_text(check->conf, "file"), older.text);
		check_remedy(check,
			     "Put this node in standby and bring it back. For a new `disks` "
			     "line, vxdisk scandisks is enough. The standby moves or stops the "
			     "node's services.");
	}
}

bool check_conf_parses(struct check *check)
{
	if (fact_is(check->conf, "error", "")) {
		return true;
	}
	check_add(check, CHECK_ERROR, "conf.file", "No daemon starts with this file: %s",
		  fact_text(check->conf, "error"));
	check_remedy(check, "Correct %s; see vxha.conf(5).", fact_text(check->conf, "file"));
	return false;
}

static void check_conf(struct check *check)
{
	const struct json_object *conf = check->conf;
	const char *file = fact_text(conf, "file");

	if (!fact_is(conf, "failure", "")) {
		check_add(check, CHECK_ERROR, "conf.file",
			  "vxha.conf, or a directory that its `disks` names, cannot be read: %s.",
			  fact_text(conf, "failure"));
		check_remedy(check, "Look for a file system that hangs.");
		return;
	}
	if (!check_conf_parses(check)) {
		return;
	}
	for (size_t i = 0; fact_word(conf, "warnings", i) != NULL; i++) {
		check_add(check, CHECK_WARNING, "conf.file", "%s", fact_word(conf, "warnings", i));
		check_remedy(check, "Correct %s; see vxha.conf(5).", file);
	}
	check_conf_age(check);
	check_else_ok(check, "conf.file", "%s %s.", file,
		      fact_flag(conf, "missing") ? "does not exist, so the defaults apply"
						 : "is valid");
}

/* Corosync or Pacemaker. A member needs both: without them it can have no other node fenced. */
static void check_service(struct check *check, const struct json_object *service, const char *id,
			  const char *name)
{
	bool member = fact_is(check->vxclustd, "state", "member");

	if (!fact_is(service, "failure", "")) {
		check_add(check, CHECK_SKIPPED, id, "%s could not be asked: %s.", name,
			  fact_text(service, "failure"));
		check_remedy(check, "Run vxclustadm settings by hand to see why.");
	} else if (fact_is(service, "state", "running")) {
		check_add(check, CHECK_OK, id, "%s is running.", name);
	} else if (fact_is(service, "state", "missing")) {
		check_add(check, CHECK_ERROR, id, "The tools of %s are not installed.", name);
		check_remedy(check, "Install %s with its command-line tools.", name);
	} else if (fact_is(service, "state", "silent")) {
		check_add(check, CHECK_ERROR, id, "%s does not answer.", name);
		check_remedy(check, "Read its log. If it hangs, fence this node from another one. "
				    "Its services then restart elsewhere.");
	} else if (member) {
		check_add(check, CHECK_ERROR, id,
			  "%s is not running, although this node is a member. Nothing watches the "
			  "daemons, and sbd without a disk would not reset this node.",
			  name);
		check_remedy(check, "Start it: pcs cluster start, or crm cluster start.");
	} else if (fact_flag(service, "configured")) {
		check_add(check, CHECK_SKIPPED, id,
			  "%s is not running, so only its settings in %s are checked.", name,
			  fact_text(service, "file"));
		check_remedy(check, "Start the cluster: pcs cluster start, or crm cluster start.");
	} else {
		check_add(check, CHECK_SKIPPED, id,
			  "%s is not running and has no configuration (%s: %s).", name,
			  fact_text(service, "file"), fact_text(service, "file_error"));
		check_remedy(check, "Set up and start the cluster: pcs cluster setup --start, or "
				    "crm cluster init.");
	}
}

static void check_daemons(struct check *check)
{
	struct check_names stopped = { 0 };
	bool standalone = check_is_standalone(check);

	for (size_t i = standalone ? 1 : 0; i < VX_COUNT_OF(daemon_name); i++) {
		const struct json_object *daemon = fact_get(check->facts, daemon_name[i]);
		const char *error = fact_text(daemon, "failure");

		error = error[0] != '\0' ? error : fact_text(daemon, "error");
		if (error[0] != '\0') {
			check_add(check, CHECK_ERROR, "cluster.daemons", "%s does not answer (%s).",
				  daemon_name[i], error);
			check_remedy(check,
				     "Read /var/log/vxha/%s.log. vxconfigd -k replaces a hung "
				     "vxconfigd; with a hung vxiod or vxclustd, fence this node. "
				     "Its services then restart elsewhere.",
				     daemon_name[i]);
		} else if (!fact_flag(daemon, "running")) {
			check_names_add(&stopped, daemon_name[i]);
		}
	}
	if (stopped.count == VX_COUNT_OF(daemon_name)) {
		check_add(check, CHECK_SKIPPED, "cluster.daemons", "No daemon of vxha is running.");
		check_remedy(check, "The resource ocf:vxha:vxclust starts them. If it exists, "
				    "crm_mon -1 and vxclustadm nodestate say why it has not.");
	} else if (stopped.count > 0) {
		check_add(check, CHECK_ERROR, "cluster.daemons", "Not running: %s.", stopped.text);
		check_remedy(check, "vxclustadm daemons and crm_mon -1 say why. Start a stopped "
				    "vxconfigd by typing its name.");
	}
	check_else_ok(check, "cluster.daemons", "%svxconfigd and vxiod answer.",
		      standalone ? "" : "vxclustd, ");
}

static void check_membership(struct check *check)
{
	const struct json_object *vxclustd = check->vxclustd;
	size_t members = fact_count(vxclustd, "members");
	size_t nodes = fact_count(check->corosync, "nodes");

	FACT_FOR_EACH (node, fact_get(check->facts, "management"), "nodes") {
		nodes -= nodes > 0 && fact_flag(node, "votes_only");
	}
	if (fact_is(vxclustd, "state", "")) {
		return; /* cluster.daemons says why */
	}
	if (!fact_is(vxclustd, "state", "member")) {
		check_add(check, CHECK_ERROR, "cluster.member",
			  "This node is not a member: %s%s%s.", fact_text(vxclustd, "state"),
			  fact_is(vxclustd, "reason", "") ? "" : ", ",
			  fact_text(vxclustd, "reason"));
		check_remedy(check, "vxclustadm -v nodestate and crm_mon -1 say more.");
	} else if (!fact_is(vxclustd, "detail", "")) {
		check_add(check, CHECK_ERROR, "cluster.member",
			  "I/O is suspended for a reconfiguration: %s.",
			  fact_text(vxclustd, "detail"));
		check_remedy(check, "Check again in a moment. If it lasts, vxclustadm -v nodestate "
				    "says what it waits for.");
	} else if (members < nodes) {
		check_add(
			check, CHECK_WARNING, "cluster.member",
			"Only %zu of %zu nodes are members, so the others' disks are not checked.",
			members, nodes);
		check_remedy(check, "vxclustadm nidmap names them. Run vxdctl check there.");
	}
	check_else_ok(check, "cluster.member", "This node is one of %zu members.", members);
}

bool check_is_standalone(const struct check *check)
{
	const struct json_object *corosync = check->corosync;

	return fact_flag(fact_get(check->facts, "vxiod"), "running") &&
	       !fact_flag(check->vxclustd, "running") && !fact_flag(corosync, "configured") &&
	       (fact_is(corosync, "state", "stopped") || fact_is(corosync, "state", "missing"));
}

bool check_only_votes(const struct check *check)
{
	const struct json_object *management = fact_get(check->facts, "management");

	return fact_flag(check_managed_node(management, fact_text(management, "node")),
			 "votes_only") &&
	       !fact_flag(fact_get(check->facts, "vxiod"), "running") &&
	       !fact_flag(check->vxclustd, "running");
}

void check_node(struct check *check)
{
	if (check_only_votes(check)) {
		check_service(check, check->corosync, "cluster.corosync", "Corosync");
		check_service(check, check->pacemaker, "cluster.pacemaker", "Pacemaker");
		check_add(check, CHECK_OK, "cluster.member",
			  "This node only votes, so it needs no disks and no daemons.");
		return;
	}
	check_kernel(check);
	check_block_driver(check);
	check_conf(check);
	if (check_is_standalone(check)) {
		check_add(check, CHECK_OK, "cluster.corosync",
			  "Corosync is not set up, so this machine has only private disk groups.");
		check_daemons(check);
		return;
	}
	check_service(check, check->corosync, "cluster.corosync", "Corosync");
	check_service(check, check->pacemaker, "cluster.pacemaker", "Pacemaker");
	check_daemons(check);
	check_membership(check);
}
