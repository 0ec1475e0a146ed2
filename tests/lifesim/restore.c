// SPDX-License-Identifier: GPL-2.0-or-later
/* The private regions are wiped, and the administrator restores a backup that may be old (V100). */
#include "tests/lifesim/restore.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "tests/lifesim/admin.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/owners.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/san.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/metadata/volume/undecided.h"

#define PATIENCE_US (60 * SECONDS)

static const Vx__Config *wiped; /* the last configuration that was loaded before the wipe */

static bool plexes_lie_alike(const Vx__Config *backup, const Vx__Config *last)
{
	bool alike = backup->n_sd == last->n_sd && backup->n_plex == last->n_plex;

	for (size_t i = 0; alike && i < backup->n_sd; i++) {
		alike = backup->sd[i]->rid == last->sd[i]->rid &&
			backup->sd[i]->plex_rid == last->sd[i]->plex_rid;
	}
	for (size_t i = 0; alike && i < backup->n_plex; i++) {
		alike = backup->plex[i]->vol_rid == last->plex[i]->vol_rid &&
			strcmp(backup->plex[i]->unreadable, last->plex[i]->unreadable) == 0;
	}
	return alike;
}

static void mirrors_fall_behind(struct host *host)
{
	struct san_disk *disk = &san.disk[random_below(FOR_CHOICES, san.disk_count)];

	faults_cut_disk(disk, 10 * SECONDS);
	for (size_t i = 0; i < model.count; i++) {
		if (model.volume[i]->present) {
			application_pass(host, model.volume[i], true);
		}
	}
}

static bool group_awaits_choice(const Vx__Config *config)
{
	for (size_t i = 0; i < config->n_vol; i++) {
		if (volume_is_undecided(config, config->vol[i])) {
			return true;
		}
	}
	return false;
}

static bool disks_have_damage(void)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (san.disk[i].dead || san.disk[i].refuses_writes > 0) {
			return true;
		}
	}
	return false;
}

/* Saves a backup, lets mirrors fall behind it, deports the group and wipes its disks. */
static void restore_make_necessary(struct host *host)
{
	const Vx__Config *backup = model.config;

	if (faults.pending > 0 || !faults_are_calm() || group_awaits_choice(backup) ||
	    shell_run(host, "vxconfigbackup -l %s/backups data", world.dir) != 0) {
		return;
	}
	if (random_chance(FOR_CHOICES, 70)) {
		mirrors_fall_behind(host);
	}
	/* No backup can find data that has moved since. */
	if (shell_run(host, "vxdg deport data") != 0 || !plexes_lie_alike(backup, model.config)) {
		return;
	}
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (i == 0 || random_chance(FOR_CHOICES, 90)) {
			world_trace("FAULT the private region of %s is wiped", san.disk[i].name);
			memset(san.disk[i].bytes, 0, DISK_PUBLIC_OFFSET);
		}
		owners_on_wipe(&san.disk[i]); /* A restore writes without the leases. */
	}
	wiped = model.config;
	model.goes_back = true;
	faults.begun++;
	faults_note(FAULT_wipe);
}

bool restore_is_due(void)
{
	return model.goes_back;
}

/* The administrator gives up no disk while all are sound, but tries another host. */
static bool restore_with(struct host *host, const char *force)
{
	char line[PATH_MAX];

	snprintf(line, sizeof(line), "vxconfigrestore %s -p -l %s/backups %s", force, world.dir,
		 wiped->dg->dgid);

	struct shell_job *job = shell_start(host, line);
	int status = shell_wait(job, PATIENCE_US);

	/* A disk that missed the deport has made the cluster resume the group, as disabled. */
	if (status > 0 && strstr(job->output, "first: vxdg -f deport data") != NULL) {
		shell_run(host, "vxdg -f deport data");
	}
	return status == 0 && (strstr(job->output, " skip ") == NULL || disks_have_damage()) &&
	       (shell_run(host, "vxconfigrestore %s -c %s", force, wiped->dg->dgid) == 0 ||
		!restore_is_due());
}

bool restore_run(struct host *host)
{
	if (restore_with(host, "")) {
		return true;
	}
	/* A disk that was away at the deport still has the lock. */
	for (unsigned int i = 0; faults.pending == 0 && i < san.disk_count; i++) {
		shell_run(host, "vxdisk clearimport %s", san.disk[i].name);
	}
	return faults.pending == 0 && restore_with(host, "-f");
}

/* D34: an import has ended an interrupted restore before each disk had its label again. */
void restore_missing_labels(struct host *host)
{
	for (size_t i = 0; wiped != NULL && i < wiped->n_dm; i++) {
		const Vx__Dm *dm = config_dm_disk(model.config, wiped->dm[i]->diskid);

		if (dm != NULL && !dm->removed && san_disk_with_id(dm->diskid) == NULL) {
			shell_run(host, "vxdisk -g data flush %s=%s", dm->name, dm->device);
		}
	}
}

void restore_choose_plexes(struct host *host, const Vx__Config *config)
{
	for (size_t i = 0; wiped != NULL && i < config->n_plex; i++) {
		const Vx__Vol *vol = config_vol_rid(config, config->plex[i]->vol_rid);
		const Vx__Plex *old = config_plex_rid(wiped, config->plex[i]->rid);

		if (vol != NULL && old != NULL && volume_is_undecided(config, vol) &&
		    plex_content(config_vol_rid(wiped, old->vol_rid), old) == PLEX_HOLDS_CURRENT) {
			shell_run(host, "vxmend -g data fix clean %s", config->plex[i]->name);
		}
	}
}

void restore_accept_new_space(struct host *host)
{
	for (size_t i = 0; i < model.count; i++) {
		const struct model_volume *volume = model.volume[i];

		if (volume->present &&
		    (volume_lacks(volume->records, volume->vol) & LACKS_DECISION) != 0) {
			shell_run(host, "vxvol -g data init active %s", volume->vol->name);
		}
	}
}

void restore_play_wipe(const struct step *)
{
	thread_sleep(CALM_US + SECONDS);
	if (admin_find_group()) {
		restore_make_necessary(admin.host);
	}
}

void restore_play_choose(const struct step *step)
{
	if (admin_query(step_host(step))) {
		restore_choose_plexes(admin.host, admin.config);
	}
}
