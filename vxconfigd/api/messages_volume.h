/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1650 to 1699 of the catalogue (messages.h): volumes and plexes. */
#ifndef VX_VXCONFIGD_API_MESSAGES_VOLUME_H
#define VX_VXCONFIGD_API_MESSAGES_VOLUME_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define VOLUME_MESSAGES(X) \
	X(PLEX_OFFLINE, 1650, INVAL, "Plex %s: is offline (first: vxmend -g %s on %s)") \
	X(PLEX_OTHER_VOLUME, 1651, ASSOC, "Plex %s: does not belong to volume %s, which the option names") \
	X(RENAME_REFUSED, 1652, INVAL, "%s: was not renamed: %s") \
	X(NO_VOLUME_ATTRIBUTES, 1653, NOTFOUND, "%s: is no volume, and only volumes have an owner, a mode and a comment") \
	X(GUARD_SOURCE, 1654, LAST, "Plex %s: would be overwritten, but node %s cannot access disk %s, which has the up-to-date " \
	  "plex of volume %s; try again when the disk is back (if it is lost, vxmend fix clean chooses an older plex)") \
	X(GUARD_SNAPSHOT, 1655, LAST, "Snapshot %s: is kept, because node %s cannot access disk %s, which has the up-to-date " \
	  "plex of volume %s; try again when the disk is back (if it is lost: vxsnap -g %s restore %s source=%s)") \
	X(HARM_CONTENT, 2250, INVAL, "%s %s: holds %s, which this command would %s; check the name, and give -f if " \
	  "that data may go") \
	X(HARM_UNREAD, 2251, INVAL, "%s %s: node %s cannot tell whether it holds data that this command would %s, because " \
	  "%s; try again, or give -f if its data may go") \
	X(HARM_SNAPSHOT, 2252, INVAL, "Volume %s: is not overwritten, because %s") \
	X(GUARD_LENGTH, 1656, LAST, "Volume %s: is shorter than snapshot %s, whose end would be lost; grow the volume first " \
	  "(vxassist -g %s growto %s %llu)") \
	X(GUARD_LAST, 1657, LAST, "Plex %s: is the last up-to-date plex of volume %s that node %s can access, because disk %s " \
	  "is missing; try again when the disk is back, or add a mirror first") \
	X(GUARD_MIRRORS, 1658, LAST, "Volume %s: would be left with %u of its %u mirrors; add a mirror first " \
	  "(vxassist -g %s mirror %s)") \
	X(GUARD_SOUND, 1660, LAST, "Plex %s: is the last up-to-date mirror of volume %s that is on no failing disk; " \
	  "add a mirror first, or remove the one on disk %s") \
	X(GUARD_HOLES, 1661, LAST, "Plex %s: would be overwritten from volume %s, which has lost the sectors %.200s; " \
	  "save what you need, and repeat with -f") \
	X(GUARD_DISK, 1659, LAST, "Disk %s: has plex %s, which may hold the newest data of volume %s; choose a plex first " \
	  "(vxmend -g %s fix clean PLEX), or remove the volume")

/* Only the utilities print these. X(name, number, severity, exit code, format) */
#define VOLUME_CMD_MESSAGES(X) \
	X(COPY_GOES_ON, 1680, WARNING, ABORTED, \
	  "no longer waiting: the copy is not known to be complete and continues in the background (vxtask list " \
	  "shows it, vxtask monitor waits for it, vxtask abort ends it)") \
	X(COPY_FAILED, 1681, ERROR, INVAL, "Volume %s: the copy to %s%s is not complete: %s (vxprint -g %s -ht %s)") \
	X(RESYNC_FAILED, 1682, ERROR, INVAL, "Volume %s: its plexes are not in sync: %s (vxrecover -g %s -s %s)") \
	X(SOURCE_UNREADABLE, 1684, ERROR, LAST, "Volume %s: is not copied, and nothing was changed: disk %s cannot read a " \
	  "sector in the MiB from sector %llu on, which the target may still have; save what you need, and repeat with -f") \
	X(RECORD_TYPE, 1683, ERROR, NOTFOUND, "%s: is a %s, and the options select other types (add -%c)")
/* clang-format on */

#endif
