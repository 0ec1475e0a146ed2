/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V68: the block device of an exclusive volume needs a lease for its I/O, because vxiod cannot
 * refuse an open. This is the I/O thread's half; volume/block_lease.h asks the other nodes.
 */
#ifndef VX_VOLIO_ENGINE_LEASE_H
#define VX_VOLIO_ENGINE_LEASE_H

#include <stdatomic.h>
#include <stdint.h>

#include "volio/engine/lane.h"

enum lease_answer {
	ANSWER_GRANTED = 1 << 0,
	ANSWER_FAILS_EARLY = 1 << 1, /* The requests up to last_early fail. */
};

struct vio_lease {
	atomic_bool
		is_read_only; /* V231: the block device, for another node; set by the main thread */
	atomic_bool was_used; /* by the block device, since the main thread has cleared this */
	atomic_bool required; /* set by the main thread */
	_Atomic uint32_t admitted; /* counts the requests that have used it */
	atomic_bool write_waits;   /* a request that changes data waits for the answer (V101) */
	bool granted;
	bool asked;	 /* the mail was posted, and its answer has not come */
	uint32_t active; /* requests that are using it */
	struct io_request_list waiting;
	/* V237: the last of them that came while the block device was read-only */
	const struct io_request *_Atomic last_early;
	struct mail wanted; /* to the main thread, when a request or an open needs it */

	/* V234: flushes that wait after a change of the mount table */
	uint32_t mount_changes; /* of the lane, when a flush last began to wait */
	struct io_request_list flushes;
	struct mail flush_waits; /* to the main thread; without a function none waits */
};

/* Returns true if the request may go on. Otherwise it waits for the lease, or has failed. */
bool lease_admit(struct io_request *request);

/* Lets the waiting flushes go on. */
void lease_run_flushes(struct lane_call *call);

/* V101: posts the mail as a request would, unless the lease is granted or has been asked for. */
void lease_run_want(struct lane_call *call);
/*
 * The answer to the mail, as a lane call. With call->result 0 the waiting requests go on as
 * call->bits says (enum lease_answer). Otherwise they fail with that error.
 */
void lease_run_answer(struct lane_call *call);
/*
 * Gives the lease up if no request has used it since lease.admitted was call->bits, and none is
 * under way. Ends with 0 or -EAGAIN.
 */
void lease_run_yield(struct lane_call *call);

#endif
