/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The two numbers by which a host knows its own locks (T24) and its own leases (D41). */
#ifndef VX_VXCONFIGD_GROUP_HOST_IDENTITY_H
#define VX_VXCONFIGD_GROUP_HOST_IDENTITY_H

#include <stdint.h>

#include "base/worker.h"

struct host_identity {
	uint64_t id;	 /* outlasts a boot and a new host name */
	uint64_t holder; /* outlasts a restart of the daemons, but no boot */
	bool is_stored;
};

/* Reads or creates both numbers. The call blocks, so the daemon makes it only at its start. */
void host_identity_load(struct host_identity *out_identity);
/* Stores the id when the host first needs it, so that the image of a new machine has none. */
void host_identity_store(struct host_identity *identity, struct worker *worker);

#endif
