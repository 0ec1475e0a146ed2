/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxclustadm --dry-run of what concerns this node alone: it only asks. Each returns the exit code. */
#ifndef VX_AGENT_ADM_DRY_H
#define VX_AGENT_ADM_DRY_H

#include "vxha.pb-c.h"

/* The node would come into that state; on its way out, who has a volume open is named. */
int adm_dry_state(Vx__NodeState wanted);
int adm_dry_preference(long wanted);

#endif
