/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What must move to another disk group together, and what cannot move. Pure. */
#ifndef VX_VXCONFIGD_METADATA_GROUP_GROUP_MOVE_SELECT_H
#define VX_VXCONFIGD_METADATA_GROUP_GROUP_MOVE_SELECT_H

#include "base/model/record_list.h"

/* Some records of a configuration, whose lists must not change meanwhile. */
struct selection {
	const Vx__Config *config;
	bool *has[RECORD_KINDS]; /* in the order of each list */
};

struct selection selection_create(const Vx__Config *config);
void selection_free(struct selection *selection);
void selection_add(struct selection *selection, enum record_kind kind, uint64_t rid);
void selection_add_all(struct selection *selection);
bool selection_has(const struct selection *selection, enum record_kind kind, uint64_t rid);

/*
 * Adds all that must move with the selected disks and volumes. Returns NULL if that is only the
 * parts and disks of those volumes and the volumes on those disks. Otherwise it returns one of the
 * further records, and its kind.
 */
const struct record_head *selection_expand(struct selection *selection, enum record_kind *out_kind);

/* Returns why the volume cannot leave its group now, and what to do; or NULL. */
const char *volume_group_move_obstacle(const Vx__Config *config, const Vx__Vol *vol);

#endif
