// SPDX-License-Identifier: GPL-2.0-or-later
/* R56: kills a vxiod or vxconfigd that hangs, because I/O waits for it. */
#include "cpg/node/node_inner.h"

#include <signal.h>

#include "base/log.h"
#include "base/mutant.h"
#include "base/process/daemon.h"
#include "base/timeouts.h"

static const struct {
	const char *name;
	uint32_t limit_ms;
} watched[NODE_CLIENTS] = {
	[NODE_IOD] = { "vxiod", VX_IOD_SILENT_MS },
	[NODE_CONFIGD] = { "vxconfigd", VX_CONFIGD_SILENT_MS },
};

static void watch_check(struct node *node, enum node_client client)
{
	struct node_watch *watch = &node->watch;
	const bool is_needed_alone =
		(client == NODE_CONFIGD || !view_is_settled(node->core)) && !LIFE_MUTANT(R56_ALONE);
	const bool is_needed = view_state(node->core) == VS_MEMBER &&
			       (view_current(node->core)->member_count > 1 || is_needed_alone) &&
			       node->client[client] != NULL;
	const pid_t pid = is_needed ? ipc_peer_pid(node->client[client]) : 0;

	watch->silent_ms[client] = is_needed && watch->pid[client] == pid
					   ? watch->silent_ms[client] + VX_WATCH_TICK_MS
					   : 0;
	if (watch->silent_ms[client] >= watched[client].limit_ms &&
	    daemon_running(watched[client].name) == pid && !LIFE_MUTANT(R56_WATCH)) {
		log_err("%s (pid %d) hangs: no word for %u s; killing it", watched[client].name,
			(int)pid, watch->silent_ms[client] / 1000);
		watch->pid[client] = 0;
		(void)kill(pid, SIGKILL);
	}
}

/* Counting ticks makes a pause of the whole machine one tick. */
static void watch_on_tick(void *ctx)
{
	struct node *node = ctx;

	for (enum node_client client = 0; client < NODE_CLIENTS; client++) {
		watch_check(node, client);
	}
	loop_timer_set(node->loop, &node->watch.timer, VX_WATCH_TICK_MS, watch_on_tick, node);
}

void node_watch_hear(struct node *node, enum node_client client)
{
	struct node_watch *watch = &node->watch;

	watch->silent_ms[client] = 0;
	watch->pid[client] = ipc_peer_pid(node->client[client]);
	if (!watch->timer.armed) {
		loop_timer_set(node->loop, &watch->timer, VX_WATCH_TICK_MS, watch_on_tick, node);
	}
}
