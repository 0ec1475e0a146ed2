/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1991 to 2019 of the catalogue (messages.h): stopped volumes, and temporary names. */
#ifndef VX_VXCONFIGD_API_MESSAGES_STOPPED_H
#define VX_VXCONFIGD_API_MESSAGES_STOPPED_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define STOPPED_MESSAGES(X) \
	X(VOLUME_PLEXLESS, 1991, INVAL, "Volume %s: has no data plex (vxplex -g %s att %s PLEX gives it one)") \
	X(LAST_NEEDS_FORCE, 1992, LAST, \
	  "Volume %s: cannot start without an up-to-date plex; vxplex -g %s -f dis %s dissociates the plex anyway") \
	X(LAST_STAYS, 1993, LAST, "Volume %s: keeps its last up-to-date plex even with -f, because %s") \
	X(ATTACH_NO_SOURCE, 1994, NOTSTARTED, \
	  "Volume %s: has no up-to-date plex from which to fill plex %s (vxmend -g %s fix clean PLEX chooses one)") \
	X(PLEX_INCOMPLETE, 1995, INVAL, \
	  "Plex %s: is incomplete: it has no subdisk, a hole, or uneven columns (vxsd assoc adds subdisks)") \
	X(LENGTH_BEYOND_PLEX, 1996, NOTSTARTED, \
	  "Volume %s: is not started, so it cannot grow beyond the %llu sectors of plex %s; start it first") \
	X(NAME_IS_TEMPORARY, 1997, INVAL, \
	  "Disk group %s: has a temporary name, so it takes no part in a split, join or move; import it without -t first")
/* clang-format on */

#endif
