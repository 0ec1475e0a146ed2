/* SPDX-License-Identifier: GPL-2.0-or-later */
/* T25: the master finishes a move between disk groups whose utility was interrupted. */
#ifndef VX_VXCONFIGD_MONITOR_GROUP_MOVES_H
#define VX_VXCONFIGD_MONITOR_GROUP_MOVES_H

struct configd;

/* Takes steps of each pending move for as long as one succeeds. */
void group_moves_continue(struct configd *configd);

#endif
