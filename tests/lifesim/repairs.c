// SPDX-License-Identifier: GPL-2.0-or-later
/* The last up-to-date plex leaves a stopped volume, and returns (V156 to V159). */
#include <stdio.h>

#include "tests/lifesim/admin.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/tally.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/metadata/record/record.h"

#define LOAD_US (20 * MS) /* A reply may overtake the load of its change by so much. */

/* Takes the other up-to-date plexes out of use. Returns the one that is left, or NULL. */
static const Vx__Plex *volume_reduce(struct host *host, const struct model_volume *volume)
{
	const Vx__Config *config = volume->records;
	const Vx__Vol *vol = volume->vol;
	const size_t first = random_below(FOR_CHOICES, config->n_plex + 1);
	const Vx__Plex *kept = NULL;

	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[(first + i) % config->n_plex];

		if (!plex_is_current(vol, plex)) {
			continue;
		}
		if (kept == NULL) {
			kept = plex;
		} else {
			shell_run(host, "vxplex -g data %s %s",
				  random_chance(FOR_CHOICES, 50) ? "det" : "dis", plex->name);
		}
	}
	return kept;
}

/* V157, V158: neither a plex that the volume still has nor a new one becomes its source. */
static void volume_check_sourceless(struct host *host, const struct model_volume *volume,
				    const Vx__Config *config)
{
	if (volume_others(volume->records, volume->vol, NULL) > 0) {
		return;
	}

	const bool has_plexes = volume_plexes(volume->records, volume->vol).data > 0;

	for (size_t i = 0; has_plexes && i < config->n_plex; i++) {
		if (config->plex[i]->vol_rid == 0 && random_chance(FOR_CHOICES, 50)) {
			shell_run(host, "vxplex -g data att %s %s", volume->vol->name,
				  config->plex[i]->name);
		}
	}
	evaluates(SOURCE, true);
	if (shell_run(host, "vxvol -g data start %s", volume->vol->name) == 0) {
		world_fail("SOURCE volume %s starts, although nobody has chosen a plex",
			   volume->vol->name);
	}
}

/* Returns false if the volume may be left without its data. */
static bool plex_leave_and_return(struct host *host, const struct model_volume *volume,
				  const Vx__Plex *plex, const Vx__Config *config)
{
	const char *name = volume->vol->name;
	const unsigned int begun = faults.begun;
	const bool is_calm = faults_are_calm();

	if (shell_run(host, "vxplex -g data -f dis %s", plex->name) != 0) {
		return is_calm && faults.begun == begun;
	}
	thread_sleep(LOAD_US);
	volume_check_sourceless(host, volume, config);
	if (shell_run(host, "vxplex -g data att %s %s", name, plex->name) != 0) {
		return false;
	}
	thread_sleep(LOAD_US);
	return (volume_others(volume->records, volume->vol, NULL) > 0 &&
		random_chance(FOR_CHOICES, 50)) ||
	       shell_run(host, "vxmend -g data fix clean %s", plex->name) == 0;
}

void repairs_play_last_plex(const struct step *step)
{
	struct host *host = step_host(step);
	struct model_volume *volume = model_named(step->volume);

	if (volume == NULL || !admin_query(host) ||
	    shell_run(host, "vxvol -g data stop %s", volume->vol->name) != 0) {
		return;
	}
	thread_sleep(LOAD_US);

	const Vx__Plex *plex = volume_reduce(host, volume);

	if (plex != NULL &&
	    exempts(REPLACED, !plex_leave_and_return(host, volume, plex, admin.config))) {
		model_forget(volume);
	}
	copies_check(volume);
	shell_run(host, "vxvol -g data start %s", volume->vol->name);
	application_pass(host, volume, false);
}
