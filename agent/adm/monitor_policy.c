// SPDX-License-Identifier: GPL-2.0-or-later
/* What the monitor of a disk group makes of volumes that cannot be read. */
#include "agent/adm/monitor_policy.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "agent/adm/volume_access.h"
#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/text.h"

#define RECONFIGURATION_ROUNDS 3

const char *monitor_result_word(enum monitor_result result)
{
	static const char *const words[] = {
		[MONITOR_AGAIN] = "again",	 [MONITOR_OK] = "ok",
		[MONITOR_DEGRADED] = "degraded", [MONITOR_DISABLED] = "disabled",
		[MONITOR_FAILED] = "failed",
	};

	return words[result];
}

/* Returns why no other node could read the volume either, or NULL. */
static const char *shared_cause(const Vx__GroupInfo *group, const uint8_t *access,
				const struct monitor_read *read)
{
	const Vx__Vol *vol = resource_find_volume(group->config, read->volume);

	if (vol == NULL) {
		return "in io_test (remove the names that the group does not have)";
	}

	const uint8_t of_volume = volume_access_of(group->config, vol, access);

	if (of_volume == ACCESS_NO_NODE) {
		return group->n_unreachable_host > 0
			       ? "with data on a host that no data link leads to (vxstatus)"
			       : "with data on a disk that no node sees (vxdisk path --nodes)";
	}
	return of_volume == 0 && read->error == -EIO
		       ? "that a restart or a move would not repair (vxstatus)"
		       : NULL;
}

static bool fails_everywhere(const struct resource_facts *facts, const Vx__GroupInfo *group,
			     const struct monitor_reads *reads, char *out_text, size_t size)
{
	uint8_t *access = volume_access_collect(facts->disks, group);
	const char *cause = "";

	for (size_t i = 0; cause != NULL && i < reads->count; i++) {
		cause = shared_cause(group, access, &reads->failed[i]);
	}
	free(access);
	if (cause == NULL) {
		return false;
	}
	text_append(out_text, size, "disk group %s has unreadable volumes %s:", facts->group,
		    cause);
	for (size_t i = 0; i < reads->count; i++) {
		text_append(out_text, size, " %s", reads->failed[i].volume);
	}
	return true;
}

static enum monitor_result judge_failed_reads(const struct resource_facts *facts,
					      const Vx__GroupInfo *group,
					      const struct monitor_reads *reads, char *out_text,
					      size_t size)
{
	const struct monitor_read *last = &reads->failed[reads->count - 1];
	const bool hangs = last->error == -ETIMEDOUT;

	/* I/O stands still in a reconfiguration. A failed read starts one, whose result counts. */
	if (resource_is_reconfiguring(facts)) {
		return hangs || reads->round >= RECONFIGURATION_ROUNDS ? MONITOR_OK : MONITOR_AGAIN;
	}
	if (group != NULL && strncmp(group->state, "enabled", strlen("enabled")) != 0) {
		return MONITOR_DISABLED;
	}
	if (hangs && group != NULL && group->n_unreachable_host > 0) {
		text_append(out_text, size,
			    "disk group %s waits for a data link to node %s (vxstatus)",
			    facts->group, group->unreachable_host[0]);
		return MONITOR_DEGRADED;
	}
	if (!hangs && group != NULL && facts->disks != NULL &&
	    fails_everywhere(facts, group, reads, out_text, size)) {
		return MONITOR_DEGRADED;
	}
	if (!hangs && reads->round < MONITOR_ROUNDS_MAX) {
		return MONITOR_AGAIN;
	}
	text_append(out_text, size, "volume %s of disk group %s cannot be read: %s", last->volume,
		    facts->group, hangs ? "no answer" : strerror(-last->error));
	return MONITOR_FAILED;
}

struct monitor_verdict monitor_judge(const struct resource_facts *facts,
				     const struct monitor_reads *reads)
{
	const Vx__GroupInfo *group = resource_find_group(facts->groups, facts->group);
	struct monitor_verdict verdict = { .result = MONITOR_OK };

	/* T35: the reads of such a node may still succeed, but its writes wait. */
	if (group != NULL && group->cut_off[0] != '\0' && !LIFE_MUTANT(V201_LOSER)) {
		verdict.result = MONITOR_FAILED;
		text_append(verdict.text, sizeof(verdict.text), "disk group %s: %s", facts->group,
			    group->cut_off);
	} else if (reads->count > 0) {
		verdict.result =
			judge_failed_reads(facts, group, reads, verdict.text, sizeof(verdict.text));
	} else if (reads->round == 0 && !resource_is_reconfiguring(facts)) {
		verdict.result = MONITOR_AGAIN;
	}
	return verdict;
}
