/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Transfers that a disk does not answer (V54). Lane's thread only.
 *
 *   watched --the disk answers--------------------------------------------> over
 *      +--time is up, and another plex can help--> OVERDUE --it answers--> over
 *
 * A read that is late is repeated on another plex (V171). It stays in flight, and keeps its buffer as an overdue one does.
 *
 * Who began an overdue one is told -ETIMEDOUT. But nothing takes it back from the kernel: it may still touch its buffer
 * and its disk at any time.
 */
#ifndef VX_VOLIO_OVERDUE_H
#define VX_VOLIO_OVERDUE_H

#include "volio/config/disk_transfer.h"
#include "volio/engine/vio.h"

/* What to give to the ring instead of one's own. */
struct watched {
	struct ring_op *op;
	int fd; /* -1 while the disk is overdue for this volume: it fails at once */
};

/* 0 or -ENOMEM. */
int overdue_start(struct lane *lane);
void overdue_stop(struct lane *lane);

/* A transfer begins. request: whose buffer it uses, or NULL. written: the plex with data that it changes, or NULL. */
struct watched overdue_watch(struct vio *vio, struct ring_op *op, struct iodisk *disk,
			     struct io_request *request, const struct volconf_plex *written);
/* Returns true if a hole that has waited so long for the one before it counts as timed out. */
bool overdue_gives_up(struct vio *vio, const struct iodisk *disk, uint64_t waited_ms);
/* A plex that takes I/O, on which an overdue write may still land; NULL: none. */
const struct volconf_plex *overdue_plex(const struct vio *vio);

#endif
