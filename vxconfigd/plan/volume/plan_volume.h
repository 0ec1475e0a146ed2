/* SPDX-License-Identifier: GPL-2.0-or-later */
/* New volumes, and what identifies them. For the planners only. */
#ifndef VX_VXCONFIGD_PLAN_PLAN_VOLUME_H
#define VX_VXCONFIGD_PLAN_PLAN_VOLUME_H

#include <stddef.h>
#include <stdint.h>

#include "vxconfigd/plan/allocation/plan_layout.h"

/* Returns the lowest minor number from the group's base on that no volume has. */
uint32_t volume_minor(const Vx__Config *config);

/* Finds a free name for that column of a layered volume. out has VX_NAME_MAX + 1 bytes. */
void subvolume_name(const Vx__Config *config, const char *upper, uint32_t column, char *out);
/* Adds a volume that is not layered at those places. Returns 0 or the error of a message. */
[[nodiscard]] int plan_volume_add_placed(struct plan_work *work, const char *name, uint64_t len,
					 const struct layout *layout,
					 const struct allocation *allocation);

/* V238. Returns 0, or -VX_E_STALE if the volume has gone, or has been declared or examined
 * meanwhile. */
[[nodiscard]] int plan_end_examination(const Vx__Config *config, const struct plan_env *env,
				       uint64_t vol_rid, bool is_exclusive, struct plan **out_plan);

#endif
