// SPDX-License-Identifier: GPL-2.0-or-later
/* vxbackup make and prune: the snapshots, the choice between a full backup and an increment, and
 * the rotation. */
#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <json-c/json_object.h>

#include "base/format/cow_size.h"
#include "base/crc32c.h"
#include "base/id.h"
#include "base/loop.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/size.h"
#include "base/text.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/backup/backup_base.h"
#include "vxconfigd/cmd/backup/backup_chain.h"
#include "vxconfigd/cmd/backup/backup_failure.h"
#include "vxconfigd/cmd/backup/backup_layout.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/new_space.h"

#define KEEP_DEFAULT 7
#define INCREMENTS_DEFAULT 6
#define HOUR_S 3600

/* ---- the job: what the next backups are made of ---- */

static int job_take_number(struct backup_run *run, const char *key, int64_t least, int64_t fallback)
{
	struct json_object *job = run->repository.job;
	int64_t value = fact_get(job, key) != NULL ? MAX(fact_number(job, key), least) : fallback;
	int exit_code = backup_number(run, key, least, &value);

	fact_set_number(job, key, value);
	return exit_code;
}

/* The job keeps the setting as a part of a tuple of vxsnap make. */
static int job_take_cache(struct backup_run *run)
{
	const char *name = request_attr(run->typed, "cache"),
		   *size = request_attr(run->typed, "cachesize");
	uint64_t sectors = 0;

	if (name != NULL && (size != NULL || !record_name_valid(name))) {
		return complain(run->io->err, BACKUP_TOOL, MSG_ATTR_INVALID, "cache", name,
				"give either the name of a cache, or cachesize=");
	}
	if (size != NULL && size_parse(size, &sectors) != 0) {
		return complain(run->io->err, BACKUP_TOOL, MSG_ATTR_INVALID, "cachesize", size,
				"a size such as 10g is needed");
	}
	if (name != NULL) {
		fact_set_text(run->repository.job, "cache", "cache=%s", name);
	} else if (size != NULL && sectors == 0) {
		json_add_text(run->repository.job, "cache", "");
	} else if (size != NULL) {
		fact_set_text(run->repository.job, "cache", "cachesize=%" PRIu64, sectors);
	}
	return 0;
}

static bool volume_is_typed(const struct backup_run *run, const char *name)
{
	for (size_t i = 1; i < run->typed->n_operand; i++) {
		if (strcmp(run->typed->operand[i], name) == 0) {
			return true;
		}
	}
	return false;
}

/* The rotation would remove the backups of a volume that the job no longer has. */
static int job_check_dropped(const struct backup_run *run)
{
	const struct json_object *last = repository_newest_good(&run->repository);

	FACT_FOR_EACH (volume, last, "volumes") {
		const char *name = fact_text(volume, "name");

		if (!command_has(run->command, "force") &&
		    (!fact_is(last, "group", run->group) ||
		     (run->typed->n_operand > 1 && !volume_is_typed(run, name)))) {
			return complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_DROPS,
					run->repository.path, fact_text(last, "group"), name);
		}
	}
	return 0;
}

static int job_take(struct backup_run *run)
{
	struct repository *repository = &run->repository;

	if (repository->job == NULL &&
	    (run->typed->n_operand == 1 || run->typed->group[0] == '\0')) {
		return complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_NO_JOB, repository->path);
	}
	run->is_new_job = repository->job == NULL;
	if (run->is_new_job) {
		uint8_t id[ID_BYTES];

		id_make_txn(id);
		repository->job = facts_new();
		fact_set_number(repository->job, "format", REPOSITORY_FORMAT);
		fact_set_text(repository->job, "id", "%06" PRIx32, crc32c(0, id, sizeof(id)) >> 8);
	}
	if (fact_get(repository->job, "group") == NULL || command_names_group(run->command)) {
		json_add_text(repository->job, "group", run->typed->group);
	}
	snprintf(run->group, sizeof(run->group), "%s", fact_text(repository->job, "group"));
	if (repository_newest(repository) == NULL && run->typed->n_operand > 1) {
		json_add_text(repository->job, "cache",
			      ""); /* The first attempt may have failed for it. */
	}
	if (run->typed->n_operand > 1) {
		json_list(repository->job, "volumes");
	}
	for (size_t i = 1; i < run->typed->n_operand; i++) {
		json_add_text(fact_add_item(repository->job, "volumes"), "name",
			      run->typed->operand[i]);
	}
	return job_take_number(run, "keep", 1, KEEP_DEFAULT)
		       ?: job_take_number(run, "increments", 0, INCREMENTS_DEFAULT)
			  ?: job_take_cache(run) ?: job_check_dropped(run);
}

/* V205. Backups of release 0.4.0 have no GUIDs. */
static bool volume_is_other(const struct json_object *backup, const char *name,
			    const char *group_id, const char *guid)
{
	const struct json_object *volume = backup_volume(backup, name);

	return volume != NULL && !LIFE_MUTANT(V205_OTHER) &&
	       (!fact_is(backup, "group_id", group_id) ||
		(guid[0] != '\0' && !fact_is(volume, "guid", "") &&
		 !fact_is(volume, "guid", guid)));
}

static int job_check_volumes(const struct backup_run *run)
{
	const struct json_object *last = repository_newest_good(&run->repository);

	FACT_FOR_EACH (volume, run->repository.job, "volumes") {
		const char *name = fact_text(volume, "name");
		const Vx__Vol *vol = reply_volume(run->reply, name);

		if (vol == NULL) {
			return complain(run->io->err, BACKUP_TOOL, MSG_VOLUME_UNKNOWN, name,
					run->group);
		}
		if ((volume_lacks(backup_config(run), vol) & LACKS_IMAGE) != 0) {
			return complain(run->io->err, BACKUP_TOOL, MSG_VOLUME_AWAITS_IMAGE, name);
		}
		if (volume_is_other(last, name, backup_config(run)->dg->dgid, vol->guid) &&
		    volume_tag_value(vol, base_tag_name(run)) == NULL &&
		    !command_has(run->command, "force")) {
			return complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_OTHER_VOLUME,
					run->repository.path, fact_text(last, "group"), name);
		}
	}
	return 0;
}

/* ---- the rotation ---- */

static bool backup_is_of_others(const struct json_object *backup, const struct json_object *newest)
{
	bool is_of_others = !fact_is(backup, "group_id", fact_text(newest, "group_id"));

	FACT_FOR_EACH (volume, newest, "volumes") {
		is_of_others |=
			volume_is_other(backup, fact_text(volume, "name"),
					fact_text(newest, "group_id"), fact_text(volume, "guid"));
	}
	return is_of_others;
}

/* V186: an image may have been damaged since it was written, so the backups that count as kept are
 * proven first. */
static int kept_check(struct backup_run *run, int64_t kept_from)
{
	int exit_code = 0;

	FACT_FOR_EACH (backup, run->repository.catalog, "backups") {
		if (fact_number(backup, "number") >= kept_from && backup_is_good(backup)) {
			exit_code = backup_chain_check(run, backup, NULL) ?: exit_code;
		}
	}
	return exit_code;
}

/* V186: it removes the newest first, so that an interruption leaves no broken chain. */
static int rotate(struct backup_run *run, struct json_object *report, bool takes_others)
{
	const struct repository *repository = &run->repository;
	const struct json_object *newest = repository_newest_good(repository);
	bool keeps_others = false;
	int64_t wanted = fact_number(repository->job, "keep"), kept_from = 0;
	struct json_object *removed = json_list(report, "removed");
	int exit_code = 0;

	for (size_t i = fact_count(repository->catalog, "backups"); exit_code == 0 && i-- > 0;) {
		const struct json_object *backup = fact_item(repository->catalog, "backups", i);
		const int64_t number = fact_number(backup, "number");

		if (backup_is_good(backup) && --wanted == 0) {
			kept_from = repository_chain_start(repository, backup);
		}
		/* A directory without a valid description may be somebody else's. */
		if (number >= kept_from || fact_is(backup, "type", "unknown")) {
			continue;
		}
		if (!takes_others && backup_is_of_others(backup, newest)) {
			keeps_others = true;
			continue;
		}
		if (!run->is_dry) {
			exit_code = json_object_array_length(removed) == 0
					    ? kept_check(run, kept_from)
					    : 0;
			exit_code = exit_code ?: repository_remove(repository, number);
		}
		if (exit_code == 0) {
			json_object_array_add(removed, json_object_new_int64(number));
		}
		if (exit_code == 0 && !run->is_json) {
			fprintf(run->io->out, "Backup %" PRId64 " %s removed.\n", number,
				run->is_dry ? "would be" : "is");
		}
	}
	if (keeps_others) {
		(void)complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_OTHERS_STAY, repository->path,
			       repository->path);
	}
	return exit_code;
}

static void report_end(const struct backup_run *run, struct json_object *report)
{
	if (run->is_json) {
		json_print(report, run->io->out);
	} else {
		json_object_put(report);
	}
}

int backup_prune(struct backup_run *run)
{
	if (run->repository.job == NULL) {
		return complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_NO_JOB, run->repository.path);
	}

	int exit_code = job_take_number(run, "keep", 1, KEEP_DEFAULT);

	if (exit_code == 0) {
		struct json_object *report = facts_new();

		exit_code = rotate(run, report, command_has(run->command, "force"));
		report_end(run, report);
	}
	return exit_code;
}

/* ---- the snapshots ---- */

/* One change removes all. If it is refused, each snapshot is tried alone. */
static void snapshots_remove_named(struct backup_run *run, const char *const *name, size_t count)
{
	if (count > 1) {
		struct words words = words_begin(run, "vxedit");

		words.is_quiet = true;
		words_add(&words, "-rf");
		words_add(&words, "rm");
		for (size_t i = 0; i < count; i++) {
			words_add(&words, "%s", name[i]);
		}
		if (words_run(run, &words, vxedit_run) == 0) {
			return;
		}
	}
	for (size_t i = 0; i < count; i++) {
		if (backup_snapshot_remove(run, name[i]) != 0) {
			(void)complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_SNAPSHOT_STAYS,
				       name[i]);
		}
	}
}

/* Removes the snapshots of this job, except those of the backup that have no checkpoint. The backup
 * may be NULL. A node that is stopping has deactivated the group, and still removes them. */
static void snapshots_remove(struct backup_run *run, const struct json_object *kept)
{
	char prefix[VX_NAME_MAX + 1];
	const char *name[VX_OPERANDS_MAX / 2];
	size_t count = 0;

	if (!backup_query_quietly(run)) {
		return;
	}
	snprintf(prefix, sizeof(prefix), BACKUP_SNAPSHOT_PREFIX "%s-",
		 fact_text(run->repository.job, "id"));
	for_each_volume (vol, backup_config(run)) {
		bool is_kept =
			!volume_is_cached(vol) || strncmp(vol->name, prefix, strlen(prefix)) != 0;

		FACT_FOR_EACH (volume, is_kept ? NULL : kept, "volumes") {
			is_kept |= fact_is(volume, "snapshot", vol->name) &&
				   !base_has_checkpoint(run, kept, volume);
		}
		if (!is_kept) {
			name[count++] = vol->name;
		}
		if (count == VX_COUNT_OF(name)) {
			snapshots_remove_named(run, name, count);
			count = 0;
		}
	}
	snapshots_remove_named(run, name, count);
}

static void volume_describe(const struct backup_run *run, struct json_object *volume)
{
	const Vx__Config *config = backup_config(run);
	const Vx__Vol *origin = reply_volume(run->reply, fact_text(volume, "name"));
	const Vx__Vol *snapshot = reply_volume(run->reply, fact_text(volume, "snapshot"));

	if (origin == NULL || snapshot == NULL || snapshot->link == NULL) {
		return; /* The copy will fail. */
	}
	json_add_number(volume, "snapshot_id", snapshot->link->id);
	json_add_number(volume, "size_bytes", snapshot->len * VX_SECTOR);
	backup_layout_describe(config, origin, volume);
	base_describe(run, volume);
}

/* V139: one command takes all of them. */
static int snapshots_take(struct backup_run *run, struct json_object *backup,
			  const struct json_object *base)
{
	struct words words = words_begin(run, "vxsnap");

	words_add(&words, "make");
	FACT_FOR_EACH (volume, backup, "volumes") {
		backup_snapshot_add(run, &words, volume, base);
	}

	int exit_code = backup_snapshots_take(run, &words);

	json_add_number(backup, "time_s", clock_wall_ms() / 1000);
	for (size_t i = 0; exit_code == 0 && i < fact_count(backup, "volumes"); i++) {
		volume_describe(run, fact_item(backup, "volumes", i));
	}
	return exit_code;
}

/* ---- full or incremental (V185) ---- */

/* Returns false, and gives the backup its reason to be a full one, unless all changes are known. */
static bool base_is_intact(struct backup_run *run, struct json_object *backup,
			   const struct json_object *base)
{
	FACT_FOR_EACH (volume, backup, "volumes") {
		const char *name = fact_text(volume, "name");
		const struct json_object *old = backup_volume(base, name);
		char reason[VX_REASON_MAX];

		if (old == NULL) {
			fact_set_text(backup, "reason", "volume %s is new", name);
			return false;
		}
		if (!base_check(run, base, old, reason)) {
			json_add_text(backup, "reason", reason);
			return false;
		}
	}
	return true;
}

/* Sets the parent or the reason. Returns the backup since which all changes are known, or NULL. */
static const struct json_object *base_choose(struct backup_run *run, struct json_object *backup)
{
	const struct json_object *base = repository_newest(&run->repository);
	const int64_t number = fact_number(base, "number");

	if (!backup_is_good(base)) {
		json_add_text(backup, "reason",
			      base == NULL ? "it is the first" : "the last chain is damaged");
		return NULL;
	}
	if (!base_is_intact(run, backup, base)) {
		return NULL;
	}
	if (request_flags(run->typed).full_backup) {
		json_add_text(backup, "reason", "-o full was given");
	} else if (number - repository_chain_start(&run->repository, base) >=
		   fact_number(run->repository.job, "increments")) {
		json_add_text(backup, "reason", "the last chain has all its increments");
	} else {
		fact_set_number(backup, "parent", number);
	}
	return base;
}

static bool changes_list(struct backup_run *run, struct json_object *backup,
			 const struct json_object *base, struct diff_ranges *changes)
{
	FACT_FOR_EACH (volume, backup, "volumes") {
		char reason[VX_REASON_MAX];

		if (!base_changes(run, base, backup_volume(base, fact_text(volume, "name")),
				  fact_text(volume, "snapshot"), &changes[volume_index], reason)) {
			json_add_text(backup, "reason", reason);
			return false;
		}
	}
	return true;
}

/* ---- the copy ---- */

static int volume_copy(struct backup_run *run, const struct json_object *backup,
		       struct json_object *volume, const struct diff_ranges *changes)
{
	const char *name = fact_text(volume, "name");
	const int64_t parent = fact_number(backup, "parent");
	struct image_work work = backup_work(
		run, fact_text(volume, "snapshot"),
		repository_path(&run->repository, REPOSITORY_PARTIAL "/%s.qcow2", name));
	char parent_path[VX_REASON_MAX], title[VX_REASON_MAX];
	struct image_sum sum = { 0 };

	snprintf(parent_path, sizeof(parent_path), REPOSITORY_PARENT, parent, name);
	snprintf(title, sizeof(title), "%s: copy", name);
	work.title = title;

	bool is_done = image_create(&work) &&
		       (parent != 0 ? image_write_changes(&work, changes, parent_path)
				    : image_write_full(&work));

	snprintf(title, sizeof(title), "%s: checksum", name);
	is_done = is_done && image_seal(&work, &sum);
	image_close(&work);

	/* An invalid snapshot also explains a failed copy. */
	struct backup_run now;
	int exit_code = backup_query_volume(run, fact_text(volume, "snapshot"), &now);
	const char *fault = exit_code == 0 ? backup_snapshot_fault(&now, backup, volume) : NULL;

	proto_free(now.reply);
	if (fault != NULL) {
		snprintf(work.reason, sizeof(work.reason), "its snapshot %s", fault);
	}
	if (!is_done || fault != NULL) {
		return complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_FAILED, name,
				run->repository.path, work.reason);
	}
	json_add_number(volume, "image_bytes", sum.bytes);
	json_add_number(volume, "crc32c", sum.crc32c);
	if (parent != 0) {
		const struct json_object *base = repository_backup(&run->repository, parent);

		fact_set_number(volume, "parent_crc32c",
				fact_number(backup_volume(base, name), "crc32c"));
	}
	return exit_code;
}

static int volumes_copy(struct backup_run *run, struct json_object *backup,
			const struct json_object *base)
{
	const size_t count = fact_count(backup, "volumes");
	struct diff_ranges *changes = record_alloc(count, sizeof(*changes));
	int exit_code = 0;

	if (fact_number(backup, "parent") != 0 && !changes_list(run, backup, base, changes)) {
		fact_set_number(backup, "parent", 0);
	}
	for (size_t i = 0; i < count; i++) {
		exit_code = exit_code
				    ?: volume_copy(run, backup, fact_item(backup, "volumes", i),
						   &changes[i]);
		free(changes[i].range);
	}
	free(changes);
	return exit_code;
}

/* Tags show the result to vxstatus on every node. The backup is good without them. */
static void volumes_tag(struct backup_run *run, const struct json_object *backup)
{
	char time[VX_WORD_MAX];

	snprintf(time, sizeof(time), "%" PRId64, fact_number(backup, "time_s"));
	(void)backup_query_quietly(run);
	backup_failure_clear(run);
	FACT_FOR_EACH (volume, backup, "volumes") {
		base_record(run, backup, volume, time);
	}
}

static struct json_object *backup_new(const struct backup_run *run)
{
	const struct json_object *job = run->repository.job;
	const int64_t number = fact_number(repository_newest(&run->repository), "number") + 1;
	struct json_object *backup = facts_new();

	fact_set_number(backup, "number", number);
	fact_set_number(backup, "parent", 0);
	json_add_text(backup, "reason", "");
	json_add_text(backup, "group", run->group);
	json_add_text(backup, "group_id", backup_config(run)->dg->dgid);
	json_add_text(backup, "cache", fact_text(job, "cache"));
	FACT_FOR_EACH (wanted, job, "volumes") {
		struct json_object *volume = fact_add_item(backup, "volumes");

		json_add_text(volume, "name", fact_text(wanted, "name"));
		fact_set_text(volume, "snapshot", BACKUP_SNAPSHOT_PREFIX "%s-%" PRId64 "-%zu",
			      fact_text(job, "id"), number, wanted_index + 1);
	}
	return backup;
}

/* V186: the base keeps its snapshots and checkpoints until the new backup exists. */
[[nodiscard]] static int backup_write(struct backup_run *run, struct json_object *backup,
				      const struct json_object *base)
{
	struct repository *repository = &run->repository;
	int exit_code = repository_begin(repository)
				?: (run->is_new_job ? repository_save_job(repository) : 0);

	if (exit_code != 0) {
		return exit_code;
	}
	snapshots_remove(run, base);
	exit_code = backup_query(run) ?: snapshots_take(run, backup, base);
	image_catch_signals();
	exit_code = exit_code ?: volumes_copy(run, backup, base) ?: repository_commit(repository, backup);
	if (exit_code == 0) {
		volumes_tag(run, backup);
	} else {
		(void)repository_discard(repository);
	}
	snapshots_remove(run, exit_code == 0 ? backup : base);
	/* A setting with which the backup has failed must not stop the next ones. */
	return exit_code ?: repository_save_job(repository);
}

/* Escapes the directory as "systemd-escape --path" does. */
static void timer_describe(const char *path, struct json_object *backup)
{
	char name[4 * PATH_MAX] = "";

	for (const char *at = path + 1; *at != '\0'; at++) {
		const unsigned char byte = (unsigned char)*at;

		if (byte == '/' || byte == ':' || byte == '_' || (byte < 128 && isalnum(byte)) ||
		    (byte == '.' && at > path + 1)) {
			text_append(name, sizeof(name), "%c", byte == '/' ? '-' : byte);
		} else {
			text_append(name, sizeof(name), "\\x%02x", byte);
		}
	}
	fact_set_text(backup, "timer", "vxha-backup@%s.timer", name[0] != '\0' ? name : "-");
}

static void backup_tell(const struct backup_run *run, struct json_object *backup)
{
	const bool is_full = fact_number(backup, "parent") == 0;

	json_add_text(backup, "type", is_full ? "full" : "incremental");
	timer_describe(run->repository.path, backup);
	if (run->is_json) {
		return;
	}
	fprintf(run->io->out, "Backup %" PRId64 " %s %s%s", fact_number(backup, "number"),
		run->is_dry ? "would be" : "is", is_full ? "a full one, because " : "an increment",
		fact_text(backup, "reason"));
	if (!run->is_dry) {
		fprintf(run->io->out, ". It takes %s",
			size_format(backup_bytes(backup) / VX_SECTOR).text);
	}
	fputs(".\n", run->io->out);
	if (!run->is_dry && fact_number(backup, "number") == 1) {
		fprintf(run->io->out,
			"For a backup each night, run on every node: systemctl enable --now '%s'\n",
			fact_text(backup, "timer"));
	}
}

/* A timer on each node passes age=. A backup from the future is due, or a wrong clock would stop
 * all backups. */
static const char *reason_to_skip(struct backup_run *run, int64_t age_h)
{
	const struct json_object *last = repository_newest(&run->repository);
	const int64_t passed_s = (int64_t)(clock_wall_ms() / 1000) - fact_number(last, "time_s");
	const char *reason = "this node has not activated the disk group";
	Vx__Reply *groups = NULL;

	if (backup_is_good(last) && age_h > 0 && passed_s > -HOUR_S && passed_s < age_h * HOUR_S &&
	    !backup_failure_is_pending(run)) {
		return "the last one is recent";
	}
	if (client_list(&run->io->client, VERB_vxdg_list, "", &groups) != 0) {
		reason = NULL;
	}
	for (size_t i = 0; groups != NULL && i < groups->n_group; i++) {
		const Vx__Config *config = groups->group[i]->config;

		if (config == NULL || (strcmp(config->dg->name, run->group) == 0 &&
				       groups->group[i]->activation != VX__ACTIVATION__ACT_OFF)) {
			reason = NULL;
		}
	}
	proto_free(groups);
	return reason;
}

int backup_make(struct backup_run *run)
{
	int64_t age_h = -1;
	int exit_code = backup_number(run, "age", 0, &age_h) ?: job_take(run);
	const char *skips = exit_code == 0 && age_h >= 0 ? reason_to_skip(run, age_h) : NULL;

	if (skips != NULL) {
		return backup_skip(run, skips);
	}
	if (exit_code != 0) {
		return exit_code;
	}

	struct json_object *backup = NULL;

	exit_code = backup_query(run) ?: job_check_volumes(run);
	if (exit_code == 0) {
		backup = backup_new(run);

		const struct json_object *base = base_choose(run, backup);

		exit_code = run->is_dry ? 0 : backup_write(run, backup, base);
	}
	if (exit_code != 0) {
		run->has_failed = true;
		json_object_put(backup);
		return exit_code;
	}
	backup_tell(run, backup);
	exit_code = run->is_dry ? 0 : repository_load(&run->repository) ?: rotate(run, backup, false);
	run->has_failed = exit_code != 0;
	report_end(run, backup);
	return exit_code;
}

bool backup_is_due(struct backup_run *run)
{
	const char *group = fact_text(repository_newest_good(&run->repository), "group");
	int64_t age_h = -1;

	snprintf(run->group, sizeof(run->group), "%s", group);
	return backup_number(run, "age", 0, &age_h) == 0 &&
	       (age_h < 0 || group[0] == '\0' || reason_to_skip(run, age_h) == NULL);
}

int backup_skip(const struct backup_run *run, const char *reason)
{
	struct json_object *report = facts_new();

	json_add_text(report, "skipped", reason);
	if (!run->is_json) {
		fprintf(run->io->out, "No backup is made, because %s.\n", reason);
	}
	report_end(run, report);
	return 0;
}
