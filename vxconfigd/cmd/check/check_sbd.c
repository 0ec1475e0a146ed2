// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The rules on sbd. Pacemaker never learns that sbd has reset a node: it waits for a time and then
 * assumes so. Its times must therefore be longer than the watchdog's.
 */
#include "vxconfigd/cmd/check/check_rules.h"

#include <inttypes.h>

static bool device_is_sbd(const struct json_object *device)
{
	return check_device_fences(device) &&
	       (fact_is(device, "agent", "fence_sbd") || fact_is(device, "agent", "external/sbd"));
}

static bool has_sbd_device(const struct check *check)
{
	FACT_FOR_EACH (device, check->pacemaker, "fence_devices") {
		if (device_is_sbd(device)) {
			return true;
		}
	}
	return false;
}

/* The header of a disk overrides SBD_WATCHDOG_TIMEOUT. */
static int64_t watchdog_timeout_s(const struct check *check)
{
	FACT_FOR_EACH (disk, check->sbd, "disks") {
		if (fact_is(disk, "error", "")) {
			return fact_number(disk, "watchdog_timeout_s");
		}
	}
	return fact_number(check->sbd, "watchdog_timeout_s");
}

bool check_trusts_watchdog(const struct check *check)
{
	return fact_number(check->pacemaker, "watchdog_timeout_s") != 0;
}

/* A negative value stands for twice SBD_WATCHDOG_TIMEOUT. */
int64_t check_watchdog_wait_s(const struct check *check)
{
	int64_t wait_s = fact_number(check->pacemaker, "watchdog_timeout_s");

	return wait_s < 0 ? 2 * fact_number(check->sbd, "watchdog_timeout_s") : wait_s;
}

static void check_sbd_daemon(struct check *check)
{
	if (fact_is(check->sbd, "state", "running")) {
		check_add(check, CHECK_OK, "sbd.daemon", "sbd is running.");
	} else if (fact_is(check->corosync, "state", "running")) {
		check_add(check, CHECK_ERROR, "sbd.daemon",
			  "Pacemaker fences by sbd, but sbd is not running on this node. The other "
			  "nodes would take it for fenced while it still writes.");
		check_remedy(check, "Run systemctl enable sbd, and restart the cluster on this "
				    "node. That moves or stops the node's services.");
	} else {
		check_add(check, CHECK_SKIPPED, "sbd.daemon", "sbd starts only with Corosync.");
		check_remedy(check, "See the finding cluster.corosync.");
	}
}

static void check_watchdog(struct check *check)
{
	const char *path = fact_text(check->sbd, "watchdog");

	if (!fact_flag(check->sbd, "watchdog_exists")) {
		check_add(check, CHECK_ERROR, "sbd.watchdog",
			  "%s is no watchdog device, so nothing resets this node when it hangs.",
			  path);
		check_remedy(check,
			     "Load the driver of the machine's watchdog, and set SBD_WATCHDOG_DEV "
			     "in %s.",
			     fact_text(check->sbd, "file"));
	} else if (fact_is(check->sbd, "watchdog_identity", "Software Watchdog")) {
		check_add(check, CHECK_WARNING, "sbd.watchdog",
			  "%s is softdog, which does not fire when the kernel itself hangs.", path);
		check_remedy(check, "Use the watchdog of the hardware or of the hypervisor.");
	}
	check_else_ok(check, "sbd.watchdog", "%s resets this node after %" PRId64 " s.", path,
		      watchdog_timeout_s(check));
}

static void check_sbd_disks(struct check *check)
{
	size_t count = fact_count(check->sbd, "disks"), readable = 0;

	FACT_FOR_EACH (disk, check->sbd, "disks") {
		readable += fact_is(disk, "error", "");
	}
	FACT_FOR_EACH (disk, check->sbd, "disks") {
		if (!fact_is(disk, "error", "")) {
			check_add(check, 2 * readable > count ? CHECK_WARNING : CHECK_ERROR,
				  "sbd.disks", "The sbd disk %s cannot be read: %s.",
				  fact_text(disk, "path"), fact_text(disk, "error"));
			check_remedy(check,
				     "Restore the path to it, or correct SBD_DEVICE. A new, unused "
				     "disk needs sbd -d DISK create, which overwrites it.");
		}
	}
	if (count == 0 && has_sbd_device(check)) {
		check_add(
			check, CHECK_ERROR, "sbd.disks",
			"Pacemaker fences through an sbd disk, but sbd on this node watches none.");
		check_remedy(check,
			     "Set SBD_DEVICE in %s, and restart the cluster on this node. That "
			     "moves or stops the node's services.",
			     fact_text(check->sbd, "file"));
	} else if (count > 0) {
		check_else_ok(check, "sbd.disks", "Every sbd disk (%zu) can be read.", count);
	}
}

/* The fence device writes its message and waits for msgwait. */
static void check_msgwait(struct check *check, const struct json_object *disk)
{
	int64_t msgwait_s = fact_number(disk, "msgwait_s");
	int64_t watchdog_s = fact_number(disk, "watchdog_timeout_s");
	int64_t wanted_s = (msgwait_s * 12 + 9) / 10;

	if (msgwait_s < 2 * watchdog_s) {
		check_add(check, msgwait_s <= watchdog_s ? CHECK_ERROR : CHECK_WARNING,
			  "sbd.timeouts",
			  "msgwait of %s is %" PRId64
			  " s, less than twice its watchdog time-out of "
			  "%" PRId64 " s. A node may count as fenced before it is reset.",
			  fact_text(disk, "path"), msgwait_s, watchdog_s);
		check_remedy(check,
			     "Stop the cluster, with all services, and run sbd -d %s -1 %" PRId64
			     " -4 %" PRId64 " create.",
			     fact_text(disk, "path"), watchdog_s, 2 * watchdog_s);
	}
	FACT_FOR_EACH (device, check->pacemaker, "fence_devices") {
		bool own = fact_number(device, "timeout_s") > 0;
		int64_t timeout_s = own ? fact_number(device, "timeout_s")
					: fact_number(check->pacemaker, "fencing_timeout_s");

		if (device_is_sbd(device) && timeout_s < wanted_s) {
			check_add(check, timeout_s <= msgwait_s ? CHECK_ERROR : CHECK_WARNING,
				  "sbd.timeouts",
				  "Fencing by %s times out after %" PRId64
				  " s, but msgwait of %s alone takes %" PRId64 " s.",
				  fact_text(device, "id"), timeout_s, fact_text(disk, "path"),
				  msgwait_s);
			check_remedy(check, "Set %s to at least %" PRId64 "s.",
				     own ? "its pcmk_reboot_timeout"
					 : "the cluster property stonith-timeout",
				     wanted_s);
		}
	}
}

/* Watchdog fencing is safe only if a node that is cut off resets itself. */
static void check_self_fencing(struct check *check)
{
	const struct json_object *corosync = check->corosync;

	if (fact_count(check->sbd, "disks") > 0) {
		check_add(check, has_sbd_device(check) ? CHECK_WARNING : CHECK_ERROR,
			  "sbd.self_fencing",
			  "stonith-watchdog-timeout is set, but sbd keeps a node that is cut off "
			  "running for as long as it reads its disks.");
		check_remedy(check, "Fence with a fence_sbd resource, and remove "
				    "stonith-watchdog-timeout.");
		return;
	}
	if (!fact_flag(check->sbd, "watches_pacemaker")) {
		check_add(
			check, CHECK_ERROR, "sbd.self_fencing",
			"sbd does not watch Pacemaker, so it does not notice the loss of quorum.");
		check_remedy(check, "Set SBD_PACEMAKER=yes in %s.", fact_text(check->sbd, "file"));
	}
	if (fact_flag(corosync, "two_node") && !fact_flag(corosync, "auto_tie_breaker")) {
		check_add(check, CHECK_ERROR, "sbd.self_fencing",
			  "With two_node and no disk, sbd resets the surviving node too.");
		check_remedy(check, "Add a quorum device, a third node or an sbd disk.");
	}
	check_else_ok(check, "sbd.self_fencing", "This node resets itself when it loses quorum.");
}

static void check_watchdog_wait(struct check *check)
{
	int64_t wait_s = check_watchdog_wait_s(check), watchdog_s = watchdog_timeout_s(check);
	int64_t fencing_s = fact_number(check->pacemaker, "fencing_timeout_s");

	if (wait_s < 2 * watchdog_s) {
		check_add(check, wait_s <= watchdog_s ? CHECK_ERROR : CHECK_WARNING, "sbd.timeouts",
			  "stonith-watchdog-timeout is %" PRId64 " s, less than twice the watchdog "
			  "time-out of %" PRId64
			  " s. A node may count as fenced before it is reset.",
			  wait_s, watchdog_s);
		check_remedy(check,
			     "Set the cluster property stonith-watchdog-timeout=%" PRId64 "s.",
			     2 * watchdog_s);
	}
	if (fencing_s <= wait_s) {
		check_add(check, CHECK_WARNING, "sbd.timeouts",
			  "stonith-timeout is %" PRId64 " s, but watchdog fencing takes %" PRId64
			  " s.",
			  fencing_s, wait_s);
		check_remedy(check, "Set the cluster property stonith-timeout=%" PRId64 "s.",
			     (wait_s * 12 + 9) / 10);
	}
}

static void check_against_corosync(struct check *check)
{
	bool diskless = fact_count(check->sbd, "disks") == 0;
	int64_t watchdog_s = watchdog_timeout_s(check);
	int64_t sync_s = fact_number(check->corosync, "qdevice_sync_timeout_ms") / 1000;
	int64_t token_ms = fact_number(check->corosync, "token_ms");

	if (sync_s > watchdog_s) {
		check_add(
			check, diskless ? CHECK_ERROR : CHECK_WARNING, "sbd.timeouts",
			"sbd distrusts quorum, because sync_timeout of the quorum device (%" PRId64
			" s) is above the watchdog time-out (%" PRId64 " s).%s",
			sync_s, watchdog_s,
			diskless ? "" : " The loss of the sbd disks resets every node.");
		check_remedy(check, "Raise the watchdog time-out above %" PRId64 " s.", sync_s);
	}
	if (diskless && token_ms > watchdog_s * 1000) {
		check_add(check, CHECK_WARNING, "sbd.timeouts",
			  "Corosync's token tolerates a pause of %" PRId64
			  " ms, but the watchdog resets the node after %" PRId64 " s.",
			  token_ms, watchdog_s);
		check_remedy(check, "Raise SBD_WATCHDOG_TIMEOUT in %s above the token.",
			     fact_text(check->sbd, "file"));
	}
}

void check_sbd(struct check *check)
{
	if (!check_trusts_watchdog(check) && !has_sbd_device(check) &&
	    !fact_is(check->sbd, "state", "running")) {
		return;
	}
	if (!fact_is(check->sbd, "failure", "")) {
		check_add(check, CHECK_SKIPPED, "sbd", "The settings of sbd could not be read: %s.",
			  fact_text(check->sbd, "failure"));
		check_remedy(check, "Run vxclustadm settings sbd to see why.");
		return;
	}
	check_sbd_daemon(check);
	if (!fact_flag(check->sbd, "configured")) {
		check_add(check, CHECK_ERROR, "sbd", "sbd has no configuration (%s: %s).",
			  fact_text(check->sbd, "file"), fact_text(check->sbd, "file_error"));
		check_remedy(check,
			     "Install sbd, and run pcs stonith sbd enable or crm cluster init sbd. "
			     "That needs a restart of the cluster, with all services.");
		return;
	}
	check_watchdog(check);
	check_sbd_disks(check);
	if (check_trusts_watchdog(check)) {
		check_self_fencing(check);
		check_watchdog_wait(check);
	}
	FACT_FOR_EACH (disk, check->sbd, "disks") {
		if (fact_is(disk, "error", "")) {
			check_msgwait(check, disk);
		}
	}
	check_against_corosync(check);
	check_else_ok(check, "sbd.timeouts", "The time-outs of sbd fit those of the cluster.");
}
