/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Planning for vxedit rename. */
#ifndef VX_VXCONFIGD_PLAN_RENAME_H
#define VX_VXCONFIGD_PLAN_RENAME_H

#include "vxconfigd/plan/plan_work.h"

int plan_rename(struct plan_work *work);

#endif
