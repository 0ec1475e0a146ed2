// SPDX-License-Identifier: GPL-2.0-or-later
/* The planner of vxdg reminor. */
#include "vxconfigd/plan/work/plan_work.h"

#include <stdlib.h>
#include <string.h>

#define REMINOR_BASE_MAX 65000

/* The minor number chooses the node that resynchronizes a volume, so it stays while a task runs. */
static bool reminor_is_busy(const Vx__Config *config, const Vx__Vol *vol)
{
	return volume_is_started(vol) && (!volume_is_active(vol) || vol->verify != 0 ||
					  volume_plexes(config, vol).attaching > 0);
}

int plan_reminor(struct plan_work *work)
{
	const char *word = work->request->operand[0];
	unsigned long base = strtoul(word, NULL, 10);
	Vx__Config *config = work->after;

	if (word[0] == '\0' || word[strspn(word, "0123456789")] != '\0' ||
	    base > REMINOR_BASE_MAX) {
		return plan_say(work, ATTR_INVALID, "base", word, "a number from 0 to 65000");
	}
	for (size_t i = 0; i < config->n_vol; i++) {
		Vx__Vol *vol = config->vol[i];

		if (reminor_is_busy(config, vol)) {
			return plan_say(work, REMINOR_BUSY, plan_group_name(work), vol->name);
		}
		vol->minor = (uint32_t)(base + i);
		plan_quiesce(work, vol->rid);
	}
	config->dg->minor_base = (uint32_t)base;
	return 0;
}
