// SPDX-License-Identifier: GPL-2.0-or-later
/* Holds: opens that belong to no process. A hold's only state is its entry in the node's opens. */
#include "volio/control/hold.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/proto.h"
#include "volio/link/control.h"
#include "volio/volume/volume.h"

/* A hold that waits for the replies of the other nodes. */
struct pending_hold {
	struct opening opening; /* first, so that done() finds the rest */
	struct volume *volume;
	uint64_t client_id, cookie;
};

static struct volume *volume_by_path(struct iod *iod, const char *path)
{
	struct iod_group *group;
	struct volume *volume;

	LIST_FOREACH(group, &iod->groups, link)
	{
		size_t length = strlen(group->name);

		if (strncmp(path, group->name, length) != 0 || path[length] != '/') {
			continue;
		}
		LIST_FOREACH(volume, &group->volumes, link)
		{
			if (!volume_is_leaving(volume) &&
			    strcmp(volume->conf->name, path + length + 1) == 0) {
				return volume;
			}
		}
	}
	return NULL;
}

static void hold_on_opened(struct opening *opening, int error, const char *reason)
{
	struct pending_hold *pending = (struct pending_hold *)opening;
	struct volume *volume = pending->volume;
	struct iod *iod = volume->group->iod;

	if (error == 0 && opens_find_hold(&iod->opens, volume) != NULL) {
		opens_remove(&iod->opens, opening->entry); /* Another request was first. */
	} else if (error == 0) {
		opening->entry->is_hold = true;
		opening->entry->pid = 0;
		snprintf(opening->entry->command, sizeof(opening->entry->command),
			 "held by vxvol hold");
		log_notice("dg=%s vol=%s: this node holds the volume", volume->conf->group,
			   volume->conf->name);
	}
	control_answer(iod->control, pending->client_id, pending->cookie,
		       error == -EBUSY ? -VX_E_OPEN : error, reason);
	free(pending);
}

static void hold_begin(struct volume *volume, uint64_t client_id, uint64_t cookie)
{
	struct pending_hold *pending = record_alloc(1, sizeof(*pending));

	pending->volume = volume;
	pending->client_id = client_id;
	pending->cookie = cookie;
	pending->opening.pid = getpid(); /* An open is aborted if its process dies. */
	pending->opening.how = "hold";
	pending->opening.done = hold_on_opened;
	volume_open(volume, &pending->opening);
}

/* A pending hold must not take effect after the release: its caller may have given up. */
static void hold_release(struct volume *volume)
{
	struct opens *opens = &volume->group->iod->opens;
	struct opening *opening = TAILQ_FIRST(&volume->openings);

	while (opening != NULL) {
		struct opening *next = TAILQ_NEXT(opening, link);

		if (opening->done == hold_on_opened) {
			opening_cancel(opening);
			hold_on_opened(opening, -ECANCELED, "it was released meanwhile");
		}
		opening = next;
	}

	struct open_entry *entry = opens_find_hold(opens, volume);

	if (entry != NULL) {
		log_notice("dg=%s vol=%s: the hold is released", volume->conf->group,
			   volume->conf->name);
		opens_remove(opens, entry);
	}
}

bool hold_serve(struct iod *iod, uint64_t client_id, const Vx__Ipc *request)
{
	bool release = strcmp(request->iod_set->name, "release") == 0;

	if (!release && strcmp(request->iod_set->name, "hold") != 0) {
		return false;
	}

	struct volume *volume = volume_by_path(iod, request->iod_set->value);

	if (release) {
		if (volume != NULL) {
			hold_release(volume);
		}
		control_answer(iod->control, client_id, request->cookie, 0, NULL);
	} else if (volume == NULL || volume->group->activation == VX__ACTIVATION__ACT_OFF) {
		control_answer(iod->control, client_id, request->cookie, -VX_E_NOTSTARTED,
			       "the disk group is not activated on this node");
	} else {
		hold_begin(volume, client_id, request->cookie);
	}
	return true;
}
