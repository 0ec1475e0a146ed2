// SPDX-License-Identifier: GPL-2.0-or-later
/* The steps that lose a host and delay its fencing, and what must hold meanwhile. */
#include "tests/lifesim/fencings.h"

#include <errno.h>
#include <limits.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits.h"
#include "tests/lifesim/admin.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/cluster.h"
#include "tests/lifesim/damage.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/front.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/local.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/san.h"
#include "tests/lifesim/tally.h"
#include "tests/lifesim/truth.h"

#define VOLUMES_MAX 8
#define NOTICE_US (3 * SECONDS)	    /* By then Corosync has reported the loss. */
#define ARRAY_BOOT_US (6 * SECONDS) /* V211 promises nothing for a shorter outage. */
#define STABLE_READS 6
#define ALL_DISKS UINT_MAX

enum trouble {
	TROUBLE_NONE,
	TROUBLE_DISK,
	TROUBLE_ARRAY,
	TROUBLE_OUTAGE,
	TROUBLE_HOST,
	TROUBLE_COUNT
};

static struct trial {
	struct model_volume *volume[VOLUMES_MAX]; /* that all hosts could write before the loss */
	size_t count;
	struct host *lost,
		*holder; /* The holder has opened the first volume exclusively, or is NULL. */
	bool is_split, is_idle;
	unsigned int failed_disks; /* beside those of the lost host */
	uint64_t began_us;	   /* 0: no step runs */
} trial;

/* ---- single steps ---- */

static void note_loss(void)
{
	faults_note(FAULT_crash);
	faults_note_hosts(FAULT_crash, UINT64_MAX); /* Each host waits for the fencing. */
	faults.begun++;
	faults.changed_us = world.now_us;
}

void fencings_play_isolate(const struct step *step)
{
	note_loss();
	corosync_isolate(step_host(step));
}

void fencings_play_partition(const struct step *)
{
	note_loss();
	corosync_partition();
}

void fencings_play_pause(const struct step *step)
{
	struct host *host = step_host(step);

	world_trace("FAULT %s is paused", host->node);
	note_loss();
	host->is_paused = true;
	corosync_pause(host);
}

void fencings_play_wake(const struct step *step)
{
	struct host *host = step_host(step);

	world_trace("FAULT %s wakes", host->node);
	note_loss();
	host->is_paused = false;
	world_wake();
	corosync_wake();
}

void fencings_play_reunite(const struct step *)
{
	note_loss();
	corosync_reunite();
}

void fencings_play_force_quorum(const struct step *step)
{
	corosync_expect_own_ring(step_host(step));
}

void fencings_play_break(const struct step *)
{
	fencer_set_broken(true);
}

void fencings_play_repair(const struct step *)
{
	fencer_set_broken(false);
}

void fencings_play_confirm(const struct step *step)
{
	fencer_confirm(step_host(step));
}

/* ---- STABLE ---- */

struct probe {
	struct model_volume *volume;
	uint64_t block;
	uint8_t data[VX_BLOCK];
};

struct stable {
	struct model_volume *volume; /* NULL: no block is watched */
	uint64_t block;
	const struct probe *first;
};

static int probe_main(void *ctx)
{
	struct probe *probe = ctx;
	const struct front_io io = { .vol_rid = probe->volume->vol->rid,
				     .kind = IO_READ,
				     .offset = probe->block * VX_BLOCK,
				     .length = VX_BLOCK,
				     .data = probe->data };

	return front_transfer(&io);
}

/* The first read sets what all later ones must return. Returns false if a read fails or waits. */
static bool stable_check(struct stable *stable, struct host *host, uint64_t limit_us)
{
	for (unsigned int i = 0; i < STABLE_READS; i++) {
		struct probe *probe = world_alloc(sizeof(*probe));

		probe->volume = stable->volume;
		probe->block = stable->block;

		struct process *process = process_start(host, "probe", probe_main, probe);

		if (!process_wait(process, limit_us) || process->status != 0) {
			return false;
		}
		stable->first = stable->first ?: probe;
		if (evaluates(STABLE, stable->first != probe) &&
		    memcmp(stable->first->data, probe->data, VX_BLOCK) != 0) {
			world_fail("STABLE a block of %s changes without a write",
				   stable->volume->vol->name);
		}
	}
	return true;
}

void fencings_play_stable(const struct step *step)
{
	static struct stable stable;

	stable.volume = model_named(step->volume);
	stable.block = step->first;
	if (!stable_check(&stable, step_host(step), 10 * SECONDS)) {
		world_fail("EXPECT %s cannot be read", step->volume);
	}
}

/* ---- the step "lose" ---- */

static bool setting_is(const char *word)
{
	return strncmp(player_setting("io_while_fencing") ?: "exclusive", word, strlen(word)) == 0;
}

/* Returns NULL if no block is free. */
static struct process *io_begin(struct host *host, struct model_volume *volume, enum io_kind kind)
{
	const uint32_t first = (uint32_t)random_below(FOR_APPLICATIONS, volume->blocks ?: 1);

	for (uint32_t i = 0; i < volume->blocks && volume->present; i++) {
		const uint32_t block = (first + i) % volume->blocks;

		if (volume->block[block].user == NULL) {
			return application_begin(host, volume, kind, block, 1);
		}
	}
	return NULL;
}

static bool io_succeeds(struct process *process)
{
	return process != NULL && process_wait(process, SECONDS) && process->status == 0;
}

static bool trial_prepare(void)
{
	bool is_sound = model.config != NULL && model.config->dg->shared && faults.pending == 0 &&
			faults_are_calm() && !faults_had(FAULT_writes) &&
			faults_are_absent_since(world.now_us - MS);

	for (unsigned int i = 0; is_sound && i < world.host_count; i++) {
		is_sound = host_is_member(&world.host[i]);
	}
	trial = (struct trial){ .is_idle = true };
	for (size_t i = 0; is_sound && i < model.count && trial.count < VOLUMES_MAX; i++) {
		struct model_volume *volume = model.volume[i];
		bool is_usable = volume->present && volume->blocks > 0 && !volume->vol->exclusive &&
				 volume->vol->store == NULL && volume->vol->link == NULL;

		for (unsigned int k = 0; is_usable && k < world.host_count; k++) {
			is_usable = io_succeeds(io_begin(&world.host[k], volume, IO_WRITE));
		}
		if (is_usable) {
			trial.volume[trial.count++] = volume;
		}
	}
	return trial.count > 0;
}

static void trial_set_exclusive(struct host *host, bool is_on)
{
	(void)shell_run(host, "vxvol -g data set exclusive=%s %s", is_on ? "on" : "off",
			trial.volume[0]->vol->name);
}

/* The applications of another host may have the volume at that moment. */
static void trial_hold(struct host *host)
{
	trial_set_exclusive(host, true);
	thread_sleep(100 * MS);
	if (trial.volume[0]->vol->exclusive && front_hold(host, trial.volume[0]->vol->name)) {
		trial.holder = host;
	} else {
		trial_set_exclusive(host, false);
		thread_sleep(100 * MS);
	}
}

/* A resync or a relayout may suspend a volume, or keep writes out of its window. */
static bool group_is_idle(struct host *host)
{
	struct shell_job *job = shell_start(host, "vxtask list");

	return shell_wait(job, RETURN_LIMIT_US) == 0 && strstr(job->output, "data") == NULL &&
	       strchr(job->output, '%') == NULL;
}

static bool host_has_quorum(const struct host *host)
{
	return host->up && (host != trial.lost || world.host_count == 2);
}

static bool may_go_on(const struct host *host, size_t index)
{
	if (!host_has_quorum(host) || setting_is("none")) {
		return false;
	}
	return index == 0 && trial.holder != NULL ? host == trial.holder : setting_is("all");
}

static bool survivors_have(const struct model_volume *volume)
{
	const unsigned int disks = truth_disks_alive() & ~local_disks_of(trial.lost);

	return !player_has(WITH_LOCAL) ||
	       (truth_share_of_copies(disks) > 0 && truth_copies(volume, disks) > 0);
}

static void check_waiting_hosts(void)
{
	for (size_t i = 0; i < trial.count * world.host_count; i++) {
		struct host *host = &world.host[i % world.host_count];
		const size_t index = i / world.host_count;
		struct model_volume *volume = trial.volume[index];

		/* One discard that waits on a frozen host can occupy all blocks of a small volume.
		 */
		struct process *write = host->up ? io_begin(host, volume, IO_WRITE) : NULL;

		if (!may_go_on(host, index)) {
			if (evaluates(FROZEN, write != NULL) && io_succeeds(write)) {
				world_fail("FROZEN %s writes %s during the fencing", host->node,
					   volume->vol->name);
			}
		} else if (evaluates(GO_ON, write != NULL && trial.is_idle &&
						    survivors_have(volume) &&
						    volume->vol->linked == 0 &&
						    volume->vol->relayout == NULL) &&
			   !io_succeeds(write)) {
			world_fail("GO_ON a write of %s to %s waits for the fencing", host->node,
				   volume->vol->name);
		}
	}
}

/* The applications in the background pause on a host as soon as one of their requests waits. */
static void trial_load(uint64_t for_us)
{
	const uint64_t until_us = world.now_us + for_us;

	for (int i = 0; i < 12; i++) {
		struct host *host = host_any(FOR_APPLICATIONS);
		const size_t index = random_below(FOR_APPLICATIONS, trial.count);

		if (host != NULL && may_go_on(host, index)) {
			(void)io_begin(host, trial.volume[index], i % 3 == 0 ? IO_READ : IO_WRITE);
		}
		thread_sleep(random_below(FOR_APPLICATIONS, for_us / 12));
	}
	thread_sleep(until_us > world.now_us ? until_us - world.now_us : 0);
}

/* Reads and writes wait in an outage, and for the lost host. A flush fails with any disk. */
static unsigned int disks_that_fail(enum io_kind kind)
{
	if (kind == IO_FLUSH && trial.failed_disks != 0) {
		return trial.failed_disks | local_disks_of(trial.lost);
	}
	return trial.failed_disks != ALL_DISKS ? trial.failed_disks : 0;
}

void fencings_on_result(const struct model_volume *volume, enum io_kind kind, uint64_t began_us,
			int error)
{
	for (size_t i = 0; trial.began_us != 0 && i < trial.count; i++) {
		if (trial.volume[i] == volume && began_us >= trial.began_us && error == -EIO &&
		    !exempts(ONLY_DISK, damage_takes_data(volume->records, volume->vol,
							  disks_that_fail(kind)))) {
			world_fail("GO_ON the I/O of %s fails on %s during a fencing",
				   volume->vol->name, world.running->host->node);
		}
	}
}

static void trial_add_trouble(enum trouble trouble, uint64_t for_us)
{
	const unsigned int disk = (unsigned int)random_below(FOR_CHOICES, san.disk_count);
	struct host *second = &world.host[(trial.lost->index + 1) % world.host_count];

	trial.failed_disks = 0;
	if (trouble == TROUBLE_DISK) {
		trial.failed_disks = 1u << disk;
		faults_cut_disk(&san.disk[disk], for_us);
	} else if (trouble == TROUBLE_ARRAY) {
		trial.failed_disks = 1u << disk;
		faults_cut_disk(&san.disk[disk], MAX(for_us / 4, ARRAY_BOOT_US));
		faults_lose_cache(&san.disk[disk]);
	} else if (trouble == TROUBLE_OUTAGE) {
		trial.failed_disks = ALL_DISKS;
		for (unsigned int i = 0; i < san.disk_count; i++) {
			faults_cut_disk(&san.disk[i], for_us / 4);
		}
	} else if (trouble == TROUBLE_HOST) {
		world_trace("FAULT %s loses its power too", second->node);
		host_crash(second, SECONDS);
	}
}

/* Lets the host that is about to crash begin a write which one disk will never get. */
static struct stable trial_tear_write(uint64_t choice)
{
	struct model_volume *volume = trial.volume[trial.count - 1];
	const unsigned int disks = damage_used_disks(volume->records, volume->vol);
	uint32_t block = 0;

	while (block < volume->blocks &&
	       (!volume->block[block].known || volume->block[block].user != NULL)) {
		block++;
	}
	if (block == volume->blocks || disks == 0 || volume->vol->exclusive || !setting_is("all")) {
		return (struct stable){ 0 };
	}
	while ((disks >> choice % san.disk_count & 1) == 0) {
		choice++;
	}
	san.disk[choice % san.disk_count].path[trial.lost->index].writes_stall_us =
		world.now_us + SECONDS;
	(void)application_begin(trial.lost, volume, IO_WRITE, block, 1);
	thread_sleep(50 * MS);
	return (struct stable){ .volume = volume, .block = block };
}

/* No application may write the block until stable_release(). */
static void stable_hold(struct stable *stable)
{
	struct model_block *block =
		stable->volume != NULL ? &stable->volume->block[stable->block] : NULL;

	if (block != NULL && (block->user == NULL || !block->user->alive)) {
		block->user = world.running;
	} else {
		stable->volume = NULL;
	}
}

static void stable_release(struct stable *stable)
{
	if (stable->volume != NULL) {
		stable->volume->block[stable->block].user = NULL;
	}
	stable->volume = NULL;
}

static void trial_check_stable(struct stable *stable)
{
	for (unsigned int i = 0; stable->volume != NULL && i < world.host_count; i++) {
		if (world.host[i].up) {
			(void)stable_check(stable, &world.host[i], SECONDS);
		}
	}
}

void fencings_play_lose(const struct step *step)
{
	if (!trial_prepare()) {
		return;
	}

	const uint64_t wait_us = random_skewed(FOR_CHOICES, 2 * SECONDS, 200 * SECONDS);
	struct host *holder = &world.host[random_below(FOR_CHOICES, world.host_count)];

	if (random_chance(FOR_CHOICES, setting_is("all") ? 30 : 90)) {
		trial_hold(holder);
	}
	if (trial.holder == NULL && trial.volume[0]->vol->exclusive) {
		return;
	}
	trial.lost = step_host(step);
	trial.is_split = random_chance(FOR_CHOICES, 60);
	trial.is_idle = group_is_idle(holder);

	struct stable stable =
		trial.is_split ? (struct stable){ 0 } : trial_tear_write(step->choices);

	trial.began_us = world.now_us;
	note_loss();
	fencer_set_broken(true);
	if (trial.is_split) {
		corosync_isolate(trial.lost);
	} else {
		world_trace("FAULT %s loses its power", trial.lost->node);
		host_crash(trial.lost, SECONDS);
	}
	stable_hold(&stable);
	trial_load(NOTICE_US);
	check_waiting_hosts();
	trial_check_stable(&stable);
	trial_add_trouble(random_below(FOR_CHOICES, TROUBLE_COUNT), wait_us * 2);
	if (trial.failed_disks != 0) { /* The mirror that was read may be gone. */
		stable_release(&stable);
	}
	trial_load(wait_us);
	trial.began_us = 0;
	if (trial.is_split && random_chance(FOR_CHOICES, 40)) {
		corosync_reunite();
		thread_sleep(NOTICE_US);
	}
	note_loss();
	fencer_set_broken(false);
	thread_sleep(10 * SECONDS);
	trial_check_stable(&stable);
	stable_release(&stable);
	note_loss();
	if (trial.holder != NULL) {
		(void)front_release(holder);
		trial_set_exclusive(host_any(FOR_CHOICES) ?: holder, false);
	}
}
