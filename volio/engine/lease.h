/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V68: the block device of an exclusive volume needs a lease for its I/O, because vxiod cannot
 * refuse an open. This is the I/O thread's half; volume/block_lease.h asks the other nodes.
 */
#ifndef VX_VOLIO_ENGINE_LEASE_H
#define VX_VOLIO_ENGINE_LEASE_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "volio/engine/lane.h"

struct vio_lease {
	atomic_bool required;	   /* set by the main thread */
	_Atomic uint32_t admitted; /* counts the requests that have used it */
	atomic_bool write_waits;   /* a request that changes data waits for the answer (V101) */
	bool granted;
	bool asked;	 /* the mail was posted, and its answer has not come */
	uint32_t active; /* requests that are using it */
	struct io_request_list waiting;
	struct mail wanted; /* to the main thread, when a request or an open needs it */
};

/* Returns true if the request of a block device may go on. Otherwise it waits for the lease. */
bool lease_admit(struct io_request *request);

/* V101: posts the mail as a request would, unless the lease is granted or has been asked for. */
void lease_run_want(struct lane_call *call);
/*
 * The answer to the mail, as a lane call. With call->result 0 the waiting requests go on, and the
 * lease stays granted if call->bits is not 0. Otherwise they fail with that error.
 */
void lease_run_answer(struct lane_call *call);
/*
 * Gives the lease up if no request has used it since lease.admitted was call->bits, and none is
 * under way. Ends with 0 or -EAGAIN.
 */
void lease_run_yield(struct lane_call *call);

#endif
