/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The stamp that the disks of a group get when it is closed or deported: who opens it next finds by it the disks that were
 * set back meanwhile (setback.h). Main thread only.
 */
#ifndef VX_VXCONFIGD_CLOSING_H
#define VX_VXCONFIGD_CLOSING_H

#include <stdbool.h>

#include "vxha.pb-c.h"

struct configd;
struct group_labels;

/*
 * Stamps the disks of config that are seen, as of that content, which is copied. A disk that cannot be written is logged, and
 * then the stamp proves nothing. goes_on(ctx) is asked between the writes. done(ctx) comes once, perhaps from the call itself.
 */
void closing_stamp(struct configd *configd, const Vx__Config *config, bool (*goes_on)(void *ctx),
		   void (*done)(void *ctx), void *ctx);

/* T30: adds the close generations of the disks that hand over in the change from before to after. */
void closing_add_handovers(struct group_labels *labels, const Vx__Config *before, const Vx__Config *after);

#endif
