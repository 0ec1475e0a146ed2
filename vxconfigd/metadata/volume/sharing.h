/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V235: a volume is exclusive unless the administrator has declared it shared. A volume of release
 * 0.6.0 or earlier may be neither. Pure.
 */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_SHARING_H
#define VX_VXCONFIGD_METADATA_VOLUME_SHARING_H

#include "vxha.pb-c.h"

/* Returns true for a volume of applications that is neither exclusive nor declared shared. */
bool sharing_is_undeclared(const Vx__Vol *vol);
/* The administrator has given exclusive=on or exclusive=off. */
void sharing_declare(Vx__Vol *vol, bool is_exclusive);
/* Decides for a volume that applications have not had yet, and that has its source's settings. */
void sharing_begin(const Vx__Dg *dg, Vx__Vol *vol);

#endif
