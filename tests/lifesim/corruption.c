// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Disks change their data unasked. These steps do that only where vxha promises to notice, and
 * test that themselves, so a script stays fair when it loses other lines.
 */
#include <string.h>

#include "base/limits.h"
#include "tests/lifesim/admin.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/damage.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/restarts.h"
#include "tests/lifesim/tally.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/plex_state.h"

#define DETACH_US (15 * SECONDS)
#define REPAIR_US (30 * SECONDS)

static bool all_is_quiet(void)
{
	return model.config != NULL && faults.pending == 0 && faults_are_calm() &&
	       faults_are_absent_since(world.now_us) && model.config->dg->history == NULL;
}

static bool block_write(struct host *host, struct model_volume *volume, uint32_t index)
{
	struct process *writer = application_begin(host, volume, IO_WRITE, index, 1);

	return writer != NULL && process_wait(writer, REPAIR_US) && writer->status == 0;
}

/* ---- rollbacks (D25, V58, V78) ---- */

static unsigned int disk_bit(const struct san_disk *disk)
{
	return 1u << (disk - san.disk);
}

/* Nothing that changes may be on that disk alone. With needs_detach it has no attached plex. */
static bool disk_is_dispensable(const struct san_disk *disk, bool needs_detach)
{
	const Vx__Config *config = model.config;

	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		const Vx__Vol *vol = config_vol_rid(config, plex->vol_rid);

		if (vol != NULL && (copies_plex_disks(config, plex) & disk_bit(disk)) != 0 &&
		    (damage_takes_plexes(config, vol, disk_bit(disk)) || plex_is_attaching(plex) ||
		     (needs_detach && plex->kstate != VX__KSTATE__KS_DETACHED))) {
			return false;
		}
	}
	return true;
}

static struct san_disk *disk_pick(void)
{
	struct san_disk *chosen = NULL;
	unsigned int used = 0, seen = 0;

	for (size_t i = 0; i < model.count; i++) {
		used |= model.volume[i]->present ? copies_tally(model.volume[i]).disks : 0;
	}
	for (struct san_disk *disk = san.disk; disk < san.disk + san.disk_count; disk++) {
		if ((used & disk_bit(disk)) != 0 && disk_is_dispensable(disk, false) &&
		    random_below(FOR_CHOICES, ++seen) == 0) {
			chosen = disk;
		}
	}
	return chosen;
}

static void volumes_write(struct host *host, bool at_end)
{
	for (size_t i = 0; i < model.count; i++) {
		struct model_volume *volume = model.volume[i];

		if (volume->present && volume->blocks > 0) {
			(void)block_write(host, volume, at_end ? volume->blocks - 1 : 0);
		}
	}
}

static void disk_roll_back(struct san_disk *disk, bool needs_detach)
{
	if (evaluates(ROLLBACK, disk_is_dispensable(disk, needs_detach))) {
		faults_roll_back(disk);
	}
}

/* D25 notices the rollback only if all labels have taken the close. Otherwise vxconfigd has warned.
 */
static void roll_back_closed(struct san_disk *disk, struct disk_stamp saved)
{
	const struct disk_stamp stamp = copies_close_generation(disk);

	if (stamp.on_all && (stamp.epoch != saved.epoch || stamp.seq != saved.seq)) {
		disk_roll_back(disk, false);
	}
}

static void roll_back_away(struct host *host, struct san_disk *disk)
{
	const uint64_t until_us = world.now_us + DETACH_US;

	faults_cut_disk(disk, DETACH_US + SECONDS);
	volumes_write(host, false);
	while (!disk_is_dispensable(disk, true) && world.now_us < until_us) {
		thread_sleep(SECONDS);
	}
	if (!san_is_shared(disk)) {
		disk_roll_back(disk, true);
	}
}

void corruption_play_roll_back(const struct step *step)
{
	struct host *host = step_host(step);
	struct san_disk *disk = all_is_quiet() ? disk_pick() : NULL;

	if (disk == NULL) {
		return;
	}

	const bool is_shared = model.config->dg->shared;
	const struct disk_stamp saved = copies_close_generation(disk);

	faults_save_disk(disk);
	volumes_write(host, true);
	/* After the longer pauses the change maps have saved those writes. */
	thread_sleep(2 * SECONDS + random_below(FOR_CHOICES, 20 * SECONDS));
	if (step->during == DURING_LEAVE && disk->host != NULL) {
		if (restarts_stop(UINT64_C(1) << disk->host->index, 0)) {
			disk_roll_back(disk, true);
		}
		restarts_end();
	} else if (step->during == DURING_STOP && is_shared) {
		if (restarts_stop((UINT64_C(1) << world.host_count) - 1, 0)) {
			roll_back_closed(disk, saved);
		}
		restarts_end();
	} else if (step->during == DURING_AWAY && !player_has(WITH_SITES)) {
		roll_back_away(host, disk); /* A site would keep the disk as its point in time. */
	} else if (shell_run(host, "vxdg deport data") == 0) {
		thread_sleep(20 * MS); /* The reply may overtake the other hosts. */
		roll_back_closed(disk, saved);
	}
	(void)admin_await_group(RETURN_LIMIT_US / 2);
}

void corruption_play_roll_back_saved(const struct step *step)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		/* A site would keep the disk as its point in time. */
		if ((step->disks >> i & 1) != 0 && !san.disk[i].dead && !player_has(WITH_SITES)) {
			disk_roll_back(&san.disk[i], false);
		}
	}
}

/* ---- decay (V113, V174) ---- */

static const Vx__Plex *plex_pick(const struct model_volume *volume)
{
	const Vx__Plex *chosen = NULL;
	unsigned int seen = 0;

	for (size_t i = 0; i < volume->records->n_plex; i++) {
		const Vx__Plex *plex = volume->records->plex[i];

		if (plex->vol_rid == volume->vol->rid &&
		    (plex->is_log || plex_has_all_writes(volume->vol, plex)) &&
		    random_below(FOR_CHOICES, ++seen) == 0) {
			chosen = plex;
		}
	}
	return chosen;
}

static bool plex_decay(const Vx__Config *config, const Vx__Plex *plex, uint32_t index)
{
	const uint8_t *bytes = copies_plex_block(config, plex, index);

	for (struct san_disk *disk = san.disk; disk < san.disk + san.disk_count; disk++) {
		const uint64_t offset = (uintptr_t)bytes - (uintptr_t)disk->bytes;

		if (offset < DISK_BYTES) {
			faults_decay(disk, offset + random_below(FOR_CHOICES, VX_BLOCK));
			return true;
		}
	}
	return false;
}

/* Returns the number of up-to-date plexes whose block has, or has not, these bytes. */
static unsigned int plexes_count(const struct model_volume *volume, uint32_t index,
				 const uint8_t *right, bool is_right)
{
	unsigned int count = 0;

	for (size_t i = 0; i < volume->records->n_plex; i++) {
		const Vx__Plex *plex = volume->records->plex[i];
		const uint8_t *bytes = plex_has_all_writes(volume->vol, plex)
					       ? copies_plex_block(volume->records, plex, index)
					       : NULL;

		count += bytes != NULL && (memcmp(bytes, right, VX_BLOCK) == 0) == is_right;
	}
	return count;
}

static const char *plex_name_with(const struct model_volume *volume, uint32_t index,
				  const uint8_t *right)
{
	for_each_plex_of (plex, volume->records, volume->vol) {
		const uint8_t *bytes = plex_has_all_writes(volume->vol, plex)
					       ? copies_plex_block(volume->records, plex, index)
					       : NULL;

		if (bytes != NULL && memcmp(bytes, right, VX_BLOCK) == 0) {
			return plex->name;
		}
	}
	return "none";
}

static bool verification_run(struct host *host, const char *line)
{
	struct shell_job *job = shell_start(host, line);

	return shell_wait(job, REPAIR_US) == 0 || strstr(job->output, "differ") != NULL;
}

/* Two sound plexes outvote the decayed one. A single one wins when the administrator names it
 * (V253). */
static void verification_check(struct host *host, const struct model_volume *volume, uint32_t index,
			       const uint8_t *right)
{
	const unsigned int sound = plexes_count(volume, index, right, true);
	char line[160];

	snprintf(line, sizeof(line), "vxvol -g data -o all,fix verify %s", volume->vol->name);

	bool has_run = verification_run(host, line);

	if (has_run && sound == 1 && plexes_count(volume, index, right, false) > 0) {
		snprintf(line, sizeof(line), "vxvol -g data -o all,fix verify %s source=%s",
			 volume->vol->name, plex_name_with(volume, index, right));
		has_run = verification_run(host, line) ||
			  plexes_count(volume, index, right, true) == 0;
	}

	const uint64_t until_us = world.now_us + REPAIR_US;

	while (evaluates(DECAY, has_run && sound > 0) &&
	       plexes_count(volume, index, right, false) > 0) {
		if (world.now_us > until_us) {
			world_fail("DECAY \"%s\" does not repair block %u", line, index);
		}
		thread_sleep(SECONDS);
	}
}

/* No application uses the block until the administrator has written it again. */
static void data_decay(struct host *host, struct model_volume *volume, const Vx__Plex *plex)
{
	const uint32_t index = (uint32_t)random_below(FOR_CHOICES, volume->blocks);
	struct model_block *block = &volume->block[index];
	const uint8_t *bytes = copies_plex_block(volume->records, plex, index);
	uint8_t right[VX_BLOCK];

	if (bytes == NULL || !block->known || block->maybe_count > 0 || block->user != NULL) {
		return;
	}
	memcpy(right, bytes, sizeof(right));
	block->user = world.running;
	block->known = false;
	if (plex_decay(volume->records, plex, index)) {
		verification_check(host, volume, index, right);
	}
	block->user = NULL;
	(void)block_write(host, volume, index);
}

static bool volume_is_plain(const Vx__Vol *vol)
{
	return vol->kstate == VX__KSTATE__KS_ENABLED && vol->state == VX__VOL_STATE__VOL_ACTIVE &&
	       !vol->layered && vol->linked == 0 && vol->store == NULL && vol->relayout == NULL &&
	       !vol->sync_paused && vol->zeroing == 0;
}

void corruption_play_decay(const struct step *step)
{
	struct model_volume *volume = model_named(step->volume);
	const Vx__Plex *plex = volume != NULL ? plex_pick(volume) : NULL;

	if (plex == NULL || !all_is_quiet()) {
		return;
	}
	if (plex->is_log) { /* Each of its blocks has a checksum. */
		(void)plex_decay(
			volume->records, plex,
			(uint32_t)random_below(FOR_CHOICES, plex->len * VX_SECTOR / VX_BLOCK));
	} else if (volume_is_plain(volume->vol)) {
		data_decay(step_host(step), volume, plex);
	}
}
