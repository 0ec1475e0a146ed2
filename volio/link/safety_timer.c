// SPDX-License-Identifier: GPL-2.0-or-later
/* vxiod kills a vxclustd that hangs (R29). */
#include "volio/link/safety_timer.h"

#include <signal.h>
#include <sys/param.h>

#include "base/process/daemon.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/timeouts.h"
#include "volio/link/cluster_own.h"

static void safety_ask(struct cluster *cluster)
{
	Vx__AdmQuery query = VX__ADM_QUERY__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	msg.body_case = VX__IPC__BODY_ADM_QUERY;
	msg.adm_query = &query;
	cluster->owes_answer = ipc_client_send(cluster->client, &msg) == 0;
}

static void safety_expire(const struct safety_timer *timer)
{
	pid_t pid = daemon_running("vxclustd");

	if (pid > 0) {
		log_err("vxclustd (process %d) has not answered for %u s: vxiod kills it", (int)pid,
			timer->silent_ms / 1000);
		kill(pid, SIGKILL);
	}
}

/* vxclustd waits for a Corosync that is paused, but not for one that awaits a vote. */
static uint32_t safety_limit_ms(const struct safety_timer *timer)
{
	const uint32_t pause_ms = timer->cluster->pause_ms;

	return (timer->is_held_up && !LIFE_MUTANT(R29_PRIORITY)) || LIFE_MUTANT(R29_SOON)
		       ? VX_SAFETY_SLOW_MS + pause_ms
		       : MAX(VX_SAFETY_MIN_MS, VX_SAFETY_MS + pause_ms);
}

static void safety_on_tick(void *ctx)
{
	struct safety_timer *timer = ctx;
	struct cluster *cluster = timer->cluster;
	bool is_member = cluster->view != NULL && ipc_client_is_connected(cluster->client);

	timer->silent_ms =
		is_member && cluster->owes_answer ? timer->silent_ms + VX_WATCH_TICK_MS : 0;
	timer->is_held_up =
		timer->silent_ms > 0 &&
		(timer->is_held_up || daemon_may_be_held_up(daemon_running("vxclustd")));
	if (is_member && !cluster->owes_answer) {
		safety_ask(cluster);
	}
	if (timer->silent_ms + VX_WATCH_TICK_MS / 2 >
	    safety_limit_ms(timer)) { /* the nearest tick */
		safety_expire(timer);
		timer->silent_ms = 0;
	}
	loop_timer_set(timer->loop, &timer->tick, VX_WATCH_TICK_MS, safety_on_tick, timer);
}

void safety_timer_start(struct safety_timer *timer, struct loop *loop, struct cluster *cluster)
{
	*timer = (struct safety_timer){ .loop = loop, .cluster = cluster };
	safety_on_tick(timer);
}

void safety_timer_stop(struct safety_timer *timer)
{
	loop_timer_cancel(&timer->tick);
}
