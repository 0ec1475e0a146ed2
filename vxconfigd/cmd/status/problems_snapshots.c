// SPDX-License-Identifier: GPL-2.0-or-later
/* The problems of snapshots, their caches, restores and backups. */
#include <string.h>

#include "vxconfigd/cmd/status/problems.h"

#define BACKUP_OVERDUE_S (INT64_C(2) * 86400) /* as in the alert VxhaBackupOld */
#define BACKUP_LONGEST_S (INT64_C(20) * 3600) /* as in vxha-backup@.service */
#define SHELL_SPECIAL " !\"#$&'()*;<>?[\\]`{|}"

void judge_snapshot(struct judge *judge, const struct json_object *snapshot)
{
	const char *name = fact_text(snapshot, "name"), *group = fact_text(snapshot, "group");

	if (fact_is(snapshot, "state", "invalid")) {
		problem(judge, WARNING, "snapshot.invalid", snapshot,
			"Snapshot %s/%s is invalid: %s.", group, name,
			fact_text(snapshot, "reason"));
		if (fact_is(snapshot, "type", "spaceopt") && fact_is(snapshot, "cache", "")) {
			remedy(judge, "It has lost its cache: vxedit -g %s -rf rm %s", group, name);
		} else {
			remedy(judge, "vxsnap -g %s refresh %s; or: vxedit -g %s -rf rm %s", group,
			       name, group, name);
		}
	} else if (fact_is(snapshot, "state", "unreachable")) {
		problem(judge, WARNING, "snapshot.unreachable", snapshot,
			"Snapshot %s/%s cannot be read: %s.", group, name,
			fact_text(snapshot, "reason"));
		remedy(judge,
		       "Bring the disks back, or start that volume, before the origin is written");
	}
}

void judge_restore(struct judge *judge, const struct json_object *restore)
{
	const char *name = fact_text(restore, "name"), *group = fact_text(restore, "group");

	if (fact_is(restore, "state", "invalid")) {
		problem(judge, CRITICAL, "restore.invalid", restore,
			"Volume %s/%s cannot be read, because its restore has failed: %s.", group,
			name, fact_text(restore, "reason"));
		remedy(judge,
		       "vxsnap -g %s restore %s source=SNAPSHOT; or keep what its plexes hold: "
		       "vxsnap -g %s -f dis %s",
		       group, name, group, name);
	} else if (fact_is(restore, "state", "stopped")) {
		problem(judge, WARNING, "restore.stopped", restore,
			"Volume %s/%s is stopped before the end of its restore, so writes to %s "
			"fail.",
			group, name, fact_text(restore, "source"));
		remedy(judge, "vxvol -g %s start %s", group, name);
	}
}

void judge_cache(struct judge *judge, const struct json_object *cache)
{
	const char *name = fact_text(cache, "name"), *group = fact_text(cache, "group");
	const bool grows_later =
		fact_flag(fact_get(judge->model, "cluster"), "frozen") &&
		fact_flag(cache, "autogrow") &&
		fact_number(cache, "limit_bytes") > fact_number(cache, "size_bytes");

	if (fact_is(cache, "state", "full") && grows_later) {
		problem(judge, WARNING, "cache.full", cache,
			"Cache %s/%s is %s%% full, and can grow only after the reconfiguration. "
			"Writes that need room there wait until then.",
			group, name, fact_text(cache, "percent"));
	} else if (fact_is(cache, "state", "full")) {
		problem(judge, WARNING, "cache.full", cache,
			"Cache %s/%s is %s%% full and does not grow, so its oldest snapshot will "
			"become invalid.",
			group, name, fact_text(cache, "percent"));
		remedy(judge, "vxcache -g %s growcacheby %s SIZE; or remove a snapshot", group,
		       name);
	} else if (fact_is(cache, "state", "low")) {
		problem(judge, WARNING, "cache.low", cache,
			"Cache %s/%s has used %d%% of the space to which it can grow.", group, name,
			(int)(100 * fact_number(cache, "used_bytes") /
			      fact_number(cache, "limit_bytes")));
		remedy(judge,
		       "vxcache -g %s set maxautogrow=SIZE %s; or add a disk, or remove a snapshot",
		       group, name);
	}
}

void judge_backup(struct judge *judge, const struct json_object *volume)
{
	const char *name = fact_text(volume, "name"), *group = fact_text(volume, "group");

	if (fact_get(volume, "restoring_backup") != NULL) { /* No backup of it can be made. */
		problem(judge, CRITICAL, "backup.restoring", volume,
			"Volume %s/%s cannot be opened, because the restore of backup %s is "
			"unfinished.",
			group, name, fact_text(volume, "restoring_backup"));
		remedy(judge,
		       "Unless it is still running, repeat the same command: vxbackup restore");
		return;
	}
	if (fact_flag(volume, "backup_failed")) {
		const char *directory = fact_text(volume, "backup_failed_directory");
		const bool is_word =
			directory[0] == '/' && strpbrk(directory, SHELL_SPECIAL) == NULL;

		problem(judge, WARNING, "backup.failed", volume,
			"The last backup of volume %s/%s has failed, or one was found damaged.",
			group, name);
		remedy(judge,
		       "Repeat it, which prints the cause: vxbackup make %s; or, if those "
		       "backups have ended: vxassist -g %s removetag %s %s",
		       is_word ? directory : "DIRECTORY", group, name,
		       fact_text(volume, "backup_failed_tag"));
	} else if (fact_number(volume, "backup_unfinished_s") > BACKUP_LONGEST_S) {
		problem(judge, WARNING, "backup.failed", volume,
			"A backup of volume %s/%s began %lld hours ago, and still has the snapshot "
			"%s.",
			group, name, (long long)fact_number(volume, "backup_unfinished_s") / 3600,
			fact_text(volume, "backup_snapshot"));
		remedy(judge, "Unless it is still running, repeat it: vxbackup make DIRECTORY");
	}
	if (fact_number(volume, "backup_age_s") > BACKUP_OVERDUE_S) {
		problem(judge, WARNING, "backup.overdue", volume,
			"The last backup of volume %s/%s is %lld hours old.", group, name,
			(long long)fact_number(volume, "backup_age_s") / 3600);
		remedy(judge,
		       "vxbackup -g %s make DIRECTORY %s; or, if its backups have ended: "
		       "vxassist -g %s removetag %s vxbackup",
		       group, name, group, name);
	}
}
