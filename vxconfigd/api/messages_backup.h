/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 2100 to 2118 of the catalogue (messages.h): vxbackup. */
#ifndef VX_VXCONFIGD_API_MESSAGES_BACKUP_H
#define VX_VXCONFIGD_API_MESSAGES_BACKUP_H

/* clang-format off */
/* Only the utility prints these. X(name, number, severity, exit code, format) */
#define BACKUP_CMD_MESSAGES(X) \
	X(IMAGE_DIRECTORY, 2100, ERROR, NOTFOUND, "Directory %s: cannot be used: %s (make or mount it first)") \
	X(IMAGE_LOCKED, 2101, ERROR, BUSY, "Directory %s: another vxbackup is using it, perhaps on another node; try again later") \
	X(IMAGE_NO_JOB, 2102, ERROR, USAGE, "Directory %s: has no backups; mount it, or begin with " \
	  "vxbackup -g GROUP make DIRECTORY VOLUME ...") \
	X(IMAGE_NO_BACKUP, 2103, ERROR, NOTFOUND, "Directory %s: has no %s (vxbackup list shows the backups)") \
	X(IMAGE_DROPS, 2104, ERROR, INVAL, "Directory %s: has backups of %s/%s, which the rotation would remove; name that " \
	  "volume too, use another directory, or give -f if it is gone or renamed") \
	X(IMAGE_FAILED, 2105, ERROR, DISKIO, "Volume %s: is not backed up to %s: %s; the earlier backups are unchanged") \
	X(IMAGE_SNAPSHOT_STAYS, 2106, WARNING, OPEN, "Snapshot %s: is no longer needed; the next backup tries to remove it again") \
	X(IMAGE_DAMAGED, 2107, ERROR, CORRUPT, "Backup %lld: is damaged: %s: %s; vxbackup list shows the good ones, which " \
	  "backup=NUMBER selects") \
	X(IMAGE_NOT_EQUAL, 2108, ERROR, UNEQUAL, "%s: is not shown to equal the snapshot %s: %s (vxbackup -o full make begins " \
	  "a new chain)") \
	X(IMAGE_NOT_RESTORED, 2109, ERROR, INVAL, "Volume %s: is not restored: %s") \
	X(IMAGE_HALF_RESTORED, 2110, ERROR, DISKIO, "Volume %s: is only partly restored: %s; repeat the command") \
	X(IMAGE_NOT_ACTIVE, 2111, ERROR, INVAL, "Disk group %s: is not activated on this node; use another node, or vxdg set " \
	  "activation=") \
	X(IMAGE_WORD, 2112, ERROR, USAGE, "-o %s: the operation %s does not take that word (vxbackup --help)") \
	X(IMAGE_MIRRORS_UNKNOWN, 2113, WARNING, INVAL, "Volume %s: backup %lld does not record the number of mirrors%s, so " \
	  "the new volume is not mirrored, unless its disk group mirrors by default; mirror it with: vxassist -g %s mirror %s " \
	  "nmirror=%lld layout=log") \
	X(IMAGE_DIFFERS, 2115, WARNING, INVAL, "Volume %s: differs from the original: %s") \
	X(IMAGE_OTHER_VOLUME, 2116, ERROR, INVAL, "Directory %s: has backups of an earlier %s/%s, and this one was not restored " \
	  "from them under this name; if its data are the right ones, give -f to back it up as it is, or use another directory; " \
	  "otherwise overwrite it first (vxbackup -f restore)") \
	X(IMAGE_OTHERS_STAY, 2117, WARNING, INVAL, "Directory %s: keeps the backups of an earlier disk group or volume; " \
	  "remove them when you no longer need them: vxbackup -f prune %s") \
	X(IMAGE_NO_ROOM, 2118, ERROR, NOSPACE, "Volume %s: is not compared: its changes since the backup need %llu MiB of free " \
	  "space in %s; set TMPDIR to a larger directory, or make a backup first") \
	X(IMAGE_MIRRORS_FEWER, 2114, WARNING, INVAL, "Volume %s: gets only %lld of its %lld mirrors, for lack of disks or " \
	  "space; add a disk, and then: vxassist -g %s mirror %s nmirror=%lld layout=log")
/* clang-format on */

#endif
