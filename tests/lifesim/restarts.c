// SPDX-License-Identifier: GPL-2.0-or-later
/* Orderly stops and starts, and the invariants STOP and START (R12, R32, D62). */
#include "tests/lifesim/restarts.h"

#include <errno.h>
#include <string.h>
#include <sys/param.h>

#include "base/format/cow_size.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/damage.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/front.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/local.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/tally.h"
#include "tests/lifesim/verdicts.h"
#include "vxconfigd/metadata/handover.h"
#include "vxconfigd/metadata/record/record.h"

#define STOP_LIMIT_S 100
#define START_LIMIT_US (120 * SECONDS)
#define POLL_US (500 * MS)
/* V111, V193: a write counts as a change until its mark is cleared and its entry is saved. */
#define MARKED_US (20 * SECONDS)

/* What Pacemaker last did with a host. */
static struct operation {
	struct host *host;
	struct process *process;
	uint64_t delay_us;
	uint64_t missed_since_us;
	unsigned int boots; /* that the host should have had */
} operations[HOSTS_MAX];

static struct restart {
	const Vx__Config *before; /* NULL: there is no restart */
	uint64_t began_us;
	bool had_command;
	bool has_lost_group; /* A command may have deported or destroyed it. */
	bool ran[MODEL_VOLUMES_MAX];
	const Vx__Config
		*before_total; /* NULL unless the last stop was that of all hosts at once */
} restart;

static uint64_t hosts_all(void)
{
	return (UINT64_C(1) << world.host_count) - 1;
}

static uint64_t hosts_out(void)
{
	uint64_t hosts = 0;

	for (unsigned int i = 0; i < world.host_count; i++) {
		hosts |= (uint64_t)world.host[i].has_left << i;
	}
	return hosts;
}

static void operations_await(uint64_t hosts)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		if ((hosts & 1u << i) != 0 && operations[i].process != NULL) {
			process_wait(operations[i].process, FOREVER);
		}
	}
}

static void operation_begin(struct host *host, int (*fn)(void *ctx), uint64_t delay_us)
{
	struct operation *operation = &operations[host->index];

	operation->host = host;
	operation->delay_us = delay_us;
	operation->process = process_start(NULL, "pacemaker", fn, operation);
}

static uint64_t time_before(uint64_t time_us, uint64_t span_us)
{
	return time_us - MIN(time_us, span_us);
}

/* ---- the restart ---- */

static bool volume_is_usable(const struct model_volume *volume)
{
	return volume->present && !volume->forfeits &&
	       volume->vol->kstate == VX__KSTATE__KS_ENABLED &&
	       (volume_is_cached(volume->vol) || copies_tally(volume).survivors > 0) &&
	       !damage_breaks_link(volume->records, volume->vol);
}

static void restart_begin(void)
{
	if (restart.before != NULL || model.config == NULL || !model.config->dg->shared) {
		return;
	}
	restart = (struct restart){ .before = model.config, .began_us = world.now_us };
	for (size_t i = 0; i < model.count; i++) {
		restart.ran[i] = volume_is_usable(model.volume[i]);
		for (unsigned int k = 0; k < world.host_count; k++) {
			restart.ran[i] &=
				front_has_device(&world.host[k], model.volume[i]->vol->rid);
		}
	}
	for (unsigned int i = 0; i < world.host_count; i++) {
		operations[i].boots = world.host[i].boots;
	}
}

static bool restart_is_sound(void)
{
	return restart.before != NULL && !restart.has_lost_group &&
	       faults_are_absent_since(time_before(restart.began_us, 2 * CALM_US));
}

const Vx__Config *restarts_undisturbed(uint64_t *out_began_us)
{
	*out_began_us = restart.began_us;
	return restart_is_sound() && !restart.had_command ? restart.before : NULL;
}

void restarts_on_command(const char *text, bool is_certain)
{
	restart.had_command = true;
	restart.before_total = NULL;
	restart.has_lost_group |=
		!is_certain || strstr(text, " deport") != NULL || strstr(text, " destroy ") != NULL;
	for (size_t i = 0; i < model.count; i++) {
		restart.ran[i] &= volume_is_usable(model.volume[i]);
	}
}

uint64_t restarts_missed_since(const struct host *host)
{
	if (host->is_stopping) {
		return time_before(world.now_us, MARKED_US);
	}
	return host->has_left ? operations[host->index].missed_since_us : FOREVER;
}

/* ---- stopping ---- */

static bool stop_may_wait(void)
{
	bool may_wait = false;

	for (unsigned int i = 0; i < world.host_count; i++) {
		may_wait |= application_waits_on(&world.host[i]);
	}
	for (size_t i = 0; i < model.config->n_vol; i++) {
		may_wait |= model.config->vol[i]->sync_paused;
	}
	return may_wait;
}

/* If the stop fails, the administrator takes the standby back. */
static int stop_main(void *ctx)
{
	struct operation *operation = ctx;
	struct host *host = operation->host;

	thread_sleep(operation->delay_us);
	host->has_left = shell_run(host, "vxclustadm stopnode --timeout %d", STOP_LIMIT_S) == 0;
	host->stays_out = host->has_left;
	host->is_stopping = false;
	operation->missed_since_us = time_before(world.now_us, MARKED_US);
	faults.changed_us = world.now_us;
	if (evaluates(STOP, restart_is_sound()) && !host->has_left &&
	    !exempts(STOP_WAITS, stop_may_wait() || verdicts_may_keep_host(host))) {
		world_fail("STOP host %s does not leave within %d s", host->node, STOP_LIMIT_S);
	}
	return 0;
}

bool restarts_stop(uint64_t hosts, uint64_t lag_us)
{
	operations_await(hosts);
	restart_begin();

	const Vx__Config *before = model.config;
	const bool is_total = hosts == hosts_all() && hosts_out() == 0;

	faults.changed_us = world.now_us;
	for (struct host *host = world.host; host < world.host + world.host_count; host++) {
		if ((hosts & 1u << host->index) != 0 && !host->has_left) {
			host->is_stopping = host->stays_out = true;
			operation_begin(host, stop_main, random_below(FOR_CHOICES, lag_us + 1));
		}
	}
	operations_await(hosts);
	restart.before_total = is_total && hosts_out() == hosts ? before : NULL;

	/* T30: an open volume prevents the close of T31, and a host may write after its handover.
	 */
	const bool has_closed = restart.before_total != NULL &&
				(model.config == NULL || !handover_has_begun(before, model.config));

	for (unsigned int i = 0; has_closed && i < world.host_count; i++) {
		operations[i].missed_since_us = world.now_us;
	}
	return (hosts & ~hosts_out()) == 0;
}

void restarts_play_stop(const struct step *step)
{
	(void)restarts_stop(step_hosts(step), step->lag_us);
}

void restarts_play_reboot(const struct step *step)
{
	const uint64_t until_us = world.now_us + START_LIMIT_US;
	uint64_t hosts = step_hosts(step);

	for (struct host *host = world.host; host < world.host + world.host_count; host++) {
		if ((hosts & 1u << host->index) != 0 && host->has_left && !host->is_starting &&
		    host->up) {
			operations[host->index].boots++;
			host_reboot(host);
		}
	}
	for (unsigned int i = 0; i < world.host_count; i++) {
		while ((hosts & 1u << i) != 0 && !world.host[i].up && world.now_us < until_us) {
			thread_sleep(POLL_US);
		}
	}
}

static uint64_t hosts_shut_down;

void restarts_play_shut_down(const struct step *step)
{
	const uint64_t hosts = step_hosts(step) & hosts_out() & ~hosts_shut_down;

	for (struct host *host = world.host; host < world.host + world.host_count; host++) {
		if ((hosts & 1u << host->index) != 0 && !host->is_starting && host->up) {
			hosts_shut_down |= 1u << host->index;
			operations[host->index].boots++;
			host->power_cuts++;
			host_reboot(host);
		}
	}
}

void restarts_play_boot(const struct step *step)
{
	const uint64_t hosts = step_hosts(step) & hosts_shut_down;

	for (unsigned int i = 0; i < world.host_count; i++) {
		world.host[i].power_cuts -= hosts >> i & 1;
	}
	hosts_shut_down &= ~hosts;
}

/* ---- starting ---- */

/* The first tries fail while a host that has just booted starts its daemons. */
static int start_main(void *ctx)
{
	const struct operation *operation = ctx;
	struct host *host = operation->host;

	thread_sleep(operation->delay_us);

	const uint64_t until_us = world.now_us + START_LIMIT_US;

	while (shell_run(host, "vxclustadm startnode") != 0 && world.now_us < until_us) {
		thread_sleep(POLL_US);
	}
	host->is_starting = host->has_left = host->stays_out = false;
	faults.changed_us = world.now_us;
	return 0;
}

static void hosts_start(uint64_t hosts, uint64_t after_us, uint64_t lag_us)
{
	const bool others_run = hosts_out() != hosts_all();

	for (struct host *host = world.host; host < world.host + world.host_count; host++) {
		if ((hosts & 1u << host->index) == 0 || !host->has_left || host->is_starting) {
			continue;
		}
		if (others_run) {
			faults_note_disks(FAULT_disk, local_disks_of(host));
		}
		host->is_starting = true;
		operation_begin(host, start_main, after_us + random_below(FOR_CHOICES, lag_us + 1));
	}
}

void restarts_play_start(const struct step *step)
{
	const uint64_t hosts = step_hosts(step);

	hosts_start(hosts, step->after_us, step->lag_us);
	if (step->after_us == 0) {
		operations_await(hosts);
	}
}

/* ---- START ---- */

/* A host without a disk of the group has no part in the majority. */
static bool members_are_majority(const Vx__Config *config)
{
	uint64_t hosts = 0;

	for (size_t i = 0; i < config->n_dm; i++) {
		const struct san_disk *disk = san_disk_with_id(config->dm[i]->diskid);

		if (disk != NULL) {
			hosts |=
				disk->host != NULL ? UINT64_C(1) << disk->host->index : hosts_all();
		}
	}
	return 2 * __builtin_popcountll(hosts & ~hosts_out()) > __builtin_popcountll(hosts);
}

static bool volume_must_run(size_t index)
{
	const struct model_volume *volume = model.volume[index];
	const Vx__Config *config = restart.before_total;

	if (!restart_is_sound() || !restart.ran[index] || !volume->present ||
	    (volume->vol->link != NULL && !link_is_valid(volume->records, volume->vol->link))) {
		return false;
	}
	if (faults.has_lost_sector && !damage_spares_volume(volume->records, volume->vol)) {
		return false; /* V98: the sector stays unreadable when its disk is sound again. */
	}
	if (hosts_out() == 0) {
		return true;
	}

	const Vx__Vol *vol = config != NULL ? config_vol_rid(config, volume->vol->rid) : NULL;

	return vol != NULL && members_are_majority(config) &&
	       !damage_takes_data(config, vol, local_disks_away());
}

static void volume_check_start(size_t index, struct host *host, uint64_t until_us)
{
	struct model_volume *volume = model.volume[index];
	int error = 0;

	while (evaluates(START, volume_must_run(index)) &&
	       (error = application_pass(host, volume, false)) != 0) {
		if (world.now_us > until_us && volume_must_run(index)) {
			world_fail("START volume %s ran before the orderly stop, and %s on host %s",
				   volume->vol->name,
				   error == -ENODEV ? "has no device" : "cannot be read",
				   host->node);
		}
		thread_sleep(2 * SECONDS);
	}
}

static void restart_check(void)
{
	operations_await(hosts_all());

	const uint64_t until_us = world.now_us + START_LIMIT_US;

	for (struct host *host = world.host; host < world.host + world.host_count; host++) {
		for (size_t i = 0; !host->has_left && i < model.count; i++) {
			volume_check_start(i, host, until_us);
		}
		if (restart_is_sound() &&
		    (!host->up || host->boots != operations[host->index].boots)) {
			world_fail("START host %s is fenced in an orderly stop or start",
				   host->node);
		}
	}
	if (hosts_out() == 0) {
		restart.before = NULL;
	}
}

void restarts_play_check(const struct step *)
{
	restart_check();
}

void restarts_end(void)
{
	hosts_start(hosts_all(), 0, 0);
	restart_check();
}
