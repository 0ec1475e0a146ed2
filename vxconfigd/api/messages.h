/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The numbered catalogue of messages that a user of the utilities can read.
 *
 * Printed as "vxha TOOL SEVERITY V-80-1-NUMBER text". Numbers are ours and are never used again.
 * Every message says what failed, on which object and node, why, and where it helps what to do.
 * Numbers 1100 to 1199 are said by the utilities themselves (cmd/complain.h).
 */
#ifndef VX_VXCONFIGD_MESSAGES_H
#define VX_VXCONFIGD_MESSAGES_H

#include <stdio.h>

#include "vxconfigd/api/messages_assist.h"
#include "vxconfigd/api/messages_backup.h"
#include "vxconfigd/api/messages_disk.h"
#include "vxconfigd/api/messages_group.h"
#include "vxconfigd/api/messages_instant.h"
#include "vxconfigd/api/messages_print.h"
#include "vxconfigd/api/messages_private.h"
#include "vxconfigd/api/messages_rescue.h"
#include "vxconfigd/api/messages_restore.h"
#include "vxconfigd/api/messages_relayout.h"
#include "vxconfigd/api/messages_site.h"
#include "vxconfigd/api/messages_export.h"
#include "vxconfigd/api/messages_stopped.h"
#include "vxconfigd/api/messages_group_move.h"
#include "vxconfigd/api/messages_volume.h"
#include "vxha.pb-c.h"

/* X(name, number, exit code (base/errors.h name), format) */
#define VX_MESSAGES(X) \
	PRINT_MESSAGES(X) \
	DISK_MESSAGES(X) \
	ASSIST_MESSAGES(X) \
	INSTANT_MESSAGES(X) \
	SITE_MESSAGES(X) \
	EXPORT_MESSAGES(X) \
	RELAYOUT_MESSAGES(X) \
	VOLUME_MESSAGES(X) \
	STOPPED_MESSAGES(X) \
	RESTORE_MESSAGES(X) \
	GROUP_MESSAGES(X) \
	GROUP_MOVE_MESSAGES(X) \
	PRIVATE_MESSAGES(X) \
	X(GROUP_EXISTS, 1001, EXISTS, "Disk group %s: creation failed: a disk group of that name exists") \
	X(GROUP_UNKNOWN, 1002, NOGROUP, "Disk group %s: no such disk group is imported here") \
	X(GROUP_OWNED, 1006, OWNER, \
	  "Disk group %s: import failed: it is owned by %s (%s)") \
	X(GROUP_TWICE, 1007, EXISTS, "Disk group %s: import failed: disks of two groups have that name (%s, %s); " \
				     "import one by its id (vxdg -s [-n NEW-NAME] import ID)") \
	X(GROUP_NOT_FOUND, 1008, NOGROUP, "Disk group %s: import failed: node %s sees no disk of it") \
	X(IMPORT_FAILED, 1009, INVAL, "Disk group %s: import failed: %s") \
	X(GROUP_NONE, 1003, USAGE, "No disk group given (-g GROUP)") \
	X(NAME_INVALID, 1004, SYNTAX, "\"%s\": not a valid name: 1 to 31 letters, digits, '_', '-', '.'") \
	X(NAME_EXISTS, 1005, EXISTS, "%s: an object of that name exists in disk group %s") \
	X(DISK_UNKNOWN, 1010, NOTFOUND, \
	  "Device %s: not known on node %s (vxdisk list shows the devices; disks= in vxha.conf selects which are " \
	  "scanned)") \
	X(DISK_NOT_SETUP, 1011, INVAL, "Device %s: not initialised for vxha (use: vxdisk setup %s)") \
	X(DISK_IN_USE, 1012, BUSY, "Device %s: appears to be owned by disk group %s; choose another one, or take it out first (vxdg rmdisk)") \
	X(DISK_TWICE, 1014, USAGE, "Device %s: is the same disk as %s") \
	X(DISK_DISABLED, 1017, BUSY, \
	  "Device %s: is in disk group %s, which is disabled: %s (vxdg -f destroy %s destroys the group and frees " \
	  "its disks)") \
	X(DISK_LOST, 1018, BUSY, \
	  "Device %s: disk group %s still uses it as disk %s and may write to it, although the label no longer shows " \
	  "that: restore the label (vxdisk -g %s flush DISK), or remove the disk from the group first (vxdg -g " \
	  "%s -k rmdisk %s)") \
	X(DISK_LAST_COPY, 1271, LAST, "Disk %s: holds the last accessible, up-to-date plex of volume %s (%s); mirror or " \
	  "move the volume first (-f stops the volume and gives up its data)") \
	X(DISK_LOOSE_PLEX, 1272, LAST, "Disk %s: holds the only copy of the data of the dissociated plex %s " \
	  "(vxplex -g %s -o rm dis %s removes the plex; -f gives up its data)") \
	X(DISK_REMOVED, 1273, INVAL, "Disk %s: is removed and has no device (vxdg -g %s -k adddisk %s=DEVICE)") \
	X(DISK_PRESENT, 1274, BUSY, "Disk %s: is still accessible, as device %s of node %s (first: vxdg -g %s -k rmdisk %s)") \
	X(DISK_TOO_SMALL, 1275, NOSPACE, "Device %s: has %s for data, and the subdisks of disk %s need %s") \
	X(DISK_CUT, 1276, ASSOC, "Disk %s: cannot shrink below %s, where subdisk %s ends (vxevac moves it away)") \
	X(DISK_NOT_RESIZED, 1277, INVAL, "Disk %s: was not resized: %s") \
	X(LABEL_NOT_RESTORED, 1278, INVAL, "Disk %s: its label was not restored: %s") \
	X(LABEL_LOST, 1279, BUSY, "Device %s: has lost its label, and was a disk of disk group %s (vxdisk flush %s restores " \
	  "the label; -f sets the device up anyway)") \
	X(DEVICE_OFFLINE, 1280, INVAL, "Device %s: is offline on node %s (vxdisk online %s)") \
	X(DEVICE_IN_GROUP, 1281, BUSY, "Device %s: is in use by disk group %s (first deport the group, or remove the disk " \
	  "with vxdg rmdisk or vxdg -k rmdisk)") \
	X(OWNER_NOT_CLEARED, 1282, BUSY, "Device %s: its owner was not cleared: %s") \
	X(DISK_SET_UP, 1016, BUSY, "Device %s: is being initialised (vxdisk setup): try again") \
	X(DISK_FAILING, 1015, DISKIO, "Device %s on node %s: label cannot be read (status %s)") \
	X(DISK_UNREACHABLE, 1013, NODISK, "Disk group %s: node %s does not see disk %s (%s): %s") \
	X(SIZE_INVALID, 1020, SYNTAX, "%s: not a size (examples: 200m, 5g, 4096s; without a unit: sectors)") \
	X(NO_SPACE, 1021, NOSPACE, "Disk group %s: cannot allocate space for %s: %s") \
	X(ATTR_UNKNOWN, 1022, SYNTAX, "%s: unknown attribute (known: %s)") \
	X(ATTR_INVALID, 1023, SYNTAX, "%s=%s: invalid value: %s") \
	X(VERB_UNKNOWN, 1024, USAGE, "%s: unknown operation (%s)") \
	X(USAGE, 1025, USAGE, "%s") \
	X(SIZE_RANGE, 1026, SYNTAX, "%s: not a possible size: 1 sector to 8 EiB") \
	X(LIMIT, 1027, FULL, "Disk group %s: at most %u %s are possible") \
	X(TOO_LARGE, 1028, FULL, "Disk group %s: too large for one change: name fewer objects (a change may fill a fifth of " \
	  "the private region, up to 6 MiB)") \
	X(CONFIG_FULL, 2254, FULL, "Disk group %s: the configuration may fill only a third of the private region of disk %s: remove " \
	  "objects, or replace that disk with one that has a larger privlen (vxdisk setup)") \
	X(OPTION_UNKNOWN, 1029, USAGE, "%s: option %s is not known; usage: %s") \
	X(VOLUME_UNKNOWN, 1030, NOTFOUND, "Volume %s: not found in disk group %s") \
	X(PLEX_UNKNOWN, 1032, NOTFOUND, "Plex %s: not found in disk group %s") \
	X(PLEX_LAST, 1033, LAST, "Plex %s: is the last up-to-date plex of volume %s; add or attach another mirror first") \
	X(DISK_MEDIA_UNKNOWN, 1034, NOTFOUND, "Disk %s: not found in disk group %s") \
	X(DISK_MEDIA_BUSY, 1035, ASSOC, "Disk %s: has subdisks (%s)") \
	X(STATE_INVALID, 1037, INVAL, "%s: not possible in state %s") \
	X(DISK_LAST, 1038, LAST, "Disk %s: is the last one of disk group %s (use: vxdg destroy %s)") \
	X(VOLUME_STARTED, 1039, STARTED, "Volume %s: is started already") \
	X(VOLUME_NOT_STARTED, 1051, NOTSTARTED, "Volume %s: is not started") \
	X(VOLUME_NO_PLEX, 1052, INVAL, "Volume %s: cannot be started: no plex is up to date (see vxmend(8))") \
	X(VOLUME_SET_BACK, 1095, INVAL, \
	  "Volume %s: cannot be started: all of its plexes are on stale disks and may hold old data; choose the plex " \
	  "to use (vxmend -g %s fix clean PLEX)") \
	X(PLEX_BETTER, 1073, INVAL, \
	  "Plex %s: another plex of volume %s is up to date and may hold newer data (-f chooses this plex anyway; " \
	  "the other is overwritten when it is attached again)") \
	X(PLEX_UNFINISHED, 1074, INVAL, \
	  "Plex %s: its attach has not finished or its disk is new, so it holds only part of volume %s (-f chooses it anyway)") \
	X(PLEX_NOT_OF, 1053, ASSOC, "Plex %s: is not a data plex of volume %s (vxprint -ht shows the plexes)") \
	X(NOT_CLUSTER, 1040, NOTMEMBER, "Node %s is not in a cluster: %s") \
	X(MASTER_LOST, 1041, LOST, "The master was lost; the outcome is not known yet: vxdctl outcome %s") \
	X(PEER_MISSING, 1042, NOPEER, "Disk group %s: vxconfigd is not running on node %s: nothing was changed") \
	X(NODE_REFUSED, 1043, REFUSED, "Disk group %s: refused by node %s: %s") \
	X(NODE_LEFT, 1044, ABORTED, "Disk group %s: the change was aborted, nothing was changed: %s") \
	X(WITHDRAWN, 2170, ABORTED, "The request was withdrawn, because its utility or vxconfigd had ended") \
	X(RECONFIG, 1045, RECONF, "Cluster reconfiguration in progress: try again") \
	X(COPIES_LOST, 1046, MINORITY, "Disk group %s: the change was not stored on enough disks: %s") \
	X(NO_FENCING, 1047, NOFENCE, "Disk group %s: not imported: fencing was not enabled in Pacemaker when node %s joined") \
	X(ACTIVATION_CONFLICT, 1050, BUSY, "Disk group %s: activation %s conflicts with %s on node %s") \
	X(IO_FAILED, 1060, DISKIO, "%s (on node %s)") \
	X(PLEX_STAYS, 1062, INVAL, \
	  "Plex %s: stays detached (%s): %s; volume %s continues on its other plexes (vxplex -g %s -o rm dis %s " \
	  "removes the plex)") \
	X(REATTACH_NO_DISK, 1230, NOTFOUND, \
	  "%s: neither a disk of disk group %s nor the device of one on node %s (vxdisk list shows both names)") \
	X(REATTACH_STAYS, 1231, INVAL, "Plex %s: cannot be reattached: %s") \
	X(VOLUME_NO_SOURCE, 1075, INVAL, \
	  "Volume %s: no plex was attached: node %s cannot access any up-to-date plex (disk %s); try again when that " \
	  "disk is back. Keep the detached plexes: if the disk is permanently lost, they hold the only remaining " \
	  "data (vxmend(8))") \
	X(VOLUME_STOP_FIRST, 1076, STARTED, "Volume %s: is started (first: vxvol -g %s stop %s)") \
	X(GROUP_IMPORTED, 1063, EXISTS, "Disk group %s: import failed: it is imported already%s") \
	X(PLEX_LOCAL, 1087, LOCAL, "Disk group %s: not detached (diskdetpolicy=local): node %s %s") \
	X(TWICE, 1064, USAGE, "%s: is given twice") \
	X(RECORD_UNKNOWN, 1067, NOTFOUND, "%s: not found in any imported disk group") \
	X(RECORD_UNKNOWN_IN, 1068, NOTFOUND, "%s: not found in disk group %s") \
	X(WAITS, 1069, TIMEOUT, "waits for %s") \
	X(REMOVE_WHAT, 1065, USAGE, \
	  "remove: \"%s\" is not volume, mirror or log; usage: vxassist -g %s remove volume|mirror|log VOLUME") \
	X(POLICY_UNKNOWN, 1066, SYNTAX, "%s: not a read policy: round VOLUME, select VOLUME, siteread VOLUME, or prefer VOLUME PLEX") \
	X(DESCRIPTION_INVALID, 1340, INVAL, "%s; nothing was made") \
	X(SPACE_TAKEN, 1341, BUSY, \
	  "Subdisk %s: its space on disk %s is used by subdisk %s (%s) now; nothing was made") \
	X(SUBDISK_UNKNOWN, 1342, NOTFOUND, "Subdisk %s: not found in disk group %s") \
	X(RECORD_ASSOCIATED, 1343, ASSOC, "%s: belongs to %s %s (%s)") \
	X(RECORD_HAS_PARTS, 1344, ASSOC, "%s: has %s (vxedit -g %s -r rm %s removes them too)") \
	X(BUILD_REFUSED, 1346, INVAL, "%s: %s") \
	X(RESTORE_REFUSED, 1350, INVAL, "Disk group %s: not restored: %s") \
	X(RESTORE_DISK, 1351, NODISK, "Disk group %s: not restored: disk %s: %s") \
	X(RESTORE_FAILED, 1352, DISKIO, \
	  "Disk group %s: the restore is incomplete: %s; remove the cause and repeat vxconfigrestore -c") \
	X(BACKUP_FAILED, 1353, DISKIO, "Node %s cannot write backups of the configuration: %s") \
	X(PLEX_SHORT, 1081, INVAL, "Plex %s: is too short for volume %s") \
	X(LOG_UNMIRRORED, 1082, INVAL, "Volume %s: has one plex: a log serves mirrored volumes only (vxassist -g %s mirror %s), or snapshots (vxsnap prepare)") \
	X(PLEX_IN_USE, 1091, ASSOC, "Plex %s: belongs to volume %s; choose a dissociated plex") \
	X(PLEX_IS_LOG, 1092, INVAL, "Plex %s: is a log, holds no data") \
	X(PLEX_FEW, 1083, LAST, "Volume %s: has too few %s that can be removed%s") \
	X(RESIZE_LEN, 1084, INVAL, "Volume %s: is %s long: %s needs %s than that") \
	X(RESIZE_ATTACH, 1085, BUSY, \
	  "Volume %s: plex %s is being attached: try again when that has finished (vxtask list)") \
	X(SHRINK_LOSES, 1086, INVAL, \
	  "Volume %s: the data beyond %s would be lost: shrink the file system first, then use -f") \
	X(SPACE_PROTOCOL, 1250, INVAL, "Disk group %s: the cluster runs protocol %u, %s needs %u (vxdctl upgrade, once every " \
		"node has the newer program)") \
	X(DISK_FLAGS, 1251, INVAL, "Disk %s: a spare cannot also be reserved or excluded from hot relocation; set the other " \
		"flag to off in the same command") \
	X(TAG_INVALID, 1252, SYNTAX, "Not a valid tag: %s") \
	X(TAG_UNKNOWN, 1253, NOTFOUND, "Disk %s: has no tag %s (vxdisk -g %s listtag)") \
	X(MIRROR_ACROSS, 1254, INVAL, "Volume %s: its mirrors must lie on disks with different values of tag %s, but %s") \
	X(MOVE_NO_SPACE, 1255, NOSPACE, "Subdisk %s of volume %s: cannot be moved: %s") \
	X(MOVE_REFUSED, 1256, INVAL, "Subdisk %s: cannot be moved: %s") \
	X(MOVE_NOTHING, 1257, NOTFOUND, "%s: nothing to move: %s") \
	X(MOVE_PLEX, 1258, BUSY, "Plex %s: is the temporary plex of a move in volume %s; wait for its end, or abort it " \
		"(vxtask list)") \
	X(RECLAIM_USED, 1800, BUSY, "Disk %s: its free space has changed meanwhile: run the command again") \
	X(VERIFY_ONE, 1096, LAST, "Volume %s: has only one up-to-date plex: there is nothing to compare it with") \
	X(VERIFY_SOURCE, 2040, INVAL, "Plex %s: is no up-to-date mirror of volume %s, so a repair cannot copy it (vxprint -g %s -ht %s)") \
	X(CHECKSUMS_NO_LOG, 2041, INVAL, "Volume %s: has no log, which would hold its checksums (vxsnap -g %s prepare %s adds one)") \
	X(VERIFY_BUSY, 1097, BUSY, "Volume %s: its plexes are being compared already, or will be when its resync has ended (vxtask list)") \
	X(VERIFY_NEEDSYNC, 1098, INVAL, \
	  "Volume %s: its plexes are out of sync because its recovery was aborted (vxrecover -g %s %s)") \
	X(VOLUME_LAYERED, 1093, INVAL, "Volume %s: is layered: its mirrors are plexes of its subvolumes (vxprint -g %s -ht %s)") \
	X(SUBVOLUME, 1094, INVAL, "Volume %s: is a subvolume of volume %s: name that layered volume instead") \
	X(SNAP_NO_MIRROR, 1400, INVAL, "Volume %s: has %zu snapshot mirrors, and this needs %zu (vxassist -g %s snapstart %s adds one)") \
	X(SNAP_NOT_READY, 1401, BUSY, "Volume %s: snapshot mirror %s is still being synchronized (vxassist -g %s snapwait %s)") \
	X(SNAP_DETACHED, 1402, INVAL, "Volume %s: snapshot mirror %s is detached (vxrecover -g %s %s attaches it)") \
	X(SNAP_NOT_SNAPSHOT, 1403, INVAL, "Volume %s: is not a snapshot%s%s (vxsnap -g %s list)") \
	/* Releases have used 1061, 1080, 1208, 1232, 1270, 1345, 1404, 1501 and 1754. */ \
	X(SNAP_LAYERED, 1405, INVAL, "Volume %s: layered volumes have only instant snapshots (vxsnap make with cachesize= or snapvol=), and subvolumes none") \
	X(SNAP_SHORT, 1406, INVAL, \
	  "Volume %s: is shorter than volume %s; grow the snapshot first (vxassist -g %s growto %s %llu)") \
	X(SNAP_EXIST, 1407, BUSY, "Volume %s: %s %s still depends on it (%s)") \
	X(SNAP_RECOVERY_STOPPED, 1408, BUSY, \
	  "Volume %s: no snapshot was taken: its plexes may differ, and their resynchronization is %s") \
	X(SNAP_TUPLE, 1409, SYNTAX, "%s: %s; the form is source=VOLUME/newvol=NAME[/plex=PLEX,...|/nmirror=NUMBER|/cache=CACHE|/cachesize=SIZE], " \
	  "or source=VOLUME/snapvol=VOLUME") \
	X(NODE_NOT_YET, 1410, AGAIN, "Disk group %s: refused by node %s for now: %s; try again") \
	X(UPGRADE, 1071, INVAL, "The protocol was not raised: %s") \
	X(QUEUE_FULL, 1072, FULL, \
	  "Disk group %s: too many changes are queued (at most %u, and %u from one node): try again later") \
	X(MEMORY_UNKNOWN, 1088, NOGROUP, "%s: node %s remembers no disk group of that name or id (vxdctl remembered)") \
	X(MEMORY_TWICE, 1089, EXISTS, "%s: node %s remembers several disk groups of that name: give the id (%s, %s ...)") \
	X(MEMORY_USED, 1090, BUSY, "Disk group %s: not forgotten on node %s: %s") \
	X(DISK_UNFIT, 1201, INVAL, "Device %s: %s (vxdisk -f setup %s overwrites it)") \
	X(DISK_NOT_SHARED, 1202, NODISK, "Device %s of node %s: node %s, the master, does not see disk %s") \
	X(UDID_REFUSED, 1203, INVAL, "Device %s: its identity was not updated: %s") \
	X(UDID_ORIGINAL, 1204, BUSY, "Device %s: its identity was not updated: node %s has the disk itself, as device %s") \
	X(IMPORT_COPIES, 1205, NOGROUP, "Disk group %s: import failed: node %s sees only copies of its disks; device %s %s. " \
		"If the copies replace the disks for good: vxdg -s -o useclonedev=on import %s (with -o updateid -n NEW-NAME " \
		"they become a group of their own)") \
	X(IMPORT_MIXED, 1206, INVAL, "Disk group %s: import failed: device %s is one of its disks, and %s a copy; to replace " \
		"single disks by their copies use vxdisk updateudid") \
	X(IMPORT_TWO_COPIES, 1207, INVAL, "Disk group %s: import failed: devices %s and %s are both copies of disk %s; leave " \
		"one set of copies visible, or choose each with vxdisk updateudid") \
	X(SECTOR_SIZE, 1209, INVAL, \
	  "Volume %s: has a fixed sector size of %u bytes, and disk %s cannot write less than %u; use a disk with " \
	  "smaller sectors, or copy the data to a new volume on this one") \
	X(SCAN_LIMIT, 1210, FULL, "Node %s: %zu paths were not read, because a scan reads at most %d; let disks = in " \
		"vxha.conf match one link for each disk") \
	X(IMPORT_NAME_TAKEN, 1211, EXISTS, "Disk group %s: import failed: another disk group named %s is imported " \
		"(-n NEW-NAME imports it under another name)") \
	X(HOLD_TAKEN, 1220, OPEN, "Volume %s: cannot be held: %s") \
	X(HOLD_FAILED, 1221, INVAL, "Volume %s: %s failed: %s") \
	X(INTERNAL, 1099, PROTO, "%s")

enum vx_message_id {
#define VX_MESSAGE_ENUM(name, number, code, format) MSG_##name = number,
	VX_MESSAGES(VX_MESSAGE_ENUM)
#undef VX_MESSAGE_ENUM
};

/* The formats as constants, so that the compiler checks the arguments of message_add(). */
#define VX_MESSAGE_FORMAT(name, number, code, format) static const char MSG_##name##_FORMAT[] = format;
VX_MESSAGES(VX_MESSAGE_FORMAT)
#undef VX_MESSAGE_FORMAT

/*
 * Adds the message, formatted as the catalogue says, to reply (severity ERROR) and sets
 * reply->exit_code. A text that is longer than VX_REASON_MAX is cut. Returns the negative error of
 * the message (base/errors.h). reply's memory is from malloc. id is the name of a message (MSG_...).
 */
int message_add(Vx__Reply *reply, const char *tool, enum vx_message_id id, ...);
#define message_add(reply, tool, id, ...)                               \
	(0 ? snprintf(NULL, 0, id##_FORMAT, ##__VA_ARGS__) :            \
	     (message_add)((reply), (tool), (id), ##__VA_ARGS__))

#endif
