/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a backup records of a volume apart from its data, and how a restore makes it again. */
#ifndef VX_CMD_BACKUP_BACKUP_LAYOUT_H
#define VX_CMD_BACKUP_BACKUP_LAYOUT_H

#include "vxconfigd/cmd/backup/backup_run.h"

/* "volume" is an item of the list "volumes" of a backup. */
void backup_layout_describe(const Vx__Config *config, const Vx__Vol *vol,
			    struct json_object *volume);
/* Returns an exit code, and says why, unless the group has room for a plain volume of that size. */
[[nodiscard]] int backup_layout_check(const struct backup_run *run,
				      const struct json_object *volume, const char *target);
/* Warns of all that will differ, and then makes the volume, which awaits its image (V203). */
[[nodiscard]] int backup_layout_make(const struct backup_run *run, const struct json_object *backup,
				     const struct json_object *volume, const char *target);
/* Warns if a volume that exists has other sectors or another length. */
void backup_layout_compare(const struct backup_run *run, const struct json_object *volume,
			   const Vx__Vol *vol);

#endif
