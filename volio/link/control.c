// SPDX-License-Identifier: GPL-2.0-or-later
/* The server for vxconfigd. */
#include "volio/link/control.h"

#include <stdlib.h>
#include <sys/queue.h>

#include "base/ipc/ipc.h"
#include "base/paths.h"
#include "base/proto.h"

struct asker {
	LIST_ENTRY(asker) link;
	struct ipc_peer *peer;
	uint64_t id;
};

LIST_HEAD(asker_list, asker);

struct control {
	const struct control_ops *ops;
	struct iod *iod; /* only passed to ops */
	struct ipc_server *server;
	struct asker_list askers;
	uint64_t ids;
};

static void control_on_opened(void *ctx, struct ipc_peer *peer)
{
	struct control *control = ctx;
	struct asker *asker = calloc(1, sizeof(*asker));

	if (asker == NULL) {
		ipc_peer_disconnect(peer);
		return;
	}
	asker->peer = peer;
	asker->id = ++control->ids;
	LIST_INSERT_HEAD(&control->askers, asker, link);
	ipc_peer_user_set(peer, asker);
}

static void control_on_closed(void *ctx, struct ipc_peer *peer)
{
	struct asker *asker = ipc_peer_user(peer);

	(void)ctx;
	if (asker != NULL) {
		LIST_REMOVE(asker, link);
		free(asker);
	}
}

static struct asker *control_find(const struct control *control, uint64_t id)
{
	struct asker *asker;

	LIST_FOREACH(asker, &control->askers, link)
	{
		if (asker->id == id) {
			return asker;
		}
	}
	return NULL;
}

bool control_asker_is_there(const struct control *control, uint64_t asker)
{
	return control_find(control, asker) != NULL;
}

void control_send(struct control *control, uint64_t asker, const Vx__Ipc *msg)
{
	struct asker *to = control_find(control, asker);

	if (to != NULL) {
		(void)ipc_peer_send(to->peer, msg);
	}
}

void control_answer(struct control *control, uint64_t asker, uint64_t cookie, int error,
		    const char *reason)
{
	Vx__Ipc msg = VX__IPC__INIT;

	msg.cookie = cookie;
	msg.error = error;
	msg.reason = (char *)(uintptr_t)(reason != NULL ? reason : "");
	control_send(control, asker, &msg);
}

static void control_on_message(void *ctx, struct ipc_peer *peer, const Vx__Ipc *msg)
{
	struct control *control = ctx;
	const struct asker *asker = ipc_peer_user(peer);

	if (asker != NULL) {
		control->ops->message(control->iod, asker->id, msg);
	}
}

int control_create(struct loop *loop, const struct control_ops *control_ops, struct iod *iod,
		   struct control **out_control)
{
	static const struct ipc_server_ops ops = {
		.opened = control_on_opened,
		.message = control_on_message,
		.closed = control_on_closed,
		.socket_file = true,
	};
	struct control *control = record_alloc(1, sizeof(*control));
	int rc;

	control->ops = control_ops;
	control->iod = iod;
	LIST_INIT(&control->askers);
	rc = ipc_server_create(loop, IPC_IOD, &ops, control, &control->server);
	if (rc != 0) {
		free(control);
		return rc;
	}
	*out_control = control;
	return 0;
}

void control_free(struct control *control)
{
	if (control != NULL) {
		ipc_server_destroy(control->server);
		free(control);
	}
}

/* ---- events ---- */

void control_event(struct control *control, const Vx__Ipc *msg)
{
	struct asker *asker, *next;

	for (asker = LIST_FIRST(&control->askers); asker != NULL; asker = next) {
		next = LIST_NEXT(asker, link);
		(void)ipc_peer_send(asker->peer, msg);
	}
}
