/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1500 to 1549 of the catalogue (messages.h): listings and statistics. */
#ifndef VX_VXCONFIGD_API_MESSAGES_PRINT_H
#define VX_VXCONFIGD_API_MESSAGES_PRINT_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define PRINT_MESSAGES(X) \
	X(TASK_TAG_INVALID, 1500, SYNTAX, \
	  "-t %s: a task tag has 1 to %d letters, digits, '_', '-' or '.', and does not begin with '-' or '.'")

/* Only the utilities print these. X(name, number, severity, exit code, format) */
#define PRINT_CMD_MESSAGES(X) \
	X(PRINT_SYNTAX, 1510, ERROR, SYNTAX, "-%c '%s': at character %zu: %s (see vxprint(8))") \
	X(PRINT_CONFLICT, 1511, ERROR, USAGE, "%s cannot be combined with %s") \
	X(PRINT_UNIT, 1512, ERROR, SYNTAX, "-u %s: unknown unit; use s, k, m, g, t, p, e, or h for the one that fits") \
	X(PRINT_NO_VOLUMES, 1513, ERROR, NOTFOUND, "Disk group %s: has no volumes") \
	X(PRINT_OPENS, 1516, ERROR, NODAEMON, "Field devopen: vxiod cannot be asked: %s; see vxstatus") \
	X(STAT_FIELD, 1514, ERROR, USAGE, \
	  "-f %s: vxha has the statistics s (operations), f (failed) and c (corrected); it has no RAID-5, and counts " \
	  "the I/O of a resync with that of the plexes (vxstat -p, vxtask list)") \
	X(STAT_OPTION, 1515, ERROR, USAGE, "-o %s: unknown option; vxstat has -o alldgs")
/* clang-format on */

#endif
