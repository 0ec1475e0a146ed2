/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxclustadm refresh: stores what vxha needs to know of Pacemaker (T45, T46). */
#ifndef VX_AGENT_ADM_REFRESH_H
#define VX_AGENT_ADM_REFRESH_H

#include "agent/adm/adm.h"

adm_verb_fn adm_refresh;

#endif
