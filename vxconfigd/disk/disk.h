/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The disks of this node: which there are, their labels. Bytes: DISK-FORMAT.md.
 *
 * All I/O runs in worker threads (worker.h); callbacks come on the main loop, exactly once, also
 * after failure, never from the call itself. Reads are bounded by VX_DISK_ANSWER_MS: a disk that hangs is
 * reported as such and not asked again until it answers. Writes are waited for: what was sent to a
 * disk may still land. reason is never NULL; it names the disk and is valid during the callback.
 */
#ifndef VX_VXCONFIGD_DISK_H
#define VX_VXCONFIGD_DISK_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

#include "base/format/disk_lease.h"
#include "base/worker.h"
#include "vxconfigd/disk/disk_content.h"
#include "vxconfigd/disk/disk_identity.h"
#include "vxconfigd/format/disk_label.h"
#include "vxconfigd/format/heartbeat.h"
#include "vxconfigd/format/salvage.h"
#include "vxconfigd/disk/disk_stack.h"
#include "vxconfigd/state/memory.h"

struct disk {
	char *device; /* access name: last part of the path (the whole path if that name is taken) */
	char *path;
	char *target; /* where the path leads now, links followed: a disk that comes back may be another device.
		       * For a path of a multipath map it is the map. NULL if it leads nowhere */
	uint64_t len; /* sectors, as the device says; 0 if it could not be opened */
	struct disk_label label; /* all zero if error is set */
	int error; /* 0, or why there is no label: -errno, -VX_E_NOTFOUND: not initialised,
		    * -VX_E_CORRUPT, -VX_E_VERSION, -ETIMEDOUT: does not answer, -VX_E_COPY: a copy (D26) */
	char reason[VX_REASON_MAX]; /* ... in words */
	char hung_id[DISK_ID_SIZE]; /* -ETIMEDOUT: the id in its label when it answered last; "": not known */
	bool is_unread; /* the read of the scan has not ended */
	uint64_t slow_until_ms; /* D58: the scan has waited long for it, and the status says so until then */
	bool duplicate; /* a further path to a disk for which another one was chosen: disk_by_id() skips it */
	uint64_t identity[2]; /* what the kernel calls the device or file: equal for two names of one */
	char udid[UDID_SIZE]; /* "" if it could not be opened; while it hangs, what it was before */
	uint32_t sector_bytes;
	bool lacks_holes; /* as in struct disk_io */
	struct disk_label read_label; /* the same as label, but kept for a copy too */
	struct heartbeat heartbeat; /* of a disk in a group (D31) */
	struct heartbeat_peers heartbeat_peers; /* the list beside it (T33) */
	struct lease_pair lease; /* the same (D41) */
	bool truncated; /* -VX_E_CORRUPT: the label is valid, and the device is too small for it */
	struct salvaged_ids salvaged; /* of a device without a label */
	enum identity_verdict verdict; /* of a device with a label, with its rank */
	uint64_t rank;
	enum disk_multipath multipath;
	bool is_shipped; /* V194: it is a shared disk, which this node reaches through another one */
	bool was_chosen; /* the scan before chose this device among the paths to its disk */
	uint64_t refuses_until_ms; /* D48: it refused this node's last write of metadata; 0: it did not */
	bool is_full; /* D59: that write failed for lack of space in its pool */
	struct disk *next_path; /* from the chosen entry, the list of its duplicates */
	struct disk_content content; /* of a disk in no group, after disk_scan_contents() */
	Vx__CopySummary *copy; /* read only while the labels of its group differ in their history (D39) */
	Vx__Reservation *reservation; /* after disk_scan_contents(); NULL: not known */
};

struct disk_set; /* the disks of this node as last scanned */

/* patterns: shell patterns separated by blanks (conf key disks). Nothing is scanned yet. */
int disk_set_create(struct worker *worker, const char *patterns, struct disk_set **out_set);
/* Later scans also look at these. None is dropped, so a mistake in the file costs no disk that is in use. */
void disk_set_add_patterns(struct disk_set *set, const char *patterns);
void disk_set_free(struct disk_set *set); /* only when worker_pending() is 0 */
/* Gives the set the file in which it remembers the device of each disk, and the setting disk_identity (D26). */
void disk_set_identify_by(struct disk_set *set, struct memory *memory, bool use_wwid);
void disk_set_allow_holes(struct disk_set *set, bool is_allowed);
/* D60: returns false if vxiod is to write zeroes to this disk in place of holes. */
bool disk_gets_holes(const struct disk_set *set, const struct disk *disk);
/* D58: gives the set the test whether a disk group runs on this node. */
void disk_set_use_by(struct disk_set *set, bool (*is_in_use)(void *ctx, const char *dgid), void *ctx);
/* Gives the set the name of the node's cluster, whose promotions of copies count. */
void disk_set_cluster(struct disk_set *set, const char *cluster);
/* Returns the device that the node takes for a disk, whether it is accessible or not; NULL: it knows none. */
const Vx__DiskMemory *disk_set_known(const struct disk_set *set, const char *diskid);
/* The same by index; NULL: there are no more. */
const Vx__DiskMemory *disk_set_known_at(const struct disk_set *set, size_t index);
/* Returns how many paths the last scan left out, because it found more than VX_DEVICES_MAX. */
size_t disk_set_skipped(const struct disk_set *set);
/* Makes this node take a device for the disk whose label it has. Its verdict is not IDENTITY_MISMATCH. */
void disk_set_accept(struct disk_set *set, const struct disk *disk);
/* Gives up each device that the report of another node proves to be a copy. */
void disk_set_learn(struct disk_set *set, const Vx__DiskRanks *ranks, const char *node);
/* Reads every label again. done(ctx) when all answered or timed out. Pointers to a struct disk
 * hold until the next scan is done. */
void disk_scan(struct disk_set *set, void (*done)(void *ctx), void *ctx);
/* The same, with their reservations and what other software keeps on the disks that are in no group. */
void disk_scan_contents(struct disk_set *set, void (*done)(void *ctx), void *ctx);
/* device: access name or path. */
const struct disk *disk_by_device(const struct disk_set *set, const char *device);
/* The same as a callback; ctx is the set. */
bool disk_is_seen(void *ctx, const char *diskid);
const struct disk *disk_by_id(const struct disk_set *set, const char *diskid);
/* D48: returns true if the disk is seen, and has not refused this node's last write of metadata. ctx is the set. */
bool disk_is_writable(void *ctx, const char *diskid);
/* D48: the same, but also true if that refusal is old enough for another attempt. */
bool disk_is_worth_a_write(void *ctx, const char *diskid);
/* D48: returns true for the error of a write that the device has refused. */
bool disk_error_is_refusal(int error);
/* D59: its last write of a label, a copy or a heartbeat has failed for lack of space. */
bool disk_is_full(const struct disk_set *set, const char *diskid);
/* D48: records the result of a write of metadata. */
void disk_note_write(struct disk_set *set, const char *diskid, int error);
/* Is it seen, or on a device that does not answer? ctx is the set. */
bool disk_is_seen_or_hangs(void *ctx, const char *diskid);
/* Returns true if a scan has been running for wait_ms, and has not found the disk so far. */
bool disk_scan_misses(const struct disk_set *set, const char *diskid, uint64_t wait_ms);
/* NULL: it is not seen. ctx is the set. */
const struct disk_stamp *disk_stamp_of(void *ctx, const char *diskid);
/* Returns the heartbeat that the last scan read, or none. ctx is the set. */
struct heartbeat disk_heartbeat_of(void *ctx, const char *diskid);
/* The same for the list beside it, or NULL. */
const struct heartbeat_peers *disk_heartbeat_peers_of(void *ctx, const char *diskid);
/* D31: returns the latest heartbeat of the disk that the last scan has found, on it or in the list of another disk. */
struct heartbeat disk_heartbeat_listed(const struct disk_set *set, const struct disk *disk, uint64_t dm_rid);
/* Returns a device that has the disk's label but is not used (D26); NULL: there is none. */
const struct disk *disk_copy_of(const struct disk_set *set, const char *diskid);
/* Returns true if the label of a disk lacks the WWID that it could record. */
bool disk_lacks_udid(const struct disk_set *set, const struct disk *disk);
/* Returns true for a UDID that says only where a device is attached: another device may have it later. */
bool disk_udid_is_position(const char *udid);
/* Returns true if two entries are links to one device of the kernel. */
bool disk_is_same_device(const struct disk *a, const struct disk *b);
/* One whose label names that group; NULL: none is seen. */
const struct disk *disk_of_group(const struct disk_set *set, const char *dgid);
size_t disk_count(const struct disk_set *set);
const struct disk *disk_at(const struct disk_set *set, size_t index);

/* Initialises a disk (vxdisk setup): label, empty private region. Refuses unless force: a disk that has a
 * group (-VX_E_BUSY), that carries something foreign (-VX_E_EXISTS: a file system, LVM, ...), a label
 * that cannot be read. Refuses always: unknown device, too small, read-only, in use by the kernel.
 * dry_run: all of that, and nothing is written. */
void disk_setup(struct disk_set *set, const char *device, uint64_t priv_len_sectors, bool force,
		bool dry_run, void (*done)(void *ctx, int error, const char *reason), void *ctx);
/* With this length, disk_setup() erases the label instead (vxdiskunsetup), and refuses a device without one. */
#define DISK_UNSETUP UINT64_MAX

/* Marks a disk for as long as vxdisk setup writes it: no change may take it meanwhile (T16). The caller owns the mark. */
struct disk_setup_mark {
	LIST_ENTRY(disk_setup_mark) next;
	char diskid[DISK_ID_SIZE], path[PATH_MAX];
};
void disk_setup_mark_add(struct disk_set *set, struct disk_setup_mark *mark, const struct disk *disk);
void disk_setup_mark_remove(struct disk_setup_mark *mark);
bool disk_is_being_set_up(const struct disk_set *set, const struct disk *disk);

/* In a worker thread: writes both blocks of a label (D3), after the test of holes (D60) if wanted. block is aligned. */
int disk_label_store(struct disk_io *io, struct disk_label *label, const struct disk_label_turn *turn,
		     bool test_holes, uint8_t *block);

enum disk_relabel_kind {
	DISK_TAKE,    /* belongs to what label says (dgid, group, media, cluster, host, shared), and has its pub_len unless 0 */
	DISK_LOCK,    /* as DISK_TAKE, but -VX_E_OWNER if its label names another owner (T22) */
	DISK_CONFIRM, /* is only read: -VX_E_OWNER unless it names the owner of label */
	DISK_RELEASE, /* stays in its group, which nobody owns */
	DISK_CLEAR,   /* is in no group */
	DISK_HISTORY, /* stays whose it is, and gets the history of label */
	DISK_STAMP,   /* stays whose it is, and gets the stamp of label */
};

/* Whose a disk is from now on. */
struct disk_relabel {
	enum disk_relabel_kind kind;
	char from_dgid[DISK_ID_SIZE]; /* TAKE: a label of this group passes on, with the history of label (D50) */
	bool erases_copy; /* TAKE: a disk that is in no group first loses its configuration copy (D39) */
	struct disk_label label; /* diskid: which; RELEASE, CLEAR, STAMP: of this dgid, by this cluster and host */
};

/* Writes the ownership part of the labels of count disks, each as it is when it is read for this (D5).
 * -VX_E_OWNER if a disk that is to be taken or stamped turned out to be of another group: its label is left alone;
 * so is that of one that is to be given up and is not in the group any more, or belongs to somebody else. On an
 * error others may have been written: write again, or clear what was written. A disk that is in the group already
 * may refuse the write, unless it is a stamp or no label is written at all (D48). */
void disk_label_write(struct disk_set *set, const struct disk_relabel *relabel, size_t count,
		      void (*done)(void *ctx, int error, const char *reason), void *ctx);
/* Promotes copies: from now on each is the disk whose label it has, for all nodes of this cluster (D26).
 * A disk whose history is unproven only gets that of its group (D39). */
void disk_promote(struct disk_set *set, const struct disk *const *copy, size_t count,
		  void (*done)(void *ctx, int error, const char *reason), void *ctx);
/* Reads the label of each disk id afresh: error is 0 only if every one is reachable and is that disk.
 * Ids that the last scan did not see are looked for by a new scan first. */
void disk_probe(struct disk_set *set, const char *const *diskid, size_t count,
		void (*done)(void *ctx, int error, const char *diskid, const char *reason), void *ctx);

#endif
