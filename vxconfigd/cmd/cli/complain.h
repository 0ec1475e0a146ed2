/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Messages of the utilities on stderr: "vxha TOOL SEVERITY V-80-1-NUMBER text".
 *
 * Most messages come ready from vxconfigd (vxconfigd/api/messages.h). Those that a utility says
 * itself are here: numbers 1101 to 1199 of the same catalogue, never used again.
 */
#ifndef VX_CMD_COMPLAIN_H
#define VX_CMD_COMPLAIN_H

#include <stdio.h>

#include "vxconfigd/api/messages.h"
#include "vxha.pb-c.h"

/* X(name, number, severity, exit code (base/errors.h name), format) */
#define CMD_MESSAGES(X) \
	PRINT_CMD_MESSAGES(X) \
	DISK_CMD_MESSAGES(X) \
	ASSIST_CMD_MESSAGES(X) \
	VOLUME_CMD_MESSAGES(X) \
	RESTORE_CMD_MESSAGES(X) \
	GROUP_CMD_MESSAGES(X) \
	BACKUP_CMD_MESSAGES(X) \
	RESCUE_CMD_MESSAGES(X) \
	X(HOOK_FAILED, 1161, WARNING, INVAL, "Hook %s: failed for the event %s: %s") \
	X(NOTIFY_TIMEOUT, 1162, ERROR, TIMEOUT, "only %u of %u events came within %u seconds") \
	X(METRICS_WHOLE, 1163, ERROR, USAGE, "--prometheus prints all metrics, and takes no name and no option but --output") \
	X(NO_DAEMON, 1101, ERROR, NODAEMON, \
	  "vxconfigd is not running on this node (it starts with the cluster: see `pcs status`, " \
	  "resource vxclust; by hand: vxconfigd)") \
	X(NO_ACCESS, 1102, ERROR, IPC, \
	  "no access to vxconfigd: only root and members of group vxha may use it") \
	X(NO_ANSWER, 1103, ERROR, IPC, "vxconfigd did not answer within %u seconds") \
	X(BROKEN, 1104, ERROR, IPC, \
	  "the connection to vxconfigd broke before its answer: try again") \
	X(ASKING, 1105, WARNING, LOST, \
	  "no final answer from vxconfigd: asking it for the outcome of %s") \
	X(NO_EFFECT, 1990, NOTICE, SYNTAX, "%s has no effect: %s") \
	X(COMMITTED, 1106, NOTICE, LOST, "the change was committed") \
	X(NOT_COMMITTED, 1107, ERROR, ABORTED, "the transaction was aborted: nothing was changed") \
	X(UNKNOWN, 1108, ERROR, LOST, \
	  "the outcome is not known: it may or may not take effect; ask again: vxdctl outcome %s") \
	X(INTERRUPTED, 1109, WARNING, LOST, \
	  "interrupted; the request is withdrawn unless it has begun: vxdctl outcome %s shows how it ended") \
	X(NO_MEANING, 1110, ERROR, PROTO, "vxconfigd's answer was not understood: %s") \
	X(OPTION_UNKNOWN, 1111, ERROR, USAGE, "%s: unknown option (%s --help lists them)") \
	X(OPTION_NO_ARGUMENT, 1112, ERROR, USAGE, "option %s needs an argument") \
	X(OPTION_NEEDS_NONE, 1113, ERROR, USAGE, "option %s takes no argument") \
	X(VERB_NONE, 1114, ERROR, USAGE, "no operation given; one of: %s") \
	X(OPERAND_MISSING, 1115, ERROR, USAGE, "%s: too few operands; usage: %s") \
	X(OPERAND_TOO_MANY, 1116, ERROR, USAGE, "%s: too many operands from \"%s\" on; usage: %s") \
	X(WORDS_TOO_MANY, 1117, ERROR, USAGE, "too many words: at most %u") \
	X(WORD_EMPTY, 1118, ERROR, SYNTAX, "an empty word is not a name") \
	X(GROUP_NOT_USED, 1119, ERROR, USAGE, "%s: takes no -g option") \
	X(GROUP_WHICH, 1120, ERROR, USAGE, "%s: no disk group given; usage: %s") \
	X(NUMBER_INVALID, 1121, ERROR, SYNTAX, \
	  "option --%s: \"%s\" is not a number from %u to %u") \
	X(NODE_UNKNOWN, 1124, ERROR, NOTFOUND, \
	  "Node %s: no node of that name has reported (vxclustadm nidmap lists the nodes)") \
	X(NODE_SILENT, 1125, WARNING, IPC, "Node %s: no report: %s") \
	X(OUTPUT, 1126, ERROR, FULL, "cannot write the output: %s") \
	X(HANGS, 1127, ERROR, IPC, \
	  "vxconfigd of this node does not accept the connection: it hangs or was paused; no request was sent " \
	  "(vxconfigd -k restarts it)") \
	X(WORD_TOO_LONG, 1128, ERROR, SYNTAX, "%.40s...: longer than %u bytes") \
	X(OPTION_TWICE, 1129, ERROR, USAGE, "option --%s is given twice") \
	X(OPTION_NOT_HERE, 1130, ERROR, USAGE, "%s: takes no option --%s") \
	X(OPTION_NEEDS, 1131, ERROR, USAGE, "option --%s needs --%s") \
	X(ATTR_TWICE, 1132, ERROR, USAGE, "%s=%s: %s is given twice") \
	X(MEDIA_WORD, 1133, ERROR, SYNTAX, "%s: a name or a device is missing in NAME=DEVICE") \
	X(NO_DEVICE, 1134, WARNING, BUSY, "Volume %s: has no device on this node: %s") \
	X(DEGRADED, 1300, WARNING, BUSY, "Volume %s: is %s: %s") \
	X(REATTACH_UNKNOWN, 1301, ERROR, NOTFOUND, \
	  "%s: neither a disk of an imported disk group nor its device on this node (vxdisk list shows both names)") \
	X(REATTACH_CHECK, 1302, ERROR, USAGE, "-c needs a device or a disk (--dry-run tries all disks)") \
	X(NO_DISKS, 1135, WARNING, NODISK, \
	  "this node has found no disk: disks= in vxha.conf selects which devices are scanned (man vxha.conf)") \
	X(MUTE, 1136, NOTICE, TIMEOUT, \
	  "waits for vxconfigd of this node, which does not respond: it hangs or was paused") \
	X(NOT_ASKED, 1137, WARNING, ABORTED, \
	  "interrupted before vxconfigd was asked: nothing was changed") \
	X(NO_CONNECTION, 1139, ERROR, IPC, "no connection to vxconfigd of this node: %s") \
	X(NOT_STARTED, 1140, ERROR, NOTSTARTED, "Volume %s: not started: %s") \
	X(UNKNOWN_DISKS, 1141, ERROR, LOST, \
	  "the outcome is not known: the change may or may not be in effect when the disks are back and the disk " \
	  "group is enabled again; check with vxprint before you repeat it; transaction %s") \
	X(ACCOUNT_UNKNOWN, 1150, ERROR, NOTFOUND, "%s=%s: this node knows no such %s") \
	X(VOLUME_WHICH, 1151, ERROR, USAGE, "Volume %s: several disk groups have a volume of that name: use -g GROUP") \
	X(MOVE_FAILED, 1310, ERROR, INVAL, \
	  "Subdisk %s: was not moved (%zu in all): the task was aborted, a disk failed or the volume was stopped; the " \
	  "data are where they were (vxprint -g %s -ht), and the command can be repeated") \
	X(MOVE_GOES_ON, 1311, WARNING, ABORTED, \
	  "no longer waiting: the move continues in the background (vxtask list shows it, vxtask abort ends it)%s") \
	X(TAG_GROUP, 1312, ERROR, USAGE, \
	  "%s: name disks of one imported disk group, which keeps their tags (vxdisk list), or give -g GROUP") \
	X(SNAP_NO_MIRROR, 1430, ERROR, INVAL, "Volume %s: has no snapshot mirror (vxassist -g %s snapstart %s adds one)") \
	X(SNAP_FAILED, 1431, ERROR, DISKIO, \
	  "Volume %s: plex %s is not being synchronized: it is detached, or the volume is stopped (vxrecover -g %s -s %s)") \
	X(SNAP_WAITS, 1432, NOTICE, TIMEOUT, "waits until the plexes are in sync: %s") \
	X(RESIZE_REFUSED, 1152, ERROR, INVAL, "Volume %s: not resized: %s") \
	X(RESIZE_IN_USE, 1153, ERROR, OPEN, \
	  "Volume %s: not resized: it is in use; run vxresize where its file system is mounted, or end that use (%s)") \
	X(RESIZE_DEVICE, 1154, ERROR, INVAL, "Volume %s: not resized: cannot read %s: %s") \
	X(RESIZE_CONTENT, 1155, ERROR, INVAL, \
	  "Volume %s: not resized: it holds %s, not %s (vxassist resizes a volume without its content)") \
	X(RESIZE_TOOL, 1156, ERROR, INVAL, "Volume %s: not resized: %s is not installed (package %s)") \
	X(RESIZE_MINIMUM, 1157, ERROR, NOSPACE, "Volume %s: not resized: its file system needs at least %s; choose a greater length") \
	X(RESIZE_TOOL_FAILED, 1158, ERROR, INVAL, "Volume %s: %s failed; %s: %s") \
	X(RESIZE_HALF, 1159, WARNING, INVAL, \
	  "Volume %s: its file system has shrunk and is usable; repeat the command with the length %llu to shrink " \
	  "the volume") \
	X(RESIZE_NOT_SHOWN, 1160, ERROR, TIMEOUT, \
	  "Volume %s: has grown, but %s does not show the new length (before Linux 6.16, ublk does so only after " \
	  "its last user has closed it); then repeat the command with the length %llu to grow the file system") \
	X(FILE_DAMAGED, 2119, ERROR, CORRUPT, "%s: is cut short or does not match its checksum; %s") \
	X(FILE_UNREADABLE, 1370, ERROR, NOTFOUND, "%s: cannot be read: %s") \
	X(FILE_UNWRITABLE, 1371, ERROR, DISKIO, "%s: cannot be written: %s") \
	X(DESCRIPTION_SYNTAX, 1372, ERROR, SYNTAX, "%s: %s") \
	X(DESCRIPTION_LACKS, 1373, ERROR, NOTFOUND, "%s: describes no volume %s") \
	X(BACKUP_NONE, 1374, ERROR, NOTFOUND, \
	  "%s: no backup in %s has it (vxconfigbackup --list shows the backups; each node keeps its own)") \
	X(BACKUP_WHICH, 1375, ERROR, USAGE, \
	  "%s: several disk groups had that name: give the id (%s, %s ...; vxconfigbackup --list)") \
	X(PLEX_OUTDATED, 1376, WARNING, INVAL, "Plex %s: is made as a stale plex: %s") \
	X(VOLUME_OUTDATED, 1377, ERROR, INVAL, \
	  "Volume %s: not made: no plex of the description holds its last data: %s (-f makes it anyway)") \
	X(VOLUME_UNCHECKED, 1378, WARNING, INVAL, \
	  "Volume %s: no backup on this node shows its last state; if a plex was detached after the description was " \
	  "saved, choose a good one before the start (vxvol -g %s init clean %s PLEX)") \
	X(RESTORE_NOT_BEGUN, 1379, ERROR, NOTFOUND, \
	  "Disk group %s: no restore is prepared on this node (first: vxconfigrestore -p %s)") \
	X(RECLAIM_WHAT, 1801, ERROR, NOTFOUND, \
	  "%s: no disk of an imported group has that name, device, enclosure or group (vxdisk list)") \
	X(RECLAIM_THICK, 1802, WARNING, INVAL, \
	  "Disk %s: skipped: it is no thinrclm disk on this node (vxdisk -o thin list)") \
	X(RECLAIM_BACKUPS, 1803, ERROR, NOTFOUND, \
	  "Disk %s: not reclaimed: the backups of disk group %s on this node are missing or damaged, so it is not " \
	  "known what was removed within the last day (try another node, or -o all)") \
	X(RECLAIM_STOPPED, 1804, ERROR, LOST, \
	  "Disk %s: the reclamation was stopped; vxassist -g %s remove volume %s frees the space that it holds") \
	X(VERIFY_DIFFERS, 1192, ERROR, UNEQUAL, \
	  "Volume %s: its plexes differ, and %s; read each version (vxplex -g %s dump PLEX %llu %llu), and name the " \
	  "right one (vxvol -g %s -o fix verify %s source=PLEX)") \
	X(VERIFY_VERSION, 2253, NOTICE, INVAL, "Plex %s: %s") \
	X(VERIFY_REWRITES, 1805, WARNING, INVAL, \
	  "Volume %s: sectors that a plex could not read are being rewritten from another one (verify it again)") \
	X(VERIFY_SKIPPED, 2042, NOTICE, INVAL, \
	  "Volume %s: %llu sectors were left out, because they are unwritten or discarded (-o all compares them too)") \
	X(VERIFY_DECAYED, 2043, ERROR, UNEQUAL, \
	  "Volume %s: data has changed without a write, and no plex matches its checksum (restore these ranges from a backup; %s)") \
	X(DUMP_REFUSED, 2044, ERROR, INVAL, "Plex %s: is not dumped: %s") \
	X(DUMP_READ, 2045, ERROR, DISKIO, "Plex %s: cannot be read in the MiB from sector %llu on, on disk %s: %s") \
	X(DUMP_WRITE, 2046, ERROR, DISKIO, "Plex %s: the dump is incomplete, because the output cannot be written: %s") \
	X(VERIFY_LOST, 1193, ERROR, LOST, \
	  "Volume %s: verification was aborted or its result was lost: run it again") \
	X(VERIFY_FIXING, 1194, ERROR, UNEQUAL, \
	  "Volume %s: its plexes are still out of sync, and no resynchronization is running (vxrecover starts one)") \
	X(TASK_NONE, 1190, ERROR, NOTFOUND, "%s: no such resynchronisation is under way (vxtask list)") \
	X(TASK_WHICH, 1191, ERROR, USAGE, \
	  "%s: several tasks are meant: name one by its number, or the disk group (-g)")

enum complain_id {
#define CMD_MESSAGE_ENUM(name, number, severity, code, format) SAY_##name = number,
	CMD_MESSAGES(CMD_MESSAGE_ENUM)
#undef CMD_MESSAGE_ENUM
};

/* The formats as constants, so that the compiler checks the arguments of complain(). */
#define CMD_MESSAGE_FORMAT(name, number, severity, code, format) \
	static const char SAY_##name##_FORMAT[] = format;
CMD_MESSAGES(CMD_MESSAGE_FORMAT)
#undef CMD_MESSAGE_FORMAT

/*
 * Prints message id, SAY_... of CMD_MESSAGES or MSG_... of VX_MESSAGES, with its arguments.
 * Returns the exit code that belongs to it.
 */
int complain(FILE *err, const char *tool, unsigned int id, ...);
#define complain(err, tool, id, ...) \
	(0 ? snprintf(NULL, 0, id##_FORMAT, ##__VA_ARGS__) \
	   : (complain)((err), (tool), (id), ##__VA_ARGS__))

/* Prints the messages of an answer in their order. */
void complain_reply(FILE *err, const char *tool, const Vx__Reply *reply);

#endif
