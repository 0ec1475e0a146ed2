// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Chooses which of the scanned devices the node uses. It sets clones aside (D26), and picks one of
 * the paths to each disk (D27).
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/proto.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/disk/disk_set.h"

static bool disk_has_label(const struct disk *disk)
{
	return disk->error == 0 || disk->error == -VX_E_COPY;
}

static void choose_on_remembered(void *ctx, int error)
{
	struct disk_set *set = ctx;
	char reason[VX_REASON_MAX];

	if (error != 0 && error != set->memory_error) {
		memory_explain(set->memory, error, reason);
		log_warning("%s: after a restart this node will not know the devices of its newest "
			    "disks",
			    reason);
	}
	set->memory_error = error;
}

static void choose_remember(struct disk_set *set, const char *diskid, const char *udid,
			    uint64_t rank)
{
	const Vx__DiskMemory *known = disk_set_known(set, diskid);

	if (set->memory != NULL &&
	    (known == NULL || known->rank != rank || strcmp(known->udid, udid) != 0)) {
		memory_disk_put(set->memory, diskid, udid, rank, choose_on_remembered, set);
	}
}

static void choose_explain(struct disk *disk, const char *known_udid)
{
	const struct disk_label *label = &disk->read_label;
	char name[3 * DISK_ID_SIZE];

	if (label->dgid[0] != '\0') {
		snprintf(name, sizeof(name), "disk %s of disk group %s", label->media,
			 label->group);
	} else {
		snprintf(name, sizeof(name), "disk %s", label->diskid);
	}
	if (disk->verdict == IDENTITY_AMBIGUOUS) {
		snprintf(disk->reason, sizeof(disk->reason),
			 "has the label of %s, as another device has, and nothing tells which of "
			 "them is the copy (use vxdisk updateudid on the right one)",
			 name);
	} else {
		snprintf(disk->reason, sizeof(disk->reason),
			 "is a copy of %s: it is %s, the disk is %s", name, disk->udid,
			 disk->verdict == IDENTITY_MISMATCH ? label->origin.udid : known_udid);
	}
}

static void choose_apply(struct disk *disk, const struct identity_candidate *candidate,
			 const char *known_udid)
{
	disk->verdict = candidate->verdict;
	disk->rank = candidate->rank;
	if (disk->verdict == IDENTITY_ORIGINAL) {
		disk->error = 0;
		disk->label = disk->read_label;
		disk->reason[0] = '\0';
	} else {
		disk->error = -VX_E_COPY;
		memset(&disk->label, 0, sizeof(disk->label));
		choose_explain(disk, known_udid);
	}
}

/* Decides which of the devices with one label is the disk, and which are clones. */
static void choose_original(struct disk_set *set, struct disk **disks, size_t count)
{
	const char *diskid = disks[0]->read_label.diskid;
	const Vx__DiskMemory *memory = disk_set_known(set, diskid);
	const struct identity_policy policy = disk_set_policy(set);
	struct identity_candidate *candidates = proto_grow(NULL, count, sizeof(*candidates));
	struct identity_known known = { "another device", 0 };

	if (memory != NULL) {
		known = (struct identity_known){ memory->udid, memory->rank };
	}
	for (size_t i = 0; i < count; i++) {
		candidates[i] = (struct identity_candidate){ .udid = disks[i]->udid,
							     .label = &disks[i]->read_label };
	}
	identity_judge(&policy, memory != NULL ? &known : NULL, candidates, count);
	for (size_t i = 0; i < count; i++) {
		if (candidates[i].verdict == IDENTITY_ORIGINAL) {
			known.udid = candidates[i].udid;
			choose_remember(set, diskid, known.udid, candidates[i].rank);
			break;
		}
	}
	for (size_t i = 0; i < count; i++) {
		choose_apply(disks[i], &candidates[i], known.udid);
	}
	free(candidates);
}

static int choose_by_diskid(const void *left, const void *right)
{
	const struct disk *const *a = left;
	const struct disk *const *b = right;

	return strcmp((*a)->read_label.diskid, (*b)->read_label.diskid);
}

static void choose_originals(struct disk_set *set)
{
	struct disk **sorted = proto_grow(NULL, set->count, sizeof(struct disk *));
	size_t count = 0;

	for (size_t i = 0; i < set->count; i++) {
		if (disk_has_label(set->disk[i]) &&
		    !set->disk[i]->is_shipped) { /* Its server has judged it. */
			sorted[count++] = set->disk[i];
		}
	}
	qsort(sorted, count, sizeof(struct disk *), choose_by_diskid);
	for (size_t first = 0, end = 1; first < count; end++) {
		if (end == count || choose_by_diskid(&sorted[first], &sorted[end]) != 0) {
			choose_original(set, &sorted[first], end - first);
			first = end;
		}
	}
	free(sorted);
}

bool disk_is_same_device(const struct disk *a, const struct disk *b)
{
	return a->len > 0 && b->len > 0 &&
	       memcmp(a->identity, b->identity, sizeof(a->identity)) == 0;
}

/* A path that fails stays an entry of its own, so that vxdisk list shows it. */
static bool choose_is_same_disk(const struct disk *a, const struct disk *b)
{
	return a->error == b->error && (disk_is_same_device(a, b) ||
					((disk_has_label(a) || a->error == -VX_E_NOTFOUND) &&
					 strcmp(a->udid, b->udid) == 0 &&
					 strcmp(a->read_label.diskid, b->read_label.diskid) == 0 &&
					 (a->error == 0 || udid_is_global(a->udid))));
}

/* A map comes before its paths, and the path in use before another one that works as well. */
static int choose_preference(const struct disk *disk)
{
	if (disk->multipath == MULTIPATH_MAP) {
		return 3;
	}
	if (disk->multipath == MULTIPATH_PATH) {
		return 2;
	}
	return disk->was_chosen ? 1 : 0;
}

static void choose_paths(struct disk **disks, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		disks[i]->duplicate = false;
		disks[i]->next_path = NULL;
	}
	for (size_t i = 0; i < count; i++) {
		for (size_t k = 0; k < i; k++) {
			if (disks[k]->duplicate || !choose_is_same_disk(disks[i], disks[k])) {
				continue;
			}

			bool better = choose_preference(disks[i]) > choose_preference(disks[k]);
			struct disk *winner = better ? disks[i] : disks[k];
			struct disk *loser = better ? disks[k] : disks[i];
			struct disk *last = winner;

			while (last->next_path != NULL) {
				last = last->next_path;
			}
			last->next_path = loser;
			loser->duplicate = true;
			break;
		}
	}
}

/* An access name must be unique, so a later device with the same one is called by its path. */
static void choose_names(struct disk **disks, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		for (size_t k = 0; k < i; k++) {
			if (strcmp(disks[i]->device, disks[k]->device) == 0) {
				free(disks[i]->device);
				disks[i]->device = proto_string(disks[i]->path);
			}
		}
	}
}

void disk_set_choose(struct disk_set *set)
{
	choose_originals(set);
	choose_paths(set->disk, set->count);
	choose_names(set->disk, set->count);
	disk_history_judge(set);
}

void disk_set_accept(struct disk_set *set, const struct disk *disk)
{
	const Vx__DiskMemory *known = disk_set_known(set, disk->read_label.diskid);

	choose_remember(set, disk->read_label.diskid, disk->udid,
			known != NULL && known->rank > disk->rank ? known->rank : disk->rank);
	disk_set_choose(set);
}

void disk_set_learn(struct disk_set *set, const Vx__DiskRanks *ranks, const char *node)
{
	const struct identity_policy policy = disk_set_policy(set);
	bool changed = false;

	for (size_t i = 0; i < ranks->n_disk; i++) {
		const Vx__DiskMemory *reported = ranks->disk[i];
		const Vx__DiskMemory *memory = disk_set_known(set, reported->diskid);
		const struct identity_known peer = { reported->udid, reported->rank };
		struct identity_known known = { "", 0 };
		struct identity_known learned;

		if (memory != NULL) {
			known = (struct identity_known){ memory->udid, memory->rank };
		}
		if (identity_learn(&policy, memory != NULL ? &known : NULL, &peer, &learned)) {
			log_info("disk=%s is %s, as node %s reports", reported->diskid,
				 learned.udid, node);
			choose_remember(set, reported->diskid, learned.udid, learned.rank);
			changed = true;
		}
	}
	if (changed) {
		disk_set_choose(set);
	}
}
