// SPDX-License-Identifier: GPL-2.0-or-later
/* The step "finish": what must hold when all faults have ended. */
#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "tests/lifesim/admin.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/checks.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/front.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/relayouts.h"
#include "tests/lifesim/restore.h"
#include "vxconfigd/metadata/instant.h"
#include "vxconfigd/metadata/record.h"

/* An import must read one copy and write one, which need not be the same (D48). */
static bool group_has_live_copy(const Vx__Config *config)
{
	bool can_read = false, can_write = false;

	for (size_t i = 0; i < config->n_dm; i++) {
		const struct san_disk *disk = san_disk_with_id(config->dm[i]->diskid);

		if (disk != NULL && !disk->dead) {
			can_read |= config->dm[i]->nconfig;
			can_write |= disk->refuses_writes == 0 && disk_has_history(disk);
		}
	}
	return can_read && can_write;
}

/* Returns false if all configuration copies have died, so that only a backup could help. */
static bool end_wait_for_group(void)
{
	while (faults.pending > 0 || !faults_are_calm()) {
		thread_sleep(5 * SECONDS);
	}

	bool is_back = admin_await_group(RETURN_LIMIT_US);

	if (!is_back && group_has_live_copy(model.config) && !restore_lacks_disk()) {
		world_fail("LIVE the disk group does not come back");
	}
	return is_back;
}

static bool end_wait_for_redundancy(void)
{
	uint64_t until_us = world.now_us + RETURN_LIMIT_US;
	const Vx__Plex *plex = NULL;

	while ((plex = copies_find_repairable(admin.config)) != NULL) {
		if (world.now_us > until_us) {
			world_fail("HEAL plex %s stays out of date, although it could be repaired",
				   plex->name);
		}
		thread_sleep(20 * SECONDS);
		if (!end_wait_for_group()) {
			return false;
		}
	}
	return true;
}

static bool volume_is_on_damaged_disk(const struct model_volume *volume)
{
	unsigned int disks = copies_tally(volume).disks;

	for (unsigned int i = 0; i < san.disk_count; i++) {
		if ((disks & 1u << i) != 0 && (san.disk[i].dead || san.disk[i].bad_offset != 0)) {
			return true;
		}
	}
	if (copies_tally(volume).is_on_removed_dead_disk) {
		return true;
	}
	for (size_t i = 0; i < volume->records->n_plex; i++) {
		if (volume->records->plex[i]->unreadable[0] != '\0') {
			return true;
		}
	}
	return false;
}

/*
 * Returns true if the volume shows data of one that cannot be read, or is invalid (V136). A store
 * must also take writes, because the coordinator repairs its table before any node uses it (V132).
 */
static bool link_is_broken(const Vx__Config *config, const Vx__Vol *vol, uint64_t before_id)
{
	const Vx__Link *link = vol->link;

	if (link == NULL || link->id >= before_id) {
		return false;
	}
	const uint64_t needed[] = { link->source_rid, link->store_rid };
	bool is_broken = before_id == UINT64_MAX && !link_is_valid(config, link);

	for (size_t i = 0; i < VX_COUNT_OF(needed) && !is_broken; i++) {
		const struct model_volume other = { .records = config,
						    .vol = config_vol_rid(config, needed[i]) };

		is_broken = other.vol == NULL || other.vol->kstate != VX__KSTATE__KS_ENABLED ||
			    volume_is_on_damaged_disk(&other) ||
			    (other.vol->store != NULL && copies_tally(&other).writable == 0) ||
			    (!volume_is_cached(other.vol) && copies_tally(&other).sources == 0) ||
			    link_is_broken(config, other.vol, link->id);
	}
	return is_broken;
}

/* Starts the volume. Returns true if that is refused because its plexes are on stale disks. */
static bool end_start_needs_choice(struct host *host, const struct model_volume *volume)
{
	char line[128];

	snprintf(line, sizeof(line), "vxvol -g data start %s", volume->vol->name);

	struct shell_job *job = shell_start(host, line);

	if (shell_wait(job, RETURN_LIMIT_US) == 0) {
		return false;
	}

	bool needs_choice = strstr(job->output, "on stale disks") != NULL;

	if (strstr(job->output, "after vxassist remove log") != NULL ||
	    strstr(job->output, "does not see disk") != NULL) {
		restore_missing_labels(host);
		shell_run(host, "vxassist -g data remove log %s nlog=0", volume->vol->name);
		shell_run(host, "%s", line);
	}
	return needs_choice;
}

/* D40: a disk of the side that was given up is not used again until the administrator adds it. */
static bool volume_needs_diverged_disk(const struct model_volume *volume)
{
	const struct copy_count count = copies_tally(volume);

	for (unsigned int i = 0; count.sources == 0 && i < san.disk_count; i++) {
		if ((count.disks & 1u << i) != 0 && !disk_has_history(&san.disk[i])) {
			return true;
		}
	}
	return false;
}

static void end_read_volume(struct model_volume *volume)
{
	bool needs_choice = !front_has_device(admin.host, volume->vol->rid) &&
			    end_start_needs_choice(admin.host, volume);

	int error = application_pass(admin.host, volume, false);

	/* D25: if all plexes were away at a deport, the administrator has to choose one. */
	if (error == -ENODEV && (needs_choice || copies_tally(volume).sources == 0) &&
	    copies_check(volume)) {
		return;
	}
	if (error != 0 && !volume_is_on_damaged_disk(volume) &&
	    !volume_needs_diverged_disk(volume) && !restore_lacks_disk() &&
	    !link_is_broken(volume->records, volume->vol, UINT64_MAX)) {
		world_fail("LIVE volume %s cannot be read in the end: %s", volume->vol->name,
			   strerror(-error));
	}
}

static bool disks_are_sound(void)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (san.disk[i].dead || san.disk[i].bad_offset != 0 ||
		    san.disk[i].refuses_writes > 0) {
			return false;
		}
	}
	return true;
}

/* A restore is never given up, so a write to its source fails if the target cannot take the data.
 */
static const Vx__Vol *volume_restore_target(const struct model_volume *volume)
{
	const Vx__Vol *user = NULL;

	do {
		user = link_next_user(volume->records, volume->vol, user);
	} while (user != NULL && !volume_is_restoring(user));
	return user;
}

static bool volume_waits_for_stopped_target(const struct model_volume *volume)
{
	const Vx__Vol *target = volume_restore_target(volume);

	return target != NULL && target->kstate != VX__KSTATE__KS_ENABLED;
}

/* V137: on sound disks a fill ends by itself. */
static void end_wait_for_fill(const struct model_volume *volume)
{
	const uint64_t until_us = world.now_us + RETURN_LIMIT_US;

	while (volume->present && volume->vol->link != NULL && !volume_is_cached(volume->vol) &&
	       !volume->vol->link->is_paused && volume->vol->kstate == VX__KSTATE__KS_ENABLED &&
	       !volume_waits_for_stopped_target(volume) && disks_are_sound() &&
	       !link_is_broken(volume->records, volume->vol, UINT64_MAX)) {
		if (world.now_us > until_us) {
			world_fail("FILL volume %s is never filled", volume->vol->name);
		}
		thread_sleep(SECONDS);
	}
}

/* V136: whatever has become of its caches, an origin can be written. */
static void end_write_origin(struct model_volume *volume)
{
	if (volume->present && volume->vol->linked != 0 && volume->vol->link == NULL &&
	    !volume_is_on_damaged_disk(volume) && !restore_lacks_disk() &&
	    volume_restore_target(volume) == NULL &&
	    application_pass(admin.host, volume, true) == -EIO && !faults_had(FAULT_writes)) {
		world_fail("ORIGIN a write to %s fails because of its snapshots",
			   volume->vol->name);
	}
}

/* V160: on sound disks a relayout ends by itself, or says what it waits for. */
static bool end_wait_for_relayouts(void)
{
	const uint64_t until_us = world.now_us + RETURN_LIMIT_US;
	const Vx__Vol *vol = NULL;

	while (disks_are_sound() && (vol = relayouts_find_unfinished(admin.config)) != NULL) {
		if (world.now_us > until_us) {
			world_fail("RELAYOUT the relayout of %s never takes its next step",
				   vol->name);
		}
		thread_sleep(5 * SECONDS);
		if (!end_wait_for_group() || !end_wait_for_redundancy()) {
			return false;
		}
	}
	return true;
}

void ending_play_finish(const struct step *step)
{
	(void)step;
	if (!end_wait_for_group()) {
		return;
	}
	applications_stop();
	restore_choose_plexes(admin.host, admin.config);
	if (!end_wait_for_redundancy() || !end_wait_for_relayouts()) {
		return;
	}
	for (size_t i = 0; i < model.count; i++) {
		end_wait_for_fill(model.volume[i]);
		end_write_origin(model.volume[i]);
	}
	checks_status(admin.host, model_any(FOR_CHOICES));
	checks_copies();
	for (size_t i = 0; i < model.count; i++) {
		if (model.volume[i]->present && model_known_blocks(model.volume[i], 0) > 0) {
			end_read_volume(model.volume[i]);
		}
	}
}
