/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What this node remembers of the groups that it took part in: (epoch, seq) and the enabled copies.
 *
 * A small file on the node's own disk, written before a commit is acknowledged. With it an import can
 * refuse contents older than what the nodes know: two copies, or one node with old copies only, cannot
 * bring back the past (DISK-FORMAT.md D19, docs/design/PROTOCOL.md). Writes go through worker threads
 * (base/state_file.h); several puts may share one write. Main thread only.
 */
#ifndef VX_VXCONFIGD_MEMORY_H
#define VX_VXCONFIGD_MEMORY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/worker.h"
#include "vxha.pb-c.h"

struct memory;

struct memory_group {
	const char *dgid, *name;
	uint64_t epoch, seq;
	const char *const *enabled; /* disk ids */
	size_t enabled_count;
};

/*
 * Reads the file (at start, before the loop runs; a missing one is empty). -VX_E_CORRUPT,
 * -VX_E_VERSION or -errno with a text in out_reason (VX_REASON_MAX): nothing was forgotten, do
 * not go on without it.
 */
int memory_open(struct worker *worker, const char *path, struct memory **out_memory,
		char *out_reason);
void memory_free(struct memory *memory); /* only when idle */
bool memory_idle(const struct memory *memory);

/* What is known of dgid; false if nothing. Strings are valid until the next put or forget. */
bool memory_get(const struct memory *memory, const char *dgid, struct memory_group *out_group);

/*
 * D30: finds another group of that name which this node used later than dgid, or used while it never used dgid.
 * Returns false if there is none.
 */
bool memory_rival(const struct memory *memory, const char *name, const char *dgid, struct memory_group *out_rival);

/* D26: the device that this node takes for a disk; NULL: it remembers none. Valid until the next memory_disk_put(). */
const Vx__DiskMemory *memory_disk(const struct memory *memory, const char *diskid);
/* The same by index; NULL: there are no more. */
const Vx__DiskMemory *memory_disk_at(const struct memory *memory, size_t index);
/* Remembers it at once, and has the file written; done (may be NULL) as that of memory_put(). */
void memory_disk_put(struct memory *memory, const char *diskid, const char *udid, uint64_t rank,
		     void (*done)(void *ctx, int error), void *ctx);

/* D56: returns the fork of the group that the disk's label last named, or 0. */
uint64_t memory_fork(const struct memory *memory, const char *dgid, const char *diskid);
/* Remembers what a label names; an id of 0 is no fork. The file is written only if that is new. */
void memory_fork_put(struct memory *memory, const char *dgid, const char *diskid, uint64_t id);
/* Forgets the forks of a group. */
void memory_forks_forget(struct memory *memory, const char *dgid);

/* The UDIDs of the devices that are offline, by index; NULL: there are no more. */
const char *memory_offline_at(const struct memory *memory, size_t index);
/* Changes that list at once; done as that of memory_put(). -VX_E_FULL: it has VX_DEVICES_MAX entries. */
void memory_offline_put(struct memory *memory, const char *udid, bool offline,
			void (*done)(void *ctx, int error), void *ctx);

/* The same two for the ids of the disks that this node exports, of which there are at most VX_EXPORTS_MAX. */
const char *memory_exported_at(const struct memory *memory, size_t index);
void memory_exported_put(struct memory *memory, const char *diskid, bool is_exported,
			 void (*done)(void *ctx, int error), void *ctx);

/* The groups that are known, by index; false: no more of them. */
bool memory_group_at(const struct memory *memory, size_t index, struct memory_group *out_group);

/*
 * Remembers; done(ctx, error) once it is on stable storage. An (epoch, seq) lower than what is
 * known is refused with -VX_E_STALE, too many groups with -VX_E_FULL; -errno when the file cannot be
 * written. done is never called from here.
 */
void memory_put(struct memory *memory, const struct memory_group *group,
		void (*done)(void *ctx, int error), void *ctx);
/* Is there nothing to do for memory_reserve()? */
bool memory_is_ready(const struct memory *memory, const char *dgid);
/*
 * Before this node says yes to a change of dgid: room for what the next memory_put() writes. done(ctx, error)
 * from the loop; -errno: that write would fail, now; -VX_E_FULL: one more group has no place beside
 * those (VX_GROUPS_MAX) that may be on their way.
 */
void memory_reserve(struct memory *memory, const char *dgid, void (*done)(void *ctx, int error),
		    void *ctx);
/* Returns true for an error of the node's own file system: it is full, read-only or broken. */
bool memory_is_unwritable(int error);
/* What such an error means, with the file's name (VX_REASON_MAX). */
void memory_explain(const struct memory *memory, int error, char *out_reason);
/* The group is gone: destroyed, or for good. done (NULL: nobody waits) as that of memory_put(). */
void memory_forget(struct memory *memory, const char *dgid, void (*done)(void *ctx, int error),
		   void *ctx);

#endif
