/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Runs the ublk commands that may wait for the device's server in a process of their own.
 *
 * The server is vxiod. Newer kernels fail a dead server's requests only after its last thread has
 * ended, so a thread of a killed vxiod that waited for such a request would wait for ever (V71).
 */
#ifndef VX_VOLIO_FRONT_UBLK_HELPER_H
#define VX_VOLIO_FRONT_UBLK_HELPER_H

#include <stdint.h>

enum ublk_verb {
	UBLK_VERB_START,
	UBLK_VERB_RESIZE,
	UBLK_VERB_STOP,
	/* V72: fails with -EBUSY if the disk has a user. Otherwise writes its dirty pages first. */
	UBLK_VERB_STOP_UNUSED,
};

struct ublk_order {
	enum ublk_verb verb;
	uint32_t id;
	uint64_t sectors; /* of a resize */
};

/*
 * Blocks, for a worker, and returns 0 or -errno. It calls stopping(ctx) in the same thread when a
 * stop has become certain. The stop then waits for the requests that the server still has.
 */
[[nodiscard]] int ublk_helper_call(const struct ublk_order *order, void (*stopping)(void *ctx),
				   void *ctx);

/* The main() of the helper, whose argv[0] is UBLK_HELPER_NAME. */
[[nodiscard]] int ublk_helper_main(void);

#endif
