/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which member sees the disks of the groups: it should be master (T14). Main thread only. */
#ifndef VX_VXCONFIGD_SIGHT_H
#define VX_VXCONFIGD_SIGHT_H

#include <stdbool.h>

struct configd;

/*
 * Asks for another master if a member sees more of a group and no less of any other, and this one either sees too little
 * of that group to enable it, or has just followed a master that is gone. So it ends: each master that comes of it sees
 * more. True if it asked. By what was told in this view.
 */
bool sight_prefer(struct configd *configd);

#endif
