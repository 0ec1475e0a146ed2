// SPDX-License-Identifier: GPL-2.0-or-later
/* The step cut-link, with the invariants CABLE and SERVE. */
#include "tests/lifesim/cuts.h"

#include <errno.h>
#include <string.h>

#include "base/timeouts.h"
#include "tests/lifesim/admin.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/damage.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/front.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/local.h"
#include "tests/lifesim/network.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/tally.h"
#include "tests/lifesim/wrap.h"

#define VOLUMES_MAX 8
/* A write may need two hosts in turn, and the network needs up to 2.2 s to report each. */
#define CABLE_WRITE_US (5 * SECONDS)
#define CHOICE_US (20 * SECONDS)
#define SERVE_WRITE_US (20 * SECONDS)

/* The volumes that all hosts could write before the cut. */
static struct {
	struct model_volume *volume[VOLUMES_MAX];
	bool is_mirrored[VOLUMES_MAX]; /* It outlasts the loss of any host. */
	size_t count;
	uint64_t began_us; /* 0: no step runs */
} trial;

/* ---- the monitor's read ---- */

struct probe {
	char volume[VX_WORD_MAX + 1];
	uint8_t block[VX_BLOCK];
};

static int probe_main(void *ctx)
{
	struct probe *probe = ctx;
	const struct front_io io = { .name = probe->volume,
				     .kind = IO_READ,
				     .is_probe = true,
				     .length = VX_BLOCK,
				     .data = probe->block };
	const int error = front_transfer(&io);

	return error == -ENODEV ? -ENOENT : error;
}

WRAP(int, volume_read, const char *, const char *volume, unsigned int timeout_ms)
{
	struct probe *probe = world_alloc(sizeof(*probe));

	snprintf(probe->volume, sizeof(probe->volume), "%s", volume);

	struct process *process = process_start(world.running->host, "probe", probe_main, probe);

	process_wait(process, timeout_ms * MS);
	return process->alive ? -ETIMEDOUT : process->status;
}

static bool monitor_fails(struct host *host)
{
	struct shell_job *job = shell_start(host, "vxclustadm resourcestate --read data");

	return shell_wait(job, RETURN_LIMIT_US) != 0 ||
	       strstr(job->output, "verdict=failed") != NULL;
}

/* ---- before the cut ---- */

/* A request of a host that is cut off may keep its blocks for long. */
static bool write_succeeds(struct host *host, struct model_volume *volume, uint64_t limit_us)
{
	uint32_t block = 0;

	while (block < volume->blocks && volume->block[block].user != NULL) {
		block++;
	}
	if (exempts(BLOCKS_BUSY, block == volume->blocks)) {
		return true;
	}

	struct process *process = application_begin(host, volume, IO_WRITE, block, 1);

	if (process != NULL) {
		process_wait(process, limit_us);
	}
	return process != NULL && !process->alive && process->status == 0;
}

static bool cluster_is_sound(void)
{
	bool is_sound = model.config != NULL && faults.pending == 0 && faults_are_calm() &&
			!faults_had(FAULT_writes) && faults_are_absent_since(world.now_us - MS);

	for (unsigned int i = 0; is_sound && i < world.host_count; i++) {
		is_sound = host_is_member(&world.host[i]) && !monitor_fails(&world.host[i]);
	}
	return is_sound;
}

static void trial_find_volumes(void)
{
	trial.count = 0;
	for (size_t i = 0; i < model.count && trial.count < VOLUMES_MAX; i++) {
		struct model_volume *volume = model.volume[i];
		bool is_mirrored = true;
		bool is_usable = volume->present && volume->blocks > 0 &&
				 volume->vol->snapshot_of == 0 && volume->vol->store == NULL &&
				 volume->vol->link == NULL;

		for (unsigned int k = 0; is_usable && k < world.host_count; k++) {
			is_usable = write_succeeds(&world.host[k], volume, SECONDS);
			is_mirrored &= !damage_takes_plexes(volume->records, volume->vol,
							    local_disks_of(&world.host[k]));
		}
		if (is_usable) {
			trial.is_mirrored[trial.count] = is_mirrored;
			trial.volume[trial.count++] = volume;
		}
	}
}

/* ---- the invariants ---- */

void cuts_on_result(const struct model_volume *volume, uint64_t began_us, int error)
{
	for (size_t i = 0; trial.began_us != 0 && i < trial.count; i++) {
		if (trial.volume[i] == volume && began_us >= trial.began_us && error == -EIO) {
			world_fail("SERVE the I/O of %s fails on %s, although it could wait for a "
				   "link",
				   volume->vol->name, world.running->host->node);
		}
	}
}

static size_t count_failed_plexes(void)
{
	size_t count = 0;

	for (size_t i = 0; i < model.config->n_plex; i++) {
		count += model.config->plex[i]->state == VX__PLEX_STATE__PLEX_IOFAIL;
	}
	return count;
}

static void check_cable(size_t failed_before)
{
	evaluates(CABLE, trial.count > 0);
	for (size_t i = 0; i < trial.count * world.host_count; i++) {
		struct host *host = &world.host[i % world.host_count];
		struct model_volume *volume = trial.volume[i / world.host_count];

		if (volume->present && !write_succeeds(host, volume, CABLE_WRITE_US)) {
			world_fail("CABLE a write of %s to %s waits, although another link works",
				   host->node, volume->vol->name);
		}
	}
	thread_sleep(CHOICE_US);
	if (count_failed_plexes() > failed_before) {
		world_fail("CABLE a plex is detached, although another link works");
	}
}

/* A host that is cut off keeps an exclusive volume while its write waits. */
static bool is_held_elsewhere(const struct model_volume *volume, const struct host *host)
{
	bool is_used = false;

	for (uint32_t i = 0; i < volume->blocks; i++) {
		const struct process *user = volume->block[i].user;

		is_used |= user != NULL && user->alive && user->host != host;
	}
	return is_used && volume->vol->exclusive;
}

static bool host_serves(struct host *host)
{
	bool serves = !monitor_fails(host);

	for (size_t i = 0; serves && i < trial.count; i++) {
		serves = !trial.is_mirrored[i] || !trial.volume[i]->present ||
			 exempts(HELD_ELSEWHERE, is_held_elsewhere(trial.volume[i], host)) ||
			 write_succeeds(host, trial.volume[i], SERVE_WRITE_US) ||
			 exempts(HELD_ELSEWHERE, is_held_elsewhere(trial.volume[i], host));
		if (!serves) {
			world_fail("SERVE the monitor leaves the services on %s, which cannot "
				   "write %s",
				   host->node, trial.volume[i]->vol->name);
		}
	}
	return serves;
}

static void check_serve(void)
{
	bool is_served = false;

	thread_sleep(CHOICE_US);
	evaluates(SERVE, trial.count > 0);
	for (unsigned int i = 0; i < world.host_count; i++) {
		is_served |= host_serves(&world.host[i]);
	}
	if (!is_served) {
		world_fail("SERVE one failed link makes the monitor fail on all hosts");
	}
}

void cuts_play(const struct step *step)
{
	if (!cluster_is_sound()) {
		return;
	}
	trial_find_volumes();

	const size_t failed_before = count_failed_plexes();

	trial.began_us = world.now_us;
	faults_play_fault(step);
	if (step->kind == FAULT_cable) {
		check_cable(failed_before);
	} else {
		check_serve();
	}
	faults_play_heal(step);
	thread_sleep((2 * VX_PATH_RETURN_MS + VX_HANDSHAKE_MS) * MS);
	trial.began_us = 0;
	if (network_count_connections(TOKEN_LINK, world.now_us - SECONDS) > 0) {
		world_fail("CABLE the data have not gone back to their own link");
	}
}
