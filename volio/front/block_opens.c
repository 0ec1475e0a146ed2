// SPDX-License-Identifier: GPL-2.0-or-later
/* V232: an open of a block device returns when the device is read-only or writable as it should be.
 */
#include "volio/front/block_device.h"

#include <limits.h>
#include <stdlib.h>

#include "base/proto.h"

bool block_is_changing(const void *what)
{
	const struct block_device *device = what;

	return device->attached && device->trouble[0] == '\0' &&
	       (device->work == (device->is_protected ? BLOCK_UNPROTECT : BLOCK_PROTECT) ||
		device->is_protected != holder_is_other(device->volume));
}

static bool opens_must_wait(const struct block_device *device)
{
	return device->volume != NULL &&
	       (block_lease_is_asking(device->volume) || block_is_changing(device));
}

static bool opens_need_watch(const struct block_device *device)
{
	const struct volume *volume = device->volume;

	return volume != NULL && device->nodes.wanted && device->work != BLOCK_NODES_UPDATE &&
	       volume->vio->lease.required;
}

void block_opens_follow(struct block_device *device)
{
	struct open_guard *guard = &device->front->guard;
	struct block_opens *opens = &device->opens;
	const bool is_watched = guard->helper.pid != 0 && opens->guard_starts == guard->starts;
	char path[PATH_MAX];

	if (!is_watched || !opens_must_wait(device)) {
		for (size_t i = 0; opens->ticket_starts == guard->starts && i < opens->count; i++) {
			open_guard_allow(guard, opens->ticket[i]);
		}
		free(opens->ticket);
		opens->ticket = NULL;
		opens->count = 0;
	}
	if (!is_watched && opens_need_watch(device)) {
		open_guard_watch(guard, device->nodes.path);
		if (block_kernel_node(device->nodes.device, path)) {
			open_guard_watch(guard, path);
		}
		opens->guard_starts = guard->starts;
	}
}

void block_opens_on_open(void *ctx, dev_t number, int ticket)
{
	struct block_front *front = ctx;
	struct block_device *device = LIST_FIRST(&front->devices);

	while (device != NULL && (device->volume == NULL || device->nodes.device != number)) {
		device = LIST_NEXT(device, link);
	}
	if (device == NULL) {
		open_guard_allow(&front->guard, ticket);
		return;
	}
	block_lease_ask_for_open(device->volume);
	device->opens.ticket_starts = front->guard.starts;
	PROTO_ADD(device->opens.ticket, device->opens.count, ticket);
	block_opens_follow(device);
}
