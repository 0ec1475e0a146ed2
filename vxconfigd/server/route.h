/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Decides whether a request concerns the shared or the private disk groups (T21). */
#ifndef VX_VXCONFIGD_SERVER_ROUTE_H
#define VX_VXCONFIGD_SERVER_ROUTE_H

#include "vxconfigd/group/configd.h"

/* Returns shared or its sibling. A request for no particular group goes to shared. */
struct configd *route_request(struct configd *shared, const Vx__Request *request);
/* Removes all that concerns private groups from a report for another node. */
void route_hide_private(struct configd *shared, Vx__IodReport *report);

#endif
