/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V54: a worker's write to a log that has timed out, and may still land. Main thread only.
 *
 * A STOP waits for a late write of the recovery map, which other nodes write too, until its log is
 * detached (V17). It does not wait for one to this node's own area.
 */
#ifndef VX_VOLIO_VOLUME_LATE_WRITE_H
#define VX_VOLIO_VOLUME_LATE_WRITE_H

#include <stdint.h>
#include <sys/queue.h>

struct drl_disk;
struct volume;

struct late_write {
	LIST_ENTRY(late_write) entry;
	uint64_t log_rid; /* 0: no transfer was under way */
	bool is_shared, holds_stop;
};

/* Gives the job up, and takes over its iod_job_end(). Returns the bit of the log that hangs. */
uint32_t late_write_begin(struct volume *volume, struct late_write *late, struct drl_disk *log,
			  bool is_shared);
/* The worker has returned. */
void late_write_end(struct volume *volume, struct late_write *late);
/* Lets a STOP go on if it can. Call it after a time-out is dealt with, and after a load. */
void late_writes_follow(struct volume *volume);
/* Makes the transfers of a new job fail at once on the logs that have a late write. */
void late_writes_avoid(const struct volume *volume, struct drl_disk *log);

#endif
