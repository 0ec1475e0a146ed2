/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which disks are thin LUNs, and vxdisk -o thin list. */
#ifndef VX_CMD_DISK_THIN_H
#define VX_CMD_DISK_THIN_H

#include "vxconfigd/cmd/disk/print_disk.h"

enum thin_kind {
	THIN_NO,
	THIN_ONLY,	  /* It takes discards, but does not promise zeroes afterwards (V9). */
	THIN_RECLAIMABLE, /* A disk that is a file counts as one. */
};

enum thin_kind thin_kind_of(const Vx__DiskInfo *disk);
void print_thin_list(const Vx__Reply *reply, const struct disk_choice *choice, bool is_json,
		     bool header, FILE *out);

#endif
