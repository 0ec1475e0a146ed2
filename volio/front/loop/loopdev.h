/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The kernel's loop device on the file of a volume: a block device (V47).
 *
 *   attach: place free -> file open -> a new loop device, its node hidden -> configured -> node at
 * its place detach: node hidden -> kernel told to let go -> node gone
 *
 * A loop device that is ours has a node of ours at any time, so a vxiod that was killed leaves none
 * that nobody finds. vxiod keeps none open: so the kernel writes what is in its cache when the last
 * user closes, and forgets it. All functions may block and are called in a worker, or before and
 * after the daemon runs.
 */
#ifndef VX_VOLIO_LOOPDEV_H
#define VX_VOLIO_LOOPDEV_H

#include <limits.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

struct loopdev {
	char path[PATH_MAX]; /* of the block device */
	char file[PATH_MAX]; /* what it is on */
	uint32_t block;	     /* bytes */
	bool read_only, writes_through;
	int number;   /* of /dev/loopN, also after it was detached; -1: none */
	dev_t device; /* of the file's mount: another node of this machine may have the number by
			 now */
	atomic_int opener; /* the process that is opening the file */
};

/* 0 or an error with a text in out_reason (VX_REASON_MAX). What was detached and is still in use is
 * taken back. */
int loopdev_attach(struct loopdev *loop, char *out_reason);
/* Nobody finds it any more; it goes when its last user closes, at once if there is none. 0, also if it is not ours
 * any more, or -errno with a text. */
int loopdev_detach(const struct loopdev *loop, char *out_reason);
/* Takes the present length of the file over. 0 or -errno with a text. */
int loopdev_resize(const struct loopdev *loop, char *out_reason);
/* Makes the kernel accept discards again. Returns 0, or -errno with a text: -EBUSY while the device is mounted. */
int loopdev_resume_discards(const struct loopdev *loop, char *out_reason);
/* For the block device at loop->path, of any driver. Returns -EBUSY if the kernel has claimed it, as for a mount. */
int loopdev_probe_claim(const struct loopdev *loop, char *out_reason);
/* Detaches those that a killed vxiod left, and removes those that it had added (loop_registry.h). */
void loopdev_settle(void);

#endif
