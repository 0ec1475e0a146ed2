/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1750 to 1799 of the catalogue (messages.h): private disk groups. */
#ifndef VX_VXCONFIGD_API_MESSAGES_PRIVATE_H
#define VX_VXCONFIGD_API_MESSAGES_PRIVATE_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define PRIVATE_MESSAGES(X) \
	X(PRIVATE_NO_VXIOD, 1750, NODAEMON, \
	  "Host %s: a private disk group needs vxiod, which is not running (systemctl start vxha)") \
	X(IMPORT_OPTIONS, 1751, USAGE, "Disk group %s: import failed: %s") \
	X(IMPORT_CLUSTER_ALIVE, 1752, OWNER, \
	  "Disk group %s: import failed: cluster %s has not closed it, and its node %s may still use it; deport it " \
	  "there, or add -f if all its nodes are off") \
	X(IMPORT_NOT_FENCED, 1753, OWNER, \
	  "Disk group %s: import failed: host %s has imported it after its last fencing, and may still use it") \
	X(HOST_ID_INVALID, 1755, SYNTAX, \
	  "\"%s\": not a valid host id: give the other machine's host name, as vxdctl list shows it there") \
	X(IMPORT_HOST_ALIVE, 1756, OWNER, \
	  "Disk group %s: import failed: host %s is alive and uses it; deport it there (-C takes it, and ends its " \
	  "volumes on that host)") \
	X(IMPORT_OWNER_ALIVE, 1757, OWNER, \
	  "Disk group %s: import failed: %s %s is alive and uses it, and -C cannot stop that owner; deport it there") \
	X(IMPORT_NOT_OWN, 1759, OWNER, "Disk group %s: not imported: it is not locked for this host") \
	X(IMPORT_RIVAL, 1758, OWNER, "Disk group %s: import failed: another host imported the group at the same time")
/* clang-format on */

#endif
