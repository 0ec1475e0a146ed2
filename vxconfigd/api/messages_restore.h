/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1702 to 1719 of the catalogue (messages.h): data that a volume finds on its disks. */
#ifndef VX_VXCONFIGD_API_MESSAGES_RESTORE_H
#define VX_VXCONFIGD_API_MESSAGES_RESTORE_H

/* clang-format off */
#define UNDECIDED_WAY_OUT \
	"look at each plex (see vxmend(8)), choose one with vxmend -g %s fix clean PLEX, and then " \
	"vxrecover -g %s -s copies it to the others"

/* X(name, number, exit code, format) */
#define RESTORE_MESSAGES(X) \
	X(VOLUME_UNDECIDED, 1702, INVAL, "Volume %s: was made from a backup, which cannot know which of the plexes %s " \
	  "is current; vxvol -g %s verify %s compares them; if they differ, " UNDECIDED_WAY_OUT)

/* Only the utilities print these. X(name, number, severity, exit code, format) */
#define RESTORE_CMD_MESSAGES(X) \
	X(UNDECIDED, 1710, WARNING, UNEQUAL, "Volume %s: stays stopped, because a backup cannot know which of the plexes " \
	  "%s is current, and %s; " UNDECIDED_WAY_OUT) \
	X(OLD_SIGNATURE, 1711, WARNING, INVAL, "Volume %s: its space still has the signature of %s from an earlier use; if " \
	  "you do not need that data, erase the signature (wipefs -a %s), or make volumes with init=zero")
/* clang-format on */

#endif
