/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What this node's writes left different (V12) is told to the vxiods of the view, through the stream;
 * what others tell is taken in. Main thread only.
 */
#ifndef VX_VOLIO_DIFFERS_H
#define VX_VOLIO_DIFFERS_H

#include <stdbool.h>
#include <stdint.h>

#include "vxha.pb-c.h"

struct iod;
struct mail;
struct volume;

/* The lane has regions that were not told. */
void differs_on_stuck(struct mail *mail);
/* All vxiods of a new view hear: what is stuck is told again (V19). */
void differs_on_view(struct iod *iod);
/* A comparison found these regions (V44), or they have a bad block (V23): told in the same way. */
void differs_found(struct volume *volume, const uint64_t *map);
/* A message of this node, or another one, in the order of the stream. */
void differs_receive(struct iod *iod, bool own, uint32_t from, const Vx__Differs *differs);
/* Something of it was told while the volume was not loaded: all of it then. */
void differs_take_all(struct volume *volume);
/* The view closed. */
void differs_forget(struct volume *volume);

#endif
