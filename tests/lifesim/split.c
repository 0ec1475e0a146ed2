// SPDX-License-Identifier: GPL-2.0-or-later
/* Volumes of any kind leave for the group "other", are used there, and return (T25, D51 to D53). */
#include <string.h>

#include "tests/lifesim/admin.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/estate.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/tally.h"

#define PATIENCE_US (60 * SECONDS)

static const struct host *splitter; /* where the split was typed */

static void command_run(struct host *host, const char *line)
{
	struct shell_job *job = shell_start(host, line);

	faults.utility = job->process;
	(void)shell_wait(job, PATIENCE_US);
}

void split_play_off(const struct step *step)
{
	struct host *host = step_host(step);
	char line[SCRIPT_LINE_SIZE];

	snprintf(line, sizeof(line), "vxdg -o expand split data other %s", step->volume);
	model.is_splitting = true;
	splitter = host;
	command_run(host, line);
	for (size_t i = 0; i < model.count; i++) {
		struct model_volume *volume = model.volume[i];

		if (volume->is_away && application_pass(host, volume, false) == 0) {
			struct process *writer = application_begin(host, volume, IO_WRITE, 0, 1);

			if (writer != NULL) {
				process_wait(writer, FOREVER);
			}
		}
	}
}

static bool other_group_exists(void)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (strcmp(estate_label(&san.disk[i]).group, "other") == 0) {
			return true;
		}
	}
	return false;
}

/* On a real host, ocf/.vx-service and ocf/vxdg import the groups whose disks come after its boot.
 */
static void groups_import(void)
{
	const char *option = model.config->dg->shared ? "-s" : "";

	for (unsigned int i = 0; i < world.host_count; i++) {
		shell_run(&world.host[i], "vxdg %s import data", option);
		shell_run(&world.host[i], "vxdg %s import other", option);
	}
}

static void groups_join(void)
{
	const uint64_t until_us = world.now_us + RETURN_LIMIT_US;

	while (!admin_find_group() || admin.config->dg->transit != NULL || other_group_exists()) {
		if (world.now_us > until_us) {
			world_fail("RETURN the group that was split off cannot be joined");
		}
		if (admin.config != NULL) {
			command_run(admin.host, "vxdg join other data");
		} else if (faults_had(FAULT_outage) && faults.pending == 0 && faults_are_calm()) {
			groups_import();
		}
		thread_sleep(admin.config == NULL || faults.pending > 0 || other_group_exists()
				     ? 5 * SECONDS
				     : 20 * MS);
	}
}

void split_play_back(const struct step *)
{
	thread_sleep(SECONDS); /* The request of a utility that was killed may be under way. */
	/* The next master may yet commit what a lost one has written. A change waits for that. */
	if (splitter != NULL && !splitter->up && admin_find_group()) {
		command_run(admin.host, "vxdg recover data");
	}
	evaluates(RETURN, other_group_exists());
	groups_join();
	model.is_splitting = false;
	for (size_t i = 0; i < model.count; i++) {
		const struct model_volume *volume = model.volume[i];

		if (volume->is_away && !volume->may_vanish) {
			world_fail("RETURN volume %s has not come back", volume->vol->name);
		}
	}
}
