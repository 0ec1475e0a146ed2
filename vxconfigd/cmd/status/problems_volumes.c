// SPDX-License-Identifier: GPL-2.0-or-later
/* The problems of volumes and of their copies. */
#include "base/device/file_systems.h"
#include "vxconfigd/cmd/status/problems.h"

/* Returns the name of a disk of the plex that is in the set, or NULL. */
static const char *plex_lost_disk(const struct json_object *set, const struct json_object *volume,
				  const struct json_object *plex)
{
	char key[2 * VX_WORD_MAX];

	FACT_FOR_EACH (subdisk, plex, "subdisks") {
		disk_key(key, sizeof(key), fact_text(volume, "group"), fact_text(subdisk, "disk"));
		if (fact_flag(set, key)) {
			return fact_text(subdisk, "disk");
		}
	}
	return NULL;
}

/*
 * Returns the name of an inaccessible disk that keeps a plex of the volume from use, or NULL. A
 * plex that is still attached serves the volume, unless no member can access its disk.
 */
static const char *volume_lost_disk(const struct judge *judge, const struct json_object *volume)
{
	const char *disk = NULL;

	FACT_FOR_EACH (plex, volume, "plexes") {
		disk = disk
			       ?: plex_lost_disk(fact_is(plex, "state", "active") ? judge->failed
										  : judge->lost,
						 volume, plex);
	}
	return disk;
}

static bool node_is_other_member(const struct judge *judge, const char *name)
{
	const struct json_object *node = status_node(judge->model, name);

	return fact_is(node, "state", "member") && !fact_flag(node, "local");
}

static const char *disk_host(const struct judge *judge, const struct json_object *volume,
			     const char *name)
{
	FACT_FOR_EACH (disk, judge->model, "disks") {
		if (fact_is(disk, "name", name) &&
		    fact_is(disk, "group", fact_text(volume, "group"))) {
			return fact_text(disk, "host");
		}
	}
	return "";
}

/* Returns a disk of an up-to-date mirror that has failed although its host is here, or NULL. */
static const char *volume_failed_disk(const struct judge *judge, const struct json_object *volume)
{
	FACT_FOR_EACH (plex, volume, "plexes") {
		const char *disk = fact_is(plex, "state", "active") && !fact_flag(plex, "log")
					   ? plex_lost_disk(judge->failed, volume, plex)
					   : NULL;

		if (disk != NULL &&
		    fact_is(status_node(judge->model, disk_host(judge, volume, disk)), "state",
			    "member")) {
			return disk;
		}
	}
	return NULL;
}

/* Returns a member to which no data link works, if that explains why the disk is inaccessible. */
static const char *disk_cut_node(const struct judge *judge, const struct json_object *volume,
				 const char *name)
{
	const char *host = disk_host(judge, volume, name), *node = NULL;
	char key[2 * VX_WORD_MAX];

	disk_key(key, sizeof(key), fact_text(volume, "group"), name);

	const bool works_here =
		fact_is(judge->model, "node", host) && !fact_flag(judge->lost_here, key);

	FACT_FOR_EACH (link, judge->model, "data_links") {
		if (fact_is(link, "state", "down") && !fact_flag(link, "node_is_reached") &&
		    node_is_other_member(judge, fact_text(link, "node")) &&
		    (works_here || fact_is(link, "node", host))) {
			node = fact_text(link, "node");
		}
	}
	return node;
}

void judge_unreadable(struct judge *judge, const struct json_object *volume)
{
	if (fact_number(volume, "unreadable_bytes") > 0) {
		problem(judge, WARNING, "volume.unreadable", volume,
			"Volume %s/%s has lost the data of these sectors: %.200s.",
			fact_text(volume, "group"), fact_text(volume, "name"),
			fact_text(volume, "unreadable_sectors"));
		remedy(judge, "Restore the files that they belong to, or overwrite them");
	}
}

/* Other nodes may use a volume of which this node reaches no up-to-date mirror. */
void judge_access(struct judge *judge, const struct json_object *volume)
{
	const char *disk = NULL;

	FACT_FOR_EACH (plex, volume, "plexes") {
		if (fact_is(plex, "state", "active") && !fact_flag(plex, "log")) {
			disk = plex_lost_disk(judge->lost_here, volume, plex);
			if (disk == NULL) {
				return;
			}
		}
	}
	if (disk != NULL && fact_is(volume, "state", "started")) {
		problem(judge, CRITICAL, "volume.unreachable", volume,
			"This node can access no up-to-date mirror of volume %s/%s.",
			fact_text(volume, "group"), fact_text(volume, "name"));
		if (disk_cut_node(judge, volume, disk) != NULL) {
			remedy(judge, "Repair the data link to node %s",
			       disk_cut_node(judge, volume, disk));
		} else {
			remedy(judge, "Repair the path to disk %s, then: vxdisk scandisks", disk);
		}
	}
}

/* A write that a plex has missed ends only when the detach is committed. */
void judge_writes(struct judge *judge, const struct json_object *volume)
{
	const char *disk = NULL;

	FACT_FOR_EACH (plex, volume, "plexes") {
		if (disk == NULL && fact_is(plex, "state", "active")) {
			disk = plex_lost_disk(judge->blocking, volume, plex);
		}
	}
	if (disk != NULL && fact_is(volume, "state", "started")) {
		problem(judge, CRITICAL, "volume.blocked", volume,
			"Writes to volume %s/%s wait: its disabled group cannot detach disk %s.",
			fact_text(volume, "group"), fact_text(volume, "name"), disk);
		remedy(judge, "Bring the disks of the group back");
	}
}

/* Returns a site of the volume's group that a command has detached, or NULL. */
static const char *offline_site(const struct judge *judge, const struct json_object *volume)
{
	FACT_FOR_EACH (site, judge->model, "sites") {
		if (fact_is(site, "state", "offline") &&
		    fact_is(site, "group", fact_text(volume, "group"))) {
			return fact_text(site, "name");
		}
	}
	return NULL;
}

static void remedy_recover(struct judge *judge, const struct json_object *volume)
{
	const char *name = fact_text(volume, "name"), *group = fact_text(volume, "group");
	const char *last =
		fact_is(volume, "state", "failed") ? volume_failed_disk(judge, volume) : NULL;
	const char *disk = last ?: volume_lost_disk(judge, volume);
	const char *cut_node = disk != NULL ? disk_cut_node(judge, volume, disk) : NULL;
	const char *site = offline_site(judge, volume);

	if (site != NULL && (disk == NULL || fact_text(volume, "absent_host")[0] != '\0')) {
		remedy(judge,
		       "When all nodes and disks of site %s are back: vxdg -g %s reattachsite %s",
		       site, group, site);
	} else if (cut_node != NULL) {
		remedy(judge, "Repair the data link to node %s, then: vxrecover -g %s %s", cut_node,
		       group, name);
	} else if (last == NULL && fact_text(volume, "absent_host")[0] != '\0' &&
		   (disk == NULL || fact_is(volume, "outdated_plex", ""))) {
		remedy(judge, "Bring node %s back; its mirror is then updated by itself",
		       fact_text(volume, "absent_host"));
	} else if (disk != NULL) {
		remedy(judge, "Repair disk %s, then: vxrecover -g %s %s", disk, group, name);
	} else {
		remedy(judge, "vxrecover -g %s %s", group, name);
	}
}

/* V195. A new mirror goes to another domain, and the removal then takes one that shares its own. */
void judge_placement(struct judge *judge, const struct json_object *volume)
{
	const char *name = fact_text(volume, "name"), *group = fact_text(volume, "group");

	if (fact_is(volume, "common_domain", "") || !fact_is(volume, "parent", "") ||
	    !fact_is(volume, "state", "started")) {
		return;
	}
	problem(judge, WARNING, "volume.colocated", volume,
		"All mirrors of volume %s/%s depend on %s.", group, name,
		fact_text(volume, "common_domain"));
	remedy(judge,
	       "With free space elsewhere: vxassist -g %s mirror %s; when that copy has ended: "
	       "vxassist -g %s remove mirror %s",
	       group, name, group, name);
}

/* vxrecover has no plex to copy from, so the administrator must choose one. */
static void judge_unstartable(struct judge *judge, const struct json_object *volume)
{
	const char *name = fact_text(volume, "name"), *group = fact_text(volume, "group");

	problem(judge, CRITICAL, "volume.failed", volume,
		"Volume %s/%s cannot start, because it has no up-to-date mirror.", group, name);

	const char *disk = volume_lost_disk(judge, volume);

	if (disk != NULL && fact_number(volume, "mirrors") == 1 &&
	    fact_is(volume, "absent_host", "")) {
		remedy(judge,
		       "Bring disk %s back, then: vxrecover -g %s -s %s; if it is lost, so are the "
		       "data: "
		       "vxassist -g %s remove volume %s, and restore a backup",
		       disk, group, name, group, name);
		return;
	}
	if (disk != NULL) {
		remedy_recover(judge, volume);
		return;
	}
	remedy(judge,
	       "Choose the plex with the newest data (see vxmend(8)), which gives up any writes "
	       "that it lacks, then: vxmend -g %s fix clean PLEX; vxrecover -g %s -s %s",
	       group, group, name);
}

/* Returns true if the two mounts are of one file system, and damage it or what one of them reads.
 */
static bool mounts_conflict(const struct json_object *one, const struct json_object *other)
{
	return !fact_is(one, "node", fact_text(other, "node")) &&
	       fact_number(one, "offset_bytes") == fact_number(other, "offset_bytes") &&
	       !file_system_is_for_clusters(fact_text(one, "type")) && !fact_flag(one, "read_only");
}

void judge_mounts(struct judge *judge, const struct json_object *volume)
{
	FACT_FOR_EACH (one, volume, "mounts") {
		FACT_FOR_EACH (other, volume, "mounts") {
			if (!mounts_conflict(one, other)) {
				continue;
			}
			problem(judge, CRITICAL, "volume.mounted_twice", volume,
				"The %s file system of volume %s/%s is for one host, but is "
				"mounted on "
				"%s (%s) and on %s (%s).",
				fact_text(one, "type"), fact_text(volume, "group"),
				fact_text(volume, "name"), fact_text(one, "node"),
				fact_text(one, "path"), fact_text(other, "node"),
				fact_text(other, "path"));
			remedy(judge,
			       "On each node: umount DIRECTORY; check it with fsck -f or "
			       "xfs_repair; "
			       "then prevent a second mount: vxvol -g %s set exclusive=on %s",
			       fact_text(volume, "group"), fact_text(volume, "name"));
			return;
		}
	}
}

/* D72: extends the last remedy, which is to bring the up-to-date mirror back. */
static void remedy_add_going_back(struct judge *judge, const struct json_object *volume)
{
	const char *name = fact_text(volume, "name"), *group = fact_text(volume, "group");

	FACT_FOR_EACH (cache, judge->model, "caches") {
		if (fact_is(cache, "volume", name) && fact_is(cache, "group", group)) {
			remedy(judge,
			       "%s. Only if that mirror is gone for good, give up the snapshots in "
			       "this cache: vxedit -g %s -rf rm %s",
			       fact_text(judge->last, "remedy"), group, fact_text(cache, "name"));
		}
	}
	if (!fact_is(volume, "outdated_plex", "")) {
		remedy(judge,
		       "%s. Only if that mirror is gone for good, give up the writes that only %s "
		       "has: end the volume's users, whose I/O fails after outage_wait_s; "
		       "vxvol -g %s stop %s; vxmend -g %s -f fix clean %s; vxvol -g %s start %s",
		       fact_text(judge->last, "remedy"), fact_text(volume, "newer_data"), group,
		       name, group, fact_text(volume, "outdated_plex"), group, name);
	}
}

/* The problems of subvolumes are reported for their layered volume. */
void judge_volume(struct judge *judge, const struct json_object *volume)
{
	const char *name = fact_text(volume, "name"), *group = fact_text(volume, "group");

	if (fact_text(volume, "undecided")[0] != '\0') {
		problem(judge, CRITICAL, "volume.undecided", volume,
			"Volume %s/%s cannot start: its backup cannot know which of the plexes %s "
			"is current.",
			group, name, fact_text(volume, "undecided"));
		remedy(judge,
		       "vxvol -g %s verify %s; if they differ, look at each (see vxmend(8)), then: "
		       "vxmend -g %s fix clean PLEX; vxrecover -g %s -s",
		       group, name, group, group);
		return;
	}
	if (fact_number(volume, "undecided_bytes") > 0) {
		problem(judge, CRITICAL, "volume.new_space", volume,
			"Volume %s/%s cannot be used, because its new space may show old data of "
			"other volumes.",
			group, name);
		remedy(judge,
		       "Accept that (vxvol(8) has the other ways): vxvol -g %s init active %s",
		       group, fact_is(volume, "parent", "") ? name : fact_text(volume, "parent"));
		return;
	}
	if (!fact_is(volume, "parent", "")) {
		return;
	}
	if (fact_text(volume, "awaited_host")[0] != '\0') {
		problem(judge, CRITICAL, "volume.waiting", volume,
			"Volume %s/%s is stopped, because host %s is away with its data.", group,
			name, fact_text(volume, "awaited_host"));
		remedy(judge, "Bring node %s back; the volume then starts by itself",
		       fact_text(volume, "awaited_host"));
		remedy_add_going_back(judge, volume);
	} else if (fact_is(volume, "state", "failed") &&
		   fact_text(volume, "waits_for")[0] != '\0') {
		problem(judge, CRITICAL, "volume.failed", volume,
			"Volume %s/%s cannot be read, because its restore needs volume %s.", group,
			name, fact_text(volume, "waits_for"));
		remedy(judge,
		       "Bring that volume back; or: vxsnap -g %s restore %s source=OTHER-SNAPSHOT",
		       group, name);
	} else if (fact_is(volume, "state", "failed")) {
		problem(judge, CRITICAL, "volume.failed", volume,
			"Volume %s/%s has no up-to-date mirror that can be read.", group, name);
		remedy_recover(judge, volume);
		remedy_add_going_back(judge, volume);
	} else if (fact_is(volume, "redundancy", "degraded") &&
		   fact_number(volume, "mirrors_up_to_date") == 0) {
		judge_unstartable(judge, volume);
		remedy_add_going_back(judge, volume);
	} else if (!fact_is(volume, "device_error", "")) {
		problem(judge, CRITICAL, "volume.device", volume,
			"Volume %s/%s has no device here: %s.", group, name,
			fact_text(volume, "device_error"));
		remedy(judge, "Remove the cause, then: vxvol -g %s stop %s; vxvol -g %s start %s",
		       group, name, group, name);
	} else if (fact_is(volume, "redundancy", "degraded")) {
		bool logs =
			fact_number(volume, "mirrors_up_to_date") == fact_number(volume, "mirrors");

		problem(judge, WARNING, "volume.degraded", volume,
			"Volume %s/%s has only %s of %s %s.", group, name,
			fact_text(volume, logs ? "logs_attached" : "mirrors_up_to_date"),
			fact_text(volume, logs ? "logs" : "mirrors"), logs ? "logs" : "mirrors");
		remedy_recover(judge, volume);
	} else if (fact_is(volume, "redundancy", "rebuilding")) {
		problem(judge, WARNING, "volume.rebuilding", volume,
			"Volume %s/%s is not redundant until its copy is complete.", group, name);
		remedy(judge, "Wait: vxtask monitor");
	} else if (fact_flag(volume, "needs_sync") && fact_is(volume, "state", "started")) {
		problem(judge, WARNING, "volume.unsynced", volume,
			"The mirrors of volume %s/%s may differ, and no resync runs.", group, name);
		remedy_recover(judge, volume);
	} else if (fact_number(volume, "mismatches") > fact_number(volume, "decayed") &&
		   fact_number(volume, "mirrors") > 1) {
		problem(judge, WARNING, "volume.mismatch", volume,
			"The last verification found that the mirrors of volume %s/%s differ.",
			group, name);
		remedy(judge, "See where: vxvol -g %s verify %s", group, name);
	}
	if (fact_number(volume, "decayed") > 0) {
		problem(judge, WARNING, "volume.decayed", volume,
			"Volume %s/%s has data that no longer matches its checksums on any mirror.",
			group, name);
		remedy(judge, "See where, and restore it from a backup: vxvol -g %s verify %s",
		       group, name);
	}
	if (fact_flag(volume, "discards_lost")) {
		problem(judge, WARNING, "volume.discards", volume,
			"The block device of volume %s/%s has taken no discards here since it had "
			"a snapshot, so fstrim frees no space.",
			group, name);
		remedy(judge, "Unmount it for a few seconds, or move its service to another node.");
	}
	if (fact_is(volume, "relayout", "stopped") || fact_is(volume, "relayout", "waiting")) {
		const char *obstacle = fact_text(volume, "relayout_obstacle");

		problem(judge, WARNING, "volume.relayout", volume,
			"The relayout of volume %s/%s does not go on%s%s.", group, name,
			obstacle[0] != '\0' ? ": " : "", obstacle);
		remedy(judge, "See why: vxrelayout -g %s status %s", group, name);
	}
}

void judge_task(struct judge *judge, const struct json_object *task)
{
	if (fact_is(task, "state", "paused")) {
		problem(judge, WARNING, "task.paused", NULL, "The copy in volume %s/%s is paused.",
			fact_text(task, "group"), fact_text(task, "volume"));
		remedy(judge, "vxtask resume %s", fact_text(task, "id"));
	}
}
