/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxclustadm settings: what Corosync, Pacemaker or sbd is set to, as JSON for `vxdctl check`. */
#ifndef VX_AGENT_ADM_SETTINGS_H
#define VX_AGENT_ADM_SETTINGS_H

#include "agent/adm/adm.h"

adm_verb_fn adm_settings;

#endif
