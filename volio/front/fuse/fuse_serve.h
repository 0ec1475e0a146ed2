/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The FUSE requests of one volume, served in its lane: the root of the mount is a regular file, the
 * volume.
 *
 * Opens always get direct I/O: the page cache must not hold what other nodes write.
 */
#ifndef VX_VOLIO_FUSE_SERVE_H
#define VX_VOLIO_FUSE_SERVE_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/limits.h"
#include "base/worker.h"
#include "volio/front/fuse/fuse_truncate.h"
#include "volio/engine/lane.h"
#include "volio/volume/opening.h"
#include "volio/volume/permissions.h"

struct vio;
struct fuse_server;

/* This bit of a file handle marks the file of the loop device of vxiod (V68). */
#define FUSE_HANDLE_OF_LOOP UINT64_C(1)
#define FUSE_HANDLE_OF_PROBE UINT64_C(2) /* and this one a probe (V233) */

enum fuse_ask_kind {
	FUSE_ASK_OPEN,
	FUSE_ASK_RELEASE,  /* of handle */
	FUSE_ASK_COUNT,	   /* V233: the probe with that handle reads beyond its first block */
	FUSE_ASK_POSITION, /* V65: has pid moved beyond apparent_size? Then the result is -ESPIPE */
	FUSE_ASK_REFUSED,  /* V65: the request of pid ends with result, and that is to be logged */
};

/* A request that needs the main thread, which sets result and handle and calls fuse_answer(). */
struct fuse_ask {
	struct mail mail;
	struct fuse_server *server;
	struct opening opening; /* main thread */
	struct worker_job job;	/* main thread */
	enum fuse_ask_kind kind;
	struct fuse_file *file; /* made by the main thread for an open to write, and freed at its release */
	uint64_t apparent_size;
	bool write;
	bool look; /* for reading, with O_NONBLOCK and O_DIRECT */
	pid_t pid;
	uint64_t handle;
	int result;
};

/* V30: requests that wait at the gate; who is being killed need not wait (killed.h). */
struct fuse_waiter {
	uint64_t unique;       /* the kernel's number of the request; 0: none waits */
	pid_t thread, process; /* who asked; killed_look() finds the process */
	bool killed;
};

struct fuse_waiting {
	struct fuse_server *server;
	uint32_t count;
	struct fuse_waiter of[VX_VOLUME_REQUESTS]; /* by slot */
};

/* Main thread. Takes fd (of /dev/fuse, non-blocking) over. 0 or -ENOMEM. */
int fuse_server_create(struct vio *vio, int fd,
		       void (*ask)(struct mail *mail), void *owner, struct fuse_server **out_server);
void fuse_server_free(struct fuse_server *server); /* after fuse_run_stop() */
void *fuse_server_owner(const struct fuse_server *server);
/* Any thread: has the kernel ended the connection? */
bool fuse_server_is_dead(const struct fuse_server *server);
/* Main thread, before fuse_run_stop(): the kernel forgets the length that it knows. */
void fuse_server_resized(const struct fuse_server *server);
/* Any thread. fuse_server_resized() makes the kernel ask for them. */
void fuse_server_set_permissions(struct fuse_server *server, const struct device_permissions *permissions);
/* Main thread: sends the answer of an ask back to the lane. */
void fuse_answer(struct fuse_ask *ask);

/* Lane calls; call->ctx is the fuse_waiting. List: who was listed before keeps what is known. */
void fuse_run_list(struct lane_call *call);
void fuse_run_withdraw(struct lane_call *call); /* of those that are killed */

/* Lane calls; call->ctx is the server. */
void fuse_run_start(struct lane_call *call);
void fuse_run_stop(
	struct lane_call *call); /* ends when no request is left; the connection is closed then */

#endif
