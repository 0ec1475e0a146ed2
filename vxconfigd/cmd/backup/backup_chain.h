/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The chain of a backup: it and all that it builds on (V222). The functions that return an int
 * return an exit code, and have printed the message.
 */
#ifndef VX_CMD_BACKUP_BACKUP_CHAIN_H
#define VX_CMD_BACKUP_BACKUP_CHAIN_H

#include "vxconfigd/cmd/backup/backup_run.h"

/*
 * Proves that one volume of a backup can be restored, or all if the name is NULL. It marks a backup
 * that it finds damaged, and reads no image twice.
 */
[[nodiscard]] int backup_chain_check(struct backup_run *run, const struct json_object *backup,
				     const char *name);

/*
 * Makes the data of a volume of a backup readable, as image_chain_open() does. "top" is NULL, or
 * the path of one more image that lies on them.
 */
bool backup_chain_open(const struct backup_run *run, const struct json_object *backup,
		       const char *name, const char *top, struct image_work *work);

#endif
