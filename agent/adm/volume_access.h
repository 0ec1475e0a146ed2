/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V79: whether another node is a better place for a volume than this one. Pure. */
#ifndef VX_AGENT_ADM_VOLUME_ACCESS_H
#define VX_AGENT_ADM_VOLUME_ACCESS_H

#include <stdint.h>

#include "vxha.pb-c.h"

/* These bits tell whether another node can access a disk that this node cannot. */
enum { ACCESS_NO_NODE = 1, ACCESS_OTHER_NODE = 2, ACCESS_UNKNOWN = 4 };

/* Returns the bits of the own disks of each volume. paths is the reply to "vxdisk path". */
uint8_t *volume_access_collect(const Vx__Reply *paths, const Vx__GroupInfo *group);
/* Returns the bits of all disks that the volume needs (V141). 0: this node can access them. */
uint8_t volume_access_of(const Vx__Config *config, const Vx__Vol *vol, const uint8_t *access);

#endif
