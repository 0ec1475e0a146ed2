/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tells vxiod which counters a request of vxstat -r selects. */
#ifndef VX_VXCONFIGD_SERVER_SERVER_RESET_H
#define VX_VXCONFIGD_SERVER_SERVER_RESET_H

#include "vxha.pb-c.h"

struct configd;

/*
 * Fills in reset_some and reset_key if the request has STAT_SELECT_FLAG. The disk group is the
 * request's, or the attribute "group" of a request from another node.
 */
void server_reset_select(const struct configd *configd, const Vx__Request *request,
			 Vx__IodQuery *query);
/* Frees what server_reset_select() added. */
void server_reset_release(Vx__IodQuery *query);

#endif
