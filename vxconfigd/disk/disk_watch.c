// SPDX-License-Identifier: GPL-2.0-or-later
/* Watches the disks of a group to find out whether another owner is alive. */
#include "vxconfigd/disk/disk_watch.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/disk/disk_set.h"

struct watched_disk {
	char diskid[DISK_ID_SIZE];
	struct lease_pair lease;
	struct heartbeat heartbeat;
};

struct watch {
	struct disk_set *set;
	char dgid[DISK_ID_SIZE];
	uint64_t holder;
	struct watched_disk *disk;
	size_t disk_count;
	bool was_occupied, is_alive;
	uint64_t until_ms, scan_began_ms;
	struct loop_timer timer;
	void (*done)(void *ctx, bool is_alive);
	void *ctx;
};

bool disk_is_of_group(const struct disk *disk, const char *dgid)
{
	return disk->error == 0 && !disk->duplicate && strcmp(disk->label.dgid, dgid) == 0;
}

const struct lease_record *disk_find_occupant(const struct disk_set *set, const char *dgid,
					      uint64_t holder)
{
	const struct lease_record *found = NULL;

	for (size_t i = 0; i < disk_count(set); i++) {
		const struct disk *disk = disk_at(set, i);
		const struct lease_record *lease = lease_newest(&disk->lease);

		if (disk_is_of_group(disk, dgid) && lease_is_occupied(&disk->lease, holder) &&
		    (found == NULL || lease->claim.generation > found->claim.generation)) {
			found = lease;
		}
	}
	return found;
}

static bool watched_disk_has_advanced(const struct watch *watch, const struct watched_disk *then)
{
	const struct disk *now = disk_by_id(watch->set, then->diskid);

	return now != NULL &&
	       (lease_has_advanced(&then->lease, &now->lease, watch->holder) ||
		(now->heartbeat.series != 0 && (now->heartbeat.series != then->heartbeat.series ||
						now->heartbeat.count != then->heartbeat.count)));
}

static void watch_wait(struct watch *watch);

static void watch_on_scanned(void *ctx)
{
	struct watch *watch = ctx;
	bool is_released = watch->was_occupied && disk_of_group(watch->set, watch->dgid) != NULL &&
			   disk_find_occupant(watch->set, watch->dgid, watch->holder) == NULL;

	for (size_t i = 0; i < watch->disk_count; i++) {
		watch->is_alive |= watched_disk_has_advanced(watch, &watch->disk[i]);
	}
	if (!is_released && watch->scan_began_ms < watch->until_ms) {
		watch_wait(watch);
		return;
	}
	watch->done(watch->ctx, watch->is_alive && !is_released);
	free(watch->disk);
	free(watch);
}

static void watch_scan(void *ctx)
{
	struct watch *watch = ctx;

	watch->scan_began_ms = clock_ms();
	disk_scan(watch->set, watch_on_scanned, watch);
}

static void watch_wait(struct watch *watch)
{
	loop_timer_set(worker_loop(watch->set->worker), &watch->timer, VX_OWNER_LOOK_MS, watch_scan,
		       watch);
}

void disk_watch(struct disk_set *set, const char *dgid, uint64_t holder,
		void (*done)(void *ctx, bool is_alive), void *ctx)
{
	struct watch *watch = record_alloc(1, sizeof(*watch));

	*watch = (struct watch){ .set = set,
				 .holder = holder,
				 .disk = record_alloc(disk_count(set) + 1, sizeof(*watch->disk)),
				 .was_occupied = disk_find_occupant(set, dgid, holder) != NULL,
				 .until_ms = clock_ms() + VX_OWNER_WATCH_MS,
				 .done = done,
				 .ctx = ctx };
	snprintf(watch->dgid, sizeof(watch->dgid), "%s", dgid);
	for (size_t i = 0; i < disk_count(set); i++) {
		const struct disk *disk = disk_at(set, i);

		if (disk_is_of_group(disk, dgid)) {
			struct watched_disk *then = &watch->disk[watch->disk_count++];

			memcpy(then->diskid, disk->label.diskid, sizeof(then->diskid));
			then->lease = disk->lease;
			then->heartbeat = disk->heartbeat;
		}
	}
	watch_wait(watch);
}
