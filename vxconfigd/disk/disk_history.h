/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Takes the disks out of use that do not share the history of their disk group (D39). */
#ifndef VX_VXCONFIGD_DISK_HISTORY_H
#define VX_VXCONFIGD_DISK_HISTORY_H

#include "vxconfigd/disk/disk.h"
#include "vxconfigd/format/history.h"

struct disk_io;

/* The devices with a group's label, including those that are out of use for their history. */
struct disk_family {
	struct disk **disk;
	struct history_disk *member;
	size_t count;
};

/* Pins a history: from now on each disk of the group is compared with it. */
void disk_history_pin(struct disk_set *set, const char *dgid, const Vx__History *history);
void disk_history_unpin(struct disk_set *set, const char *dgid);
/* Returns NULL if the group has no pin. */
const Vx__History *disk_history_pinned(const struct disk_set *set, const char *dgid);
/* Returns true if the disk is out of use because of its history. */
bool disk_is_of_other_history(const struct disk *disk);

/* D56: returns the fork that the disk's label named when this node last read it, or 0. */
uint64_t disk_history_last_seen(const struct disk_set *set, const char *dgid, const char *diskid);
void disk_history_forget(struct disk_set *set, const char *dgid);

/* The result holds until the next scan is done. */
struct disk_family disk_family_find(const struct disk_set *set, const char *dgid);
void disk_family_free(struct disk_family *family);

/* ---- for vxconfigd/disk/ ---- */

void disk_history_judge(struct disk_set *set);
/* D56: stores the forks that the labels name in the local state. */
void disk_history_remember(struct disk_set *set);
/*
 * Lists in set->splits the groups whose labels name different histories, so that each scan reads
 * their config copies. Returns true if the last scan has not read all of those.
 */
bool disk_history_find_splits(struct disk_set *set);
/* In a worker thread: reads the disk's config copy if splits names its group. */
void disk_history_read(struct disk_io *io, const char *splits, struct disk *disk);
void disk_history_free(struct disk_set *set);

#endif
