/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copy-on-write for instant snapshots (docs/design/SNAPSHOTS.md). Main thread only. */
#ifndef VX_VOLIO_INSTANT_INSTANT_H
#define VX_VOLIO_INSTANT_INSTANT_H

#include "base/gather.h"
#include "volio/volume/volume.h"

void instants_create(struct iod *iod);
/* No volume may be left. */
void instants_free(struct iod *iod);

/* A load of the group has ended. has_links: one of the volumes that it has loaded is linked. */
void instant_on_load(struct iod_group *group, bool has_links);
void instant_on_removing(struct volume *volume);
void instant_on_resumed(struct volume *volume);
/* Takes a request that an I/O thread has deferred (engine/deferral.h). */
void instant_on_deferral(struct lane_call *call);

/* R57: claims the stores of this node's origins, and returns true if the sessions that go on are
 * running. */
bool instants_can_await_view(struct iod *iod);
/* The view has closed, or all members of the next one are connected. */
void instants_on_stop(struct iod *iod);
void instants_on_view(struct iod *iod);
void instant_receive(struct iod *iod, uint32_t from, const Vx__Cow *msg);

/* V137: fails the gather with -VX_E_DIFFERS if an application may have written the volume. */
void instant_check_unwritten(struct volume *volume, struct gather *gather);
/* V144: returns true if a copy may list that block of its target as lost, even if readable. */
bool instant_accepts_loss(const struct volume *part, uint64_t offset);
/* Sets the fields cache_used and filled. */
void instant_report(const struct volume *volume, Vx__VolInfo *info);

#endif
