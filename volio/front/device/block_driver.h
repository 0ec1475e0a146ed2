/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A driver gives a volume a block device of the kernel (V47): a loop device on its FUSE file, or a
 * ublk device. front_block.c decides when, and makes the device nodes. The functions run in the
 * main thread and do not block. A device has at most one step under way.
 *
 * For as long as its kernel device exists, a driver keeps an entry in the volume's opens
 * (opens_add_block()). That entry counts as an open only while the device has a user.
 */
#ifndef VX_VOLIO_FRONT_BLOCK_DRIVER_H
#define VX_VOLIO_FRONT_BLOCK_DRIVER_H

#include <stdint.h>
#include <sys/types.h>

#include "base/limits.h"

struct volume;

/* All sizes are in bytes. */
struct block_geometry {
	uint64_t length;
	uint32_t logical_block, physical_block;
	uint32_t minimum_io, optimal_io; /* a stripe unit and a whole stripe; 0 without a stripe */
	bool read_only;
	bool writes_through; /* V182: the kernel is told that the device has no cache. */
};

/* The driver fills in the result, and calls done() from the loop, never from the call itself. */
struct block_step {
	void (*done)(struct block_step *step);
	dev_t device; /* the number of the device, also after a detach; 0: none */
	int error;
	char reason[VX_REASON_MAX];
};

struct block_driver {
	const char *name;
	/* Returns 0 if this kernel can do it, or an error and why not. It blocks; for the start. */
	int (*probe)(char *out_reason);
	/* Returns true if a device in use can get a new length. It blocks. NULL: it always can. */
	bool (*can_resize)(void);
	/*
	 * Returns the driver's state of one volume, or NULL without memory. The volume stays valid
	 * until destroy() is done. anchor is the path of a private node (block_nodes.h).
	 */
	void *(*create)(struct volume *volume, const char *anchor);
	/* Returns false while attach() has to wait. May be NULL. */
	bool (*is_ready)(const void *state);
	/*
	 * Makes the device, or takes back the one that was detached and still has a user. That one
	 * has the same geometry, but for its length.
	 */
	void (*attach)(void *state, const struct block_geometry *geometry, struct block_step *step);
	/*
	 * Shows a new length. With -EOPNOTSUPP the caller detaches the device as soon as it has no
	 * user, and attaches a new one.
	 */
	void (*resize)(void *state, const struct block_geometry *geometry, struct block_step *step);
	/*
	 * Turns discards on again, which the kernel has turned off after a refusal. It fails with
	 * -EBUSY while the device is mounted. NULL: the driver refuses no discard.
	 */
	void (*resume_discards)(void *state, struct block_step *step);
	/*
	 * Ends the device at once if it has no user, and otherwise when its last user has closed
	 * it. The step does not wait for that.
	 */
	void (*detach)(void *state, struct block_step *step);
	/*
	 * Frees the state of a detached device. A user that is left gets errors. done() is called
	 * when the I/O thread uses nothing of it any more, perhaps from this call.
	 */
	void (*destroy)(void *state, void (*done)(void *ctx), void *ctx);
	/* Removes the devices that a killed vxiod has left. It blocks; before the daemon runs. */
	void (*cleanup)(void);
};

extern const struct block_driver block_driver_loop, block_driver_ublk;

/* Returns true if that process is opening the FUSE file for this loop device. */
bool loop_driver_is_opening(const void *state, pid_t pid);

/*
 * Returns the driver of that name, or for "auto" the first that works on this kernel. If the named
 * one does not work, it returns NULL and the reason. Otherwise the reason says why "auto" has
 * passed over a better driver, or is empty.
 */
const struct block_driver *block_driver_choose(const char *name, bool has_io_uring,
					       char *out_reason);
/* Removes the block devices that a killed vxiod has left, with their nodes. */
void block_drivers_cleanup(void);

#endif
