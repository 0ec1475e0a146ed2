/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Planning for the disks of a group: which may join, which may go, which hold copies. */
#ifndef VX_VXCONFIGD_PLAN_DISK_H
#define VX_VXCONFIGD_PLAN_DISK_H

#include "vxconfigd/plan/work/plan_work.h"

/* Adds the disks that the operands from `first` on name as [MEDIA=]DEVICE. */
int plan_disk_add(struct plan_work *work, size_t first);
/* Finds the disk that the device of this operand is, if it may join the group; or adds the message. */
int plan_disk_find_free(struct plan_work *work, size_t operand, const char *device, const Vx__DiskInfo **out_disk);
/* Makes the record describe that disk, which every node must access and which gets the group's label. */
void plan_disk_take(struct plan_work *work, Vx__Dm *dm, const Vx__DiskInfo *disk);
/* Returns the subdisk that is nearest to the end of the disk, or NULL. */
const Vx__Sd *plan_disk_last_subdisk(const Vx__Config *config, const Vx__Dm *dm);
/* Removes the disks that the operands name by their media names. */
int plan_disk_remove(struct plan_work *work);
/* Disks came or went: which of them hold a copy (D23). */
void plan_disk_place_copies(struct plan_work *work);

#endif
