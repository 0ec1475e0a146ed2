/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of the FUSE front end, for the three files named below. */
#ifndef VX_VOLIO_FUSE_DEVICE_H
#define VX_VOLIO_FUSE_DEVICE_H

#include <limits.h>

#include "volio/front/fuse/fuse_serve.h"
#include "volio/volume/volume.h"

#define FUSE_QUEUE "mount"
#define FUSE_PATH_MAX 512 /* of those that are checked */

LIST_HEAD(fuse_list, fuse_device);

struct fuse_front {
	struct iod *iod;
	struct fuse_list devices;
	struct loop_timer timer; /* checks the waiting processes and the mounts */
	int mount_table;	 /* /proc/self/mountinfo, which reports changes; -1: none */
	bool idle;		 /* no device became busy since fuse_is_busy() last found none */
};

enum fuse_state { FUSE_MOUNTING, FUSE_BLOCKED, FUSE_SERVING, FUSE_ENDING };

struct fuse_device {
	LIST_ENTRY(fuse_device) link;
	struct fuse_front *front;
	struct volume *volume;
	struct fuse_server *server;
	enum fuse_state state;
	struct worker_job job;
	struct lane_call call;
	struct loop_timer timer; /* BLOCKED */
	int fd, error;
	bool mounted;
	bool is_snapshot;   /* as last reported to udev */
	dev_t file_system;  /* of the mount */
	int spare;	    /* mount_spare.h; negative: none */
	uint64_t verify_ms; /* SERVING: when to verify that the mount is there; 0: not due */
	pid_t refused_pid;  /* the last one in the log (V65) */
	uint64_t length;    /* that the kernel may remember */
	/* SERVING: the search for killed processes whose requests wait at the gate */
	bool looking; /* also while the spare mount is attached */
	struct fuse_waiting waiting;
	struct lane_call waiting_call;
	struct worker_job waiting_job;
	char name[2 * VX_NAME_MAX + 2]; /* GROUP/VOLUME */
	char path[PATH_MAX];
	struct device_permissions permissions; /* that the server was given last */
	char reason[VX_REASON_MAX];	       /* of error */
	char trouble[VX_REASON_MAX];	       /* the last error that was logged; "": none */
	void (*done)(void *ctx);	       /* of remove */
	void *ctx;
};

/* front_fuse.c */
void fuse_unmount(struct fuse_device *device);
void fuse_note_present(struct fuse_device *device);
void fuse_note_missing(struct fuse_device *device);
/* fuse_watch.c: the timer of struct fuse_front. */
void fuse_on_timer(void *ctx);
/* fuse_open.c: serves a request of the I/O thread. */
void fuse_on_ask(struct mail *mail);

#endif
