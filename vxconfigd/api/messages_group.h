/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1700, 1701 and 1720 to 1749 of the catalogue (messages.h): disk groups. */
#ifndef VX_VXCONFIGD_API_MESSAGES_GROUP_H
#define VX_VXCONFIGD_API_MESSAGES_GROUP_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define GROUP_MESSAGES(X) \
	X(GROUP_NO_COORDINATOR, 1700, INVAL, \
	  "Disk group %s: vxha has no coordinator disks, because Pacemaker fences the nodes. To fence through disks, use " \
	  "fence_scsi or sbd (fencing.md)") \
	X(REMINOR_BUSY, 1701, BUSY, \
	  "Disk group %s: volume %s is being synchronized or verified; renumber the group when that has ended (vxtask list)")

/* Only the utilities print these. X(name, number, severity, exit code, format) */
#define GROUP_CMD_MESSAGES(X) \
	X(GROUP_AMBIGUOUS, 1720, ERROR, USAGE, "%s: the name is ambiguous; choose its disk group with -g: %s") \
	X(DEFAULT_GROUP_INVALID, 1721, ERROR, SYNTAX, \
	  "%s: \"%s\" is not the name of a disk group; correct the default group, or use -g") \
	X(GROUP_RESERVED, 1722, ERROR, SYNTAX, "%s: the names bootdg, defaultdg and nodg are reserved; choose another one") \
	X(GROUP_NO_CLONE_TAG, 1724, ERROR, INVAL, \
	  "-o %s: vxha cannot select clones by a tag, because only imported disks have tags. Take the other clones out of " \
	  "use with vxdisk offline, and import without this option") \
	X(GROUP_VERSION, 1725, ERROR, SYNTAX, "-T %s: the only disk group version of vxha is %s; leave the option out") \
	X(GROUP_NEWEST, 1726, INFO, INVAL, "Disk group %s: already has the newest version, %d") \
	X(DCTL_NO_HOSTID, 1727, ERROR, INVAL, "%s: the host id is the host name, and vxha needs no volboot file; use hostnamectl") \
	X(GROUP_IS_PRIVATE, 1728, NOTICE, INVAL, \
	  "Disk group %s: is private, so only this node can use it. To share it: vxdg deport %s; vxdg -s import %s")
/* clang-format on */

#endif
