/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What identifies a new volume. For the planners only. */
#ifndef VX_VXCONFIGD_PLAN_PLAN_VOLUME_H
#define VX_VXCONFIGD_PLAN_PLAN_VOLUME_H

#include <stddef.h>
#include <stdint.h>

#include "vxha.pb-c.h"

#define VOLUME_GUID_SIZE 64

/* Returns the lowest minor number from the group's base on that no volume has. */
uint32_t volume_minor(const Vx__Config *config);
/* Makes a random UUID in braces. The serial number tells those of one plan apart. */
void volume_guid(const uint8_t *random, size_t serial, char *out);

#endif
