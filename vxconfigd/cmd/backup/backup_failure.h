/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A failure stays in a tag of the volumes until their directory gets a good backup. vxstatus reads
 * it there on every node, and the timers of all nodes try again.
 */
#ifndef VX_CMD_BACKUP_BACKUP_FAILURE_H
#define VX_CMD_BACKUP_BACKUP_FAILURE_H

#include "vxconfigd/cmd/backup/backup_run.h"

/* Tags the volumes of the last backup, also renamed ones. It prints nothing, and needs no daemon.
 */
void backup_failure_record(const struct backup_run *run);
/* Removes the tags that run->reply shows, and sends no request if there are none. The catalog must
 * not have the new backup yet. */
void backup_failure_clear(const struct backup_run *run);
/* Returns true if a run has failed or was cut off since the last good backup. */
bool backup_failure_is_pending(struct backup_run *run);

#endif
