/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A front end: one way in which applications reach volumes. The table of them is in front/fronts.c.
 *
 * The functions run in the main thread and do not block. A front end serves a volume in the
 * volume's lane: it gets requests (io_request_get), submits them (io_submit), answers its clients.
 * It asks for every open with volume_open(), which may take a while, and tells its end with opens_remove().
 */
#ifndef VX_VOLIO_FRONT_H
#define VX_VOLIO_FRONT_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "vxha.pb-c.h"

struct gather;
struct iod;
struct volume;

/* What makes the devices of a front end. The strings live as long as the front end. */
struct front_driver {
	const char *name;   /* "": none works */
	const char *reason; /* why there is none, or no better one; may be empty */
	bool grows_in_use;  /* a device can get a new length while it is open */
};

/* V101: what a front end does about the page cache of a device. */
enum front_cache_step {
	FRONT_CACHE_USERS, /* only finds a user in /proc, for opens */
	/*
	 * The same, and drops the clean pages without any I/O. Fails with -ESTALE if a page is dirty or
	 * being written, and with -ENOSYS if the kernel does not tell.
	 */
	FRONT_CACHE_INSPECT,
	FRONT_CACHE_DIRTY, /* the same, without the search for a user */
	FRONT_CACHE_CLAIM, /* only fails if a file system or a program has claimed the device (V237) */
	FRONT_CACHE_PURGE, /* writes the dirty pages back, and drops all pages */
};

struct front_ops {
	const char *name;
	/* Starts the front end as a whole. 0, or -errno after it logged why: the others go on
	 * without it. */
	int (*start)(struct iod *iod, void **out_front);
	void (*stop)(void *front);
	/*
	 * Could these devices appear? A part of gather, which ends with an error and the reason if
	 * one could not. NULL: they always could.
	 */
	void (*check)(void *front, const Vx__IodDevices *devices, struct gather *gather);
	/* Is there to be a device of this volume? NULL: of each that can be used. */
	bool (*wanted)(const struct volume *volume);
	/* Makes the device of a volume appear, now or once what is in the way is gone. 0 or -errno.
	 */
	int (*add)(void *front, struct volume *volume, void **out_device);
	/*
	 * Makes it vanish: no new opens at once; who has it open gets errors. done(ctx) when the
	 * lane uses nothing of it any more; requests that wait or are in flight are ended first, by
	 * the volume being dead or drained.
	 */
	void (*remove)(void *front, void *device, void (*done)(void *ctx), void *ctx);
	/* The volume of a device may have changed: its length, what it is activated for. NULL: does not matter. */
	void (*changed)(void *device);
	/* Is a device just coming, changing or going? devices_poke() tells the end. NULL: that takes no time. */
	bool (*is_busy)(void *front);
	/* Finds out who uses the devices, for opens (V47). A part of gather. NULL: opens says it. */
	void (*look)(void *front, const Vx__IodQuery *query, struct gather *gather);
	/* The same for one device, and exactly: it also finds a mount that no process shows (V68). May be NULL. */
	void (*find_user)(void *device, struct gather *gather);
	/* Adds the file systems that are mounted from volumes to the report. A part of gather. May be NULL. */
	void (*list_mounts)(void *front, Vx__IodReport *report, struct gather *gather);
	/* A part of gather. NULL: the devices have no page cache. */
	void (*cache)(void *device, enum front_cache_step step, struct gather *gather);
	/* Reports the opens that have happened, without waiting for the event loop (V101). May be NULL. */
	void (*report_opens)(void *device);
	/* This node may use the device again, after other nodes may have written (V68). May be NULL. */
	void (*leased)(void *device);
	/* Searches the mounts now, for holder_set_found() (V232). A part of gather. May be NULL. */
	void (*find_mounts)(void *device, struct gather *gather);
	/* holder_is_other() or block_lease_is_asking() may have changed (V231). May be NULL. */
	void (*follow_holder)(void *device);
	/* Returns true until the device's read-only flag has followed. May be NULL. */
	bool (*is_changing)(const void *device);
	/* The number of a block device; 0: it has none at present. NULL for the other front ends. */
	dev_t (*device_number)(const void *device);
	/* The length in bytes that a block device shows, which may lag behind its volume's. NULL for the others. */
	uint64_t (*length)(const void *device);
	/* V131: the kernel keeps the discards of a block device off after a snapshot. May be NULL. */
	bool (*has_lost_discards)(const void *device);
	/* What makes the devices, for people. May be NULL. */
	struct front_driver (*driver)(const void *front);
	/* This node begins or ceases to wait for the end of all use of its shared volumes. May be NULL. */
	void (*leaving)(struct iod *iod);
	/* A process has opened or closed a volume. May be NULL. */
	void (*opens_changed)(struct iod *iod);
	/* Why the device is not there, "" if it is or is about to be. NULL: it always is. */
	const char *(*trouble)(const void *device);
	/* Where applications find it: a path or URI. */
	void (*where)(void *front, const struct volume *volume, char *out, size_t size);
};

#define FRONTS(X) X(fuse) X(nbd) X(block)

enum front_id {
#define FRONT_ENUM(name) FRONT_##name,
	FRONTS(FRONT_ENUM)
#undef FRONT_ENUM
		FRONT_COUNT
};

#endif
