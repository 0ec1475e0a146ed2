/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The listings of vxdisk in the forms that tools for VxVM parse. */
#ifndef VX_CMD_PRINT_DISK_VXVM_H
#define VX_CMD_PRINT_DISK_VXVM_H

#include "vxconfigd/cmd/disk/print_disk.h"

struct disk_list_form {
	bool header;
	bool native; /* -e: with the kernel's name */
};

/* A deported group is in parentheses. */
void print_disk_vxvm_list(const Vx__Reply *reply, const struct disk_choice *choice,
			  const struct disk_list_form *form, FILE *out);
/* vxdisk -s list, -p list, and path. */
void print_disk_vxvm_summary(const Vx__Reply *reply, const struct disk_choice *choice, FILE *out);
void print_disk_vxvm_properties(const Vx__Reply *reply, const struct disk_choice *choice,
				FILE *out);
void print_disk_vxvm_paths(const Vx__Reply *reply, const struct disk_choice *choice, bool header,
			   FILE *out);
/* The last lines of vxdisk list DEVICE. */
void print_disk_vxvm_multipathing(const Vx__DiskInfo *disk, FILE *out);

#endif
