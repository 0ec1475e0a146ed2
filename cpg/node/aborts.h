/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How often this node ended its own membership, by itself, since it was booted (R16). Each join has all others stand still for a
 * moment: the first times it joins again at once, then later each time.
 *
 * Kept in the run folder, which is in memory: it outlives vxclustd, and these calls do not wait for a disk.
 */
#ifndef VX_CPG_ABORTS_H
#define VX_CPG_ABORTS_H

#include <stdbool.h>

#include "base/limits.h"

#define ABORTS_FILE "vxclustd.aborts" /* the resource agent removes it when Pacemaker forgets what failed */

void aborts_note(const char *reason);
/* It left as it was told to. So does who is stopped and started because it aborted: that does not count. */
void aborts_forget(void);
/* Must this node wait before it joins again? Then out_reason says until when, and why. */
bool aborts_hold(char out_reason[VX_REASON_MAX]);

#endif
