/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Makes a configuration of a backup, for vxconfigrestore (D37). Pure. */
#ifndef VX_VXCONFIGD_PLAN_RESTORE_CONFIG_H
#define VX_VXCONFIGD_PLAN_RESTORE_CONFIG_H

#include "vxha.pb-c.h"

/*
 * Returns 0 and exactly the configuration that was saved, or -VX_E_INVAL with a text in out_reason
 * (VX_REASON_MAX). The caller frees *out_config with proto_free().
 */
[[nodiscard]] int restore_config_read(const Vx__Description *backup, Vx__Config **out_config,
				      char *out_reason);

/*
 * Drops unfinished moves, and stops the volumes so that their start resynchronizes them (V83).
 * Unless the backup is proven to be the newest version, mirrored volumes become undecided (V100).
 */
void restore_config_recreate(Vx__Config *config, bool is_newest);

#endif
