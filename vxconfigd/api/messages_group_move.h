/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1850 to 1899 of the catalogue (messages.h): moves between disk groups. */
#ifndef VX_VXCONFIGD_API_MESSAGES_GROUP_MOVE_H
#define VX_VXCONFIGD_API_MESSAGES_GROUP_MOVE_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define GROUP_MOVE_MESSAGES(X) \
	X(GROUP_MOVE_OBJECT, 1850, NOTFOUND, "%s: disk group %s has no disk or top-level volume of that name (vxprint -g %s)") \
	X(GROUP_MOVE_ENTANGLED, 1851, ASSOC, \
	  "Disk group %s: %s %s would have to move too, because only whole disks and whole volumes move. Name it, or use " \
	  "-o expand (vxdg -o expand listmove shows what moves then)") \
	X(GROUP_MOVE_LAST, 1852, LAST, \
	  "Disk group %s: no accessible disk would be left for its configuration. Leave one, or move everything with vxdg join") \
	X(GROUP_MOVE_VOLUME, 1853, BUSY, "Volume %s: cannot leave disk group %s: %s") \
	X(GROUP_MOVE_NAME, 1854, EXISTS, \
	  "%s: disk groups %s and %s would both bring an object of that name; rename one (vxedit -g %s rename %s NEW-NAME)") \
	X(GROUP_MOVE_MISMATCH, 1855, INVAL, "Disk group %s: cannot take the objects of %s: %s") \
	X(GROUP_MOVE_SAME, 1856, USAGE, "Disk group %s: the source and the target must be different groups") \
	X(GROUP_MOVE_MIXED, 1857, INVAL, \
	  "Disk groups %s and %s: one is shared and the other private. Deport one, and import it like the other") \
	X(GROUP_MOVE_PENDING, 1858, BUSY, \
	  "Disk group %s: cannot be changed in this way while the %s from %s to %s is pending (vxdg recover %s finishes it)") \
	X(GROUP_MOVE_WAITS, 1859, BUSY, "The %s from disk group %s to %s is pending: %s") \
	X(GROUP_MOVE_DISK, 1860, NODISK, \
	  "Disk %s: cannot leave disk group %s, because node %s cannot write it. Repair its path, or give it up first " \
	  "(vxdg -g %s -k rmdisk %s)") \
	X(GROUP_MOVE_UNDONE, 1861, INVAL, \
	  "The %s from disk group %s to %s was undone, because a group has changed meanwhile; type the command again") \
	X(GROUP_MOVE_UNFINISHED, 1862, BUSY, \
	  "Disk group %s: the move has begun and is not finished. vxconfigd goes on with it as soon as it can, and " \
	  "vxdg recover %s says what it waits for")
/* clang-format on */

#endif
