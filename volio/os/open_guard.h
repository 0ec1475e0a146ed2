/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V232: makes the opens of chosen device nodes wait until vxiod lets them go on.
 *
 * fanotify opens the device for each event, which can wait for vxiod's own I/O. So a helper process
 * has the fanotify group. If that process ends, the kernel lets all opens go on. Main thread only.
 */
#ifndef VX_VOLIO_OS_OPEN_GUARD_H
#define VX_VOLIO_OS_OPEN_GUARD_H

#include <stdint.h>
#include <sys/types.h>

#include "base/loop.h"
#include "volio/os/helper.h"

/* The caller sets the first three members, and clears the others. */
struct open_guard {
	struct loop *loop;
	void (*opened)(void *ctx, dev_t device, int ticket);
	void *ctx;
	struct helper helper;
	uint32_t starts; /* Watches and tickets end with their helper. */
};

/* Starts the helper if none runs. The watch ends with the node. */
void open_guard_watch(struct open_guard *guard, const char *path);
void open_guard_allow(struct open_guard *guard, int ticket);
void open_guard_stop(struct open_guard *guard);

/* The main() of the helper, whose argv[0] is OPEN_HELPER_NAME. */
[[nodiscard]] int open_guard_main(void);

#endif
