/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Takes the lock of a disk group for an import, against another host that imports it too (T22). */
#ifndef VX_VXCONFIGD_TXN_LOCK_H
#define VX_VXCONFIGD_TXN_LOCK_H

#include "vxconfigd/txn/txn_run.h"

/*
 * Writes this owner into the labels of the pending import, and calls done(job, ...) once it has
 * read them back. With -VX_E_OWNER another owner was quicker, and no label names this one.
 */
void txn_lock_take(struct txn_job *job, struct group *group,
		   void (*done)(void *job, int error, const char *reason));

#endif
