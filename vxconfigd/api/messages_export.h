/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 2150 to 2179 of the catalogue (messages.h): exported disks. */
#ifndef VX_VXCONFIGD_API_MESSAGES_EXPORT_H
#define VX_VXCONFIGD_API_MESSAGES_EXPORT_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define EXPORT_MESSAGES(X) \
	X(EXPORT_NO_KEY, 2150, INVAL, \
	  "%s %s: cannot be served to other nodes, because Corosync has no key with which the nodes could prove themselves " \
	  "(corosync-keygen makes one; copy it to all nodes, and let them join again)") \
	X(EXPORT_ELSEWHERE, 2151, INVAL, "Device %s: is exported by node %s; type the command there") \
	X(EXPORT_NEEDS_FSS, 2152, INVAL, \
	  "Device %s: is exported by node %s, and only a shared disk group with fss takes it " \
	  "(vxdg -s -o fss init, vxdg set fss=on, or vxdg -s import)") \
	X(EXPORT_FORGOTTEN, 2155, NOTFOUND, \
	  "Device %s: if that is the disk %s of node %.*s, export it there first (vxdisk export %s)") \
	X(EXPORT_SHARED, 2156, INVAL, \
	  "Device %s: is a shared disk that node %s uses by its own path, so it needs no export " \
	  "(for a node that loses its path: vxdg -g %s set ioship=on)") \
	X(EXPORT_LIMIT, 2157, FULL, \
	  "Device %s: node %s exports %d disks already, which is the limit (vxdisk unexport ends the export of an unused one)") \
	X(EXPORT_KEEPS_FSS, 2153, INVAL, "Disk group %s: needs fss=on, because node %s exports its disk %s") \
	X(EXPORT_NO_HOST, 2154, NOTFOUND, "Host %s: exports no disk of disk group %s (vxdisk list shows the exported disks)")
/* clang-format on */

#endif
