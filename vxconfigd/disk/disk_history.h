/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Takes the disks out of use that do not share the history of their disk group (D39). */
#ifndef VX_VXCONFIGD_DISK_HISTORY_H
#define VX_VXCONFIGD_DISK_HISTORY_H

#include "vxconfigd/disk/disk.h"
#include "vxconfigd/format/history.h"

struct disk_io;

/* The devices of one group that are its disks, or would be but for their history. */
struct disk_family {
	struct disk **disk;
	struct history_disk *member;
	size_t count;
};

/* From now on the set judges the disks of the group by this history. */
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
 * Notes the groups whose disks differ in their history, so that a scan reads their copies. Returns
 * true if the last scan has not read all of those.
 */
bool disk_history_note_doubts(struct disk_set *set);
/* In a worker thread: reads the disk's copy if doubts, a copy of that note, names its group. */
void disk_history_read(struct disk_io *io, const char *doubts, struct disk *disk);
void disk_history_free(struct disk_set *set);

#endif
