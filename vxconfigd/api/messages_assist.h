/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1600 to 1649 of the catalogue (messages.h): vxassist and vxmirror. */
#ifndef VX_VXCONFIGD_API_MESSAGES_ASSIST_H
#define VX_VXCONFIGD_API_MESSAGES_ASSIST_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define ASSIST_MESSAGES(X) \
	X(VOLUME_EXISTS, 1600, EXISTS, "Cannot create volume %s: Record already exists in disk group %s") \
	X(NO_RAID5, 1601, INVAL, "%s") \
	X(STORAGE_CLASS, 1602, SYNTAX, \
	  "%s: vxha does not know this class of storage; name disks, site:NAME, or enclr:NAME for the disks with the tag enclosure=NAME") \
	X(STORAGE_ENCLOSURE, 1603, NOTFOUND, \
	  "%s: no disk of disk group %s is in that enclosure (vxdisk settag DISK enclosure=NAME puts it there)") \
	X(STORAGE_NONE, 1604, NOSPACE, "Disk group %s: cannot allocate space: the command leaves no disk that may be used") \
	X(VOLUME_TAG_UNKNOWN, 1605, NOTFOUND, "Volume %s: has no tag %s (vxassist -g %s listtag)") \
	X(NEW_SPACE_ZEROING, 1640, BUSY, "Volume %s: its new space is being filled with zeroes; try again when that has ended (vxrecover -g %s -s %s waits for it)") \
	X(GROWTH_ZEROES_CUT, 1641, INVAL, "Volume %s: has shrunk within the last day, and this command would fill what was cut off with zeroes; give vxassist init=active to get that data back, or -f if it may go") \
	X(NEW_SPACE_UNDECIDED, 1642, INVAL, "Volume %s: nothing tells any more which of its new space was zeroed, so that may show old data of other volumes; vxvol -g %s init active %s accepts that (vxvol(8) has the other ways)") \
	X(VOLUME_ZEROING, 1606, BUSY, "Volume %s: is being filled with zeroes; try again when that has ended (vxtask list)")

/* Only the utilities print these. X(name, number, severity, exit code, format) */
#define ASSIST_CMD_MESSAGES(X) \
	X(ASSIST_LACKS, 1620, ERROR, INVAL, "%s: vxha has no %s; %s") \
	X(ASSIST_USETYPE, 1621, ERROR, INVAL, "Volume %s: has the usage type %s, and -U limits the command to %s") \
	X(SYNC_ENDED, 1622, ERROR, ABORTED, "Volume %s: its %s did not finish: %s") \
	X(SYNC_GOES_ON, 1623, WARNING, ABORTED, \
	  "Volume %s: the command no longer waits, but the %s goes on (vxtask list shows it)") \
	X(MIRROR_NOTHING, 1624, NOTICE, INVAL, "%s %s: has no volume without a mirror") \
	X(LENGTH_IN_SECTORS, 1625, NOTICE, INVAL, \
	  "Volume %s: the length %s has no unit, so it counts sectors and is only %s. For MiB, type %sm") \
	X(VOLUME_PATH, 1626, NOTICE, INVAL, "%s: is the path of a device; name the volume as \"-g %.*s %s\"")
/* clang-format on */

#endif
