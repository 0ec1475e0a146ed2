/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A disk as vxiod uses it: opened once with O_DIRECT, shared by all volumes on it.
 *
 * Made and dropped by the main thread (opening itself blocks and is done by a worker); the I/O
 * threads only read the fixed fields and add to the counters. A disk is whatever opens with
 * O_DIRECT: block device or file.
 */
#ifndef VX_VOLIO_IODISK_H
#define VX_VOLIO_IODISK_H

#include <limits.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <string.h>
#include <sys/queue.h>
#include <sys/types.h>

#include "base/device/udid.h"
#include "volio/config/counters.h"
#include "volio/config/disk_clock.h"
#include "volio/config/health_policy.h"
#include "volio/config/lease_gate.h"

/* V9: does a punched hole read as zeroes and take no space? */
enum iodisk_discard { IODISK_DISCARD_UNTESTED, IODISK_DISCARD_WORKS, IODISK_DISCARD_NEVER };

/* What volume/disk_health.c keeps of a disk. */
struct iodisk_health {
	struct health_history history;
	uint64_t errors; /* that it has dealt with */
	struct health_load total, load; /* until the last round, and in it */
	enum health_speed speed;
	bool is_probed, is_slow, is_full;
};

/* What engine/holes.c keeps of a disk. */
struct iodisk_holes {
	const void *_Atomic holder; /* the I/O thread that has the turn; NULL: none */
	atomic_bool is_wanted;	    /* by another one */
	_Atomic uint32_t turns;	    /* that have ended */
	_Atomic uint32_t doublings; /* of VX_HOLE_BYTES, to the length of one hole */
};

/* The descriptor of a disk of another node. The kernel knows no such descriptor. */
#define IODISK_REMOTE_FD INT_MAX

struct iodisk {
	LIST_ENTRY(iodisk) link;
	char diskid[64];
	char path[PATH_MAX];  /* "": absent */
	char udid[UDID_SIZE]; /* of the open device; "": absent, or unknown */
	int fd;		      /* -1: absent; the kernel refuses what is sent there */
	struct iodisk_remote *remote; /* NULL: this node's kernel has the disk (disk_transfer.h) */
	uint64_t size;	      /* bytes */
	uint32_t block;	      /* unit of I/O: 512 or more */
	uint32_t physical_block; /* 0: unknown */
	int lock_error;	      /* of io_lock_take() (V29) */
	bool blocks;	      /* a file of FUSE, or on md: only a worker begins a transfer (V209) */
	bool is_in_array; /* V191: it can restart without its host, so each write is durable, also if it is exported */
	bool writes_through;  /* V182: it had no volatile cache when it was opened */
	atomic_bool no_punch; /* found out: it cannot zero by itself */
	_Atomic enum iodisk_discard discard;
	_Atomic uint64_t conflict_until_ms, full_until_ms; /* V62: such an error is recent */
	atomic_bool lacks_connection; /* V213: that was the cause of its last error */
	struct lease_gate *_Atomic gate; /* V96; NULL: its I/O needs no lease */
	_Atomic uint32_t quarantines; /* R33: connections that were cut, and whose transfers hang */
	uint32_t users;	      /* main thread */
	uint64_t next_probe_ms; /* main thread; UINT64_MAX: a probe is under way */
	struct disk_clock clock;
	struct iodisk_holes holes;
	struct io_counters counters;
	struct iodisk_health health; /* main thread */
};

/* Returns the descriptor for a transfer of a volume, or -1 if that must fail. */
static inline int iodisk_fd(const struct iodisk *disk)
{
	return disk->quarantines == 0 ? disk->fd : -1;
}

LIST_HEAD(iodisk_list, iodisk);

struct iodisk_set {
	struct iodisk_list list;
};

/* Opens a disk (worker thread). 0 or -errno with a text in out_reason (VX_REASON_MAX). users is 0.
 * path NULL: it is absent, all I/O to it fails (V48); that does not block. */
int iodisk_open(const char *diskid, const char *path, struct iodisk **out_disk, char *out_reason);
/* Returns the size in bytes that the device has now, or 0. It may block. */
uint64_t iodisk_measure(const struct iodisk *disk);
void iodisk_close(struct iodisk *disk);

/* In the list, before the path of a locked disk. An older vxiod reads the line as the same path. */
#define SETTLE_LOCKED "/.//./"

void settle_list_path(char *out, size_t size);

/* Main thread: the set of open disks, written to the run folder for --settle (V29). A disk
 * without its lock is refused if that fails. */
int iodisk_add(struct iodisk_set *set, struct iodisk *disk);
void iodisk_get(struct iodisk *disk);
/* Drops a use; the last one closes it. */
void iodisk_put(struct iodisk_set *set, struct iodisk *disk);

/* V60: returns false if the disk is open on a device with another identity. udid "": any. */
static inline bool iodisk_has_udid(const struct iodisk *disk, const char *udid)
{
	return udid[0] == '\0' || disk->path[0] == '\0' || strcmp(disk->udid, udid) == 0;
}

/* Main thread. path NULL: the disk is found under any path, or as an absent one. */
static inline struct iodisk *iodisk_find(const struct iodisk_set *set, const char *diskid,
					 const char *path, const char *udid)
{
	struct iodisk *disk;

	LIST_FOREACH(disk, &set->list, link)
	{
		if (strcmp(disk->diskid, diskid) == 0 && iodisk_has_udid(disk, udid) &&
		    (path == NULL || strcmp(disk->path, path) == 0)) {
			return disk;
		}
	}
	return NULL;
}

#endif
