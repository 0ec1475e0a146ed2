// SPDX-License-Identifier: GPL-2.0-or-later
/* The step "finish": what must hold when all faults have ended. */
#include <errno.h>
#include <string.h>

#include "base/limits.h"
#include "tests/lifesim/admin.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/checks.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/damage.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/front.h"
#include "tests/lifesim/healing.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/relayouts.h"
#include "tests/lifesim/restarts.h"
#include "tests/lifesim/restore.h"
#include "tests/lifesim/tally.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/record/record.h"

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
	faults_await_calm();

	bool is_back = admin_await_group(RETURN_LIMIT_US);

	if (!is_back && group_has_live_copy(model.config)) {
		world_fail("LIVE the disk group does not come back");
	}
	return !exempts(ENDS_EARLY, !is_back);
}

static bool end_wait_for_redundancy(void)
{
	uint64_t until_us = world.now_us + RETURN_LIMIT_US;
	const Vx__Plex *plex = NULL;

	evaluates(HEAL, faults.first_us != 0);
	while ((plex = healing_find_due(admin.config)) != NULL) {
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

/* Reads each run of blocks that have a sound copy. */
static int end_read_sound_blocks(struct model_volume *volume)
{
	for (uint32_t first = 0, end = 0; first < volume->blocks; first = ++end) {
		while (end < volume->blocks &&
		       !exempts(NO_SOUND_COPY,
				!damage_spares_block(volume->records, volume->vol, end)) &&
		       !exempts(NO_WRITABLE_PLEX,
				volume->block[end].is_new &&
					!damage_spares_writes(volume->records, volume->vol))) {
			end++;
		}

		struct process *reader =
			end > first
				? application_begin(admin.host, volume, IO_READ, first, end - first)
				: NULL;

		if (reader != NULL && process_wait(reader, FOREVER) && reader->status != 0) {
			return reader->status;
		}
	}
	return 0;
}

static bool volume_may_stay_stopped(const struct model_volume *volume, bool needs_choice)
{
	const struct copy_count count = copies_tally(volume);

	if (volume->vol->link != NULL &&
	    exempts(BROKEN_LINK, !damage_spares_link(volume->records, volume->vol))) {
		return true;
	}
	/* D25: if all plexes were away at a deport, the administrator has to choose one. */
	return !volume_is_cached(volume->vol) &&
	       (exempts(NO_WHOLE_PLEX, count.sources == 0 && (volume->had_disk_replaced ||
							      !damage_spares_disks(volume->records,
										   volume->vol))) ||
		exempts(NEEDS_CHOICE,
			(needs_choice || count.sources == 0) && copies_check(volume)));
}

static void end_read_volume(struct model_volume *volume)
{
	const bool needs_choice = !front_has_device(admin.host, volume->vol->rid) &&
				  end_start_needs_choice(admin.host, volume);
	int error = application_pass(admin.host, volume, false);

	evaluates(LIVE, true);
	if (error == 0 ||
	    exempts(CACHE_FULL,
		    volume->vol->link != NULL &&
			    volume->vol->link->fault == VX__LINK_FAULT__LINK_OVERFLOWED) ||
	    exempts(BROKEN_LINK, damage_breaks_link(volume->records, volume->vol)) ||
	    (error == -ENODEV && volume_may_stay_stopped(volume, needs_choice))) {
		return;
	}
	if (error != -ENODEV && !damage_spares_link(volume->records, volume->vol)) {
		error = end_read_sound_blocks(volume);
	}
	if (error != 0) {
		world_fail("LIVE volume %s cannot be read in the end: %s", volume->vol->name,
			   strerror(-error));
	}
}

/* V137: on sound disks a fill ends by itself. */
static void end_wait_for_fill(const struct model_volume *volume)
{
	const uint64_t until_us = world.now_us + RETURN_LIMIT_US;

	evaluates(FILL, volume->present && volume->was_filling);
	while (volume->present && volume->vol->link != NULL && !volume_is_cached(volume->vol) &&
	       !volume->vol->link->is_paused && volume->vol->kstate == VX__KSTATE__KS_ENABLED &&
	       !exempts(STOPPED_TARGET, damage_blocks_restore(volume->records, volume->vol)) &&
	       !exempts(BROKEN_LINK, damage_breaks_link(volume->records, volume->vol)) &&
	       !exempts(FILL_DISK, !damage_spares_fill(volume->records, volume->vol))) {
		if (world.now_us > until_us) {
			world_fail("FILL volume %s is never filled", volume->vol->name);
		}
		thread_sleep(SECONDS);
	}
}

/* V136: whatever has become of its caches, an origin can be written. */
static void end_write_origin(struct model_volume *volume)
{
	if (!volume->present || volume->vol->linked == 0 || volume->vol->link != NULL) {
		return;
	}

	const int error = application_pass(admin.host, volume, true);

	if (evaluates(ORIGIN, error != -ENODEV) && error == -EIO &&
	    !exempts(NO_WRITABLE_PLEX, !damage_spares_writes(volume->records, volume->vol)) &&
	    !exempts(STOPPED_TARGET, damage_blocks_restore(volume->records, volume->vol))) {
		world_fail("ORIGIN a write to %s fails because of its snapshots",
			   volume->vol->name);
	}
}

/* V160: on sound disks a relayout ends by itself, or says what it waits for. */
static bool end_wait_for_relayouts(void)
{
	const uint64_t until_us = world.now_us + RETURN_LIMIT_US;
	const Vx__Vol *vol = NULL;

	while ((vol = relayouts_find_unfinished(admin.config)) != NULL) {
		if (world.now_us > until_us) {
			world_fail("RELAYOUT the relayout of %s never takes its next step (%s)",
				   vol->name, vol->relayout->obstacle);
		}
		thread_sleep(5 * SECONDS);
		if (!end_wait_for_group() || !end_wait_for_redundancy()) {
			return false;
		}
	}
	return true;
}

void ending_play_finish(const struct step *)
{
	restarts_end();
	if (!end_wait_for_group()) {
		return;
	}
	applications_stop();
	restore_choose_plexes(admin.host, admin.config);
	restore_accept_new_space(admin.host);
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
