/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 2300 to 2319 of the catalogue (messages.h): vxrescue. */
#ifndef VX_VXCONFIGD_API_MESSAGES_RESCUE_H
#define VX_VXCONFIGD_API_MESSAGES_RESCUE_H

/* clang-format off */
/* Only the utility prints these. X(name, number, severity, exit code, format) */
#define RESCUE_CMD_MESSAGES(X) \
	X(RESCUE_NO_CONF, 2300, ERROR, SYNTAX, "%s; name the devices instead") \
	X(RESCUE_DEVICE, 2301, WARNING, DISKIO, "Device %s: is left out: %s") \
	X(RESCUE_NO_DISKS, 2302, ERROR, NOGROUP, "none of the %zu devices is a disk of a disk group; name the disks, or images of them") \
	X(RESCUE_NO_GROUP, 2303, ERROR, NOGROUP, "Disk group %s: is on none of the devices (vxrescue list shows what is)") \
	X(RESCUE_GROUP_TWICE, 2304, ERROR, INVAL, "Disk group %s: several groups have that name; give the id %s or %s in its place") \
	X(RESCUE_UNREADABLE, 2305, ERROR, CORRUPT, "Disk group %s: cannot be read: %s") \
	X(RESCUE_IN_USE, 2306, WARNING, BUSY, "Disk group %s: may be in use on %s, or was in use at a crash; " \
	  "the copy of a volume that is being written is inconsistent") \
	X(RESCUE_WAS_USED, 2307, WARNING, BUSY, "Disk group %s: is in use, because its disks were written during the copy; " \
	  "stop the cluster and copy again, unless nothing has changed the volume") \
	X(RESCUE_MINORITY, 2308, WARNING, MINORITY, "Disk group %s: only %zu of its %zu configuration copies can be read; " \
	  "if it went on without these disks, the missing ones have newer data") \
	X(RESCUE_STAGED, 2309, WARNING, BUSY, "Disk group %s: volume %s is not shown, because its move between disk groups " \
	  "was interrupted; an import of both groups ends that move") \
	X(RESCUE_REFUSED, 2310, ERROR, INVAL, "Volume %s: is not copied: %s") \
	X(RESCUE_OUTDATED, 2311, WARNING, STALE, "Plex %s: is %s, so the copy may have old data, or a mixture of old and new") \
	X(RESCUE_TARGET, 2313, ERROR, INVAL, "Target %s: is not written: %s") \
	X(RESCUE_WRITE, 2314, ERROR, DISKIO, "Target %s: the copy is incomplete, because it cannot be written: %s") \
	X(RESCUE_LOST_RANGE, 2315, WARNING, DISKIO, "Volume %s: no mirror can supply the %llu sectors from sector %llu on") \
	X(RESCUE_LOST, 2316, ERROR, DISKIO, "Volume %s: the copy has zeroes in place of %llu sectors that cannot be read; " \
	  "check its file system, or restore the rest from a backup") \
	X(RESCUE_DAMAGED, 2317, WARNING, CORRUPT, "Device %s: its configuration copy is not used: %s")
/* clang-format on */

#endif
