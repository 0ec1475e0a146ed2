/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A parcel holds the records of disks that are between two disk groups (T25, D51, D52). Pure. */
#ifndef VX_VXCONFIGD_METADATA_PARCEL_H
#define VX_VXCONFIGD_METADATA_PARCEL_H

#include "vxconfigd/metadata/transit_select.h"

/* Returns a parcel with copies of the selected records. The caller frees it. */
Vx__Config *parcel_create(const struct selection *selection);
/* Removes the parcel's records from the configuration that it was made of. */
void parcel_take_out(const Vx__Config *parcel, Vx__Config *config);
/* Returns a name that both have, or NULL. */
const char *parcel_find_clash(const Vx__Config *parcel, const Vx__Config *config);
/*
 * Adds copies of the parcel's records under new record ids, which config->dg->transit->restart gets
 * too. The minor numbers and the configuration copies are left to the caller.
 */
void parcel_unpack(const Vx__Config *parcel, Vx__Config *config);

#endif
