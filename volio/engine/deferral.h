/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The requests of a linked volume that its I/O thread cannot serve by itself (V131): a first write
 * to a region, and whatever reads through a link. The main thread gets them by vio->deferral. They
 * do not count as in flight.
 */
#ifndef VX_VOLIO_ENGINE_DEFERRAL_H
#define VX_VOLIO_ENGINE_DEFERRAL_H

#include "volio/engine/vio.h"

/* I/O thread. Returns true if the request, which holds its range, may go to the plexes. */
bool deferral_admits(const struct io_request *request);
void deferral_begin(struct io_request *request);

/* The rest is for the main thread. */
struct io_request *deferral_request(struct lane_call *call);
/* Returns the request of the layered volume for one of its parts, and else the request itself. */
const struct io_request *deferral_whole(const struct io_request *request);
/* The request begins again at the gate. */
void deferral_repeat(struct io_request *request);
void deferral_end(struct io_request *request, int error);

#endif
