/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Events are the differences between two models. Pure. */
#ifndef VX_CMD_STATUS_EVENTS_H
#define VX_CMD_STATUS_EVENTS_H

#include "vxconfigd/cmd/status/status_model.h"

/* The last known state of each object. A zeroed struct knows nothing. */
struct event_state {
	struct json_object *known;
};

/*
 * Returns { "events": [...] } with what has happened since the last call, which the caller frees.
 * The first call only learns the state. The model must have been made from these replies.
 */
struct json_object *status_events(struct event_state *state, const struct json_object *model,
				  const struct status_replies *replies);
void event_state_free(struct event_state *state);

/* Returns an event as vxnotify(8) documents it, without a text. The caller frees it. */
struct json_object *event_new(const struct json_object *model, const char *name,
			      const char *severity);

#endif
