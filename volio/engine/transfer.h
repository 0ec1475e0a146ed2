/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A read, write or flush of the plexes of a volume, for the main thread. It passes gate, log and
 * mirrors as any request does, but bypasses the links (V130).
 */
#ifndef VX_VOLIO_ENGINE_TRANSFER_H
#define VX_VOLIO_ENGINE_TRANSFER_H

#include "volio/engine/vio.h"

struct vio_transfer {
	struct lane_call call; /* ends with 0 or -errno; without a volume with -ENODEV */
	enum io_kind kind;
	bool durable, fail_fast;
	uint64_t offset, length;
	uint8_t *data;
	uint64_t linked; /* A write fails with -ESTALE if the volume has other links by then. */

	/* Only the I/O thread uses the rest. */
	uint64_t cursor, end;	   /* bytes; of a flush: columns */
	struct layout_place piece; /* that is under way */
	TAILQ_ENTRY(vio_transfer) entry;
};

void transfer_run(struct lane_call *call);

#endif
