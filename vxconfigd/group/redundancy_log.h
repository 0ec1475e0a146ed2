/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Logs how a new configuration changes the redundancy of the volumes (V79). */
#ifndef VX_VXCONFIGD_GROUP_REDUNDANCY_LOG_H
#define VX_VXCONFIGD_GROUP_REDUNDANCY_LOG_H

#include "vxha.pb-c.h"

/* If before is NULL, every volume that lacks a mirror or a log is logged. */
void redundancy_log(const Vx__Config *before, const Vx__Config *after);

#endif
