/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * FUSE over io_uring (Linux 6.14, if fuse.enable_uring is set): the kernel has a queue for each CPU, and puts each request into
 * an entry that waits there. One command answers it and waits for the next. Lane's thread, unless a function says otherwise.
 *
 *   an entry:  with the kernel --> arrived --take--> served --reply--> with the kernel --stop--> over
 *
 * The memory of an entry is its own for good, so data is copied once more than from /dev/fuse.
 */
#ifndef VX_VOLIO_FUSE_QUEUES_H
#define VX_VOLIO_FUSE_QUEUES_H

#include <stdbool.h>

#include "volio/engine/lane.h"

#define FUSE_FLAG2_QUEUES (1u << 9) /* FUSE_OVER_IO_URING, in flags2 of INIT */

struct fuse_queues;
struct fuse_entry;
struct fuse_out_header;

/* Worker: for the connection fd, which was just mounted at path. NULL: there are none; /dev/fuse does all. */
struct fuse_queues *fuse_queues_open(int fd, const char *path);
/* Any thread, when they are stopped or were never started. */
void fuse_queues_free(struct fuse_queues *queues);

/* When INIT was answered. news is run in each round in which an entry has arrived, or is over. */
void fuse_queues_start(struct fuse_queues *queues, struct lane *lane, struct lane_end *news);
/* The oldest entry that has arrived; NULL: none. */
struct fuse_entry *fuse_queues_first(const struct fuse_queues *queues);
/* Puts the request of that one into the two parts of vector, as a read of /dev/fuse would. Its length. */
size_t fuse_entry_take(struct fuse_entry *entry, const struct iovec *vector);
/* data is what follows out; both are copied. */
void fuse_entry_reply(struct fuse_entry *entry, const struct fuse_out_header *out, const void *data);
/* Ends the connection; nothing is served. false: the kernel still has entries: ask again after news. */
bool fuse_queues_stop(struct fuse_queues *queues);

#endif
