/* SPDX-License-Identifier: GPL-2.0-or-later */
/* VxVM's storage specifications: the words that choose the disks for new space. */
#ifndef VX_VXCONFIGD_PLAN_STORAGE_H
#define VX_VXCONFIGD_PLAN_STORAGE_H

#include "vxconfigd/plan/work/plan_work.h"

/*
 * Reads the operands from first on: [!]DISK, [!]dm:DISK or [!]enclr:NAME. Fills out_rid
 * (VX_DISKS_MAX) with the named disks in their order, or with the ordinary ones if none is named,
 * less the excluded ones. A count of 0 stands for all ordinary disks. Returns 0 or a message.
 */
[[nodiscard]] int plan_storage_read(struct plan_work *work, size_t first, uint64_t *out_rid,
				    size_t *out_count);
/* Returns true if the disk's host is away, or if the master can access no disk of its site. */
bool plan_disk_is_in_missing_domain(const struct plan_work *work, const Vx__Dm *dm);

#endif
