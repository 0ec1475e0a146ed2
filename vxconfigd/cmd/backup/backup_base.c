// SPDX-License-Identifier: GPL-2.0-or-later
/* What an increment builds on. */
#include "vxconfigd/cmd/backup/backup_base.h"

#include <inttypes.h>
#include <string.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/snapshot/checkpoint.h"

struct tag_value {
	char text[VX_TAG_VALUE_MAX + 1];
};

const char *base_tag_name(const struct backup_run *run)
{
	static char name[VX_NAME_MAX + 1];

	snprintf(name, sizeof(name), VOLUME_TAG_JOB "%s", fact_text(run->repository.job, "id"));
	return name;
}

/* After a rollback of the disks, a group gives the same generation out again, but at another time.
 */
static struct tag_value tag_value_of(const struct json_object *backup,
				     const struct checkpoint *checkpoint)
{
	struct tag_value value;

	snprintf(value.text, sizeof(value.text), "%" PRIu64 ".%" PRId64, checkpoint->generation,
		 fact_number(backup, "time_s"));
	return value;
}

void base_describe(const struct backup_run *run, struct json_object *volume)
{
	const Vx__Vol *snapshot = reply_volume(run->reply, fact_text(volume, "snapshot"));
	struct checkpoint checkpoint;
	char text[CHECKPOINT_TEXT_SIZE];

	if (checkpoint_of(backup_config(run), snapshot, &checkpoint)) {
		json_add_text(volume, "checkpoint", checkpoint_format(&checkpoint, text));
	}
}

void base_record(const struct backup_run *run, const struct json_object *backup,
		 const struct json_object *volume, const char *time)
{
	const char *name = fact_text(volume, "name");
	struct checkpoint checkpoint;

	if (!checkpoint_parse(fact_text(volume, "checkpoint"), &checkpoint)) {
		(void)backup_tag_set(run, name, VOLUME_TAG_BACKUP, time);
		return;
	}

	const struct tag_value value = tag_value_of(backup, &checkpoint);
	struct words words = words_begin(run, "vxassist");

	words.is_quiet = true;
	words_add(&words, "settag");
	words_add(&words, "%s", name);
	words_add(&words, VOLUME_TAG_BACKUP "=%s", time);
	words_add(&words, "%s=%s", base_tag_name(run), value.text);
	if (words_run(run, &words, vxassist_run) != 0) { /* The volume may have room for one tag. */
		(void)backup_tag_set(run, name, VOLUME_TAG_BACKUP, time);
		(void)backup_tag_set(run, name, base_tag_name(run), value.text);
	}
}

/* Returns NULL, or the end of a sentence that begins with the volume. */
static const char *checkpoint_check(const struct backup_run *run, const struct json_object *backup,
				    const struct json_object *volume)
{
	const Vx__Config *config = backup_config(run);
	const Vx__Vol *vol = reply_volume(run->reply, fact_text(volume, "name"));
	struct checkpoint checkpoint;

	if (vol == NULL || !fact_is(backup, "group_id", config->dg->dgid) ||
	    !fact_is(volume, "guid", vol->guid)) {
		return "is another volume";
	}
	if (!checkpoint_parse(fact_text(volume, "checkpoint"), &checkpoint)) {
		return "has no checkpoint";
	}

	const char *recorded = volume_tag_value(vol, base_tag_name(run)) ?: "";

	if (strcmp(recorded, tag_value_of(backup, &checkpoint).text) != 0 &&
	    !LIFE_MUTANT(V202_RECORD)) {
		return strcmp(recorded, BASE_RESTORED) == 0
			       ? "was restored"
			       : "does not record the checkpoint of the last backup";
	}
	return checkpoint_fault(config, vol, &checkpoint);
}

bool base_has_checkpoint(const struct backup_run *run, const struct json_object *backup,
			 const struct json_object *volume)
{
	return checkpoint_check(run, backup, volume) == NULL;
}

/* Returns the operand of a diff, or NULL. The snapshot comes first, because its list is exact. */
static const char *base_find(struct backup_run *run, const struct json_object *backup,
			     const struct json_object *volume, char *out_reason)
{
	const char *name = fact_text(volume, "name");
	const char *fault = backup_snapshot_fault(run, backup, volume);

	if (fault == NULL) {
		return fact_text(volume, "snapshot");
	}
	if (fact_is(volume, "checkpoint", "")) {
		snprintf(out_reason, VX_REASON_MAX, "the last snapshot of %s %s", name, fault);
		return NULL;
	}
	fault = checkpoint_check(run, backup, volume);
	if (fault != NULL) {
		snprintf(out_reason, VX_REASON_MAX, "volume %s %s", name, fault);
		return NULL;
	}
	return fact_text(volume, "checkpoint");
}

bool base_check(struct backup_run *run, const struct json_object *backup,
		const struct json_object *volume, char *out_reason)
{
	return base_find(run, backup, volume, out_reason) != NULL;
}

/* The base is checked again afterwards, because it could have changed before it was compared. */
bool base_changes(struct backup_run *run, const struct json_object *backup,
		  const struct json_object *volume, const char *snapshot,
		  struct diff_ranges *out_ranges, char *out_reason)
{
	const char *base = base_find(run, backup, volume, out_reason);

	if (base == NULL) {
		return false;
	}
	snprintf(out_reason, VX_REASON_MAX, "the changes of %s cannot be listed",
		 fact_text(volume, "name"));
	if (!backup_diff(run, base, snapshot, out_ranges)) {
		return false;
	}

	const bool is_snapshot = fact_is(volume, "snapshot", base);
	struct backup_run now;
	const bool is_intact =
		backup_query_volume(run, is_snapshot ? base : fact_text(volume, "name"), &now) ==
			0 &&
		base_find(&now, backup, volume, out_reason) == base;

	proto_free(now.reply);
	return is_intact;
}
