// SPDX-License-Identifier: GPL-2.0-or-later
/* The checks that the administrator makes between commands: STATUS, MIRROR and DIFF. */
#include "tests/lifesim/checks.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "tests/lifesim/admin.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/sites.h"
#include "tests/lifesim/tally.h"

static bool volume_fails_writes(struct host *host, struct model_volume *volume)
{
	return volume->present && application_pass(host, volume, true) == -EIO;
}

static bool group_lacks_disk(const Vx__Config *config)
{
	for (size_t i = 0; i < config->n_dm; i++) {
		const struct san_disk *disk = san_disk_with_id(config->dm[i]->diskid);

		if (disk != NULL && disk->dead) {
			return true;
		}
	}
	return false;
}

/* The status may say OK only if no disk is dead, and no volume has failed writes for a while. */
void checks_status(struct host *host, struct model_volume *volume)
{
	const uint64_t changed_us = faults.changed_us;

	if (volume == NULL || !faults_are_calm() || !admin_query(host)) {
		return;
	}

	bool is_ill = group_lacks_disk(admin.config);

	if (!is_ill && volume_fails_writes(host, volume)) {
		thread_sleep(15 * SECONDS);
		is_ill = volume_fails_writes(host, volume);
	}
	evaluates(STATUS, is_ill);
	if (shell_run(host, "vxstatus -q") == 0 && is_ill && faults.changed_us == changed_us) {
		world_fail("STATUS vxstatus says OK, although a disk is dead or writes to %s fail",
			   volume->vol->name);
	}
}

void checks_copies(void)
{
	for (size_t i = 0; i < model.count; i++) {
		copies_check(model.volume[i]);
	}
	sites_check();
}

static bool output_covers(const char *output, uint64_t offset)
{
	for (char *at = (char *)output; *at != '\0'; at += strspn(at, "\n")) {
		uint64_t first = strtoull(at, &at, 10), length = strtoull(at, &at, 10);

		if (first <= offset && offset < first + length) {
			return true;
		}
		at += strcspn(at, "\n"); /* The line may be a notice. */
	}
	return false;
}

static bool blocks_differ(const struct model_block *a, const struct model_block *b)
{
	return a->known && b->known && a->maybe_count + b->maybe_count == 0 && a->stamp != b->stamp;
}

/* V140: vxsnap diff names every block in which two snapshots differed all the time. */
void checks_play_diff(const struct step *step)
{
	const struct model_volume *a = model_named(step->volume), *b = model_named(step->snapshot);
	static bool differs[MODEL_BLOCKS_MAX];
	char line[128];

	if (a == NULL || b == NULL) {
		return;
	}
	const uint64_t generations = a->generation + b->generation;

	for (uint32_t i = 0; i < MODEL_BLOCKS_MAX; i++) {
		differs[i] = blocks_differ(&a->block[i], &b->block[i]);
	}
	snprintf(line, sizeof(line), "vxsnap -g data diff %s %s", a->vol->name, b->vol->name);
	struct shell_job *job = shell_start(step_host(step), line);
	bool is_valid = shell_wait(job, RETURN_LIMIT_US) == 0 &&
			generations == a->generation + b->generation;

	for (uint32_t i = 0; is_valid && i < MODEL_BLOCKS_MAX; i++) {
		if (evaluates(DIFF, differs[i]) &&
		    !output_covers(job->output, (uint64_t)i * VX_BLOCK)) {
			world_fail("DIFF \"%s\" leaves out block %u", line, i);
		}
	}
}

void checks_play_status(const struct step *step)
{
	checks_status(step_host(step), model_named(step->volume));
}

void checks_play_copies(const struct step *step)
{
	(void)step;
	checks_copies();
}
