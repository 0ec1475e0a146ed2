/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The AgentX session with snmpd. Only this module calls net-snmp, and only vxsnmpd links
 * it. The library has global state, so a process has one session.
 */
#ifndef VX_AGENT_SNMP_AGENTX_H
#define VX_AGENT_SNMP_AGENTX_H

#include <stddef.h>

#include "agent/snmp/mib.h"
#include "agent/snmp/trap.h"

#define AGENTX_DEFAULT_SOCKET "/var/agentx/master"

struct agentx {
	const struct mib *mib;
	const char *socket;
	bool connected;
};

/* 0 or -EIO. snmpd need not run: agentx_wait() connects whenever the session is down. */
[[nodiscard]] int agentx_start(struct agentx *agentx);
void agentx_stop(struct agentx *agentx);

/*
 * Waits until snmpd or one of fds has input, a signal comes, or the time is over, and answers the
 * requests of snmpd. A negative descriptor is left out.
 */
void agentx_wait(const int *fds, size_t count, unsigned int timeout_ms, bool *out_readable);

/* Returns false without memory. The session must be connected. */
[[nodiscard]] bool agentx_send(const struct trap *trap);

#endif
