// SPDX-License-Identifier: GPL-2.0-or-later
/* The services, and what Pacemaker and the agent vxdg do for them. */
#include "tests/lifesim/services.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "tests/lifesim/application.h"
#include "tests/lifesim/cluster.h"
#include "tests/lifesim/front.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/run.h"
#include "tests/lifesim/verdicts.h"

#define REQUEST_US (2 * SECONDS)
#define MONITOR_US (20 * SECONDS)
#define FAILURE_TIMEOUT_US (20 * SECONDS)
#define STOP_TIMEOUT_US (60 * SECONDS)
#define HUNG_US (90 * SECONDS)		/* A monitor has failed by then, and the stop after it. */
#define LONGEST_WAIT_US (700 * SECONDS) /* outage_wait_s, and the wait for a detach */
#define USED_BLOCKS 256

const char *const service_volume[SERVICE_COUNT] = { "db", "web" };

static struct instance {
	enum service service;
	struct process *process;
	uint64_t served_us, requests;
} instances[SERVICE_COUNT][HOSTS_MAX];

/* The resource of the disk group on one host. */
static struct resource {
	struct process *agent;
	const struct process *vxiod, *vxclustd; /* that it has started with; NULL: it is stopped */
	uint64_t next_us;			/* of its next start or monitor */
	uint64_t stop_began_us;			/* 0: no stop is under way */
} resources[HOSTS_MAX];

static bool runs, is_ending;
static uint64_t resumes_us; /* The administrator has ended the services until then. */

bool services_run(void)
{
	return runs;
}

uint64_t services_served_us(enum service service, const struct host *host)
{
	return instances[service][host->index].served_us;
}

static bool is_alive(const struct process *process)
{
	return process != NULL && process->alive;
}

static bool resource_is_started(const struct host *host)
{
	const struct resource *resource = &resources[host->index];

	return is_alive(resource->vxiod) && is_alive(resource->vxclustd) &&
	       resource->stop_began_us == 0 && !host->stays_out && !is_ending;
}

/* ---- a service ---- */

static int instance_transfer(struct instance *instance, enum io_kind kind, uint64_t block)
{
	struct host *host = world.running->host;
	struct model_volume *volume = model_named(service_volume[instance->service]);
	const uint64_t began_us = world.now_us;
	struct process *process = application_begin(host, volume, kind, block, 1);

	if (process == NULL) {
		return -ENODEV;
	}
	process_wait(process, FOREVER);
	if (process->status == 0 && kind == IO_WRITE) {
		instance->served_us = began_us;
	} else if (process->status == -EIO && resource_is_started(host)) {
		verdicts_on_error(volume, kind, began_us);
	}
	return process->status;
}

/* Each host writes blocks of its own, one after the other. */
static int instance_main(void *ctx)
{
	struct instance *instance = ctx;
	const struct host *host = world.running->host;
	struct transfer *opened = front_open(host, service_volume[instance->service], FOREVER);

	while (front_is_open(opened) && resource_is_started(host) && world.now_us >= resumes_us) {
		const uint64_t turn = instance->requests++;
		const uint64_t block = turn % (USED_BLOCKS / HOSTS_MAX) * HOSTS_MAX + host->index;

		(void)instance_transfer(instance, IO_WRITE, block);
		(void)instance_transfer(instance, turn % 2 == 0 ? IO_FLUSH : IO_READ,
					(block + USED_BLOCKS / 2 + 1) % (USED_BLOCKS - 1));
		thread_sleep(REQUEST_US);
	}
	(void)front_close(opened, FOREVER);
	return 0;
}

static bool host_has_instance(const struct host *host)
{
	return is_alive(instances[SERVICE_DB][host->index].process) ||
	       is_alive(instances[SERVICE_WEB][host->index].process);
}

/* ---- the agent ---- */

static bool state_has(struct host *host, const char *options, const char *line)
{
	char command[64];

	snprintf(command, sizeof(command), "vxclustadm resourcestate %s data", options);

	struct shell_job *job = shell_start(host, command);

	return shell_wait(job, HUNG_US) == 0 && strstr(job->output, line) != NULL;
}

static bool resource_start(struct host *host)
{
	if (!state_has(host, "", "group=enabled") &&
	    shell_run(host, "vxdg -s -o keepkind import data") != 0) {
		return false;
	}
	(void)shell_run(host, "vxvol -g data startall");
	return !state_has(host, "--read", "verdict=failed");
}

/* The read of a monitor would tell nothing new while the services get on. */
static bool resource_fails(struct host *host)
{
	bool waits = !host_has_instance(host);

	for (enum service service = 0; service < SERVICE_COUNT; service++) {
		const struct instance *instance = &instances[service][host->index];

		waits |= is_alive(instance->process) &&
			 instance->served_us + 2 * REQUEST_US < world.now_us;
	}
	return waits && state_has(host, "--read", "verdict=failed");
}

static int agent_main(void *ctx)
{
	struct host *host = ctx;
	struct resource *resource = &resources[host->index];
	char mark[PATH_MAX + 16];

	/* The agent vxclust leaves this file, from which vxstatus knows of Pacemaker. */
	snprintf(mark, sizeof(mark), "%s/resource", host->run_dir);
	(void)mknod(mark, S_IFREG | 0600, 0);
	for (;; thread_sleep(SECONDS)) {
		if (resource->stop_began_us != 0 && !host_has_instance(host)) {
			*resource =
				(struct resource){ .agent = world.running,
						   .next_us = world.now_us + FAILURE_TIMEOUT_US };
		}
		if (host->stays_out) {
			resource->vxiod = NULL;
			resource->next_us = 0;
		} else if (resource->stop_began_us != 0 || is_ending) {
			continue;
		} else if (resource_is_started(host)) {
			if (world.now_us >= resource->next_us) {
				resource->stop_began_us = resource_fails(host) ? world.now_us : 0;
				resource->next_us = world.now_us + MONITOR_US;
			}
		} else if (resource->vxiod != NULL) {
			resource->vxiod = NULL;
			resource->next_us = 0;
		} else if (world.now_us >= resource->next_us && host_is_member(host)) {
			resource->vxclustd = process_find(host, "vxclustd");
			resource->vxiod = resource_start(host) ? process_find(host, "vxiod") : NULL;
			resource->next_us = world.now_us + FAILURE_TIMEOUT_US;
		}
	}
	return 0;
}

void services_interrupt(void)
{
	resumes_us = world.now_us + LONGEST_WAIT_US;
	for (unsigned int i = 0; i < world.host_count; i++) {
		while (host_has_instance(&world.host[i]) && world.now_us < resumes_us) {
			thread_sleep(SECONDS);
		}
	}
	resumes_us = world.now_us + 10 * SECONDS;
}

void services_clean_up(void)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		resources[i].next_us = 0;
	}
}

/* ---- Pacemaker ---- */

static void service_place(enum service service)
{
	for (unsigned int i = 0; service == SERVICE_DB && i < world.host_count; i++) {
		if (is_alive(instances[service][i].process)) {
			return;
		}
	}
	/* The first master is the first host, so the exclusive volume begins on another one. */
	for (unsigned int i = 0; i < world.host_count; i++) {
		struct host *host = &world.host[(i + 1) % world.host_count];
		struct instance *instance = &instances[service][host->index];

		if (!is_alive(instance->process) && resource_is_started(host) &&
		    corosync_has_quorum(host, 0) &&
		    front_has_device_named(host, service_volume[service])) {
			instance->service = service;
			instance->process = process_start(host, "service", instance_main, instance);
			if (service == SERVICE_DB) {
				return;
			}
		}
	}
}

static bool host_must_be_fenced(const struct host *host)
{
	const struct process *vxiod = process_find(host, "vxiod");
	const uint64_t stop_began_us = resources[host->index].stop_began_us;

	return (stop_began_us != 0 && world.now_us > stop_began_us + STOP_TIMEOUT_US) ||
	       (vxiod != NULL && vxiod->hangs_since_us != 0 &&
		world.now_us > vxiod->hangs_since_us + HUNG_US);
}

static void pacemaker_tick(void *ctx)
{
	bool is_fencing = false;

	for (struct host *host = world.host; host < world.host + world.host_count; host++) {
		struct resource *resource = &resources[host->index];

		if (host->up && !is_alive(resource->agent)) {
			*resource = (struct resource){ .agent = process_start(host, "agent",
									      agent_main, host) };
		}
		if (host->up && host_must_be_fenced(host)) {
			fencer_begin(host);
		}
		is_fencing |= fencer_is_pending(host);
	}
	for (enum service service = 0; service < SERVICE_COUNT; service++) {
		if (!is_fencing && world.now_us >= resumes_us) {
			service_place(service);
		}
	}
	world_later(SECONDS, NULL, pacemaker_tick, ctx);
}

/* ---- steps ---- */

void services_play_start(const struct step *)
{
	if (model_named("db") == NULL || model_named("web") == NULL) {
		world_fail("SETUP the services need the volumes db and web, of at least 1 MiB");
	}
	runs = true;
	pacemaker_tick(NULL);
}

void services_stop(void)
{
	is_ending = true;
	for (unsigned int i = 0; i < world.host_count; i++) {
		while (host_has_instance(&world.host[i])) {
			thread_sleep(SECONDS);
		}
	}
}

static unsigned int hosts_in_cluster(void)
{
	unsigned int count = 0;

	for (unsigned int i = 0; i < world.host_count; i++) {
		count += !world.host[i].is_removed;
	}
	return count;
}

void services_play_given(const struct step *step)
{
	const uint64_t hosts = step_hosts(step);
	bool holds = hosts != 0;

	for (struct host *host = world.host; host < world.host + world.host_count; host++) {
		if ((hosts & 1u << host->index) != 0) {
			holds &= step->state == STATE_CONNECTED
					 ? !corosync_is_isolated(host)
					 : host->up && !host->is_paused &&
						   (step->state == STATE_UP ||
						    (!host->stays_out && host_is_member(host)));
		}
	}
	if (!holds || (step->state == STATE_CONNECTED && hosts_in_cluster() < 2)) {
		world_trace("the story ends, because its next trouble cannot happen");
		run_end(true);
	}
}
