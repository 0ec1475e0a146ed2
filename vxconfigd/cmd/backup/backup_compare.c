// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vxbackup -o compare verify. An image must equal its kept snapshot. With a checkpoint instead, the
 * image and the changes since then must together equal a new snapshot.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <json-c/json_object.h>

#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/backup/backup_base.h"
#include "vxconfigd/cmd/backup/backup_chain.h"

static int differ(struct backup_run *run, const char *image, const char *snapshot,
		  const char *reason)
{
	run->has_failed = true;
	return complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_NOT_EQUAL, image, snapshot, reason);
}

/* The directory of the backups may be read-only, so the changes go to a temporary one. */
static const char *temporary_directory(void)
{
	return secure_getenv("TMPDIR") ?: "/var/tmp";
}

/* That directory often shares a file system with the cluster's state, so a quarter of its free
 * space stays free. */
static int changes_check_room(struct backup_run *run, const char *volume,
			      const struct diff_ranges *changes)
{
	const uint64_t mib = 1 << 20, needed = changes->bytes + changes->bytes / 3;
	struct statvfs status;

	if (statvfs(temporary_directory(), &status) != 0 ||
	    needed <= (uint64_t)status.f_bavail * status.f_frsize) {
		return 0;
	}
	return complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_NO_ROOM, volume,
			(unsigned long long)((needed + mib - 1) / mib), temporary_directory());
}

static bool chain_compare(const struct backup_run *run, const struct json_object *backup,
			  const char *name, const char *top, struct image_work *work)
{
	const bool is_equal =
		backup_chain_open(run, backup, name, top, work) && image_compare(work);

	image_chain_close(work);
	return is_equal;
}

static bool changes_compare(const struct backup_run *run, const struct json_object *backup,
			    const char *name, struct image_work *work,
			    const struct diff_ranges *changes)
{
	const char *image = work->path;
	char directory[PATH_MAX], path[PATH_MAX + VX_NAME_MAX];

	snprintf(directory, sizeof(directory), "%s/vxbackup.XXXXXX", temporary_directory());
	if (mkdtemp(directory) == NULL) {
		snprintf(work->reason, sizeof(work->reason), "TMPDIR: %s", strerror(errno));
		return false;
	}

	char *absolute = realpath(directory, NULL);

	snprintf(path, sizeof(path), "%s/changes.qcow2", absolute ?: directory);
	free(absolute);
	work->path = path;

	const bool is_equal = image_write_changes(work, changes, "") &&
			      chain_compare(run, backup, name, path, work);

	work->path = image;
	unlink(path);
	rmdir(directory);
	return is_equal;
}

static int checkpoint_compare(struct backup_run *run, const struct json_object *backup,
			      const struct json_object *volume)
{
	struct json_object *now = facts_new();
	struct words words = words_begin(run, "vxsnap");
	struct diff_ranges changes = { 0 };

	/* The next backup removes a snapshot of this name that is left over. */
	json_add_text(now, "name", fact_text(volume, "name"));
	fact_set_text(now, "snapshot", BACKUP_SNAPSHOT_PREFIX "%s-v%d",
		      fact_text(run->repository.job, "id"), (int)getpid());
	words_add(&words, "make");
	backup_snapshot_add(run, &words, now, NULL);

	int exit_code = backup_snapshots_take(run, &words);

	if (exit_code == 0) {
		struct image_work work = backup_work(
			run, fact_text(now, "snapshot"),
			repository_image(&run->repository, backup, fact_text(volume, "name")));

		image_catch_signals();

		const bool has_changes =
			base_changes(run, backup, volume, work.volume, &changes, work.reason);

		exit_code = has_changes
				    ? changes_check_room(run, fact_text(volume, "name"), &changes)
				    : 0;
		if (!has_changes ||
		    (exit_code == 0 &&
		     !changes_compare(run, backup, fact_text(volume, "name"), &work, &changes))) {
			exit_code = differ(run, work.path, work.volume, work.reason);
		}
		exit_code = backup_snapshot_remove(run, work.volume) ?: exit_code;
	}
	free(changes.range);
	json_object_put(now);
	return exit_code;
}

static int volume_compare(struct backup_run *run, const struct json_object *backup,
			  const struct json_object *volume)
{
	struct image_work work =
		backup_work(run, fact_text(volume, "snapshot"),
			    repository_image(&run->repository, backup, fact_text(volume, "name")));

	if (!base_check(run, backup, volume, work.reason)) {
		return differ(run, work.path, work.volume, work.reason);
	}
	if (backup_snapshot_fault(run, backup, volume) != NULL) {
		return checkpoint_compare(run, backup, volume);
	}
	image_catch_signals();
	return chain_compare(run, backup, fact_text(volume, "name"), NULL, &work)
		       ? 0
		       : differ(run, work.path, work.volume, work.reason);
}

int backup_compare(struct backup_run *run, const struct json_object *backup)
{
	snprintf(run->group, sizeof(run->group), "%s", fact_text(backup, "group"));

	int exit_code = backup_query(run);

	FACT_FOR_EACH (volume, backup, "volumes") {
		exit_code = exit_code ?: volume_compare(run, backup, volume);
	}
	return exit_code;
}
