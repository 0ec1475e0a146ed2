/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V111: writes this node's unsaved grains to its area of the change maps, one batch at a time and
 * beside the I/O, which never waits for it. Main thread only.
 */
#ifndef VX_VOLIO_VOLUME_SAVER_H
#define VX_VOLIO_VOLUME_SAVER_H

#include <sys/queue.h>

#include "base/gather.h"
#include "base/loop.h"
#include "volio/os/mailbox.h"

struct volume;

struct saver {
	struct loop_timer timer;
	bool is_running;
	bool has_flushed; /* since the volume last resumed */
	SLIST_HEAD(, saver_waiter) waiters;
};

/* A deport removes the volumes while the gate is closed. Otherwise nothing is saved then. */
bool saver_may_write(const struct volume *volume);
/* The mail is that of vio.unsaved_mail. */
void saver_on_unsaved(struct mail *mail);
/*
 * Saves all that it can of a suspended volume, without pauses. The gather's part never fails,
 * because the coarse bits stay for whatever is left.
 */
void saver_flush(struct volume *volume, struct gather *gather);
/* V193: the other nodes have saved their recent writes too, in the same transaction. */
void saver_on_resumed(struct volume *volume);

#endif
