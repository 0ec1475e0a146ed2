/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Calls of loopdev.h while vxiod runs: in a process of their own.
 *
 * They ask the FUSE server of the volume, which is in this process. A thread that waits for that
 * when vxiod is killed would wait for ever: the server is dead, and the kernel tells so only when
 * all threads are gone.
 *
 *   worker: start vxiod as the helper -> note who opens the file -> what is to be done ------+
 *           done, or dead  <------------ what came of it <------ helper: loopdev_attach() <--+
 */
#ifndef VX_VOLIO_LOOP_HELPER_H
#define VX_VOLIO_LOOP_HELPER_H

#include "volio/front/loop/loopdev.h"
#include "volio/os/helper.h"

enum loop_verb { LOOP_ATTACH, LOOP_DETACH, LOOP_RESIZE, LOOP_PROBE_CLAIM, LOOP_CACHE_INSPECT, LOOP_CACHE_PURGE,
		 LOOP_RESUME_DISCARDS, LOOP_PROTECT, LOOP_UNPROTECT, LOOP_AWAIT_UNMOUNT, LOOP_CACHE_CLAIM };

/* Blocks, for a worker. As the function of loopdev.h; out_reason (VX_REASON_MAX) is set with every
 * error. */
int loop_helper_call(enum loop_verb verb, struct loopdev *loop, char *out_reason);

/* One process for many calls. The first call starts it. Initialize the struct with zeroes. */
int loop_helper_ask(struct helper *helper, enum loop_verb verb, struct loopdev *loop, char *out_reason);

/* main() of the helper. */
int loop_helper_main(void);

#endif
