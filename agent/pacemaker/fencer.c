// SPDX-License-Identifier: GPL-2.0-or-later
/* Pacemaker's fencer by libstonithd. */
#include "agent/pacemaker/fencer.h"

#include <errno.h>
#include <poll.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <syslog.h>

#include <crm/stonith-ng.h>

#include "base/proto.h"

#define FENCER_TIMEOUT_S 2
/* Pacemaker 3 no longer has T_STONITH_NOTIFY_FENCE in its public header; the name is part of its protocol. */
#define FENCER_NOTIFY_FENCE "st_notify_fence"
/* Pacemaker gives this as the executioner of a manual confirmation. */
#define FENCER_MANUAL "a human"

struct fencer {
	stonith_t *api; /* NULL: not connected */
	int fd;
	void (*told)(void *ctx, const char *node, bool manual);
	void *ctx;
};

/* The library's callback has no context. */
static struct fencer *fencer_only;

int fencer_open(struct fencer **out_fencer)
{
	struct fencer *fencer = record_alloc(1, sizeof(*fencer));

	fencer->fd = -1;
	setlogmask(LOG_UPTO(LOG_WARNING)); /* the library writes a line for each question */
	*out_fencer = fencer;
	return 0;
}

void fencer_close(struct fencer *fencer)
{
	if (fencer != NULL) {
		fencer_disconnect(fencer);
		free(fencer);
	}
}

static bool fencer_is_fencing(const char *action)
{
	return action != NULL && (strcmp(action, "off") == 0 || strcmp(action, "reboot") == 0);
}

static void fencer_on_event(stonith_t *api, stonith_event_t *event)
{
	(void)api;
	if (event->result == 0 && event->target != NULL && fencer_is_fencing(event->action)) {
		fencer_only->told(fencer_only->ctx, event->target,
				  event->executioner != NULL && strcmp(event->executioner, FENCER_MANUAL) == 0);
	}
}

int fencer_connect(struct fencer *fencer, void (*told)(void *ctx, const char *node, bool manual),
		   void *ctx)
{
	int rc;

	fencer->api = stonith_api_new();
	if (fencer->api == NULL) {
		return -ENOMEM;
	}
	fencer->told = told;
	fencer->ctx = ctx;
	fencer_only = fencer;
	rc = fencer->api->cmds->connect(fencer->api, "vxclustd", &fencer->fd);
	if (rc == 0 && told != NULL) {
		rc = fencer->api->cmds->register_notification(fencer->api, FENCER_NOTIFY_FENCE,
							      fencer_on_event);
	}
	if (rc != 0) {
		fencer_disconnect(fencer);
	}
	return rc < 0 ? rc : rc > 0 ? -ENOTCONN : 0;
}

void fencer_disconnect(struct fencer *fencer)
{
	if (fencer->api != NULL) {
		(void)fencer->api->cmds->disconnect(fencer->api);
		stonith_api_delete(fencer->api);
		fencer->api = NULL;
		fencer->fd = -1;
	}
}

int fencer_fd(const struct fencer *fencer)
{
	return fencer->fd;
}

int fencer_hear(struct fencer *fencer)
{
	struct pollfd poll_fd = { .fd = fencer->fd, .events = POLLIN };

	if (fencer->api == NULL || poll(&poll_fd, 1, 0) < 0 ||
	    (poll_fd.revents & (POLLHUP | POLLERR | POLLNVAL)) != 0) {
		return -ENOTCONN;
	}
	return (poll_fd.revents & POLLIN) == 0 || stonith_dispatch(fencer->api) ? 0 : -ENOTCONN;
}

int fencer_tell_each_other(struct fencer *fencer)
{
	stonith_history_t *history = NULL;
	int rc = fencer->api->cmds->history(fencer->api, st_opt_sync_call | st_opt_broadcast,
					     NULL, &history, FENCER_TIMEOUT_S);

	stonith_history_free(history);
	return rc < 0 ? rc : 0;
}

/*
 * A duplicate does not count as under way. The operation that it was merged with is listed for as
 * long as it runs, and the duplicate stays pending for ever if the originator of that one dies.
 */
int fencer_history(struct fencer *fencer, const char *node, bool is_id,
		   void (*fn)(void *ctx, const struct fencer_entry *entry), void *ctx)
{
	stonith_history_t *history = NULL;
	int rc = fencer->api->cmds->history(
		fencer->api, st_opt_sync_call | (is_id ? st_opt_cs_nodeid : 0), node, &history,
		FENCER_TIMEOUT_S);

	for (const stonith_history_t *at = history; at != NULL && rc >= 0; at = at->next) {
		const struct fencer_entry entry = {
			.node = at->target,
			.action = at->action,
			.when_s = at->completed > 0 ? (uint64_t)at->completed : 0,
			.pending = at->state != st_done && at->state != st_failed &&
				   at->state != st_duplicate,
		};

		if (at->target != NULL &&
		    (entry.pending || (at->state == st_done && fencer_is_fencing(at->action)))) {
			fn(ctx, &entry);
		}
	}
	stonith_history_free(history);
	return rc < 0 ? rc : 0;
}
