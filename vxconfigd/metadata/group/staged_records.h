/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Staged records are those of disks that are between two disk groups (T25, D51, D52). Pure. */
#ifndef VX_VXCONFIGD_METADATA_GROUP_STAGED_RECORDS_H
#define VX_VXCONFIGD_METADATA_GROUP_STAGED_RECORDS_H

#include "vxconfigd/metadata/group/group_move_select.h"

/* Returns a configuration with copies of the selected records. The caller frees it. */
Vx__Config *staged_records_create(const struct selection *selection);
/* Removes the staged records from the configuration from which they were copied. */
void staged_records_take_out(const Vx__Config *staged, Vx__Config *config);
/*
 * Returns a name that both have, or NULL. The generated names of staged plexes and
 * subdisks do not count, because they are replaced on arrival (T26).
 */
const char *staged_records_find_clash(const Vx__Config *staged, const Vx__Config *config);
/*
 * Adds copies of the staged records under new record ids, which config->dg->transit->restart gets
 * too. The minor numbers and the configuration copies are left to the caller.
 */
void staged_records_unpack(const Vx__Config *staged, Vx__Config *config);

#endif
