/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of the block front end, for front_block.c and block_usage.c. */
#ifndef VX_VOLIO_BLOCK_DEVICE_H
#define VX_VOLIO_BLOCK_DEVICE_H

#include "volio/front/device/block_driver.h"
#include "volio/front/block_nodes.h"
#include "volio/front/block_uevent.h"
#include "volio/front/loop/loop_sweeper.h"
#include "volio/os/open_guard.h"
#include "volio/volume/front.h"
#include "volio/volume/volume.h"

LIST_HEAD(block_list, block_device);

/* block_holder.c */
struct block_search {
	struct loop_timer timer;
	int mount_table; /* /proc/self/mountinfo, which reports changes; -1: none */
	struct use_search *running;
	bool needs_mounts; /* The mount table has changed. */
	bool is_stirred;   /* A search was wanted while this one ran. */
	struct gather **waiting;
	size_t waiting_count;
};

struct block_use {
	struct user user;     /* that the last search has found */
	size_t subject;	      /* its place in the running search, from 1 */
	bool is_stirred;      /* It has had I/O or an event since the last search. */
	bool was_claimed;     /* by a hidden user, and the mount table has not changed since */
	uint64_t used_ms;     /* when that I/O was noticed */
	uint64_t reported_ms; /* its last open, close or unmount */
	uint64_t due_ms, counts_ms;
};

/* block_opens.c */
struct block_opens {
	uint32_t guard_starts,
		ticket_starts; /* of the helpers that know its nodes, and the tickets */
	int *ticket;
	size_t count;
};

struct block_front {
	struct iod *iod;
	const struct block_driver *driver; /* NULL: the one that vxha.conf names does not work */
	char trouble[VX_REASON_MAX];	   /* ... and why */
	char fallback[VX_REASON_MAX];	   /* why "auto" has passed over a better driver */
	bool grows_in_use;
	struct block_list devices;
	struct block_watcher watcher;
	struct open_guard guard;
	struct block_search search;
	struct loop_sweeper *sweeper;
	struct loop_timer timer; /* finds the users that a leave waits for */
	uint32_t going;		 /* devices whose removal has not ended */
	bool idle;		 /* no work began since block_is_busy() last found none */
};

enum block_work {
	BLOCK_IDLE,
	BLOCK_ATTACH,
	BLOCK_NODES_UPDATE,
	BLOCK_RESIZE,
	BLOCK_RESUME_DISCARDS,
	BLOCK_PROTECT,
	BLOCK_UNPROTECT,
	BLOCK_FIND_USER, /* Only an unused device is replaced by a writable or resized one. */
	BLOCK_DETACH,
	BLOCK_DESTROY,
};

struct block_device {
	LIST_ENTRY(block_device) link;
	struct block_front *front;
	struct volume *volume; /* NULL: removed */
	void *state;	       /* the driver's */
	enum block_work work;
	struct block_step step;
	struct worker_job job;
	bool attached;
	bool fixed_length;  /* the driver cannot resize it */
	bool replace;	    /* it is to be detached, and attached anew */
	bool lost;	    /* another program has detached it */
	bool is_snapshot;   /* when udev last examined it (V103) */
	bool was_linked;    /* V131: it may have refused a discard since they were last resumed. */
	bool lost_discards; /* They could not be resumed, as the log has said. */
	bool is_protected;  /* V231: it was made read-only, */
	bool is_new;	    /* ... unless it has been attached again since */
	bool nodes_failed;  /* nodes says what was tried, not what is there */
	bool nodes_touched; /* Another program may have removed the public one. */
	struct block_geometry geometry; /* that it shows */
	struct block_geometry next_geometry;
	struct block_nodes nodes; /* its device is the number, also after a detach; 0: none */
	struct block_use use;
	struct block_opens opens;
	int watch;
	int kernel_watch;	     /* of the node in /dev */
	struct loop_timer timer;     /* another try */
	char trouble[VX_REASON_MAX]; /* the last error that was logged; "": none */
	void (*done)(void *ctx);     /* of remove */
	void *ctx;
};

/* Returns true if the kernel's device still exists. */
static inline bool block_is_held(const struct block_device *device)
{
	return device->volume->block_opens > 0;
}

/* block_usage.c: block_on_leave() is a timer, and the others belong to struct front_ops. */
void block_look(void *state, const Vx__IodQuery *query, struct gather *gather);
void block_on_leave(void *ctx);
void block_find_user(void *device, struct gather *gather);
void block_cache(void *what, enum front_cache_step step, struct gather *gather);
/* block_holder.c: finds this node's uses of exclusive volumes (V230). */
[[nodiscard]] int block_search_start(struct block_front *front);
void block_search_stop(struct block_front *front);
void block_search_stir(struct block_device *device); /* It was opened or closed. */
void block_find_mounts(void *device, struct gather *gather);
/* block_opens.c: opens that wait for the holder's answer (V232). */
void block_opens_on_open(void *ctx, dev_t number, int ticket);
void block_opens_follow(struct block_device *device);
bool block_is_changing(const void *what);
/* block_mounts.c */
void block_list_mounts(void *state, Vx__IodReport *report, struct gather *gather);

#endif
