/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What sync_port.c and the reports need of the resyncs that this node owns (sync.c). */
#ifndef VX_VOLIO_SYNC_OWN_H
#define VX_VOLIO_SYNC_OWN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "vxha.pb-c.h"

struct further_plexes;
struct volume;
struct iod_group;

/* Does this node own the resync of the volume in the present view? Always for a private group. */
bool cluster_owns(const struct volume *volume);
/* Is there an owner that has not tried it in this view? */
bool cluster_may_pass(const struct volume *volume);
/* Sends in the stream; a private group is its own stream. */
void sync_send(struct volume *volume, const Vx__IodMsg *msg);
/* Nothing differs any more, and the plexes of these attaches lack nothing. */
void sync_send_done(struct volume *volume, uint64_t regions, uint64_t ms, const uint64_t *attach,
		    uint32_t attaches, const struct further_plexes *further);
/* Asks for a window, or gives it back (length 0), without a word on what became clean. */
void sync_send_range(struct volume *volume, uint64_t serial, uint64_t offset, uint64_t length);
/* The same with the id of the change maps whose unsaved grains the nodes are to tell (V115), or 0. */
void sync_send_scan_range(struct volume *volume, uint64_t serial, uint64_t offset, uint64_t length, uint64_t maps);
/* Maps that are in no log: the others learn them here. */
void sync_send_start(struct volume *volume);
/* Begins the resync of a volume that has none. */
void sync_start(struct volume *volume);
/* It may have to go another way now (V43). */
void sync_go(struct volume *volume);
/* Those of one group, see sync_start_owned(). */
void sync_start_in(struct iod_group *group);
/* The same, or at the end of the load that is under way. */
void sync_start_soon(struct iod_group *group);
/* The same for one volume. */
void sync_start_again(struct volume *volume);
/* V25: this node cannot go on, and the next owner takes the volume over. */
void sync_pass(struct volume *volume);
/* It was told of these regions that they differ (V12). */
void sync_differs(struct volume *volume, const uint64_t *map);
/* A vxiod said that its node has no write in the window serial. */
void sync_ack(struct volume *volume, uint32_t from, const Vx__WindowAck *ack);
/* The nodes whose word is missing, "" if none. */
void sync_waits_for(const struct volume *volume, char *out, size_t size);

#endif
