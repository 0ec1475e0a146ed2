// SPDX-License-Identifier: GPL-2.0-or-later
/* The decisions of the resource agent vxdg. */
#include "agent/adm/group_verdict.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

struct value {
	char text[2 * VX_REASON_MAX];
};

/* A key that is missing has an empty value. The text lasts until the end of the statement. */
#define FACT(key) (fact_find(facts, key).text)
#define IS(key, word) (strcmp(FACT(key), word) == 0)

static struct value fact_find(const char *facts, const char *key)
{
	const size_t key_length = strlen(key);
	struct value value = { "" };

	for (const char *line = facts; *line != '\0';) {
		const size_t length = strcspn(line, "\n");

		if (strncmp(line, key, key_length) == 0 && line[key_length] == '=') {
			snprintf(value.text, sizeof(value.text), "%.*s",
				 (int)(length - key_length - 1), line + key_length + 1);
		}
		line += length + (line[length] != '\0');
	}
	return value;
}

static struct group_verdict plain(enum verdict_status status)
{
	return (struct group_verdict){ .status = status };
}

/* The reason begins with the group's name, and the cause comes before the advice. */
__attribute__((format(printf, 3, 4))) static struct group_verdict
say(const char *facts, enum verdict_status status, const char *format, ...)
{
	struct group_verdict verdict = { .status = status };
	const int length =
		snprintf(verdict.reason, sizeof(verdict.reason), "disk group %s ", FACT("name"));
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(verdict.reason + length, sizeof(verdict.reason) - length, format, arguments);
	va_end(arguments);
	return verdict;
}

static struct group_verdict pass_on(const char *facts, enum verdict_status status, const char *key)
{
	struct group_verdict verdict = { .status = status };

	snprintf(verdict.reason, sizeof(verdict.reason), "%s", FACT(key));
	return verdict;
}

static bool daemon_ails(const char *facts, const char *daemon)
{
	return IS(daemon, "stopped") || IS(daemon, "hung");
}

/* What should run is gone. That is a failure only after a start. */
static struct group_verdict gone(const char *facts, struct group_verdict failure)
{
	return IS("started", "yes") && !IS("probe", "yes") ? failure : plain(VERDICT_NOT_RUNNING);
}

static const char *mode_name(const char *facts, const char *key)
{
	static const char *const names[][2] = { { "ew", "exclusive-write" },
						{ "sw", "shared-write" },
						{ "sr", "shared-read" },
						{ "ro", "read-only" } };

	for (size_t i = 0; i < VX_COUNT_OF(names); i++) {
		if (IS(key, names[i][0])) {
			return names[i][1];
		}
	}
	return "off";
}

/* Fails if the group that has the name is not the one that the resource is for. */
static struct group_verdict judge_identity(const char *facts)
{
	const bool is_private = IS("private", "yes");

	if (IS("group", "other")) {
		struct group_verdict verdict = { .status = VERDICT_FAILED };

		snprintf(verdict.reason, sizeof(verdict.reason),
			 "%s, but this resource is for the group %.31s with the id %.63s; deport "
			 "that group, or correct dgid",
			 FACT("group_text"), FACT("name"), FACT("dgid"));
		return verdict;
	}
	if (IS("group", "enabled") && IS("shared", is_private ? "yes" : "no")) {
		return say(facts, VERDICT_FAILED, "is %s, but this resource %s private=1",
			   is_private ? "shared" : "private", is_private ? "has" : "lacks");
	}
	return plain(VERDICT_SUCCESS);
}

/* vxconfigd is missing, mute or disabled. I/O goes on for as long as vxiod has the volumes. */
static struct group_verdict judge_unknown(const char *facts, const char *why)
{
	if (IS("mapped", "no")) {
		return gone(facts, say(facts, VERDICT_FAILED, "has no volume here, and %s", why));
	}
	return IS("reconfiguring", "yes")
		       ? plain(VERDICT_SUCCESS)
		       : say(facts, VERDICT_DEGRADED, "works, its state is not known: %s", why);
}

/* A stop would bring back no disk. It would take the volumes from their users, or have this node
 * fenced. */
static struct group_verdict judge_disabled(const char *facts)
{
	if ((IS("probe", "yes") || !IS("started", "yes")) && IS("mapped", "no")) {
		return plain(VERDICT_NOT_RUNNING);
	}
	if (IS("private", "yes")) {
		return IS("awaits_disks", "yes")
			       ? say(facts, VERDICT_DEGRADED,
				     "waits for its disks, which no other node is known to access")
			       : say(facts, VERDICT_FAILED,
				     "is disabled on this node; vxdg list %s says why",
				     FACT("name"));
	}
	return IS("reconfiguring", "yes") ? plain(VERDICT_SUCCESS)
					  : say(facts, VERDICT_DEGRADED,
						"is disabled until enough of its disks are seen; "
						"vxdg -s import %s says why",
						FACT("name"));
}

static struct group_verdict judge_read(const char *facts)
{
	if (IS("verdict", "disabled")) {
		return judge_disabled(facts);
	}
	return IS("verdict", "ok")
		       ? plain(VERDICT_SUCCESS)
		       : pass_on(facts,
				 IS("verdict", "degraded") ? VERDICT_DEGRADED : VERDICT_FAILED,
				 "verdict_text");
}

/* Pacemaker shows a degraded resource, and stops or moves nothing. */
static struct group_verdict judge_health(const char *facts)
{
	if (!IS("activation", FACT("wanted")) && !IS("activation", "")) {
		return say(facts, VERDICT_DEGRADED,
			   "stays %s; vxdg -g %s set activation=%s says why",
			   mode_name(facts, "activation"), FACT("name"), FACT("wanted"));
	}
	if (IS("activation", "off")) {
		return plain(VERDICT_SUCCESS);
	}
	if (!IS("left", "")) {
		return say(facts, VERDICT_DEGRADED, "works without: %s (then vxvol -g %s startall)",
			   FACT("left"), FACT("name"));
	}
	if (IS("degraded", "yes")) {
		return say(facts, VERDICT_DEGRADED, "works with less redundancy: %s",
			   FACT("degraded_text"));
	}
	if (!IS("verdict", "") && !IS("invalid_volumes", "")) {
		return say(facts, VERDICT_DEGRADED,
			   "has invalid snapshots or failed restores (vxstatus): %s",
			   FACT("invalid_volumes"));
	}
	return plain(VERDICT_SUCCESS);
}

static struct group_verdict judge_enabled(const char *facts)
{
	/* An edit that could not take effect leaves the mode that the agent has last set. */
	if (!IS("activation", FACT("wanted")) && !IS("activation", FACT("applied"))) {
		return IS("activation", "off")
			       ? gone(facts,
				      say(facts, VERDICT_FAILED, "is not activated on this node"))
			       : say(facts, VERDICT_FAILED, "is activated as %s, not as %s",
				     mode_name(facts, "activation"), mode_name(facts, "wanted"));
	}
	/* The failure makes Pacemaker stop and start the resource, which starts the volumes. */
	if (IS("private", "yes") && !IS("started", "yes") && IS("idle", "yes") &&
	    IS("start_volumes", "yes")) {
		return say(facts, VERDICT_FAILED,
			   "was imported by hand, and none of its volumes is started");
	}
	if (!IS("activation", "off") && (IS("deep", "yes") || !IS("cut_off", ""))) {
		return plain(VERDICT_READ);
	}
	return judge_health(facts);
}

struct group_verdict group_judge_monitor(const char *facts)
{
	if (!IS("verdict", "")) {
		return IS("verdict", "ok") ? judge_health(facts) : judge_read(facts);
	}
	if (daemon_ails(facts, "vxiod")) {
		const struct group_verdict failure = pass_on(facts, VERDICT_FAILED, "vxiod_text");

		return IS("vxiod", "hung") && IS("started", "yes") ? failure : gone(facts, failure);
	}
	/* A node with only private groups has no vxclustd that would restart it. */
	if (IS("private", "yes") && IS("started", "yes") && IS("vxconfigd", "stopped") &&
	    IS("has_died", "yes")) {
		return plain(VERDICT_START_CONFIGD);
	}
	if (daemon_ails(facts, "vxconfigd")) {
		return judge_unknown(facts, FACT("vxconfigd_text"));
	}
	if (IS("mode", "disabled")) {
		return judge_unknown(facts, "vxconfigd is disabled (vxdctl enable)");
	}
	/* A group is so for a moment after a restart of vxconfigd. */
	if ((IS("group", "absent") || IS("group", "disabled")) && !IS("probe", "yes") &&
	    !IS("confirmed", "yes")) {
		return plain(VERDICT_ASK_AGAIN);
	}
	if (IS("group", "absent")) {
		return gone(facts, say(facts, VERDICT_FAILED, "is not imported"));
	}
	if (IS("group", "unknown")) {
		return judge_unknown(facts, FACT("group_text"));
	}

	const struct group_verdict identity = judge_identity(facts);

	if (identity.status != VERDICT_SUCCESS) {
		return identity;
	}
	return IS("group", "enabled") ? judge_enabled(facts) : judge_disabled(facts);
}

/* Only the resource vxclust starts vxiod and vxclustd, and Pacemaker does not get to that
 * meanwhile. */
struct group_verdict group_judge_start(const char *facts)
{
	const char *why_key = daemon_ails(facts, "vxiod")      ? "vxiod_text"
			      : daemon_ails(facts, "vxclustd") ? "vxclustd_text"
			      : IS("vxconfigd", "hung")	       ? "vxconfigd_text"
							       : NULL;

	if (!IS("private", "yes") && why_key != NULL) {
		return say(facts, VERDICT_FAILED, "cannot be activated: %s", FACT(why_key));
	}
	if (!IS("private", "yes") && IS("node", "out")) {
		return say(facts, VERDICT_FAILED,
			   "cannot be activated: this node is not in the cluster: %s",
			   FACT("node_text"));
	}
	return judge_identity(facts);
}

/* A node that cannot read what others can is no place for the services of the group. */
struct group_verdict group_judge_started(const char *facts)
{
	struct group_verdict verdict = judge_read(facts);

	if (verdict.status == VERDICT_DEGRADED && IS("group", "disabled") &&
	    !IS("private", "yes")) {
		verdict.status = VERDICT_FAILED;
	}
	if (verdict.status != VERDICT_SUCCESS && verdict.status != VERDICT_DEGRADED) {
		verdict.status = VERDICT_FAILED;
		return verdict;
	}
	return IS("missing_devices", "")
		       ? plain(VERDICT_SUCCESS)
		       : say(facts, VERDICT_ASK_AGAIN, "has no device yet for: %s",
			     FACT("missing_devices"));
}

struct group_verdict group_judge_stopped(const char *facts)
{
	const bool has_left = IS("vxiod", "stopped") || IS("vxclustd", "stopped") ||
			      (IS("node", "out") && IS("mapped", "no"));
	const bool is_off = IS("group", "enabled") ? IS("activation", "off")
						   : IS("group", "absent") && IS("mapped", "no");
	const bool is_other = judge_identity(facts).status != VERDICT_SUCCESS;

	return plain(has_left || is_off || is_other ? VERDICT_SUCCESS : VERDICT_FAILED);
}
