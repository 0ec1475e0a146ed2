/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Hands each change of a disk group to the thread that writes the backups (D36). No transaction
 * waits for that thread. Main thread only.
 */
#ifndef VX_VXCONFIGD_GROUP_BACKUPS_H
#define VX_VXCONFIGD_GROUP_BACKUPS_H

#include "vxconfigd/group/configd.h"

/* Returns 0 or -errno. */
[[nodiscard]] int backups_start(struct configd *configd);
/* After the event loop has ended: waits at most VX_BACKUP_EXIT_MS for the last files. */
void backups_finish(struct configd *configd);

/* The group has a new current configuration. */
void backups_note_change(struct group *group);
/* The group is about to be freed. */
void backups_note_removal(struct group *group);

/*
 * Calls done once all changes so far have been written; with rewrite, the current version of every
 * group too. Returns false, and never calls done, if too many callers wait already.
 */
[[nodiscard]] bool backups_flush(struct configd *configd, bool rewrite,
				 void (*done)(void *ctx, int error, const char *reason), void *ctx);

#endif
