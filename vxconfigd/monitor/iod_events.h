/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What vxiod tells vxconfigd, and what becomes of it. Main thread only. */
#ifndef VX_VXCONFIGD_IOD_EVENTS_H
#define VX_VXCONFIGD_IOD_EVENTS_H

#include <stdint.h>

#include "vxconfigd/group/configd.h"
#include "vxconfigd/link/iod_link.h"

extern const struct iod_ops iod_events; /* ctx: the struct configd */

/* V37: this node reaches less of the volume than others. Its writes fail for a while, its plexes stay. */
void iod_fail_writes(struct configd *configd, const char *dgid, uint64_t vol_rid);

#endif
