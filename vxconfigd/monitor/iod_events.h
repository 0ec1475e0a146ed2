/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What vxiod tells vxconfigd, and what becomes of it. Main thread only. */
#ifndef VX_VXCONFIGD_IOD_EVENTS_H
#define VX_VXCONFIGD_IOD_EVENTS_H

#include <stdint.h>

#include "vxconfigd/group/configd.h"
#include "vxconfigd/link/iod_link.h"

extern const struct iod_ops iod_events; /* ctx: the struct configd */

#endif
