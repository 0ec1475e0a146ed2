/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The decisions of the resource agent vxdg (V79, V201). Pure.
 *
 * The facts are key=value lines: those of "vxclustadm resourcestate", and those that the agent
 * knows of its resource. vxclustadm(8) lists both. Of two lines with one key the later counts.
 */
#ifndef VX_AGENT_ADM_GROUP_VERDICT_H
#define VX_AGENT_ADM_GROUP_VERDICT_H

#include "base/limits.h"

/* An exit code of OCF, or what the agent is to do before it asks again. */
enum verdict_status {
	VERDICT_SUCCESS = 0,
	VERDICT_FAILED = 1,
	VERDICT_NOT_RUNNING = 7,
	VERDICT_ASK_AGAIN = 101,
	VERDICT_READ = 102,
	VERDICT_START_CONFIGD = 103,
	VERDICT_DEGRADED = 190,
};

struct group_verdict {
	enum verdict_status status;
	char reason[4 * VX_REASON_MAX];
};

struct group_verdict group_judge_monitor(const char *facts);
/* Fails if no import or activation can succeed on this node, or if it would change the group's
 * kind. */
struct group_verdict group_judge_start(const char *facts);
/* Judges a start that has activated the group, and has read its volumes. */
struct group_verdict group_judge_started(const char *facts);
/* Succeeds if this node can do no I/O to the group, whoever has ended that. */
struct group_verdict group_judge_stopped(const char *facts);

#endif
