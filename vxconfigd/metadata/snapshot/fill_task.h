/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The fill of a full-sized snapshot, or of a restored volume, as a task (V137). Pure. */
#ifndef VX_VXCONFIGD_METADATA_SNAPSHOT_FILL_TASK_H
#define VX_VXCONFIGD_METADATA_SNAPSHOT_FILL_TASK_H

#include "vxha.pb-c.h"

#define FILL_TASK_TYPE "SNAPSYNC"

/* Returns true if the volume is being filled in the background. */
bool fill_is_running(const Vx__Config *config, const Vx__Vol *vol);

/* Returns the task of a volume that vxiod has reported, or NULL. Free it with proto_free(). */
Vx__Task *fill_task_make(const Vx__Config *config, const Vx__VolInfo *info);

#endif
