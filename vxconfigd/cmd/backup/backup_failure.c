// SPDX-License-Identifier: GPL-2.0-or-later
/* The record of a failed backup. */
#include "vxconfigd/cmd/backup/backup_failure.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/crc32c.h"
#include "base/proto.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/record/record.h"

struct tag_name {
	char text[VX_NAME_MAX + 1];
};

/* Returns the newest backup that has a description, or NULL. */
static const struct json_object *last_described(const struct backup_run *run)
{
	const struct json_object *last = NULL;

	FACT_FOR_EACH (backup, run->repository.catalog, "backups") {
		last = fact_count(backup, "volumes") > 0 ? backup : last;
	}
	return last;
}

/* A directory has no lasting id before its first backup. */
static struct tag_name tag_name_of_path(const struct backup_run *run)
{
	const char *path = run->repository.path;
	struct tag_name name;

	snprintf(name.text, sizeof(name.text), VOLUME_TAG_FAILED "%08" PRIx32,
		 crc32c(0, path, strlen(path)));
	return name;
}

/* The job's id comes from the name of a snapshot, because the job's file may be what is damaged. */
static struct tag_name tag_name_of(const struct backup_run *run)
{
	const struct json_object *volume = fact_item(last_described(run), "volumes", 0);
	struct tag_name name;

	if (volume == NULL) {
		return tag_name_of_path(run);
	}
	snprintf(name.text, sizeof(name.text), VOLUME_TAG_FAILED "%.15s",
		 backup_job_of_snapshot(fact_text(volume, "snapshot")).text);
	return name;
}

/* Fetches the records of the backup's group, which may have got another name. */
static bool group_query(struct backup_run *run, const struct json_object *backup)
{
	Vx__Reply *groups = NULL;

	snprintf(run->group, sizeof(run->group), "%s", fact_text(backup, "group"));
	if (backup_query_quietly(run) &&
	    (fact_is(backup, "group_id", backup_config(run)->dg->dgid) ||
	     fact_is(backup, "group_id", ""))) {
		return true;
	}
	(void)client_list(&run->io->client, VERB_vxdg_list, "", &groups);
	for (size_t i = 0; groups != NULL && i < groups->n_group; i++) {
		const Vx__Config *config = groups->group[i]->config;

		if (config != NULL && fact_is(backup, "group_id", config->dg->dgid)) {
			snprintf(run->group, sizeof(run->group), "%s", config->dg->name);
			(void)backup_query_quietly(run);
		}
	}
	proto_free(groups);
	return run->reply != NULL;
}

/* A mere namesake is concerned only if the command was to back it up. Backups of release 0.4.0 have
 * no GUIDs, but each has kept a snapshot. */
static bool volume_is_concerned(const struct backup_run *run, const struct json_object *backup,
				const Vx__Vol *vol)
{
	const bool is_same_group = fact_is(backup, "group_id", backup_config(run)->dg->dgid);
	bool is_concerned = command_is(run->command, VERB_vxbackup_make) &&
			    backup_volume(backup, vol->name) != NULL;

	FACT_FOR_EACH (volume, is_same_group ? backup : NULL, "volumes") {
		const Vx__Vol *snapshot = reply_volume(run->reply, fact_text(volume, "snapshot"));

		is_concerned |= (vol->guid[0] != '\0' && fact_is(volume, "guid", vol->guid)) ||
				(snapshot != NULL && snapshot->snapshot_of == vol->rid);
	}
	return is_concerned;
}

void backup_failure_record(const struct backup_run *run)
{
	const bool makes = command_is(run->command, VERB_vxbackup_make);
	/* A job names its group and its volumes as a backup does. */
	const struct json_object *last = last_described(run) ?: makes ? run->repository.job : NULL;

	if (last == NULL || run->is_dry) {
		return;
	}

	const char *path = run->repository.path;
	struct backup_run quiet = *run;
	struct tool_io io = *run->io;
	char *messages = NULL;
	size_t length = 0;

	io.err = io.client.err = memory_stream(&messages, &length);
	quiet.io = &io;
	quiet.reply = NULL;
	if (group_query(&quiet, last)) {
		for_each_volume (vol, backup_config(&quiet)) {
			if (volume_is_concerned(&quiet, last, vol)) {
				(void)backup_tag_set(&quiet, vol->name, tag_name_of(run).text,
						     disk_tag_value_is_valid(path) ? path : "");
			}
		}
	}
	proto_free(quiet.reply);
	fclose(io.err);
	free(messages);
}

void backup_failure_clear(const struct backup_run *run)
{
	const struct tag_name name = tag_name_of(run), first = tag_name_of_path(run);

	for_each_volume (vol, backup_config(run)) {
		if (volume_tag_value(vol, name.text) != NULL) {
			(void)backup_tag_remove(run, vol->name, name.text);
		}
		if (strcmp(first.text, name.text) != 0 &&
		    volume_tag_value(vol, first.text) != NULL) {
			(void)backup_tag_remove(run, vol->name, first.text);
		}
	}
}

bool backup_failure_is_pending(struct backup_run *run)
{
	const struct tag_name name = tag_name_of(run);
	bool is_pending =
		access(repository_path(&run->repository, REPOSITORY_PARTIAL).text, F_OK) == 0;

	if (backup_query_quietly(run)) {
		for_each_volume (vol, backup_config(run)) {
			is_pending |= volume_tag_value(vol, name.text) != NULL;
		}
	}
	return is_pending;
}
