/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxclustadm resourcestate --read: the rounds of the monitor's reads. */
#ifndef VX_AGENT_ADM_MONITOR_H
#define VX_AGENT_ADM_MONITOR_H

#include "agent/adm/monitor_policy.h"

struct monitor_job {
	const char *volumes; /* names with blanks between them; "": those that have a device */
	const char *except;  /* the same, of those that are not read; may be NULL */
	uint64_t end_ms;
	/* Asks the daemons again. The facts are valid until the next call. */
	const struct resource_facts *(*ask)(void *ctx, bool with_disks);
	void *ctx;
};

struct monitor_verdict monitor_run(const struct monitor_job *job);

#endif
