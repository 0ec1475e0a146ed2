// SPDX-License-Identifier: GPL-2.0-or-later
/* vxbackup restore. It checks all targets and all images before it writes to a volume. */
#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include <json-c/json_object.h>

#include "base/format/cow_size.h"
#include "base/model/volume.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/image/backup_run.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/instant.h"

static int refuse(const struct backup_run *run, const char *target, const char *reason)
{
	return complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_NOT_RESTORED, target, reason);
}

/* Adds the word VOLUME[=TARGET] to the list "volumes" of the plan. */
static int plan_add(const struct backup_run *run, struct json_object *plan,
		    const struct json_object *backup, const char *word)
{
	const int length = (int)strcspn(word, "=");
	const char *target = word[length] == '=' ? word + length + 1 : word;

	FACT_FOR_EACH (other, plan, "volumes") {
		if (fact_is(other, "target", target)) {
			return complain(run->io->err, BACKUP_TOOL, MSG_TWICE, target);
		}
	}

	struct json_object *item = fact_add_item(plan, "volumes");

	fact_set_text(item, "name", "%.*s", length, word);
	json_add_text(item, "target", target);
	if (backup_volume(backup, fact_text(item, "name")) == NULL) {
		return refuse(run, fact_text(item, "name"),
			      "the backup has no volume of that name (vxbackup list)");
	}
	return record_name_valid(target) ? 0 : refuse(run, target, "that is no valid name");
}

static int plan_make(const struct backup_run *run, struct json_object *plan,
		     const struct json_object *backup)
{
	int exit_code = 0;

	fact_set_number(plan, "backup", fact_number(backup, "number"));
	json_add_text(plan, "group", run->group);
	for (size_t i = 1; i < run->typed->n_operand; i++) {
		exit_code = exit_code ?: plan_add(run, plan, backup, run->typed->operand[i]);
	}
	FACT_FOR_EACH (volume, run->typed->n_operand == 1 ? backup : NULL, "volumes") {
		exit_code = exit_code ?: plan_add(run, plan, backup, fact_text(volume, "name"));
	}
	return exit_code;
}

static int target_try(const struct backup_run *run, const struct json_object *volume,
		      const char *target, int64_t mirrors, bool is_dry)
{
	struct words words = words_begin(run, "vxassist");

	if (is_dry) {
		words_add(&words, "--dry-run");
	}
	words_add(&words, "make");
	words_add(&words, "%s", target);
	words_add(&words, "%" PRId64, fact_number(volume, "size_bytes") / VX_SECTOR);
	words_add(&words, "exclusive=%s", fact_flag(volume, "exclusive") ? "on" : "off");
	words_add(&words, "block=%s", fact_flag(volume, "block") ? "on" : "off");
	if (!fact_is(volume, "user", "")) {
		words_add(&words, "user=%s", fact_text(volume, "user"));
	}
	if (!fact_is(volume, "group", "")) {
		words_add(&words, "group=%s", fact_text(volume, "group"));
	}
	if (fact_number(volume, "mode") != 0) {
		words_add(&words, "mode=%04" PRIo64, (uint64_t)fact_number(volume, "mode"));
	}
	if (mirrors > 1) {
		words_add(&words, "layout=mirror");
		words_add(&words, "logtype=drl");
		words_add(&words, "nmirror=%" PRId64, mirrors);
	}
	return words_run(run, &words, vxassist_run);
}

/* Returns as many of the backup's mirrors as the group has room for. */
static int64_t mirrors_that_fit(const struct backup_run *run, const struct json_object *volume,
				const char *target)
{
	int64_t mirrors = MIN(fact_number(volume, "mirrors"), VX_PLEXES_MAX);
	struct tool_io io = *run->io;
	struct backup_run quiet = *run;

	quiet.io = &io;
	io.err = fopen("/dev/null", "we");
	if (io.err != NULL) {
		while (mirrors > 1 && target_try(&quiet, volume, target, mirrors, true) != 0) {
			mirrors--;
		}
		fclose(io.err);
	}
	return mirrors;
}

static int target_make(const struct backup_run *run, const struct json_object *volume,
		       const char *target, bool is_dry)
{
	return target_try(run, volume, target, mirrors_that_fit(run, volume, target), is_dry) == 0
		       ? 0
		       : refuse(run, target,
				"it cannot be made; make it with vxassist, and restore with -f");
}

static bool is_cached_snapshot_of(const Vx__Vol *snapshot, const Vx__Vol *vol)
{
	return volume_is_cached(snapshot) && snapshot->snapshot_of == vol->rid;
}

static bool is_own_snapshot(const Vx__Vol *snapshot)
{
	return strncmp(snapshot->name, BACKUP_SNAPSHOT_PREFIX, strlen(BACKUP_SNAPSHOT_PREFIX)) == 0;
}

static int target_check(const struct backup_run *run, const struct json_object *volume,
			const char *target)
{
	const Vx__Vol *vol = reply_volume(run->reply, target);

	if (vol == NULL) {
		return target_make(run, volume, target, true);
	}
	if (!command_has(run->command, "force")) {
		return refuse(run, target,
			      "it exists; restore to a new name with VOLUME=NAME, or overwrite it "
			      "with -f");
	}
	if (!volume_is_started(vol) ||
	    vol->len * VX_SECTOR < (uint64_t)fact_number(volume, "size_bytes")) {
		return refuse(run, target,
			      volume_is_started(vol) ? "it is smaller than the backup"
						     : "it is not started (vxvol start)");
	}
	for_each_volume (snapshot, backup_config(run)) {
		if (is_cached_snapshot_of(snapshot, vol) && !is_own_snapshot(snapshot) &&
		    link_is_valid(backup_config(run), snapshot->link)) {
			return refuse(run, target,
				      "that could overflow the cache of its snapshots; remove them "
				      "(vxsnap list), "
				      "or restore to a new name with VOLUME=NAME");
		}
	}

	/* All nodes refuse to stop a volume that they have open, also with -f. */
	struct words words = words_begin(run, "vxvol");

	words_add(&words, "--dry-run");
	words_add(&words, "-f");
	words_add(&words, "stop");
	words_add(&words, "%s", target);

	int exit_code = words_run(run, &words, vxvol_run);

	if (exit_code != 0) {
		(void)refuse(run, target, "it must be closed on all nodes");
	}
	return exit_code;
}

static int targets_check(struct backup_run *run, const struct json_object *plan,
			 const struct json_object *backup)
{
	int exit_code = backup_query(run);

	FACT_FOR_EACH (item, plan, "volumes") {
		exit_code =
			exit_code
				?: target_check(run, backup_volume(backup, fact_text(item, "name")),
						fact_text(item, "target"));
	}
	return exit_code;
}

/* A damaged image of another volume does not keep this one from being restored. */
static int images_check(struct backup_run *run, const struct json_object *plan,
			const struct json_object *backup)
{
	int exit_code = 0;

	for (int64_t number = fact_number(backup, "number"); exit_code == 0 && number != 0;) {
		const struct json_object *link = repository_backup(&run->repository, number);

		FACT_FOR_EACH (item, plan, "volumes") {
			exit_code = exit_code
					    ?: backup_check_volume(run, number,
								   fact_text(item, "name"));
		}
		number = fact_number(link, "parent");
	}
	return exit_code;
}

/*
 * The data is worth more than its mirrors, so a lack of disks only gets a warning.
 *
 * Release 0.4.0 wrote 0 for the mirrors of every volume. Such a volume is made with the defaults of
 * its group, because a guess could take the space that the next volume of the restore needs.
 */
static void mirrors_warn(const struct backup_run *run, const struct json_object *backup,
			 const struct json_object *item)
{
	const char *name = fact_text(item, "name"), *target = fact_text(item, "target");
	const int64_t wanted = fact_number(backup_volume(backup, name), "mirrors");
	char evidence[VX_REASON_MAX] = "";
	int64_t missing = 1;

	if (wanted > 0) {
		const int64_t fit = mirrors_that_fit(run, backup_volume(backup, name), target);

		if (fit < wanted) {
			(void)complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_MIRRORS_FEWER, target,
				       (long long)fit, (long long)wanted, run->group, target,
				       (long long)(wanted - fit));
		}
		return;
	}
	FACT_FOR_EACH (other, run->repository.catalog, "backups") {
		const int64_t mirrors = fact_number(backup_volume(other, name), "mirrors");

		if (mirrors > 0 && fact_is(other, "group", fact_text(backup, "group"))) {
			snprintf(evidence, sizeof(evidence),
				 " (backup %" PRId64 " records %" PRId64 ")",
				 fact_number(other, "number"), mirrors);
			missing = mirrors > 1 ? mirrors - 1 : 1;
			break;
		}
	}
	(void)complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_MIRRORS_UNKNOWN, target,
		       (long long)fact_number(backup, "number"), evidence, run->group, target,
		       (long long)missing);
}

/* vxbackup's own snapshots of the target would only fill their cache. */
static int target_prepare(struct backup_run *run, const struct json_object *volume,
			  const char *target)
{
	const Vx__Vol *vol = reply_volume(run->reply, target);
	int exit_code = 0;

	if (vol == NULL) {
		return target_make(run, volume, target, false) ?: backup_query(run);
	}
	for_each_volume (snapshot, backup_config(run)) {
		if (is_cached_snapshot_of(snapshot, vol) && is_own_snapshot(snapshot)) {
			exit_code = exit_code ?: backup_snapshot_remove(run, snapshot->name);
		}
	}
	return exit_code;
}

static int target_write(struct backup_run *run, const struct json_object *backup,
			const struct json_object *item)
{
	const char *name = fact_text(item, "name"), *target = fact_text(item, "target");
	struct image_work work =
		backup_work(run, target, repository_image(&run->repository, backup, name));

	work.title = target;
	if (!run->is_dry && !image_restore(&work)) {
		return complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_HALF_RESTORED, target,
				work.reason);
	}
	if (!run->is_json) {
		fprintf(run->io->out, "Volume %s %s the data of %s from backup %" PRId64 ".\n",
			target, run->is_dry ? "would get" : "has", name,
			fact_number(backup, "number"));
	}
	return 0;
}

/* The targets are checked again, because the check of the images takes long. */
static int plan_run(struct backup_run *run, const struct json_object *plan,
		    const struct json_object *backup)
{
	int exit_code = targets_check(run, plan, backup) ?: images_check(run, plan, backup) ?: targets_check(run, plan, backup);

	FACT_FOR_EACH (item, plan, "volumes") {
		const struct json_object *volume = backup_volume(backup, fact_text(item, "name"));
		const char *target = fact_text(item, "target");

		if (exit_code == 0 && reply_volume(run->reply, target) == NULL) {
			mirrors_warn(run, backup, item);
		}
		if (exit_code == 0 && !run->is_dry) {
			exit_code = target_prepare(run, volume, target);
		}
	}
	image_catch_signals();
	FACT_FOR_EACH (item, plan, "volumes") {
		exit_code = exit_code ?: target_write(run, backup, item);
	}
	return exit_code;
}

int backup_restore(struct backup_run *run)
{
	const struct json_object *backup = NULL;
	int exit_code = backup_named(run, &backup);

	if (exit_code != 0) {
		return exit_code;
	}
	backup = backup ?: repository_newest(&run->repository);
	if (fact_count(backup, "volumes") == 0) {
		return complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_NO_BACKUP,
				run->repository.path, "such backup that can be read");
	}
	snprintf(run->group, sizeof(run->group), "%s",
		 command_has(run->command, "group") ? run->typed->group
						    : fact_text(backup, "group"));

	struct json_object *plan = facts_new();

	exit_code = plan_make(run, plan, backup) ?: plan_run(run, plan, backup);
	if (exit_code == 0 && run->is_json) {
		json_print(plan, run->io->out);
	} else {
		json_object_put(plan);
	}
	return exit_code;
}
