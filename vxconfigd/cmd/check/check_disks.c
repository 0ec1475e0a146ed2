// SPDX-License-Identifier: GPL-2.0-or-later
/* The rules on disk groups, their disks, and the paths to them. */
#include "vxconfigd/cmd/check/check_rules.h"

#include <inttypes.h>

#include "base/limits.h"

/* Multipath also needs time to send the failed writes again. */
#define FAILOVER_MARGIN_S 2

static void check_patterns(struct check *check)
{
	const char *patterns = fact_text(check->conf, "patterns");
	int64_t devices = fact_number(check->conf, "devices");

	if (fact_get(check->conf, "devices") == NULL) {
		return; /* conf.file says why */
	}
	if (devices == 0) {
		check_add(check, CHECK_ERROR, "disks.devices", "No device matches `disks = %s`.",
			  patterns);
		check_remedy(check, "Attach the shared disks, or correct `disks` in %s.",
			     fact_text(check->conf, "file"));
	}
	check_else_ok(check, "disks.devices", "`disks = %s` matches %" PRId64 " device%s.",
		      patterns, devices, devices == 1 ? "" : "s");
}

static void check_groups(struct check *check)
{
	struct check_names enabled = { 0 };

	FACT_FOR_EACH (group, check->storage, "groups") {
		if (fact_is(group, "disabled", "")) {
			check_names_add(&enabled, fact_text(group, "name"));
			continue;
		}
		check_add(check, CHECK_ERROR, "disks.groups", "Disk group %s is disabled: %s.",
			  fact_text(group, "name"), fact_text(group, "disabled"));
		check_remedy(
			check,
			"Bring its disks back; vxdg list %s and vxdisk path --nodes show them.",
			fact_text(group, "name"));
	}
	if (enabled.count > 0) {
		check_else_ok(check, "disks.groups", "Enabled: %s.", enabled.text);
	}
	check_else_ok(check, "disks.groups", "No disk group is imported.");
}

static void check_reach(struct check *check)
{
	struct check_names silent = check_names_of(check->storage, "silent_nodes");

	FACT_FOR_EACH (disk, check->storage, "disks") {
		struct check_names nodes = check_names_of(disk, "missing_on");

		if (nodes.count == 0) {
			continue;
		}
		if (fact_is(disk, "group", "")) {
			check_add(
				check, CHECK_WARNING, "disks.paths",
				"Disk %s, which is in no imported group, is not accessible on %s.",
				fact_text(disk, "name"), nodes.text);
		} else {
			check_add(check, CHECK_ERROR, "disks.paths",
				  "Disk %s of group %s is not accessible on %s.",
				  fact_text(disk, "name"), fact_text(disk, "group"), nodes.text);
		}
		check_remedy(check,
			     "Check the cables, the LUN mapping and `disks` in vxha.conf "
			     "there. Then run vxdctl enable, and vxrecover for detached plexes.");
	}
	if (silent.count > 0) {
		check_add(check, CHECK_SKIPPED, "disks.paths",
			  "No report on the disks came from %s.", silent.text);
		check_remedy(check, "Run vxdctl check there.");
	}
	if (fact_count(check->storage, "disks") == 0) {
		check_else_ok(check, "disks.paths", "No disk has been set up yet.");
	}
	check_else_ok(check, "disks.paths", "Every disk that is set up (%zu) is accessible on %s.",
		      fact_count(check->storage, "disks"),
		      check_names_of(check->storage, "nodes").text);
}

static void check_multipath(struct check *check)
{
	size_t maps = 0;

	FACT_FOR_EACH (disk, check->storage, "disks") {
		int64_t paths = fact_number(disk, "paths"), up = fact_number(disk, "paths_up");

		if (!fact_flag(disk, "multipath")) {
			continue;
		}
		maps++;
		if (up < paths || up < 2) {
			check_add(check, up == 0 ? CHECK_ERROR : CHECK_WARNING, "disks.multipath",
				  "Disk %s has %" PRId64 " of %" PRId64 " paths up on this node.",
				  fact_text(disk, "name"), up, paths);
			check_remedy(check, "Restore or add a path; multipath -ll or nvme "
					    "list-subsys shows them.");
		}
	}
	if (maps > 0) {
		check_else_ok(check, "disks.multipath",
			      "Every multipath disk (%zu) has all its paths up on this node.",
			      maps);
	}
}

/* V54, V172: the limits must outlast a switch of paths. 0 means that a key sets no limit. */
static void check_failover(struct check *check)
{
	static const char *const keys[] = { "io_timeout_s", "mirror_timeout_s" };
	const char *slowest = NULL;
	int64_t failover_s = 0;

	FACT_FOR_EACH (disk, check->storage, "disks") {
		if (fact_number(disk, "failover_s") > failover_s) {
			failover_s = fact_number(disk, "failover_s");
			slowest = fact_text(disk, "name");
		}
	}
	if (slowest == NULL) {
		return;
	}
	for (size_t i = 0; i < VX_COUNT_OF(keys); i++) {
		int64_t limit_s = fact_number(check->conf, keys[i]);

		if (limit_s == 0 || limit_s >= failover_s + FAILOVER_MARGIN_S) {
			continue;
		}
		check_add(check, CHECK_WARNING, "disks.failover",
			  "Multipath needs up to %" PRId64 " s to leave a silent path of disk %s, "
			  "but %s is %" PRId64 ". The loss of one path could detach a mirror.",
			  failover_s, slowest, keys[i], limit_s);
		check_remedy(check,
			     "Set %s = %" PRId64 " in %s. Or shorten fast_io_fail_tmo in "
			     "multipath.conf, and noop_out_interval and noop_out_timeout of iSCSI.",
			     keys[i], failover_s + 5, fact_text(check->conf, "file"));
		return;
	}
	check_else_ok(check, "disks.failover",
		      "Multipath leaves a silent path within %" PRId64 " s, which costs no mirror.",
		      failover_s);
}

static void check_logs(struct check *check)
{
	FACT_FOR_EACH (volume, check->storage, "unlogged") {
		const char *group = fact_text(volume, "group"), *name = fact_text(volume, "name");

		check_add(check, CHECK_WARNING, "volumes.logs",
			  "Volume %s/%s has no dirty region log, so all of it is copied after the "
			  "crash of any node.",
			  group, name);
		check_remedy(check, "Run vxassist -g %s addlog %s.", group, name);
	}
}

/* V238 */
static void check_sharing(struct check *check)
{
	FACT_FOR_EACH (group, check->storage, "groups") {
		const char *name = fact_text(group, "name");
		struct check_names names = { 0 };

		FACT_FOR_EACH (volume, check->storage, "volumes") {
			if (fact_flag(volume, "undeclared") && fact_is(volume, "group", name)) {
				check_names_add(&names, fact_text(volume, "name"));
			}
		}
		if (names.count > 0) {
			check_add(check, CHECK_WARNING, "volumes.sharing",
				  "All nodes can write these volumes of disk group %s at once, but "
				  "they were never declared shared: %s.",
				  name, names.text);
			check_remedy(check,
				     "Run vxvol -g %s set exclusive=on VOLUME, or exclusive=off if "
				     "its programs are made for shared disks.",
				     name);
		}
	}
}

void check_disks(struct check *check)
{
	check_patterns(check);
	if (!fact_is(check->storage, "failure", "")) {
		check_add(check, CHECK_SKIPPED, "disks.paths",
			  "vxconfigd could not be asked which nodes reach the disks: %s.",
			  fact_text(check->storage, "failure"));
		check_remedy(check, "See the finding cluster.daemons.");
		return;
	}
	check_groups(check);
	check_sharing(check);
	check_reach(check);
	check_multipath(check);
	check_failover(check);
	check_logs(check);
}
