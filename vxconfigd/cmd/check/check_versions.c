// SPDX-License-Identifier: GPL-2.0-or-later
/* The rules on versions: of the running daemons, of the cluster protocol, and of Pacemaker. */
#include "vxconfigd/cmd/check/check_rules.h"

#include <inttypes.h>
#include <stdlib.h>

#include "base/limits.h"

static void check_programs(struct check *check)
{
	static const char *const name[] = { "vxclustd", "vxconfigd", "vxiod" };
	struct check_names replaced = { 0 };
	bool any = false;

	for (size_t i = 0; i < VX_COUNT_OF(name); i++) {
		const struct json_object *daemon = fact_get(check->facts, name[i]);

		any = any || fact_flag(daemon, "running");
		if (fact_flag(daemon, "replaced")) {
			check_names_add(&replaced, name[i]);
		}
	}
	if (replaced.count > 0) {
		check_add(check, CHECK_WARNING, "versions.daemons",
			  "Another build than the installed one is running: %s.", replaced.text);
		check_remedy(check, "Put this node in standby and bring it back, one node at a "
				    "time. The standby moves or stops the node's services.");
	}
	if (any) {
		check_else_ok(check, "versions.daemons", "The daemons run the installed programs.");
	}
}

static void check_protocol(struct check *check)
{
	int64_t protocol = fact_number(check->vxclustd, "protocol");
	struct check_names older = { 0 };

	if (protocol == 0) {
		return; /* this node is in no view */
	}
	FACT_FOR_EACH (member, check->vxclustd, "members") {
		if (fact_number(member, "protocol_max") < VX_PROTOCOL_MAX) {
			check_names_add(&older, fact_text(member, "name"));
		}
	}
	if (protocol > VX_PROTOCOL_MAX) {
		check_add(check, CHECK_ERROR, "versions.protocol",
			  "The cluster runs protocol %" PRId64
			  ", but the installed programs end at "
			  "%d. After a restart this node cannot join.",
			  protocol, VX_PROTOCOL_MAX);
		check_remedy(check, "Install the release that the other nodes run.");
	} else if (older.count > 0) {
		check_add(check, CHECK_WARNING, "versions.protocol",
			  "The cluster runs protocol %" PRId64 " instead of %d, because an older "
			  "vxclustd runs on %s.",
			  protocol, VX_PROTOCOL_MAX, older.text);
		check_remedy(check, "Upgrade and restart those nodes, then run vxdctl upgrade. "
				    "That moves or stops their services.");
	} else if (protocol < VX_PROTOCOL_MAX) {
		check_add(check, CHECK_WARNING, "versions.protocol",
			  "The cluster runs protocol %" PRId64 ", although all members support %d.",
			  protocol, VX_PROTOCOL_MAX);
		check_remedy(check, "Run vxdctl upgrade.");
	}
	check_else_ok(check, "versions.protocol", "The cluster runs protocol %" PRId64 ".",
		      protocol);
}

/* With another major version, vxclustadm usually does not even find its libraries. */
static void check_pacemaker_version(struct check *check)
{
	const char *version = fact_text(check->pacemaker, "version");
	const char *built_for = fact_text(check->pacemaker, "built_for");

	if (fact_flag(check->pacemaker, "not_run")) {
		check_add(check, CHECK_ERROR, "versions.pacemaker", "vxclustadm cannot be run: %s.",
			  fact_text(check->pacemaker, "failure"));
		check_remedy(check, "Install a vxha that was built for the installed Pacemaker.");
	} else if (version[0] == '\0') {
		return; /* cluster.pacemaker says why */
	} else if (strtol(version, NULL, 10) != strtol(built_for, NULL, 10)) {
		check_add(check, CHECK_ERROR, "versions.pacemaker",
			  "Pacemaker %s is installed, but vxha was built for %s.", version,
			  built_for);
		check_remedy(check, "Install a vxha that was built for the installed Pacemaker.");
	}
	check_else_ok(check, "versions.pacemaker",
		      "Pacemaker %s is installed, and vxha was built for %s.", version, built_for);
}

void check_versions(struct check *check)
{
	check_programs(check);
	check_protocol(check);
	check_pacemaker_version(check);
}
