/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the objects that a name on the command line of vxstat stands for. Pure. */
#ifndef VX_VXCONFIGD_METADATA_STAT_SELECT_H
#define VX_VXCONFIGD_METADATA_STAT_SELECT_H

#include "vxha.pb-c.h"

#define STAT_SELECT_ALL "vpsd" /* the types, by the letters of their options */

typedef void stat_select_visit(void *ctx, char type, const char *name);

/* Returns the type of the record with this name, or 0 if there is none. */
char stat_select_type(const Vx__Config *config, const char *name);

/*
 * Visits the named record and the records of other types that share a subdisk with it, as far as
 * they have one of the types. A record may be visited more than once. NULL stands for all records.
 */
void stat_select(const Vx__Config *config, const char *name, const char *types,
		 stat_select_visit *visit, void *ctx);

#endif
