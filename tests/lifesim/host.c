// SPDX-License-Identifier: GPL-2.0-or-later
/* The hosts: their power, and the supervisor that keeps their daemons running. */
#include "tests/lifesim/host.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "base/limits.h"
#include "base/paths.h"
#include "base/proto.h"
#include "tests/lifesim/cluster.h"
#include "tests/lifesim/ipc.h"
#include "tests/lifesim/local.h"
#include "tests/lifesim/network.h"
#include "tests/lifesim/resources.h"
#include "tests/lifesim/san.h"
#include "tests/lifesim/services.h"

#define JOIN_TIMEOUT_MS 60000
#define AGENT_JOIN_TIMEOUT_MS 180000 /* the default of the agent vxclust */
#define MONITOR_US (3 * SECONDS)
#define REBOOT_US (3 * SECONDS) /* The ring has lost the host by then. */

static void host_on_process_end(struct process *process)
{
	if (process->host == NULL) {
		return;
	}
	daemon_on_end(process);
	ipc_drop(process);
	network_drop(process);
	san_drop(process);
	corosync_drop(process);
	/* A node whose vxclustd ends leaves the cluster, and its volumes are removed. */
	if (strcmp(process->name, "vxclustd") == 0) {
		local_on_loss(process->host);
	}
	if (strcmp(process->name, "vxiod") == 0) {
		local_on_loss(process->host);
		while (process_find(process->host, "application") != NULL) {
			process_kill(process_find(process->host, "application"));
		}
		while (process_find(process->host, "service") != NULL) {
			process_kill(process_find(process->host, "service"));
		}
	}
}

void hosts_create(unsigned int count, const char *settings)
{
	FILE *conf = fopen(path_conf_file(), "we");

	if (conf == NULL) {
		world_fail("SETUP cannot write %s", path_conf_file());
	}
	fprintf(conf, "compat = 2\nio_threads = 1\ndisks = %s/disks/*\n%s", world.dir, settings);
	fclose(conf);
	world.process_ended = host_on_process_end;
	world.host_count = count;
	for (unsigned int i = 0; i < count; i++) {
		struct host *host = &world.host[i];

		host->index = i;
		host->node[0] = host->name[0] = (char)('a' + i);
		snprintf(host->state_dir, sizeof(host->state_dir), "%s/%c", world.dir,
			 host->node[0]);
		mkdir(host->state_dir, 0700);
	}
}

static bool host_has_role(struct host *host, bool as_master)
{
	Vx__AdmQuery query = VX__ADM_QUERY__INIT;
	Vx__Ipc question = VX__IPC__INIT;

	question.body_case = VX__IPC__BODY_ADM_QUERY;
	question.adm_query = &query;

	Vx__Ipc *answer = shell_ask(host, IPC_CLUSTD, &question, 1000);
	bool member = answer != NULL && answer->body_case == VX__IPC__BODY_ADM_STATE &&
		      answer->adm_state->state == VX__NODE_STATE__NODE_MEMBER &&
		      (!as_master || answer->adm_state->view->master == host->index + 1);

	proto_free(answer);
	return member;
}

bool host_is_member(struct host *host)
{
	return host_has_role(host, false);
}

bool host_is_master(struct host *host)
{
	return host_has_role(host, true);
}

void host_observe(const Vx__Ipc *msg)
{
	const Vx__View *view =
		msg->body_case == VX__IPC__BODY_STEP_RUN ? msg->step_run->view : NULL;

	if (view != NULL && view->master != 0) {
		struct host *host = world.running->host, *master = &world.host[view->master - 1];

		if (host->master != NULL && host->master != master) {
			host->master->deposed_us = world.now_us;
		}
		host->master = master;
	}
}

unsigned int host_masters_since(const struct host *host, uint64_t since_us)
{
	unsigned int hosts = host->master != NULL ? 1u << host->master->index : 0;

	for (unsigned int i = 0; i < world.host_count; i++) {
		hosts |= world.host[i].deposed_us > since_us ? 1u << i : 0;
	}
	return hosts;
}

static void host_join(struct host *host)
{
	Vx__AdmStart start = VX__ADM_START__INIT;
	Vx__Ipc question = VX__IPC__INIT;

	start.join_timeout_ms = services_run() ? AGENT_JOIN_TIMEOUT_MS : JOIN_TIMEOUT_MS;
	question.body_case = VX__IPC__BODY_ADM_START;
	question.adm_start = &start;
	proto_free(shell_ask(host, IPC_CLUSTD, &question, start.join_timeout_ms));
}

/* Pacemaker stops a failed resource before it starts it, and that ends a daemon that hangs. */
static void host_end_hung_vxconfigd(const struct host *host)
{
	struct process *vxconfigd = process_find(host, "vxconfigd");

	if (process_find(host, "vxclustd") == NULL && vxconfigd != NULL &&
	    vxconfigd->hangs_since_us != 0) {
		process_kill(vxconfigd);
	}
}

static int host_supervise(void *ctx)
{
	static const char *const daemons[] = { "vxiod", "vxconfigd", "vxclustd" };
	struct host *host = ctx;

	for (;;) {
		host_end_hung_vxconfigd(host);
		for (size_t i = 0; i < VX_COUNT_OF(daemons); i++) {
			if (process_find(host, daemons[i]) == NULL) {
				daemon_spawn(host, daemons[i]);
				thread_sleep(300 * MS);
			}
		}
		resources_refresh();
		if (!host_is_member(host) && !host->stays_out) {
			host_join(host);
		}
		thread_sleep(MONITOR_US);
	}
	return 0;
}

void host_boot(struct host *host)
{
	host->up = true;
	host->booted_us = world.now_us;
	snprintf(host->run_dir, sizeof(host->run_dir), "%s/%c.run%u", world.dir, host->node[0],
		 ++host->boots);
	mkdir(host->run_dir, 0700);
	world_trace("%s boots", host->node);
	corosync_on_power(host);
	process_start(host, "supervisor", host_supervise, host);
}

static void host_boot_when_fenced(void *ctx)
{
	struct host *host = ctx;

	if (host->is_removed) {
		return;
	}
	if (fencer_is_pending(host) || host->power_cuts > 0) {
		world_later(world_delay(100 * MS, SECONDS), NULL, host_boot_when_fenced, host);
	} else {
		host_boot(host);
	}
}

static struct process *host_first_process(const struct host *host)
{
	struct process *process = LIST_FIRST(&world.processes);

	while (process != NULL && process->host != host) {
		process = LIST_NEXT(process, link);
	}
	return process;
}

void host_crash(struct host *host, uint64_t off_us)
{
	if (!host->up) {
		return;
	}
	host->up = host->is_paused = false;
	while (host_first_process(host) != NULL) {
		process_kill(host_first_process(host));
	}
	local_on_loss(host);
	corosync_on_power(host);
	fencer_begin(host);
	world_later(off_us, NULL, host_boot_when_fenced, host);
}

void host_reboot(struct host *host)
{
	world_trace("%s shuts down", host->node);
	while (host_first_process(host) != NULL) {
		process_kill(host_first_process(host));
	}
	host->up = false;
	local_on_shutdown(host);
	corosync_on_power(host);
	world_later(world_delay(REBOOT_US, 2 * REBOOT_US), NULL, host_boot_when_fenced, host);
}

struct host *host_any(enum generator generator)
{
	uint64_t first = random_below(generator, world.host_count);

	for (unsigned int i = 0; i < world.host_count; i++) {
		struct host *host = &world.host[(first + i) % world.host_count];

		if (host->up) {
			return host;
		}
	}
	return NULL;
}
