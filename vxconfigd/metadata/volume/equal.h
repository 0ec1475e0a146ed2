/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Mirrored volumes without a log: after an orderly stop of all nodes their plexes are known to be equal (DESIGN.md V49).
 * What vxconfigd looks at before it says so, and before it believes it. Pure.
 */
#ifndef VX_VXCONFIGD_EQUAL_H
#define VX_VXCONFIGD_EQUAL_H

#include <stdbool.h>

#include "vxconfigd/metadata/record/touched.h"
#include "vxha.pb-c.h"

/* At the end: what vxiod said when it let go of its volumes was said of this content too, although so much changed since
 * it ran one? */
bool equal_holds(const Vx__Config *config, const struct touched *since);
/* At the next start: is every disk there? A log on one that is not is left out of the content, with what it knew. */
bool equal_counts(const Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx);

#endif
