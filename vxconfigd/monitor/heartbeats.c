// SPDX-License-Identifier: GPL-2.0-or-later
/* The master writes the heartbeats of one disk group's disks, and remembers them. */
#include "vxconfigd/monitor/heartbeats.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/disk/disk_heartbeat.h"
#include "vxconfigd/metadata/placement/sites.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/setback.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/metadata/volume/reattach.h"
#include "vxconfigd/monitor/failing.h"
#include "vxconfigd/monitor/gone.h"
#include "vxconfigd/monitor/internal.h"
#include "vxconfigd/server/server.h"

#define REFUSALS_TO_FAIL 3
#define WRITES_TO_RECOVER 5

struct heartbeat_disk {
	LIST_ENTRY(heartbeat_disk) link;
	struct configd *configd;
	char dgid[DISK_ID_SIZE], diskid[DISK_ID_SIZE], name[VX_NAME_MAX + 1];
	struct disk_heartbeat *writer;
	struct heartbeat_history history;
	struct heartbeat known; /* The write that is under way should find at least this one. */
	uint64_t good_rid;	/* the group's next record id when the disk last had that */
	uint64_t begin_ms;	/* of the write that is under way */
	unsigned int refused, taken; /* the writes in a row that the disk has refused, or taken */
	bool is_late;		     /* that write has had no answer for VX_HEARTBEAT_LATE_MS */
	bool wanted, was_written;
	bool is_watched;	/* the transfer that is under way only reads */
	uint64_t watched_ms;	/* when the last read began that has succeeded; 0: it has failed */
	struct heartbeat shown; /* by that read */
};

static struct heartbeat_disk *beat_find(const struct heartbeat_list *list, const char *diskid)
{
	for (struct heartbeat_disk *disk = LIST_FIRST(list); disk != NULL;
	     disk = LIST_NEXT(disk, link)) {
		if (strcmp(disk->diskid, diskid) == 0) {
			return disk;
		}
	}
	return NULL;
}

const struct heartbeat_history *heartbeats_history(const struct heartbeat_list *list,
						   const char *diskid)
{
	const struct heartbeat_disk *disk = beat_find(list, diskid);

	return disk != NULL ? &disk->history : NULL;
}

/* V97: each heartbeat is also a probe of whether the disk takes writes. */
static void beat_judge(struct heartbeat_disk *disk, int error)
{
	if (error == 0 || error == -EROFS) {
		disk_note_write(disk->configd->disks, disk->diskid, error);
	}
	disk->refused = error == -EROFS ? disk->refused + 1 : 0;
	disk->taken = error == 0 ? disk->taken + 1 : 0;
	if (disk->refused >= REFUSALS_TO_FAIL || disk->taken >= WRITES_TO_RECOVER) {
		failing_report(disk->configd, disk->diskid, VX__FAILING_REASON__FAILING_WRITES,
			       error == 0);
	}
}

/* A heartbeat that the last read did not show was written after that read began. */
static void beat_on_read(struct heartbeat_disk *disk, const struct group *group, int error,
			 struct heartbeat found)
{
	if (error != 0 || found.series == 0 || group == NULL || group->config == NULL) {
		disk->history.interrupted = true;
		disk->watched_ms = 0;
		return;
	}
	if (disk->watched_ms != 0 &&
	    (found.series != disk->shown.series || found.count > disk->shown.count)) {
		(void)history_add(&disk->history, found, disk->watched_ms, clock_ms(),
				  group->config->next_rid);
	}
	disk->shown = found;
	disk->watched_ms = disk->begin_ms;
	disk->good_rid = group->config->next_rid;
}

/* V58: the disk has failed. A plex that was attached while it took no heartbeat has its data. */
static void beat_on_lost(struct heartbeat_disk *disk, struct group *group)
{
	const Vx__Dm *dm = config_dm_disk(group->config, disk->diskid);

	log_warning("dg=%s disk %s has lost its last heartbeat: it was set back or overwritten. "
		    "Its plexes will be copied in full, unless they are the last of their volumes",
		    group->name, disk->name);
	disk->history.suspect_rid = group->config->next_rid;
	if (dm != NULL && !LIFE_MUTANT(V58_HEARTBEAT) &&
	    setback_concerns(group->config, dm,
			     disk->history.interrupted ? disk->good_rid : UINT64_MAX)) {
		gone_add(&group->lost, disk->diskid);
		gone_review(group);
	}
	for_each_subdisk (sd, group->config) { /* V243: an old log would have data zeroed. */
		const Vx__Plex *plex = subdisk_plex(group->config, sd);

		if (subdisk_disk(group->config, sd) == dm && plex != NULL &&
		    new_space_needs_log(group->config, plex) && !LIFE_MUTANT(V243_ROLLBACK)) {
			internal_for_volume(disk->configd, INTERNAL_PLEXERROR, group->dgid,
					    plex->vol_rid, (const uint64_t[]){ plex->rid, true },
					    2);
		}
	}
}

static void beat_on_written(void *ctx, int error, struct heartbeat found, struct heartbeat written)
{
	struct heartbeat_disk *disk = ctx;
	struct group *group = group_find(disk->configd, disk->dgid);

	if (disk->is_watched) {
		beat_on_read(disk, group, error, written);
		return;
	}
	if (group == NULL || group->config == NULL) {
		disk->history.interrupted = true;
		return;
	}

	/* The write of an earlier master may be torn, and then the disk has no heartbeat. */
	const bool is_lost = error == 0 && disk->known.series != 0 &&
			     !heartbeat_reaches(found, disk->known) &&
			     (found.series != 0 ? !heartbeat_is_behind(disk->known, found)
						: disk->was_written && !disk->history.interrupted);

	if (is_lost) {
		beat_on_lost(disk, group);
	}
	if (error == 0) {
		(void)history_add(&disk->history, written, disk->begin_ms, clock_ms(),
				  group->config->next_rid);
		disk->good_rid = group->config->next_rid;
		disk->was_written = true;
	} else {
		if (!disk->history.interrupted) {
			gone_suspect(disk->configd);
		}
		disk->history.interrupted = true;
	}
	beat_judge(disk, error);
	if (is_lost) {
		gone_looked(disk->configd);
	}
}

static struct heartbeat_disk *beat_create(struct heartbeat_list *list, const struct group *group,
					  const Vx__Dm *dm)
{
	struct heartbeat_disk *disk = record_alloc(1, sizeof(*disk));

	disk->configd = group->configd;
	disk->good_rid = group->config->next_rid;
	snprintf(disk->dgid, sizeof(disk->dgid), "%s", group->dgid);
	snprintf(disk->diskid, sizeof(disk->diskid), "%s", dm->diskid);
	snprintf(disk->name, sizeof(disk->name), "%s", dm->name);
	disk->writer = disk_heartbeat_create(group->configd->worker, beat_on_written, disk);
	LIST_INSERT_HEAD(list, disk, link);
	return disk;
}

/* D57: the other nodes scan, so that their time-outs for the disk begin to run too. */
static void beat_notice_late(struct heartbeat_disk *disk)
{
	if (!disk->is_late && clock_ms() - disk->begin_ms >= VX_HEARTBEAT_LATE_MS &&
	    !disk->configd->is_private && disk->configd->cluster.open &&
	    !LIFE_MUTANT(D57_ALL_NODES)) {
		disk->is_late = true;
		server_scan_others(disk->configd);
	}
}

/*
 * D31: each disk lists those that follow it, so the lists together cover a large group. A host's
 * disks are away together, so they do not list each other (T33).
 */
static void peers_list(const struct heartbeat_list *list, const struct group *group, size_t index,
		       struct heartbeat_peers *out_peers)
{
	const Vx__Config *config = group->config;

	*out_peers = (struct heartbeat_peers){ .epoch = config->epoch };
	for (size_t i = 1; i < config->n_dm && out_peers->count < HEARTBEAT_PEERS_MAX; i++) {
		const Vx__Dm *dm = config->dm[(index + i) % config->n_dm];
		const struct heartbeat_history *history =
			dm->host[0] == '\0' || strcmp(dm->host, config->dm[index]->host) != 0
				? heartbeats_history(list, dm->diskid)
				: NULL;

		if (history != NULL && !history->interrupted &&
		    gone_is_trusted((void *)&group->lost, dm->diskid) &&
		    history->run[0].last.series != 0 &&
		    clock_ms() - history->run[0].last_begin_ms <= VX_HEARTBEAT_GAP_MS) {
			out_peers->peer[out_peers->count].dm_rid = dm->rid;
			out_peers->peer[out_peers->count++].beat = history->run[0].last;
		}
	}
}

static void beat_write(struct heartbeat_disk *disk, const struct group *group, const Vx__Dm *dm,
		       bool has_proofs, const struct heartbeat_peers *peers)
{
	const struct disk *device = disk_by_id(group->configd->disks, disk->diskid);
	struct heartbeat known = disk->history.run[0].last;

	if (disk_heartbeat_is_busy(disk->writer)) {
		beat_notice_late(disk);
		return;
	}
	if (device == NULL || strcmp(device->label.dgid, group->dgid) != 0 ||
	    !gone_is_trusted((void *)&group->lost, disk->diskid)) {
		disk->history.interrupted = true;
		return;
	}
	disk->begin_ms = clock_ms();
	disk->is_late = disk->is_watched = false;
	disk->watched_ms = 0;
	/* A new master continues the series on the disk, unless the records know a higher count. */
	known = known.series != 0 ? known
				  : disk_heartbeat_listed(group->configd->disks, device, dm->rid);
	disk->known = has_proofs ? proofs_raise(group->config, known) : known;
	disk_heartbeat_write(disk->writer, device, disk->known, peers);
}

/* Returns a flag for each entry of config->dm. The caller frees them. */
static bool *disks_with_mirrors(const Vx__Config *config)
{
	bool *wanted = record_alloc(config->n_dm + 1, sizeof(*wanted));
	unsigned int *plexes = record_alloc(config->n_vol + 1, sizeof(*plexes));

	for_each_plex (plex, config) {
		plexes[record_index(config, RECORD_VOL, plex->vol_rid)]++;
	}
	for_each_subdisk (sd, config) {
		const Vx__Vol *vol = subdisk_volume(config, sd);

		if (vol != NULL && plexes[record_index(config, RECORD_VOL, vol->rid)] > 1) {
			wanted[record_index(config, RECORD_DM, sd->dm_rid)] = true;
		}
	}
	free(plexes);
	return wanted;
}

/* Frees the disks that are not wanted, and clears the flag of the others. */
static void beats_sweep(struct heartbeat_list *list)
{
	struct heartbeat_disk *next;

	for (struct heartbeat_disk *disk = LIST_FIRST(list); disk != NULL; disk = next) {
		next = LIST_NEXT(disk, link);
		if (disk->wanted) {
			disk->wanted = false;
			continue;
		}
		LIST_REMOVE(disk, link);
		disk_heartbeat_free(disk->writer);
		free(disk);
	}
}

void heartbeats_write(struct heartbeat_list *list, const struct group *group, bool to_all_disks)
{
	const Vx__Config *config = group->config;
	bool *wanted = disks_with_mirrors(config);
	bool has_proofs = false;

	for_each_subdisk (sd, config) {
		has_proofs |= sd->heartbeat_series != 0;
	}
	for (size_t i = 0; i < config->n_dm; i++) {
		const Vx__Dm *dm = config->dm[i];

		/* Heartbeats on disks with copies also show that the owner is alive (T23). */
		if ((wanted[i] || dm->nconfig || dm->failing || to_all_disks) && !dm->removed) {
			struct heartbeat_disk *disk =
				beat_find(list, dm->diskid) ?: beat_create(list, group, dm);
			struct heartbeat_peers peers;

			disk->wanted = true;
			peers_list(list, group, i, &peers);
			beat_write(disk, group, dm, has_proofs, &peers);
		}
	}
	free(wanted);
	beats_sweep(list);
}

/* V193: the mirrors on such a disk are detached when the master is lost. */
static bool disk_fails_with(const Vx__Config *config, const Vx__Dm *dm, const char *master)
{
	const size_t site = site_of_disk(config, dm);

	for_each_disk (own, config) {
		if (strcmp(own->host, master) == 0 &&
		    (own == dm || (site != NO_SITE && site_of_disk(config, own) == site &&
				   !LIFE_MUTANT(V193_SITE)))) {
			return true;
		}
	}
	return false;
}

void heartbeats_watch(struct heartbeat_list *list, const struct group *group)
{
	struct cview *cluster = &group->configd->cluster;
	const char *master = cview_name(cluster, cluster->view->master);

	for_each_disk (dm, group->config) {
		const struct disk *device = disk_by_id(group->configd->disks, dm->diskid);
		struct heartbeat_disk *disk = beat_find(list, dm->diskid);

		if (device != NULL && disk_fails_with(group->config, dm, master) &&
		    !LIFE_MUTANT(V193_WATCH)) {
			disk = disk ?: beat_create(list, group, dm);
			if (!disk_heartbeat_is_busy(disk->writer)) {
				disk->is_watched = true;
				disk->was_written = false;
				disk->begin_ms = clock_ms();
				disk_heartbeat_read(disk->writer, device);
			}
		}
		if (disk != NULL) {
			disk->wanted = true;
		}
	}
	beats_sweep(list);
}

void heartbeats_stop(struct heartbeat_list *list)
{
	beats_sweep(list);
}
