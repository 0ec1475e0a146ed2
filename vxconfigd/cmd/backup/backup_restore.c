// SPDX-License-Identifier: GPL-2.0-or-later
/* vxbackup restore. It checks all targets and all images before it writes to a volume. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include <json-c/json_object.h>

#include "base/format/cow_size.h"
#include "base/model/volume.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/backup/backup_base.h"
#include "vxconfigd/cmd/backup/backup_chain.h"
#include "vxconfigd/cmd/backup/backup_layout.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/metadata/record/record.h"

/* What the command has done for one volume of the plan. */
struct target {
	struct image_work work;
	bool is_made, is_marked;
};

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

static bool is_cached_snapshot_of(const Vx__Vol *snapshot, const Vx__Vol *vol)
{
	return volume_is_cached(snapshot) && snapshot->snapshot_of == vol->rid;
}

/* All nodes refuse to stop a volume that they have open, also with -f. */
static int target_check_closed(const struct backup_run *run, const char *target)
{
	struct words words = words_begin(run, "vxvol");

	words_add(&words, "--dry-run");
	words_add(&words, "-f");
	words_add(&words, "stop");
	words_add(&words, "%s", target);

	int exit_code = words_run(run, &words, vxvol_run);

	if (exit_code != 0) {
		(void)refuse(run, target,
			     "it must be closed on all nodes, and no fill may need it");
	}
	return exit_code;
}

/*
 * Each node searches all its processes for each such question, so one question comes first for all
 * targets. A volume with a link is left out: it could stop together with a source that it needs.
 */
static int targets_check_closed(const struct backup_run *run, const struct json_object *plan)
{
	struct words words = words_begin(run, "vxvol");
	size_t count = 0;
	int exit_code = 0;

	words.is_quiet = true;
	words_add(&words, "--dry-run");
	words_add(&words, "-f");
	words_add(&words, "stop");
	FACT_FOR_EACH (item, plan, "volumes") {
		const Vx__Vol *vol = reply_volume(run->reply, fact_text(item, "target"));

		if (vol != NULL && vol->link == NULL) {
			words_add(&words, "%s", vol->name);
			count++;
		}
	}

	const bool are_closed = count > 1 && words_run(run, &words, vxvol_run) == 0;

	if (count <= 1) {
		words_free(&words);
	}
	FACT_FOR_EACH (item, plan, "volumes") {
		const Vx__Vol *vol = reply_volume(run->reply, fact_text(item, "target"));

		if (exit_code == 0 && vol != NULL && (!are_closed || vol->link != NULL)) {
			exit_code = target_check_closed(run, vol->name);
		}
	}
	return exit_code;
}

static int target_check(const struct backup_run *run, const struct json_object *volume,
			const char *target)
{
	const Vx__Vol *vol = reply_volume(run->reply, target);

	if (vol == NULL) {
		return backup_layout_check(run, volume, target);
	}
	if (!command_has(run->command, "force") && !volume_awaits_image(vol)) {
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
		if (is_cached_snapshot_of(snapshot, vol) && !volume_is_backup_snapshot(snapshot) &&
		    link_is_valid(backup_config(run), snapshot->link)) {
			return refuse(run, target,
				      "that could overflow the cache of its snapshots; remove them "
				      "(vxsnap list), "
				      "or restore to a new name with VOLUME=NAME");
		}
	}
	return 0;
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
	return exit_code ?: targets_check_closed(run, plan);
}

/* A damaged image of another volume does not keep this one from being restored. */
static int images_check(struct backup_run *run, const struct json_object *plan,
			const struct json_object *backup)
{
	int exit_code = 0;

	FACT_FOR_EACH (item, plan, "volumes") {
		exit_code = exit_code ?: backup_chain_check(run, backup, fact_text(item, "name"));
	}
	return exit_code;
}

/* V223: a target that vxiod does not serve to this node for writing is refused before it is marked.
 */
static int exports_check(struct backup_run *run, const struct json_object *plan)
{
	FACT_FOR_EACH (item, run->is_dry ? NULL : plan, "volumes") {
		struct image_work work = { .group = run->group,
					   .volume = fact_text(item, "target") };

		if (reply_volume(run->reply, work.volume) != NULL &&
		    !image_export_is_writable(&work)) {
			return refuse(run, work.volume, work.reason);
		}
	}
	return 0;
}

static int chains_open(struct backup_run *run, const struct json_object *plan,
		       const struct json_object *backup, struct target *target)
{
	FACT_FOR_EACH (item, plan, "volumes") {
		struct image_work *work = &target[item_index].work;
		const char *name = fact_text(item, "name");

		*work = backup_work(run, fact_text(item, "target"),
				    repository_image(&run->repository, backup, name));
		work->title = work->volume;
		if (!backup_chain_open(run, backup, name, NULL, work)) {
			return refuse(run, work->volume, work->reason);
		}
	}
	return 0;
}

static int target_mark(const struct backup_run *run, const struct json_object *backup,
		       const Vx__Vol *vol)
{
	int exit_code =
		backup_tag_set(run, vol->name, VOLUME_TAG_RESTORING, fact_text(backup, "number"));

	if (exit_code != 0) {
		(void)refuse(run, vol->name, "the configuration cannot record the restore");
	}
	return exit_code;
}

static int target_prepare(struct backup_run *run, const struct json_object *backup,
			  const struct json_object *item, struct target *target)
{
	const struct json_object *volume = backup_volume(backup, fact_text(item, "name"));
	const Vx__Vol *vol = reply_volume(run->reply, fact_text(item, "target"));

	if (vol == NULL) {
		const int exit_code =
			backup_layout_make(run, backup, volume, fact_text(item, "target"));

		target->is_made = exit_code == 0 && !run->is_dry;
		return exit_code;
	}
	backup_layout_compare(run, volume, vol);
	target->is_marked = !run->is_dry && !volume_awaits_image(vol);
	return run->is_dry ? 0 : target_mark(run, backup, vol);
}

/* vxbackup's own snapshots of the target would only fill their cache. */
static int target_drop_snapshots(const struct backup_run *run, const struct json_object *item)
{
	const Vx__Vol *vol = reply_volume(run->reply, fact_text(item, "target"));
	int exit_code = 0;

	for_each_volume (snapshot, backup_config(run)) {
		if (vol != NULL && is_cached_snapshot_of(snapshot, vol) &&
		    volume_is_backup_snapshot(snapshot)) {
			exit_code = exit_code ?: backup_snapshot_remove(run, snapshot->name);
		}
	}
	return exit_code;
}

/* V223: no byte is written yet, so a failure takes back what was done for the other volumes. */
static int targets_prepare(struct backup_run *run, const struct json_object *plan,
			   const struct json_object *backup, struct target *target)
{
	int exit_code = 0;

	FACT_FOR_EACH (item, plan, "volumes") {
		exit_code = exit_code ?: target_prepare(run, backup, item, &target[item_index]);
	}
	/* V203: no open follows the tag, so the volumes are checked for earlier ones afterwards. */
	if (exit_code == 0 && !run->is_dry) {
		exit_code = targets_check_closed(run, plan);
	}
	FACT_FOR_EACH (item, run->is_dry ? NULL : plan, "volumes") {
		exit_code = exit_code ?: target_drop_snapshots(run, item);
	}
	exit_code = exit_code ?: backup_query(run);
	FACT_FOR_EACH (item, exit_code != 0 ? plan : NULL, "volumes") {
		if (target[item_index].is_made) {
			(void)backup_snapshot_remove(run, fact_text(item, "target"));
		} else if (target[item_index].is_marked) {
			(void)backup_tag_remove(run, fact_text(item, "target"),
						VOLUME_TAG_RESTORING);
		}
	}
	return exit_code;
}

/* V205: a volume that has got its own backup again may go on in this directory. */
static int target_finish(const struct backup_run *run, const struct json_object *item)
{
	const char *target = fact_text(item, "target");

	if (backup_tag_remove(run, target, VOLUME_TAG_RESTORING) != 0) {
		return complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_HALF_RESTORED, target,
				"the configuration cannot record the end");
	}
	if (fact_is(item, "name", target) && run->repository.job != NULL) {
		(void)backup_tag_set(run, target, base_tag_name(run), BASE_RESTORED);
	}
	return 0;
}

[[nodiscard]] static int target_write(struct backup_run *run, const struct json_object *backup,
				      const struct json_object *item, struct image_work *work)
{
	run->image = repository_image(&run->repository, backup, fact_text(item, "name"));
	if (!image_restore(work)) {
		return complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_HALF_RESTORED, work->volume,
				work->reason);
	}
	return 0;
}

static void target_tell(const struct backup_run *run, const struct json_object *backup,
			const struct json_object *item)
{
	if (!run->is_json) {
		fprintf(run->io->out, "Volume %s %s the data of %s from backup %" PRId64 ".\n",
			fact_text(item, "target"), run->is_dry ? "would get" : "has",
			fact_text(item, "name"), fact_number(backup, "number"));
	}
}

/* The targets are checked again, because the check of the images takes long. */
static int plan_run(struct backup_run *run, const struct json_object *plan,
		    const struct json_object *backup)
{
	struct target *target = record_alloc(fact_count(plan, "volumes"), sizeof(*target));
	int exit_code = targets_check(run, plan, backup);

	exit_code = exit_code ?: exports_check(run, plan);
	exit_code = exit_code ?: images_check(run, plan, backup);
	exit_code = exit_code ?: chains_open(run, plan, backup, target);
	exit_code = exit_code ?: targets_check(run, plan, backup);
	exit_code = exit_code ?: targets_prepare(run, plan, backup, target);
	image_catch_signals();
	/* The volumes belong together, so none is opened before all have their data. */
	FACT_FOR_EACH (item, run->is_dry ? NULL : plan, "volumes") {
		exit_code = exit_code ?: target_write(run, backup, item, &target[item_index].work);
	}
	for (size_t i = 0; i < fact_count(plan, "volumes"); i++) {
		image_chain_close(&target[i].work);
	}
	free(target);
	FACT_FOR_EACH (item, run->is_dry ? NULL : plan, "volumes") {
		exit_code = exit_code ?: target_finish(run, item);
	}
	exit_code = exit_code ?: backup_query(run);
	FACT_FOR_EACH (item, exit_code == 0 ? plan : NULL, "volumes") {
		target_tell(run, backup, item);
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
	if (backup != NULL && fact_count(backup, "volumes") == 0) {
		return backup_chain_check(run, backup, NULL);
	}
	if (backup == NULL) {
		return complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_NO_BACKUP,
				run->repository.path, "such backup that can be read");
	}
	snprintf(run->group, sizeof(run->group), "%s",
		 command_names_group(run->command) ? run->typed->group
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
