/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V160: the master takes the steps of each relayout. */
#ifndef VX_VXCONFIGD_MONITOR_RELAYOUTS_H
#define VX_VXCONFIGD_MONITOR_RELAYOUTS_H

#include "vxconfigd/group/configd.h"

/* Asks for the steps that are due. It may be called often, and on any node. */
void relayouts_continue(struct configd *configd);

#endif
