// SPDX-License-Identifier: GPL-2.0-or-later
/* libcfg: requests to shut Corosync down. */
#include "cpg/corosync/corosync_cfg.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>

#include <corosync/cfg.h>

#include "base/errors.h"
#include "base/proto.h"

struct corosync_cfg {
	struct loop *loop;
	corosync_cfg_handle_t handle;
	int fd; /* -1: Corosync is gone */
	bool requested, forced;
	void (*shutdown)(void *ctx, bool forced);
	void *ctx;
};

/* The library's callback has no context. This is set only while the library dispatches. */
static struct corosync_cfg *cfg_dispatching;

static void cfg_on_shutdown(corosync_cfg_handle_t, corosync_cfg_shutdown_flags_t flags)
{
	cfg_dispatching->requested = true;
	cfg_dispatching->forced = flags != COROSYNC_CFG_SHUTDOWN_FLAG_REQUEST;
}

/* The CPG connection reports the end of Corosync; this one only stops listening. */
static void cfg_on_fd(void *ctx, int revents)
{
	struct corosync_cfg *cfg = ctx;
	cs_error_t error;

	cfg->requested = false;
	cfg_dispatching = cfg;
	error = corosync_cfg_dispatch(cfg->handle, CS_DISPATCH_ALL);
	cfg_dispatching = NULL;
	if ((error != CS_OK && error != CS_ERR_TRY_AGAIN) ||
	    (revents & (POLLERR | POLLHUP | POLLNVAL)) != 0) {
		loop_fd_del(cfg->loop, cfg->fd);
		cfg->fd = -1;
		return;
	}
	if (!cfg->requested) {
		return;
	}
	if (!cfg->forced) { /* a reply that is lost counts as a veto, too */
		(void)corosync_cfg_replyto_shutdown(cfg->handle, COROSYNC_CFG_SHUTDOWN_FLAG_NO);
	}
	cfg->shutdown(cfg->ctx, cfg->forced);
}

int corosync_cfg_create(struct loop *loop, void (*shutdown)(void *ctx, bool forced), void *ctx,
			struct corosync_cfg **out_cfg)
{
	static const corosync_cfg_callbacks_t callbacks = { cfg_on_shutdown };
	struct corosync_cfg *cfg = record_alloc(1, sizeof(*cfg));
	cs_error_t error;

	*cfg = (struct corosync_cfg){ .loop = loop, .shutdown = shutdown, .ctx = ctx };
	error = corosync_cfg_initialize(&cfg->handle, &callbacks);
	if (error != CS_OK) {
		free(cfg);
		return error == CS_ERR_TRY_AGAIN ? -VX_E_AGAIN : -VX_E_NODAEMON;
	}
	error = corosync_cfg_trackstart(cfg->handle, 0);
	if (error == CS_OK) {
		error = corosync_cfg_fd_get(cfg->handle, &cfg->fd);
	}
	if (error != CS_OK || loop_fd_add(loop, cfg->fd, POLLIN, cfg_on_fd, cfg) != 0) {
		corosync_cfg_finalize(cfg->handle);
		free(cfg);
		return error == CS_ERR_TRY_AGAIN ? -VX_E_AGAIN : -EIO;
	}
	*out_cfg = cfg;
	return 0;
}

void corosync_cfg_destroy(struct corosync_cfg *cfg)
{
	if (cfg == NULL) {
		return;
	}
	if (cfg->fd >= 0) {
		loop_fd_del(cfg->loop, cfg->fd);
	}
	corosync_cfg_finalize(cfg->handle);
	free(cfg);
}
