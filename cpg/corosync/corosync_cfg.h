/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Corosync asks its clients before it shuts down. */
#ifndef VX_CPG_COROSYNC_CFG_H
#define VX_CPG_COROSYNC_CFG_H

#include "base/loop.h"

struct corosync_cfg;

/*
 * shutdown() is called from the loop, and may destroy the connection. A request that is not forced
 * has been vetoed by then. A forced one cannot be vetoed: Corosync waits until the connection is
 * destroyed, but no longer than its cfg.shutdown_timeout, 5 s by default.
 * Returns 0, -VX_E_AGAIN, -VX_E_NODAEMON or -errno.
 */
[[nodiscard]] int corosync_cfg_create(struct loop *loop, void (*shutdown)(void *ctx, bool forced),
				      void *ctx, struct corosync_cfg **out_cfg);
void corosync_cfg_destroy(struct corosync_cfg *cfg);

#endif
