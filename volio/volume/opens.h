/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Who has what open on this node: one entry for each open of a device or connection of a client.
 * Main thread only.
 */
#ifndef VX_VOLIO_OPENS_H
#define VX_VOLIO_OPENS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>
#include <sys/types.h>

#include "base/limits.h"
#include "volio/os/users.h"

struct volume;

struct open_entry {
	LIST_ENTRY(open_entry) link;
	struct volume *volume; /* NULL: the volume is gone, its holder is not yet; or it is a probe (V233) */
	pid_t pid;
	char command[USERS_WHO_MAX]; /* of /proc/PID/comm when it was opened; "": nobody (V47) */
	const char *how;   /* "fuse", "nbd", "block" */
	bool write;	   /* may it write? */
	bool of_loop;	   /* a loop device has the FUSE file open */
	uint64_t since_ms; /* monotonic */
	bool yields;	   /* V204: it ends when the node gives the disk group up */
	bool is_hold;	   /* of vxvol hold (control/hold.h) */
};

LIST_HEAD(open_list, open_entry);

struct opens {
	struct open_list list;
	uint32_t count;
	uint32_t blocks; /* of them, the entries of block devices, for which VX_OPENS_MAX does not hold */
	void (*changed)(void *ctx);
	/* V47: does a process open the volume for its block device? NULL: none does. */
	bool (*is_block)(void *ctx, pid_t pid);
	void *ctx;
};

void opens_init(struct opens *opens, void (*changed)(void *ctx), void *ctx);
/* 0, -VX_E_FULL (VX_OPENS_MAX), -ENOMEM. */
int opens_add(struct opens *opens, struct volume *volume, pid_t pid, const char *how, bool write,
	      struct open_entry **out_entry);
/* The same for the block device of a volume, which has no user yet (V47). */
int opens_add_block(struct opens *opens, struct volume *volume, bool write, struct open_entry **out_entry);
void opens_remove(struct opens *opens, struct open_entry *entry);
/* Ends every open of the volume by that way: its device is gone. */
void opens_remove_all(struct opens *opens, const struct volume *volume, const char *how);
/* Is it one of them? Handles come back from outside. */
bool opens_has(const struct opens *opens, const struct open_entry *entry);
/* A shell opens a file before it runs the program, so this is the present name. The buffer has USERS_WHO_MAX bytes. */
const char *opens_command(const struct open_entry *entry, char *buffer);
bool opens_is_of_block(const struct open_entry *entry);
/* The entry of its block device does not count here. */
bool opens_has_of(const struct opens *opens, const struct volume *volume);
/* V47: who uses the block devices of that volume; who "": nobody, and it counts as not open. */
void opens_use(struct opens *opens, const struct volume *volume, pid_t pid, const char *who);
/* Returns the entry of its block device if the last search found a user, or NULL. */
const struct open_entry *opens_block_user(const struct opens *opens, const struct volume *volume);
/* Is it open for the block device of a volume that fn chooses, be it used or not? */
bool opens_has_block(const struct opens *opens, bool (*fn)(void *ctx, const struct volume *volume),
		     void *ctx);
/* Does the list have, before it, another one of that volume by the same process, as an NBD client with
 * several connections makes it? Who tells people of processes leaves it out. */
bool opens_is_again(const struct opens *opens, const struct open_entry *entry);
/* May it, or another one of that volume by the same process, write? */
bool opens_writes(const struct opens *opens, const struct open_entry *entry);
/* Returns this node's hold of the volume, or NULL. */
struct open_entry *opens_find_hold(const struct opens *opens, const struct volume *volume);
/* Ends that hold, if there is one. Nothing waits for a hold, so changed() is not called. */
void opens_drop_hold(struct opens *opens, const struct volume *volume);
/* The volume goes away: its entries are of nothing. */
void opens_forget(struct opens *opens, const struct volume *volume);
/* "data/vol1: open by pid 1234 (fio) since 12 s" for each that fn chooses, with between between two;
 * "and 3 more" where it does not fit. Returns how many processes there are. Holds and opens that yield are left out. */
uint32_t opens_text(const struct opens *opens, bool (*fn)(void *ctx, const struct volume *volume),
		    void *ctx, const char *between, char *out, size_t size);
/* The same of one volume, with its hold. */
uint32_t opens_text_of(const struct opens *opens, const struct volume *volume, char *out, size_t size);

#endif
