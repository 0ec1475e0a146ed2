/* SPDX-License-Identifier: GPL-2.0-or-later */
/* D55: a disk group that runs under a temporary name, and the name to which it returns. */
#ifndef VX_BASE_MODEL_OWN_NAME_H
#define VX_BASE_MODEL_OWN_NAME_H

#include "base/proto.h"
#include "vxha.pb-c.h"

/* An older release keeps Dg.own_name, but its import without -t clears Dg.temporary. */
static inline bool dg_name_is_temporary(const Vx__Dg *dg)
{
	return dg->temporary && dg->own_name[0] != '\0';
}

/* Returns the name that the labels of the group's disks carry. */
static inline const char *dg_own_name(const Vx__Dg *dg)
{
	return dg_name_is_temporary(dg) ? dg->own_name : dg->name;
}

/* Ends a temporary name, if the group has one. */
static inline void dg_take_own_name(Vx__Dg *dg)
{
	if (dg_name_is_temporary(dg)) {
		proto_string_set(&dg->name, dg->own_name);
	}
	proto_string_set(&dg->own_name, "");
}

#endif
