// SPDX-License-Identifier: GPL-2.0-or-later
/* The checks that the administrator makes between commands: STATUS, FULL, MIRROR and DIFF. */
#include "tests/lifesim/checks.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/format/cow_size.h"
#include "base/limits.h"
#include "tests/lifesim/admin.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/damage.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/local.h"
#include "tests/lifesim/owners.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/sites.h"
#include "tests/lifesim/tally.h"
#include "vxconfigd/metadata/record/record.h"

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

static const char *output_of(struct host *host, const char *line)
{
	struct shell_job *job = shell_start(host, line);

	return shell_wait(job, RETURN_LIMIT_US) == 0 ? job->output : "";
}

static const char *monitor_output(struct host *host, const char *volume)
{
	char line[128];

	snprintf(line, sizeof(line), "vxclustadm resourcestate --read=%s data", volume);
	return output_of(host, line);
}

/* V242: such space cannot be read, although the mirrors can. */
static bool volume_cannot_get_zeroes(const struct model_volume *volume)
{
	for_each_part (part, volume->records, volume->vol) {
		if (part->blank != 0 && !damage_spares_writes(volume->records, part)) {
			return true;
		}
	}
	return false;
}

/* V141, V79. The lasting faults are the same for all hosts, so no move would help. */
static void check_agreement(struct host *host, struct model_volume *volume)
{
	const uint64_t changed_us = faults.changed_us;
	const Vx__Config *config = model.config;
	const int error = application_pass(host, volume, false);
	const Vx__Vol *vol = volume->vol;
	const char *metrics = output_of(host, "vxstat --prometheus");
	const char *state = error == -EIO ? monitor_output(host, vol->name) : "";
	char metric[128];
	const int length =
		snprintf(metric, sizeof(metric), "group=\"data\",volume=\"%s\"} ", vol->name);
	const char *line = strstr(strstr(metrics, "volume_readable{") ?: "", metric);

	/* The status is that of the cluster, and a pending fault may cut the paths of one host. */
	if (line == NULL || error == -ENODEV || faults.changed_us != changed_us ||
	    model.config != config || (error != 0 && faults.pending > 0)) {
		return;
	}
	/* The records cannot know that a link happens to need nothing of a failed volume. */
	if (evaluates(AGREE, error != 0 || vol->link == NULL) &&
	    (line[length] == '1') != (error == 0) &&
	    !exempts(NO_WRITABLE_PLEX, error == -EIO && volume_cannot_get_zeroes(volume))) {
		world_fail("AGREE a read of %s ends with %d, and the status has readable=%c",
			   vol->name, error, line[length]);
	}
	if (evaluates(AGENT, error == -EIO && config->dg->shared) &&
	    strstr(state, "verdict=failed") != NULL) {
		world_fail("AGENT the monitor would fail for %s, which no node can read",
			   vol->name);
	}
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
	if (volume->present && faults_are_calm()) {
		check_agreement(host, volume);
	}
}

/* V79, V192: a space-optimized snapshot has its own data in its cache. */
void checks_full(const Vx__GroupInfo *info)
{
	const Vx__Config *config = info->config;

	for (size_t i = 0; player_has(WITH_LOCAL) && i < info->n_vol; i++) {
		const Vx__Vol *vol = config_vol_rid(config, info->vol[i]->rid);

		if (!evaluates(FULL,
			       vol != NULL && strcmp(info->vol[i]->redundancy, "full") == 0)) {
			continue;
		}
		for (unsigned int k = 0; k < world.host_count; k++) {
			const unsigned int disks = local_disks_of(&world.host[k]);

			if (volume_is_cached(vol) ? damage_takes_store(config, vol, disks)
						  : damage_takes_plexes(config, vol, disks)) {
				world_fail(
					"FULL the status calls a volume fully redundant, but each "
					"mirror of %s needs host %s",
					vol->name, world.host[k].node);
			}
		}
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
	return a->known && b->known && a->maybe_count + b->maybe_count == 0 &&
	       !model_stamps_are_equal(a->stamp, b->stamp);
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
	/* A former owner lists what it knew, and has no lease to read any of it (V96). */
	bool is_valid = shell_wait(job, RETURN_LIMIT_US) == 0 &&
			generations == a->generation + b->generation &&
			!owners_have_replaced(step_host(step));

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

void checks_play_copies(const struct step *)
{
	checks_copies();
}

/* V116: the model checks only what reads of new space return, and this checks the plexes. */
void checks_play_zeroes(const struct step *step)
{
	static const uint8_t zeroes[VX_BLOCK];
	const struct model_volume *volume = model_named(step->volume);
	const Vx__Config *config = volume->records;

	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];

		for (uint64_t k = 0;
		     plex->vol_rid == volume->vol->rid && !plex->is_log && k < step->blocks; k++) {
			const uint8_t *bytes =
				copies_plex_block(config, plex, (uint32_t)(step->first + k));

			if (bytes == NULL || memcmp(bytes, zeroes, VX_BLOCK) != 0) {
				world_fail("EXPECT block %u of plex %s has no zeroes",
					   (unsigned int)(step->first + k), plex->name);
			}
		}
	}
}
