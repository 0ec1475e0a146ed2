/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Opens on their way: one of an exclusive volume (V46) waits until the other nodes have answered. Main thread only.
 */
#ifndef VX_VOLIO_OPENING_H
#define VX_VOLIO_OPENING_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>
#include <sys/types.h>

#include "vxha.pb-c.h"

#define OPENING_SHARE_ADVICE "if its programs are made for shared disks, run vxvol -g %s set exclusive=off %s"
/* The reason of a refusal has this if the other node is only asking, too. */
#define OPENING_UNDER_WAY "is being opened"

struct iod;
struct open_entry;
struct volume;

/* Who asks keeps it until done() was called, from inside volume_open() or later. */
struct opening {
	pid_t pid;	 /* a process, or a thread of it */
	const char *how; /* name of the front end */
	bool write;
	bool look; /* it is not counted, and asks nobody (V46): entry stays NULL */
	bool lease; /* it is for the lease of the block device (V68): it asks, but is not counted */
	bool serves_backups; /* V203, V204: its front end can refuse reads, and can end the open */
	bool of_loop; /* a loop device opens the file: it is counted, but asks nobody (V68) */
	/*
	 * 0: entry is counted, opens_remove() tells its end. Else -ENODEV, -ENODATA (V203), -EROFS, -EIO, -EMFILE, -EINTR (the process
	 * is being killed), or -EBUSY: another node has it open, which reason says.
	 */
	void (*done)(struct opening *opening, int error, const char *reason);
	struct open_entry *entry;
	/* opening.c */
	TAILQ_ENTRY(opening) link;
	struct volume *volume; /* not NULL: it waits */
	pid_t process;
};

TAILQ_HEAD(opening_list, opening);

void volume_open(struct volume *volume, struct opening *opening);
/* Who asked is gone: done() is not called any more. */
void opening_cancel(struct opening *opening);

/* A suspension of the volume is over, or the last operation on its group: so may be what closed it. */
void openings_reopen(struct volume *volume);
/* All vxiods of a new view hear: they are asked. */
void openings_on_view(struct iod *iod);
/* V30: those of processes that are being killed end. */
void openings_look(struct volume *volume);
/* All end: 0, if they may still be opened; or that error. */
void openings_end(struct volume *volume, int error, const char *reason);

/* Messages of the view's vxiods, in the order of the stream; own: of this one. */
void opening_on_claim(struct iod *iod, uint32_t from, const Vx__Claim *claim);
/* Tells that node whether this one has the volume. */
void opening_reply(struct iod *iod, const char *dgid, uint64_t vol_rid, uint32_t nodeid, uint64_t serial);
void opening_on_answer(struct iod *iod, uint32_t from, const Vx__ClaimAnswer *answer);

#endif
