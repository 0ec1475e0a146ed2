/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1550 to 1599 of the catalogue (messages.h): devices and their paths. */
#ifndef VX_VXCONFIGD_API_MESSAGES_DISK_H
#define VX_VXCONFIGD_API_MESSAGES_DISK_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define DISK_MESSAGES(X) \
	X(NOT_BUILT, 1550, USAGE, "vxha has no %s; %s") \
	X(DMP_UNKNOWN, 1551, NOTFOUND, "No path or device has %s=%s (vxdmpadm getsubpaths lists them)") \
	X(DISK_LOCKED, 1552, BUSY, "Device %s: belongs to disk group %s, which is locked by host %s. Deport the group there. " \
	  "If that host no longer uses the disk, clear the lock with \"vxdisk clearimport %s\", or erase the label with \"vxdiskunsetup -C\"")

/* Only the utilities print these. X(name, number, severity, exit code, format) */
#define DISK_CMD_MESSAGES(X)
/* clang-format on */

#endif
