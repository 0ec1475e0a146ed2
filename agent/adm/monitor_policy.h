/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V201: what the monitor of a disk group makes of volumes that cannot be read. It fails only for
 * what a restart or a move to another node would repair (V79). Pure.
 */
#ifndef VX_AGENT_ADM_MONITOR_POLICY_H
#define VX_AGENT_ADM_MONITOR_POLICY_H

#include "agent/adm/adm_resource.h"

#define MONITOR_VOLUMES_MAX 10
#define MONITOR_ROUNDS_MAX 15 /* of a second: a disk that is back is used within ten */
#define MONITOR_SCAN_ROUND 5  /* From this one on, the facts have the disks of all nodes. */

/* The volumes that have failed each read so far. */
struct monitor_reads {
	struct monitor_read {
		char volume[VX_WORD_MAX + 1];
		int error; /* -ETIMEDOUT: the read has not ended */
	} failed[MONITOR_VOLUMES_MAX];
	size_t count;
	unsigned int round; /* 0 before the first read */
};

enum monitor_result {
	MONITOR_AGAIN, /* Read those volumes again in a second. */
	MONITOR_OK,
	MONITOR_DEGRADED,
	MONITOR_DISABLED, /* The group is, which the agent judges as it does without reads. */
	MONITOR_FAILED,
};

struct monitor_verdict {
	enum monitor_result result;
	char text[2 * VX_REASON_MAX];
};

/* The facts are newer than the reads. The last round never gets MONITOR_AGAIN. */
struct monitor_verdict monitor_judge(const struct resource_facts *facts,
				     const struct monitor_reads *reads);
const char *monitor_result_word(enum monitor_result result);

#endif
