// SPDX-License-Identifier: GPL-2.0-or-later
/* Runs the commands of a step, and checks that they do no more harm than they ask for. */
#include "tests/lifesim/command.h"

#include <stdio.h>
#include <string.h>

#include "tests/lifesim/actions.h"
#include "tests/lifesim/admin.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/damage.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/local.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/proposals.h"
#include "tests/lifesim/restarts.h"
#include "tests/lifesim/sites.h"
#include "tests/lifesim/tally.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/metadata/record/record.h"

#define PATIENCE_US (30 * SECONDS) /* Then the administrator presses Ctrl-C. */

struct command {
	const char *text;
	unsigned int purpose;
	struct model_volume *volume, *snapshot; /* what the purpose is about, or NULL */
};

/* The volumes as they were before the action. */
struct before {
	uint64_t taken_us;
	bool stays_calm; /* No fault has begun or ended from CALM_US before the action to its end.
			  */
	size_t count;
	bool present[MODEL_VOLUMES_MAX], is_active[MODEL_VOLUMES_MAX];
	bool has_relayout[MODEL_VOLUMES_MAX];
	uint64_t restored[MODEL_VOLUMES_MAX];
	struct copy_count copies[MODEL_VOLUMES_MAX];
};

struct result {
	const char *output; /* of the last command */
	bool succeeded, warned;
	const struct process *proposer; /* NULL, or the utility that was cut off in a transaction */
	bool is_certain; /* No command was cut off, so nothing of the action can happen later. */
};

static struct result last_result;
/* The commands that were cut off in a transaction, which may commit during the next command. */
static struct under_way {
	struct command command;
	const struct process *utility;
} under_way[4];
static size_t under_way_count;

/* ---- running ---- */

static void purpose_announce(const struct command *command)
{
	unsigned int purpose = command->purpose;

	for (size_t i = 0; (purpose & ENDS_GROUP) != 0 && i < model.count; i++) {
		model.volume[i]->may_vanish = true;
	}
	if (command->volume != NULL) {
		command->volume->may_vanish |= (purpose & REMOVES) != 0;
		command->volume->forfeits |= (purpose & REPLACES) != 0;
	}
	if (command->snapshot != NULL) {
		command->snapshot->may_vanish |= (purpose & (RETURNS | RESTORES)) != 0;
	}
	if (command->volume != NULL && (purpose & RESTORES) != 0) {
		command->volume->restore_from = command->snapshot;
	}
}

static void purpose_withdraw(void)
{
	for (size_t i = 0; i < model.count; i++) {
		model.volume[i]->may_vanish = model.volume[i]->forfeits = false;
	}
}

/* V176: only a disk that changes data by itself can contradict a checksum. */
static void check_checksums(const char *output)
{
	if (evaluates(CHECKSUM, strstr(output, "plexes are equal") != NULL ||
					strstr(output, "checksums") != NULL) &&
	    ((strstr(output, "had decayed") != NULL && !faults_had(FAULT_sector)) ||
	     strstr(output, "differs from its checksums") != NULL) &&
	    !faults_had(FAULT_decay) && !faults_had(FAULT_rollback)) {
		world_fail(
			"CHECKSUM a verification contradicts data that no fault has changed:\n%s",
			output);
	}
}

static struct result commands_run(struct host *host, const struct command *command)
{
	struct result result = { .succeeded = true, .is_certain = true };
	char text[SCRIPT_LINE_SIZE], *rest = text;

	snprintf(text, sizeof(text), "%s", command->text);
	while (rest != NULL && result.succeeded) {
		char *words = strsep(&rest, ";");
		bool may_fail = words[strspn(words, " ")] == '-';
		struct shell_job *job = shell_start(host, words + strspn(words, " -"));

		faults.utility = job->process;

		int status = shell_wait(job, PATIENCE_US);

		result.output = job->output;
		result.succeeded = status == 0 || may_fail;
		result.is_certain &= status >= 0;
		if (status < 0) {
			proposals_on_cut_off(job->process);
			result.proposer =
				proposals_are_open(job->process) ? job->process : result.proposer;
		}
		check_checksums(job->output);
		result.warned |= strstr(job->output, "warning") != NULL ||
				 strstr(job->output, "WARNING") != NULL;
	}
	return result;
}

/* ---- checking ---- */

static void before_take(struct before *before)
{
	before->taken_us = world.now_us;
	before->count = model.count;
	for (size_t i = 0; i < model.count; i++) {
		before->present[i] = model.volume[i]->present;
		before->is_active[i] = model.volume[i]->vol->kstate == VX__KSTATE__KS_ENABLED &&
				       model.volume[i]->vol->state == VX__VOL_STATE__VOL_ACTIVE;
		before->has_relayout[i] = model.volume[i]->vol->relayout != NULL;
		before->restored[i] = model.volume[i]->vol->restored;
		before->copies[i] = copies_tally(model.volume[i]);
		if (before->present[i] && copies_may_be_stale(model.volume[i])) {
			before->copies[i].sources = 0;
		}
	}
}

static size_t index_of(const struct model_volume *volume)
{
	size_t index = 0;

	while (model.volume[index] != volume) {
		index++;
	}
	return index;
}

static unsigned int purpose_for(const struct command *command, const struct model_volume *volume)
{
	return command->volume == volume || command->volume == NULL ? command->purpose : 0;
}

static unsigned int purpose_under_way(const struct model_volume *volume)
{
	unsigned int purpose = 0;

	for (size_t i = 0; i < under_way_count; i++) {
		purpose |= purpose_for(&under_way[i].command, volume);
	}
	return purpose;
}

static void check_volume(const struct command *command, const struct before *before, size_t index)
{
	const struct model_volume *volume = model.volume[index];
	const struct copy_count was = before->copies[index];
	unsigned int purpose = purpose_for(command, volume) | purpose_under_way(volume);
	struct copy_count is = copies_tally(volume);
	unsigned int mirrors = was.mirrors;

	if (volume->forfeits || volume_is_cached(volume->vol) || was.survivors == 0 ||
	    exempts(NO_SOURCE, was.sources == 0 && is.survivors == 0)) {
		return;
	}
	evaluates(LAST, true);
	if (is.survivors == 0 &&
	    !exempts(ONLY_PLEX, (purpose & DROPS_ONE) != 0 && !before->is_active[index] &&
					volume_plexes(volume->records, volume->vol).data == 1 &&
					copies_check(volume)) &&
	    !exempts(DIED_MEANWHILE,
		     faults_since(1u << FAULT_death, before->taken_us) ||
			     (faults_lately(1u << FAULT_death) && is.healable >= was.healable))) {
		world_fail("LAST \"%s\" leaves no copy of %s", command->text, volume->vol->name);
	}
	if ((command->purpose & ENDS_GROUP) != 0 && strstr(command->text, "dry-run") == NULL) {
		return;
	}
	if (exempts(LATE_RESTORE, volume != command->volume &&
					  volume->vol->restored != before->restored[index] &&
					  (purpose_under_way(volume) & RESTORES) != 0)) {
		return;
	}
	if ((purpose & DROPS_ONE) != 0 && mirrors > 0) {
		mirrors -= mirrors > was.crowded ? 1 + was.crowded : mirrors;
	} else if ((purpose & KEEPS_TWO) != 0 && mirrors > 2) {
		mirrors = 2;
	}
	/* Beside a fault, a mirror counts if healing will bring it back, which HEAL checks. */
	is.planned = before->stays_calm ? is.planned : is.healable;
	evaluates(REDUNDANCY, mirrors > 1);
	/* The start of a volume that needs the site can end its detach within the same script. */
	if (is.planned < mirrors && !exempts(OFFLINE_SITE, sites_were_offline(before->taken_us))) {
		world_fail("REDUNDANCY \"%s\" leaves %s %u of %u mirrors", command->text,
			   volume->vol->name, is.planned, was.mirrors);
	}
}

static void check_snapshot_end(const struct command *command, const struct before *before)
{
	struct copy_count snapshot = before->copies[index_of(command->snapshot)];
	size_t origin = index_of(command->volume);

	if (command->volume->vol->restored == before->restored[origin]) {
		if (snapshot.sources > 0 &&
		    (before->stays_calm ? before->copies[origin].sources
					: before->copies[origin].survivors) == 0) {
			world_fail("LAST \"%s\" gives up the snapshot of a volume that has no copy",
				   command->text);
		}
	} else if (before->stays_calm && strstr(command->text, " -b") != NULL &&
		   before->is_active[index_of(command->snapshot)] && /* V86 */
		   copies_tally(command->volume).sources < snapshot.sources) {
		world_fail("REDUNDANCY \"%s\" restores from one of %u mirrors", command->text,
			   snapshot.sources);
	}
}

/* A snapshot is no protection against the loss of a disk that its origin uses too. */
static void check_apart(const struct command *command, const struct before *before, size_t index,
			const struct result *result)
{
	const struct model_volume *snapshot = model.volume[index];
	const struct model_volume *origin = model_find(snapshot->vol->snapshot_of);

	if (!evaluates(APART, origin != NULL) || result->warned) {
		return;
	}

	const unsigned int shared =
		copies_tally(origin).lasting_disks & copies_tally(snapshot).lasting_disks;

	if ((shared & ~(before->copies[index_of(origin)].disks & before->copies[index].disks)) !=
		    0 &&
	    !exempts(APART_RELAYOUT, before->has_relayout[index] ||
					     before->has_relayout[index_of(origin)] ||
					     (!before->stays_calm &&
					      strstr(command->text, " relayout ") != NULL)) &&
	    !exempts(APART_REPLACED, strstr(command->text, "-k adddisk") != NULL) &&
	    !exempts(REPLY_LOST, !result->is_certain || under_way_count > 0 ||
					 (!before->stays_calm && !result->succeeded))) {
		world_fail(
			"APART \"%s\" puts %s and its snapshot %s on one disk, and does not say so",
			command->text, origin->vol->name, snapshot->vol->name);
	}
}

/* A record without an owner or a mode has the defaults. */
static bool permissions_are_equal(const Vx__Vol *a, const Vx__Vol *b)
{
	return (a->mode != 0 ? a->mode : 0600) == (b->mode != 0 ? b->mode : 0600) &&
	       strcmp(a->user[0] != '\0' ? a->user : "root",
		      b->user[0] != '\0' ? b->user : "root") == 0;
}

/* Returns true if the volume has the snapshot's name and settings again. */
static bool snapshot_is_back(const struct command *command)
{
	const Vx__Vol *old = command->snapshot->vol;
	const Vx__Vol *vol = config_vol(model.config, old->name);

	if (vol != NULL && (!permissions_are_equal(vol, old) || vol->n_tag != old->n_tag ||
			    ((command->purpose & RESTORES) != 0 &&
			     vol->snapshot_time_s != old->snapshot_time_s))) {
		world_fail("FINISH \"%s\" has changed the owner, mode, tags or date of %s",
			   command->text, old->name);
	}
	return vol != NULL;
}

static bool finish_is_blocked(const struct model_volume *origin)
{
	return !admin_find_group() || !origin->present || origin->vol->sync_paused ||
	       origin->vol->kstate != VX__KSTATE__KS_ENABLED ||
	       !damage_spares_disks(origin->records, origin->vol) ||
	       (damage_used_disks(origin->records, origin->vol) & local_disks_away()) != 0;
}

/* A refresh or restore that has begun must end with the snapshot, at the latest after healing. */
static void check_finish(const struct command *command)
{
	if (!evaluates(FINISH, (command->purpose & RETAKES) != 0 && command->snapshot != NULL &&
				       !command->snapshot->present) ||
	    snapshot_is_back(command)) {
		return;
	}
	faults_await_calm();

	const uint64_t until_us =
		world.now_us + (faults.begun == 0 ? PATIENCE_US : RETURN_LIMIT_US / 2);

	while (!snapshot_is_back(command) &&
	       !exempts(FINISH_BLOCKED, finish_is_blocked(command->volume))) {
		if (world.now_us > until_us) {
			world_fail("FINISH \"%s\" has begun, and the snapshot does not come back",
				   command->text);
		}
		thread_sleep(5 * SECONDS);
	}
}

static void check_action(const struct command *command, const struct before *before,
			 const struct result *result)
{
	for (size_t i = 0; i < before->count; i++) {
		if (!before->present[i] || !model.volume[i]->present) {
			continue;
		}
		check_volume(command, before, i);
		check_apart(command, before, i, result);
	}
	if (command->snapshot != NULL && !command->snapshot->present && command->volume != NULL) {
		check_snapshot_end(command, before);
	}
}

/* V194: a command may then put a mirror on a disk to which a host has no path. */
static bool io_is_shipped(void)
{
	bool lacks_path = false;

	for (const struct san_disk *disk = san.disk; disk < san.disk + san.disk_count; disk++) {
		lacks_path |= !disk->dead && !san_is_shared(disk);
	}
	return lacks_path && model.config != NULL && model.config->dg->ioship;
}

/* Returns true if a transaction under way removes the snapshot that the command is to retake. */
static bool snapshot_is_being_removed(const struct command *command)
{
	for (size_t i = 0; i < under_way_count; i++) {
		const struct command *earlier = &under_way[i].command;
		const bool removes = (earlier->purpose & (RETURNS | RESTORES)) != 0 &&
				     (earlier->purpose & RETAKES) == 0;

		if ((removes && earlier->snapshot == command->snapshot) ||
		    (strstr(earlier->text, "vxbackup") != NULL &&
		     strstr(command->text, " vxb-") != NULL)) {
			return true;
		}
	}
	return false;
}

/* The proposal of a master that has died is never answered, and ends before a command succeeds. */
static void under_way_update(const struct command *command, const struct result *result)
{
	size_t kept = 0;

	for (size_t i = 0; i < under_way_count && !result->succeeded; i++) {
		if (proposals_are_open(under_way[i].utility)) {
			under_way[kept++] = under_way[i];
		}
	}
	if (result->proposer != NULL) {
		kept -= kept == VX_COUNT_OF(under_way);
		under_way[kept++] = (struct under_way){ *command, result->proposer };
	}
	under_way_count = kept;
}

static struct result command_run(struct host *host, const struct command *command)
{
	const uint64_t changed_us = faults.changed_us;
	const bool was_calm = faults_are_calm() && !exempts(SHIPPED_IO, io_is_shipped());
	struct before before = { 0 };

	before_take(&before);
	purpose_announce(command);

	struct result result = commands_run(host, command);

	thread_sleep(20 * MS); /* The reply may overtake the load of the change. */
	before.stays_calm = was_calm && faults.changed_us == changed_us && result.is_certain;
	check_action(command, &before, &result);
	if (command->volume != NULL && before.copies[index_of(command->volume)].mirrors > 0 &&
	    !exempts(LATE_REMOVAL,
		     (command->purpose & RETAKES) != 0 && snapshot_is_being_removed(command) &&
			     (strstr(result.output, "not found") != NULL || !result.is_certain))) {
		check_finish(command);
	}
	/* Unless a command was cut off, nothing of the action can happen later. */
	if (before.stays_calm) {
		purpose_withdraw();
	}
	for (size_t i = 0; (command->purpose & ENDS_GROUP) != 0 && result.succeeded &&
			   strstr(command->text, "dry-run") == NULL && i < model.count;
	     i++) {
		model.volume[i]->present = false;
	}
	return result;
}

void command_play_try(const struct step *step)
{
	const struct command command = { step->command, (unsigned int)step->purpose,
					 model_named(step->volume), model_named(step->snapshot) };

	last_result = command_run(step_host(step), &command);
	restarts_on_command(step->command, last_result.is_certain);
	under_way_update(&command, &last_result);
}

void command_play_run(const struct step *step)
{
	command_play_try(step);
	if (!last_result.succeeded) {
		world_fail("EXPECT the command has failed with this output:\n%s",
			   last_result.output);
	}
}

bool command_has_succeeded(void)
{
	return last_result.succeeded;
}
