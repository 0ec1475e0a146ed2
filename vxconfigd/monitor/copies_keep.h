/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The configuration copies follow the disks. Main thread only. */
#ifndef VX_VXCONFIGD_COPIES_KEEP_H
#define VX_VXCONFIGD_COPIES_KEEP_H

#include <stdbool.h>

struct configd;
struct group;

bool copies_keep_is_needed(const struct group *group);
/* The disks were looked at: has the master place the copies of each group anew, where that changes something. */
void copies_keep(struct configd *configd);
/* The same after a look at the disks: a copy was lost. */
void copies_keep_soon(struct configd *configd);

#endif
