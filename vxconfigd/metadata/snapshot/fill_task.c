// SPDX-License-Identifier: GPL-2.0-or-later
/* The fill of a full-sized snapshot, or of a restored volume, as a task. */
#include "vxconfigd/metadata/snapshot/fill_task.h"

#include <string.h>
#include <sys/param.h>

#include "base/format/cow_size.h"
#include "base/proto.h"
#include "vxconfigd/metadata/record/record.h"

bool fill_is_running(const Vx__Config *config, const Vx__Vol *vol)
{
	return vol->link != NULL && !volume_is_cached(vol) && link_is_valid(config, vol->link) &&
	       !vol->link->is_paused && volume_is_started(vol) &&
	       volume_is_started(config_vol_rid(config, vol->link->source_rid));
}

Vx__Task *fill_task_make(const Vx__Config *config, const Vx__VolInfo *info)
{
	const Vx__Vol *vol = strcmp(info->dgid, config->dg->dgid) == 0
				     ? config_vol_rid(config, info->rid)
				     : NULL;

	if (vol == NULL || !fill_is_running(config, vol)) {
		return NULL;
	}

	Vx__Task *task = PROTO_NEW(vx__task, Vx__Task);

	proto_string_set(&task->type, FILL_TASK_TYPE);
	proto_string_set(&task->state, "R");
	proto_string_set(&task->group, config->dg->name);
	proto_string_set(&task->volume, vol->name);
	task->slow_ms = vol->link->slow_ms;
	task->total = task->all_regions = cow_regions(vol->link->len * VX_SECTOR);
	task->done = task->regions = MIN(task->total, cow_regions(info->filled * VX_SECTOR));
	return task;
}
