/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V87: a helper process freezes the file system on one block device, and thaws it again.
 *
 * FIFREEZE and FITHAW write to the volume, so no thread of vxiod may call them: it would wait for
 * ever if vxiod were killed. The helper's standard input and output are one socket. The helper
 * sends one struct fs_freeze_reply, and thaws when vxiod closes the socket or dies, at a signal,
 * and at the latest VX_FROZEN_MS after its start.
 *
 * The file vxiod.frozen.MAJOR:MINOR in the run directory is not empty while the file system may be
 * frozen. So another process can thaw it after the helper was killed. The helper locks that file.
 */
#ifndef VX_VOLIO_OS_FS_FREEZE_H
#define VX_VOLIO_OS_FS_FREEZE_H

#include "base/limits.h"

/* The helper is vxiod with one of these arguments, followed by MAJOR:MINOR. */
#define FS_FREEZE_ARGUMENT "--internal-freeze"
#define FS_THAW_ARGUMENT "--internal-thaw"

struct fs_freeze_reply {
	int error;
	/* False without an error: nothing is mounted, or it was already frozen or only synced. */
	bool frozen;
	bool is_for_all_nodes; /* It is a cluster file system, whose thaw releases them too. */
	char reason[VX_REASON_MAX];
};

/* Returns true if the arguments of main() are those of a helper. */
bool fs_freeze_is_helper(int argc, char **argv);
[[nodiscard]] int fs_freeze_main(char **argv);

/* Thaws what killed helpers have left frozen. It blocks, and is for use while no vxiod serves. */
void fs_freeze_cleanup(void);

#endif
